//! Names the public methods, constants, variants and fields that commit `de95bc7f` added. It is never edited.

#![allow(deprecated, reason = "only the names matter")]

use playground_core::protocols::ping_pong::PingPong as P;
use playground_core::view::figure::*;
use playground_core::*;

/// Compiles only if the type has these public fields.
macro_rules! fields {
    ($owner:ty: $($field:ident),*) => {
        const _: fn(&$owner) = |owner| { $(let _ = &owner.$field;)* };
    };
}

members! { Figure: about, describe }
members! { FigureBody: Graph, Logs, MarkedSets, Ranges }
members! { graph::Graph: describe }
members! { intervals::BarKind: Mistaken }
members! { logs::Logs: LOOKS, describe, window }
members! { protocol::Past<'_, P>: actor }
members! { protocol::ValueSpec: ordered }
members! { queue::Queue: subject_note }
members! { ranges::Ranges: describe, new, push }
members! { script::ConditionErrorKind: Ambiguous, Invalid, NeverTrue, NoOrder, NotUnderstood, UnknownName }
members! { script::Predicate: read, reading }
members! { search::Finder: reading, unseen_parts }
members! { search::NoProof: ProgramFields, UnseenNegation, UnseenPart }
members! { dyn session::Session: illustrate }
members! { sets::Delivery: Delivered, InFlight, Lost, words }
members! { sets::MarkedSets: body, describe }
members! { sets::SetTransfer: new }
members! { strip::LogStrip: new }
members! { strip::StripRow: describe, new }
members! { trace::Why: value }
members! { value::Value: natural }
members! { view::Annotations: NODES_MAX, card, of }
members! { view::AnomalyKind: is_harmful, why_harmless }
members! { view::Arrangement: Above, Line, Ring }
members! { view::Counter: about, new, of }
members! { view::Epoch: new }
members! { view::Findings: harms, note }
members! { view::LogFlag: CHOSEN, COMMIT, EXECUTED, SNAPSHOT }
members! { view::LogView: commit_index }
members! { view::StepSubject: differences, is_empty, number, parts, say, value }

// The trait's items, and the methods with a type parameter.
const _: fn(id::NodeId) = |node| {
    use protocol::Protocol;
    let _ = (P::ACTIONS, P::HAS_LEADER, P::UNUSED_MARKS);
    let _ = (<P as Protocol>::annotate, <P as Protocol>::message_label, <P as Protocol>::subject);
    let _ = view::NodeCard::new("leader");
    let _ = view::StepSubject::new("from", node).and("to", node);
};

fields! { Figure: strip, subject }
fields! { graph::Edge: cell, from, to }
fields! { graph::Graph: edge_legend, edges, legend, nodes, table }
fields! { graph::Node: cell, column, row, tag }
fields! { graph::Table: columns, heading, rows }
fields! { grid::Heading: is_subject }
fields! { intervals::Bar: style }
fields! { intervals::Intervals: keys }
fields! { intervals::Mark: at, cell, has_guide }
fields! { intervals::Row: is_subject, marks }
fields! { logs::LogRow: commit_index, entries, facts, heading, is_changed, last_index, leads, next_index }
fields! { logs::Logs: fact_titles, focus, indices, rows }
fields! { protocol::Past<'_, P>: reason, subject }
fields! { protocol::PastStep<P>: message, reasons }
fields! { queue::Queue: subject }
fields! { queue::QueuedRequest: is_subject }
fields! { ranges::Estimate: kind, name, note, values }
fields! { ranges::Ranges: axis, reference, rows }
fields! { script::ConditionError: column, kind, line, suggestions, text }
fields! { script::Correction: condition, left_out }
fields! { search::FindOptions: more_timers }
fields! { search::Found: reordering }
fields! { sets::MarkedSets: harmed, sets, transfers }
fields! { sets::SetTransfer: delivery, from, label, to, tone }
fields! { stamped::Stamped: uncut_rows }
fields! { stamped::StampedEvent: is_on_cut }
fields! { states::States: current }
fields! { strip::LogStrip: focus, rows }
fields! { strip::StripRow: discarded, entries, name, placeholder, state, watermarks }
fields! { view::Annotations: arrangement, cards, links, message_labels, phases, step_cause, step_message, subject }
fields! { view::AnomalyView: is_detected_now }
fields! { view::Counter: count, needed, subject, tone, voters, what }
fields! { view::Epoch: is_old, text, tone }
fields! { view::ExcerptMessage: label }
fields! { view::NodeCard: counters, epoch, is_byzantine, rank, role, tone, value }
fields! { view::StepMessage: from, id, is_forged, is_lost, kind, label, to }
