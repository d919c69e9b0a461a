// Starts the page's WebAssembly module: shows the progress, waits for a click if the address asks for that, and reports a failure.
// The scripts in `loader/` do the rest of what the Rust code cannot do itself.

import { download } from "./download.js";
import { isWorkKept, keepWork, storeSite } from "./keep.js";
import { isFrontAddress } from "./loader/address.js";
import { find } from "./loader/document.js";
import { fetchFile, keepFile, loadScript, prefetch, source } from "./loader/files.js";
import { showFirstScreen } from "./loader/first-screen.js";
import { playRecording, recording, showFront } from "./loader/front.js";
import { createEditor, fetchExampleModule, loadInterpreter, loadSearch, loadSystems, saveAsHtml } from "./loader/on-demand.js";
import { serveInPage, startWorker } from "./loader/workers.js";
import { allowTranslation } from "./translation.js";

/**
 * Shows one of the states that `index.html` has markup for. Rust sets the others, `ready` and `panic`.
 *
 * @param {"loading" | "waiting" | "no-wasm" | "no-load"} state
 */
function show(state) {
  document.body.dataset.state = state;
}

/**
 * Returns the same module as a response that moves the progress bar while it is read.
 *
 * @param {Response} response
 */
function withProgress(response) {
  const progress = document.querySelector("progress");
  if (!response.body || !progress) return response;
  // The length of a compressed response is not that of the bytes read, so the bar stays indeterminate.
  const totalBytes = response.headers.has("content-encoding") ? 0 : Number(response.headers.get("content-length"));
  let loadedBytes = 0;
  /** @type {TransformStream<Uint8Array, Uint8Array>} */
  const counter = new TransformStream({
    transform(chunk, controller) {
      loadedBytes += chunk.byteLength;
      if (totalBytes) progress.value = Math.min(100, (100 * loadedBytes) / totalBytes);
      controller.enqueue(chunk);
    },
  });
  // With this type the browser compiles while it downloads, whichever type the server sent.
  return new Response(response.body.pipeThrough(counter), { headers: { "content-type": "application/wasm" } });
}

/** Resolves when the page has loaded its first parts, or has failed to. */
function endOfLoading() {
  return new Promise((resolve) => new MutationObserver(resolve).observe(document.body, { attributeFilter: ["data-state"] }));
}

/** Loads and runs the page's module. */
async function loadPage() {
  show("loading");
  try {
    const importing = loadScript("page");
    // Both requests run at once. The module's failure is reported first, because only it has a status.
    importing.catch(() => undefined);
    prefetch();
    const loading = endOfLoading();
    const wasm = await source.fetchWasm("page");
    keepFile("page", wasm.clone().arrayBuffer());
    const bindings = await importing;
    await bindings.default({ module_or_path: withProgress(wasm) });
    // The address may have changed during the download.
    if (!isFrontAddress()) showFront(false);
    bindings.startPage();
    // The page works without a service worker, and the next visit tries again.
    loading.then(storeSite).catch(() => undefined);
  } catch (error) {
    // A panic has already shown its own panel.
    if (document.body.dataset.state === "panic") return;
    console.error(error);
    if (error instanceof Error && "status" in error) document.body.dataset.cause = "status";
    show("no-load");
  }
}

/** Connects the buttons of the panic panel. They are handled here because a panic ends the module. */
function connectPanicPanel() {
  find("#panic-reload", HTMLButtonElement).addEventListener("click", () => {
    const link = find("#panic-link", HTMLInputElement).value;
    if (link) history.replaceState(null, "", link);
    location.reload();
  });
  find("#panic-fresh", HTMLButtonElement).addEventListener("click", () => {
    history.replaceState(null, "", location.pathname);
    location.reload();
  });
}

/**
 * Keeps a slide deck's last message for the module: a deck sends `slide:start` once, perhaps before the module runs.
 *
 * @param {MessageEvent<unknown>} event
 */
function recordSlideMessage(event) {
  const message = event.data;
  if (event.source === parent && (message === "slide:start" || message === "slide:stop")) {
    find("#loader", HTMLScriptElement).dataset.slide = message;
  }
}

/** What the Rust code in `web/src/` and `parts.js` use. */
const playgroundLoader = {
  createEditor,
  download,
  fetchExampleModule,
  fetchFile,
  isFrontAddress,
  isWorkKept,
  keepWork,
  loadInterpreter,
  loadSearch,
  loadSystems,
  recording,
  saveAsHtml,
  serveInPage,
  showFront,
  startWorker,
};

Object.assign(globalThis, { playgroundLoader });
addEventListener("message", recordSlideMessage);
connectPanicPanel();
allowTranslation();
find("#run", HTMLButtonElement).addEventListener("click", loadPage, { once: true });
// A failed download of the first screen does not keep the page from opening.
(isFrontAddress() ? playRecording() : showFirstScreen()).catch(() => undefined);

if (typeof WebAssembly !== "object") show("no-wasm");
else if (new URLSearchParams(location.search).get("load") === "click") show("waiting");
else loadPage();
