//! The properties fail on states that no run reaches.

use crate::support::{observe, protocol_with};
use playground_consensus::paxos::message::{Ballot, Proposal, Word};
use playground_consensus::paxos::state::{AcceptorDisk, Phase, Proposer, Wish};
use playground_consensus::paxos::{Agent, Paxos};
use playground_core::id::{NodeId, OperationId};
use playground_core::protocol::{Cast, Cell, Nodes, Protocol, Role};
use playground_core::toolkit::role_set::RoleSet;

/// A test cluster of one proposer and three acceptors. Each method that changes a node returns the properties that are then violated.
struct Cluster {
    paxos: Paxos,
    ghost: <Paxos as Protocol>::Ghost,
    nodes: Nodes<Paxos>,
}

impl Cluster {
    fn new() -> Self {
        let roster = Cast::new([(Role::server("p"), 1), (Role::server("a"), 3)]).roster();
        let cells = roster.iter().map(|_| Cell::Down(Default::default())).collect();
        Self {
            paxos: protocol_with(&[("proposers", 1), ("learners", 0)]),
            ghost: Default::default(),
            nodes: Nodes::named(roster, cells),
        }
    }

    /// Makes the proposer propose `proposal`, and returns the violated properties. `wish` is the value that a client requested, if any.
    fn propose(&mut self, proposal: Proposal, wish: Option<Word>) -> Vec<String> {
        let wish = wish.map(|value| Wish { value, operation: OperationId(0) });
        let nobody = RoleSet::default();
        let phase =
            Phase::Proposing { proposal, accepted: nobody, refusals: nobody, prepared: Default::default() };
        let round = proposal.ballot.round;
        self.set(
            NodeId(0),
            Agent::Proposer(Proposer { round, heard: round, wish, phase, failures: 0, chosen: None }),
        )
    }

    fn accept(&mut self, acceptor: u16, proposal: Proposal) -> Vec<String> {
        let disk = AcceptorDisk { promised: Some(proposal.ballot), accepted: Some(proposal) };
        self.set(NodeId(acceptor), Agent::Acceptor(disk))
    }

    fn set(&mut self, node: NodeId, agent: Agent) -> Vec<String> {
        self.nodes.set_cell(node, Cell::Up(agent));
        observe(&self.paxos, &mut self.ghost, &self.nodes, node)
    }
}

fn proposal(round: u32, value: Word) -> Proposal {
    Proposal { ballot: Ballot { round, owner: Some(NodeId(0)) }, value }
}

#[test]
fn a_value_that_nobody_asked_for_must_not_be_chosen() {
    let apple = proposal(1, Word::Apple);
    let failure = &["only-proposed: apple is chosen in ballot 1.p1, but nobody proposed it"][..];
    for (wish, expected) in [(None, failure), (Some(Word::Banana), failure), (Some(Word::Apple), &[])] {
        let mut cluster = Cluster::new();
        assert_eq!(cluster.propose(apple, wish), [""; 0]);
        assert_eq!(cluster.accept(1, apple), [""; 0], "one acceptor is no majority");
        assert_eq!(cluster.accept(2, apple), expected, "{wish:?}");
        assert_eq!(cluster.accept(3, apple), expected, "{wish:?}");
    }
}

#[test]
fn a_value_is_seen_chosen_after_any_number_of_proposals() {
    const PROPOSALS_MAX: usize = 1_024;
    let (apple, banana) = (proposal(1, Word::Apple), proposal(2, Word::Banana));
    let mut cluster = Cluster::new();
    cluster.propose(apple, Some(Word::Apple));
    cluster.accept(1, apple);
    for round in 2..3 * PROPOSALS_MAX as u32 {
        cluster.propose(proposal(round, Word::Banana), Some(Word::Banana));
    }
    assert_eq!(cluster.ghost.proposals().len(), PROPOSALS_MAX);
    assert_eq!(
        cluster.accept(2, apple),
        [
            "chosen-value-stays: apple is chosen in ballot 1.p1, and banana is proposed in the higher ballot 3071.p1"
        ]
    );
    // A proposal that nobody had accepted was forgotten, and comes back.
    assert!(cluster.ghost.proposals().iter().all(|(proposal, _)| *proposal != banana));
    cluster.accept(3, banana);
    assert_eq!(
        cluster.accept(1, banana)[0],
        "one-value-chosen: apple is chosen in ballot 1.p1, and banana in ballot 2.p1"
    );
    assert_eq!(cluster.ghost.proposals().len(), PROPOSALS_MAX);
}
