// Shows the front page's text, and plays a recording of its cluster until the module runs. `web/src/navigation/front.rs` takes over.

import { download } from "../download.js";
import { builtUrl, find } from "./document.js";

/** The windows that show only the topology. */
const NARROW = "(max-width: 679px)";

/** @type {Element[]} The elements of the template, once they have been made. */
let text = [];
/** @type {Promise<DocumentFragment> | undefined} The generated file: the recording, and the symbols of the other pictures. */
let generated;
/** @type {SVGSVGElement[]} The parts of the recording. Each has its own clock. */
let clocks = [];
/** Whether the recording has been paused. The clocks cannot say, because WebKit pauses them when the module removes them. */
let isPaused = false;
/** @type {number[]} The indexes of the buttons that have been pressed during the recording. */
let presses = [];
/** The index of the recording's button that has the focus, or -1. */
let focused = -1;

/** Downloads the generated file, and adds its symbols to the page. */
async function downloadGenerated() {
  const name = matchMedia(NARROW).matches ? "front-narrow" : "front-wide";
  const markup = await (await download(`${builtUrl("first-screens-folder")}${name}.html`, { priority: "high" })).text();
  // Nothing from the address reaches the markup. A host may answer with an error page.
  if (!markup.startsWith("<main")) throw new Error(`${name}.html is not the front page`);
  const content = document.createRange().createContextualFragment(markup);
  document.body.append(...content.querySelectorAll(".front-symbols"));
  return content;
}

/**
 * Shows or hides the text and the links around the cluster.
 *
 * @param {boolean} isShown
 */
export function showFront(isShown) {
  const page = find("#page", HTMLElement);
  if (isShown !== document.body.hasAttribute("data-front")) {
    document.body.toggleAttribute("data-front", isShown);
    if (!text.length) text = [...document.importNode(find("#front", HTMLTemplateElement).content, true).children];
    if (isShown) {
      page.before(...text.slice(0, -1));
      page.after(...text.slice(-1));
      generated ??= downloadGenerated();
      generated.catch(() => (generated = undefined));
    } else {
      text.forEach((element) => element.remove());
      clocks = [];
      presses = [];
      isPaused = false;
      scrollTo(0, 0);
    }
  }
  // The live buttons have replaced those of the recording.
  page.querySelectorAll("button")[focused]?.focus({ preventScroll: true });
  focused = -1;
}

/**
 * Handles a click on a button of the recording. The last button pauses and plays, and the others wait for the module.
 *
 * @param {HTMLButtonElement[]} buttons
 * @param {HTMLButtonElement} button
 */
function press(buttons, button) {
  if (button === buttons.at(-1)) {
    isPaused = !isPaused;
    clocks.forEach((clock) => (isPaused ? clock.pauseAnimations() : clock.unpauseAnimations()));
    button.textContent = isPaused ? "Play" : "Pause";
  } else if (!presses.includes(buttons.indexOf(button))) {
    presses.push(buttons.indexOf(button));
    const sentence = `“${button.textContent}” will happen as soon as the simulator has loaded.`;
    find(".front-sentence", HTMLElement).replaceChildren(Object.assign(document.createElement("p"), { textContent: sentence }));
  }
}

/** Shows the front page, and plays the recording unless the module is already running. Under reduced motion, shows one moment of it. */
export async function playRecording() {
  showFront(true);
  const run = (await generated)?.querySelector("main");
  const placeholder = document.querySelector(".first");
  if (!run || !placeholder) return;
  placeholder.replaceWith(run);
  clocks = [...run.querySelectorAll("svg")];
  const buttons = [...run.querySelectorAll("button")];
  for (const [index, button] of buttons.entries()) {
    button.addEventListener("click", () => press(buttons, button));
    button.addEventListener("focus", () => (focused = index));
    // A browser also fires this event when the module removes the button.
    button.addEventListener("blur", () => queueMicrotask(() => button.isConnected && (focused = -1)));
  }
  const isStill = matchMedia("(prefers-reduced-motion: reduce)").matches;
  clocks.forEach((clock) => clock.setCurrentTime(isStill ? Number(run.dataset.stillMs) / 1000 : 0));
  if (isStill) buttons.at(-1)?.click();
}

/** Returns what the recording has shown, and what the visitor has done meanwhile. */
export function recording() {
  const [clock] = clocks;
  return { elapsedMs: Math.round(1000 * (clock?.getCurrentTime() ?? 0)), isPaused, presses };
}
