// Only type-checked. Each `@ts-expect-error` fails if the types become looser.

import { EngineError, Run, catalogue, checkHistory, init, open, start } from "quorum-playground";
import type { Frame, NodeStatus, ShortenOptions, ShortenProgress, ShortenResult, Verdict } from "quorum-playground";
import type { Program } from "quorum-playground/program";

await init();
const run: Run = start("raft", { seed: 1n, params: { n: 3, "pre-vote": true } });
const frame: Frame = run.frame({ logEntries: 5 });
export const statuses: NodeStatus[] = frame.nodes.map((node) => node.status);
export const terms: (number | null)[] | undefined = frame.nodes[0]?.logs[0]?.entries.map((entry) => entry.term);
export const citations: string[] = run.steps({ from: 1 }).flatMap((step) => step.explanations.map((why) => why.citation));
export const link: string | undefined = run.explore({ timers: "all", onProgress: (p) => p.states < 9 }).counterexample?.link;
export const line = (error: unknown): number | null => (error instanceof EngineError ? error.line : null);
export const limits: number[] = catalogue()
  .flatMap((protocol) => protocol.params)
  .map(({ values }) => (values.kind === "number" ? values.max : 0));
export const foundSteps: number[] = run.find("two leaders", { randomRuns: 9 }).found.map((found) => found.step);
const options: ShortenOptions = { onProgress: (progress: ShortenProgress) => progress.attempts < 9 };
export const shortened: ShortenResult = run.shorten(options);
export const symbols: Record<Verdict["status"], string> = { holds: "✓", "not-guaranteed": "?", broken: "✗" };
export const echo: Program = { workload: "echo", on: { echo: (node, msg) => node.reply(msg, { echo: msg.echo }) } };
export const pictures: Uint8Array[] = run.export("png", { picture: "space-time", steps: "key" }).files;

// @ts-expect-error: there is no such format
run.export("jpeg");
// @ts-expect-error: the source is a string
open(3);
// @ts-expect-error: the step is a number
run.seek("3");
// @ts-expect-error: runs come from `open` and `start`
new Run();
// @ts-expect-error: it is read-only
run.currentStep = 3;
// @ts-expect-error: there is no such option
run.explore({ crash: 1 });
// @ts-expect-error: there is no such network
run.explore({ network: "lossy" });
// @ts-expect-error: there is no such model
checkHistory("", "stack");
// @ts-expect-error: there is no such status
frame.nodes.filter((node) => node.status === "down");
// @ts-expect-error: there is no such anomaly
run.anomalies().filter((anomaly) => anomaly.id === "split-brain");
// @ts-expect-error: it is null at step 0
frame.lastStep.text;
// @ts-expect-error: only a number has a maximum
catalogue()[0]?.params[0]?.values.max;
// @ts-expect-error: a node has no such action
export const shout: Program = { on: { echo: (node, msg) => node.shout(msg) } };
