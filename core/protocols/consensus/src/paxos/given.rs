//! A given state: what each acceptor has promised and accepted.
//!
//! Every proposer begins above the highest given round, so it reuses no ballot.

use super::ghost::Ghost;
use super::message::{Ballot, Proposal, Word};
use super::state::AcceptorDisk;
use super::{Disk, Paxos};
use playground_engine::prelude::*;
use playground_engine::protocol::given::{Given, NUMBER_MAX, Row};
use playground_engine::protocol::{GivenError, RowSpec};

pub(super) const ROWS: RowSpec = RowSpec {
    prefix: "a",
    holds: "an acceptor’s promised ballot, its accepted ballot and value, both, or “empty”",
    example: "promised 3, accepted (2, x)",
};

/// An acceptor's row, with its value as the user has written it.
#[derive(Default)]
struct Typed<'a> {
    promised: Option<Ballot>,
    accepted: Option<(Ballot, &'a str)>,
}

pub(super) fn read(paxos: &Paxos, rows: &[String]) -> Result<Given<Paxos>, GivenError> {
    let typed = Row::read_all(rows, paxos.n, |row| acceptor(paxos, row))?;
    let values = words_for(typed.iter().filter_map(|own| Some(own.accepted?.1)))?;
    let disk = |Typed { promised, accepted }: &Typed<'_>| {
        let accepted = accepted.and_then(|(ballot, name)| {
            values.iter().find(|(_, own)| *own == name).map(|(value, _)| Proposal { ballot, value: *value })
        });
        // Accepting a proposal also promises its ballot.
        AcceptorDisk { promised: (*promised).max(accepted.map(|own| own.ballot)), accepted }
    };
    let acceptors = Vec::from_iter(typed.iter().map(disk));
    let round = acceptors.iter().filter_map(|own| Some(own.promised?.round)).max().unwrap_or(0);
    let proposers = (0..paxos.proposers).map(|at| (NodeId::at(at), Disk::Proposer(round)));
    Ok(Given {
        disks: proposers
            .chain(paxos.acceptors().zip(acceptors.iter().copied().map(Disk::Acceptor)))
            .collect(),
        ghost: Ghost::of_given(&acceptors),
        words: values.iter().map(|(value, name)| [text(*value).into(), (*name).into()]).collect(),
    })
}

fn acceptor<'a>(paxos: &Paxos, row: &mut Row<'a>) -> Result<Typed<'a>, String> {
    let promised = row.takes("promised").then(|| ballot(paxos, row)).transpose()?;
    if promised.is_some() && !row.continues()? {
        return Ok(Typed { promised, accepted: None });
    }
    if !row.takes("accepted") {
        return Err(row.wanted(if promised.is_some() {
            "“accepted”"
        } else {
            "“promised” or “accepted”"
        }));
    }
    row.expect("(")?;
    let ballot = ballot(paxos, row)?;
    row.expect(",")?;
    let value = row.name("a value")?;
    row.expect(")")?;
    Ok(Typed { promised, accepted: Some((ballot, value)) })
}

/// Reads `3`, or `3.1` for round 3 of the first proposer.
fn ballot(paxos: &Paxos, row: &mut Row<'_>) -> Result<Ballot, String> {
    let what = format!("a ballot such as 3, or 3.1 for round 3 of one of the {} proposers", paxos.proposers);
    row.word(&what, |word| {
        let (round, owner) = match word.split_once('.') {
            Some((round, owner)) => {
                (round, Some(owner.parse().ok().filter(|own| (1..=paxos.proposers).contains(own))?))
            }
            None => (word, None),
        };
        let round = round.parse().ok().filter(|round| *round <= NUMBER_MAX)?;
        Some(Ballot { round, owner: owner.map(|number| NodeId::at(number - 1)) })
    })
}

/// Returns the word that stands for each distinct name. A name that is one of Paxos's words stands for itself.
fn words_for<'a>(names: impl Iterator<Item = &'a str> + Clone) -> Result<Vec<(Word, &'a str)>, GivenError> {
    let own_word = |name: &str| Word::ALL.iter().copied().find(|word| text(*word) == name);
    let mut free =
        Word::ALL.iter().copied().filter(|word| names.clone().all(|name| own_word(name) != Some(*word)));
    let mut words = vec![];
    for name in names.clone() {
        if words.iter().all(|(_, own)| *own != name) {
            let why = format!("a given state has at most {} different values", Word::ALL.len());
            words.push((own_word(name).or_else(|| free.next()).ok_or(GivenError { row: None, why })?, name));
        }
    }
    Ok(words)
}

fn text(word: Word) -> &'static str {
    Word::WORDS[word as usize]
}
