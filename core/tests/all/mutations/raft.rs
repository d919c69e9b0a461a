//! Clauses of properties that no twin breaks: each fails once a node's state is corrupted.

use super::assert_adding_twice_is_caught;
use playground_consensus::raft::Raft;
use playground_consensus::raft::machine::Call;
use playground_consensus::raft::state::Node;
use playground_core::toolkit::log::Log;
use playground_engine::mutation::Mutant;

#[test]
fn a_command_that_takes_effect_twice_is_not_linearizable() {
    let add_again = |node: &mut Node| {
        let Node::Server(server) = node else { panic!("it is a server") };
        server.machine.apply(4, 1, Call::Add { key: 0, by: 5 });
    };
    assert_adding_twice_is_caught::<Raft>(
        "with n 3\nuntil there is a leader",
        &["n1", "n2", "n3"],
        add_again,
    );
}

#[test]
fn a_snapshot_of_other_entries_than_the_applied_ones_is_caught() {
    let run = "with n 3\nfire n1 election timeout\nuntil entry 1 committed everywhere\ncut n3 | others\nc1 puts x 1\nuntil c1 is answered";
    let mutant = Mutant::<Raft>::after(run).mutate("n3", |node| {
        let Node::Server(server) = node else { panic!("it is a server") };
        (server.disk.log, server.commit_index, server.last_applied) = (Log::after(2, 7), 2, 2);
    });
    assert_eq!(
        mutant.broken(),
        ["state-machine-safety: n3 installs a snapshot up to 2 of entries that were not all applied before"]
    );
}
