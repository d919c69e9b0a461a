//! Strongly connected components, by Tarjan's algorithm without recursion.

use super::class::{Class, Vertex};
use crate::graph::Graph;

/// The number of a vertex that has not been visited.
const NEW: u32 = 0;
/// The number of a vertex whose component is complete.
const DONE: u32 = u32::MAX;

/// The components of a class's graph that have a cycle.
pub(super) struct Components {
    /// The vertices of each one's transactions, in ascending order.
    pub members: Vec<Vec<Vertex>>,
    by_vertex: Vec<Option<u32>>,
}

/// A vertex on the path of the depth-first search.
struct Visit {
    vertex: Vertex,
    next_edge: usize,
    /// The lowest number that it is known to reach.
    low: u32,
}

impl Components {
    /// Finds the components among the nodes that are candidates.
    pub(super) fn find(graph: &Graph, class: Class, is_candidate: impl Fn(u32) -> bool) -> Self {
        let mut components = Self { members: vec![], by_vertex: vec![None; Vertex::count(graph)] };
        // An open vertex's number is its position in `open`, from 1.
        let mut numbers = vec![NEW; Vertex::count(graph)];
        let (mut open, mut path) = (vec![], vec![]);
        for root in (0..graph.node_count() as u32).filter(|&node| is_candidate(node)) {
            let mut entering = Some(class.vertex(root, false)).filter(|root| numbers[root.index()] == NEW);
            loop {
                if let Some(vertex) = entering.take() {
                    open.push(vertex);
                    numbers[vertex.index()] = open.len() as u32;
                    path.push(Visit { vertex, next_edge: 0, low: open.len() as u32 });
                }
                let Some(visit) = path.last_mut() else { break };
                if let Some(edge) = graph.edge(visit.vertex.node(), visit.next_edge) {
                    visit.next_edge += 1;
                    match class.follow(graph, visit.vertex, edge).filter(|next| is_candidate(next.node())) {
                        Some(next) if numbers[next.index()] == NEW => entering = Some(next),
                        Some(next) => visit.low = visit.low.min(numbers[next.index()]),
                        None => {}
                    }
                    continue;
                }
                let (vertex, low) = (visit.vertex, visit.low);
                path.pop();
                if low == numbers[vertex.index()] {
                    components.add(graph, &open[low as usize - 1..]);
                    open.drain(low as usize - 1..).for_each(|member| numbers[member.index()] = DONE);
                } else if let Some(parent) = path.last_mut() {
                    parent.low = parent.low.min(low);
                }
            }
        }
        components
    }

    /// Returns the index of a vertex's component, if it is on a cycle.
    pub(super) fn of(&self, vertex: Vertex) -> Option<usize> {
        self.by_vertex[vertex.index()].map(|index| index as usize)
    }

    fn add(&mut self, graph: &Graph, vertices: &[Vertex]) {
        if vertices.len() > 1 {
            vertices
                .iter()
                .for_each(|vertex| self.by_vertex[vertex.index()] = Some(self.members.len() as u32));
            let mut members: Vec<_> =
                vertices.iter().copied().filter(|own| graph.is_transaction(own.node())).collect();
            members.sort_unstable();
            self.members.push(members);
        }
    }
}
