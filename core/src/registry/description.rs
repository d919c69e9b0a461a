//! Descriptions of a protocol that a program can show without linking the protocol itself.

use crate::param::{ParamSpec, Twin};
use crate::protocol::Protocol;
use playground_engine::internal::is_same;

/// The names of a protocol.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Title {
    /// Stable name.
    pub slug: &'static str,
    /// Display name.
    pub title: &'static str,
    /// Its section in the catalogue.
    pub group: &'static str,
    /// The question that it answers.
    pub question: &'static str,
}

impl Title {
    pub(super) const fn of<P: Protocol>() -> Self {
        Self { slug: P::META.slug, title: P::META.title, group: P::META.group, question: P::META.question }
    }
}

/// A protocol's card in the catalogue.
#[derive(Debug, Clone, Copy)]
pub struct Card {
    /// Its names.
    pub title: Title,
    /// What goes wrong without the protocol.
    pub without: &'static str,
    /// Its purpose.
    pub summary: &'static str,
    /// Whether it has a tour.
    pub has_tale: bool,
    /// Its thumbnail.
    pub glimpse: &'static Thumbnail,
}

impl Card {
    /// Returns whether the protocol has a tour.
    pub const fn has_tour(&self) -> bool {
        self.has_tale
    }

    /// Returns the protocol's thumbnail.
    pub const fn thumbnail(&self) -> &'static Thumbnail {
        self.glimpse
    }

    pub(super) const fn of<P: Protocol>(thumbnails: &'static [(&'static str, Thumbnail)]) -> Self {
        // A new protocol has no thumbnail until the table is regenerated.
        let mut at = 0;
        while at < thumbnails.len() && !is_same(thumbnails[at].0.as_bytes(), P::META.slug.as_bytes()) {
            at += 1;
        }
        let (without, summary) = (P::META.without, P::META.summary);
        Self {
            title: Title::of::<P>(),
            without,
            summary,
            has_tale: P::TOUR.is_some(),
            glimpse: if at < thumbnails.len() { &thumbnails[at].1 } else { &Thumbnail::NONE },
        }
    }
}

/// A miniature of a run: its messages and leaders. `core/tests/all/thumbnails.rs` generates it from the protocol's tour, or from
/// the first 40 steps of its default run if it has no tour.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Thumbnail {
    /// One letter per member: `s` for a server, `c` for a client.
    pub members: &'static str,
    /// For each message: sender, receiver, hue, whether it is lost, and its start and end in percent of the duration.
    pub flights: &'static [[u8; 6]],
    /// For each leader: the node, and the start of its leadership in percent of the duration.
    pub leads: &'static [[u8; 2]],
}

impl Thumbnail {
    const NONE: Self = Self { members: "", flights: &[], leads: &[] };
}

/// The options of a protocol, for a parameter form.
#[derive(Debug, Clone, Copy)]
pub struct Form {
    /// Stable name.
    pub slug: &'static str,
    /// Its parameters.
    pub params: &'static [ParamSpec],
    /// Its twins: variants that are broken on purpose.
    pub twins: &'static [Twin],
}

impl Form {
    pub(super) const fn of<P: Protocol>() -> Self {
        Self { slug: P::META.slug, params: P::META.params, twins: P::META.twins }
    }
}
