// Loads the page's WebAssembly module: shows a first picture and the progress, waits for a click if the address asks for that, and reports a
// failure. It also starts the worker, registers the service worker, and loads on first use the module's parts, the interpreter,
// the editor, and the script that saves the page as one file.

import { STALL_S, download, downloadModule, forgetImport, importScript, watchSilence } from "./download.js";
import { isWorkKept, keepWork, storeSite } from "./keep.js";
import { allowTranslation } from "./translation.js";

/**
 * The JavaScript that wasm-bindgen generates for a module.
 *
 * @typedef {object} Bindings
 * @property {(options: { module_or_path: Response }) => Promise<unknown>} default Instantiates the module and runs `main`.
 */

/**
 * @typedef {object} WorkerExports
 * @property {(port: MessagePort, sliceMs: number) => void} serve
 * @property {(onPanic: (error: Error) => void) => void} reportPanics
 */

/** @typedef {Bindings & WorkerExports} WorkerBindings */

/**
 * @typedef {object} Scripts
 * @property {Bindings} page
 * @property {WorkerBindings} worker
 * @property {typeof import("./programs/interpreter.js")} interpreter
 * @property {typeof import("./programs/editor.js")} editor
 * @property {{ default: Record<string, string> }} systems The sources of the built-in programs, by slug.
 */

/**
 * Where the WebAssembly modules and their scripts come from: the site, or the page itself if it is a saved HTML file.
 *
 * @typedef {object} Modules
 * @property {<Name extends keyof Scripts>(name: Name) => Promise<Scripts[Name]>} importScript
 * @property {(name: string) => Promise<Response>} fetchWasm Fetches `page`, `worker`, `interpreter` or a part of the page.
 * @property {() => Worker} startWorker Starts a Web Worker, which waits for a message with a port to serve.
 */

/** How long the worker's module may block the page's thread at a time, in milliseconds. */
const IN_PAGE_SLICE_MS = 6;
/** The name that a `<quorum-playground>` element gives its frame. */
const ELEMENT_FRAME = "quorum-playground-element";
/** How the slug of a program begins. */
const PROGRAM_PREFIX = "js-";
/** The protocol that opens if the address names no system. */
const DEFAULT_PROTOCOL = "raft";
const DOWNLOAD_FAILURE = "A part of the site could not be loaded. Check the connection. If the site was updated, reload the page.";

/**
 * Returns an element of `index.html`.
 *
 * @template {Element} T
 * @param {string} selector
 * @param {new () => T} type
 * @returns {T}
 */
function find(selector, type) {
  const element = document.querySelector(selector);
  if (!(element instanceof type)) throw new Error(`index.html has no ${selector}`);
  return element;
}

/**
 * Returns an address that the build has written into a `<meta>` element, made absolute.
 *
 * @param {"page-script" | "page-wasm" | "worker-folder" | "standalone-folder" | "programs-folder" | "modules-folder" | "search-folder" | "first-screens-folder"} name
 */
function builtUrl(name) {
  return new URL(find(`meta[name="${name}"]`, HTMLMetaElement).content, document.baseURI).href;
}

/**
 * Returns the names that the build has written into a `<meta>` element. A saved file has none.
 *
 * @param {"parts" | "first-screens"} list
 */
function builtNames(list) {
  return document.querySelector(`meta[name="${list}"]`)?.getAttribute("content")?.match(/[^,]+/g) ?? /** @type {string[]} */ ([]);
}

/**
 * Returns the address of a part of the page's module. The part lies beside its own base, in a folder with a hash.
 *
 * @param {string} name
 */
function partUrl(name) {
  return new URL(`${name}.wasm`, builtUrl("page-wasm")).href;
}

/**
 * Shows one of the states that `index.html` has markup for. Rust sets the others, `ready` and `panic`.
 *
 * @param {"loading" | "waiting" | "no-wasm" | "no-load"} state
 */
function show(state) {
  document.body.dataset.state = state;
}

/**
 * Fires a worker's `error` event if its script stalls or the worker has ended, and `stall` if one of its own downloads stalls.
 * `start-worker.js` and `worker-lock.js` have the other side. Returns the worker.
 *
 * @param {Worker} worker
 */
function watchWorker(worker) {
  const reportEnd = () => worker.dispatchEvent(new ErrorEvent("error", { message: "the browser has stopped a background task" }));
  const stopWatching = watchSilence(STALL_S, reportEnd);
  worker.addEventListener("message", ({ data }) => {
    stopWatching();
    if (data.hasStalled) worker.dispatchEvent(new Event("stall"));
    if (data.lock) navigator.locks.request(data.lock, reportEnd).catch(() => undefined);
  });
  return worker;
}

