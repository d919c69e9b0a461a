//! Checks that the registry's thumbnails, in `src/registry/thumbnails.rs`, match the start of each protocol's first run.
//!
//! To regenerate them, run `cargo xtask generate protocols`.

use crate::tours::tell;
use expect_test::expect_file;
use playground_core::recipe::Recipe;
use playground_core::registry::{Entry, cards, catalogue};
use playground_core::session::Session;
use playground_core::time::{MS, Time};
use playground_core::trace::MarkKind;
use playground_core::view::{Lens, MemberKind, Stroke, StrokeEnd};
use std::fmt::Write;

const SOURCE_PATH: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../src/registry/thumbnails.rs");
/// Maximum number of messages in a thumbnail. More could not be told apart at that size.
const FLIGHTS_MAX: usize = 16;
/// Where nothing flies, time passes no longer than this.
const SILENCE_US: u64 = 4 * MS;

/// The first run of a protocol: that of its tour, told to its end.
fn first_run(entry: &Entry) -> Box<dyn Session> {
    match entry.tour {
        Some(tour) => tell(entry, tour, tour.seed, &mut |_| ()).1,
        None => entry.open(&Recipe { length: 40, ..Recipe::new(entry.meta.slug) }).unwrap(),
    }
}

fn end_of(stroke: &Stroke) -> (Time, bool) {
    match stroke.end {
        StrokeEnd::Delivered { at, .. } => (at, false),
        StrokeEnd::Lost { at, .. } => (at, true),
        StrokeEnd::InFlight { arrives_at } => (arrives_at, false),
    }
}

/// When something happens, in hundredths of the whole, with silences made short.
struct Clock(Vec<(Time, u64)>);

impl Clock {
    fn of(strokes: &[Stroke]) -> Self {
        let mut times: Vec<Time> =
            strokes.iter().flat_map(|stroke| [stroke.sent_at, end_of(stroke).0]).collect();
        times.sort();
        times.dedup();
        let (mut passed, mut last) = (SILENCE_US, times[0]);
        let flies = |from: Time, to: Time| {
            strokes.iter().any(|stroke| stroke.sent_at <= from && end_of(stroke).0 >= to)
        };
        let shown = times.iter().map(|at| {
            let gap = at.since(last);
            passed += if flies(last, *at) { gap } else { gap.min(SILENCE_US) };
            last = *at;
            (*at, passed)
        });
        Self(shown.collect())
    }

    fn hundredth(&self, at: Time) -> u64 {
        let whole = self.0.last().unwrap().1 + 2 * SILENCE_US;
        let shown = self.0.iter().rfind(|(known, _)| *known <= at).map_or(0, |(_, shown)| *shown);
        shown * 100 / whole
    }
}

fn thumbnail(entry: &Entry) -> String {
    let mut session = first_run(entry);
    let last = session.now();
    let mut strokes = session.space_time(Time(0), last, usize::MAX).strokes;
    strokes.truncate(FLIGHTS_MAX);
    let clock = Clock::of(&strokes);
    let nodes = session.frame(&Lens::default()).nodes;
    let flights = strokes.iter().map(|stroke| {
        let ((end, is_lost), kind) = (end_of(stroke), &entry.meta.messages[usize::from(stroke.kind)]);
        let [leaves, ends] = [stroke.sent_at, end].map(|at| clock.hundredth(at));
        let (from, to, tone) = (stroke.from.0, stroke.to.0, kind.tone as u8);
        format!("[{from}, {to}, {tone}, {}, {leaves}, {}]", u8::from(is_lost), ends.max(leaves + 1))
    });
    let flights = flights.collect::<Vec<_>>().join(", ");
    let end = strokes.iter().map(|stroke| end_of(stroke).0).max().unwrap();
    let leads = session.marks().iter().filter(|mark| mark.kind == MarkKind::Elected && mark.at <= end);
    let leads = leads.filter_map(|mark| Some(format!("[{}, {}]", mark.node?.0, clock.hundredth(mark.at))));
    let leads = leads.collect::<Vec<_>>().join(", ");
    let members: String =
        nodes.iter().map(|node| if node.kind == MemberKind::Server { 's' } else { 'c' }).collect();
    format!("Thumbnail {{ members: {members:?}, flights: &[{flights}], leads: &[{leads}] }}")
}

/// Checks the list at the end of a file. The text before it is not generated.
fn assert_list(path: &str, lines: &str) {
    let snapshot = expect_file![path];
    let (source, list) = (snapshot.data(), "] = &[\n");
    let (head, _) = source.split_once(list).unwrap_or_else(|| panic!("{path} has no list"));
    snapshot.assert_eq(&format!("{head}{list}{lines}];\n"));
}

#[test]
fn the_catalogue_shows_each_first_run() {
    let mut lines = String::new();
    for entry in catalogue() {
        writeln!(lines, "    ({:?}, {}),", entry.meta.slug, thumbnail(entry)).unwrap();
    }
    assert_list(SOURCE_PATH, &lines);
}

#[test]
fn every_card_says_what_goes_wrong_without_it() {
    assert_eq!(cards().len(), catalogue().len());
    for (card, entry) in cards().iter().zip(catalogue()) {
        assert_eq!(card.title.slug, entry.meta.slug);
        assert!(card.without.ends_with('.') && card.without.chars().count() <= 64, "{}", card.without);
        assert_eq!(card.has_tour(), entry.tour.is_some());
        let members = card.thumbnail().members.len() as u8;
        assert!(members > 0 && !card.thumbnail().flights.is_empty(), "{}", card.title.slug);
        for [from, to, tone, _, leaves, ends] in card.thumbnail().flights {
            assert!(*from < members && *to < members && *tone < 5 && leaves < ends && *ends <= 100);
        }
    }
}
