//! Hashes of files.

use sha2::{Digest, Sha256};

/// Returns the SHA-256 hash of `bytes` as a lowercase hexadecimal string.
pub(crate) fn sha256(bytes: &[u8]) -> String {
    Sha256::digest(bytes).iter().map(|byte| format!("{byte:02x}")).collect()
}