/** @type {Modules} */
const siteModules = {
  importScript(name) {
    if (name === "page") return importScript(builtUrl("page-script"));
    return importScript(`${builtUrl(name === "worker" ? "worker-folder" : "programs-folder")}${name}.js`);
  },

  // If the server answers with an error, the rejection has that `status`.
  async fetchWasm(name) {
    const url = {
      page: builtUrl("page-wasm"),
      worker: `${builtUrl("worker-folder")}worker_bg.wasm`,
      interpreter: `${builtUrl("programs-folder")}quickjs.wasm`,
    }[name] ?? partUrl(name);
    const response = await downloadModule(url, new URL(".", import.meta.url).href);
    if (!response.ok) throw Object.assign(new Error(`${url} answered ${response.status}`), { status: response.status });
    return response;
  },

  startWorker() {
    return watchWorker(new Worker(`${builtUrl("worker-folder")}start-worker.js`, { type: "module", name: window.name }));
  },
};

/** In a saved HTML file, `standalone/start.js` defines `packedModules`. */
const modules = /** @type {{ packedModules?: Modules }} */ (globalThis).packedModules ?? siteModules;
const isSavedFile = modules !== siteModules;
/** The body before any script has changed it, from which a saved file starts. */
const initialBody = /** @type {HTMLElement} */ (document.body.cloneNode(true));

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
 * Returns the same module as a response that moves the progress bar while it is read.
 *
 * @param {Response} response
 */
