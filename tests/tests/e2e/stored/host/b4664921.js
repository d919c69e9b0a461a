// A host page's script that uses what commit `b4664921` added to the element, and is never edited. `b4664921.json` holds what each
// part returned there.

/* global document, fetch, setTimeout, window */

/** A run of a program, with its source. */
const WITH_SOURCE = "v1.E2pzLTFhN2EzNTkyZTc5ODQwM2IAAgQAEQEAAAEFAQIGAQMRAQAABE2OzQ6CMBCE7z7FpvEg4Sd6xeiTeKChCzTCFvsTNKTvbluI8bY7szP74XtW2oLAjrvRwnoAWJR-joqLGpgj-XJYSmFYERxjucUaVmiVI1vDGXySB7VEtZO908FnVk44SkJWwIBcxDGoKcS2iKIY6JFQp8oTKYEFTKbP4HaHuFUa5_FzClIRTmXAaY5rMqTw5T4moio157lvwGc7UovEtVRm49Im0DK6_D6aB_1vicpfv6ua";
/** The answer of student 1001 to `task-and-lab.md`. */
const ANSWER = "v1.BHJhZnQBAW4Dls4bAQMFAARhUw@4";

/** Resolves to the first truthy result of `read`. */
async function until(read) {
  while (!read()) await new Promise((resolve) => setTimeout(resolve, 20));
  return read();
}

/** Makes an element the page's content. */
function show(attributes, textContent = "") {
  const figure = Object.assign(document.createElement("quorum-playground"), { textContent });
  for (const [name, value] of Object.entries(attributes)) figure.setAttribute(name, value);
  document.body.replaceChildren(figure);
  return figure;
}

const says = (figure, words) => until(() => figure.shadowRoot.querySelector("iframe")?.contentDocument.body?.textContent.includes(words));

async function position(figure) {
  const { protocol, step, fingerprint } = await figure.getState();
  return [protocol, step, typeof fingerprint];
}

export async function programs() {
  const figure = show({ link: WITH_SOURCE, autoplay: "false", links: "true" });
  const results = { opened: await position(figure) };
  figure.step = 1;
  await figure.step();
  results.stepped = [figure.getAttribute("step"), await position(figure)];
  await figure.load("snapshot/in-transit@5");
  results.builtIn = await position(figure);
  figure.load = "click";
  figure.step = null;
  return { ...results, assigned: [figure.getAttribute("load"), figure.getAttribute("step"), typeof figure.load] };
}

export async function homework() {
  const answer = show({ lesson: "../lessons/task-and-lab.md", task: "crash", student: "1001", link: ANSWER });
  await says(answer, "Solved at step 4,");
  const handedIn = await position(answer);

  const lesson = show({}, "# Crash\n\n~~~run\nprotocol raft\n~~~\n\n~~~task\nid: crash\nquestion: Stop n1.\ngoal: n1 is crashed\n~~~\n\nThe end.");
  const results = {};
  lesson.addEventListener("result", ({ detail }) => (results[detail.kind] = detail));
  await says(lesson, "Stop n1.");
  await lesson.command("crash n1");
  await until(() => results.task);
  await lesson.next();
  const { link } = await until(() => results.lesson);

  await says(show({}, await (await fetch("../lessons/lab.md")).text()), "Few messages");
  return { handedIn, allAnswers: link.split("#").at(-1) };
}

/** Loads an element's frame at the address that a redirection would leave. */
export function redirected() {
  document.body.innerHTML = `<iframe name="quorum-playground-element" src="../"></iframe>`;
  return new Promise((resolve) => window.addEventListener("message", ({ data }) => data.type === "redirected" && resolve(data)));
}
