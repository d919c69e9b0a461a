// Builds the debugger's elements. A program's texts only ever become text nodes.

/** @typedef {Node | string | number | false | null | undefined} Child */
/** @typedef {(origin: Partial<import("./trace.js").Origin> & { step: number }) => void} GoTo Goes to a step, a node and a line. */

/**
 * @template {keyof HTMLElementTagNameMap} Tag
 * @param {Tag} tag
 * @param {Record<string, string | false | undefined>} attributes Those that are `false` or undefined are left out.
 * @param {(Child | Child[])[]} children
 */
export function element(tag, attributes, ...children) {
  const created = document.createElement(tag);
  for (const [name, value] of Object.entries(attributes)) if (typeof value === "string") created.setAttribute(name, value);
  for (const child of children.flat()) if (child || child === 0) created.append(child instanceof Node ? child : String(child));
  return created;
}

/**
 * @param {Record<string, string | false | undefined>} attributes With `data-key`, it keeps the focus when it is drawn again.
 * @param {() => void} onClick
 * @param {(Child | Child[])[]} children
 */
export function button(attributes, onClick, ...children) {
  const created = element("button", { type: "button", ...attributes }, ...children);
  created.addEventListener("click", onClick);
  return created;
}

/**
 * Returns a link to a step and its line, such as “step 12, line 40”.
 *
 * @param {import("./trace.js").Origin} origin
 * @param {GoTo} goTo
 * @param {string} key
 */
export function originLink(origin, goTo, key) {
  return button({ class: "name", "data-key": key }, () => goTo(origin), originText(origin));
}

/** @param {import("./trace.js").Origin} origin */
export function originText({ step, line }) {
  return line ? `step ${step}, line ${line}` : `step ${step}`;
}

/**
 * Replaces an element's children. If one of them had the focus, its successor gets it, or else the element.
 *
 * @param {HTMLElement} parent
 * @param {Child[]} children
 */
export function redraw(parent, children) {
  const focused = parent.contains(document.activeElement) ? document.activeElement : null;
  parent.replaceChildren(...element("div", {}, children).childNodes);
  if (!focused || focused === parent) return;
  const key = focused.getAttribute("data-key");
  const successor = [...parent.querySelectorAll("button")].find((own) => key && own.getAttribute("data-key") === key);
  (successor ?? parent).focus({ preventScroll: true });
}
