//! Random states of Paxos's acceptors. They come from a run of ballots with lost messages, so Paxos can reach them.

use super::{Dice, Level};
use crate::given::paxos::{Choice, read};
use crate::question::Topic;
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

/// Returns the state's rows, and the words of an `ask:` line that select some majorities.
pub(super) fn text(level: Level, topics: &[Topic], dice: &mut Dice) -> (String, String) {
    // If a value may have been chosen, all majorities force that value. In the other states, the majorities force different values.
    let may_be_chosen = topics != [Topic::Propose] && dice.toss();
    // Three acceptors with two values have no majority that has accepted nothing.
    let has_free_majority = !may_be_chosen && level != Level::Easy && dice.below(3) == 0;
    let (count, _, value_count) = size(level);
    let is_majority = |members: &u32| members.count_ones() as usize == count / 2 + 1;
    let majorities = Vec::from_iter((0..1 << count).filter(is_majority));
    let (acceptors, text) = dice.until(|dice| {
        let acceptors = any_state(level, dice);
        let values = BTreeSet::from_iter(acceptors.iter().filter_map(|own| Some(own.accepted?.1)));
        if values.len() != value_count || acceptors.iter().any(|own| own.promised == 0) {
            return None;
        }
        let forced = forced_values(&acceptors, &majorities);
        if (forced.len() == 1) != may_be_chosen || forced.contains(&None) != has_free_majority {
            return None;
        }
        let row = |(number, own): (usize, &Acceptor)| {
            let accepted = own.accepted.map(|(ballot, value)| format!(", accepted ({ballot}, {value})"));
            format!("A{number}: promised {}{}\n", own.promised, accepted.unwrap_or_default())
        };
        let text = String::from_iter((1..).zip(&acceptors).map(row));
        ((read(&text).ok()?.choice() != Choice::Nothing) == may_be_chosen).then_some((acceptors, text))
    });
    let answer_count = forced_values(&acceptors, &majorities).len().min(ASKED_MAJORITIES);
    let asked = dice.until(|dice| {
        let asked = dice.shuffled(majorities.iter().copied())[..ASKED_MAJORITIES].to_vec();
        (forced_values(&acceptors, &asked).len() == answer_count).then_some(asked)
    });
    let words = |majority: u32| {
        format!("propose{}", String::from_iter(members(majority).map(|index| format!(" A{}", index + 1))))
    };
    (text, Vec::from_iter(BTreeSet::from_iter(asked.into_iter().map(words))).join(", "))
}

/// Returns the indices in a set that has one bit for each acceptor.
fn members(set: u32) -> impl Iterator<Item = usize> {
    (0..u32::BITS as usize).filter(move |index| set >> index & 1 == 1)
}

/// Returns the values that the majorities force on a proposer. `None` stands for any value.
fn forced_values(acceptors: &[Acceptor], majorities: &[u32]) -> BTreeSet<Option<&'static str>> {
    let highest = |majority: &u32| members(*majority).filter_map(|index| acceptors[index].accepted).max();
    majorities.iter().map(|majority| highest(majority).map(|(_, value)| value)).collect()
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
