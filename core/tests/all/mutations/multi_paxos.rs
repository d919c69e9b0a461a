//! Clauses of properties that no twin breaks: each fails once a node's state is corrupted.

use super::assert_adding_twice_is_caught;
use playground_consensus::multi_paxos::MultiPaxos;
use playground_consensus::multi_paxos::machine::Call;
use playground_consensus::multi_paxos::state::Node;
use playground_engine::mutation::Mutant;

#[test]
fn a_command_that_takes_effect_twice_is_not_linearizable() {
    let add_again = |node: &mut Node| {
        let Node::Server(server) = node else { panic!("it is a server") };
        server.machine.apply(4, 1, Call::Add { key: 0, by: 5 });
    };
    assert_adding_twice_is_caught::<MultiPaxos>("until there is a leader", &["n1", "n2", "n3"], add_again);
}

#[test]
fn a_slot_in_which_nothing_is_chosen_must_not_be_learned() {
    let mutant = Mutant::<MultiPaxos>::after("until there is a leader").mutate("n2", |node| {
        let Node::Server(server) = node else { panic!("it is a server") };
        server.chosen = 1;
    });
    assert_eq!(
        mutant.broken(),
        ["learned-is-chosen: n2 has learned “nothing” in slot 1, but nothing is chosen there"]
    );
}

#[test]
fn a_slot_beyond_a_gap_must_not_be_learned_unless_it_is_chosen() {
    let mutant = Mutant::<MultiPaxos>::after("until there is a leader").mutate("n2", |node| {
        let Node::Server(server) = node else { panic!("it is a server") };
        server.beyond_gap.insert(2);
    });
    assert_eq!(
        mutant.broken(),
        ["learned-is-chosen: n2 has learned “nothing” in slot 2, but nothing is chosen there"]
    );
}
