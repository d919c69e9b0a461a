// Reads what a `<quorum-playground>` is to show. `quorum-playground.js` loads this script, and gets its functions by an event.

/**
 * What an element shows.
 *
 * @typedef {object} Source
 * @property {string} [fragment] The fragment of the frame's address.
 * @property {URLSearchParams} [query] Parameters that come with it.
 * @property {string} [text] A run text or a lesson, which is posted to the frame.
 * @property {boolean} [isLesson] Whether `text` is a lesson.
 * @property {string} [exercise] The text of an exercise, which stands in for its picture until the frame has loaded.
 * @property {string} [address] Where the lesson came from.
 */

/** @typedef {{ src: string, alt: string, caption: string }} Picture A still picture, with a title that the picture itself lacks. */

/** @typedef {(element: HTMLElement, site: URL) => Promise<Source & { title: string, pictures: Picture[] }>} SourceReader */

(function () {
  /** The parameters that belong to a run, and so are taken from a whole URL in `link`. */
  const RUN_PARAMETERS = ["question", "goal", "since", "lesson", "task", "student"];
  const TEXT_BYTES_MAX = 1024 * 1024;
  const LESSON_BYTES_MAX = 256 * 1024;
  const LESSON_DOWNLOAD_MS = 60_000;
  /** Matches the start of a `run`, `stage` or `exercise-…` block after the first line, also in a quotation or with pandoc's attributes. */
  const LESSON_BLOCK = /\n[ \t>]*(`{3,}|~{3,})[ \t]*(\{([^}\n]*\.)?)?(run|stage|exercise-)\b/i;

  /**
   * Returns a text without its leading blank lines and the indentation that all its lines share.
   *
   * @param {string} text
   */
  function dedent(text) {
    const lines = text.replace(/^\s*\n/, "").trimEnd().split("\n");
    const indent = lines.reduce((least, line) => (line.trim() ? Math.min(least, line.search(/\S/)) : least), Infinity);
    return lines.map((line) => line.slice(indent)).join("\n");
  }

  /**
   * Returns the text of a file in UTF-8, or in UTF-16 with a byte order mark; else nothing.
   * This is the rule of `core/engine/src/base/text.rs`, which a host page cannot call.
   *
   * @param {Uint8Array} bytes
   */
  function decode(bytes) {
    const encoding = { "255,254": "utf-16le", "254,255": "utf-16be" }[bytes.slice(0, 2).join()] ?? "utf-8";
    try {
      return new TextDecoder(encoding, { fatal: true }).decode(bytes);
    } catch {
      return undefined;
    }
  }

  /**
   * Fetches a lesson. It stops reading at the size limit.
   *
   * @param {URL} url
   */
  async function fetchLesson(url) {
    const failure = (/** @type {string} */ why) => new Error(`The lesson ${url.pathname.split("/").pop()} ${why}.`);
    const signal = AbortSignal.timeout(LESSON_DOWNLOAD_MS);
    const unfinished = () => Promise.reject(failure("could not be fetched: the server has stopped answering"));
    const response = await fetch(url, { signal }).catch(() => (signal.aborted ? unfinished() : undefined));
    if (!response) throw failure("could not be fetched. It must be on this page's web server, or on one that allows CORS");
    if (!response.ok) throw failure(`could not be fetched: the server answered ${response.status}`);
    if (response.headers.get("content-type")?.includes("html")) throw failure("is a web page, not a Markdown file");
    const reader = response.body?.getReader();
    /** @type {BlobPart[]} */
    const chunks = [];
    for (let size = 0, chunk; (chunk = (await reader?.read().catch(unfinished))?.value); chunks.push(chunk)) {
      size += chunk.length;
      if (size <= LESSON_BYTES_MAX) continue;
      void reader?.cancel();
      throw failure("is larger than 256 KiB");
    }
    const text = decode(new Uint8Array(await new Blob(chunks).arrayBuffer()));
    if (text === undefined) throw failure("is not in UTF-8: save it as UTF-8");
    return text;
  }

  /**
   * Reads what an element is to show: its `lesson`, `link` or `scenario`, or else its content, which may be an `exercise`.
   *
   * @param {HTMLElement} element
   * @param {URL} site
   * @returns {Promise<Source>}
   */
  async function readSource(element, site) {
    const link = (element.getAttribute("link") || element.getAttribute("scenario") || "").trim();
    const [, search = "", fragment = ""] = /^[^?#]*(?:\?([^#]*))?(?:#(.*))?$/s.exec(/[#?:]/.test(link) ? link : `#${link}`) ?? [];
    const query = new URLSearchParams([...new URLSearchParams(search)].filter(([name]) => RUN_PARAMETERS.includes(name)));
    const lesson = element.getAttribute("lesson");
    if (lesson) {
      const url = new URL(lesson, document.baseURI);
      // The frame fetches a lesson of its own site if this page may not, or if it opens with an answer to a task.
      if (url.origin !== site.origin || (origin === site.origin && !link)) {
        return { text: await fetchLesson(url), isLesson: true, address: url.href };
      }
      query.set("lesson", url.href);
    }
    if (link || lesson) return { fragment, query };
    const content = (element.querySelector("script, pre") ?? element).textContent ?? "";
    if (new Blob([content]).size > TEXT_BYTES_MAX) throw new Error("The text in this element is larger than 1 MiB.");
    const text = dedent(content);
    const kind = element.getAttribute("exercise");
    if (kind !== null) {
      // The format is that of `core/exercise/src/link.rs`.
      const parts = ["exercise", kind || "history", text, "v1", ...(element.hasAttribute("practise") ? ["practise"] : [])];
      // Its notes may hold answers.
      return { fragment: parts.map(encodeURIComponent).join("/"), exercise: text.replace(/(^|[ \t])(#|\/\/).*/gm, "") };
    }
    return { text, isLesson: LESSON_BLOCK.test(text), address: document.baseURI };
  }

  /**
   * Returns the system that a source shows, and its scenario if it names one. Empty if that is not known.
   *
   * @param {Source} source
   */
  function subject({ fragment = "", query, text }) {
    if (text) return /^[ \t]*protocol +([\w-]+)/im.exec(text)?.[1]?.toLowerCase() ?? "";
    if ((!fragment || fragment.startsWith("answers/")) && query?.has("lesson")) return "a lesson";
    if (fragment.split("/")[0] === "exercise") return "an exercise";
    const link = /^v1\.((?:[\w-]{4}){1,22})/.exec(fragment)?.[1];
    if (!link) return fragment.split("@")[0] || "raft";
    // A link is base64url, and begins with the length of the slug and the slug.
    const bytes = atob(link.replaceAll("-", "+").replaceAll("_", "/"));
    return bytes.slice(1, 1 + bytes.charCodeAt(0));
  }

  /**
   * Returns the heading before a lesson's first run, or else the title in its front matter.
   *
   * @param {string} markdown
   */
  function lessonTitle(markdown) {
    const [start = ""] = markdown.split(LESSON_BLOCK, 1);
    return /^# +(.{1,200})/m.exec(start)?.[1] ?? /^title *[:=] *(["']?)(.{1,200})\1 *$/m.exec(start)?.[2];
  }

  /**
   * Returns the pictures that can stand in for a run, best first: the element's own, the scenario's, and an example of its system.
   *
   * @param {HTMLElement} element
   * @param {URL} site
   * @param {Source} source
   * @param {string} alt
   * @returns {Picture[]}
   */
  function pictures(element, site, source, alt) {
    const [, slug, scenario] = /^([a-z\d-]+)(?:\/([a-z\d-]+))?$/.exec(subject(source)) ?? [];
    const isAtOpening = !element.hasAttribute("step") && !source.fragment?.includes("@");
    const names = [isAtOpening && scenario && scenario !== "live" && `${slug}.${scenario}`, !slug?.startsWith("js-") && slug];
    const caption = source.isLesson ? alt : (element.getAttribute("label") ?? "");
    const posters = names.filter(Boolean).map((name) => ({ src: new URL(`element/posters/${name}.svg`, site).href, alt, caption }));
    const own = element.querySelector("img");
    return own ? [{ src: own.src, alt: own.alt, caption: "" }, ...posters] : posters;
  }

  /** @type {SourceReader} */
  const detail = async (element, site) => {
    const source = await readSource(element, site);
    const heading = source.isLesson ? lessonTitle(source.text ?? "") : undefined;
    const words = subject(source).replace(/^(js-.*|program)$/s, "Program").slice(0, 100).replaceAll("-", " ").replace("/", ", ");
    const title = element.getAttribute("label") || (heading ?? `Quorum Playground: ${words || "a run"}`);
    return { ...source, title, pictures: pictures(element, site, source, title) };
  };
  document.currentScript?.dispatchEvent(new CustomEvent("reader", { detail }));
})();
