//! Merkle trees: two trees with equal roots have equal leaves (Merkle 1987). Leaves and inner nodes are hashed with different
//! prefixes, so that neither can pass for the other (RFC 6962 §2.1).

use crate::base::value::{Phrase, Say};
use sha2::{Digest as _, Sha256};

/// A SHA-256 digest, displayed as its first four hexadecimal digits.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub struct Digest(pub [u8; 32]);

impl Say for Digest {
    fn phrase(&self) -> Phrase {
        format!("{:02x}{:02x}", self.0[0], self.0[1]).phrase()
    }
}

/// Returns the digest of a leaf.
pub fn leaf(bytes: &[u8]) -> Digest {
    Digest(Sha256::new().chain_update([0]).chain_update(bytes).finalize().into())
}

fn join(left: Digest, right: Digest) -> Digest {
    let mut bytes = [1; 65];
    bytes[1..33].copy_from_slice(&left.0);
    bytes[33..].copy_from_slice(&right.0);
    Digest(Sha256::digest(bytes).into())
}

/// A perfect binary tree in heap order: the root has index 1, and the children of `p` are `2p` and `2p + 1`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Tree(Vec<Digest>);

impl Tree {
    /// Builds the tree over the given leaves.
    ///
    /// # Panics
    /// Panics if the number of leaves is not a power of two.
    pub fn of(leaves: &[Digest]) -> Self {
        assert!(leaves.len().is_power_of_two(), "a full tree has 1, 2, 4, 8 … leaves");
        let mut all = vec![leaves[0]; leaves.len()];
        all.extend(leaves);
        for place in (1..leaves.len()).rev() {
            all[place] = join(all[2 * place], all[2 * place + 1]);
        }
        Self(all)
    }

    /// Returns the digest at an index, or `None` if it is out of range.
    pub fn at(&self, place: usize) -> Option<Digest> {
        self.0.get(place).copied().filter(|_| place > 0)
    }

    /// Returns the number of leaves, which is also the index of the first leaf.
    pub fn leaves(&self) -> usize {
        self.0.len() / 2
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn hex(digest: Digest) -> String {
        digest.0.iter().map(|byte| format!("{byte:02x}")).collect()
    }

    /// The test vectors of Certificate Transparency for one, two and four leaves.
    #[test]
    fn roots_are_those_of_rfc_6962() {
        let leaves = [&b""[..], &[0x00], &[0x10], &[0x20, 0x21]].map(leaf);
        let root = |count: usize| hex(Tree::of(&leaves[..count]).at(1).unwrap());
        assert_eq!(root(1), "6e340b9cffb37a989ca544e6bb780a2c78901d3fb33738768511a30617afa01d");
        assert_eq!(root(2), "fac54203e7cc696cf0dfcb42c92a1d9dbaf70ad9e621f4bd8d98662f00e3c125");
        assert_eq!(root(4), "d37ee418976dd95753c1c73862b9398fa2a2cf9b4ff0fdfe8b30cd95209614b7");
    }

    #[test]
    fn a_changed_leaf_changes_only_its_path_to_the_root() {
        let mut leaves: Vec<_> = (0..8u8).map(|byte| leaf(&[byte])).collect();
        let old = Tree::of(&leaves);
        leaves[5] = leaf(b"new");
        let new = Tree::of(&leaves);
        let changed: Vec<_> = (0..16).filter(|place| old.at(*place) != new.at(*place)).collect();
        assert_eq!(changed, [1, 3, 6, 13]);
        assert_eq!((old.at(0), old.at(16), old.leaves()), (None, None, 8));
    }
}
