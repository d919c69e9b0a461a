//! Typed Raft logs, against the paper and against all futures of small clusters.

use crate::{answers, numbers};
use expect_test::expect;
use playground_exercise::Kind;
use playground_exercise::given::raft::{Fate, read};
use std::collections::BTreeSet;

type Cluster = Vec<Vec<u64>>;

/// A term above all typed ones.
const NEW_TERM: u64 = 9;

#[test]
fn figure_7_has_the_winners_of_the_paper() {
    expect![[r#"
        Safe if no election or message is pending: index 1 to 9, as in leader. Who can win a new election now: leader, a, c and d. Each has these entries, and so does every later leader. That assumes that no election has already begun, no message is in flight, and each leader has an entry of its own term. Otherwise an entry that is not committed can still be overwritten. Logs alone do not show which entries are committed.
        Can be lost: all remaining entries. For each of these entries, a server without it can win an election and overwrite it. For example, d lacks the entry of term 2 at index 4.
        On a majority: index 1 to 9, as in leader. An entry must be on a majority to be committed, but that is not enough. A leader counts replicas only for an entry of its own term. Committing that entry commits all earlier ones.
        leader can win an election: yes. In a new election, leader can get 5 of 7 votes, from leader, a, b, e and f, and needs 4. Refused for a later last term: d. Refused for the same last term and a longer log: c.
        a can win an election: yes. In a new election, a can get 4 of 7 votes, from a, b, e and f, and needs 4. Refused for a later last term: d. Refused for the same last term and a longer log: leader and c.
        b can win an election: no. In a new election, b can get 2 of 7 votes, from b and f, and needs 4. Refused for a later last term: leader, a, c and d. Refused for the same last term and a longer log: e.
        c can win an election: yes. In a new election, c can get 6 of 7 votes, from leader, a, b, c, e and f, and needs 4. Refused for a later last term: d.
        d can win an election: yes. In a new election, d can get 7 of 7 votes, from leader, a, b, c, d, e and f, and needs 4.
        e can win an election: no. In a new election, e can get 3 of 7 votes, from b, e and f, and needs 4. Refused for a later last term: leader, a, c and d.
        f can win an election: no. In a new election, f can get 1 of 7 votes, from f, and needs 4. Refused for a later last term: leader, a, b, c, d and e.
        Terms never fall, and logs match: yes. The logs keep these two rules. They may still be impossible for another reason, which is not checked.
    "#]].assert_eq(&answers(Kind::Raft, Kind::Raft.examples()[1].1, true));
}

#[test]
fn an_entry_on_a_majority_can_be_lost_until_a_later_term_covers_it_as_in_figure_8() {
    let first_rows = |text| answers(Kind::Raft, text, false).lines().take(2).collect::<Vec<_>>().join("; ");
    assert_eq!(
        ["1 2 4\n1 2\n1 2\n1\n1 3", "1 2 4\n1 2 4\n1 2 4\n1\n1 3"].map(first_rows),
        [
            "Safe if no election or message is pending: index 1; Can be lost: all remaining entries",
            "Safe if no election or message is pending: index 1 to 3, as in S1; Can be lost: all remaining entries"
        ]
    );
}

#[test]
fn impossible_logs_get_the_rule_that_they_break() {
    let texts = ["S1: 1 3 2", "S1: 1 1 3\nS2: 1 2 3", "S1: 2\nS2: 1 2", "| S1 | 1 | | 3 |", "S1: 1 _ 3"];
    expect![[r#"
        Possible in a run: no. Terms never fall within a log, but S1 has term 2 after term 3, at index 3.
        Possible in a run: no. S1 and S2 both have an entry of term 3, so both logs equal that leader's log up to their entry (Log Matching). But the logs differ at index 2.
        Possible in a run: no. S1 and S2 both have an entry of term 2, so both logs equal that leader's log up to their entry (Log Matching). But the logs differ at index 1.
        line 1, column 9: no run can produce this log: a Raft log has no holes
        line 1, column 7: no run can produce this log: a Raft log has no holes
    "#]].assert_eq(&String::from_iter(
        texts.map(|text| answers(Kind::Raft, text, true).lines().next().unwrap().to_owned() + "\n"),
    ));
}

#[test]
fn logs_are_read_in_each_spelling() {
    for text in [
        "S1: 1 1 2\nS2: 1\nS3:",
        "\u{feff}Server 1 = [1, 1, 2]\r\nServer 2 = [1]\r\nServer 3 = []\r\n",
        "A: [1,1] [2,1] [3,2]\nB: [1,1]\nC:",
        "A: (1,1) (1,2) (2,3)\nB: (1,1)\nC:",
        "(a) 1 1 2\n(b) 1 - -\n(c) empty",
        "    1  2  3\nS1  T1 T1 T2\nS2  T1\nS3",
        "| Server | 1 | 2 | 3 |\n|---|---|---|---|\n| A | 1 | 1 | 2 |\n| B | 1 | | |\n| C | | | |",
    ] {
        assert_eq!(read(text).unwrap().terms, [vec![1, 1, 2], vec![1], vec![]], "{text}");
    }
    assert_eq!(read("index: 10 11\nS1: 3 3").unwrap().first_index, 10);
}

#[test]
fn an_ambiguous_text_is_refused() {
    let texts = [
        "",
        "S1: 112\nS2: 11",
        "S1: 1.1 2.1",
        "S1: 1\nLeader term: 2",
        "S1: 1\nservers: 5",
        "S1: 1 2\nleader: 2",
        "S1: [3,1] [4,1]",
        "S1: 1\nS1: 2",
        "term: 3\nS1: 1",
        "Server 1 1 2",
        "S1: 1\n1 2",
        &"1 1\n".repeat(16),
    ];
    expect![[r#"
        line 1, column 1: wanted a row of terms for each server, such as “S1: 1 1 2”
        line 1, column 1: this may be one term or several: put a space between terms
        line 1, column 5: wanted only the term of each entry, as in “S1: 1 1 2”, or “#” before a note, not “1.1”
        line 2, column 1: only the servers' logs are read: put “#” before this line
        line 2, column 1: only the servers' logs are read: put “#” before this line
        line 2, column 1: this may be the leader's log or its number: give its log a name such as “S1”
        line 1, column 1: wanted only the terms, as in “S1: 1 1 2”, or each entry as “[index, term]”
        line 2, column 1: S1 has two logs: give each server one row
        line 1, column 1: only the servers' logs are read: put “#” before this line
        line 1, column 1: wanted a colon after the server's name, as in “Server 1: 1 1 2”
        line 2, column 1: wanted a name before each row, as in “S1: 1 1 2”
        line 16, column 1: a cluster has at most 15 servers
    "#]]
    .assert_eq(&String::from_iter(texts.map(|text| answers(Kind::Raft, text, false))));
}

/// Returns the log of every leader that a cluster can ever have, if no election or message is pending.
/// A leader may append one entry, and send any part of its log.
pub(crate) fn future_leaders(start: &Cluster) -> BTreeSet<Vec<u64>> {
    let (mut seen, mut left, mut leaders) = (BTreeSet::new(), vec![start.clone()], BTreeSet::new());
    while let Some(mut logs) = left.pop() {
        logs.sort();
        if !seen.insert(logs.clone()) {
            continue;
        }
        for (leader, log) in logs.iter().enumerate() {
            let votes = logs.iter().filter(|own| (own.last(), own.len()) <= (log.last(), log.len())).count();
            if 2 * votes <= logs.len() {
                continue;
            }
            leaders.insert(log.clone());
            let mut change = |server: usize, new: Vec<u64>| {
                left.push([&logs[..server], &[new], &logs[server + 1..]].concat())
            };
            if !logs.iter().flatten().any(|term| *term == NEW_TERM) {
                change(leader, [log, &[NEW_TERM][..]].concat());
            }
            for (follower, own) in logs.iter().enumerate() {
                let sent = (1..=log.len()).map(|length| &log[..length]);
                sent.filter(|part| !own.starts_with(part)).for_each(|part| change(follower, part.to_vec()));
            }
        }
    }
    leaders
}

#[test]
fn the_fate_of_an_entry_is_that_of_all_futures() {
    let (mut below, mut fates) = (numbers(1), [0; 3]);
    for _ in 0..1_500 {
        let rows = (0..3 + below(2)).map(|server| {
            let mut terms = Vec::from_iter((0..below(4)).map(|_| (1 + below(5)).to_string()));
            terms.sort();
            format!("S{server}: {}\n", terms.join(" "))
        });
        let text = String::from_iter(rows);
        let logs = read(&text).unwrap();
        if logs.flaw().is_some() {
            continue;
        }
        let leaders = future_leaders(&logs.terms);
        for (server, log) in logs.terms.iter().enumerate() {
            for position in 0..log.len() {
                let survives = leaders.iter().all(|leader| leader.starts_with(&log[..=position]));
                match logs.fate(server, position) {
                    Fate::Unknown => fates[2] += 1,
                    fate => {
                        assert_eq!(fate == Fate::Survives, survives, "{text}S{server} at {position}");
                        fates[usize::from(survives)] += 1;
                    }
                }
            }
        }
    }
    // Entries that can be lost, that survive, and that are undecided.
    expect!["[2497, 548, 2]"].assert_eq(&format!("{fates:?}"));
}

#[test]
fn last_entries_decide_the_same_elections_as_whole_logs() {
    let elections = |text: &str| {
        Vec::from_iter(
            answers(Kind::Raft, text, true)
                .lines()
                .filter(|line| line.contains("election: "))
                .map(String::from),
        )
    };
    let figure_7 = Kind::Raft.examples()[1].1;
    let logs = read(figure_7).unwrap();
    let ends = logs.names.iter().zip(&logs.terms).map(|(name, log)| {
        format!("{name}: lastLogIndex={}, lastLogTerm={}\n", log.len(), log[log.len() - 1])
    });
    assert_eq!(elections(figure_7).len(), 7);
    assert_eq!(elections(&String::from_iter(ends)), elections(figure_7));
}

#[test]
fn a_server_that_is_down_has_no_vote_but_may_return() {
    expect![[r#"
        Safe if no election or message is pending: index 1. A server that is down may return. Who can win a new election if all are up: S1, S2, S3, S4 and S5. Each has these entries, and so does every later leader. That assumes that no election has already begun, no message is in flight, and each leader has an entry of its own term. Otherwise an entry that is not committed can still be overwritten. Logs alone do not show which entries are committed.
        Can be lost: all remaining entries. A server that is down may return. For each of these entries, a server without it can win an election and overwrite it. For example, S5 lacks the entry of term 2 at index 2.
        On a majority: index 1. An entry must be on a majority to be committed, but that is not enough. A leader counts replicas only for an entry of its own term. Committing that entry commits all earlier ones.
        S1 can win an election: not while down. S1 is down. Once all are up, it can win a new election.
        S2 can win an election: yes. In a new election, S2 can get 3 of 5 votes, from S2, S3 and S5, and needs 3. Down: S1 and S4.
        S3 can win an election: no. In a new election, S3 can get 2 of 5 votes, from S3 and S5, and needs 3. Refused for a later last term: S2. Down: S1 and S4.
        S4 can win an election: not while down. S4 is down. Once all are up, it can win a new election.
        S5 can win an election: no. In a new election, S5 can get 2 of 5 votes, from S3 and S5, and needs 3. Refused for a later last term: S2. Down: S1 and S4.
        Terms never fall, and logs match: yes. The logs keep these two rules. They may still be impossible for another reason, which is not checked.
    "#]].assert_eq(&answers(
        Kind::Raft,
        "S1: 1 2\nS2: 1 2\nS3: 1\nS4: 1\nS5: 1\ndown: S4, S1",
        true,
    ));
}

#[test]
fn logs_without_terms_get_the_verdicts_of_any_terms() {
    let wanted = answers(Kind::Raft, "A: [x, y, z]\nB: [x, y]\nC: [x]", false);
    for logs in ["A: 1 1 1\nB: 1 1\nC: 1", "A: 1 2 3\nB: 1 2\nC: 1", "A: 2 2 5\nB: 2 2\nC: 2"] {
        assert_eq!(
            answers(Kind::Raft, logs, false),
            format!("{wanted}Terms never fall, and logs match: yes\n")
        );
    }
}

#[test]
fn the_entries_on_a_majority_may_be_more_or_fewer_than_those_that_survive() {
    let verdicts = |text| {
        let lines = answers(Kind::Raft, text, false);
        Vec::from_iter(lines.lines().filter(|line| line.starts_with(['S', 'O']) && line.contains("index")))
            .join("; ")
    };
    assert_eq!(
        ["1 2 4\n1 2\n1 2\n1\n1 3", "1 1\n1 1\n1\n1"].map(verdicts),
        [
            "Safe if no election or message is pending: index 1; On a majority: index 1 to 2, as in S1",
            "Safe if no election or message is pending: index 1 to 2; On a majority: index 1"
        ]
    );
}
