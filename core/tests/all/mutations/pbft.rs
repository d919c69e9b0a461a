//! Clauses of properties that no twin breaks: each fails once a node's state is corrupted.

use playground_core::protocols::pbft::Pbft;
use playground_core::protocols::pbft::machine::Call;
use playground_core::protocols::pbft::state::Node;
use playground_engine::mutation::Mutant;

#[test]
fn a_command_that_takes_effect_twice_is_not_linearizable() {
    let add_again = |node: &mut Node| {
        let Node::Replica(server) = node else { panic!("it is a server") };
        // The command is applied under another client's id, so that it is not discarded as a duplicate.
        server.disk.machine.apply(4, 1, Call::Add { key: 0, by: 5 });
    };
    let mutant = Mutant::<Pbft>::after("c1 adds x by 5\nuntil committed everywhere");
    let mutant =
        ["n1", "n2", "n3", "n4"].into_iter().fold(mutant, |mutant, name| mutant.mutate(name, add_again));
    assert_eq!(
        mutant.then("c1 adds x by 1\nuntil c1 is answered").broken(),
        [
            "linearizable-history: c1 is answered “11” to “x + 1”: in whatever order, one machine would have answered 6"
        ]
    );
}
