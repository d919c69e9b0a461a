//! Classes of cycles, and the graph in which the cycles of one class are searched.

use crate::graph::{Graph, Hop};
use crate::{Order, Shape};

/// The cycles with at most this order and shape.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Class {
    pub order: Order,
    pub shape: Shape,
}

/// A node, and whether an anti-dependency led to it. Only classes that forbid two in a row make that distinction.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Vertex(u32);

impl Class {
    pub(super) const WIDEST: Self = Self { order: Order::RealTime, shape: Shape::G2 };

    /// Returns all classes, each after those that it includes.
    pub(super) fn all() -> impl Iterator<Item = Self> {
        let shapes = [Shape::G0, Shape::G1c, Shape::Single, Shape::Nonadjacent, Shape::G2];
        [Order::Data, Order::Process, Order::RealTime]
            .into_iter()
            .flat_map(move |order| shapes.map(|shape| Self { order, shape }))
    }

    /// Returns the narrowest class of a cycle.
    pub(super) fn of(cycle: &[Hop], graph: &Graph) -> Self {
        let mut pairs = cycle.iter().zip(cycle.iter().cycle().skip(1));
        let shape = if pairs.any(|(hop, next)| hop.is_anti() && next.is_anti()) {
            Shape::G2
        } else if cycle.iter().filter(|hop| hop.is_anti()).count() > 1 {
            Shape::Nonadjacent
        } else {
            cycle.iter().map(|&hop| graph.shape(hop)).fold(Shape::G0, Shape::max)
        };
        Self { order: cycle.iter().map(|hop| hop.cause.order()).fold(Order::Data, Order::max), shape }
    }

    pub(super) fn includes(self, other: Self) -> bool {
        other.order <= self.order && other.shape <= self.shape
    }

    pub(super) fn vertex(self, node: u32, is_after_anti: bool) -> Vertex {
        Vertex(2 * node + u32::from(is_after_anti && self.shape != Shape::G2))
    }

    /// Returns where an edge of [`Graph::edge`] leads, unless the class has no cycle that takes it from there.
    pub(super) fn follow(self, graph: &Graph, from: Vertex, (to, hop): (u32, Option<Hop>)) -> Option<Vertex> {
        let Some(hop) = hop else { return Some(self.vertex(to, from.is_after_anti())) };
        let is_allowed = self.includes(Self { order: hop.cause.order(), shape: graph.shape(hop) });
        (is_allowed && !(hop.is_anti() && from.is_after_anti())).then(|| self.vertex(to, hop.is_anti()))
    }
}

impl Vertex {
    /// Returns the number of indices.
    pub(super) fn count(graph: &Graph) -> usize {
        2 * graph.node_count()
    }

    pub(super) fn index(self) -> usize {
        self.0 as usize
    }

    pub(super) fn node(self) -> u32 {
        self.0 / 2
    }

    fn is_after_anti(self) -> bool {
        self.0 % 2 == 1
    }
}
