// Loads on first use the interpreter, the built-in programs, the editor, the search, and the script that saves the page as one file.

import { download, importScript } from "../download.js";
import { guessSlug } from "./address.js";
import { builtNames, builtUrl, find } from "./document.js";
import { DOWNLOAD_FAILURE, fetchFile, isProgram, isSavedFile, loadScript, wasmUrl } from "./files.js";

/** The body before any script has changed it, from which a saved file starts. */
const initialBody = /** @type {HTMLElement} */ (document.body.cloneNode(true));

/** Whether the page has loaded the interpreter. */
let usesPrograms = false;

/**
 * Waits for the download of the interpreter or the editor. The message of an error is for the user.
 *
 * @template T
 * @param {Promise<T>} loading
 */
async function loadForProgram(loading) {
  try {
    return await loading;
  } catch (cause) {
    throw new Error(isSavedFile ? "This file was saved without a program, so it cannot open one." : DOWNLOAD_FAILURE, { cause });
  }
}

/**
 * Starts an interpreter of programs. Each call starts another.
 *
 * @param {import("../programs/interpreter.js").Settings} settings
 */
export async function loadInterpreter(...settings) {
  const [{ startInterpreter }, wasm] = await loadForProgram(Promise.all([loadScript("interpreter"), fetchFile("interpreter")]));
  usesPrograms = true;
  return startInterpreter(wasm, settings);
}

/** Returns the sources of the built-in programs, by slug. */
export async function loadSystems() {
  return (await loadScript("systems")).default;
}

/**
 * Creates the editor of a program's source.
 *
 * @param {ConstructorParameters<typeof import("../programs/editor.js").Editor>} settings
 */
export async function createEditor(...settings) {
  const { Editor } = await loadForProgram(loadScript("editor"));
  return new Editor(...settings);
}

/** @type {ReturnType<typeof import("../search/search.js").load> | undefined} */
let siteSearch;

/** Downloads the site's search with its texts. */
async function downloadSearch() {
  const folder = builtUrl("search-folder");
  /** @type {[typeof import("../search/search.js"), Response]} */
  const [script, texts] = await Promise.all([importScript(`${folder}search.js`), download(`${folder}texts.json`, { cache: "no-cache" })]);
  if (!texts.ok) throw new Error(DOWNLOAD_FAILURE);
  return script.load(await texts.json());
}

/** Returns the function that searches the site. After a failure, the next call downloads the search again. */
export function loadSearch() {
  siteSearch ??= downloadSearch();
  return siteSearch.catch((error) => {
    siteSearch = undefined;
    throw error;
  });
}

/** Downloads the example of the dialog that tests a module. */
export async function fetchExampleModule() {
  const response = await download(`${builtUrl("modules-folder")}example.wasm`);
  if (!response.ok) throw new Error(DOWNLOAD_FAILURE);
  return new File([await response.blob()], "example.wasm");
}

/**
 * Returns whether a saved file must hold the interpreter. A lab needs it. If a lesson's pages do, checking them has loaded it.
 *
 * @param {import("../standalone/save.js").Content} content
 * @returns {boolean}
 */
function mayNeedPrograms({ fragment, lesson = "" }) {
  if (/\b(js|javascript)\s+starter\b/i.test(lesson)) return true;
  if (!usesPrograms) return false;
  if (!fragment) return true;
  return isProgram(guessSlug(`#${fragment}`));
}

/**
 * Downloads a run or a lesson as one HTML file. The message of an error is for the user.
 *
 * @param {import("../standalone/save.js").Content} content
 * @param {(share: number) => void} onProgress
 */
export async function saveAsHtml(content, onProgress) {
  if (isSavedFile) {
    const site = find('meta[name="site"]', HTMLMetaElement).content;
    throw new Error(`This page is itself a saved file. Copy it, or make another at ${site}`);
  }
  /** @type {typeof import("../standalone/save.js")} */
  const { save } = await importScript(`${builtUrl("standalone-folder")}save.js`).catch(() => {
    throw new Error(DOWNLOAD_FAILURE);
  });
  const files = {
    body: initialBody,
    loader: import.meta.url,
    pageScript: builtUrl("page-script"),
    pageWasm: wasmUrl("page"),
    parts: new Map(builtNames("parts").map((name) => [name, wasmUrl(name)])),
    workerScript: `${builtUrl("worker-folder")}start-worker.js`,
    programsFolder: mayNeedPrograms(content) ? builtUrl("programs-folder") : undefined,
  };
  return save(content, files, onProgress);
}
