// Saves a run or a lesson as one HTML file that needs no server. `loader/on-demand.js` imports this script on first use.
// The file is built as elements and then serialised, so a title or a lesson cannot become markup. See docs/offline.md.

/**
 * What a file opens.
 *
 * @typedef {object} Content
 * @property {string} title
 * @property {string} [fragment] The run and its step, without `#`.
 * @property {string} [lesson] The Markdown of a lesson.
 */

/**
 * The files of this build that the loader knows.
 *
 * @typedef {object} Site
 * @property {HTMLElement} body The page's body as it was before the module ran.
 * @property {string} loader The address of `loader.js`.
 * @property {string} pageScript
 * @property {string} pageWasm
 * @property {Map<string, string>} parts The address of each part of the page's module, by name.
 * @property {string} workerScript
 * @property {string} [programsFolder] Set only if the file needs the interpreter and the editor.
 */

/** The query parameters that make up a question. */
const QUESTION_PARAMETERS = ["question", "goal", "since"];
/** The files that a program needs, by the ids of their data blocks. */
const PROGRAM_FILES = {
  "editor-script": "editor.js",
  "interpreter-script": "interpreter.js",
  "interpreter-wasm": "quickjs.wasm",
  "systems-script": "systems.js",
};
const FILE_NAME_CHARS_MAX = 60;
/** How long the browser has to start the download before the file's memory is freed, in milliseconds. */
const DOWNLOAD_START_MS = 60_000;

/**
 * Returns an element that is not part of any page, so that its scripts and styles have no effect here.
 *
 * @param {string} name
 * @param {Record<string, string>} attributes
 * @param {(Node | string)[]} children
 */
function element(name, attributes, ...children) {
  const created = document.createElement(name);
  for (const [key, value] of Object.entries(attributes)) created.setAttribute(key, value);
  created.append(...children);
  return created;
}

/**
 * Fetches a file of the site. The error's message is for the user.
 *
 * @param {string | URL} url
 */
async function fetchFile(url) {
  /** @type {{ download: typeof import("../download.js").download }} */
  const loader = Reflect.get(globalThis, "playgroundLoader");
  const unreachable = () => Promise.reject(new Error("The site could not be reached. Check the connection and try again."));
  const response = await loader.download(url).catch(unreachable);
  // Some servers answer with a page of their own for a missing file.
  if (!response.ok || response.headers.get("content-type")?.startsWith("text/html")) {
    throw new Error("The server lacks one of the page’s files. If the site was updated, reload the page.");
  }
  return response.blob().catch(unreachable);
}

/**
 * Fetches a text for a `<script>` or `<style>` element, with the line ends that the HTML parser will make of it.
 *
 * @param {string | URL} url
 */
async function fetchSource(url) {
  const text = (await (await fetchFile(url)).text()).replace(/\r\n?/g, "\n");
  // Such elements have no escapes.
  if (/<\/(script|style)|<!--/i.test(text)) throw new Error(`${url} contains markup, so it cannot be embedded.`);
  return text;
}

/**
 * @param {Blob} blob
 * @returns {Promise<string>}
 */
function toBase64(blob) {
  return new Promise((resolve, reject) => {
    const reader = new FileReader();
    reader.onload = () => resolve(String(reader.result).replace(/^.*;base64,/, ""));
    reader.onerror = () => reject(reader.error);
    reader.readAsDataURL(blob);
  });
}

/**
 * @param {string | URL} url
 * @param {string} type
 */
async function fetchDataUrl(url, type) {
  return `data:${type};base64,${await toBase64(await fetchFile(url))}`;
}

/**
 * Returns a data block with a file, compressed and in base64. `start.js` unpacks it.
 *
 * @param {string} id
 * @param {string} url
 */
async function packedFile(id, url) {
  const file = await fetchFile(url);
  const compressed = await new Response(file.stream().pipeThrough(new CompressionStream("gzip"))).blob();
  return element("script", { type: "application/gzip", id }, await toBase64(compressed));
}

/**
 * Returns the addresses of the page's `<link>` elements of one kind.
 *
 * @param {"stylesheet" | "icon"} relation
 */
function linkedUrls(relation) {
  const links = [...document.head.querySelectorAll("link")];
  // A browser extension may have added links of its own.
  return links.filter((link) => link.rel === relation && link.href.startsWith(location.origin)).map((link) => link.href);
}

/** Returns all style sheets as one, with the font inside it. */
async function fetchStyles() {
  let styles = (await Promise.all(linkedUrls("stylesheet").map(fetchSource))).join("\n");
  for (const [reference, font = ""] of styles.matchAll(/url\(["']?([^"')]+\.woff2)["']?\)/g)) {
    styles = styles.replace(reference, `url(${await fetchDataUrl(font, "font/woff2")})`);
  }
  return styles;
}

/**
 * Returns a content policy that allows these scripts and styles, and no connection.
 *
 * @param {string[]} scripts
 * @param {string} styles
 */
