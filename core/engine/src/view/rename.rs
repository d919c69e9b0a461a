//! Replaces original names by story names in views.

use super::figure::{
    Figure, FigureBody, cards, forest, graph, grid, intervals, logs, plot, queue, ranges, ring, sequence,
    sets, stamped, states, strip, trees,
};
use crate::base::story_names::StoryNames;
use crate::base::value::{Phrase, Value};
use crate::view::{self, NodeFrame, Panel, Span};
use std::sync::Arc;

/// A view whose texts may mention nodes. Renaming twice changes nothing, because no story name is a node's original name.
pub(crate) trait Rename {
    fn rename(&mut self, names: &StoryNames);
}

impl StoryNames {
    /// Returns `view` with story names in place of original names.
    pub(crate) fn with_story_names<T: Rename>(&self, mut view: T) -> T {
        if !self.is_empty() {
            view.rename(self);
        }
        view
    }
}

impl Rename for String {
    fn rename(&mut self, names: &StoryNames) {
        *self = names.rename_text(self);
    }
}

impl<T: Rename> Rename for Option<T> {
    fn rename(&mut self, names: &StoryNames) {
        if let Some(view) = self {
            view.rename(names);
        }
    }
}

impl<T: Rename> Rename for Box<T> {
    fn rename(&mut self, names: &StoryNames) {
        (**self).rename(names);
    }
}

impl<T: Rename> Rename for [T] {
    fn rename(&mut self, names: &StoryNames) {
        for view in self {
            view.rename(names);
        }
    }
}

impl<T: Rename> Rename for Vec<T> {
    fn rename(&mut self, names: &StoryNames) {
        self[..].rename(names);
    }
}

impl Rename for Span {
    fn rename(&mut self, names: &StoryNames) {
        if let Self::Text(text) | Self::Node(_, text) = self {
            text.rename(names);
        }
    }
}

impl Rename for Phrase {
    fn rename(&mut self, names: &StoryNames) {
        match self {
            Self::Text(text) => *text = names.rename_text(text).into(),
            Self::Parts(parts) => parts.rename(names),
            Self::Value(Value::Word(word)) if names.rename_text(word) != **word => {
                *self = Self::Text(names.rename_text(word).into());
            }
            Self::Value(_) => {}
        }
    }
}

impl Rename for NodeFrame {
    fn rename(&mut self, names: &StoryNames) {
        self.name.rename(names);
        self.view.rename(names);
        self.card.rename(names);
        self.roster = Arc::clone(&names.roster);
    }
}

impl Rename for Panel {
    fn rename(&mut self, names: &StoryNames) {
        match self {
            Self::Facts { facts, .. } => facts.rename(names),
            Self::Log(log) => log.cells.rename(names),
            Self::Quorum(quorum) => quorum.rename(names),
            Self::Table { rows, .. } => rows.rename(names),
            Self::Series(series) => series.curves.rename(names),
            Self::Spans(spans) => spans.rows.rename(names),
            Self::Graph(graph) => graph.things.rename(names),
        }
    }
}

impl Rename for FigureBody {
    fn rename(&mut self, names: &StoryNames) {
        match self {
            Self::Sequence(body) => body.rename(names),
            Self::Sets(body) => body.rename(names),
            Self::Grid(body) => body.rename(names),
            Self::Logs(body) => body.rename(names),
            Self::Intervals(body) => body.rename(names),
            Self::Cards(body) => body.rename(names),
            Self::Trees(body) => body.rename(names),
            Self::Queue(body) => body.rename(names),
            Self::States(body) => body.rename(names),
            Self::Plot(body) => body.rename(names),
            Self::Stamped(body) => body.rename(names),
            Self::Ring(body) => body.rename(names),
            Self::Forest(body) => body.rename(names),
            Self::Ranges(body) => body.rename(names),
            Self::Graph(body) => body.rename(names),
        }
    }
}

/// Implements [`Rename`] for each struct by renaming the first list of fields. The fields after `except` never hold a node's name.
/// Every field must be in one of the lists, so a new field does not compile until it is placed.
macro_rules! rename_fields {
    ($($view:ty { $($field:ident),+ } $(except { $($other:ident),+ })?;)*) => {$(
        impl Rename for $view {
            fn rename(&mut self, names: &StoryNames) {
                let Self { $($field,)+ $($($other: _),+)? } = self;
                $($field.rename(names);)+
            }
        }
    )*};
}

/// Implements [`Rename`] for each tuple by renaming the elements at the listed positions.
macro_rules! rename_elements {
    ($($view:ty => $($position:tt),+;)*) => {$(
        impl Rename for $view {
            fn rename(&mut self, names: &StoryNames) {
                $(self.$position.rename(names);)+
            }
        }
    )*};
}

