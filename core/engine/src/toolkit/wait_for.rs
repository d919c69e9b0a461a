//! Wait-for graphs and deadlock detection.

use crate::base::id::NodeId;
use crate::base::member::Member;
use crate::base::value::Say;
use crate::view::{GraphForm, GraphView, Kept, Panel, Thing, Tint};
/// Returns the shortest cycle through `start`, beginning with `start`, or `None` if there is none. Each element waits for the next,
/// and the last for `start`. Ties are broken by the order of `edges`.
///
/// Each edge is `(waiter, holder)`. The running time is proportional to edges times waiters.
pub fn circle<T: Copy + Eq>(edges: &[(T, T)], start: T) -> Option<Vec<T>> {
    // Breadth-first search. Each entry holds a waiter and the index of its predecessor.
    let mut found: Vec<(T, usize)> = vec![(start, 0)];
    let mut at = 0;
    while let Some((waiter, _)) = found.get(at).copied() {
        for (_, holder) in edges.iter().filter(|(who, _)| *who == waiter) {
            if *holder == start {
                let mut cycle = vec![waiter];
                let mut back = at;
                while back != 0 {
                    back = found[back].1;
                    cycle.push(found[back].0);
                }
                cycle.reverse();
                return Some(cycle);
            }
            if !found.iter().any(|(known, _)| known == holder) {
                found.push((*holder, at));
            }
        }
        at += 1;
    }
    None
}

/// Returns a panel that shows a wait-for graph with edges `(waiter, holder)`, or `None` if there are no edges.
pub fn graph(edges: &[(NodeId, NodeId)], roster: &[Member]) -> Option<Panel> {
    let is_in = |id: &NodeId| edges.iter().any(|(from, to)| from == id || to == id);
    let nodes: Vec<NodeId> = (0..roster.len()).map(NodeId::at).filter(is_in).collect();
    let place = |id: &NodeId| nodes.partition_point(|other| other < id) as u16;
    let thing = |id: &NodeId| Thing { text: id.say(roster), detail: String::new(), tint: Tint::Plain };
    let graph = GraphView {
        title: "Who waits for whom",
        kept: Kept::Volatile,
        form: GraphForm::Ring,
        things: nodes.iter().map(thing).collect(),
        joins: edges.iter().map(|(from, to)| (place(from), place(to))).collect(),
        key: &[],
    };
    (!edges.is_empty()).then_some(Panel::Graph(graph))
}

#[cfg(test)]
mod tests {
    use super::circle;

    #[test]
    fn a_cycle_is_found_only_from_its_members() {
        // d waits for a, which is in the cycle a, b, c.
        let edges = [('d', 'a'), ('a', 'b'), ('b', 'c'), ('c', 'a'), ('c', 'e')];
        assert_eq!(circle(&edges, 'a'), Some(vec!['a', 'b', 'c']));
        assert_eq!(circle(&edges, 'c'), Some(vec!['c', 'a', 'b']));
        assert_eq!(circle(&edges, 'd'), None);
        assert_eq!(circle(&edges, 'e'), None);
    }

    #[test]
    fn the_shortest_cycle_is_returned_and_a_self_loop_is_a_cycle() {
        assert_eq!(circle(&[(1, 2), (2, 3), (3, 1), (2, 1)], 1), Some(vec![1, 2]));
        assert_eq!(circle(&[(7, 7)], 7), Some(vec![7]));
        assert_eq!(circle(&[], 7), None);
    }
}
