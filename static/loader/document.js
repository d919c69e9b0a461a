// Reads the elements of `index.html`, and what the build has written into them.

/**
 * Returns an element of `index.html`.
 *
 * @template {Element} T
 * @param {string} selector
 * @param {new () => T} type
 * @returns {T}
 */
export function find(selector, type) {
  const element = document.querySelector(selector);
  if (!(element instanceof type)) throw new Error(`index.html has no ${selector}`);
  return element;
}

/**
 * Returns an address that the build has written into a `<meta>` element, made absolute.
 *
 * @param {"page-script" | "page-wasm" | "worker-folder" | "standalone-folder" | "programs-folder" | "modules-folder" | "search-folder" | "first-screens-folder"} name
 */
export function builtUrl(name) {
  return new URL(find(`meta[name="${name}"]`, HTMLMetaElement).content, document.baseURI).href;
}

/**
 * Returns the names that the build has written into a `<meta>` element. A saved file has none.
 *
 * @param {"parts" | "first-screens"} list
 */
export function builtNames(list) {
  return document.querySelector(`meta[name="${list}"]`)?.getAttribute("content")?.match(/[^,]+/g) ?? /** @type {string[]} */ ([]);
}
