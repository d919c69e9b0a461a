// The script of the Web Worker: loads the worker's module, which lies beside it, and hands it the port that the page sends.

/** How long the module may work before it reads its messages again, in milliseconds. */
const SLICE_MS = 40;

/** @param {MessagePort} port */
async function serve(port) {
  /** @type {{ default: () => Promise<unknown>, serve: (port: MessagePort, sliceMs: number) => void }} */
  const bindings = await import(new URL("worker.js", import.meta.url).href);
  await bindings.default();
  bindings.serve(port, SLICE_MS);
}

// Unlike an unhandled rejection, a reported error reaches the page, as the worker's `error` event.
addEventListener("message", (event) => serve(event.data).catch((error) => reportError(error)), { once: true });
