//! Computes the sides of a partition: the groups of nodes that can still communicate.
//!
//! Two servers are disconnected if both directions between them are cut, and the sides are the connected components. A client
//! belongs to the one side that it reaches. If it reaches several it has no side, and if it reaches none it is a side of its own.

use super::roster::Spot;
use playground_engine::id::NodeId;
use playground_engine::view::{Frame, MemberKind};

/// Which directed links are cut, and the side of each node.
#[derive(Debug, Clone, PartialEq, Default)]
pub(crate) struct Sides {
    /// The side of each node; the first server's is 0. It is `None` for a client that reaches several sides, and for all clients
    /// if there is no partition.
    pub of: Vec<Option<usize>>,
    /// Whether the servers form more than one side.
    pub is_partitioned: bool,
    count: usize,
    is_cut: Vec<bool>,
}

impl Sides {
    /// Computes the sides of a frame.
    pub(crate) fn of(frame: &Frame) -> Self {
        let is_server = frame.nodes.iter().map(|node| node.kind == MemberKind::Server).collect();
        Self::new(is_server, frame.cuts.iter().map(|cut| (cut.from, cut.to)))
    }

    pub(crate) fn new(is_server: Vec<bool>, links: impl Iterator<Item = (NodeId, NodeId)>) -> Self {
        let count = is_server.len();
        let mut sides =
            Self { of: vec![None; count], count, is_cut: vec![false; count * count], is_partitioned: false };
        for (from, to) in links {
            if let Some(is_cut) = sides.is_cut.get_mut(from.index() * count + to.index()) {
                *is_cut = true;
            }
        }
        let mut next = 0;
        for start in (0..count).filter(|index| is_server[*index]) {
            if sides.of[start].is_some() {
                continue;
            }
            sides.of[start] = Some(next);
            let mut open = vec![start];
            while let Some(index) = open.pop() {
                for other in (0..count).filter(|other| is_server[*other]) {
                    if sides.of[other].is_none() && !sides.are_disconnected(index, other) {
                        sides.of[other] = Some(next);
                        open.push(other);
                    }
                }
            }
            next += 1;
        }
        sides.is_partitioned = next > 1;
        if sides.is_partitioned {
            let servers: Vec<(usize, Option<usize>)> =
                (0..count).filter(|index| is_server[*index]).map(|index| (index, sides.of[index])).collect();
            for client in (0..count).filter(|index| !is_server[*index]) {
                let mut reached = servers
                    .iter()
                    .filter(|(server, _)| !sides.are_disconnected(client, *server))
                    .map(|(_, side)| *side);
                sides.of[client] = match reached.next() {
                    None => Some(next + client),
                    Some(first) => first.filter(|_| reached.all(|side| side == first)),
                };
            }
        }
        sides
    }

    fn are_disconnected(&self, a: usize, b: usize) -> bool {
        self.is_cut[a * self.count + b] && self.is_cut[b * self.count + a]
    }

    /// Returns whether the link from one node to another is cut.
    pub(crate) fn has_cut(&self, from: NodeId, to: NodeId) -> bool {
        self.is_cut.get(from.index() * self.count + to.index()).is_some_and(|is_cut| *is_cut)
    }

    /// Returns the side of a node.
    pub(crate) fn side(&self, id: NodeId) -> Option<usize> {
        self.of.get(id.index()).copied().flatten()
    }

    /// Returns whether two nodes are on different sides of a partition.
    pub(crate) fn parts(&self, a: NodeId, b: NodeId) -> bool {
        matches!((self.side(a), self.side(b)), (Some(a), Some(b)) if a != b)
    }

    /// Returns the nodes of a side.
    pub(crate) fn members(&self, side: usize) -> Vec<NodeId> {
        (0..self.of.len()).filter(|index| self.of[*index] == Some(side)).map(NodeId::at).collect()
    }

    /// Pairs each node's position with its side of the partition. Omits clients that reach several sides.
    pub(super) fn with_spots(&self, spots: &[Spot]) -> Vec<(Spot, usize)> {
        spots.iter().zip(&self.of).filter_map(|(spot, side)| Some((*spot, (*side)?))).collect()
    }

    /// Returns the node indices of the clients that can reach more than one side of a network partition.
    pub(crate) fn bridging_clients(&self) -> impl Iterator<Item = usize> {
        (0..self.count).filter(|index| self.is_partitioned && self.of[*index].is_none())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns the sides of a cluster of servers followed by clients, with `pairs` cut in both directions.
    fn sides(servers: usize, clients: usize, pairs: &[(u16, u16)]) -> Sides {
        let links = pairs.iter().flat_map(|(a, b)| [(NodeId(*a), NodeId(*b)), (NodeId(*b), NodeId(*a))]);
        Sides::new((0..servers + clients).map(|index| index < servers).collect(), links)
    }

    #[test]
    fn two_servers_cut_off_from_three_form_a_side() {
        let partitioned = sides(5, 0, &[(0, 2), (0, 3), (0, 4), (1, 2), (1, 3), (1, 4)]);
        assert_eq!(partitioned.of, [0, 0, 1, 1, 1].map(Some));
        assert_eq!(partitioned.members(0), [NodeId(0), NodeId(1)]);
    }

    #[test]
    fn a_node_that_reaches_both_sides_joins_them() {
        let whole = sides(3, 1, &[(0, 2)]);
        assert_eq!((whole.is_partitioned, whole.of), (false, vec![Some(0), Some(0), Some(0), None]));
    }

    #[test]
    fn a_client_belongs_to_the_one_side_it_reaches() {
        // The first client reaches only n1, the second both servers, the third neither.
        let partitioned = sides(2, 3, &[(0, 1), (2, 1), (4, 0), (4, 1)]);
        assert_eq!(partitioned.of, [Some(0), Some(1), Some(0), None, Some(6)]);
        assert_eq!(Vec::from_iter(partitioned.bridging_clients()), [3]);
    }

    #[test]
    fn a_cut_in_one_direction_makes_no_sides() {
        let one_way = Sides::new(vec![true; 2], [(NodeId(0), NodeId(1))].into_iter());
        assert!(!one_way.is_partitioned && one_way.has_cut(NodeId(0), NodeId(1)));
    }
}
