//! Typed acceptors, against all runs of three acceptors and three ballots.

use crate::every_word::answers;
use expect_test::expect;
use playground_exercise::Kind;
use playground_exercise::given::paxos::{Choice, read};
use playground_exercise::question::Question;
use std::collections::{BTreeMap, BTreeSet};

const VALUES: [&str; 2] = ["x", "y"];
const MAJORITIES: [[usize; 2]; 3] = [[0, 1], [0, 2], [1, 2]];

/// All that has happened in a run. Ballots count from 0.
#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
struct Run {
    /// By acceptor and ballot.
    promises: [[bool; 3]; 3],
    votes: [[bool; 3]; 3],
    proposals: [Option<&'static str>; 3],
}

impl Run {
    fn highest(&self, acceptor: usize) -> Option<usize> {
        (0..3).rfind(|ballot| self.promises[acceptor][*ballot] || self.votes[acceptor][*ballot])
    }

    fn last_vote(&self, acceptor: usize, below: usize) -> Option<usize> {
        (0..below).rfind(|ballot| self.votes[acceptor][*ballot])
    }

    fn next(&self) -> Vec<Self> {
        let mut next = vec![];
        let mut add = |change: &dyn Fn(&mut Self)| {
            next.push(*self);
            change(next.last_mut().unwrap());
        };
        for ballot in 0..3 {
            for acceptor in 0..3 {
                if self.highest(acceptor) < Some(ballot) {
                    add(&|run| run.promises[acceptor][ballot] = true);
                }
                if self.highest(acceptor) <= Some(ballot) && self.proposals[ballot].is_some() {
                    add(&|run| run.votes[acceptor][ballot] = true);
                }
            }
            let has_promised = |members: &[usize; 2]| members.iter().all(|own| self.promises[*own][ballot]);
            for members in
                MAJORITIES.into_iter().filter(|own| has_promised(own) && self.proposals[ballot].is_none())
            {
                let reported = members.iter().filter_map(|own| self.last_vote(*own, ballot)).max();
                for value in VALUES {
                    add(&|run| {
                        run.proposals[ballot] = reported.map_or(Some(value), |own| self.proposals[own])
                    });
                }
            }
        }
        next
    }

    fn chosen(&self) -> Option<&'static str> {
        (0..3)
            .find(|ballot| self.votes.iter().filter(|own| own[*ballot]).count() >= 2)
            .and_then(|ballot| self.proposals[ballot])
    }

    fn line(&self, acceptor: usize) -> String {
        let accepted = self
            .last_vote(acceptor, 3)
            .map(|ballot| format!(", accepted ({}, {})", ballot + 1, self.proposals[ballot].unwrap()));
        format!(
            "A{acceptor}: promised {}{}\n",
            self.highest(acceptor).map_or(0, |ballot| ballot + 1),
            accepted.unwrap_or_default()
        )
    }
}

#[test]
fn a_value_is_or_may_have_been_chosen_exactly_if_the_runs_to_that_state_say_so() {
    let (mut seen, mut left) = (BTreeSet::new(), vec![Run::default()]);
    let mut choices = BTreeMap::<String, BTreeSet<Option<&str>>>::new();
    while let Some(run) = left.pop() {
        if seen.insert(run) {
            left.extend(run.next());
            for last in [run.line(2), "A2: unknown".into()] {
                choices.entry(run.line(0) + &run.line(1) + &last).or_default().insert(run.chosen());
            }
        }
    }
    let mut counts = [0; 3];
    for (text, chosen) in choices {
        let acceptors = read(&text).unwrap();
        let verdict = acceptors.state().rows.remove(0).verdict;
        let values = Vec::from_iter(chosen.iter().flatten());
        let (kind, wanted) = match acceptors.choice() {
            Choice::Chosen(_) if !chosen.contains(&None) => (0, values[0].to_string()),
            Choice::MayBeChosen(_) if values.len() == 1 => (1, format!("{} may have been", values[0])),
            Choice::Nothing if values.is_empty() => (2, "nothing yet".into()),
            choice => panic!("{text}\n{choice:?}, but the runs have {chosen:?}"),
        };
        assert_eq!(verdict, wanted, "{text}");
        counts[kind] += 1;
        let asked = Question::read(Kind::Paxos, &text).unwrap().parts;
        assert!(!asked.is_empty(), "{text}");
        for question in asked {
            let Some(subject) = question.title.strip_suffix(" is chosen, or may have been") else { continue };
            let holds = values.iter().any(|value| subject == **value || subject == "A value");
            assert_eq!(question.answer == "yes", holds, "{text}\n{question:?}");
        }
    }
    expect!["[784, 652, 776]"].assert_eq(&format!("{counts:?}"));
}

