//! The legend, generated from what is visible: the kinds of messages in flight or lately so, and the marks in use.

use super::flights::{half_width, kind_class, torn_box};
use super::geometry::{Detail, Geometry};
use super::moving::BUNDLE;
use super::node::{activity, has_quorum};
use super::shape::{Point, Rect};
use super::svg::{keyed, literal, path, rect, svg, tenths, words as text};
use super::torn_log::{PENNANTS, STATES, flies, shown};
use super::words;
use crate::controls::when;
use crate::scene::{Intent, Scene};
use crate::tag::div;
use playground_core::view::{Answer, CellState, Frame, LogView, MemberKind};
use std::cell::Cell;
use web_sys::Element;
use yew::prelude::*;

/// For so many steps a kind of message stays in the legend after it was last seen.
const STEPS_KEPT: u64 = 60;

/// The kinds of messages to explain, each with the step it was last seen at.
#[derive(Default)]
pub struct Kinds {
    seen: Vec<(u8, u64)>,
    /// The most rows the legend had so far, on a stage so wide. It keeps their height, else the nodes would move whenever a
    /// mark comes or goes.
    rows: Cell<(f64, usize)>,
}

impl Kinds {
    /// Notes what is in flight now.
    pub fn note(&mut self, frame: &Frame) {
        self.seen.retain(|(_, step)| *step <= frame.step && *step + STEPS_KEPT > frame.step);
        for flight in &frame.flights {
            let place =
                self.seen.iter().position(|(kind, _)| *kind >= flight.kind).unwrap_or(self.seen.len());
            if self.seen.get(place).is_none_or(|(kind, _)| *kind != flight.kind) {
                self.seen.insert(place, (flight.kind, 0));
            }
            self.seen[place].1 = frame.step;
        }
    }

    /// How many rows the legend takes that needs so many.
    fn rows(&self, width: f64, needed: usize) -> usize {
        let (before, rows) = self.rows.get();
        let least = if width + 32.0 > ONE_ROW_ABOVE { 1 } else { 2 };
        // A phone has no room for more: there the others are scrolled to.
        let needed = if width < FIXED_BELOW { least } else { needed };
        let rows = needed.max(least).max(if before == width { rows } else { 0 });
        self.rows.set((width, rows));
        rows
    }
}

/// An entry and about how long it is, with the gap before the next.
type Entry = (f64, Html);

/// The legend under the drawing, in as many rows as it needs. So many messages are folded, and so many of them are in so many
/// bundles; then whether a client stands in a gate of the fence, and whether
/// single links are cut. Kinds that were in flight lately are told where that
/// takes no row more; the margin has room for all.
pub fn draw_legend(
    scene: &Scene,
    geometry: Option<&Geometry>,
    kinds: &Kinds,
    [folded, bundled, bundles]: [usize; 3],
    [has_gate, has_tick]: [bool; 2],
    is_in_margin: bool,
) -> Html {
    let mut notes: Vec<Entry> = Vec::new();
    if bundles > 0 {
        let [bundled, bundles] = [bundled, bundles].map(|count| count.to_string());
        let note = [&bundled, " messages, drawn as ", &bundles, " bundles: point at a node"].concat();
        notes.push((length(&note), entry("bundle-mark", 8.0, 8.0, vec![path("", BUNDLE)], &note)));
    }
    let folded = folded - bundled;
    if folded > 0 {
        let how = if scene.playing { "pause or point at a node" } else { "point at a node to read its own" };
        let many = if folded == 1 { " message as a dot: " } else { " messages as dots: " };
        let note = [&folded.to_string(), many, how].concat();
        notes.push((length(&note), svg!("li", "class" = "legend-note"; vec![literal(&note)])));
    }
    let mut told = Vec::new();
    if scene.frame.flights.iter().any(|flight| flight.forged) {
        let meaning = "changed by a liar";
        told.push((length(meaning), entry("", 9.0, 9.0, vec![path("forged", &torn_box(12.0))], meaning)));
    }
    if has_gate {
        const GATE: &str = "M-6-5.5H6V5.5H-6ZM0-9V-5.5M0 5.5V9";
        let meaning = "reaches both sides of the cut";
        told.push((length(meaning), entry("notch-mark", 8.0, 9.0, vec![path("", GATE)], meaning)));
    }
    if has_tick {
        let meaning = "cut link";
        told.push((
            length(meaning),
            entry("notch-mark", 8.0, 9.0, vec![path("", "M0-8V8M-4-8H4M-4 8H4")], meaning),
        ));
    }
    if let Some(geometry) = geometry {
        marks(scene, geometry, &mut told);
    }
    let width = geometry.filter(|_| !is_in_margin).map_or(f64::INFINITY, |geometry| geometry.w - 32.0);
    let (flying, lately): (Vec<u8>, Vec<u8>) = kinds
        .seen
        .iter()
        .map(|(kind, _)| *kind)
        .partition(|kind| scene.frame.flights.iter().any(|flight| flight.kind == *kind));
    let mut shown = flying;
    let needed = |shown: &[u8]| {
        let kinds = shown.iter().map(|kind| kind_length(scene, *kind));
        let others = notes.iter().chain(&told).map(|(length, _)| *length);
        rows_of(kinds.chain(others), width)
    };
    let rows = kinds.rows(width, needed(&shown));
    for kind in lately {
        let place = shown.iter().position(|other| *other > kind).unwrap_or(shown.len());
        shown.insert(place, kind);
        if needed(&shown) > rows {
            shown.remove(place);
        }
    }
    let scrolls = width < FIXED_BELOW;
    let kinds = shown.iter().filter_map(|kind| draw_kind(scene, *kind));
    let entries = notes
        .into_iter()
        .map(|(_, entry)| entry)
        .chain(kinds)
        .chain(told.into_iter().map(|(_, entry)| entry));
    let entries: Vec<Html> = (0..).zip(entries).map(|(place, entry)| keyed(place, entry)).collect();
    let class = ["legend", "legend", "legend is-two", "legend is-three"][rows.min(3)];
    // Whoever touches a sign wants to know what it means.
    let explain = when(&scene.intent, |event: MouseEvent| {
        let sign = event.target_dyn_into::<Element>()?.closest("li").ok()??;
        Some(Intent::Say(sign.get_attribute("title")?))
    });
    div("ul", class)
        .set("aria-label", "Legend")
        .set_if(scrolls || is_in_margin, "tabindex", "0")
        .on_press(explain)
        .all(entries)
        .done()
}

