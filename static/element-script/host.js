// Fits the element into the page around it: that page's framework, slide deck and colours.

/**
 * Defines a method that has the name of an attribute. Vue and React assign to a property if there is one, and mean the attribute.
 *
 * @param {HTMLElement} element
 * @param {string} name
 * @param {Function} method
 */
export function defineMethodAndAttribute(element, name, method) {
  const set = (/** @type {unknown} */ value) => {
    if (typeof value === "function") method = value;
    else if (value === undefined || value === null || value === false) element.removeAttribute(name);
    else element.setAttribute(name, String(value));
  };
  Object.defineProperty(element, name, { get: () => method, set, configurable: true, enumerable: true });
}

/**
 * Makes a bubbling event skip the element of a reveal.js deck: it ends below the deck, and a copy goes on above it.
 *
 * @param {Event} event
 */
export function skipDeck(event) {
  if (event.cancelBubble) return;
  event.stopPropagation();
  const { type, target, detail, currentTarget } = /** @type {CustomEvent} */ (event);
  const copy = Object.defineProperty(new CustomEvent(type, { detail, bubbles: true }), "target", { value: target });
  /** @type {Element} */ (currentTarget).parentNode?.parentNode?.dispatchEvent(copy);
}

/**
 * Returns whether a CSS colour is nearer to white than to black. A canvas converts it from any colour space.
 *
 * @param {string} color
 */
export function isLight(color) {
  const context = document.createElement("canvas").getContext("2d");
  if (!context) return false;
  context.fillStyle = color;
  context.fillRect(0, 0, 1, 1);
  const [red = 0, green = 0, blue = 0] = context.getImageData(0, 0, 1, 1).data;
  return 0.3 * red + 0.59 * green + 0.11 * blue > 128;
}
