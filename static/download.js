// The one way in which the page, its workers and the service worker download a file. A download has no time limit, but it fails
// once nothing has arrived for some seconds.

/** How many seconds without a byte make a download fail. */
export const STALL_S = 15;
/** How many seconds an import may be silent before a download of the same script tells whether bytes still arrive. */
const IMPORT_SILENCE_S = 5;

/** @type {Set<{ silentS: number }>} */
const watches = new Set();

/**
 * Calls `onSilence` once no download of this thread has received a byte for `seconds`. Returns the function that stops watching.
 * The bytes of other downloads count, because a request may wait in the browser's queue behind them.
 *
 * @param {number} seconds
 * @param {() => void} onSilence
 */
export function watchSilence(seconds, onSilence) {
  const watch = { silentS: 0 };
  // Counting ticks leaves out the time in which the thread was busy or the device was asleep.
  const timer = setInterval(() => {
    if (++watch.silentS < seconds) return;
    stop();
    onSilence();
  }, 1000);
  function stop() {
    clearInterval(timer);
    watches.delete(watch);
  }
  watches.add(watch);
  return stop;
}

function noteProgress() {
  for (const watch of watches) watch.silentS = 0;
}

const stallError = () => new Error("The server has stopped answering");

/**
 * Reads a copy of a response to its end, so that progress is seen whenever and however the caller reads the original.
 *
 * @param {Response} response
 */
async function followBody(response) {
  const reader = response.clone().body?.getReader();
  do noteProgress();
  while (reader && !(await reader.read()).done);
}

/**
 * Like `fetch`, but a stall aborts the request. This promise then rejects, or else reading the body does.
 *
 * @param {RequestInfo | URL} request
 * @param {RequestInit} [options]
 */
export async function download(request, options = {}) {
  const controller = new AbortController();
  options.signal?.addEventListener("abort", () => controller.abort());
  const stop = watchSilence(STALL_S, () => controller.abort(stallError()));
  const responding = fetch(request, { ...options, signal: controller.signal });
  responding.then(followBody).then(stop, stop);
  return responding;
}

/**
 * Rejects if the import of `url` has stalled. A browser shows no progress of an import, so a second request measures the connection.
 *
 * @param {string} url
 * @param {AbortSignal} signal Ends the watch.
 * @returns {Promise<never>}
 */
async function watchImport(url, signal) {
  /** @returns {Promise<void>} */
  const silence = () =>
    new Promise((resolve) => {
      if (!signal.aborted) signal.addEventListener("abort", watchSilence(IMPORT_SILENCE_S, resolve));
    });
  await silence();
  await (await download(url, { cache: "no-store", signal })).blob();
  // The import has begun earlier, so it would have ended by now if it were only slow.
  await silence();
  throw stallError();
}

/** @type {Map<string, number>} How often each script has failed. */
const importFailures = new Map();

/**
 * Makes the next import of a script load it anew.
 *
 * @param {string} url
 */
export function forgetImport(url) {
  importFailures.set(url, (importFailures.get(url) ?? 0) + 1);
}

/**
 * Like `import`, but a stall rejects. A browser remembers a failed import by its address, so each further attempt has its own.
 *
 * @param {string | Blob} url An absolute address, or the script itself.
 */
export async function importScript(url) {
  if (typeof url !== "string") return import(URL.createObjectURL(url));
  const failures = importFailures.get(url) ?? 0;
  const address = failures ? `${url}?attempt=${failures + 1}` : url;
  const controller = new AbortController();
  try {
    return await Promise.race([import(address), watchImport(address, controller.signal)]);
  } catch (error) {
    forgetImport(url);
    throw error;
  } finally {
    controller.abort();
  }
}

/**
 * Downloads a WebAssembly module. The frames of `<quorum-playground>` elements share one download.
 *
 * @param {string} url
 * @param {string} site The address of the site's folder.
 * @returns {Promise<Response>}
 */
export async function downloadModule(url, site) {
  const isInElement = self.name === "quorum-playground-element";
  const shared = isInElement && (await importScript(`${site}element/fetch-once.js`).catch(() => undefined));
  const response = await (shared ? shared.fetchOnce(url, download) : download(url));
  // The browser may have cached a login page or a host's fallback page under this address.
  return response.headers.get("content-type")?.includes("html") && response.ok ? download(url, { cache: "reload" }) : response;
}