/// A narrower legend never grows.
const FIXED_BELOW: f64 = 480.0;

/// A wider stage has its legend in one row, if it fits.
const ONE_ROW_ABOVE: f64 = 1032.0;

/// How many rows entries of these lengths take.
fn rows_of(lengths: impl Iterator<Item = f64>, width: f64) -> usize {
    let (mut rows, mut used) = (1, 0.0);
    for length in lengths {
        if used > 0.0 && used + length > width {
            (rows, used) = (rows + 1, 0.0);
        }
        used += length;
    }
    rows
}

/// About how long a text is in the legend, with its mark, and what is between it and the next.
#[inline(never)]
fn length(text: &str) -> f64 {
    text.chars().count() as f64 * 7.0 + 38.0
}

fn kind_length(scene: &Scene, kind: u8) -> f64 {
    let spec = scene.meta.messages.get(usize::from(kind));
    spec.map_or(0.0, |spec| length(spec.name) - 16.0 + half_width(spec.code) * 2.0)
}

/// A kind of message.
fn draw_kind(scene: &Scene, kind: u8) -> Option<Html> {
    let spec = scene.meta.messages.get(usize::from(kind))?;
    let half = half_width(spec.code);
    let capsule = vec![
        rect("body", Rect::around(Point::default(), half * 2.0, 22.0), 11.0),
        text("", Point::new(0.0, 4.5), None, spec.code),
    ];
    Some(entry(kind_class(scene, kind), half + 1.0, 12.0, capsule, spec.name))
}

/// A mark between `-w` and `w`, `-h` and `h`, and what it means.
fn entry(class: &str, w: f64, h: f64, mark: Vec<Html>, meaning: &str) -> Html {
    let class = ["legend-mark ", class].concat();
    let view = [tenths(-w), tenths(-h), tenths(w * 2.0), tenths(h * 2.0)].join(" ");
    let mark = svg!("svg", "class" = &class, "width" = w * 2.0, "height" = h * 2.0, "viewBox" = &view,
        "aria-hidden" = "true"; mark);
    let told = SENTENCES
        .iter()
        .find(|(end, _)| class.ends_with(end) || meaning == *end)
        .map_or(SIGN, |(_, told)| told);
    svg!("li", "title" = &["“", meaning, "”: ", told].concat(); vec![mark, literal(meaning)])
}

