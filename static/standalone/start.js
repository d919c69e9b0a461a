// The first script of a saved HTML file. It sets the address, and gives `loader.js` the files that `save.js` has packed.

(function () {
  const SCRIPT = "text/javascript";
  const WASM = "application/wasm";

  /** @param {string} id */
  function blockText(id) {
    const text = document.getElementById(id)?.textContent;
    if (!text) throw new Error(`The file has no ${id}`);
    return text;
  }

  /**
   * Returns the file in a data block.
   *
   * @param {string} id
   * @param {string} type
   */
  async function unpack(id, type) {
    const binary = atob(blockText(id));
    const bytes = new Uint8Array(binary.length);
    for (let index = 0; index < bytes.length; index += 1) bytes[index] = binary.charCodeAt(index);
    const stream = new Blob([bytes]).stream().pipeThrough(new DecompressionStream("gzip"));
    return new Response(stream, { headers: { "content-type": type } });
  }

  /** @type {import("../loader/files.js").Source} */
  const packedFiles = {
    script: async (name) => (await unpack(`${name}-script`, SCRIPT)).blob(),
    fetchWasm: (name) => unpack(`${name}-wasm`, WASM),
    newWorker() {
      const url = URL.createObjectURL(new Blob([blockText("start-worker")], { type: SCRIPT }));
      // Chromium starts no module worker for a page from `file://`.
      const worker = new Worker(url);
      URL.revokeObjectURL(url);
      return worker;
    },
  };

  /** Goes to the saved run, unless the address already has one, as it does after a reload. */
  function setAddress() {
    const start = document.querySelector('meta[name="start"]')?.getAttribute("content");
    if (!start || location.hash) return;
    const url = new URL(start, location.href);
    // A host page may have given the file parameters of its own, such as `embed`.
    url.search = [...new Set([location.search, url.search])].filter(Boolean).map((query) => query.slice(1)).join("&");
    try {
      history.replaceState(null, "", url);
    } catch {
      // Where a page has no origin, some browsers let it change only the fragment.
      location.replace(url.hash);
    }
  }

  Object.assign(globalThis, { packedFiles });
  setAddress();
})();
