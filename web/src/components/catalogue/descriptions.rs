//! What the catalogue shows and searches of each system, without downloading the system.
//!
//! `cargo xtask generate catalogue` writes the descriptions from the systems' own declarations.

use crate::protocols::Listing;
use serde::Deserialize;
use std::sync::LazyLock;

static INCLUDED: LazyLock<Vec<Description>> = LazyLock::new(|| {
    let mut all: Vec<Description> =
        serde_json::from_str(include_str!("descriptions.json")).expect("a test reads the file");
    all.retain(|description| Listing::find(&description.slug).is_some());
    all
});

/// The texts of a system. Most are those of its `Meta`.
#[derive(Deserialize)]
pub(super) struct Description {
    pub(super) slug: String,
    pub(super) title: String,
    pub(super) group: String,
    pub(super) question: String,
    pub(super) without: String,
    pub(super) summary: String,
    pub(super) keywords: Vec<String>,
    /// The terms that the system explains, and the titles of its faulty variants.
    pub(super) details: Vec<String>,
    pub(super) scenarios: Vec<Scenario>,
    pub(super) has_tour: bool,
}

/// The texts of a scenario.
#[derive(Deserialize)]
pub(super) struct Scenario {
    pub(super) id: String,
    pub(super) title: String,
    pub(super) caption: String,
    pub(super) ends: String,
}

impl Description {
    /// Returns the systems of this build, in the order of the catalogue.
    pub(super) fn all() -> &'static [Self] {
        &INCLUDED
    }

    /// Returns the system of this build with a slug.
    pub(super) fn find(slug: &str) -> Option<&'static Self> {
        Self::all().iter().find(|description| description.slug == slug)
    }

    /// Returns whether this is the example for protocol authors.
    pub(super) fn is_example(&self) -> bool {
        Listing::find(&self.slug).is_some_and(Listing::is_example)
    }
}
