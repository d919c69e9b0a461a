// A host page's script, written against the element of commit `2f9cfc85`. It uses every attribute, method and event, and is never
// edited. `results.json` holds what each part returned there. The page is on the site's origin, so it can look into the frame.

/* global document, setTimeout */

const LINK = "v1.BHJhZnQBAW4DBwIEEQMAAgADEwUAGtnh";
const HANDED_IN = "v1.DnByaW1hcnktYmFja3VwAgRtb2RlAgdzaGlwLW1zyAEBBBUUyS4WEQMAAgADGgUAURTuwgJSG7c@82";
const LESSON = `# One crash

~~~run
protocol raft
with n 3
until there is a leader
~~~

~~~predict
question: Who leads afterwards?
option: Somebody => there is a leader
option: Nobody => otherwise
run 2 steps
~~~

~~~task
id: crash
question: Remove the leader.
goal: there is no leader
~~~

The end.`;

/** Resolves to the first truthy result of `read`. */
async function until(read) {
  while (!read()) await new Promise((resolve) => setTimeout(resolve, 20));
  return read();
}

/** Makes an element the page's content. Returns it with functions that read its events and its frame. */
function show(html) {
  document.body.innerHTML = html;
  const figure = document.querySelector("quorum-playground");
  const events = [];
  for (const type of ["ready", "state", "result", "error"]) {
    figure.addEventListener(type, ({ bubbles, detail }) => events.push({ type, bubbles, detail }));
  }
  const frame = () => figure.shadowRoot.querySelector("iframe");
  return {
    figure,
    frame,
    /** Waits for the first event of a type whose detail has these fields. */
    event: (type, fields = {}) =>
      until(() => events.find((own) => own.type === type && Object.entries(fields).every(([name, value]) => own.detail[name] === value))),
    /** Returns the visible control of the frame whose name starts with some words. */
    control: (words) =>
      [...frame().contentDocument.querySelectorAll("a, button, select")]
        .find((own) => (own.ariaLabel ?? own.textContent).trim().startsWith(words) && own.checkVisibility()),
    says: (words) => until(() => frame().contentDocument.body.textContent.includes(words)),
  };
}

/** Replaces the site's origin, whose port changes, in the strings of a value. */
const withoutOrigin = (value) => JSON.parse(JSON.stringify(value).replaceAll(document.location.origin, "SITE"));

async function position(figure) {
  const { protocol, step, head, playing } = await figure.getState();
  return [protocol, step, head, playing];
}

export async function attributes() {
  const { figure, frame, event, control } = show(`<quorum-playground scenario="raft/figure-8" step="40" controls="none" theme="dark"
    panel="stage,properties" links="0" autoplay="0" height="400" label="Figure 8"></quorum-playground>`);
  const look = () => ({
    theme: frame().contentDocument.documentElement.dataset.theme ?? "auto",
    controls: ["Play", "Back", "Open full page"].filter(control),
    hasProperties: /propert/i.test(frame().contentDocument.body.textContent),
  });
  const results = { ready: await event("ready"), opened: await position(figure), title: frame().title, height: figure.offsetHeight };
  results.look = look();
  figure.setAttribute("step", "41");
  figure.setAttribute("height", "300");
  results.changed = [await position(figure), figure.offsetHeight];
  for (const name of ["scenario", "step", "controls", "panel", "theme", "links"]) figure.removeAttribute(name);
  figure.innerHTML = "<pre>\n  protocol paxos\n  run 3 steps\n  open here\n  run 2 steps\n</pre>";
  // The element notices new content in a microtask.
  await undefined;
  return { ...results, text: await position(figure), defaultLook: look() };
}

export async function question() {
  const { figure, frame, event, control, says } = show(`<quorum-playground link="https://example.org/playground/#${LINK}@9"
    question="Can n1 fail?" goal="n1 is crashed" since="5" load="click" autoplay speed="0.001" controls="full"></quorum-playground>`);
  const button = await until(() => figure.shadowRoot.querySelector("button"));
  const hadFrame = frame() !== null;
  button.click();
  await event("ready");
  await says("Can n1 fail?");
  await until(() => control("Pause"));
  const speed = control("Speed").selectedOptions[0].text;
  await figure.seek(20);
  return withoutOrigin({ hadFrame, speed, goal: await event("result", { kind: "goal" }) });
}

export async function methods() {
  const { figure, event } = show(`<quorum-playground link="${LINK}" speed="0.001"></quorum-playground>`);
  const calls = [
    ["seek", 9], ["step"], ["back"], ["previous"], ["next"], ["reset"], ["load", "raft/figure-8@40"],
    ["load", { text: "protocol paxos\nrun 3 steps" }], ["next"], ["previous"], ["load", `#${LINK}`], ["command", "cut n2 | n3"],
  ];
  const results = { calls: [] };
  for (const [name, ...values] of calls) results.calls.push([name, String(await figure[name](...values)), await position(figure)]);
  results.stateEvent = await event("state", { step: 27 });
  results.state = await figure.getState();
  results.refusal = await figure.command("step\ncrash n9").catch((error) => [error instanceof Error, error.line, error.column]);
  results.errorEvent = await event("error");
  await figure.load("raft/figure-8-twin@115");
  const { violated, verdicts } = await figure.getState();
  await figure.load("primary-backup/ok-and-lost@97");
  results.findings = { violated, verdicts, anomalies: (await figure.getState()).anomalies };
  await figure.load(`${LINK}@0`);
  await figure.play();
  await event("state", { playing: true });
  await figure.pause();
  return withoutOrigin({ ...results, isPlayingAfterPause: (await figure.getState()).playing });
}

export async function lessons() {
  const { figure, event, control, says } = show(`<quorum-playground lesson="../lessons/lost-write.md" task="lose-write"
    link="${HANDED_IN}"></quorum-playground>`);
  await event("ready");
  await says("Solved at step 48");
  const handedIn = await position(figure);
  await figure.load({ lesson: LESSON });
  (await until(() => control("Nobody"))).click();
  await figure.next();
  const prediction = await event("result", { kind: "prediction" });
  await says("Goal not reached yet");
  await figure.command("crash leader");
  const task = await event("result", { kind: "task", id: "crash" });
  await figure.next();
  return withoutOrigin({ handedIn, prediction, task, lesson: await event("result", { kind: "lesson" }) });
}
