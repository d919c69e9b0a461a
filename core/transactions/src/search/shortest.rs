//! The shortest cycle through one transaction, by breadth-first search.

use super::class::{Class, Vertex};
use super::components::Components;
use crate::Shape;
use crate::graph::{Graph, Hop};
use std::collections::HashMap;

/// Searches the components of one class.
pub(super) struct Finder {
    pub class: Class,
    pub components: Components,
    /// The edges examined so far.
    pub work: usize,
    /// For each vertex, without and with the anti-dependency of a G-single, the last search that reached it.
    reached: Vec<[u32; 2]>,
    searches: u32,
}

/// A path from the start.
#[derive(Clone, Copy)]
struct Path {
    end: Vertex,
    length: usize,
    /// Whether it has the only anti-dependency of a G-single.
    is_anti_used: bool,
    /// Its last hop, and the index in the queue of the path before that.
    last: Option<(Hop, usize)>,
}

impl Finder {
    pub(super) fn new(graph: &Graph, class: Class, components: Components) -> Self {
        Self { class, components, work: 0, reached: vec![[0; 2]; Vertex::count(graph)], searches: 0 }
    }

    /// Returns a cycle of at most `length_max` hops, and no longer than any in which `start` is the latest transaction.
    ///
    /// Most edges lead forwards in time, so leaving out the later transactions ends most searches at once.
    pub(super) fn cycle(&mut self, graph: &Graph, start: Vertex, length_max: usize) -> Option<Vec<Hop>> {
        self.searches += 1;
        let mut queue = vec![Path { end: start, length: 0, is_anti_used: false, last: None }];
        let (mut head, mut expanding) = (0, vec![]);
        loop {
            expanding.push(*queue.get(head).filter(|path| path.length < length_max)?);
            // Hubs add no length, so they are expanded at once.
            while let Some(path) = expanding.pop() {
                for edge in (0..).map_while(|index| graph.edge(path.end.node(), index)) {
                    self.work += 1;
                    match self.extend(graph, path, head, edge) {
                        Some(next) if next.end == start => return Some(simple_cycle(hops(next, &queue))),
                        Some(next) if self.enter(graph, start, next) => {
                            let is_hub = !graph.is_transaction(next.end.node());
                            if is_hub { expanding.push(next) } else { queue.push(next) }
                        }
                        _ => {}
                    }
                }
            }
            head += 1;
        }
    }

    /// Returns the path with one more edge, if the class allows it.
    fn extend(&self, graph: &Graph, path: Path, head: usize, edge: (u32, Option<Hop>)) -> Option<Path> {
        let end = self.class.follow(graph, path.end, edge)?;
        let (_, Some(hop)) = edge else { return Some(Path { end, ..path }) };
        let uses_anti = hop.is_anti() && self.class.shape == Shape::Single;
        if uses_anti && path.is_anti_used {
            return None;
        }
        Some(Path {
            end,
            length: path.length + 1,
            is_anti_used: path.is_anti_used || uses_anti,
            last: Some((hop, head)),
        })
    }

    /// Marks the end of a path as reached. Returns whether it is new, and within the search.
    fn enter(&mut self, graph: &Graph, start: Vertex, path: Path) -> bool {
        let reached = &mut self.reached[path.end.index()][usize::from(path.is_anti_used)];
        graph.earliest(path.end.node()) <= start.node()
            && self.components.of(path.end) == self.components.of(start)
            && std::mem::replace(reached, self.searches) != self.searches
    }
}

fn hops(path: Path, queue: &[Path]) -> Vec<Hop> {
    let backwards = std::iter::successors(path.last, |&(_, before)| queue[before].last);
    let mut hops: Vec<Hop> = backwards.map(|(hop, _)| hop).collect();
    hops.reverse();
    hops
}

/// Shortens a closed walk until no transaction repeats. Of the two loops at a repetition, one has no new adjacent anti-dependencies.
fn simple_cycle(walk: Vec<Hop>) -> Vec<Hop> {
    let mut cycle: Vec<Hop> = vec![];
    let mut positions: HashMap<u32, usize> = HashMap::new();
    for hop in walk {
        if let Some(&position) = positions.get(&hop.from.transaction) {
            let inner = cycle.split_off(position);
            if !(inner[0].is_anti() && inner[inner.len() - 1].is_anti()) {
                return inner;
            }
            for removed in inner {
                positions.remove(&removed.from.transaction);
            }
        }
        positions.insert(hop.from.transaction, cycle.len());
        cycle.push(hop);
    }
    cycle
}
