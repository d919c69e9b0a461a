//! The codes of replies of the type `error`.

/// The receiver does not know the request's type.
pub const NOT_SUPPORTED: u64 = 10;
/// Something went wrong, and the request may have taken effect.
pub const CRASH: u64 = 13;
/// The request's key has no value.
pub const KEY_DOES_NOT_EXIST: u64 = 20;
/// A compare-and-swap found another value.
pub const PRECONDITION_FAILED: u64 = 22;

const TIMEOUT: u64 = 0;

const NAMES: [(u64, &str); 11] = [
    (TIMEOUT, "timeout"),
    (1, "node-not-found"),
    (NOT_SUPPORTED, "not-supported"),
    (11, "temporarily-unavailable"),
    (12, "malformed-request"),
    (CRASH, "crash"),
    (14, "abort"),
    (KEY_DOES_NOT_EXIST, "key-does-not-exist"),
    (21, "key-already-exists"),
    (PRECONDITION_FAILED, "precondition-failed"),
    (30, "txn-conflict"),
];

/// Returns Maelstrom's name for a code. A program's own codes have none.
pub fn name(code: u64) -> Option<&'static str> {
    NAMES.into_iter().find(|(own, _)| *own == code).map(|(_, name)| name)
}

/// Returns the code with this name.
pub fn named(name: &str) -> Option<u64> {
    NAMES.into_iter().find(|(_, own)| *own == name).map(|(code, _)| code)
}

/// Returns whether a code says that the request has no effect. After any other error, it may have one.
pub fn is_definite(code: u64) -> bool {
    name(code).is_some() && !matches!(code, TIMEOUT | CRASH)
}
