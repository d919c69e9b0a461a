// The copy of the site from which the script was loaded.

/** @typedef {import("../element/source.js").SourceReader} SourceReader */

export const TAG = "quorum-playground";
/** `page` is the site's page. Some servers have it only as `index.html`; others redirect that name, and then it becomes the folder. */
export const site = { page: new URL("about:blank") };

/** @type {Promise<SourceReader> | undefined} Unset after a failed download. */
let sourceReader;

/** Loads the script that reads an element's attributes and content. */
export function loadSourceReader() {
  sourceReader ??= new Promise((resolve, reject) => {
    // A classic script is read in the host page's encoding unless it has a `charset`. The bundler escapes this script's own characters.
    const src = new URL("element/source.js", site.page).href;
    const reader = Object.assign(document.createElement("script"), { src, charset: "utf-8" });
    document.head.append(reader);
    reader.addEventListener("reader", (event) => resolve(/** @type {CustomEvent<SourceReader>} */ (event).detail));
    reader.addEventListener("error", () => {
      sourceReader = undefined;
      reject(new Error(`${src} could not be loaded.`));
    });
  });
  return sourceReader;
}
