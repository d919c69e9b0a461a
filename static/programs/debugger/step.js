// Draws the current step, and the state of one node with the origin of each field.

import { button, element, originLink, originText } from "./elements.js";
import { changesOf, rangesOf, stepsOf } from "./trace.js";

/** @import { GoTo } from "./elements.js" */
/** @import { Sent, Step, Trace } from "./trace.js" */

/** The most messages of a step that are listed. */
const SENT_MAX = 8;

/**
 * @param {Step} current
 * @param {number} head The last step that the run has taken.
 * @param {GoTo} goTo
 */
export function drawStep(current, head, goTo) {
  const { step, node, title, handler, input, context, cause, lines, sent, timerChanges, logs } = current;
  const lineLink = (/** @type {number} */ line, /** @type {string} */ text) =>
    button({ class: "name", "data-key": text }, () => goTo({ step, node, line }), text);
  const ranges = rangesOf(lines).flatMap(([first, last]) => [", ", lineLink(first, first === last ? `${first}` : `${first}–${last}`)]);
  const message = (/** @type {Sent} */ { to, text, line, end, isLost }, /** @type {number} */ index) => {
    const fate = end !== null && end <= head && [isLost ? ", lost at " : ", arrives at ", originLink({ step: end, node: null, line: null }, goTo, `end ${index}`)];
    return element("dd", {}, element("code", {}, text), ` to ${to}`, line ? [", ", lineLink(line, `line ${line}`)] : [], fate || []);
  };
  const fact = (/** @type {string} */ name, /** @type {HTMLElement[]} */ values) => values.length > 0 && element("div", {}, element("dt", {}, name), values);
  const isTimer = handler !== null && !handler[0].startsWith("on.");
  const more = sent.length > SENT_MAX ? [element("dd", {}, `and ${sent.length - SENT_MAX} more`)] : [];
  return [
    element("h2", {}, `Step ${step}: ${title}`),
    element(
      "dl",
      { class: "debug-facts" },
      fact("Gets", input ? [element("dd", {}, element("code", {}, input))] : []),
      fact("Context", context ? [element("dd", {}, element("code", {}, context))] : []),
      fact(isTimer ? "Set at" : "Sent at", cause ? [element("dd", {}, originLink(cause, goTo, "cause"))] : []),
      fact("Runs", handler ? [element("dd", {}, lineLink(handler[1], handler[0]), lines.length > 0 && (lines.length > 1 ? ": lines " : ": line "), ranges.slice(1))] : []),
      fact("Sends", [...sent.slice(0, SENT_MAX).map(message), ...more]),
      fact("Timers", timerChanges.map(([text, line]) => element("dd", {}, text, line ? [", ", lineLink(line, `line ${line}`)] : []))),
      fact("Logs", logs.map((line) => element("dd", {}, element("code", {}, line)))),
    ),
  ];
}

/**
 * @param {Trace} trace
 * @param {number} node
 * @param {number} step
 * @param {GoTo} goTo
 */
export function drawState(trace, node, step, goTo) {
  const steps = stepsOf(trace, node, step);
  const choices = trace.nodes.map((name, index) =>
    button({ class: "quiet", "aria-pressed": `${index === node}`, "data-key": `node ${name}` }, () => goTo({ step, node: index }), name),
  );
  const fields = trace.fields.map(([name, isDurable], field) => {
    const [last, before] = changesOf(steps, field);
    if (!last) return false;
    const isChanged = last.step === step && before !== undefined;
    const isInitial = before === undefined && !last.line;
    const origin = isInitial ? `unchanged since step ${last.step}` : `${last.isLost ? "not durable: lost at " : ""}${originText(last)}`;
    const attributes = { class: isChanged ? "debug-field is-changed" : "debug-field", "data-key": `field ${name}` };
    const label = element("span", {}, element("b", {}, name), isDurable && " (durable)");
    const value = button(attributes, () => goTo(last), label, element("span", { class: "debug-origin" }, origin), element("code", {}, last.value));
    const earlier = isChanged && element("p", { class: "debug-note" }, "was ", element("code", {}, before.value), " since ", originLink(before, goTo, `was ${name}`));
    return element("li", {}, value, earlier);
  });
  const timers = steps[0]?.timers ?? [];
  return [
    element("div", { class: "debug-nodes", role: "group", "aria-label": "Node" }, element("h2", {}, "State of"), choices),
    element("ul", {}, fields),
    element("p", { class: "debug-note" }, timers.length > 0 ? `Running timers: ${timers.join(", ")}` : "No timer is running."),
  ];
}
