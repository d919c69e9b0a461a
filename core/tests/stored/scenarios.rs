//! Every stored scenario keeps its address, and its link and its texts give the run that they gave.
//!
//! `scenarios/SLUG.txt` is never rewritten. A run that changed because it was wrong is listed in `changes/SLUG.txt`, one line for each
//! difference: `SCENARIO ASPECT: reason`, where `*` stands for every scenario that differs. The aspects are:
//!
//! | aspect | what differs |
//! |---|---|
//! | `events` | the time, node or messages of a step of the link |
//! | `failures` | which properties fail, and at which step |
//! | `text` | the run that one of the two texts plays, with the settings that restore the rules of its time |
//! | `address` | in a corrected system, the run of `scenario: SLUG/ID` in homework that states no revision |
//!
//! The folders of the later commits have the same two folders, for the scenarios that were new or had a new link at those commits.

use crate::labels;
use playground_core::fingerprint::Fingerprint;
use playground_core::recipe::Recipe;
use playground_core::registry::Entry;
use playground_core::session::Session;
use playground_core::view::Lens;
use playground_engine::internal::revisions::{UNSTATED, of_system};
use std::collections::BTreeSet;
use std::fs;
use std::path::Path;

/// Each folder that holds `scenarios/`, with the number of its scenarios.
const RELEASES: [(&str, usize); 4] = [(".", 206), ("b4664921", 42), ("de95bc7f", 69), ("ac39e536", 27)];

/// A scenario as it was stored.
struct Pinned<'a> {
    id: &'a str,
    /// Lines of the form `name value`.
    fields: &'a str,
    /// The text that it was written in, and the text that `replay --text` exported.
    texts: [&'a str; 2],
}

impl<'a> Pinned<'a> {
    fn parse(block: &'a str) -> Self {
        let (id, rest) = block.split_once('\n').unwrap();
        let (fields, rest) = rest.split_once("-- source\n").unwrap();
        let (source, exported) = rest.split_once("-- exported\n").unwrap();
        Self { id, fields, texts: [source, exported] }
    }

    fn field(&self, name: &str) -> &'a str {
        self.fields.lines().find_map(|line| line.strip_prefix(name)).unwrap().trim()
    }

    /// The aspects in which the current core differs. Panics if the link, a text or the address no longer opens.
    fn differences(&self, entry: &Entry) -> Vec<&'static str> {
        let name = format!("{}/{}", entry.meta.slug, self.id);
        let recipe = Recipe::from_link(self.field("link")).unwrap();
        let mut session = entry.open(&recipe).unwrap_or_else(|error| panic!("link of {name}: {error}"));
        let is_same = |other: Recipe| (&other.commands, other.length) == (&recipe.commands, recipe.length);
        let play = |text: &str| {
            let played = all_systems::catalogue()
                .in_revision(UNSTATED)
                .parse_script(text)
                .and_then(|script| script.play());
            played.unwrap_or_else(|error| panic!("text of {name}: {error}")).session.recipe()
        };
        assert!(entry.scenarios.iter().any(|own| own.id == self.id), "{name} is no scenario");
        let runs_of_texts = Vec::from_iter(BTreeSet::from(self.texts).into_iter().map(play));
        let aspects = [
            ("failures", failures(&session) == self.field("failures")),
            ("events", format!("{:016x}", events(&mut session)) == self.field("events")),
            (
                "address",
                of_system(entry.meta) <= UNSTATED
                    || is_same(entry.scenario_in(self.id, UNSTATED).unwrap().session.recipe()),
            ),
            ("text", runs_of_texts.into_iter().all(is_same)),
        ];
        aspects.into_iter().filter(|(_, is_same)| !is_same).map(|(aspect, _)| aspect).collect()
    }
}

/// Hash of the time, node and messages of every step.
fn events(session: &mut Session) -> u64 {
    let firsts = (1..=session.length()).step_by(1_000);
    firsts.flat_map(|first| session.steps(first..first + 1_000)).fold(0, |hash: u64, step| {
        Fingerprint::of(&(hash, step.at.us(), step.node, step.message, step.sent.len() as u64))
    })
}

fn failures(session: &Session) -> String {
    let verdicts = session.frame(&Lens::BARE).verdicts;
    let failed: Vec<String> = verdicts
        .iter()
        .filter_map(|verdict| Some(format!("{}@{}", verdict.id, verdict.broken_at?)))
        .collect();
    if failed.is_empty() { "none".into() } else { failed.join(" ") }
}

/// The content of a protocol's file in a folder; empty if there is none.
fn read(release: &str, folder: &str, slug: &str) -> String {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join(format!("stored/{release}/{folder}/{slug}.txt"));
    fs::read_to_string(path).unwrap_or_default()
}

/// Returns how many scenarios of a protocol are pinned, and each difference that is not listed or is listed wrongly.
/// `release` is the folder that holds `scenarios/`.
fn compare(release: &str, entry: &Entry) -> (usize, Vec<String>) {
    let slug = entry.meta.slug;
    let (pins, changes) = (read(release, "scenarios", slug), read(release, "changes", slug));
    let pinned: Vec<Pinned<'_>> = pins.split("== ").skip(1).map(Pinned::parse).collect();
    let found: Vec<(&str, &str)> = pinned
        .iter()
        .flat_map(|pin| pin.differences(entry).into_iter().map(|aspect| (pin.id, aspect)))
        .collect();
    let listed: Vec<(&str, &str)> = (changes.lines())
        .map(|line| line.split_once(": ").and_then(|(change, _reason)| change.split_once(' ')))
        .map(|change| {
            change.unwrap_or_else(|| panic!("changes/{slug}.txt: expected SCENARIO ASPECT: reason"))
        })
        .collect();
    let covers = |entry: &(&str, &str), (id, aspect): &(&str, &str)| {
        [*id, "*"].contains(&entry.0) && entry.1 == *aspect
    };
    let unlisted = found.iter().filter(|difference| !listed.iter().any(|entry| covers(entry, difference)));
    let stale = listed.iter().filter(|entry| !found.iter().any(|difference| covers(entry, difference)));
    let problems = unlisted
        .map(|(id, aspect)| format!("{slug}: {id} {aspect} differs from the release"))
        .chain(stale.map(|(id, aspect)| format!("{slug}: {id} {aspect} is listed but does not differ")));
    (pinned.len(), problems.collect())
}

#[test]
fn stored_links_and_texts_give_the_same_runs_and_labels() {
    let mut counts = RELEASES.map(|(release, _)| (release, 0));
    let mut problems = vec![];
    for entry in all_systems::catalogue().all() {
        let slug = entry.meta.slug;
        let mut current_labels = labels::declared(entry.meta);
        for id in entry.scenarios.iter().map(|scenario| scenario.id) {
            let mut opened = entry.scenario(id).unwrap_or_else(|error| panic!("{slug}/{id}: {error}"));
            current_labels.extend(labels::shown(&mut opened.session));
        }
        problems.extend(labels::lost(slug, &current_labels));
        for (release, count) in &mut counts {
            let (pinned, differences) = compare(release, entry);
            *count += pinned;
            problems.extend(differences);
        }
    }
    assert_eq!(problems.join("\n"), "");
    assert_eq!(counts, RELEASES);
}
