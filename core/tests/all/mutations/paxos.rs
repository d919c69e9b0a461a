//! Clauses of properties that no twin breaks: each fails once a node's state is corrupted.

use playground_consensus::paxos::message::Word;
use playground_consensus::paxos::{Agent, Paxos};
use playground_engine::mutation::Mutant;

#[test]
fn a_proposer_must_not_take_a_value_for_chosen_that_is_not() {
    let run = "with propose-within-ms 0\np1 proposes apple\nuntil learned of l1 is not nothing";
    let mutant = Mutant::<Paxos>::after(run).mutate("p2", |agent| {
        let Agent::Proposer(proposer) = agent else { panic!("it is a proposer") };
        proposer.chosen = Some(Word::Banana);
    });
    assert_eq!(mutant.broken(), ["learned-is-chosen: p2 has learned banana, which is not chosen"]);
}
