//! The property of a leader, checked after every step against all clocks.
//!
//! A leader leads while its own clock has advanced by less than *lease − margin* since its request. The store grants the lease to
//! no other node until its own clock has advanced by *lease*. So there are two leaders only if a leader's clock has advanced by
//! less than *(lease − margin) / lease* times as much as the store's: the leader's clock ran too slow, or one of the two clocks
//! jumped.

use super::meta::{Algorithm, LeaderElection};
use super::state::{Given, Lease, Node, Part};
use super::{Disk, State};
use playground_engine::prelude::*;
use playground_engine::toolkit::shown::Shown;

type Nodes = playground_engine::protocol::Nodes<LeaderElection>;

properties! { LeaderElection;
    // The property that the model checker cannot prove. It needs time: a node counts as leader until its own clock ends the lease.
    #[unprovable]
    "one-leader" = "At most one node leads at a time. A node with a lease counts as leader until that lease has expired by its own clock (Gray and Cheriton 1989 §5; Garcia-Molina 1982).",
        |own, _, nodes, _| several_leaders(own, nodes).map_or(Ok(()), Err);
    goal "somebody-leads" = "Once faults have ended, one node leads.",
        within 30 * S, |own, nodes| acting(own, nodes).count() == 1;
}

/// Returns the running nodes that believe that they are the leader.
pub(super) fn leading(nodes: &Nodes) -> impl Iterator<Item = (NodeId, &Node)> {
    nodes.up().filter_map(|(id, state)| match state {
        State::Node(node) if node.part == Part::Leads => Some((id, node)),
        _ => None,
    })
}

/// Returns the nodes that would act as leader. This excludes a paused leader whose lease has expired by its own clock.
pub(super) fn acting<'a>(protocol: &'a LeaderElection, nodes: &'a Nodes) -> impl Iterator<Item = NodeId> {
    let moment = Moment::last(protocol, nodes);
    let is_over =
        move |id, lease: Lease| moment.as_ref().is_some_and(|moment| moment.since(id, lease.until) >= 0);
    leading(nodes)
        .filter(move |(id, node)| !node.lease.is_some_and(|lease| is_over(*id, lease)))
        .map(|(id, _)| id)
}

/// Names the leaders if there is more than one.
pub(super) fn several_leaders(protocol: &LeaderElection, nodes: &Nodes) -> Option<String> {
    acting(protocol, nodes).nth(1)?;
    Some(format!("{} lead at the same time", nodes.say(acting(protocol, nodes).collect::<Vec<_>>())))
}

/// The store's lease, in memory or on its disk.
pub(super) fn given(protocol: &LeaderElection, nodes: &Nodes) -> Option<Given> {
    match nodes.cell(protocol.store()) {
        Cell::Up(State::Store(store)) => store.lease,
        Cell::Down(Disk::Store(lease)) => *lease,
        _ => None,
    }
}

/// The history that the assumption `bounded-drift` needs.
#[derive(Debug, Clone, Default, Hash)]
pub struct Ghost {
    /// For each node, the request time of the last lease during which the drift bound was violated, if any.
    beyond_bound: Vec<Option<LocalTime>>,
    /// The store's lease after its last step.
    given: Shown<Option<Given>>,
    /// For each node the latest end of a lease that has expired at the store. It stays expired if the store's clock is set back.
    expired: Shown<Vec<Option<LocalTime>>>,
}

impl Ghost {
    pub(super) fn observe(&mut self, protocol: &LeaderElection, nodes: &Nodes) {
        let Some(moment) = Moment::last(protocol, nodes) else { return };
        self.beyond_bound.resize(protocol.nodes, None);
        self.expired.0.resize(protocol.nodes, None);
        let present = given(protocol, nodes);
        let before = std::mem::replace(&mut self.given.0, present).filter(|old| Some(*old) != present);
        if let Some(old) = before.filter(|old| moment.since(protocol.store(), old.until) >= 0) {
            let expired = &mut self.expired.0[old.node.index()];
            *expired = Some(old.until).max(*expired);
        }
        for (id, node) in leading(nodes) {
            let Some(lease) = node.lease else { continue };
            let [own_us, store_us] = self.passed_us(&moment, id, lease);
            if own_us.saturating_mul(protocol.lease_us) < store_us.saturating_mul(protocol.acts_us()) {
                self.beyond_bound[id.index()] = Some(lease.asked);
            }
        }
    }

    /// Like [`Moment::passed_us`], but a lease that has expired at the store has passed there in full.
    fn passed_us(&self, moment: &Moment<'_>, id: NodeId, lease: Lease) -> [u64; 2] {
        let [own_us, store_us] = moment.passed_us(id, lease);
        let has_expired = self.expired.0[id.index()] >= Some(lease.given_until)
            && self.given.0.is_none_or(|given| given.node != id);
        [own_us, if has_expired { store_us.max(moment.protocol.lease_us) } else { store_us }]
    }

    /// Returns a leader whose clock has violated the drift bound, with the elapsed lease time by its clock and by the store's, in
    /// microseconds.
    pub(super) fn slow_leader(&self, protocol: &LeaderElection, nodes: &Nodes) -> Option<(NodeId, [u64; 2])> {
        leading(nodes).find_map(|(id, node)| {
            let lease = node.lease.filter(|lease| self.beyond_bound[id.index()] == Some(lease.asked))?;
            Some((id, self.passed_us(&Moment::last(protocol, nodes)?, id, lease)))
        })
    }
}

/// A moment of a run with leases, at which every clock can be read.
pub(super) struct Moment<'a> {
    protocol: &'a LeaderElection,
    nodes: &'a Nodes,
    /// True time, in microseconds.
    now_us: i64,
}

impl<'a> Moment<'a> {
    /// Returns the moment of the last step; `None` for bully and ring. The model checker has no time, so there the moment is the
    /// latest at which a node read its clock.
    pub(super) fn last(protocol: &'a LeaderElection, nodes: &'a Nodes) -> Option<Self> {
        if protocol.algorithm != Algorithm::Lease {
            return None;
        }
        let read_at = |(id, state): (NodeId, &State)| {
            let shown = match state {
                State::Node(node) => node.now,
                State::Store(store) => store.now,
            };
            shown.0.cast_signed() - nodes.clock_error_us(id)
        };
        let now_us =
            nodes.now().map(|now| now.us().cast_signed()).or_else(|| nodes.up().map(read_at).max())?;
        Some(Self { protocol, nodes, now_us })
    }

    /// How much of a lease has passed by its holder's clock, and by that of the store. Microseconds.
    pub(super) fn passed_us(&self, id: NodeId, lease: Lease) -> [u64; 2] {
        let store_us =
            self.since(self.protocol.store(), lease.given_until) + self.protocol.lease_us.cast_signed();
        [self.since(id, lease.asked), store_us].map(|us| us.max(0).cast_unsigned())
    }

    /// Returns the time since `earlier` by node `id`'s clock, in microseconds; negative if `earlier` is still ahead. A clock never
    /// shows less than 0.
    fn since(&self, id: NodeId, earlier: LocalTime) -> i64 {
        (self.now_us + self.nodes.clock_error_us(id)).max(0) - earlier.0.cast_signed()
    }
}