#[test]
fn each_majority_gets_the_value_of_its_highest_ballot() {
    let text = "A: promised 10.1, accepted (10.1, x)\nB: promised 10.1, accepted (9.2, y)\nC: nothing";
    expect![[r#"
        Chosen: nothing yet. After a choice, a majority has the chosen value in ballots above those of all other values. No value here has such a majority.
        With promises from A and B: must propose x. The highest ballot that these acceptors have accepted is 10.1, at A. Its value is x.
        With promises from A and C: must propose x. The highest ballot that these acceptors have accepted is 10.1, at A. Its value is x.
        With promises from B and C: must propose y. The highest ballot that these acceptors have accepted is 9.2, at B. Its value is y.
        With promises from A, B and C: must propose x. The highest ballot that these acceptors have accepted is 10.1, at A. Its value is x.
        x is chosen, or may have been: no. After a choice, a majority has the chosen value in ballots above those of all other values. No value here has such a majority.
        y is chosen, or may have been: no. After a choice, a majority has the chosen value in ballots above those of all other values. No value here has such a majority.
        With some majority, a new proposer may propose x: yes. The highest ballot among A and B has the value x.
        With some majority, a new proposer may propose y: yes. The highest ballot among B and C has the value y.
        With some majority, a new proposer may propose a value that no acceptor has: no. A proposer takes the value of the highest ballot that its promises report. That leaves only x and y.
    "#]].assert_eq(&answers(Kind::Paxos, text, true));
}

#[test]
fn an_acceptor_is_read_in_each_spelling() {
    let wanted = read("A: promised 5, accepted (3, v)").unwrap();
    for text in [
        "A: n_p = 5, n_a = 3, v_a = v",
        "A: minProposal=5 acceptedProposal=3 acceptedValue=\"v\"",
        "A: has accepted v in ballot 3 and promised ballot 5.",
        "A: accepted ⟨3, v⟩, promise 5",
        "A: promised 5; accepted proposal 3 with value v",
        "A promised 5 accepted 3 v",
    ] {
        assert_eq!(read(text), Ok(wanted.clone()), "{text}");
    }
    assert_eq!(read("A: (3, v)").unwrap().all[0].accepted, wanted.all[0].accepted);
    assert_eq!(read("A: np=0 na=0 va=nil").unwrap().all[0].accepted, None);
}

#[test]
fn a_wrong_or_impossible_state_gets_its_reason() {
    let texts = [
        "A: accepted (1, x)\nB: accepted (1, y)",
        "A: accepted (1, x)\nB: accepted (1, x)\nC: accepted (2, y)",
        "A: promised 1\nB: promised 2\nC: accepted (3, y)",
        "A: accepted (x, 1)",
        "A: accepted 3",
        "A: nothing\nProposer: promised 5",
        "A: accepted (1, x) (2, y)",
        "A1 1",
    ];
    expect![[r#"
        Possible in a run: no. A ballot has one value, but ballot 1 has x and y.
        Possible in a run: no. x was chosen in ballot 1, so every higher ballot has that value. But ballot 2 has y.
        With promises from A and B: must propose x. The highest ballot that these acceptors have accepted is 1, at A. Its value is x.
        With promises from A and C: must propose y. The highest ballot that these acceptors have accepted is 2, at C. Its value is y.
        With promises from B and C: must propose y. The highest ballot that these acceptors have accepted is 2, at C. Its value is y.
        With promises from A, B and C: must propose y. The highest ballot that these acceptors have accepted is 2, at C. Its value is y.
        Possible in a run: no. Ballot 3 was accepted, but no majority has promised that ballot or a higher one.
        With promises from A and B: may propose any value. None of these acceptors has accepted a proposal, so the proposer is free.
        With promises from A and C: must propose y. The highest ballot that these acceptors have accepted is 3, at C. Its value is y.
        With promises from B and C: must propose y. The highest ballot that these acceptors have accepted is 3, at C. Its value is y.
        With promises from A, B and C: must propose y. The highest ballot that these acceptors have accepted is 3, at C. Its value is y.
        line 1, column 14: wanted a ballot, such as “3” or “3.1”, not “x,”
        line 1, column 1: an accepted proposal has a ballot and a value, as in “A1: promised 5, accepted (3, x)”
        line 2, column 1: only the acceptors are read: put “#” before this line
        line 1, column 21: wanted at most one promise and one accepted proposal, as in “A1: promised 5, accepted (3, x)”, or “#” before a note, not “2,”
        line 1, column 1: wanted an acceptor's name and a colon, as in “A1: promised 5, accepted (3, x)”, not “A1 1”
    "#]].assert_eq(&String::from_iter(texts.map(|text| answers(Kind::Paxos, text, true))));
}

#[test]
fn lists_of_messages_show_what_was_chosen_earlier() {
    let texts = [
        "S1: p1 a1A\nS2: p1 a1A p2 a2A\nS3: p2",
        "S1: p1 a1A p2\nS2: p1 a1A p2 a2B\nS3: p2 a2B",
        "S1: p1 a1A p2\nS2: p1 p2 a2A\nS3: p2",
    ];
    let first = |text| answers(Kind::Paxos, text, true).lines().next().unwrap().to_owned() + "\n";
    expect![[r#"
        Chosen: A. A majority has accepted A in one ballot, 1: S1 and S2.
        Possible in a run: no. A was chosen in ballot 1, so every higher ballot has that value. But ballot 2 has B.
        Chosen: nothing yet. No majority has accepted a value in one ballot.
    "#]].assert_eq(&String::from_iter(texts.map(first)));
}

#[test]
fn two_columns_for_one_fact_are_refused() {
    let text = "| Acceptor | Last accepted  | Accepted       |\n|-|-|-|\n| A | (8, y) | (7, x) |";
    assert_eq!(
        answers(Kind::Paxos, text, false),
        "line 1, column 30: an earlier column states this too: keep only the columns of the present state\n"
    );
}

#[test]
fn a_message_that_changes_no_state_gets_a_sentence() {
    let told = |text: &str| match crate::every_word::read(Kind::Paxos, text) {
        Ok(exercise) => {
            let row = exercise.rows().remove(0);
            format!("{}: {}. {}\n", row.title, row.verdict, exercise.notes()[1..].join(" "))
        }
        Err(error) => format!("{error}\n"),
    };
    let texts = [
        "A1: p4 p7 a4red\nA2: p4 p7 a4red a7blue\nA3: p7 a7blue",
        "A1: p4 a4red reboot p7\nA2: p4 a4red dred\nA3: p7 a7?",
        "A1: p4 a4red p7\nA2: p4 p7\nA3: p7 a7?",
        "A1: p4 a4red p7\nA2: p4 p5 a5blue p7\nA3: p5 p7 a7?",
        "A1: p4 a4red\nA2: p4\nA3: p7 a7?",
        "A1: p4 a4red dred\nA2: p4\nA3: p4",
        "A1: p7 a7? p8\nA2: p7",
        "A1: p7 a7?\nA2: promised 7",
    ];
    expect![[r#"
        Chosen: blue. A1 refuses a4red, because it has promised the higher ballot 7. A2 refuses a4red, because it has promised the higher ballot 7.
        Value of ballot 7: red. A1 keeps its state on disk when it reboots. A2 learns that red is chosen, which changes no promise. a7? is a question, and does not count as accepted.
        Value of ballot 7: any value. a7? is a question, and does not count as accepted.
        Value of ballot 7: blue or red. a7? is a question, and does not count as accepted.
        Value of ballot 7: none yet. a7? is a question, and does not count as accepted.
        line 1, column 14: “dred” was read as a decision for red, but the lines do not show that red was chosen: add the accepts, or delete this word
        line 1, column 12: wanted no message after the accept whose value is asked for, not “p8”
        line 1, column 8: this value depends on all promises: list the messages of every acceptor
    "#]].assert_eq(&String::from_iter(texts.map(told)));
}

#[test]
fn each_notation_has_questions_to_practise() {
    let asked = |text: &str| {
        let all = Question::read(Kind::Paxos, text).unwrap().parts;
        String::from_iter(all.iter().map(|own| format!("{}: {}\n", own.title, own.answer))) + "\n"
    };
    let examples = Kind::Paxos.examples().iter().map(|(_, text)| *text);
    expect![[r#"
        Value to propose after promises from A1 and A2: y
        Value to propose after promises from A1 and A3: x
        Value to propose after promises from A2 and A3: y
        Value to propose after promises from A1, A2 and A3: y
        x is chosen, or may have been: no
        y is chosen, or may have been: no
        With some majority, a new proposer may propose x: yes
        With some majority, a new proposer may propose y: yes
        With some majority, a new proposer may propose a value that no acceptor has: no

        Value to propose after promises from A1 and A2: x
        Value to propose after promises from A1 and A3: x
        Value to propose after promises from A2 and A3: x
        Value to propose after promises from A1, A2 and A3: x
        x is chosen, or may have been: yes
        y is chosen, or may have been: no
        With some majority, a new proposer may propose x: yes
        With some majority, a new proposer may propose y: no
        With some majority, a new proposer may propose a value that no acceptor has: no

        Value to propose after promises from A1 and A2: x
        x is chosen, or may have been: yes

        Value to propose after promises from A1 and A2: x
        After these replies, the proposer may propose x: yes
        After these replies, the proposer may propose y: no
        After these replies, the proposer may propose a value that no acceptor has: no

    "#]]
    .assert_eq(&String::from_iter(examples.chain(["A1 replies (3, x)\nA2 replies (2, y)"]).map(asked)));
}

#[test]
fn a_new_ballot_exceeds_the_promises() {
    let notes = read("A1: promised 9, accepted (1, x)").unwrap().state().notes;
    assert!(notes[0].contains("A new proposer has a ballot above all promised ones."), "{notes:?}");
}
