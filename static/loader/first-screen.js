// Shows a picture of what the address names, until the module runs.

import { download } from "../download.js";
import { guessSlug } from "./address.js";
import { builtNames, builtUrl, find } from "./document.js";
import { DEFAULT_PROTOCOL, isSavedFile } from "./files.js";

/** The name that a `<quorum-playground>` element gives its frame. */
const ELEMENT_FRAME = "quorum-playground-element";

/**
 * Puts a file of `static/first-screens/` into `screen`, if the build has one of this name.
 *
 * @param {Element} screen
 * @param {string} name
 */
async function fillFirstScreen(screen, name) {
  if (!builtNames("first-screens").includes(name)) return;
  const markup = await (await download(`${builtUrl("first-screens-folder")}${name}.html`, { priority: "high" })).text();
  // The address only selects one of the build's own files, and none of its text reaches the markup. A host may answer with an error page.
  if (markup.startsWith("<h1>")) screen.innerHTML = markup;
}

/**
 * Shows the title and the summary of a built-in lesson, with the picture of its first system.
 *
 * @param {Element} screen
 * @param {string} address
 */
async function showLessonScreen(screen, address) {
  if (!address.startsWith("course/")) return;
  /** @type {{ file: string, title: string, summary: string, systems: string[] }[]} */
  const index = await (await download("course/index.json", { priority: "high" })).json();
  const lesson = index.find(({ file }) => address === `course/${file}`);
  if (!lesson) return;
  await fillFirstScreen(screen, lesson.systems[0] ?? "");
  screen.querySelector("h1")?.replaceWith(Object.assign(document.createElement("h1"), { textContent: lesson.title }));
  screen.querySelector(".first-words")?.replaceChildren(lesson.summary);
}

/** Shows the title, the picture and a sentence of the system or the lesson that the address names. */
export async function showFirstScreen() {
  const first = find(".first", HTMLElement);
  const screen = find(".first-screen", HTMLElement);
  const query = new URLSearchParams(location.search);
  first.toggleAttribute("data-in-frame", query.has("embed") && query.get("embed") !== "0");
  if (isSavedFile || ["homework", "present", "vote"].some((parameter) => query.has(parameter))) return;
  const lesson = query.get("lesson");
  const name = location.hash ? guessSlug(location.hash) : DEFAULT_PROTOCOL;
  first.toggleAttribute("data-other-run", lesson !== null || query.has("step") || !["", `#${name}`].includes(location.hash));
  if (lesson !== null) await showLessonScreen(screen, lesson);
  // An element without a fragment sends its run text or its lesson later.
  else if (window.name !== ELEMENT_FRAME || location.hash) await fillFirstScreen(screen, name);
}
