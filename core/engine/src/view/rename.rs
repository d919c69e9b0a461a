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
        if !self.pairs.is_empty() {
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
            Self::MarkedSets(body) => body.rename(names),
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

/// Implements [`Rename`] for each type by renaming the listed fields.
macro_rules! rename_fields {
    ($($view:ty => $($field:tt),+;)*) => {$(
        impl Rename for $view {
            fn rename(&mut self, names: &StoryNames) {
                $(self.$field.rename(names);)+
            }
        }
    )*};
}

rename_fields! {
    view::Frame => nodes, flights, phases, overview;
    view::NodeView => headline, quorum, belief, panels;
    view::Belief => thinks, truth;
    view::Fact => value;
    view::LogCell => text;
    view::QuorumView => purpose;
    view::Curve => label;
    view::SpanRow => label, spans;
    view::Stretch => text;
    view::Thing => text, detail;
    view::FlightFrame => summary;
    view::PhaseTrack => title;

    view::Sentence => 0;
    view::StepView => title, whys;
    view::WhyView => summary, sentence, guards;
    view::GuardView => text;
    view::MessageView => fields, why;
    view::RunExcerpt => messages, phases;
    view::ExcerptMessage => summary, label;
    view::PhaseInterval => instance;

    view::Findings => properties, anomalies, example;
    view::PropertyView => assumptions, failure;
    view::AssumptionView => violation;
    view::AnomalyView => first, latest;
    view::Occurrence => text;
    view::Example => text;

    view::Annotations => phases, unsimulated, cards, message_labels, step_message, step_title, step_cause;
    view::UnsimulatedPart => text;
    view::NodeCard => role, epoch, value, counters;
    view::Epoch => text;
    view::Counter => what;
    view::StepMessage => label;

    Figure => title, body, strip, conclusion;
    cards::Cards => cards, footnote;
    cards::Card => title, badge, headline, note, rows;
    cards::Row => label, items;
    cards::Item => text, detail, remark;
    forest::Forest => trees, legend;
    forest::Tree => root, branches;
    graph::Graph => table, nodes, edges, legend, edge_legend;
    graph::Table => heading, columns, rows;
    graph::Node => cell, tag;
    graph::Edge => cell;
    grid::Grid => column_title, columns, rows, marker, legend, omitted;
    grid::Heading => label, note;
    grid::Row => heading, cells, result;
    grid::GridCell => text, note;
    grid::Marker => label;
    intervals::Intervals => rows, requests, bands, keys;
    intervals::Row => name, topic, bars, conditions, marks;
    intervals::Mark => cell;
    intervals::Bar => label, short_label, style;
    intervals::Request => label, short_label;
    intervals::Band => label;
    logs::Logs => rows;
    logs::LogRow => heading, entries, facts;
    plot::Plot => lines, bands, limits, periods, events;
    plot::Line => label;
    plot::Band => label;
    plot::Period => label;
    queue::Queue => server, server_state, requests, threshold, subject;
    queue::QueuedRequest => client;
    ranges::Ranges => rows;
    ranges::Estimate => name, note;
    ring::Ring => arcs, items, legend;
    sequence::Sequence => rows, stages, values, note;
    sequence::Row => name, outcome;
    sequence::Outcome => detail;
    sequence::Stage => title, detail;
    sequence::Content => mark, meaning;
    sets::Sets => rule, elements, sets;
    sets::SizeRule => meaning, remark;
    sets::Element => name, value, detail, status;
    sets::Set => name, purpose, members, harm;
    sets::SetMember => note, short_note;
    sets::MarkedSets => sets, transfers;
    sets::SetTransfer => label;
    stamped::Stamped => rows, events, messages, buffers, key, formulas, lines, highlights;
    stamped::StampedEvent => badge, stamp;
    stamped::StampedMessage => label;
    stamped::Buffered => label;
    states::States => states, transitions;
    states::State => name, meaning, members;
    states::StateMember => name, detail;
    states::Transition => condition;
    strip::LogStrip => rows;
    strip::StripRow => name, discarded, entries, state;
    trees::Trees => names, leaves;
    trees::LeafEntry => values;

    (grid::GridCell, Vec<grid::GridCell>) => 0, 1;
    (usize, grid::GridCell) => 1;
    (u32, grid::GridCell) => 1;
    (u64, grid::GridCell) => 1;
    (usize, String) => 1;
    (String, i64) => 0;
    (String, String) => 0, 1;
}
