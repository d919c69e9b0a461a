//! Runs that begin from a given state.

mod answers;

use all_systems::{find, open, parse, tell};
use expect_test::expect;
use playground_core::recipe::Recipe;
use playground_core::script::write;
use playground_core::session::Session;
use playground_core::view::figure::FigureBody;
use playground_core::view::{Lens, Standing};

const FIGURE_8: &str = "protocol raft\ngiven\nS1: 1 2\nS2: 1 2\nS3: 1 2\nS4: 1\nS5: 1 3\n";
const TEXTS: [&str; 5] = [
    FIGURE_8,
    "protocol raft\nwith n 5\ngiven\nn1: 1\nn2: empty\nname c1 Alice\n",
    "protocol paxos\ngiven\nA: promised 3, accepted (1, b)\nB: accepted (2.1, 42)\nC: empty\np1 proposes b\n",
    "protocol multi-paxos\ngiven\nn1: accepted (1, mov) - (2, ret)\nn2: promised 4\nn3: accepted (1, mov) (2, no-op)\n",
    "protocol quorum\nwith versions abd\ngiven\nn1: value 20, version 2\nn2: value cat, version 1\nn3: empty\n",
];

/// Plays a text, and returns the run at its end.
pub(crate) fn played(text: &str) -> Session {
    let script = parse(text).unwrap_or_else(|error| panic!("{error}\n{text}"));
    let mut session = script.play().unwrap_or_else(|error| panic!("{error}\n{text}")).session;
    session.seek(session.length());
    session
}

fn output(text: &str) -> String {
    let told = tell(text).unwrap();
    told.lines().filter(|line| line.starts_with('>')).map(|line| format!("{line}\n")).collect()
}

fn broken(session: &Session) -> Vec<String> {
    let properties = session.findings().properties.into_iter();
    properties.filter(|own| own.standing() == Standing::Broken).map(|own| own.failure.unwrap().text).collect()
}

#[test]
fn a_given_state_survives_its_link_and_its_text_and_breaks_nothing() {
    for text in TEXTS {
        let session = played(&format!("{text}run 5 s\n"));
        let recipe = session.recipe();
        assert_eq!(broken(&session), [""; 0], "{text}");
        assert_eq!(
            open(&Recipe::from_link(&recipe.to_link()).unwrap()).unwrap().fingerprint(),
            session.fingerprint()
        );
        let written = write(find(&recipe.protocol).unwrap(), &recipe, 0).unwrap();
        assert_eq!(played(&written).recipe(), recipe, "{written}");
    }
}

#[test]
fn each_declared_example_is_a_row() {
    let declaring = crate::support::all_systems().filter_map(|entry| Some((entry, entry.meta.given?)));
    let slugs = declaring.map(|(entry, rows)| {
        played(&format!("protocol {}\nwith n 3\ngiven\n{}1: {}", entry.meta.slug, rows.prefix, rows.example));
        entry.meta.slug
    });
    assert_eq!(Vec::from_iter(slugs), ["raft", "paxos", "multi-paxos", "quorum"]);
}

