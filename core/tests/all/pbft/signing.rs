//! Signatures and digests.

use playground_byzantine::pbft::machine::{Call, Machine, digest_of_state};
use playground_byzantine::pbft::signing::{Digest, Keys, Signed, Wire};
use playground_core::id::NodeId;

#[derive(Debug)]
struct Text(&'static str);

impl Wire for Text {
    fn put(&self, bytes: &mut Vec<u8>) {
        bytes.extend_from_slice(self.0.as_bytes());
    }
}

#[test]
fn a_signature_is_its_signers_and_nobody_elses() {
    let keys = Keys::new(1, 3);
    assert!(Signed::new(&keys, NodeId(1), Text("a")).is_genuine(&keys));
    assert!(!Signed::with_key_of(&keys, NodeId(0), NodeId(1), Text("a")).is_genuine(&keys));
    assert!(!Signed::new(&keys, NodeId(7), Text("a")).is_genuine(&keys), "a node that has no key");
    assert!(!Signed::new(&Keys::new(2, 3), NodeId(1), Text("a")).is_genuine(&keys), "a key of another run");
}

#[test]
fn an_earlier_signature_of_the_same_message_changes_no_verdict() {
    let (keys, other_keys) = (Keys::new(1, 2), Keys::new(2, 2));
    let is_genuine = |signing: &Keys, node: u16, checking: &Keys| {
        Signed::with_key_of(signing, NodeId(node), NodeId(1), Text("a")).is_genuine(checking)
    };
    for _ in 0..2 {
        assert!(is_genuine(&keys, 1, &keys));
        assert!(!is_genuine(&keys, 1, &other_keys));
        assert!(is_genuine(&other_keys, 1, &other_keys));
        assert!(!is_genuine(&other_keys, 0, &other_keys));
    }
}

#[test]
fn digests_are_sha_256_and_signatures_are_deterministic() {
    assert_eq!(Digest::of(b"abc").to_string(), "ba78");
    let keys = Keys::new(1, 2);
    let (a, b) = (Signed::new(&keys, NodeId(0), Text("a")), Signed::new(&keys, NodeId(0), Text("a")));
    assert_eq!(a, b);
    assert_ne!(a, Signed::new(&keys, NodeId(0), Text("b")));
}

#[test]
fn equal_states_have_equal_digests_and_a_reply_is_part_of_the_state() {
    let (mut a, mut b) = (Machine::default(), Machine::default());
    let get = Call::Get { key: 0 };
    assert_eq!(digest_of_state(&a), digest_of_state(&b));
    a.apply(0, 1, get);
    assert_ne!(digest_of_state(&a), digest_of_state(&b));
    b.apply(0, 1, get);
    assert_eq!(digest_of_state(&a), digest_of_state(&b));
}
