//! A set in which adding wins, and its deltas.

use super::{Join, Tag};
use crate::toolkit::vector_clock::VectorClock;
use std::collections::BTreeSet;
use std::hash::{Hash, Hasher};

/// A set in which adding wins (specification 15): each adding has a tag, and removing takes away the tags that were seen. Instead of
/// those it keeps how far it has seen the tags of each node: Bieniusa et al., *An optimized conflict-free replicated set* (2012). So
/// it stays as small as what is in it. A node must count its tags up, and whoever has seen one has seen those before.
///
/// A *delta* of it ([`OrSet::delta`]) has seen only the tags that it is about. Whoever joins it must have seen all that its maker
/// had seen before: the *causal delta-merging condition* of Almeida et al. (2018, definition 6).
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct OrSet<T: Ord> {
    tagged: BTreeSet<(T, Tag)>,
    seen: VectorClock,
    about: About,
}

/// The tags that a delta is about, each once; `None` for a whole set, which hashes as if there were no deltas.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
struct About(Option<Vec<Tag>>);

impl Hash for About {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        if let Some(tags) = &self.0 {
            tags.hash(hasher);
        }
    }
}

impl<T: Ord> Default for OrSet<T> {
    fn default() -> Self {
        Self { tagged: BTreeSet::new(), seen: VectorClock::default(), about: About::default() }
    }
}

impl<T: Ord + Copy> OrSet<T> {
    /// A delta that is about nothing yet: what is added to it or removed from it is what it tells.
    pub fn delta() -> Self {
        Self { about: About(Some(vec![])), ..Self::default() }
    }

    /// Adds an element under a tag of its own, which counts from 1.
    pub fn add(&mut self, element: T, tag: Tag) {
        self.tagged.insert((element, tag));
        self.see(tag);
    }

    /// Removes an element as far as it is known: whoever adds it meanwhile wins.
    pub fn remove(&mut self, element: T) {
        self.tagged.retain(|(known, _)| *known != element);
    }

    /// The tags under which an element is in it.
    pub fn tags(&self, element: T) -> Vec<Tag> {
        self.tagged.iter().filter(|(known, _)| *known == element).map(|(_, tag)| *tag).collect()
    }

    /// Removes what is in it under some tags, all of which it or its receiver has seen.
    pub fn remove_tags(&mut self, tags: &[Tag]) {
        self.tagged.retain(|(_, tag)| !tags.contains(tag));
        tags.iter().for_each(|tag| self.see(*tag));
    }

    /// Its elements, each once.
    pub fn elements(&self) -> BTreeSet<T> {
        self.tagged.iter().map(|(element, _)| *element).collect()
    }
}

impl<T: Ord> OrSet<T> {
    /// Its elements, once for each addition that was not removed, with the tag of that.
    pub fn tagged(&self) -> impl Iterator<Item = &(T, Tag)> {
        self.tagged.iter()
    }

    /// How many parts it has: elements with their tags, and in a delta the tags that it removes.
    pub fn parts(&self) -> usize {
        self.about.0.as_ref().map_or(self.tagged.len(), Vec::len)
    }

    fn see(&mut self, tag: Tag) {
        match &mut self.about.0 {
            Some(tags) if tags.contains(&tag) => {}
            Some(tags) => tags.push(tag),
            None => self.seen.set(tag.1, tag.0.max(self.seen.get(tag.1))),
        }
    }

    /// Whether a tag was ever in it.
    fn has_seen(&self, tag: Tag) -> bool {
        self.seen.get(tag.1) >= tag.0 || self.about.0.as_ref().is_some_and(|tags| tags.contains(&tag))
    }
}

impl<T: Ord + Clone> Join for OrSet<T> {
    /// SUBTLE: a whole set joins deltas, and deltas join each other. A delta can't join a whole set.
    fn join(&mut self, other: &Self) {
        // Elements that one copy has seen and no longer has were removed.
        let is_new = |own: &&(T, Tag)| !self.has_seen(own.1);
        let mut new: BTreeSet<(T, Tag)> = other.tagged.iter().filter(is_new).cloned().collect();
        self.tagged.retain(|own| !other.has_seen(own.1) || other.tagged.contains(own));
        self.tagged.append(&mut new);
        self.seen.merge(&other.seen);
        other.about.0.iter().flatten().for_each(|tag| self.see(*tag));
    }
}
