//! The legend. It explains only what is visible: the message kinds that are or recently were in flight, and the symbols in use.

use super::animation::BUNDLE_PATH;
use super::cache::Drawing;
use super::fill::{Fill, redundancy_note};
use super::labels;
use super::layout::geometry::{Detail, Geometry};
use super::log::{FLAG_CLASSES, STATES, is_flag_drawn, visible_cells};
use super::messages::forged_outline;
use super::node::{activity_class, has_quorum};
use super::shapes::{path, rect, text};
use crate::components::symbols::{BAR, CELL, PENNANT, ROUND, capsule_half_width, message_class};
use crate::state::{NoticeAction, Scene};
use playground_core::view::{Answer, CellState, Frame, LogView, MemberKind};
use playground_scene::geometry::{Point, Rect};
use playground_scene::path::px;
use playground_scene::words::estimated_width;
use std::collections::BTreeMap;
use web_sys::Element;
use yew::prelude::*;

/// How many steps a message kind stays in the legend after it was last in flight.
const STEPS_KEPT: u64 = 60;
/// Below this width, in pixels, the legend scrolls and never grows.
const FIXED_BELOW: f64 = 480.0;
/// Above this stage width, in pixels, the legend takes a single row if it fits.
const ONE_ROW_ABOVE: f64 = 1032.0;
/// The sum of the legend's left and right padding, in pixels.
const PADDING: f64 = 32.0;

/// What the legend remembers between steps.
#[derive(Default)]
pub(super) struct Legend {
    /// For each recent message kind, the last step at which one was in flight.
    last_seen: BTreeMap<u8, u64>,
    /// The width of the last render, in pixels.
    width: f64,
    /// The most rows so far at that width. The legend keeps their height, or the nodes would move whenever an entry comes or goes.
    rows: usize,
}

impl Legend {
    /// Draws the legend. Message kinds that are no longer in flight are listed only if they need no further row.
    pub(super) fn draw(&mut self, scene: &Scene, drawing: Option<&Drawing>, is_in_margin: bool) -> Html {
        self.record_kinds(&scene.frame);
        let notes = drawing.map_or_else(Vec::new, |drawing| folding_notes(scene, drawing));
        let symbols = symbol_entries(scene, drawing);
        let width =
            drawing.filter(|_| !is_in_margin).map_or(f64::INFINITY, |drawing| drawing.geometry.w - PADDING);
        let (mut kinds, recent): (Vec<u8>, Vec<u8>) = self
            .last_seen
            .keys()
            .partition(|kind| scene.frame.flights.iter().any(|flight| flight.kind == **kind));
        let needed = |kinds: &[u8]| {
            let others = notes.iter().chain(&symbols).map(|entry| entry.width);
            row_count(kinds.iter().map(|kind| kind_width(scene, *kind)).chain(others), width)
        };
        let rows = self.reserve_rows(width, needed(&kinds));
        for kind in recent {
            let index = kinds.partition_point(|other| *other < kind);
            kinds.insert(index, kind);
            if needed(&kinds) > rows {
                kinds.remove(index);
            }
        }
        let kinds = kinds.iter().filter_map(|kind| kind_entry(scene, *kind));
        let entries = notes.into_iter().chain(kinds).chain(symbols);
        // A touch screen shows no tooltips, so a click shows the same text as a hint.
        let dispatcher = scene.dispatcher.clone();
        let onclick = Callback::from(move |event: MouseEvent| {
            let entry = event.target_dyn_into::<Element>().and_then(|target| target.closest("li").ok()?);
            if let Some(tooltip) = entry.and_then(|entry| entry.get_attribute("title")) {
                dispatcher.send(NoticeAction::hint(tooltip));
            }
        });
        html! {
            <ul
                class={classes!("legend", (rows == 2).then_some("is-two"), (rows > 2).then_some("is-three"))}
                aria-label="Legend"
                tabindex={(width < FIXED_BELOW || is_in_margin).then_some("0")}
                {onclick}
            >
                for (index, entry) in entries.enumerate() {
                    <li key={index} class={entry.class} title={entry.tooltip}>{ entry.symbol }{ entry.label }</li>
                }
            </ul>
        }
    }

    fn record_kinds(&mut self, frame: &Frame) {
        self.last_seen.retain(|_, step| *step <= frame.step && *step + STEPS_KEPT > frame.step);
        for flight in &frame.flights {
            self.last_seen.insert(flight.kind, frame.step);
        }
    }

    /// Returns how many rows the legend takes if its entries need `needed`.
    fn reserve_rows(&mut self, width: f64, needed: usize) -> usize {
        let least = if width + PADDING > ONE_ROW_ABOVE { 1 } else { 2 };
        let needed = if width < FIXED_BELOW { least } else { needed };
        self.rows = needed.max(least).max(if self.width == width { self.rows } else { 0 });
        self.width = width;
        self.rows
    }
}

