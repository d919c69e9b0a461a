//! An observed-remove (add-wins) set and its deltas.

use super::{Join, Tag};
use crate::toolkit::vector_clock::VectorClock;
use std::collections::BTreeSet;
use std::hash::{Hash, Hasher};

/// An observed-remove (add-wins) set (specification 15). Each addition has a tag, and a removal deletes the tags it has seen.
///
/// A version vector of seen tags replaces tombstones, so removed elements take no space: Bieniusa et al., *An optimized
/// conflict-free replicated set* (2012). Each node must use increasing tags, and a replica that has seen one of a node's tags must
/// have seen the earlier ones.
///
/// A *delta* ([`OrSet::delta`]) has seen only the tags that it adds or removes. A replica that joins it must have seen everything
/// that its creator had seen before: the *causal delta-merging condition* of Almeida et al. (2018, definition 6).
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct OrSet<T: Ord> {
    tagged: BTreeSet<(T, Tag)>,
    seen: VectorClock,
    delta_tags: DeltaTags,
}

/// The distinct tags that a delta adds or removes. `None` for a whole set, where it adds nothing to the hash.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
struct DeltaTags(Option<Vec<Tag>>);

impl Hash for DeltaTags {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        if let Some(tags) = &self.0 {
            tags.hash(hasher);
        }
    }
}

impl<T: Ord> Default for OrSet<T> {
    fn default() -> Self {
        Self { tagged: BTreeSet::new(), seen: VectorClock::default(), delta_tags: DeltaTags::default() }
    }
}

impl<T: Ord + Copy> OrSet<T> {
    /// Returns an empty delta, which records the additions and removals made to it.
    pub fn delta() -> Self {
        Self { delta_tags: DeltaTags(Some(vec![])), ..Self::default() }
    }

    /// Adds an element under a new tag. Tag counters start at 1.
    pub fn add(&mut self, element: T, tag: Tag) {
        self.tagged.insert((element, tag));
        self.see(tag);
    }

    /// Removes the known additions of an element. A concurrent addition wins.
    pub fn remove(&mut self, element: T) {
        self.tagged.retain(|(known, _)| *known != element);
    }

    /// Returns the tags of an element.
    pub fn tags(&self, element: T) -> Vec<Tag> {
        self.tagged.iter().filter(|(known, _)| *known == element).map(|(_, tag)| *tag).collect()
    }

    /// Removes the additions with these tags. The set, or the receiver of a delta, must have seen all of them.
    pub fn remove_tags(&mut self, tags: &[Tag]) {
        self.tagged.retain(|(_, tag)| !tags.contains(tag));
        tags.iter().for_each(|tag| self.see(*tag));
    }

    /// Returns the distinct elements.
    pub fn elements(&self) -> BTreeSet<T> {
        self.tagged.iter().map(|(element, _)| *element).collect()
    }
}

impl<T: Ord> OrSet<T> {
    /// Returns the element and tag of each addition that was not removed.
    pub fn tagged(&self) -> impl Iterator<Item = &(T, Tag)> {
        self.tagged.iter()
    }

    /// Returns the highest tag of each node that the set has seen. It takes the place of tombstones.
    pub fn seen(&self) -> &VectorClock {
        &self.seen
    }

    /// Returns the number of tagged elements, or for a delta the number of tags that it adds or removes.
    pub fn parts(&self) -> usize {
        self.delta_tags.0.as_ref().map_or(self.tagged.len(), Vec::len)
    }

    fn see(&mut self, tag: Tag) {
        match &mut self.delta_tags.0 {
            Some(tags) if tags.contains(&tag) => {}
            Some(tags) => tags.push(tag),
            None => self.seen.set(tag.1, tag.0.max(self.seen.get(tag.1))),
        }
    }

    /// Returns whether the set has ever seen a tag.
    fn has_seen(&self, tag: Tag) -> bool {
        self.seen.get(tag.1) >= tag.0 || self.delta_tags.0.as_ref().is_some_and(|tags| tags.contains(&tag))
    }
}

impl<T: Ord + Clone> Join for OrSet<T> {
    /// Joins a set or a delta into a set, or a delta into a delta. A whole set must not be joined into a delta.
    fn join(&mut self, other: &Self) {
        // Elements that one copy has seen and no longer has were removed.
        let is_new = |own: &&(T, Tag)| !self.has_seen(own.1);
        let mut new: BTreeSet<(T, Tag)> = other.tagged.iter().filter(is_new).cloned().collect();
        self.tagged.retain(|own| !other.has_seen(own.1) || other.tagged.contains(own));
        self.tagged.append(&mut new);
        self.seen.merge(&other.seen);
        other.delta_tags.0.iter().flatten().for_each(|tag| self.see(*tag));
    }
}
