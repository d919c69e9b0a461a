// A browser fires no event when it ends a worker. But it releases the worker's locks, so `loader/workers.js` waits for a lock.

/** Takes a lock for the rest of this worker's life, and sends its name to the page. */
export async function holdLock() {
  try {
    const lock = `quorum-playground worker ${crypto.randomUUID()}`;
    await new Promise((resolve, reject) => {
      const holdForEver = () => new Promise(() => resolve(undefined));
      navigator.locks.request(lock, holdForEver).catch(reject);
    });
    postMessage({ lock });
  } catch {
    // Locks need HTTPS or localhost, and permission to store. Without them, the page notices only a worker's errors.
  }
}
