//! Each node's role and headline over time.

use super::{NodeState, field, text};
use crate::protocol::Interpreted;
use playground_engine::prelude::*;
use playground_engine::protocol::Past;
use playground_engine::view::figure::intervals::{Bar, BarKind, Intervals, Row};
use playground_engine::view::figure::{Figure, FigureBody};

/// The end of the time axis is rounded up to a multiple of this duration, so that the axis does not change at every step.
const AXIS_STEP_US: u64 = 200_000;

pub(super) fn draw(protocol: &Interpreted, past: &Past<'_, Interpreted>, nodes: &[NodeId]) -> Figure {
    let rows = nodes.iter().map(|id| {
        let mut bars =
            Vec::from_iter(past.states(*id).into_iter().map(|(since, node)| bar(protocol, since, node)));
        bars.dedup_by(|later, earlier| later.label == earlier.label);
        for index in 1..bars.len() {
            bars[index - 1].to = Some(bars[index].from);
        }
        Row::new(past.name(*id), "", bars)
    });
    let until = Time((past.now.us() + 1).next_multiple_of(AXIS_STEP_US));
    let intervals = Intervals::new(past.since(), past.now, until, rows.collect());
    Figure::new("Each node over time", FigureBody::Intervals(intervals))
}

fn bar(protocol: &Interpreted, since: Time, node: &NodeState) -> Bar {
    if let Cell::Down(_) = node {
        return Bar::new(since, None, BarKind::Crashed, "crashed");
    }
    let definition = protocol.program.definition;
    let value = |name| field(protocol, node, name).map(|value| text(&value));
    let role = value("role");
    let headline = definition.headline().and_then(|name| Some(format!("{name} {}", value(name)?)));
    let kind = match role.as_ref() {
        role if role == definition.roles.first() => BarKind::Quiet,
        role if role == definition.roles.last() => BarKind::Fact,
        _ => BarKind::Waiting,
    };
    let label = Vec::from_iter(role.clone().into_iter().chain(headline)).join(", ");
    Bar::new(since, None, kind, label).or_short(role.unwrap_or_default())
}
