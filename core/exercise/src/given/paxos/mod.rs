//! The acceptors of single-decree Paxos: what must be proposed, and what is chosen (Lamport 2001, §2.2).

mod messages;
mod parts;
mod questions;
mod read;
mod rows;
mod runs;
mod subjects;
mod words;

pub use read::read;

use super::majority_of;
use std::fmt;

/// A ballot: a number, or a round and a server such as `3.1`.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct Ballot(Vec<u64>);

impl fmt::Display for Ballot {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&Vec::from_iter(self.0.iter().map(u64::to_string)).join("."))
    }
}

/// The state of one acceptor.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
#[non_exhaustive]
pub struct Acceptor {
    /// The name.
    pub name: String,
    /// The highest ballot that the acceptor has promised, if the text states one.
    pub promised: Option<Ballot>,
    /// The last proposal that the acceptor has accepted: its ballot and its value.
    pub accepted: Option<(Ballot, String)>,
    /// The proposals that the acceptor accepted before the last, if the text lists its messages.
    pub earlier: Vec<(Ballot, String)>,
    /// Whether the text lists the acceptor's messages, and not only its state.
    pub has_messages: bool,
    /// Whether it is unknown what the acceptor has accepted.
    pub is_unknown: bool,
    /// What the acceptor's line tells beside its state.
    log: messages::Log,
}

/// The acceptors of a cluster.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Acceptors {
    /// The acceptors, in the order of the text.
    pub all: Vec<Acceptor>,
    /// Whether these are only the acceptors that have replied to a proposer. They are a majority of a cluster of unknown size.
    pub are_replies: bool,
    /// What the reader left out, in sentences.
    pub notes: Vec<String>,
}

/// Whether a value has been chosen. Each list has the indexes of the acceptors that show this.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub enum Choice {
    /// These acceptors are a majority, and have accepted one proposal.
    Chosen(Vec<usize>),
    /// These acceptors may all have accepted one proposal earlier. Unknown acceptors are among them.
    MayBeChosen(Vec<usize>),
    /// No value has been chosen.
    Nothing,
}

impl Acceptors {
    fn majority(&self) -> usize {
        majority_of(self.all.len())
    }

    fn select(&self, is_wanted: impl Fn(&Acceptor) -> bool) -> Vec<usize> {
        (0..self.all.len()).filter(|index| is_wanted(&self.all[*index])).collect()
    }

    /// Returns the last proposal of each acceptor, with the index of its acceptor.
    fn proposals(&self) -> impl Iterator<Item = (usize, &Ballot, &String)> {
        let all = self.all.iter().enumerate();
        all.filter_map(|(index, own)| own.accepted.as_ref().map(|(ballot, value)| (index, ballot, value)))
    }

    /// Returns each proposal that is known to have been accepted, with the index of its acceptor.
    fn acceptances(&self) -> impl Iterator<Item = (usize, &(Ballot, String))> {
        let all = self.all.iter().enumerate();
        all.flat_map(|(index, own)| {
            own.earlier.iter().chain(&own.accepted).map(move |proposal| (index, proposal))
        })
    }

    /// Returns the lowest proposal that a majority is known to have accepted, with those acceptors.
    fn decision(&self) -> Option<(&(Ballot, String), Vec<usize>)> {
        let with_acceptors = |(_, proposal)| {
            let alike = self.acceptances().filter(|(_, own)| *own == proposal);
            (proposal, super::distinct(alike.map(|(index, _)| index)))
        };
        self.acceptances()
            .map(with_acceptors)
            .filter(|(_, acceptors)| acceptors.len() >= self.majority())
            .min()
    }

    /// Returns whether a value has been chosen.
    ///
    /// Once a value is chosen in a ballot, every higher ballot has that value. So a majority then has that value, in ballots above
    /// those of all other values.
    pub fn choice(&self) -> Choice {
        if let Some((_, deciders)) = self.decision() {
            return Choice::Chosen(deciders);
        }
        let latest = self.proposals().max_by_key(|(_, ballot, _)| *ballot).map(|(.., value)| value);
        let others = self.proposals().filter(|(.., value)| Some(*value) != latest);
        let bar = others.map(|(_, ballot, _)| ballot).max();
        let holders = self
            .select(|own| own.is_unknown || own.accepted.as_ref().is_some_and(|(own, _)| Some(own) > bar));
        // Lists of messages hide no earlier proposal.
        let can_hide = self.all.iter().any(|own| !own.has_messages);
        if can_hide && holders.len() >= self.majority() {
            Choice::MayBeChosen(holders)
        } else {
            Choice::Nothing
        }
    }

    /// Returns the smallest majorities of the known acceptors, in the order of the text, and then all known acceptors if they are more.
    pub fn majorities(&self) -> Vec<Vec<usize>> {
        let members = |set: usize| Vec::from_iter((0..self.all.len()).filter(|index| set >> index & 1 == 1));
        let is_majority = |own: &Vec<usize>| {
            own.len() == self.majority() && own.iter().all(|index| !self.all[*index].is_unknown)
        };
        let mut majorities = super::distinct((0..1 << self.all.len()).map(members).filter(is_majority));
        majorities
            .extend(Some(self.select(|own| !own.is_unknown)).filter(|known| known.len() > self.majority()));
        majorities
    }

    /// Returns the acceptor among `members` whose value a proposer must propose; `None` if the proposer is free.
    pub fn binding(&self, members: &[usize]) -> Option<usize> {
        let reported = self.proposals().filter(|(index, ..)| members.contains(index));
        reported
            .max_by_key(|(index, ballot, _)| (*ballot, std::cmp::Reverse(*index)))
            .map(|(index, ..)| index)
    }
}
