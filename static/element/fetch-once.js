// Lets the frames of `<quorum-playground>` elements share one download of a WebAssembly module, whatever
// caching headers the server sends. It runs on the site's origin: a host page never supplies the bytes.

/** @typedef {(url: string) => Promise<Response>} Download */

const CACHE_NAME = "quorum-playground-element";
/** How long a frame waits for another to say that it has a module or is getting it. */
const ANSWER_MS = 400;
/** How long a frame waits for a module that another frame has promised. The other frame may have been removed. */
const DOWNLOAD_MS = 20_000;

/** If several frames ask for a module at once, the frame with the lowest rank downloads the module. */
const rank = Math.random();
/** @type {BroadcastChannel | undefined} */
let channel;
/** @type {Map<string, Blob>} The modules that have been sent on the channel. */
const modules = new Map();
/** @type {Map<string, { isDownloading: boolean, isPromised: boolean, wake?: (value?: unknown) => void }>} */
const wanted = new Map();

/**
 * Returns an address without its build's hash.
 *
 * @param {string} url
 */
function withoutHash(url) {
  return url.replace(/-[0-9a-f]{8,16}(?=_bg\.wasm$|\/[^/]*$)/, "");
}

/**
 * Returns whether a response may be kept as the module. An error or a login page must not.
 *
 * @param {Response} response
 */
function isModule(response) {
  return response.ok && !response.headers.get("content-type")?.includes("html");
}

/**
 * Returns a module from the cache. If it is missing, downloads it, and stores it in place of the same module of other builds.
 *
 * @param {string} url
 * @param {Download} download
 */
async function readOrDownload(url, download) {
  const cache = await caches.open(CACHE_NAME);
  const stored = await cache.match(url);
  if (stored) return stored;
  const response = await download(url);
  if (!isModule(response)) return response;
  const outdated = (await cache.keys()).filter((request) => withoutHash(request.url) === withoutHash(url));
  await Promise.all(outdated.map((request) => cache.delete(request)));
  // If the storage is full, this frame still has its download.
  await cache.put(url, response.clone()).catch(() => undefined);
  return response;
}

/** @param {MessageEvent<{ url: string, askerRank?: number, blob?: Blob }>} event A question, a module, or else a promise of one. */
function onMessage({ data: { url, askerRank, blob } }) {
  const own = wanted.get(url);
  if (blob) {
    modules.set(url, blob);
    own?.wake?.();
  } else if (askerRank === undefined) {
    if (own) own.isPromised = true;
  } else if (modules.has(url)) {
    channel?.postMessage({ url, blob: modules.get(url) });
  } else if (own && (own.isDownloading || rank < askerRank)) {
    channel?.postMessage({ url });
  } else if (own) {
    own.isPromised = true;
  }
}

/**
 * Returns a module from another frame of the site, or else downloads it and sends it to the others. It needs no storage.
 *
 * @param {string} url
 * @param {Download} download
 */
async function askOrDownload(url, download) {
  channel ??= Object.assign(new BroadcastChannel(CACHE_NAME), { onmessage: onMessage });
  const own = { isDownloading: false, isPromised: false };
  const wait = (/** @type {number} */ ms) => new Promise((wake) => setTimeout(Object.assign(own, { wake }).wake, ms));
  wanted.set(url, own);
  try {
    channel.postMessage({ url, askerRank: rank });
    await wait(ANSWER_MS);
    if (!modules.has(url) && own.isPromised) await wait(DOWNLOAD_MS);
    if (!modules.has(url)) {
      own.isDownloading = true;
      const response = await download(url);
      if (!isModule(response)) return response;
      modules.set(url, await response.blob());
      channel.postMessage({ url, blob: modules.get(url) });
    }
    return new Response(modules.get(url), { headers: { "content-type": "application/wasm" } });
  } finally {
    wanted.delete(url);
  }
}

/**
 * Fetches a module whose address has the build's hash. While one frame downloads it, the others wait.
 *
 * @param {string} url
 * @param {Download} download Pages of earlier builds, which load this script by the same address, pass none.
 * @returns {Promise<Response>}
 */
export async function fetchOnce(url, download = fetch) {
  try {
    return await navigator.locks.request(url, () => readOrDownload(url, download));
  } catch {
    // Locks and caches need HTTPS or localhost, and permission to store.
    return askOrDownload(url, download);
  }
}
