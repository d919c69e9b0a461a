//! Random states of Paxos's acceptors. They come from a run of ballots with lost messages, so Paxos can reach them.

use super::{Dice, Level};
use crate::given::paxos::{Choice, read};
use std::collections::BTreeSet;

const VALUES: [&str; 3] = ["x", "y", "z"];
/// The number of majorities that a question asks about.
const ASKED_MAJORITIES: usize = 3;

#[derive(Clone, Copy, Default)]
struct Acceptor {
    promised: usize,
    accepted: Option<(usize, &'static str)>,
}

/// Returns the numbers of acceptors, of ballots and of different values.
const fn size(level: Level) -> (usize, usize, usize) {
    level.among([(3, 3, 2), (5, 4, 2), (7, 6, 3)])
}

pub(super) fn text(level: Level, dice: &mut Dice) -> String {
    // A value may have been chosen in two of three states, so that each of two values has that answer as often as neither.
    let may_be_chosen = dice.below(3) > 0;
    dice.until(|dice| {
        let acceptors = any_state(level, dice);
        let values = BTreeSet::from_iter(acceptors.iter().filter_map(|own| Some(own.accepted?.1)));
        if values.len() != size(level).2 || acceptors.iter().any(|own| own.promised == 0) {
            return None;
        }
        let row = |(number, own): (usize, &Acceptor)| {
            let accepted = own.accepted.map(|(ballot, value)| format!(", accepted ({ballot}, {value})"));
            format!("A{number}: promised {}{}\n", own.promised, accepted.unwrap_or_default())
        };
        let text = String::from_iter((1..).zip(&acceptors).map(row));
        ((read(&text).ok()?.choice() != Choice::Nothing) == may_be_chosen).then_some(text)
    })
}

/// Plays one ballot after another. Some acceptors promise it. If they are a majority, some acceptors accept its value.
fn any_state(level: Level, dice: &mut Dice) -> Vec<Acceptor> {
    let (count, ballots, values) = size(level);
    let (mut acceptors, mut ballot) = (vec![Acceptor::default(); count], 0);
    for _ in 0..ballots {
        ballot += dice.between(1, 3);
        let promisers = &dice.shuffled(0..count)[..count / 2 + usize::from(dice.below(5) > 0)];
        promisers.iter().for_each(|index| acceptors[*index].promised = ballot);
        if 2 * promisers.len() > count {
            let reported = promisers.iter().filter_map(|index| acceptors[*index].accepted).max();
            let value = reported.map_or_else(|| VALUES[dice.below(values)], |(_, value)| value);
            for index in &dice.shuffled(0..count)[..dice.between(1, 2)] {
                acceptors[*index] = Acceptor { promised: ballot, accepted: Some((ballot, value)) };
            }
        }
    }
    acceptors
}

/// Returns the words of an `ask:` line that select some different majorities.
pub(super) fn ask_for_proposals(level: Level, dice: &mut Dice) -> String {
    let (count, mut majorities) = (size(level).0, BTreeSet::new());
    while majorities.len() < ASKED_MAJORITIES {
        majorities.insert(BTreeSet::from_iter(dice.shuffled(1..=count).into_iter().take(count / 2 + 1)));
    }
    let words = |members: &BTreeSet<usize>| {
        format!("propose{}", String::from_iter(members.iter().map(|own| format!(" A{own}"))))
    };
    Vec::from_iter(majorities.iter().map(words)).join(", ")
}
