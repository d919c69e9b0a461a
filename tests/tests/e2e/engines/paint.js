// The part of `paint.rs` that runs in the page.
/* global document, window, DOMRect, Image, IntersectionObserver */

/** Half the side of the square around a message's origin that contains its arrowhead, in pixels. */
const ARROWHEAD_RADIUS = 6;
/** How much a colour channel must differ for a pixel to count as painted, of 255. */
const CONTRAST_MIN = 24;

/** Returns the part of the viewport in which an element must paint. */
function regionOf(element) {
  if (!element.matches(".flight")) return element.getBoundingClientRect();
  const { e: x, f: y } = element.getScreenCTM();
  return new DOMRect(x - ARROWHEAD_RADIUS, y - ARROWHEAD_RADIUS, 2 * ARROWHEAD_RADIUS, 2 * ARROWHEAD_RADIUS);
}

/** Returns whether an element is a blank text, or is scrolled out of the list of figures. */
function isExempt(element) {
  if (element.matches("text") && !element.textContent.trim()) return true;
  const list = element.closest(".figures")?.getBoundingClientRect();
  const { top, height } = regionOf(element);
  return list && top + height / 2 > list.bottom;
}

/** Returns the name and the region of each match. */
function locate(selector) {
  const elements = [...document.querySelectorAll(selector)].filter((element) => !isExempt(element));
  return elements.map((element) => {
    const { x, y, width, height } = regionOf(element);
    return { name: element.dataset.lit ?? element.textContent.slice(0, 40), x, y, width, height };
  });
}

/** Resolves when the fonts are loaded, and the browser has laid the page out twice more, with no animation left to run. */
async function settle() {
  await document.fonts.ready;
  for (let frame = 0; frame < 2; frame++) {
    // An animation frame would wait for the manual clock.
    await new Promise((done) => {
      new IntersectionObserver((_, observer) => done(observer.disconnect())).observe(document.body);
    });
  }
  for (const animation of document.getAnimations()) {
    if (animation.effect.getComputedTiming().endTime === Infinity) animation.pause();
    else animation.finish();
  }
}

/** Makes the matches transparent, or restores them. */
function setHidden(selector, isHidden) {
  for (const { style } of document.querySelectorAll(selector)) style.opacity = isHidden ? "0" : "";
  return settle();
}

/** The screenshots so far, as canvas contexts. */
const screenshots = [];

/** Keeps a screenshot, given in Base64, with the point `origin` at the top left. */
async function addScreenshot(png, origin) {
  const image = new Image();
  image.src = `data:image/png;base64,${png}`;
  await image.decode();
  const canvas = Object.assign(document.createElement("canvas"), { width: image.width, height: image.height });
  const context = canvas.getContext("2d", { willReadFrequently: true });
  context.drawImage(image, -Math.round(origin[0]), -Math.round(origin[1]));
  screenshots.push(context);
}

/** Returns, for each region, in how many pixels the last two screenshots differ. */
function countChanges(regions) {
  const contexts = screenshots.slice(-2);
  return regions.map(({ x, y, width, height }) => {
    const [a, b] = contexts.map((context) => context.getImageData(x, y, width + 1, height + 1).data);
    const differs = (at) => Math.abs(a[at] - b[at]) >= CONTRAST_MIN;
    let count = 0;
    for (let at = 0; at < a.length; at += 4) if (differs(at) || differs(at + 1) || differs(at + 2)) count++;
    return count;
  });
}

window.paintCheck = { locate, settle, setHidden, addScreenshot, countChanges };
