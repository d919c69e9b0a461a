//! Tests PBFT's properties on constructed states that no run reaches.

use crate::support::{observe, protocol_with};
use playground_byzantine::pbft::machine::{Call, Machine};
use playground_byzantine::pbft::state::{Disk, ReplicaDisk};
use playground_byzantine::pbft::{Ghost, Pbft};
use playground_core::id::NodeId;
use playground_core::protocol::{Cell, Nodes};

/// Returns three crashed replicas. Replica `i` has a snapshot at sequence number 8 in which key 0 holds `values[i]`.
fn with_states(values: [u32; 3]) -> Nodes<Pbft> {
    let disk = |value: u32| {
        let mut machine = Machine::default();
        machine.apply(0, 1, Call::Put { key: 0, value });
        let disk = ReplicaDisk { snapshots: vec![(8, machine)], executed: 8, ..ReplicaDisk::default() };
        Cell::Down(Disk::Replica(Box::new(disk)))
    };
    Nodes::unnamed(values.map(disk).to_vec())
}

/// Correct replicas reach different states from the same requests, as they would with a nondeterministic state machine.
#[test]
fn a_state_that_differs_at_a_checkpoint_is_seen() {
    let pbft = protocol_with::<Pbft>(&[]);
    let mut nodes = with_states([5, 5, 6]);
    let mut ghost = Ghost::default();
    assert_eq!(observe(&pbft, &mut ghost, &nodes, NodeId(0)), [""; 0]);
    assert_eq!(observe(&pbft, &mut ghost, &nodes, NodeId(1)), [""; 0]);
    let wanted = ["same-state: n3 and n1 have different states after sequence number 8"];
    assert_eq!(observe(&pbft, &mut ghost.clone(), &nodes, NodeId(2)), wanted);
    // Once n1 and n2 are known to lie, nobody correct differs from n3.
    nodes.set_byzantine(vec![NodeId(0), NodeId(1)]);
    assert_eq!(observe(&pbft, &mut ghost, &nodes, NodeId(2)), [""; 0]);
}
