// The style sheet of the element's shadow root, and the heights that the element reserves.

/** From this width on, the topology stands beside the figure. */
export const WIDE_FROM_PX = 600;

// The box inherits the text colour, and its transition reports when the page changes its theme.
export const sheet = new CSSStyleSheet();
sheet.replaceSync(`
  :host { display: flex; flex-direction: column; width: 100%; container-type: inline-size; break-inside: avoid; }
  :host([hidden]), [hidden] { display: none !important; }
  .box {
    all: initial; display: block; position: relative; flex: 1 1 auto; min-height: 0; overflow: hidden; visibility: inherit;
    pointer-events: inherit; border-radius: 8px; color-scheme: light;
    font: 15px/1.45 Inter, system-ui, sans-serif; color: inherit; transition: color 1ms;
  }
  .box::after {
    content: ""; position: absolute; inset: 0; border: 1px solid #8886; border-radius: inherit; pointer-events: none;
  }
  @media screen {
    .dark { color-scheme: dark; }
    .dark figure { filter: invert(0.92) hue-rotate(180deg); }
  }
  iframe, .placeholder { position: absolute; inset: 0; box-sizing: border-box; width: 100%; height: 100%; border: 0; }
  .placeholder {
    display: grid; place-content: center; gap: 8px; padding: clamp(12px, 4cqw, 28px); background: Canvas; color: CanvasText;
  }
  figure { position: absolute; inset: 0; display: flex; flex-direction: column; margin: 0; background: #fff; color: #1b1d20; }
  figcaption:not(:empty) { padding: 8px 16px 0; font-weight: 600; }
  img { flex: 1 1 0; min-height: 0; width: 100%; object-fit: contain; object-position: top; }
  figure ~ .title { visibility: hidden; }
  [role="status"] { position: absolute; inset: auto 0 0; }
  @media print {
    .box { max-height: min(460px, 75cqw); }
    :host([exercise]) .box { max-height: 900px; }
    .box:has(:not([hidden]) > .exercise) { height: auto !important; max-height: none; }
    .placeholder:has(.exercise) { position: static; }
    button, [role="status"] { display: none; }
  }
  .title { font-size: 20px; font-weight: 600; line-height: 1.25; }
  .title, [role="status"] { text-align: center; }
  p { margin: 0; min-height: 44px; align-content: center; white-space: pre-wrap; overflow-wrap: anywhere; }
  [role="alert"] { color: light-dark(#bf1722, #ff7168); font-weight: 600; }
  pre { margin: 0; overflow: hidden; }
  .exercise { white-space: pre-wrap; }
  button {
    position: relative; justify-self: center; min-height: 44px; padding: 0 28px; border: 0; border-radius: 8px; cursor: pointer;
    background: CanvasText; color: Canvas; font: inherit; font-weight: 600;
  }
  button:focus-visible { outline: 3px solid CanvasText; outline-offset: 2px; }
`);

/**
 * Returns the heights that an element's frame will ask for in a wide and in a narrow column, by the rule of
 * `web/src/navigation/embed/height.rs`. For a lesson or an exercise they are an estimate.
 *
 * @param {HTMLElement} element
 * @returns {[number, number]}
 */
export function reservedHeights(element) {
  if (element.hasAttribute("lesson")) return [660, 1000];
  if (element.hasAttribute("exercise")) return [340, 340];
  const panels = (element.getAttribute("panel") ?? "stage").split(",");
  const has = (/** @type {string[]} */ ...names) => names.some((name) => panels.includes(name));
  let extra = has("spacetime") ? 120 : 0;
  if (element.getAttribute("controls") === "full") extra += 110;
  if (element.hasAttribute("question")) extra += 70;
  if (has("state", "log", "properties", "measures")) extra += 280;
  const stageless = (has("spacetime") ? 410 : 190) + extra;
  if (!has("stage", "topology", "figure")) return [stageless, stageless];
  return [560 + extra, (has("stage") || (has("topology") && has("figure")) ? 720 : 530) + extra];
}