rename_fields! {
    view::Frame { nodes, flights, phases, overview, annotations } except { step, head, now, next_at, idle, manual, twins, cuts, regions, last, verdicts };
    view::NodeView { headline, quorum, belief, panels } except { role, rank };
    view::Belief { thinks, truth };
    view::Fact { value } except { label };
    view::LogCell { text } except { index, term, state };
    view::QuorumView { purpose } except { kept, notches, threshold };
    view::Curve { label } except { is_theory, points };
    view::SpanRow { label, spans };
    view::Stretch { text } except { from, to, tint };
    view::Thing { text, detail } except { tint };
    view::FlightFrame { summary, label } except { look, id, from, to, kind, sent_at, arrives_at, fate, copy_of, forged, sent_step };
    view::PhaseTrack { title } except { phases, current };

    view::StepView { title, whys } except { step, at, node, kind, cause, message, sent, marks };
    view::WhyView { summary, sentence, guards } except { rule, weight, section, is_main };
    view::GuardView { text } except { holds };
    view::MessageView { fields, why } except { id, from, to, kind, sent_at, sent_step, end };
    view::RunExcerpt { messages, phases } except { since, since_at, steps, downtimes };
    view::ExcerptMessage { summary, label } except { id, kind, from, to, look, sent_step, is_duplicate, was_held, end };
    view::PhaseInterval { instance } except { phase, from, until };

    view::Findings { properties, anomalies, example };
    view::PropertyView { assumptions, failure } except { id, text };
    view::AssumptionView { violation } except { id, text };
    view::AnomalyView { first, latest } except { kind, spec, note, is_detected_now };
    view::Occurrence { text } except { step, details };
    view::Example { text } except { id, is_anomaly, step, nodes, subject, data };

    view::Annotations { phases, unsimulated, step_message, step_title, step_cause, conclusion } except { subject, arrangement, rows, unused, topology_place, links, routine_timers };
    view::UnsimulatedPart { text } except { nodes };
    view::NodeCard { role, epoch, value, counters } except { nickname, replicas, hides_timers, rank, tone, is_byzantine };
    view::Epoch { text } except { tone, is_old };
    view::Counter { what } except { count, needed, voters, tone, subject };
    view::StepMessage { label } except { id, from, to, kind, look, is_forged, is_lost };

    Figure { title, body, strip, conclusion } except { is_harmful, subject };
    cards::Cards { cards, footnote };
    cards::Card { title, badge, headline, note, rows } except { mood, divider };
    cards::Row { label, items } except { is_vector };
    cards::Item { text, detail, remark } except { look };
    forest::Forest { trees, legend };
    forest::Tree { root, branches };
    graph::Graph { table, nodes, edges, legend, edge_legend } except { is_flow };
    graph::Table { heading, columns, rows };
    graph::Node { cell, tag } except { column, row };
    graph::Edge { cell } except { from, to };
    grid::Grid { column_title, columns, rows, marker, legend, omitted } except { layout };
    grid::Heading { label, note } except { is_subject };
    grid::Row { heading, cells, result } except { starts_group, is_highlighted };
    grid::GridCell { text, note } except { look, tone, span };
    grid::Marker { label } except { after };
    intervals::Intervals { rows, requests, bands, keys } except { from, now, until, may_break_axis, legend };
    intervals::Row { name, topic, bars, conditions, marks } except { events, events_name, is_subject };
    intervals::Mark { cell } except { at, has_guide };
    intervals::Bar { label, short_label, style } except { from, to, kind, ending };
    intervals::Request { label, short_label } except { row, sent, ended, fate };
    intervals::Band { label } except { from, to };
    logs::Logs { rows } except { indices, focus, divergence, is_given, fact_titles, hides_marks };
    logs::LogRow { heading, entries, facts } except { leads, is_changed, last_index, commit_index, next_index };
    plot::Plot { lines, bands, limits, periods, events } except { x, y, extent };
    plot::Line { label } except { points, kind };
    plot::Band { label } except { points };
    plot::Period { label } except { from, to };
    queue::Queue { server, server_state, requests, threshold, subject } except { is_impaired, capacity };
    queue::QueuedRequest { client } except { is_retry, is_abandoned, is_subject };
    ranges::Ranges { rows } except { axis, reference };
    ranges::Estimate { name, note } except { values, kind };
    ring::Ring { arcs, items, legend };
    sequence::Sequence { rows, stages, values, note };
    sequence::Row { name, outcome } except { role, is_leader, is_group, fault };
    sequence::Outcome { detail } except { state, is_harmful };
    sequence::Stage { title, detail } except { bands };
    sequence::Content { mark, meaning };
    sets::Sets { rule, elements, sets, transfers } except { harmed };
    sets::SizeRule { meaning, remark } except { formula, numbers };
    sets::Element { name, value, detail, status } except { is_behind, is_down };
    sets::Set { name, purpose, members, harm } except { tone, symbol, needed };
    sets::SetMember { note, short_note } except { element };
    sets::SetTransfer { label } except { tone, from, to, delivery };
    stamped::Stamped { rows, events, messages, buffers, key, formulas, lines, highlights } except { has_earlier, slots, cut, uncut_rows, columns };
    stamped::StampedEvent { badge, stamp } except { row, relation, is_harmful, is_on_cut, tone };
    stamped::StampedMessage { label } except { sent, to, arrival, kind, is_minor, tone };
    stamped::Buffered { label } except { from, until };
    states::States { states, transitions } except { current };
    states::State { name, meaning, members };
    states::StateMember { name, detail };
    states::Transition { condition } except { from, to };
    strip::LogStrip { rows } except { focus };
    strip::StripRow { name, discarded, entries, state } except { watermarks, placeholder };
    trees::Trees { names, leaves } except { nodes };
    trees::LeafEntry { values } except { key, differs, incoming, is_harmful };
}

rename_elements! {
    view::Sentence => 0;
    (grid::GridCell, Vec<grid::GridCell>) => 0, 1;
    (usize, grid::GridCell) => 1;
    (u32, grid::GridCell) => 1;
    (u64, grid::GridCell) => 1;
    (usize, String) => 1;
    (String, i64) => 0;
    (String, String) => 0, 1;
}
