// Starts the workers, each with its own instance of the page's module, and hands them the files that they ask for.

import { STALL_S, watchSilence } from "../download.js";
import { fetchFile, loadScript, source } from "./files.js";

/** How long an instance in the page's thread may block that thread at a time, in milliseconds. */
const IN_PAGE_SLICE_MS = 6;

/**
 * Starts a Web Worker, which waits for a message with a port to serve. `start-worker.js` and `worker-lock.js` have the other side.
 *
 * Fires the worker's `error` event if its script stalls, or the browser has ended the worker.
 */
export function startWorker() {
  const worker = source.newWorker();
  const reportEnd = () => worker.dispatchEvent(new ErrorEvent("error", { message: "the browser has stopped a background task" }));
  const stopWatching = watchSilence(STALL_S, reportEnd);
  worker.addEventListener("message", async ({ data, ports: [port] }) => {
    stopWatching();
    if (data.lock) navigator.locks.request(data.lock, reportEnd).catch(() => undefined);
    else port?.postMessage(await (data.script ? source.script(data.script) : fetchFile(data.wasm)).catch(() => undefined));
  });
  return worker;
}

/**
 * The instance that does the workers' jobs in this thread, for all clients. Unset before the first request and after a failure.
 *
 * @type {ReturnType<typeof startInPage> | undefined}
 */
let inPage;

/** Starts a second instance in this thread, so that a job's panic does not end the page. Returns its bindings, and a promise of its panic. */
async function startInPage() {
  const [bindings, base] = await Promise.all([loadScript("page", { isNew: true }), fetchFile("page")]);
  await bindings.default({ module_or_path: base });
  /** @type {Promise<Error>} */
  const panic = new Promise((resolve) => bindings.startWorker(resolve));
  return { bindings, panic };
}

/**
 * Serves a port from the page's thread, for where no Web Worker can start. Rejects if the instance does not start, or later panics.
 *
 * @param {MessagePort} port
 */
export async function serveInPage(port) {
  inPage ??= startInPage();
  try {
    const { bindings, panic } = await inPage;
    await bindings.serve(port, IN_PAGE_SLICE_MS);
    throw await panic;
  } catch (error) {
    inPage = undefined;
    throw error;
  }
}
