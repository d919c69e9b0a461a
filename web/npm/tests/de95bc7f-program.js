// A program that uses every export, option and field that commit `de95bc7f` added to the package, and is never edited.
// `released.test.js` compares what each part returns with `de95bc7f-results.json`, and TypeScript checks it too.

import { EngineError, ask, catalogue, initPrograms, loadProgram, open, questions, start } from "quorum-playground";

const ECHO = `export default {
  workload: "echo",
  state: { count: 0 },
  on: {
    echo(node, msg) {
      node.state.count++;
      node.reply(msg, { echo: msg.echo });
    },
  },
  questions: [
    { id: "twice", question: "Can n1 echo twice?", condition: "count of n1 is 2", bounds: { faults: 0, operations: 2 }, yes: "It can." },
    { id: "often", question: "Can n1 echo often?", condition: "count of n1 is 99", bounds: { randomRuns: 2, steps: 9, maxStates: 0 }, no: "No." },
  ],
}`;

/** The parts whose results are fixed. */
export const exact = {
  ownQuestions: async () => questions(await loadProgram(ECHO)),
  unknownQuestion: () => {
    try {
      return ask("raft", "no-such-question");
    } catch (error) {
      return error instanceof EngineError;
    }
  },
  laterSystem: () => initPrograms().then(() => open("two-generals@5").fingerprint()),
};

/** The parts whose lists may gain items. */
export const growing = {
  laterSystems: () => initPrograms().then(() => catalogue().map(({ slug }) => slug)),
  questions: () => questions("raft").map(({ id }) => id),
};

/** The parts that depend on a search's random draws or on its slices. They keep their shape and their verdict. */
export const searches = {
  ask: async () => {
    const slug = await loadProgram(ECHO);
    const { verdict } = ask("raft", "committed-entry-lost", { onProgress: () => false });
    return [ask(slug, "twice"), ask(slug, "Can n1 echo often?"), { verdict }];
  },
  clockFaults: async () => start(await loadProgram(ECHO)).test({ runs: 2, faults: ["clock"] }),
  readings: () => {
    const run = open("protocol ping-pong\ncrash n1");
    const until = "n1 is crashed";
    return [run.shorten({ until }).reading, run.likelihood({ until, samples: 100 }).reading];
  },
};
