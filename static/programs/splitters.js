// The handles that resize the editor, by dragging or with the arrow keys. `styles/program.css` places them and reads their sizes.

/** How far an arrow key moves a handle, in pixels. */
const KEY_STEP = 40;

/**
 * Returns the handles at the left edge and at the bottom edge of the editor.
 *
 * @param {HTMLElement} editor
 */
export function createSplitters(editor) {
  const side = () => (editor.closest(".side") ?? editor).getBoundingClientRect();
  const own = () => editor.getBoundingClientRect();
  return [
    splitter("width", () => side().width / innerWidth, ({ clientX }) => (side().right - clientX) / innerWidth, ["ArrowRight", "ArrowLeft"]),
    splitter("height", () => own().height / innerHeight, ({ clientY }) => (clientY - own().top) / innerHeight, ["ArrowUp", "ArrowDown"]),
  ];
}

/**
 * Returns a handle that sets the property `--editor-width` or `--editor-height`. Sizes are shares of the window's.
 *
 * @param {"width" | "height"} dimension
 * @param {() => number} size Returns the present size.
 * @param {(event: PointerEvent) => number} sizeAt Returns the size that ends at the pointer.
 * @param {[smaller: string, larger: string]} keys
 */
function splitter(dimension, size, sizeAt, keys) {
  const isWidth = dimension === "width";
  const handle = document.createElement("div");
  Object.assign(handle, { className: `editor-splitter ${dimension}`, role: "separator", tabIndex: 0, ariaValueNow: "50" });
  Object.assign(handle, { ariaLabel: `The editor's ${dimension}`, ariaOrientation: isWidth ? "vertical" : "horizontal" });
  const resize = (/** @type {number} */ share) => {
    const percent = Math.min(Math.max(100 * share, 25), isWidth ? 70 : 85);
    handle.ariaValueNow = percent.toFixed();
    document.documentElement.style.setProperty(`--editor-${dimension}`, `${percent}${isWidth ? "vw" : "dvh"}`);
  };
  handle.addEventListener("focus", () => (handle.ariaValueNow = (100 * size()).toFixed()));
  handle.addEventListener("pointerdown", (event) => {
    event.preventDefault();
    handle.setPointerCapture(event.pointerId);
  });
  handle.addEventListener("pointermove", (event) => handle.hasPointerCapture(event.pointerId) && resize(sizeAt(event)));
  handle.addEventListener("keydown", (event) => {
    if (!keys.includes(event.key)) return;
    // The page would take a step.
    event.stopPropagation();
    event.preventDefault();
    resize(size() + ((event.key === keys[0] ? -1 : 1) * KEY_STEP) / (isWidth ? innerWidth : innerHeight));
  });
  return handle;
}
