// Turns offline use off: copy this file over the site's `service-worker.js`. See docs/offline.md.

/// <reference lib="webworker" />

const worker = /** @type {ServiceWorkerGlobalScope} */ (/** @type {unknown} */ (self));

/** Deletes the stored builds and lessons of this copy of the site, and removes the service worker. */
async function retire() {
  const folder = new URL(".", location.href).href;
  const isOwn = (/** @type {string} */ name) => name.startsWith("quorum-playground ") && name.split(" ")[2] === folder;
  await Promise.all((await caches.keys()).filter(isOwn).map((name) => caches.delete(name)));
  await worker.registration.unregister();
}

worker.addEventListener("install", () => void worker.skipWaiting());
worker.addEventListener("activate", (event) => event.waitUntil(retire()));
