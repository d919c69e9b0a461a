//! What the indexes show and search of each system. A built-in program need not be loaded for that.

use super::programs;
use playground_engine::entry::Entry;
use playground_engine::protocol::Meta;
use playground_engine::scenario::Scenario;
use std::sync::LazyLock;

static ALL: LazyLock<Vec<Listing>> = LazyLock::new(|| {
    let programs =
        programs::ALL.iter().copied().filter(|own| super::included().programs.contains(&own.meta.slug));
    super::all().iter().map(Listing::of).chain(programs).collect()
});

/// A system in an index.
#[derive(Clone, Copy)]
pub struct Listing {
    /// Its description. A program's has only the names, the question, the problem and the summary.
    pub meta: &'static Meta,
    /// Its scenarios. A program's have only their ids, titles and captions.
    pub scenarios: &'static [Scenario],
    /// The terms under which a search finds it.
    pub keywords: &'static [&'static str],
    /// Whether it has a tour.
    pub has_tour: bool,
}

impl Listing {
    /// Returns the systems of this build, in the order of the catalogue.
    pub fn all() -> &'static [Self] {
        &ALL
    }

    /// Returns the system of this build with a slug.
    pub fn find(slug: &str) -> Option<&'static Self> {
        ALL.iter().find(|listing| listing.meta.slug == slug)
    }

    fn of(entry: &Entry) -> Self {
        Self {
            meta: entry.meta,
            scenarios: entry.scenarios,
            keywords: entry.keywords(),
            has_tour: entry.tour.is_some(),
        }
    }
}
