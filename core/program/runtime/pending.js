// A node's keyed timers and open calls. The simulator knows each only as a timer with a slot number, and stores this list unread.

/* exported Pending */
/* global exceed, keysOf, toJson */

const PENDING_MAX = 1000;

/**
 * @typedef {object} Entry
 * @property {string} path Its timer's handler, such as `timers.retry` or `timeouts.append`.
 * @property {string} id What tells it from the others of that handler: the JSON of a timer's key, or a call's `msg_id`.
 * @property {any[]} values What that handler gets after the node.
 *
 * @typedef {(path: string, slot: number, delayUs?: number[]) => void} ChangeTimer Sets a timer, or without a delay clears it.
 */

class Pending {
  /**
   * @param {(Entry | null)[]} entries The first has slot 1. Slot 0 stands for a timer without a key.
   * @param {number} callCount The number of the node's calls so far. It survives a crash, so that no id is used twice.
   * @param {ChangeTimer} changeTimer
   */
  constructor(entries, callCount, changeTimer) {
    this.entries = entries;
    this.callCount = callCount;
    this.changeTimer = changeTimer;
    /** The path and the id of each entry. A built-in search of these is much cheaper than a loop over the entries. */
    this.names = entries.map(nameOf);
  }

  /**
   * Returns the id of a timer's key, whatever the order of its fields.
   *
   * @param {Record<string, unknown>} key
   */
  static idOf(key) {
    return toJson(Object.fromEntries(keysOf(key).sort().map((name) => [name, key[name]])), "the timer's key");
  }

  /**
   * Starts an entry's timer, in the place of one with the same path and id.
   *
   * @param {Entry} entry
   * @param {number[]} delayUs
   */
  set(entry, delayUs) {
    const { entries, names } = this;
    const index = [names.indexOf(nameOf(entry)), entries.indexOf(null), entries.length].find((own) => own >= 0) ?? 0;
    if (index === PENDING_MAX) exceed(`it has more than ${PENDING_MAX} keyed timers and open calls`);
    [entries[index], names[index]] = [entry, nameOf(entry)];
    this.changeTimer(entry.path, index + 1, delayUs);
  }

  /**
   * Removes the entries that match, clears their timers, and returns them.
   *
   * @param {(entry: Entry) => boolean} matches
   */
  clear(matches) {
    return this.entries.flatMap((entry, index) => {
      if (!entry || !matches(entry)) return [];
      this.changeTimer(entry.path, index + 1);
      return [this.take(index + 1)];
    });
  }

  /**
   * Removes and returns the entry of a slot.
   *
   * @param {number} slot
   */
  take(slot) {
    this.names[slot - 1] = "";
    return /** @type {Entry} */ (this.entries.splice(slot - 1, 1, null)[0]);
  }

  /** Returns the JSON of the entries, without brackets. */
  toJson() {
    while (this.entries.at(-1) === null) this.entries.pop();
    return toJson(this.entries, "its timers").slice(1, -1);
  }
}

/** @param {Entry | null} entry */
function nameOf(entry) {
  return entry ? `${entry.path} ${entry.id}` : "";
}
