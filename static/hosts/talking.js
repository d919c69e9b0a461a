// An example of a host page that controls a run. The frame accepts its commands because the frame's address names this
// page's origin as `host`.

const frame = /** @type {HTMLIFrameElement} */ (document.getElementById("run"));
const output = /** @type {HTMLOutputElement} */ (document.getElementById("said"));

frame.src = `../?embed=1&host=${encodeURIComponent(location.origin)}`;

for (const button of document.querySelectorAll("button")) {
  button.addEventListener("click", () => frame.contentWindow?.postMessage({ type: button.dataset.type }, location.origin));
}

addEventListener("message", (event) => {
  if (event.source !== frame.contentWindow || event.data?.source !== "quorum-playground") return;
  if (event.data.type === "resize") frame.height = event.data.height;
  else output.textContent = JSON.stringify(event.data);
});
