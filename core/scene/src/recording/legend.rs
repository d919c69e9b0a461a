//! The legends of a recording's pictures.

use super::cuts::{Cuts, side_badge};
use super::topology::{Look, NODES_MAX};
use super::traffic::{FLIGHTS_MAX, UNBOUNDED};
use super::{Moment, NODE_TONE};
use crate::arrows::Arrow;
use crate::geometry::Point;
use crate::space_time::{End, Message, mark};
use crate::topology::symbols::{sample, warning};
use crate::topology::{ORIGIN, fence, tick};
use crate::{Color, Picture, Shape};
use playground_core::view::MarkKind;

const LINE: Arrow = Arrow::straight(Point::new(-11.0, 0.0), Point::new(7.0, 0.0));

/// Returns the symbols of the topology, each with its meaning.
pub fn topology_legend(moment: &Moment<'_>) -> Vec<(Picture, String)> {
    if moment.places.names.len() > NODES_MAX {
        return vec![];
    }
    let is_crowded = moment.timeline.in_flight(moment.step, FLIGHTS_MAX + 1).len() > FLIGHTS_MAX;
    let flights =
        if is_crowded { format!("in flight (the latest {FLIGHTS_MAX})") } else { "in flight".into() };
    let flight =
        Shape::group([arrow(End::InFlight), Shape::circle(Point::new(-7.0, 0.0), 4.0).fill(NODE_TONE)]);
    let mut entries = vec![
        entry(flight, &flights),
        entry(arrow(End::Delivered), "delivered"),
        entry(arrow(End::Lost), "lost"),
    ];
    if moment.recording().setup.topology.iter().any(|neighbours| !neighbours.is_empty()) {
        entries.push(entry(Shape::path(LINE.shaft()).stroke(Color::Hairline, 2.0), "offered neighbours"));
    }
    if !moment.reached.is_empty() {
        let reached = Look { is_reached: true, ..Look::default() };
        entries.push(entry(reached.paint(Shape::circle(ORIGIN, 6.0), 6.0), "has had the value"));
    }
    entries.extend(moment.evidence.map(|_| entry(warning(), "in the evidence")));
    let cuts = Cuts::at(moment);
    if cuts.sides.is_partitioned {
        entries.push(match moment.places.offered {
            None => entry(Shape::group(fence(Shape::path(LINE.shaft()))), "partition of the nodes"),
            Some(_) => entry(side_badge(0), "side of the partition"),
        });
    }
    let limit = cuts
        .limited_to
        .map_or(String::new(), |node| format!(" (only those of {})", moment.places.names[node.index()]));
    for (is_one_way, label) in [(false, "cut link"), (true, "cut in this direction")] {
        if cuts.single.iter().any(|cut| cut.2 == is_one_way) {
            entries.push(entry(tick(is_one_way).translate(Point::new(4.0, 0.0)), &format!("{label}{limit}")));
        }
    }
    entries
}

/// Returns the symbols of the space-time diagram, each with its meaning.
pub fn space_time_legend(moment: &Moment<'_>) -> Vec<(Picture, String)> {
    let marked = |kind, label| entry(mark(kind, ORIGIN, label), label);
    let mut entries = vec![
        entry(Shape::circle(ORIGIN, 2.5).fill(Color::Ink), "a step; time is not to scale"),
        entry(arrow(End::Lost), "lost"),
        marked(MarkKind::Operation, "an operation ends"),
    ];
    entries
        .extend(moment.recording().faults.first().map(|_| marked(MarkKind::Fault, "a fault begins or ends")));
    entries.extend(moment.evidence.map(|_| marked(MarkKind::Violation, "evidence")));
    entries
}

fn arrow(end: End) -> Shape {
    Message::new(LINE, end, NODE_TONE).shape(UNBOUNDED)
}

fn entry(symbol: Shape, label: &str) -> (Picture, String) {
    (sample(symbol, 24.0, 20.0), label.into())
}