function withProgress(response) {
  if (!response.body) return response;
  const progress = find("#progress", HTMLProgressElement);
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

/** @type {Map<string, Promise<ArrayBuffer>>} The downloads that `prefetch` has started, until the page asks for them. */
const prefetched = new Map();

/**
 * Returns the bytes of the interpreter or of a part. After a failure, the next call requests them again.
 *
 * @param {string} name
 */
function fetchBytes(name) {
  const bytes = prefetched.get(name) ?? modules.fetchWasm(name).then((response) => response.arrayBuffer());
  prefetched.delete(name);
  return bytes;
}

/** Starts the downloads that the address seems to need, beside that of the base. A wrong guess costs only time. */
function prefetch() {
  const parts = builtNames("parts");
  const query = new URLSearchParams(location.search);
  const slug = guessSlug(location.hash);
  const isSystem = builtNames("first-screens").includes(slug);
  const isProgram = slug.startsWith(PROGRAM_PREFIX) || (isSystem && !parts.includes(slug));
  const wanted = [];
  if (isSystem) wanted.push(slug);
  else if (!query.has("lesson")) wanted.push(DEFAULT_PROTOCOL);
  if (isProgram) wanted.push("programs");
  if (slug === "exercise") wanted.push(slug);
  if (query.has("present")) wanted.push("slides");
  else if (query.has("lesson")) wanted.push("lessons");
  const names = wanted.filter((name) => parts.includes(name));
  if (names.includes("programs")) names.push("interpreter");
  for (const name of names) prefetched.set(name, fetchBytes(name));
  // The page reports a failure when it asks for the download.
  prefetched.forEach((bytes) => bytes.catch(() => undefined));
}

/** Resolves when the page has loaded its first parts, or has failed to. */
function endOfLoading() {
  return new Promise((resolve) => new MutationObserver(resolve).observe(document.body, { attributeFilter: ["data-state"] }));
}

/** Loads and runs the page's module. */
async function loadPage() {
  show("loading");
  try {
    const importing = modules.importScript("page");
    // Both requests run at once. The module's failure is reported first, because only it has a status.
    importing.catch(() => undefined);
    prefetch();
    const loading = endOfLoading();
    const wasm = await modules.fetchWasm("page");
    const bindings = await importing;
    await bindings.default({ module_or_path: withProgress(wasm) });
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

/**
 * The worker's module in this thread, shared by all clients. Unset before the first request and after a failure.
 *
 * @type {ReturnType<typeof loadInPageWorker> | undefined}
 */
let inPageWorker;

/** Loads the worker's module into this thread. Returns its bindings, and a promise of its panic. */
async function loadInPageWorker() {
  const wasm = await modules.fetchWasm("worker");
  const bindings = await modules.importScript("worker");
  await bindings.default({ module_or_path: wasm });
  /** @type {Promise<Error>} */
  const panic = new Promise((resolve) => bindings.reportPanics(resolve));
  // The bindings keep their instance, which is of no use after a panic. A saved file imports them anew each time.
  if (!isSavedFile) panic.then(() => forgetImport(`${builtUrl("worker-folder")}worker.js`));
  return { bindings, panic };
}

/** @type {ReturnType<typeof import("./search/search.js").load> | undefined} */
let siteSearch;

/** Downloads the site's search with its texts. */
async function downloadSearch() {
  const folder = builtUrl("search-folder");
  /** @type {[typeof import("./search/search.js"), Response]} */
  const [script, texts] = await Promise.all([importScript(`${folder}search.js`), download(`${folder}texts.json`, { cache: "no-cache" })]);
  if (!texts.ok) throw new Error(DOWNLOAD_FAILURE);
  return script.load(await texts.json());
}

/** The functions that the Rust code in `web/src/` and `parts.js` call. */
const playgroundLoader = {
  download,
  isWorkKept,
  keepWork,
  startWorker: modules.startWorker,

  /**
   * Returns the file of a part of the page.
   *
   * @param {string} name
   */
  async fetchPart(name) {
    const bytes = await fetchBytes(name);
    if (isSavedFile || WebAssembly.validate(bytes)) return bytes;
    // The browser may have cached the file while it was only half uploaded.
    return (await download(partUrl(name), { cache: "reload" })).arrayBuffer();
  },

  /** @type {Scripts["systems"]["default"] | undefined} Set by `loadInterpreter`. */
  systems: undefined,

  /**
   * Serves a port from the page's thread, for where no Web Worker can start. Rejects if the module does not load, or later panics.
   *
   * @param {MessagePort} port
   */
  async serveInPage(port) {
    if (!inPageWorker) inPageWorker = loadInPageWorker();
    try {
      const { bindings, panic } = await inPageWorker;
      bindings.serve(port, IN_PAGE_SLICE_MS);
      throw await panic;
    } catch (error) {
      inPageWorker = undefined;
      throw error;
    }
  },

  /**
   * Starts an interpreter of programs. Each call starts another.
   *
   * @param {import("./programs/interpreter.js").Settings} settings
   */
  async loadInterpreter(...settings) {
    const files = Promise.all([modules.importScript("interpreter"), modules.importScript("systems"), fetchBytes("interpreter")]);
    const [{ startInterpreter }, systems, wasm] = await loadForProgram(files);
    playgroundLoader.systems = systems.default;
    return startInterpreter(wasm, settings);
  },

  /**
   * Creates the editor of a program's source.
   *
   * @param {ConstructorParameters<Scripts["editor"]["Editor"]>} settings
   */
  async createEditor(...settings) {
    const { Editor } = await loadForProgram(modules.importScript("editor"));
    return new Editor(...settings);
  },

  /** Returns the function that searches the site. After a failure, the next call downloads the search again. */
  loadSearch() {
    if (!siteSearch) siteSearch = downloadSearch();
    return siteSearch.catch((error) => {
      siteSearch = undefined;
      throw error;
    });
  },

  /** Downloads the example of the dialog that tests a module. */
  async fetchExampleModule() {
    const response = await download(`${builtUrl("modules-folder")}example.wasm`);
    if (!response.ok) throw new Error(DOWNLOAD_FAILURE);
    return new File([await response.blob()], "example.wasm");
  },

  /**
   * Downloads a run or a lesson as one HTML file. The message of an error is for the user.
   *
   * @param {import("./standalone/save.js").Content} content
   * @param {(share: number) => void} onProgress
   */
  async saveAsHtml(content, onProgress) {
    if (isSavedFile) {
      const site = find('meta[name="site"]', HTMLMetaElement).content;
      throw new Error(`This page is itself a saved file. Copy it, or make another at ${site}`);
    }
    /** @type {typeof import("./standalone/save.js")} */
    const { save } = await importScript(`${builtUrl("standalone-folder")}save.js`).catch(() => {
      throw new Error(DOWNLOAD_FAILURE);
    });
    const [pageScript, pageWasm, workerFolder] = [builtUrl("page-script"), builtUrl("page-wasm"), builtUrl("worker-folder")];
    const programsFolder = mayNeedPrograms(content) ? builtUrl("programs-folder") : undefined;
    const parts = new Map(builtNames("parts").map((name) => [name, partUrl(name)]));
    return save(content, { body: initialBody, loader: import.meta.url, pageScript, pageWasm, parts, workerFolder, programsFolder }, onProgress);
  },
};

/**
 * Returns whether a saved file must hold the interpreter. A lab needs it. If a lesson's pages do, checking them has loaded it.
 *
 * @param {import("./standalone/save.js").Content} content
 * @returns {boolean}
 */
function mayNeedPrograms({ fragment, lesson = "" }) {
  if (/\b(js|javascript)\s+starter\b/i.test(lesson)) return true;
  const { systems } = playgroundLoader;
  if (!systems) return false;
  if (!fragment) return true;
  const slug = guessSlug(`#${fragment}`);
  return slug.startsWith(PROGRAM_PREFIX) || slug in systems;
}

/**
 * Returns the protocol that an address's fragment seems to name, or "". The module parses the fragment properly.
 *
 * @param {string} fragment
 */
function guessSlug(fragment) {
  const link = /^#v1\.([\w-]{4,88})/.exec(fragment)?.[1];
  if (!link) return /^#(?!answers\/)([a-z0-9-]+)/.exec(fragment)?.[1] ?? "";
  // A link is base64url, and begins with the length of the slug and the slug.
  const wholeGroups = link.slice(0, link.length - (link.length % 4));
  const bytes = atob(wholeGroups.replaceAll("-", "+").replaceAll("_", "/"));
  return bytes.slice(1, 1 + bytes.charCodeAt(0));
}

/** Returns whether the home page will begin with its tour. `web/src/playback/tour.rs` stores the key. */
function isFirstVisit() {
  try {
    return localStorage.getItem("quorum-playground.met") === null;
  } catch {
    return true;
  }
}

/**
 * Puts a file of `static/first-screens/` into `screen`, if the build has one of this name.
 *
 * @param {Element} screen
 * @param {string} name
 */
async function fillFirstScreen(screen, name) {
  if (!builtNames("first-screens").includes(name)) return;
  const markup = await (await download(`${builtUrl("first-screens-folder")}${name}.html`, { priority: "high" })).text();
  // The address only selects one of the build's own files, and none of its text reaches the markup. A host may answer with an error page.
  if (markup.startsWith("<h1>")) screen.innerHTML = markup;
}

/**
 * Shows the title and the summary of a built-in lesson, with the picture of its first system.
 *
 * @param {Element} screen
 * @param {string} address
 */
async function showLessonScreen(screen, address) {
  if (!address.startsWith("course/")) return;
  /** @type {{ file: string, title: string, summary: string, systems: string[] }[]} */
  const index = await (await download("course/index.json", { priority: "high" })).json();
  const lesson = index.find(({ file }) => address === `course/${file}`);
  if (!lesson) return;
  await fillFirstScreen(screen, lesson.systems[0] ?? "");
  screen.querySelector("h1")?.replaceWith(Object.assign(document.createElement("h1"), { textContent: lesson.title }));
  screen.querySelector(".first-words")?.replaceChildren(lesson.summary);
}

/** Shows the title, the picture and a sentence of the system or the lesson that the address names. */
async function showFirstScreen() {
  const first = find(".first", HTMLElement);
  const screen = find(".first-screen", HTMLElement);
  const query = new URLSearchParams(location.search);
  first.toggleAttribute("data-in-frame", query.has("embed") && query.get("embed") !== "0");
  if (isSavedFile || ["homework", "present", "vote"].some((parameter) => query.has(parameter))) return;
  const lesson = query.get("lesson");
  const home = !location.search && isFirstVisit() ? "home-tour" : "home";
  const name = location.hash ? guessSlug(location.hash) : home;
  first.toggleAttribute("data-other-run", lesson !== null || query.has("step") || !["", `#${name}`].includes(location.hash));
  if (lesson !== null) await showLessonScreen(screen, lesson);
  // An element without a fragment sends its run text or its lesson later.
  else if (window.name !== ELEMENT_FRAME || location.hash) await fillFirstScreen(screen, name);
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

Object.assign(globalThis, { playgroundLoader });
addEventListener("message", recordSlideMessage);
connectPanicPanel();
allowTranslation();
find("#run", HTMLButtonElement).addEventListener("click", loadPage, { once: true });
// A failed download of the first screen does not keep the page from opening.
showFirstScreen().catch(() => undefined);

if (typeof WebAssembly !== "object") show("no-wasm");
else if (new URLSearchParams(location.search).get("load") === "click") show("waiting");
else loadPage();