/// The sentence for a sign, by its words or the end of its class.
const SENTENCES: [(&str, &str); 12] = [
    ("heartbeat", "a message that says no more than: I am still here."),
    ("no-op", "an entry that writes nothing. A new leader adds one to learn where it stands."),
    ("refused", "this node has said no."),
    ("is-request", "a kind of message. Touch one on the stage to read it."),
    ("is-reply", "a message that answers another. Touch one on the stage to read it."),
    ("is-yes", "this node has said yes. When the ring is filled past its mark, that is enough."),
    ("is-awaited", "this node has not answered yet."),
    ("is-unreachable", "this node is down or cut off, so it can’t answer."),
    ("is-committed", "enough servers have this entry of the list, so it is there to stay."),
    ("is-unaware", "this entry is there to stay, but this server has not heard so."),
    ("is-uncommitted", "too few servers are known to have this entry, so it may still be lost."),
    ("is-doomed", "the others have agreed on another entry at this place."),
];
/// The sentence for a sign whose words say it all.
const SIGN: &str = "so it is wherever this sign stands on the stage.";

/// The sign of a flag over a log.
pub const PENNANT: &str = "M4 8V-7L-6-2.5L4 2";
/// The sign of an answer.
pub const BAR: &str = "M-7-4H7V4H-7Z";
/// The sign of an entry.
pub const CELL: &str = "M-6-6H6V6H-6Z";
/// The sign of an entry that nobody asked for.
pub const ROUND: &str = "M-6 0A6 6 0 1 0 6 0A6 6 0 1 0-6 0";

/// The marks in use besides messages.
fn marks(scene: &Scene, geometry: &Geometry, entries: &mut Vec<Entry>) {
    const SQUARE_FLAG: &str = "M4 8V-7H-5V1H4";
    const CROSSED: &str = "M-7-4H7V4H-7ZM-3-2.5L3 2.5M3-2.5L-3 2.5";
    let nodes = &scene.frame.nodes;
    let drawn = || nodes.iter().zip(&geometry.spots).filter(|(_, spot)| has_quorum(spot));
    let quorums = || drawn().filter_map(|(node, _)| node.view.quorum.as_ref());
    let logs = || nodes.iter().filter_map(words::log);
    let mut push = |class: &str, d, meaning: &str| {
        entries.push((length(meaning), entry(class, 8.0, 8.0, vec![path("", d)], meaning)))
    };
    for (answer, class, bar, meaning) in [
        (Answer::Yes, "notch-mark is-yes", BAR, "answer in"),
        (Answer::No, "notch-mark", CROSSED, "refused"),
        (Answer::Awaited, "notch-mark is-awaited", BAR, "awaited"),
        (Answer::Unreachable, "notch-mark is-unreachable", BAR, "unreachable"),
    ] {
        if quorums().any(|quorum| quorum.notches.iter().any(|notch| notch.answer == answer)) {
            push(class, bar, meaning);
        }
    }
    for (role, _) in scene.meta.activities {
        if let Some(node) = nodes.iter().find(|node| node.view.role == *role) {
            push(&["notch-mark", activity(scene, node)].concat(), CELL, role);
        }
    }
    let Detail::Squares(squares) = geometry.detail else {
        let mut servers = geometry.spots.iter().filter(|spot| spot.kind == MemberKind::Server);
        let has_words = servers.any(|spot| spot.block.h > 0.0);
        if let Some(log) = logs().find(|_| has_words) {
            let meaning = ["3 ✓2: 3 entries, 2 known ", &log.meaning(CellState::Committed)].concat();
            entries.push((length(&meaning), svg!("li"; vec![literal(&meaning)])));
        }
        return;
    };
    for (state, _, class) in STATES {
        let has = |log: &&LogView| shown(log, squares).iter().any(|cell| cell.state == state);
        if let Some(log) = logs().find(has) {
            push(class, CELL, &log.meaning(state));
        }
    }
    if logs().any(|log| shown(log, squares).iter().any(|cell| cell.is_no_op())) {
        push("cell-mark", ROUND, "no-op");
    }
    for (place, class) in PENNANTS.into_iter().enumerate() {
        let log = logs().filter(|_| geometry.has_flags()).find(|log| flies(log, place));
        if let Some(flag) = log.map(|log| &log.flags[place]) {
            // Where squares are called the same, the flag stands at the last of them.
            let is_called = logs().any(|log| log.done == flag.label);
            let meaning =
                if is_called { [flag.label, " up to here"].concat() } else { flag.label.to_owned() };
            push(class, if place < 2 { PENNANT } else { SQUARE_FLAG }, &meaning);
        }
    }
}
