//! What the ghost sees of states that no run reaches.

use super::super::machine::Call;
use super::super::properties::PROPERTIES;
use super::super::state::Disk;
use super::*;
use playground_engine::param::Params;
use playground_engine::protocol::{Cell, Protocol};

/// Replicas that have executed nothing they remember, and have a state after each 8 requests.
fn with_states(values: [u32; 3]) -> Nodes<Pbft> {
    let disk = |value: u32| {
        let mut machine = Machine::default();
        machine.apply(0, 1, Call::Put { key: 0, value });
        let disk = ReplicaDisk { snapshots: vec![(8, machine)], executed: 8, ..ReplicaDisk::default() };
        Cell::Down(Disk::Replica(Box::new(disk)))
    };
    Nodes::unnamed(values.map(disk).to_vec())
}

fn broken(ghost: &mut Ghost, pbft: &Pbft, nodes: &Nodes<Pbft>, actor: u16) -> Vec<String> {
    let actor = NodeId(actor);
    ghost.observe(pbft, nodes, actor);
    let verdict = |own: &playground_engine::protocol::Property<Pbft>| {
        (own.check)(pbft, ghost, nodes, actor).err().map(|said| format!("{}: {said}", own.id))
    };
    PROPERTIES.iter().filter_map(verdict).collect()
}

/// The same requests, and another state: a correct machine that is not deterministic.
#[test]
fn a_state_that_differs_at_a_checkpoint_is_seen() {
    let pbft = Pbft::open(&Params::defaults(Pbft::META.params));
    let mut nodes = with_states([5, 5, 6]);
    let mut ghost = Ghost::default();
    assert_eq!(broken(&mut ghost, &pbft, &nodes, 0), [""; 0]);
    assert_eq!(broken(&mut ghost, &pbft, &nodes, 1), [""; 0]);
    let wanted = ["same-state: n3 and n1 have different states after sequence number 8"];
    assert_eq!(broken(&mut ghost.clone(), &pbft, &nodes, 2), wanted);
    // Once n1 and n2 are known to lie, nobody correct differs from n3.
    nodes.set_byzantine(vec![NodeId(0), NodeId(1)]);
    assert_eq!(broken(&mut ghost, &pbft, &nodes, 2), [""; 0]);
}
