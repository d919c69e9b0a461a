/* global document, requestAnimationFrame, window */

/** Waits until the pictures are drawn for their room, which takes a few frames after each change of size. */
window.settle = async () => {
  await document.fonts.ready;
  const measure = () => JSON.stringify([...document.querySelectorAll(".layout, .stage-box svg, .pair svg")].map((part) => part.getBoundingClientRect()));
  for (let before, equalFrames = 0; equalFrames < 3; before = measure()) {
    await new Promise(requestAnimationFrame);
    equalFrames = measure() === before ? equalFrames + 1 : 0;
  }
};