async function contentPolicy(scripts, styles) {
  /** @param {string} text */
  const hash = async (text) => {
    const digest = await crypto.subtle.digest("SHA-256", new TextEncoder().encode(text));
    return `'sha256-${btoa(String.fromCharCode(...new Uint8Array(digest)))}'`;
  };
  return [
    "default-src 'none'",
    // The bindings of wasm-bindgen are modules, and a module can be imported only from an address.
    `script-src ${(await Promise.all(scripts.map(hash))).join(" ")} 'wasm-unsafe-eval' blob:`,
    "worker-src blob:",
    `style-src ${await hash(styles)}`,
    "font-src data:",
    "img-src data:",
    "base-uri 'none'",
    "form-action 'none'",
  ].join("; ");
}

/**
 * Returns the `<meta>` element that says what the file opens.
 *
 * @param {Content} content
 */
function contentMeta({ lesson, fragment }) {
  if (lesson !== undefined) return element("meta", { name: "lesson", content: lesson });
  // The parameters keep their encoding, with which they are known to fit into an address.
  const pairs = location.search.slice(1).split("&");
  const question = pairs.filter((pair) => QUESTION_PARAMETERS.some((name) => pair.startsWith(`${name}=`))).join("&");
  return element("meta", { name: "start", content: `${question && `?${question}`}#${fragment}` });
}

/**
 * Returns the file's body: that of the site, with the only explanation of a load failure that can apply to a file.
 *
 * @param {HTMLElement} original
 */
function fileBody(original) {
  const body = element("body", { "data-state": "loading" }, ...original.cloneNode(true).childNodes);
  for (const unwanted of body.querySelectorAll("script, template, #no-load p:not(.cause-unknown)")) unwanted.remove();
  body.querySelector("#no-load p")?.replaceChildren("This file is incomplete, or this browser is too old to unpack it.");
  return body;
}

/**
 * Returns the text of the file.
 *
 * @param {Content} content
 * @param {Site} site
 * @param {(share: number) => void} onProgress
 */
async function assemble(content, site, onProgress) {
  /** @param {string} name */
  const sibling = (name) => fetchSource(new URL(name, import.meta.url));
  const sources = /** @type {const} */ ([sibling("start.js"), sibling("inline.js"), fetchSource(site.loader), fetchStyles()]);
  const icons = linkedUrls("icon").map((url) => fetchDataUrl(url, "image/svg+xml"));
  const blocks = [
    fetchSource("LICENSE-Inter.txt").then((text) => element("script", { type: "text/plain", id: "font-license" }, text)),
    fetchSource(site.workerScript).then((text) => element("script", { type: "text/plain", id: "start-worker" }, text)),
    ...Object.entries(PROGRAM_FILES).flatMap(([id, name]) => (site.programsFolder ? packedFile(id, site.programsFolder + name) : [])),
    ...Array.from(site.parts, ([name, url]) => packedFile(`${name}-wasm`, url)),
    packedFile("page-script", site.pageScript),
    // This comes last, so that a file that is cut off fails at once, and not when a tool is first used.
    packedFile("page-wasm", site.pageWasm),
  ];
  const parts = [...sources, ...icons, ...blocks];
  let doneCount = 0;
  await Promise.allSettled(parts.map((part) => part.then(() => onProgress(++doneCount / parts.length))));

  const [start, inline, loader, styles] = await Promise.all(sources);
  const head = element(
    "head",
    {},
    element("meta", { charset: "utf-8" }),
    element("meta", { "http-equiv": "Content-Security-Policy", content: await contentPolicy([start, inline, loader], styles) }),
    element("meta", { name: "viewport", content: "width=device-width, initial-scale=1" }),
    element("meta", { name: "color-scheme", content: "light dark" }),
    element("meta", { name: "site", content: location.origin + location.pathname }),
    contentMeta(content),
    element("title", {}, content.title),
    ...(await Promise.all(icons)).map((href) => element("link", { rel: "icon", href })),
    element("style", {}, styles),
    element("script", {}, start),
    element("script", {}, inline),
    element("script", { type: "module", id: "loader" }, loader),
  );
  const body = fileBody(site.body);
  body.append(...(await Promise.all(blocks)));
  return `<!doctype html>\n${element("html", { lang: "en", "data-theme": "auto" }, head, body).outerHTML}\n`;
}

/**
 * Returns a file name that is made of a title's letters and digits.
 *
 * @param {string} title
 */
function fileName(title) {
  const words = title.toLowerCase().match(/[\p{L}\p{M}\p{N}]+/gu) ?? ["quorum-playground"];
  return `${[...words.join("-")].slice(0, FILE_NAME_CHARS_MAX).join("")}.html`;
}

/**
 * Downloads the file, and returns its name and size. The message of an error is for the user.
 *
 * @param {Content} content
 * @param {Site} site
 * @param {(share: number) => void} onProgress Receives the share of the work that is done. It is not called after the return.
 */
export async function save(content, site, onProgress) {
  if (!isSecureContext) throw new Error("Browsers allow this only on a site that is served by HTTPS or from localhost.");
  if (typeof CompressionStream !== "function") throw new Error("This browser is too old to compress it.");
  const file = new Blob([await assemble(content, site, onProgress)], { type: "text/html" });
  const [href, name] = [URL.createObjectURL(file), fileName(content.title)];
  element("a", { href, download: name }).click();
  setTimeout(() => URL.revokeObjectURL(href), DOWNLOAD_START_MS);
  return { name, bytes: file.size };
}