/// An item of the legend.
struct Entry {
    /// Its estimated width with the gap after it, in pixels.
    width: f64,
    class: Option<&'static str>,
    tooltip: Option<String>,
    symbol: Html,
    label: String,
}

impl Entry {
    /// Creates an entry without a symbol.
    fn note(class: Option<&'static str>, label: String) -> Self {
        Self { width: entry_width(&label), class, tooltip: None, symbol: Html::default(), label }
    }

    /// Creates an entry for a shape around the origin, given half its width and height.
    fn symbol(class: &str, (half_w, half_h): (f64, f64), shape: Html, label: &str) -> Self {
        let explanation = EXPLANATIONS
            .iter()
            .find(|(key, _)| class.ends_with(key) || label == *key)
            .map_or(DEFAULT_EXPLANATION, |(_, explanation)| explanation);
        let (width, height) = (px(half_w * 2.0), px(half_h * 2.0));
        let view_box = format!("{} {} {width} {height}", px(-half_w), px(-half_h));
        let symbol = html! {
            <svg class={classes!("legend-mark", class.to_owned())} {width} {height} viewBox={view_box} aria-hidden="true">
                { shape }
            </svg>
        };
        Self {
            tooltip: Some(format!("“{label}”: {explanation}")),
            symbol,
            ..Self::note(None, label.to_owned())
        }
    }
}

/// Returns the notes that say how many messages are drawn as bundles and as dots.
fn folding_notes(scene: &Scene, drawing: &Drawing) -> Vec<Entry> {
    let mut notes = Vec::new();
    let bundled: usize = drawing.bundles.iter().map(|bundle| bundle.count).sum();
    if !drawing.bundles.is_empty() {
        let note = format!("{bundled} messages, drawn as {} bundles: point at a node", drawing.bundles.len());
        notes.push(Entry::symbol("bundle-mark", (8.0, 8.0), path("", BUNDLE_PATH), &note));
    }
    let dots = drawing.unfolded.iter().filter(|is_unfolded| !**is_unfolded).count() - bundled;
    if dots > 0 {
        let advice =
            if scene.playing { "pause or point at a node" } else { "point at a node to see its messages" };
        let what = if dots == 1 { "message as a dot" } else { "messages as dots" };
        notes.push(Entry::note(Some("legend-note"), format!("{dots} {what}: {advice}")));
    }
    notes
}

/// Returns the entries for all symbols in use other than message kinds.
fn symbol_entries(scene: &Scene, drawing: Option<&Drawing>) -> Vec<Entry> {
    const GATE: &str = "M-6-5.5H6V5.5H-6ZM0-9V-5.5M0 5.5V9";
    const CUT_LINK: &str = "M0-8V8M-4-8H4M-4 8H4";
    let mut entries = Vec::new();
    if scene.frame.flights.iter().any(|flight| flight.forged) {
        entries.push(Entry::symbol("", (9.0, 9.0), path("forged", &forged_outline(12.0)), "forged message"));
    }
    let Some(Drawing { fences, geometry, .. }) = drawing else { return entries };
    if fences.enclaves.iter().any(|enclave| enclave.side.is_none()) {
        entries.push(Entry::symbol(
            "notch-mark",
            (8.0, 9.0),
            path("", GATE),
            "reaches both sides of the partition",
        ));
    }
    if !fences.ticks.is_empty() {
        entries.push(Entry::symbol("notch-mark", (8.0, 9.0), path("", CUT_LINK), "cut link"));
    }
    push_node_entries(scene, geometry, &mut entries);
    entries
}

