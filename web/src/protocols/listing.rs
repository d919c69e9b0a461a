//! What the indexes show and search of each system.
//!
//! The page's module has only the name of a built-in program. Its description is in a file that the catalogue loads.

use playground_engine::entry::Entry;
use playground_engine::internal::PROGRAM_NAMES;
use playground_engine::protocol::Meta;
use playground_engine::scenario::Scenario;
use serde_json::Value as Json;
use std::sync::{LazyLock, OnceLock};

static NAMED: LazyLock<Vec<Listing>> = LazyLock::new(|| Listing::list(&Json::Null));
static DESCRIBED: OnceLock<Vec<Listing>> = OnceLock::new();

/// A system in an index.
#[derive(Clone, Copy)]
pub struct Listing {
    /// The system's metadata. For a JavaScript program, only the names, the question, the problem and the summary are filled in.
    pub meta: &'static Meta,
    /// The system's scenarios. For a JavaScript program, only their ids, titles and captions are filled in.
    pub scenarios: &'static [Scenario],
    /// Keywords that match this system when the user searches the catalogue.
    pub keywords: &'static [&'static str],
    /// Whether the system has a tour.
    pub has_tour: bool,
}

impl Listing {
    /// Returns the systems of this build, in the order of the catalogue.
    pub fn all() -> &'static [Self] {
        #[cfg(test)]
        Self::describe_programs(include_str!("../../../static/catalogue/programs.json"));
        DESCRIBED.get().unwrap_or(&NAMED)
    }

    /// Loads the descriptions of the built-in programs from the JSON in `text`. Does nothing if it is invalid or they are already loaded.
    pub fn describe_programs(text: &str) {
        if DESCRIBED.get().is_none()
            && let Ok(json) = serde_json::from_str(text)
        {
            _ = DESCRIBED.set(Self::list(Box::leak(Box::new(json))));
        }
    }

    /// Returns whether the system's description is available. A built-in program has only a name until the descriptions load.
    pub fn is_described(&self) -> bool {
        !self.scenarios.is_empty()
    }

    /// Returns the system of this build with a slug.
    pub fn find(slug: &str) -> Option<&'static Self> {
        Self::all().iter().find(|listing| listing.meta.slug == slug)
    }

    fn list(descriptions: &'static Json) -> Vec<Self> {
        let programs = PROGRAM_NAMES.iter().filter(|(slug, _)| (super::included().lists_program)(slug));
        let programs = programs.map(|&(slug, title)| Self::of_program(slug, title, &descriptions[slug]));
        super::all().iter().map(Self::of).chain(programs).collect()
    }

    fn of_program(slug: &'static str, title: &'static str, description: &'static Json) -> Self {
        let text = |json: &'static Json| json.as_str().unwrap_or_default();
        let items = |key| description[key].as_array().into_iter().flatten();
        let [group, question, without, summary] =
            ["group", "question", "without", "summary"].map(|key| text(&description[key]));
        let scenarios = items("scenarios").map(|own| {
            let [id, title, caption] = ["id", "title", "caption"].map(|key| text(&own[key]));
            Scenario { id, title, caption, ends: "", params: &[], seed: 1, text: "" }
        });
        Self {
            meta: Box::leak(Box::new(Meta { group, question, without, summary, ..Meta::new(slug, title) })),
            scenarios: Vec::from_iter(scenarios).leak(),
            keywords: Vec::from_iter(items("keywords").map(text)).leak(),
            has_tour: false,
        }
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
