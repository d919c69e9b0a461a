// Defines `findPartsOffScreen`, which lists the parts of a lesson's page that a reader must scroll to. It follows `settle.js`.

/* global document, getComputedStyle, settle, window */

/** The parts that must be visible after "Try it", if the task has those parts. */
const TASK_SCREEN = {
  "the question": ".asked",
  "the status": ".task-status",
  "the hint or the way back": ".task-bar .button",
  "the main button": ".playback-buttons .primary",
  "the nodes": ".node-row",
  "the actions": ".toolbar",
};
/** The parts that must be visible together at the end of a page's text. */
const LAST_SCREEN = { "the question": "p.asked", "an option": ".option", "the main button": ".guide-buttons > .button" };
/** How many lines of a longer explanation must be in sight as a page opens. */
const LINES_MIN = 6;
/** How much of a taller picture must be in sight, in pixels. */
const PICTURE_HEIGHT_MIN = 280;

const find = (selector) => document.querySelector(selector);
const all = (selector) => [...document.querySelectorAll(selector)];

/** Returns the height of the part of an element that is in the window, and not under another part of the page. */
function heightInSight(element) {
  const { left, width, top, bottom } = element.getBoundingClientRect();
  const isHit = (y) => element.contains(document.elementFromPoint(left + width / 2, y));
  let first = Math.max(top, 0) + 2;
  let last = Math.min(bottom, window.innerHeight) - 2;
  while (first < last && !isHit(first)) first += 2;
  while (first < last && !isHit(last)) last -= 2;
  return first < last ? last - first + 4.5 : -1;
}

const isInSight = (element, heightMax = Infinity) => heightInSight(element) >= Math.min(element.getBoundingClientRect().height, heightMax);
const missingParts = (parts) => Object.keys(parts).filter((name) => !all(parts[name]).every((part) => isInSight(part)));

function* missingPicture(heightMin) {
  const isDrawn = all(".stage, .figures").every((picture) => picture.querySelector("svg"));
  if (!isDrawn || !isInSight(find(".stage-box, .pair"), heightMin)) yield "the picture";
}

function* missingInTask() {
  yield* missingParts(TASK_SCREEN);
  // The actions on a selection may lie over the foot of the picture.
  yield* missingPicture(PICTURE_HEIGHT_MIN - (find(".toolbar")?.offsetHeight ?? 0));
  // The node row stands in for the topology, which has every node. A ring labels n32 as 32.
  const words = (element) => element.textContent.match(/[a-z0-9]+/gi) ?? [];
  const labels = all(".drawing text").flatMap((text) => [words(text)[0], `n${words(text)[0]}`]);
  const named = all(".node-row [aria-pressed]").map((node) => words(node)[0]).filter((name) => words(find(".asked")).includes(name));
  yield* named.filter((name) => !labels.includes(name));
}

function* missingInWin() {
  yield* missingParts({ "the headline": ".win", "the next step": ".task .primary" });
  yield* missingPicture(PICTURE_HEIGHT_MIN);
}

function* missingInText() {
  yield* missingParts({ "the verdict": ".revealed > h2" });
  const prose = find(".lesson-text .prose");
  if (prose.textContent && !isInSight(prose, LINES_MIN * parseFloat(getComputedStyle(prose).lineHeight))) yield "the explanation";
  const text = find(".lesson-text").getBoundingClientRect();
  const bars = all(".guide-buttons, .asked, .foot").map((bar) => bar.getBoundingClientRect());
  if (bars.some(({ top, bottom }) => top < text.bottom - 1 && bottom > text.top + 1)) yield "a sentence under a button";
  if (find(".prediction")) {
    window.scrollBy(0, find(".guide-buttons").getBoundingClientRect().bottom - window.innerHeight);
  } else {
    yield* missingParts({ "the main button, as the page opens": ".guide-buttons > .button" });
    if (!find(".try-it")) find(".stage-box, .pair").scrollIntoView();
  }
  yield* missingParts(LAST_SCREEN);
  if (!find(".try-it")) yield* missingPicture(PICTURE_HEIGHT_MIN);
  window.scrollTo(0, 0);
}

window.findPartsOffScreen = async () => {
  await settle();
  const missing = { trying: missingInTask, won: missingInWin }[find(".lesson-card").dataset.view] ?? missingInText;
  return [...missing()].map((name) => `off the screen: ${name}`);
};
