// Guesses what an address names, before the module runs. The module parses the address properly.

import { builtNames } from "./document.js";

/** How the slug of a program begins. */
export const PROGRAM_PREFIX = "js-";

/**
 * Returns the protocol that an address's fragment seems to name, or "".
 *
 * @param {string} fragment
 */
export function guessSlug(fragment) {
  const link = /^#v1\.([\w-]{4,88})/.exec(fragment)?.[1];
  if (!link) return /^#(?!answers\/)([a-z0-9-]+)/.exec(fragment)?.[1] ?? "";
  // A link is base64url, and begins with the length of the slug and the slug.
  const wholeGroups = link.slice(0, link.length - (link.length % 4));
  const bytes = atob(wholeGroups.replaceAll("-", "+").replaceAll("_", "/"));
  return bytes.slice(1, 1 + bytes.charCodeAt(0));
}

/** Returns whether the address is that of the front page. A saved file and a site with only some protocols have no front page. */
export function isFrontAddress() {
  // Links from other sites often carry parameters for tracking.
  const parameters = [...new URLSearchParams(location.search).keys()].filter((name) => !/^(theme|ref|utm_.*|.*clid)$/.test(name));
  return !location.hash && !parameters.length && builtNames("first-screens").includes("front-wide");
}
