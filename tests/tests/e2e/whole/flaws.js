// Defines `findFlaws`, which lists what a reader cannot see or reach on the page. It follows `settle.js`.

/* global document, getComputedStyle, NodeFilter, settle, window */

/** The areas that may scroll, by axis. Everything else must fit. */
const SCROLL_AREAS = { x: ".scroll", y: ".side-body, .lesson-text, .task-hints, .overview, .menu, .debug-rows, [data-column]" };
const CONTROLS = "button, a[href], select, input, summary, [role=slider], .node > [role=button]";
const EDGES = { x: ["left", "right"], y: ["top", "bottom"] };

const isShown = (element) =>
  element.checkVisibility({ opacityProperty: true, visibilityProperty: true }) && !element.closest(".hidden, .unseen, defs, [data-folded]");

function sticksOut(inner, outer, axis) {
  const [start, end] = EDGES[axis];
  return inner[start] < outer[start] - 1 || inner[end] > outer[end] + 1;
}

/** Returns a line's box without the space above and below its letters. */
const letters = ({ left, right, top, bottom, height }) => ({ left, right, top: top + height / 5, bottom: bottom - height / 5 });

function isClipped(line, element, axis) {
  for (let outer = element; outer; outer = outer.parentElement) {
    if (outer.matches(SCROLL_AREAS[axis])) return false;
    const clips = getComputedStyle(outer).getPropertyValue(`overflow-${axis}`) !== "visible";
    if (clips && sticksOut(line, outer.getBoundingClientRect(), axis)) return true;
    // A menu lies over the page, whatever it is inside.
    if (outer.matches(".menu")) break;
  }
  const { clientWidth, clientHeight } = document.documentElement;
  return sticksOut(line, { left: 0, top: 0, right: clientWidth, bottom: clientHeight }, axis);
}

function* clippedTexts(root) {
  const [walker, range] = [document.createTreeWalker(root, NodeFilter.SHOW_TEXT), document.createRange()];
  while (walker.nextNode()) {
    const { data, parentElement } = walker.currentNode;
    if (!data.trim() || !isShown(parentElement)) continue;
    range.selectNodeContents(walker.currentNode);
    const lines = [...range.getClientRects()].map(letters);
    if (lines.some((line) => ["x", "y"].some((axis) => isClipped(line, parentElement, axis)))) yield `clipped: ${data.trim()}`;
  }
}

function* coveredControls(root) {
  const isOnTop = (control) => {
    const { x, y, width, height } = (control.querySelector(".node-card") ?? control).getClientRects()[0];
    return control.contains(document.elementFromPoint(x + width / 2, y + height / 2));
  };
  for (const control of [...root.querySelectorAll(CONTROLS)].filter((own) => isShown(own) && !own.closest("[inert]"))) {
    if (!isOnTop(control)) window.scrollTo(0, 0);
    if (!isOnTop(control)) control.scrollIntoView({ block: "center" });
    if (!isOnTop(control)) yield `covered: ${control.ariaLabel ?? control.textContent}`;
  }
  window.scrollTo(0, 0);
}

function* strayShapes(root) {
  const isPainted = (paint) => !["none", "rgba(0, 0, 0, 0)"].includes(paint);
  for (const picture of root.querySelectorAll(".stage-svg, .drawing > svg")) {
    const rooms = [picture, picture.closest(".figures, .stage-box, .pair-picture")].map((room) => room.getBoundingClientRect());
    for (const shape of picture.querySelectorAll("path, rect, circle, ellipse, line, polygon, polyline")) {
      const [box, { fill, stroke }] = [shape.getBoundingClientRect(), getComputedStyle(shape)];
      if (!isShown(shape) || box.width + box.height === 0 || ![fill, stroke].some(isPainted)) continue;
      if (rooms.some((room) => sticksOut(box, room, "x") || sticksOut(box, room, "y"))) {
        yield `outside: ${shape.tagName} of .${shape.closest("[class]").classList[0]}`;
      }
    }
  }
}

window.findFlaws = async () => {
  await settle();
  const root = document.querySelector(":popover-open") ?? document.querySelector(".layout");
  return [...new Set([...clippedTexts(root), ...strayShapes(root), ...coveredControls(root)])];
};
