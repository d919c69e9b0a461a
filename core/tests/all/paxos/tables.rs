//! Table tests of Paxos's rules: when an acceptor promises, when it accepts, and which value a proposer must propose.
//! Each line of a table is a case, with its expected result after `=>`.
//!
//! To update the results, run `UPDATE_EXPECT=1 cargo test -p playground-core-tests --test all paxos::tables`.

use crate::support::check_table;
use playground_consensus::paxos::Paxos;
use playground_consensus::paxos::message::{Ballot, Proposal, Word};
use playground_consensus::paxos::state::{AcceptorDisk, Choice, choice};
use playground_core::id::NodeId;
use playground_core::param::{Choice as _, Params};
use playground_core::protocol::Protocol;
use playground_core::value::Say;

#[test]
fn an_acceptor_promises_as_phase_1_b_says() {
    check_table("paxos", "promise_table.txt", promise);
}

#[test]
fn an_acceptor_accepts_as_phase_2_b_says() {
    check_table("paxos", "accept_table.txt", accept);
}

#[test]
fn a_proposer_chooses_as_phase_2_a_says() {
    check_table("paxos", "choice_table.txt", adopt);
}

/// `promised 2.p1 accepted apple in 1.p2 | prepare 2.p2`
fn promise(case: &str) -> String {
    let (acceptor, asked) = case.split_once('|').unwrap();
    let mut disk = disk_of(acceptor);
    let ballot = ballot(asked.trim().strip_prefix("prepare ").unwrap()).unwrap();
    match disk.prepare(ballot) {
        Err(promised) => format!("refused: promised {}", told(promised)),
        Ok(accepted) => {
            assert_eq!(disk.promised, Some(ballot), "what is promised is kept");
            format!("promised, reports {}", told(accepted))
        }
    }
}

/// `promised 2.p1 accepted apple in 1.p2 | accept fig in 2.p1`
fn accept(case: &str) -> String {
    let (acceptor, asked) = case.split_once('|').unwrap();
    let mut disk = disk_of(acceptor);
    let before = disk;
    let proposal = proposal(asked.trim().strip_prefix("accept ").unwrap()).unwrap();
    match disk.accept(proposal) {
        Err(promised) => {
            assert_eq!(disk, before, "a refusal changes nothing");
            format!("refused: promised {}", told(promised))
        }
        Ok(()) => {
            assert_eq!((disk.promised, disk.accepted), (Some(proposal.ballot), Some(proposal)));
            format!("accepted, promised {}", told(proposal.ballot))
        }
    }
}

/// `reports apple in 1.p1, -, fig in 2.p2 | own banana`
fn adopt(case: &str) -> String {
    let (reports, own) = case.split_once('|').unwrap();
    let reports =
        reports.trim().strip_prefix("reports ").unwrap().split(',').map(|text| proposal(text.trim()));
    match choice(reports.flatten().max(), word(own.trim().strip_prefix("own ").unwrap())) {
        Choice::Bound(proposal) => format!("must propose {}", told(proposal.value)),
        Choice::Free(value) => format!("may propose {}", told(value)),
        Choice::Nothing => "has nothing to propose".into(),
    }
}

/// `promised 2.p1 accepted apple in 1.p2`, with `-` for nothing.
fn disk_of(text: &str) -> AcceptorDisk {
    let (promised, accepted) =
        text.trim().strip_prefix("promised ").unwrap().split_once(" accepted ").unwrap();
    AcceptorDisk { promised: ballot(promised), accepted: proposal(accepted.trim()) }
}

/// `apple in 1.p2`
fn proposal(text: &str) -> Option<Proposal> {
    let (value, of) = text.split_once(" in ")?;
    Some(Proposal { ballot: ballot(of)?, value: word(value)? })
}

/// `1.p2`
fn ballot(text: &str) -> Option<Ballot> {
    let (round, owner) = text.trim().split_once(".p")?;
    let owner = NodeId(owner.parse::<u16>().unwrap() - 1);
    Some(Ballot { round: round.parse().unwrap(), owner: Some(owner) })
}

fn word(text: &str) -> Option<Word> {
    Word::WORDS.iter().position(|word| *word == text).map(|at| Word::at(at as u64))
}

/// A value in words, with the names of two proposers.
fn told(value: impl Say) -> String {
    value.say(&Paxos::open(&Params::defaults(Paxos::PARAMS)).cast().roster())
}
