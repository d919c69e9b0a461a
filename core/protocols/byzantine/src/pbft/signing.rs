//! Digests, keys and signed messages: SHA-256 and Ed25519, not models of them.
//!
//! SUBTLE: keys here are no secrets. Each node's key is the SHA-256 of a fixed text, the run's seed and its number, since a
//! run must come out the same for everybody. What matters is only that a handler signs with its own node's key, and that a
//! signature made with another key, or in a run of another seed, does not verify.

use ed25519_dalek::{Signature, Signer, SigningKey};
use playground_engine::id::NodeId;
use playground_engine::value::Value;
use sha2::{Digest as _, Sha256};
use std::cell::RefCell;
use std::fmt;
use std::hash::{Hash, Hasher};
use std::ops::Deref;
use std::sync::{Arc, OnceLock};

/// A SHA-256 digest. It prints as its first four hexadecimal digits.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Default)]
pub struct Digest(pub [u8; 32]);

impl Digest {
    /// The value that stands for a null request's digest. Nobody knows a text that SHA-256 maps to it.
    pub const NULL: Self = Self([0; 32]);

    /// The greatest digest in sort order.
    pub const LAST: Self = Self([0xff; 32]);

    /// The digest of some bytes.
    pub fn of(bytes: &[u8]) -> Self {
        Self(Sha256::digest(bytes).into())
    }

    /// Returns the digest's first 16 bits, for display. Only [`Digest::NULL`] gives 0; any other digest gives at least 1.
    pub fn short(self) -> u16 {
        let digits = u16::from_be_bytes([self.0[0], self.0[1]]);
        if self == Self::NULL { 0 } else { digits.max(1) }
    }

    fn word(self) -> u64 {
        u64::from_le_bytes([
            self.0[0], self.0[1], self.0[2], self.0[3], self.0[4], self.0[5], self.0[6], self.0[7],
        ])
    }
}

impl From<Digest> for Value {
    fn from(digest: Digest) -> Self {
        Self::Digest(digest.short())
    }
}

impl fmt::Display for Digest {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if *self == Self::NULL { write!(f, "null") } else { write!(f, "{:04x}", self.short()) }
    }
}

impl fmt::Debug for Digest {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(self, f)
    }
}

/// The signing keys of all nodes, generated once per run and shared by clones. A handler signs with its own node's key;
/// verification needs only the public key. The default value holds no keys.
#[derive(Clone, Default)]
pub struct Keys(Arc<[SigningKey]>);

impl fmt::Debug for Keys {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} keys", self.0.len())
    }
}

impl Keys {
    /// Derives the keys of `nodes` nodes from the run's `seed`.
    pub fn new(seed: u64, nodes: usize) -> Self {
        let key = |node: usize| {
            let mut text = b"pbft signing key of seed and node ".to_vec();
            text.extend_from_slice(&seed.to_le_bytes());
            text.extend_from_slice(&(node as u64).to_le_bytes());
            SigningKey::from_bytes(&Digest::of(&text).0)
        };
        Self((0..nodes).map(key).collect())
    }

    fn sign(&self, node: NodeId, digest: Digest) -> [u8; 64] {
        let Some(key) = self.0.get(node.index()) else { return [0; 64] };
        let sign = || key.sign(&digest.0).to_bytes();
        SIGNATURES.with_borrow_mut(|cache| cache.get(digest, key.verifying_key().to_bytes(), sign))
    }

    fn is_signed_by(&self, node: NodeId, digest: Digest, signature: &[u8; 64]) -> bool {
        let Some(key) = self.0.get(node.index()).map(SigningKey::verifying_key) else { return false };
        let verify = || key.verify_strict(&digest.0, &Signature::from_bytes(signature)).is_ok();
        VERDICTS.with_borrow_mut(|cache| cache.get(digest, (key.to_bytes(), *signature), verify))
    }
}

/// The number of results that a [`Cache`] holds.
const CACHE_SLOTS: usize = 4_096;

type PublicKey = [u8; 32];
type SignatureBytes = [u8; 64];

// Ed25519 takes most of a run's time. An idle replica repeats its status, and seeking, searching and shortening repeat whole runs.
thread_local! {
    static SIGNATURES: RefCell<Cache<PublicKey, SignatureBytes>> = const { RefCell::new(Cache(Vec::new())) };
    static VERDICTS: RefCell<Cache<(PublicKey, SignatureBytes), bool>> = const { RefCell::new(Cache(Vec::new())) };
}

