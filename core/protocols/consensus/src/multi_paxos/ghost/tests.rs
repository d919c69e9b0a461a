//! What the ghost can still tell of slots whose votes it has forgotten.

use super::*;
use playground_engine::toolkit::registers::Call;

const X: Command = Command::NoOp;
const Y: Command = Command::Client { client: NodeId(3), sequence: 1, call: Call::Put { key: 0, value: 1 } };

/// A ghost that has forgotten the votes of 44 of 300 slots, the first ten chosen at ballot 2 and the others at 4.
fn ghost() -> Ghost {
    let mut ghost = Ghost::default();
    for slot in 1..=300 {
        let ballot = Ballot(if slot <= 10 { 2 } else { 4 });
        let votes = [0, 1, 1].map(|server| ghost.remember_vote(2, NodeId(server), slot, ballot, X));
        assert_eq!(votes, [true, true, false], "the first, and the one that makes a majority");
        ghost.settle();
    }
    ghost
}

#[test]
fn a_rival_is_seen_in_a_slot_whose_votes_are_forgotten() {
    let mut ghost = ghost();
    assert_eq!((ghost.recent.len(), ghost.chosen.last_index()), (RECENT_MAX, 300));
    assert_eq!(*ghost.settled, [(1, Ballot(2)), (11, Ballot(4))]);
    assert_eq!([44, 45].map(|slot| ghost.is_settled(slot)), [true, false]);
    for (slot, ballot, strayed) in [(10, 2, None), (10, 3, Some(2)), (11, 3, None), (44, 5, Some(4))] {
        ghost.news = News::default();
        ghost.note_rival(slot, Ballot(ballot), false);
        assert_eq!(ghost.news.strayed, strayed.map(|first| (slot, Ballot(ballot), Ballot(first))));
        assert_eq!(ghost.news.split, None);
    }
    ghost.note_rival(7, Ballot(1), true);
    assert_eq!(ghost.news.split, Some(7), "a second command is chosen, at whichever ballot");
}

#[test]
fn what_was_chosen_is_told_by_its_ballot_and_later_by_its_words() {
    let mut ghost = ghost();
    ghost.remember_vote(2, NodeId(2), 300, Ballot(3), Y);
    assert!(ghost.was_chosen(2, 300, Ballot(4), "no-op"));
    assert!(!ghost.was_chosen(2, 300, Ballot(3), "no-op"), "another ballot, another command");
    assert!(ghost.was_chosen(2, 44, Ballot(9), "no-op") && !ghost.was_chosen(2, 44, Ballot(9), "x ← 1"));
    assert!(!ghost.was_chosen(2, 301, Ballot(4), "no-op"), "nothing is chosen there");
    ghost.remember_vote(2, NodeId(1), 300, Ballot(3), Y);
    assert!(ghost.was_chosen(2, 300, Ballot(3), "no-op"), "a rival, by a majority of its own");
}
