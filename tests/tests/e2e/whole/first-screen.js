// Defines `findPartsOffScreen`, which lists the parts of a lesson's page that a reader must scroll to. It follows `settle.js`.

/* global document, settle, window */

/** What a page must show as it opens, if it has it. A task repeats the verdict on a prediction over its own question. */
const FIRST_SCREEN = {
  "the question": ".asked",
  "the verdict": "[data-lesson=text] .revealed > h2, .task-outcome, .task-status",
  "the main button": "[data-lesson=text] .guide-buttons > .button, [data-lesson=task] .playback-buttons .primary",
  "the nodes": ".node-row",
};
/** What it must show after "Choose an answer". */
const OPTIONS_SCREEN = { "the question": ".asked", "an option": ".option", "the main button": ".guide-buttons > .button" };
/** How much of a taller picture must be in sight, in pixels. */
const PICTURE_HEIGHT_MIN = 280;

/** Returns whether an element's upper and lower edges are in the window, and not under another part of the page. */
function isInSight(element, heightMax = Infinity) {
  const { left, width, top, height } = element.getBoundingClientRect();
  const edges = [top + 2, top + Math.min(height, heightMax) - 2];
  return edges.every((y) => element.contains(document.elementFromPoint(left + width / 2, y)));
}

function missingParts(parts, remark) {
  const all = (selector) => [...document.querySelectorAll(selector)];
  const missing = Object.keys(parts).filter((name) => !all(parts[name]).every((part) => isInSight(part)));
  const isDrawn = all(".stage, .figures").every((picture) => picture.querySelector("svg"));
  if (!isDrawn || !isInSight(document.querySelector(".stage-box"), PICTURE_HEIGHT_MIN)) missing.push("the picture");
  if (document.querySelector("[data-lesson=task] .revealed") && !all(".task-outcome").length) missing.push("the verdict");
  return missing.map((name) => `off the screen${remark}: ${name}`);
}

window.findPartsOffScreen = async () => {
  await settle();
  const missing = missingParts(FIRST_SCREEN, "");
  if (!document.querySelector(".option:enabled")) return missing;
  document.querySelector(".guide-buttons > .button").click();
  await settle();
  missing.push(...missingParts(OPTIONS_SCREEN, " with the options"));
  window.scrollTo(0, 0);
  return missing;
};