/// Adds the entries for the symbols on and beside the nodes: answers, activities, log entries and flags.
fn push_node_entries(scene: &Scene, geometry: &Geometry, entries: &mut Vec<Entry>) {
    const SQUARE_FLAG: &str = "M4 8V-7H-5V1H4";
    const CROSSED: &str = "M-7-4H7V4H-7ZM-3-2.5L3 2.5M3-2.5L-3 2.5";
    let nodes = &scene.frame.nodes;
    let drawn = || nodes.iter().zip(&geometry.spots).filter(|(_, spot)| has_quorum(spot));
    let quorums = || drawn().filter_map(|(node, _)| node.view.quorum.as_ref());
    let logs = || nodes.iter().filter_map(labels::log);
    let mut push = |class: &str, d, meaning: &str| {
        entries.push(Entry::symbol(class, (8.0, 8.0), path("", d), meaning));
    };
    for (answer, class, bar, meaning) in [
        (Answer::Yes, "notch-mark is-yes", BAR, "reply received"),
        (Answer::No, "notch-mark", CROSSED, "refused"),
        (Answer::Awaited, "notch-mark is-awaited", BAR, "awaited"),
        (Answer::Unreachable, "notch-mark is-unreachable", BAR, "unreachable"),
    ] {
        if quorums().any(|quorum| quorum.notches.iter().any(|notch| notch.answer == answer)) {
            push(class, bar, meaning);
        }
    }
    for fill in [Fill::Reached, Fill::Spent] {
        if let Some(node) = nodes.iter().find(|node| Fill::of(scene.meta, node) == Some(fill)) {
            push(&format!("fill-mark {}", fill.class()), ROUND, node.view.role);
        }
    }
    if let Some(note) = redundancy_note(scene.meta, &scene.frame) {
        push("fill-mark is-redundant", BAR, &note);
    }
    for (role, _) in scene.meta.activities {
        if let Some(node) = nodes.iter().find(|node| node.view.role == *role) {
            push(&format!("notch-mark {}", activity_class(scene, node)), CELL, role);
        }
    }
    let Detail::Squares(squares) = geometry.detail else {
        let mut servers = geometry.spots.iter().filter(|spot| spot.kind == MemberKind::Server);
        let has_words = servers.any(|spot| spot.block.h > 0.0);
        if let Some(log) = logs().find(|_| has_words) {
            let meaning = format!("3 ✓2: 3 entries, 2 known {}", log.meaning(CellState::Committed));
            entries.push(Entry::note(None, meaning));
        }
        return;
    };
    for (state, _, class) in STATES {
        let has = |log: &&LogView| visible_cells(log, squares).iter().any(|cell| cell.state == state);
        if let Some(log) = logs().find(has) {
            push(class, CELL, &log.meaning(state));
        }
    }
    if logs().any(|log| visible_cells(log, squares).iter().any(|cell| cell.is_no_op())) {
        push("cell-mark", ROUND, "no-op");
    }
    for (place, class) in FLAG_CLASSES.into_iter().enumerate() {
        let log = logs().filter(|_| geometry.has_flags()).find(|log| is_flag_drawn(log, place));
        if let Some(flag) = log.map(|log| &log.flags[place]) {
            // If the entries' state has the same name as the flag, the flag marks the last of them.
            let is_called = logs().any(|log| log.done == flag.label);
            let meaning =
                if is_called { format!("{} up to here", flag.label) } else { flag.label.to_owned() };
            push(class, if place < 2 { PENNANT } else { SQUARE_FLAG }, &meaning);
        }
    }
}

fn kind_entry(scene: &Scene, kind: u8) -> Option<Entry> {
    let spec = scene.meta.messages.get(usize::from(kind))?;
    let half = capsule_half_width(spec.code);
    let capsule = html! {
        <>
            { rect("body", Rect::around(Point::default(), half * 2.0, 22.0), 11.0) }
            { text("", Point::new(0.0, 4.5), None, spec.code) }
        </>
    };
    Some(Entry::symbol(message_class(scene.meta, kind), (half + 1.0, 12.0), capsule, spec.name))
}

/// Returns how many rows of a given width the entries take.
fn row_count(entry_widths: impl Iterator<Item = f64>, width: f64) -> usize {
    let (mut rows, mut used) = (1, 0.0);
    for entry_width in entry_widths {
        if used > 0.0 && used + entry_width > width {
            (rows, used) = (rows + 1, 0.0);
        }
        used += entry_width;
    }
    rows
}

/// Estimates the width of an entry with a 16 px symbol and the gap after it, in pixels.
fn entry_width(label: &str) -> f64 {
    estimated_width(label) + 38.0
}

fn kind_width(scene: &Scene, kind: u8) -> f64 {
    let spec = scene.meta.messages.get(usize::from(kind));
    spec.map_or(0.0, |spec| entry_width(spec.name) - 16.0 + capsule_half_width(spec.code) * 2.0)
}

/// The tooltip of each symbol, found by its label or by the end of its class.
const EXPLANATIONS: [(&str, &str); 12] = [
    ("heartbeat", "a periodic message that shows that its sender is still alive."),
    (
        "no-op",
        "an entry that writes nothing. A new leader uses one to commit earlier entries or to fill a gap.",
    ),
    ("refused", "this node has said no."),
    ("is-request", "a kind of message. Select one to see its fields."),
    ("is-reply", "a reply to another message. Select one to see its fields."),
    ("is-yes", "this node has said yes. The tick on the ring marks how many must do so."),
    ("is-awaited", "this node has not answered yet."),
    ("is-unreachable", "this node is down or cut off, so it can’t answer."),
    ("is-committed", "enough servers have this log entry for it to be permanent."),
    ("is-unaware", "this entry is permanent, but this server does not know that yet."),
    ("is-uncommitted", "too few servers are known to have this entry, so it may still be lost."),
    ("is-doomed", "the other servers have agreed on a different entry at this index."),
];
/// The tooltip of a symbol whose label needs no explanation.
const DEFAULT_EXPLANATION: &str = "this is what the symbol means in the topology.";