#[test]
fn a_mistake_is_refused_at_its_line() {
    let texts = [
        "raft\ngiven\nS1: 1 2\nS2: 1 x",
        "raft\ngiven\nS1: 1 2\nS2 1",
        "raft\ngiven\nS1: 1 2 1",
        "raft\ngiven\nS1: 1 1 3\nS2: 1 2 3",
        "raft\ngiven\nleader: 1",
        "raft\ngiven\nn2: 1\nn1: 1",
        "raft\nwith n 1\ngiven\nS1: 1\nS2: 1",
        "raft\ngiven\ncrash n1",
        "raft\ngiven S1: 1",
        "raft\nS1: 1 2",
        "pbft\ngiven\nn1: 1",
        "paxos\ngiven\nA1: promised 3 accepted (1, x)",
        "paxos\ngiven\nA1: accepted (1.3, x)",
        "paxos\ngiven\nA1: accepted (1, x)\nA2: accepted (1, y)\nA3: empty",
        "paxos\ngiven\nA1: accepted (1, x)\nA2: accepted (1, x)\nA3: accepted (2, y)",
        "multi-paxos\ngiven\nn1: accepted (1, x)\nn2: accepted (1, y)\nn3: empty",
        "multi-paxos\ngiven\nn1: accepted (1, x)\nn2: accepted (1, x)\nn3: accepted (2, y)",
        "quorum\ngiven\nn1: value 1, version 1\nn2: value 2, version 1",
    ];
    let error = |text: &str| format!("{}\n", parse(&format!("protocol {text}")).err().expect(text));
    expect![[r#"
        line 4, column 1: wanted a term from 1 to 999999, not “x”: a row has the terms of the entries in a server’s log, or “empty”, as in “S2: 1 1 2”
        line 4, column 1: wanted a colon after “S2”
        line 3, column 1: terms never fall within a log, but term 1 follows term 2: a row has the terms of the entries in a server’s log, or “empty”, as in “S1: 1 1 2”
        line 2, column 1: the given state already breaks log-matching: the logs of S1 and S2 both have an entry of term 3 at index 3, but differ before it
        line 3, column 1: row 1 is for n1, and n1 can't be named “leader”: that is a role
        line 3, column 1: row 1 is for n1, and n1 can't be named “n2”: a node has that name already
        line 3, column 1: the given state has 2 rows, so n must be at least 2
        line 2, column 1: the given state has no row: each line after “given” has the terms of the entries in a server’s log, or “empty”, as in “n1: 1 1 2”
        line 2, column 7: wanted the end of the line, not “S1:”: each line after “given” has the terms of the entries in a server’s log, or “empty”, as in “n1: 1 1 2”
        line 2, column 1: wanted a line “given” before the rows of a given state
        line 2, column 1: PBFT cannot begin from a given state
        line 3, column 1: wanted “,”, not “accepted”: a row has an acceptor’s promised ballot, its accepted ballot and value, both, or “empty”, as in “A1: promised 3, accepted (2, x)”
        line 3, column 1: wanted a ballot such as 3, or 3.1 for round 3 of one of the 2 proposers, not “1.3”: a row has an acceptor’s promised ballot, its accepted ballot and value, both, or “empty”, as in “A1: promised 3, accepted (2, x)”
        line 2, column 1: the given state already breaks one-value-per-ballot: x and y are both proposed in ballot 1
        line 2, column 1: the given state already breaks chosen-value-stays: x is chosen in ballot 1, and y is proposed in the higher ballot 2
        line 2, column 1: a ballot has one command in each slot, but ballot 1 has x and y in slot 1
        line 2, column 1: the given state already breaks chosen-stays: a value is chosen in slot 1 at ballot 1, and another is accepted there at ballot 2
        line 2, column 1: a version has one value, but version 1 has 1 and 2
    "#]].assert_eq(&String::from_iter(texts.map(error)));
}

#[test]
fn a_link_cannot_give_a_state_to_a_system_without_one_or_hold_a_line_break() {
    let recipe = |slug, row: &str| Recipe { given: vec![row.into()], ..Recipe::new(slug) };
    assert_eq!(open(&recipe("pbft", "1")).err().unwrap().to_string(), "PBFT cannot begin from a given state");
    assert!(Recipe::from_link(&recipe("raft", "1\n1").to_link()).is_err());
}

#[test]
fn a_later_violation_says_that_the_state_may_be_unreachable() {
    let text = "protocol raft\nwith twin-no-up-to-date-check on\ngiven\nn1: 1\nn2: 1\nn3: empty\n\
                cut n3 | others\nfire n1 election timeout\nuntil entry 2 committed at n1\ncrash n1\nheal\n\
                fire n3 election timeout\nfire n3 election timeout\nuntil n3 is leader";
    expect![[r#"
        [
            "n3 leads term 3 without the entry at index 1, committed in an earlier term; the run began from a given state, which may be unreachable",
        ]
    "#]].assert_debug_eq(&broken(&played(text)));
}

#[test]
fn a_leader_lowers_next_index_by_one_entry_or_by_a_term() {
    let next_indexes = |setting: &str| {
        let rows = "given\nn1: 1 1 1 4 4 5 5 6 6 6\nn2: 1 1 1 2 2 2 3 3 3 3 3\n";
        let told = tell(&format!(
            "protocol raft\nwith back-up {setting}\n{rows}by hand\nfire n1 election timeout\nsettle"
        ))
        .unwrap();
        let lowered = told.lines().filter_map(|line| line.split_once("lowers nextIndex for n2 to "));
        Vec::from_iter(lowered.map(|(_, rest)| rest.split(' ').next().unwrap().parse::<u64>().unwrap()))
    };
    assert_eq!(next_indexes("by entry"), [10, 9, 8, 7, 6, 5, 4]);
    assert_eq!(next_indexes("by term"), [7, 4]);
}

#[test]
fn without_a_no_op_old_entries_wait_for_a_write() {
    let text = FIGURE_8.replace("given", "with no-op off\ngiven")
        + "fire S1 election timeout\nrun 1 s\nshow logs\nquietly c1 puts x 1\nquietly until committed everywhere";
    expect![[r#"
        > S1’s election timeout fires, and it becomes a candidate in term 4 — Raft §5.2
        >   ✗ the timer was fired early
        >   S1->S2 RV: term 4, last entry (2,2)
        >   S1->S3 RV: term 4, last entry (2,2)
        >   S1->S4 RV: term 4, last entry (2,2)
        >   S1->S5 RV: term 4, last entry (2,2)
        > S1 leader in term 4: [1 given]? [2 given]?
        > S2 follower in term 4: [1 given]? [2 given]?
        > S3 follower in term 4: [1 given]? [2 given]?
        > S4 follower in term 4: [1 given]? [2 given]?
        > S5 follower in term 4: [1 given]? [2 given]?
        > S1 leader in term 4: [1 given]? [2 given]?
        > S2 follower in term 4: [1 given]? [2 given]?
        > S3 follower in term 4: [1 given]? [2 given]?
        > S4 follower in term 4: [1 given]? [2 given]?
        > S5 follower in term 4: [1 given]? [2 given]?
        > S1 leader in term 4: [1 given] [2 given] [4 x ← 1]
        > S2 follower in term 4: [1 given] [2 given] [4 x ← 1]
        > S3 follower in term 4: [1 given] [2 given] [4 x ← 1]
        > S4 follower in term 4: [1 given] [2 given] [4 x ← 1]
        > S5 follower in term 4: [1 given] [2 given] [4 x ← 1]
    "#]]
    .assert_eq(&output(&text));
}

#[test]
fn a_new_leader_of_multi_paxos_adopts_given_commands_and_fills_the_gap() {
    let text = "protocol multi-paxos\ngiven\nn1: accepted (1, mov) - (1, ret)\nn2: accepted (2, add)\nn3: empty\n\
                crash n3\nquietly until committed everywhere";
    expect![[r#"
        > n1 follower in ballot 5: [5 add] [5 no-op] [5 ret]
        > n2 leader in ballot 5: [5 add] [5 no-op] [5 ret]
        > n3 crashed in ballot 0:
    "#]]
    .assert_eq(&output(text));
}

#[test]
fn the_figure_of_paxos_shows_given_promises_and_values_and_claims_no_more_than_they_show() {
    let text = "protocol paxos\ngiven\nA1: promised 3, accepted (1, x)\nA2: accepted (2, x)\nA3: promised 3\nshow figure";
    expect![[r#"
        > Ballots and acceptors: a majority is 2 of 3
        >   given (at the start): a1 promised (ballot 3); a2 promised (ballot 2); a3 promised (ballot 3)
        >   ballot 1 (phase 2, x): a1 x (accepted); 1 accepted (2 needed)
        >   ballot 2 (phase 2, x): a2 x (accepted); 1 accepted (2 needed)
        >   No choice is known yet. Ballot 2 is pre-empted: a majority has promised a higher one.
    "#]]
    .assert_eq(&output(text));
}

#[test]
fn a_write_supersedes_the_given_versions_under_each_versioning() {
    for versions in 0..3 {
        let given = ["value 20, version 2", "value 10, version 1", "empty"].map(String::from).into();
        let params = vec![("versions".into(), versions), ("load-ms".into(), 0), ("r".into(), 3)];
        let mut session = open(&Recipe { params, given, ..Recipe::new("quorum") }).unwrap();
        let text = "c2 gets x\nuntil c2 is answered\nc1 puts x 7\nuntil c1 is answered\nc2 gets x\nuntil c2 is answered";
        playground_core::script::play_on(&mut session, text).unwrap();
        let outcomes = Vec::from_iter(session.operations().into_iter().map(|own| own.returned.unwrap().2));
        assert!(outcomes[0].ends_with("20") && outcomes[2].ends_with('7'), "{outcomes:?}");
        assert!(session.findings().properties.iter().all(|own| own.failure.is_none()), "{versions}");
        assert_eq!(session.findings().anomalies, []);
    }
}

#[test]
fn a_narrow_figure_of_given_logs_shows_terms_and_where_they_diverge() {
    let mut session = find("raft").unwrap().scenario("figure-7-given").unwrap().session;
    let figures = session.illustrate(&mut session.frame(&Lens::default()));
    let FigureBody::Logs(logs) = &figures[0].body else { panic!("Raft draws logs") };
    let terms = Vec::from_iter(logs.rows[6].entries.iter().map(|(_, cell)| cell.text.clone() + &cell.note));
    assert_eq!(terms.join(" "), "1 1 1 2 2 2 3 3 3 3 3");
    assert_eq!(logs.part_of(logs.indices.clone(), 6), 2..8);
    let text = write(find("raft").unwrap(), &session.recipe(), 0).unwrap();
    assert!(text.lines().count() <= 15, "{text}");
}

#[test]
fn an_unknown_value_is_refused_with_the_given_ones() {
    let error = parse("protocol paxos\ngiven\nA1: accepted (1, x)\np1 proposes z").err().unwrap();
    assert!(error.to_string().contains(": x, banana, "), "{error}");
}
