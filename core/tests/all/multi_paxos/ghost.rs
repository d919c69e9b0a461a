//! Tests the properties on old slots, whose votes the ghost (the checker's own state) has discarded.

use crate::support::{observe, protocol_with};
use playground_consensus::multi_paxos::machine::Call;
use playground_consensus::multi_paxos::message::Command;
use playground_consensus::multi_paxos::state::{Ballot, Disk, ServerDisk, Slot};
use playground_consensus::multi_paxos::{Ghost, MultiPaxos};
use playground_core::id::NodeId;
use playground_core::protocol::{Cell, Nodes};

const RIVAL: Command =
    Command::Client { client: NodeId(3), sequence: 1, call: Call::Put { key: 0, value: 1 } };

/// The disks of three servers, and the ghost that observes them.
#[derive(Clone, Default)]
struct Cluster {
    disks: [ServerDisk; 3],
    ghost: Ghost,
}

impl Cluster {
    /// Creates a cluster that has chosen a no-op in 300 slots: the first ten at ballot 2, the rest at ballot 4.
    /// By then, the ghost has discarded the votes of 44 slots.
    fn after_300_slots() -> Self {
        let mut cluster = Self::default();
        for slot in 1..=300 {
            let ballot = if slot <= 10 { 2 } else { 4 };
            for (server, is_chosen) in [(0, false), (0, false), (1, true)] {
                assert_eq!(cluster.accept(server, slot, ballot, Command::NoOp), [""; 0]);
                assert_eq!(cluster.was_chosen(slot, ballot, "no-op"), is_chosen, "slot {slot}");
            }
        }
        cluster
    }

    /// Makes `server` accept `command` for `slot` at `ballot`, and returns the properties that are then violated.
    fn accept(&mut self, server: usize, slot: Slot, ballot: u64, command: Command) -> Vec<String> {
        self.disks[server].accept(slot, Ballot(ballot), command);
        let nodes = Nodes::unnamed(self.disks.clone().map(|disk| Cell::Down(Disk::Server(disk))).into());
        observe(&protocol_with::<MultiPaxos>(&[("n", 3)]), &mut self.ghost, &nodes, NodeId::at(server))
    }

    fn was_chosen(&self, slot: Slot, ballot: u64, words: &str) -> bool {
        self.ghost.was_chosen(2, slot, Ballot(ballot), words)
    }
}

#[test]
fn a_rival_is_seen_in_a_slot_whose_votes_are_forgotten() {
    let mut cluster = Cluster::after_300_slots();
    let ballots = format!("{:?}", [(1, Ballot(2)), (11, Ballot(4))]);
    assert!(
        format!("{:?}", cluster.ghost).contains(&ballots),
        "consecutive slots of one ballot share an entry"
    );
    for (slot, ballot, chosen_at) in [(10, 2, None), (10, 3, Some(2)), (11, 3, None), (44, 5, Some(4))] {
        let expected = chosen_at.map(|first| {
            format!("chosen-stays: a value is chosen in slot {slot} at ballot {first}, and another is accepted there at ballot {ballot}")
        });
        assert_eq!(cluster.clone().accept(2, slot, ballot, RIVAL), expected.as_slice());
    }
    cluster.accept(2, 7, 1, RIVAL);
    assert_eq!(
        cluster.accept(1, 7, 1, RIVAL),
        ["agreement: with n2's acceptance a second value is chosen in slot 7"]
    );
}

#[test]
fn what_was_chosen_is_told_by_its_ballot_and_later_by_its_words() {
    let mut cluster = Cluster::after_300_slots();
    cluster.accept(2, 300, 3, RIVAL);
    assert!(cluster.was_chosen(300, 4, "no-op"));
    assert!(!cluster.was_chosen(300, 3, "no-op"), "another ballot, another command");
    assert!(cluster.was_chosen(44, 9, "no-op") && !cluster.was_chosen(44, 9, "x ← 1"));
    assert!(!cluster.was_chosen(45, 9, "no-op"), "the votes of the last 256 slots are kept");
    assert!(!cluster.was_chosen(301, 4, "no-op"), "nothing is chosen there");
    cluster.accept(1, 300, 3, RIVAL);
    assert!(cluster.was_chosen(300, 3, "no-op"), "a rival, by a majority of its own");
}
