//! Clauses of properties that no twin breaks: each fails once a node's state is corrupted.

use super::assert_adding_twice_is_caught;
use playground_byzantine::pbft::Pbft;
use playground_byzantine::pbft::machine::Call;
use playground_byzantine::pbft::state::Node;

#[test]
fn a_command_that_takes_effect_twice_is_not_linearizable() {
    let add_again = |node: &mut Node| {
        let Node::Replica(server) = node else { panic!("it is a server") };
        server.disk.machine.apply(4, 1, Call::Add { key: 0, by: 5 });
    };
    assert_adding_twice_is_caught::<Pbft>("", &["n1", "n2", "n3", "n4"], add_again);
}
