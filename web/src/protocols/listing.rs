//! The names of the systems that this build includes. They are known before a system has been downloaded.

use playground_engine::entry::SystemName;
use playground_program::catalogue::PROGRAM_NAMES;
use std::sync::OnceLock;

/// The slug of the example for protocol authors.
const EXAMPLE: &str = "ping-pong";

/// The names of all protocols in Rust, and the systems of this build.
static LISTED: OnceLock<(Vec<SystemName>, Vec<Listing>)> = OnceLock::new();

/// A system of this build.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Listing {
    /// The system's name in addresses.
    pub slug: &'static str,
    /// The system's name for readers.
    pub title: &'static str,
}

impl Listing {
    /// Lists those of `protocols` and of the built-in programs whose slugs `is_included` accepts. Call it first at start-up; later calls
    /// do nothing.
    pub fn install(protocols: Vec<SystemName>, is_included: fn(&str) -> bool) {
        let names = protocols.iter().chain(PROGRAM_NAMES).filter(|(slug, _)| is_included(slug));
        let included = names.map(|&(slug, title)| Self { slug, title }).collect();
        _ = LISTED.set((protocols, included));
    }

    /// Returns the systems of this build, in the order of the catalogue. The protocols in Rust come first.
    pub fn all() -> &'static [Self] {
        &Self::listed().1
    }

    /// Returns the names of all protocols in Rust, whether or not this build includes them.
    pub(super) fn protocol_names() -> &'static [SystemName] {
        &Self::listed().0
    }

    fn listed() -> &'static (Vec<SystemName>, Vec<Self>) {
        #[cfg(test)]
        Self::install(
            playground_engine::entry::Systems::names(&playground_core::registry::catalogue()),
            |_| true,
        );
        LISTED.get().expect("the entry point has listed the systems")
    }

    /// Returns the protocol of the home page.
    pub fn first() -> &'static Self {
        Self::all().first().expect("a site has at least one protocol")
    }

    /// Returns the system of this build with a slug.
    pub fn find(slug: &str) -> Option<&'static Self> {
        Self::all().iter().find(|listing| listing.slug == slug)
    }

    /// Returns the number of systems, without the example for protocol authors.
    pub fn system_count() -> usize {
        Self::all().iter().filter(|listing| !listing.is_example()).count()
    }

    /// Returns whether this is the example for protocol authors.
    pub fn is_example(&self) -> bool {
        self.slug == EXAMPLE
    }
}
