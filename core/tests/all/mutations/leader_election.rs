//! A corrupted state breaks a property, with the exact witness.

use playground_coordination::leader_election::state::Part;
use playground_coordination::leader_election::{LeaderElection, State};
use playground_engine::mutation::Mutant;

#[test]
fn a_node_that_leads_unelected_breaks_one_leader_in_bully_and_ring() {
    for algorithm in ["bully", "ring"] {
        let run = format!("with algorithm {algorithm}, numbers rising\nuntil n3 is leader\nrun 100 ms");
        let mutant = Mutant::<LeaderElection>::after(&run).mutate("n1", |state| {
            let State::Node(node) = state else { unreachable!() };
            node.part = Part::Leads;
        });
        assert_eq!(mutant.broken(), ["one-leader: n1, n3 lead at the same time"], "{algorithm}");
    }
}
