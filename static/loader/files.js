// Gets the module's files, from the site or from a saved HTML file. Each is downloaded once, for the page and all its workers.

import { download, downloadModule, forgetImport, importScript } from "../download.js";
import { readPartFile } from "../part-file.js";
import { PROGRAM_PREFIX, guessSlug } from "./address.js";
import { builtNames, builtUrl } from "./document.js";

/**
 * The JavaScript that wasm-bindgen generates for the module. `web/site/src/main.rs` has the functions.
 *
 * @typedef {object} Bindings
 * @property {(options: { module_or_path: Response | ArrayBuffer }) => Promise<unknown>} default Instantiates the module.
 * @property {() => void} startPage
 * @property {(onPanic: (error: Error) => void) => void} startWorker
 * @property {(port: MessagePort, sliceMs: number) => Promise<void>} serve
 */

/**
 * @typedef {object} Scripts
 * @property {Bindings} page
 * @property {typeof import("../programs/interpreter.js")} interpreter
 * @property {typeof import("../programs/editor.js")} editor
 * @property {{ default: Record<string, string> }} systems The sources of the built-in programs, by slug.
 */

/**
 * Where the files come from.
 *
 * @typedef {object} Source
 * @property {(name: keyof Scripts) => Promise<string | Blob>} script Returns a script's address, or else its content.
 * @property {(name: string) => Promise<Response>} fetchWasm Fetches `page`, which is the base, or `interpreter`, or a part.
 * @property {() => Worker} newWorker Starts `start-worker.js`.
 */

/** The protocol that opens if the address names no system. */
export const DEFAULT_PROTOCOL = "raft";
export const DOWNLOAD_FAILURE = "A part of the site could not be loaded. Check the connection. If the site was updated, reload the page.";

/**
 * Returns the address of a file for {@link Source.fetchWasm}. A part lies beside its own base, in a folder with a hash.
 *
 * @param {string} name
 */
export function wasmUrl(name) {
  if (name === "interpreter") return `${builtUrl("programs-folder")}quickjs.wasm`;
  return name === "page" ? builtUrl("page-wasm") : new URL(`${name}.wasm`, builtUrl("page-wasm")).href;
}

/** @type {Source} */
const site = {
  script: async (name) => (name === "page" ? builtUrl("page-script") : `${builtUrl("programs-folder")}${name}.js`),

  // If the server answers with an error, the rejection has that `status`.
  async fetchWasm(name) {
    const response = await downloadModule(wasmUrl(name), new URL(".", import.meta.url).href);
    if (!response.ok) throw Object.assign(new Error(`${wasmUrl(name)} answered ${response.status}`), { status: response.status });
    return response;
  },

  newWorker: () => new Worker(`${builtUrl("worker-folder")}start-worker.js`, { type: "module" }),
};

/** In a saved HTML file, `standalone/start.js` defines `packedFiles`. */
export const source = /** @type {{ packedFiles?: Source }} */ (globalThis).packedFiles ?? site;
export const isSavedFile = source !== site;

/**
 * Imports a script. With `isNew`, the script gets variables of its own even if it has been imported before.
 *
 * @template {keyof Scripts} Name
 * @param {Name} name
 * @returns {Promise<Scripts[Name]>}
 */
export async function loadScript(name, { isNew = false } = {}) {
  const script = await source.script(name);
  if (isNew && typeof script === "string") forgetImport(script);
  return importScript(script);
}

/** @type {Map<string, Promise<ArrayBuffer>>} The files that have arrived or are on their way, by name. */
const files = new Map();

/**
 * Keeps the download of a file, unless it fails.
 *
 * @param {string} name
 * @param {Promise<ArrayBuffer>} bytes
 */
export function keepFile(name, bytes) {
  files.set(name, bytes);
  bytes.catch(() => files.delete(name));
  return bytes;
}

/** @param {string} name */
async function downloadFile(name) {
  const bytes = await (await source.fetchWasm(name)).arrayBuffer();
  if (isSavedFile || WebAssembly.validate(bytes)) return bytes;
  // The browser may have cached the file while it was only half uploaded.
  const fresh = await (await download(wasmUrl(name), { cache: "reload" })).arrayBuffer();
  if (!WebAssembly.validate(fresh)) throw new Error(`${wasmUrl(name)} is damaged`);
  return fresh;
}

/**
 * Returns the bytes of the base, the interpreter or a part. After a failure, the next call requests them again.
 *
 * @param {string} name
 */
export function fetchFile(name) {
  return files.get(name) ?? keepFile(name, downloadFile(name));
}

/**
 * Downloads a part and the files that it needs. The module reports a failure when it asks for them.
 *
 * @param {string} name
 */
function prefetchPart(name) {
  fetchFile(name).then(readPartFile).then(({ needs }) => needs.forEach(prefetchPart), () => undefined);
}

/**
 * Returns whether a slug is that of a user's program, or of a built-in system that has no part. Only a release has parts.
 *
 * @param {string} slug
 */
export function isProgram(slug) {
  return slug.startsWith(PROGRAM_PREFIX) || (builtNames("first-screens").includes(slug) && !builtNames("parts").includes(slug));
}

/** Starts the downloads that the address seems to need, beside that of the base. A wrong guess costs only time. */
export function prefetch() {
  const parts = builtNames("parts");
  const query = new URLSearchParams(location.search);
  const slug = guessSlug(location.hash);
  const isSystem = builtNames("first-screens").includes(slug);
  const wanted = [];
  if (isSystem) wanted.push(slug);
  else if (!query.has("lesson")) wanted.push(DEFAULT_PROTOCOL);
  if (isProgram(slug)) wanted.push("programs");
  if (slug === "exercise") wanted.push(slug);
  if (query.has("present")) wanted.push("slides");
  else if (query.has("lesson")) wanted.push("lessons");
  const names = wanted.filter((name) => parts.includes(name));
  names.forEach(prefetchPart);
  if (names.includes("programs")) fetchFile("interpreter");
}
