//! The run of an exercise's answer does what the answer says.

use super::{broken, played};
use playground_consensus::raft::Raft;
use playground_core::id::NodeId;
use playground_core::session::Session;
use playground_core::view::Lens;
use playground_exercise::{Evidence, Exercise, Kind, Row};
use proptest::collection::vec;
use proptest::prelude::*;
use proptest::test_runner::{Config, RngSeed};

fn config() -> Config {
    Config { cases: 300, rng_seed: RngSeed::Fixed(1), failure_persistence: None, ..Config::default() }
}

fn answers(kind: Kind, text: &str) -> Vec<Row> {
    Exercise::read(kind, text).unwrap_or_else(|error| panic!("{error}\n{text}")).rows()
}

/// Logs that leaders have built: in each term, a leader appends some entries, and other servers copy a prefix of its log.
fn logs() -> impl Strategy<Value = Vec<Vec<u64>>> {
    (3..=5_usize, vec((0..5_usize, 0..3_usize, vec(0..12_usize, 5)), 1..5)).prop_map(|(count, terms)| {
        let mut logs = vec![vec![1]; count];
        for (term, (leader, added, copied)) in (2..).zip(terms) {
            let own = [logs[leader % count].clone(), vec![term; added]].concat();
            for (log, length) in
                logs.iter_mut().zip(copied).filter(|(_, length)| (1..=own.len()).contains(length))
            {
                *log = own[..length].to_vec();
            }
            logs[leader % count] = own;
        }
        logs
    })
}

/// Returns whether a server leads, and the terms of its log. A crashed server has neither.
fn server(session: &Session, index: usize) -> Option<(bool, Vec<u64>)> {
    let state = session.world::<Raft>().unwrap().nodes().state(NodeId::at(index))?.server()?;
    Some((state.leads(), state.disk.log.iter_from(1).map(|(_, entry)| entry.term.0).collect()))
}

proptest! {
    #![proptest_config(config())]

    #[test]
    fn a_server_wins_its_election_and_an_entry_stays_or_is_lost_as_answered(logs in logs(), down in 0..10_usize) {
        let row = |(index, log): (usize, &Vec<u64>)| {
            let terms = Vec::from_iter(log.iter().map(u64::to_string)).join(" ");
            format!("S{}: {terms}{}\n", index + 1, if index == down { " (down)" } else { "" })
        };
        let rows = answers(Kind::Raft, &String::from_iter(logs.iter().enumerate().map(row)));
        let elections = Vec::from_iter(rows.iter().filter(|row| row.title.ends_with("can win an election")));
        prop_assert_eq!(elections.len(), logs.len());
        for (candidate, row) in elections.into_iter().enumerate().filter(|(candidate, _)| *candidate != down) {
            let session = played(row.run.as_ref().unwrap());
            prop_assert_eq!(Some(server(&session, candidate).unwrap().0), row.holds);
            prop_assert_eq!(broken(&session), [""; 0]);
        }
        for row in rows.iter().filter(|row| row.holds.is_none() && row.run.is_some()) {
            let session = played(row.run.as_ref().unwrap());
            let (_, end) = server(&session, 0).unwrap();
            let stays = |&(holder, column): &(usize, usize)| end.get(column - 1) == Some(&logs[holder][column - 1]);
            match &row.evidence {
                Evidence::Cells(safe) => prop_assert!(safe.iter().all(stays)),
                Evidence::HarmedCells(cells) => {
                    let named = cells.iter().min_by_key(|(holder, column)| (*column, logs[*holder][column - 1]));
                    prop_assert!(!stays(named.unwrap()), "{}", row.reason);
                }
                other => panic!("{other:?}"),
            }
        }
    }

    #[test]
    fn a_proposer_proposes_the_answered_value(
        acceptors in vec((0..4_usize, 0..2_usize), 3..=5),
        values in vec(prop::sample::select(vec!["x", "a", "b", "7", "banana", "Foo"]), 4),
    ) {
        let row = |(index, (ballot, above)): (usize, &(usize, usize))| match ballot {
            0 => format!("A{}: promised {}\n", index + 1, 3 + above),
            _ => format!("A{}: promised {}, accepted ({ballot}, {})\n", index + 1, 3 + above, values[*ballot]),
        };
        let rows = answers(Kind::Paxos, &String::from_iter(acceptors.iter().enumerate().map(row)));
        let is_possible = rows[0].holds != Some(false);
        for row in &rows {
            let wanted = match (row.verdict.strip_prefix("must propose "), row.title.split_once("may propose ")) {
                (Some(value), _) => value,
                (_, Some((_, value))) if row.holds == Some(true) => if value.contains(' ') { "olive" } else { value },
                _ if row.verdict == "may propose any value" => "olive",
                _ => continue,
            };
            prop_assert_eq!(row.run.is_some(), is_possible);
            let Some(text) = &row.run else { continue };
            let session = played(&format!("{text}until learned of l1 is not nothing\nshow l1"));
            prop_assert_eq!(broken(&session), [""; 0]);
            let learner = format!("{:?}", session.frame(&Lens::default()).nodes.last().unwrap().view.headline);
            prop_assert!(learner.contains(&format!("\"{wanted}\"")), "{learner}\n{text}");
        }
    }
}

#[test]
fn a_run_keeps_the_exercises_names_where_it_can() {
    let names = |kind, text: &str| {
        let run = answers(kind, text).into_iter().find_map(|row| row.run).unwrap();
        let nodes = played(&run).frame(&Lens::BARE).nodes;
        Vec::from_iter(nodes.into_iter().map(|node| node.name)).join(" ")
    };
    assert_eq!(names(Kind::Raft, "leader: 1 2\na: 1\nc: 1"), "n1 a c c1");
    assert_eq!(names(Kind::Raft, "n0: 1 2\nn1: 1\nn2: 1"), "S0 S1 S2 c1");
    assert_eq!(names(Kind::Paxos, "P1: promised 1\nP2: promised 1\nP3: promised 1"), "p1 S1 S2 S3 l1");
    for letter in ('A'..='Z').filter(|letter| *letter != 'N') {
        assert_eq!(
            names(Kind::Raft, &format!("{letter}: 1\nNode1: 1\nServer2: 1")),
            format!("{letter} Node1 Server2 c1")
        );
        assert_eq!(
            names(Kind::Paxos, &format!("{letter}: promised 1\nAcc2: promised 1\nR3: promised 1")),
            format!("p1 {letter} Acc2 R3 l1")
        );
    }
}

#[test]
fn an_incomplete_state_has_no_run() {
    let texts = [
        (Kind::Raft, "S1: 1 1 3\nS2: 1 2 3\nS3: 1 2"),
        (Kind::Raft, "index: 5 6\nS1: 1 2\nS2: 1\nS3: 1"),
        (Kind::Paxos, "A1: accepted (1, x)\nA2: promised 2\nA3: unknown"),
    ];
    for (kind, text) in texts {
        assert!(answers(kind, text).iter().all(|row| row.run.is_none()), "{text}");
    }
}