/// Recent results of a pure function of a digest and further input. The digest selects the slot.
struct Cache<Input, Output>(Vec<Option<(Digest, Input, Output)>>);

impl<Input: Copy + PartialEq, Output: Copy> Cache<Input, Output> {
    /// Returns the result for `digest` and `input`. Calls `compute` if the cache lacks that result.
    fn get(&mut self, digest: Digest, input: Input, compute: impl FnOnce() -> Output) -> Output {
        self.0.resize(CACHE_SLOTS, None);
        let slot = &mut self.0[digest.word() as usize % CACHE_SLOTS];
        slot.take_if(|(own_digest, own_input, _)| (*own_digest, *own_input) != (digest, input));
        slot.get_or_insert_with(|| (digest, input, compute())).2
    }
}

/// A message that can be signed, because it has a canonical encoding as bytes.
pub trait Wire {
    /// Serializes the message into `bytes`, starting with a tag byte that is unique to the message type.
    fn put(&self, bytes: &mut Vec<u8>);
}

/// A message with its signer and signature. Clones share the data and the cached result of verification, so a signature is verified
/// once, however many nodes receive the message.
pub struct Signed<T>(Arc<Sealed<T>>);

struct Sealed<T> {
    signer: NodeId,
    body: T,
    digest: Digest,
    signature: [u8; 64],
    is_genuine: OnceLock<bool>,
}

impl<T: Wire> Signed<T> {
    /// Signs a message.
    pub fn new(keys: &Keys, signer: NodeId, body: T) -> Self {
        Self::with_key_of(keys, signer, signer, body)
    }

    /// Signs a message with the key of `node`, but names `signer` as its signer. The result is a forgery unless the two are the same.
    pub fn with_key_of(keys: &Keys, node: NodeId, signer: NodeId, body: T) -> Self {
        let mut bytes = Vec::with_capacity(96);
        body.put(&mut bytes);
        bytes.extend_from_slice(&signer.0.to_le_bytes());
        let digest = Digest::of(&bytes);
        let signature = keys.sign(node, digest);
        Self(Arc::new(Sealed { signer, body, digest, signature, is_genuine: OnceLock::new() }))
    }
}

impl<T> Signed<T> {
    /// The node that signed it, or is said to have.
    pub fn signer(&self) -> NodeId {
        self.0.signer
    }

    /// The digest of the message and its signer.
    pub fn digest(&self) -> Digest {
        self.0.digest
    }

    /// Whether the signature is the signer's.
    pub fn is_genuine(&self, keys: &Keys) -> bool {
        let Sealed { signer, digest, signature, is_genuine, .. } = &*self.0;
        *is_genuine.get_or_init(|| keys.is_signed_by(*signer, *digest, signature))
    }

    /// Appends the digest and signature, which represent this message in the encoding of an enclosing message.
    pub(super) fn put_reference(&self, bytes: &mut Vec<u8>) {
        bytes.extend_from_slice(&self.0.digest.0);
        bytes.extend_from_slice(&self.0.signature);
    }

    fn signature_word(&self) -> u64 {
        let s = &self.0.signature;
        u64::from_le_bytes([s[0], s[1], s[2], s[3], s[4], s[5], s[6], s[7]])
    }
}

impl<T> Clone for Signed<T> {
    fn clone(&self) -> Self {
        Self(Arc::clone(&self.0))
    }
}

impl<T> Deref for Signed<T> {
    type Target = T;

    fn deref(&self) -> &T {
        &self.0.body
    }
}

impl<T> PartialEq for Signed<T> {
    fn eq(&self, other: &Self) -> bool {
        Arc::ptr_eq(&self.0, &other.0)
            || (self.0.digest, self.0.signature) == (other.0.digest, other.0.signature)
    }
}

impl<T> Eq for Signed<T> {}

impl<T> Hash for Signed<T> {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        // The digest covers the body and the signer.
        (self.0.digest.word(), self.signature_word()).hash(hasher);
    }
}

impl<T: fmt::Debug> fmt::Debug for Signed<T> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:?} signed by {}", self.0.body, self.0.signer)
    }
}
