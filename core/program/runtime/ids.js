// Keeps the ids of calls out of a handler's input and output, so that its result can be cached. `src/call_ids.rs` fills in the ids.

/* exported hideIds, idForReply, idOfCall, withHiddenIds */
/* global fail, stringify */

/** The value of `missingInput` with which a handler asks for the real ids of its calls. */
const CALL_IDS = 2 ** 32 - 1;
/** A placeholder is this text, and then the number of the handler's call, or 0 for the id of the received message. */
const PLACEHOLDER = "\ufdd0#";

/** Whether the running handler has read or written a hidden id. The handler's result is then discarded. */
let hasUsedHiddenId = false;

const useHiddenId = Object.freeze(() => {
  hasUsedHiddenId = true;
  fail("the call is abandoned");
});

/**
 * Replaces some fields of a message by accessors that abandon the handler's call.
 *
 * @param {object} message
 * @param {string[]} fields
 */
function hideIds(message, fields) {
  for (const field of fields) Object.defineProperty(message, field, { get: useHiddenId, set: useHiddenId });
}

/**
 * Returns the `in_reply_to` of a reply, without using a hidden id.
 *
 * @param {{ msg_id?: unknown }} request
 */
function idForReply(request) {
  return Object.getOwnPropertyDescriptor(request, "msg_id")?.get === useHiddenId ? `${PLACEHOLDER}0` : request.msg_id;
}

/**
 * Returns the placeholder for the id of a call.
 *
 * @param {number} number The call's position among the calls of the running handler, from 1.
 */
function idOfCall(number) {
  return PLACEHOLDER + number;
}

/**
 * Returns a handler's output. If the handler uses a hidden id, or stores one in its state, returns the request for the real ids.
 *
 * @param {() => string} run
 */
function withHiddenIds(run) {
  hasUsedHiddenId = false;
  try {
    const output = run();
    if (!hasUsedHiddenId) return output;
  } catch (error) {
    if (!hasUsedHiddenId) throw error;
  }
  return stringify({ missingInput: CALL_IDS });
}
