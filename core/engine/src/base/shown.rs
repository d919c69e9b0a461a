//! State that is kept only to be drawn, such as the majority that a node has just reached.

use std::hash::{Hash, Hasher};

/// A display-only value that no handler reads. Hashing and comparison ignore it, so states that differ only in it are equal.
#[derive(Debug, Clone, Copy, Default)]
pub struct Shown<T>(pub T);

impl<T> PartialEq for Shown<T> {
    fn eq(&self, _: &Self) -> bool {
        true
    }
}

impl<T> Eq for Shown<T> {}

impl<T> Hash for Shown<T> {
    fn hash<H: Hasher>(&self, _: &mut H) {}
}
