//! What must be downloaded before an address, a lesson or a component can be shown.

use super::query::{PanelName, Query};
use super::{Index, entry, fragment, location, saved_position};
use crate::parts;
use crate::protocols::{self, Listing, PROGRAMS};
use futures::future::{join_all, join3};
use playground_course::address::Target;
use playground_course::lesson::Lesson;
use playground_course::pair::BESIDE_PREFIX;
use playground_engine::recipe::{OtherSide, Recipe};
use playground_program::catalogue::is_built_in_program;

/// The panels that the query can ask for, with their parts.
const PANEL_PARTS: [(PanelName, &str); 4] = [
    (PanelName::State, parts::INSPECTOR),
    (PanelName::Properties, parts::INSPECTOR),
    (PanelName::Log, parts::INSPECTOR),
    (PanelName::Measures, parts::MEASURES),
];

/// Some [parts](crate::parts) of the page, and perhaps the JavaScript interpreter and the built-in programs.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Downloads {
    parts: Vec<&'static str>,
    has_interpreter: bool,
    has_built_in_programs: bool,
    /// The title of the system, if these are the downloads for one run of a built-in system.
    title: Option<&'static str>,
}

impl Downloads {
    /// Returns the download of the part `name`.
    pub fn of_part(name: &'static str) -> Self {
        Self::default().with_part(name)
    }

    /// Returns the downloads for the run that a fragment or a whole URL names.
    pub fn of_run(text: &str) -> Self {
        let slug = fragment::slug(text).unwrap_or_default();
        let own = Self { title: Listing::find(&slug).map(|listing| listing.title), ..Self::default() }
            .with_system(&slug);
        match fragment::parse(text).map(|address| address.target) {
            Ok(Target::Link { recipe: Recipe { other_side: Some(side), .. }, .. }) => {
                own.with_pair(side.protocol.as_deref())
            }
            Ok(Target::Named { scenario: Some(id), .. }) if id.starts_with(BESIDE_PREFIX) => {
                own.with_pair(id.strip_prefix(BESIDE_PREFIX))
            }
            _ => own,
        }
    }

    /// Returns the downloads for giving the open run a second side.
    pub fn of_other_side(side: &OtherSide) -> Self {
        let slug = side.protocol.as_deref();
        Self { title: slug.and_then(Listing::find).map(|listing| listing.title), ..Self::default() }
            .with_pair(slug)
    }

    /// Returns the downloads for the runs of a lesson.
    pub fn of_lesson(lesson: &Lesson) -> Self {
        lesson.systems().fold(Self::default(), Self::with_system)
    }

    /// Returns the downloads for the address with which the page starts. If it names no run, the protocol `default` opens.
    pub fn of_first_address(default: &Listing) -> Self {
        Self::of_address(&saved_position::peek().unwrap_or_else(location::fragment), default)
    }

    /// Returns the downloads for the address bar after Back, Forward or a typed fragment.
    pub fn of_changed_address() -> Self {
        match Index::current() {
            Some(_) => entry::run_behind().map(|(_, fragment)| Self::of_run(&fragment)).unwrap_or_default(),
            None => Self::of_address(&location::fragment(), Listing::first()),
        }
    }

    /// Adds the part `name`.
    #[must_use]
    pub fn with_part(mut self, name: &'static str) -> Self {
        if !self.parts.contains(&name) {
            self.parts.push(name);
        }
        self
    }

    /// Returns what the user is told during the downloads.
    pub fn progress_text(&self) -> String {
        self.title.map_or("Loading".into(), |title| format!("Loading {title}"))
    }

    /// Returns what the user is told if a download has failed.
    pub fn failure_text(&self) -> String {
        let subject = self.title.unwrap_or("A part of the site");
        format!(
            "{subject} could not be loaded. Check the connection. If the site was updated, reload the page."
        )
    }

    /// Returns whether nothing is left to download.
    pub fn is_complete(&self) -> bool {
        self.has_all_parts()
            && (!self.has_interpreter || PROGRAMS.has_interpreter())
            && (!self.has_built_in_programs || protocols::has_built_in_programs())
    }

    /// Downloads what is missing, all at the same time. Returns `false` if a download has failed, so that trying again may help.
    pub async fn fetch(&self) -> bool {
        let interpreter = async {
            if self.has_interpreter && !PROGRAMS.has_interpreter() {
                protocols::enable_programs().await;
            }
        };
        let sources = async {
            if self.has_built_in_programs {
                protocols::load_built_in_programs().await;
            }
        };
        join3(interpreter, sources, join_all(self.parts.iter().map(|name| parts::load(name)))).await;
        // A file that was saved without the interpreter says so when a program is opened.
        self.is_complete() || self.has_all_parts() && location::site_of_saved_file().is_some()
    }

    /// Like [`Self::of_run`], but adds what the query asks for, and the protocol `default` if it may have to open instead.
    fn of_address(fragment: &str, default: &Listing) -> Self {
        let mut downloads = Self::of_run(fragment);
        let is_listed = downloads.title.is_some();
        if !is_listed || location::site_of_saved_file().is_some() {
            downloads = downloads.with_part(default.slug);
        }
        // A host page may look at these panels as soon as it is told that the frame is ready.
        let query = Query::parse(&location::query()).0;
        let panels = PANEL_PARTS.into_iter().filter(|(panel, _)| query.shows(*panel, false));
        let exercise = (Index::current() == Some(Index::Exercise)).then_some(parts::EXERCISE);
        let named =
            panels.map(|(_, part)| part).chain(query.present.then_some(parts::SLIDES)).chain(exercise);
        named.fold(downloads, Self::with_part)
    }

    /// Adds what shows a pair, and the system of its second side if that is another.
    fn with_pair(self, slug: Option<&str>) -> Self {
        slug.into_iter().fold(self.with_part(parts::PAIRS), Self::with_system)
    }

    /// Adds the system `slug`. An unknown slug adds nothing: opening its run reports the mistake.
    fn with_system(self, slug: &str) -> Self {
        if is_built_in_program(slug) {
            Self { has_interpreter: true, has_built_in_programs: true, ..self }
        } else if protocols::is_user_program(slug) {
            Self { has_interpreter: true, ..self }
        } else if let Some(listing) = Listing::find(slug) {
            self.with_part(listing.slug)
        } else {
            self
        }
    }

    fn has_all_parts(&self) -> bool {
        self.parts.iter().all(|name| parts::is_loaded(name))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_run_needs_only_its_own_systems_in_each_spelling_of_its_address() {
        let link = format!("https://example.org/?embed=1#{}@3", Recipe::new("multi-paxos").to_link());
        for address in ["multi-paxos", "#Multi-Paxos/first-minute", &link] {
            assert_eq!(Downloads::of_run(address).parts, ["multi-paxos"], "{address}");
        }
        assert_eq!(
            Downloads::of_run("#chain"),
            Downloads {
                parts: vec![],
                has_interpreter: true,
                has_built_in_programs: true,
                title: Some("Chain replication")
            }
        );
        let pair = Recipe { other_side: Some(OtherSide::new(Some("quorum"), "")), ..Recipe::new("raft") };
        for address in ["raft/beside-quorum", &pair.to_link()] {
            assert_eq!(Downloads::of_run(address).parts, ["raft", parts::PAIRS, "quorum"], "{address}");
        }
        for address in ["", "#rafts", "#v1.!", "#slides"] {
            assert_eq!(Downloads::of_run(address), Downloads::default(), "{address}");
        }
    }
}
