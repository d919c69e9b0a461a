//! What can be asked about a program: its sentences, nested fields, anomalies and questions.

use crate::{load, play, play_system, with_handler};
use playground_core::script::Predicate;
use playground_core::session::Session;

/// Asserts that the conditions in `lists[0]` hold in `session`, those in `lists[1]` do not, and those in `lists[2]` fail to parse.
/// Within a list, conditions are separated by `; `.
fn check(session: &Session, lists: [&str; 3]) {
    let mut wrong = vec![];
    for (list, wanted) in lists.into_iter().zip([Some(true), Some(false), None]) {
        for text in list.split_terminator("; ") {
            let found = Predicate::parse(session, text).map(|own| own.holds(session, 0));
            if found.as_ref().ok() != wanted.as_ref() {
                wrong.push(format!("{text}: {found:?}"));
            }
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

fn after(body: &str) -> Session {
    play(&with_handler("", body).replace("nodes: 1", "nodes: 3"), "run at most 10 ms")
}

#[test]
fn the_values_of_a_sentence_keep_their_type_and_their_place() {
    let body = r#"node.why(`adds ${-4} to ${1.5}`); node.why("pings " + node.nodes[1] + " for " + node.nodes[2]);
        node.why(`drops keys ${[3, 17].join(", ")}, and learns ${node.state.x || "nothing"}`);
        if (node.state.x) node.why(`pings ${node.id}`);
        node.log("pings n3"); // node.why("sleeps")"#;
    check(
        &after(body),
        [
            "n1 adds -4; n1 adds to 1.50; n1 pings n2; n1 has pinged somebody for n3; n1 drops key 17; n1 learns nothing; \
         n1 pings n2 and n3 is up",
            "n1 adds 4; n1 adds to 1; n1 adds 1.5; n1 pings n3; n1 drops key 7; n1 learns; n1 pings n2 twice",
            "n1 sleeps; n1 pings n9; n1 pings quickly; n1 pings n2 for 2 s; n1 pings n2 for",
        ],
    );
}

#[test]
fn a_computed_number_can_be_part_of_a_name() {
    check(
        &after("node.why(`commits T${7} at ${2}`)"),
        ["n1 commits T7; n1 commits T7 at 2", "n1 commits T2; n1 commits T7 at 7", "n1 commits U7"],
    );
}

#[test]
fn a_sentence_is_found_however_it_is_built() {
    let body = r#"const verdict = /["(]/.test(node.id) ? "keeps the token" : "passes the token";
        node.why(`wakes, so it ${verdict}`);
        const say = (text) => node.why(text);
        say(node.id === "n1" ? `elects ${node.peers[0]}` : 'steps down');"#;
    check(
        &after(body),
        [
            "n1 passes the token; n1 elects n2; n2 steps down",
            "n1 keeps the token; n2 elects n1; n1 steps down",
            "n1 passes the salt",
        ],
    );
}

#[test]
fn a_path_names_a_typed_part_of_a_field() {
    let body = "node.state.x = { a: 10, votes: { n2: true }, log: [{ term: 2 }], rows: [[4, 5]], none: [] };";
    check(
        &after(body),
        [
            "x.a of n1 is more than 9; x.votes.n2 of n1 is true; x.log[0].term of n1 is 2; x.rows[0][1] of n1 is 5; \
         x.a of n1 is greater than x.log.0.term of n2",
            "x.a of n1 is 1; x.votes.n3 of n1 is true; x.log[1].term of n1 is 2; x.rows[1] of n1 is 5",
            "x.vots of n1 is 1; y.a of n1 is 1; x.log.length of n1 is 1; x.log of n1 is at least 1",
        ],
    );
}

#[test]
fn swim_says_who_suspects_whom() {
    check(
        &play_system("swim; with n 3; crash n3; until n1, n2 confirm n3 as failed"),
        [
            "n1 suspects n3; n2 suspects n3; members.n3.status of n1 is failed",
            "n1 suspects n2; a running node is suspected; n2 confirms n3 as failed without n2 suspects n3",
            "",
        ],
    );
    check(
        &play_system("swim; with n 3; pause n3; until a server suspects n3"),
        ["a running node is suspected", "", ""],
    );
}

#[test]
fn the_other_systems_can_be_asked_in_their_own_words() {
    check(
        &play_system("byzantine-generals; with commander traitor, lies split; run at most 1 s"),
        [
            "g2 obeys attack; g1 tells g2 attack; g1 tells g3 retreat",
            "g2 obeys retreat; g1 tells g2 retreat; g1 tells g3 attack",
            "g2 obeys banana",
        ],
    );
    check(
        &play_system(
            "hash-ring; with members 2; run at most 1 s; s2 leaves; run at most 1 s; s2 joins; s1 leaves; run at most 1 s",
        ),
        [
            "d1 announces that s2 leaves; s2 receives a join; s2 hands keys to s1",
            "d1 announces that s1 joins; s1 receives a join; s1 hands key 7 to s3; s1 hands key 70 to s2",
            "",
        ],
    );
    check(
        &play_system("snapshot; with trades 0; p2 pays p1 20; p1 snapshots; run at most 1 s"),
        [
            "p1 receives $20 from p2; p1 records 20 as in transit",
            "p1 receives $2; p1 records 100 as in transit",
            "",
        ],
    );
}

#[test]
fn a_chain_detects_stale_reads_and_lost_writes() {
    let written = "chain; s1 writes 0 1; run 100 ms";
    check(
        &play_system(&format!(
            "{written}; s1 writes 0 2; s3 reads 0; s3 reads 1; crash s3; run 1 s; s2 reads 0"
        )),
        ["", "an anomaly", ""],
    );
    let removed = "isolate s3; run 1 s; s1 writes 0 2; run 100 ms; s3 reads 0; s2 reads 0; s3 reads 0";
    check(
        &play_system(&format!("{written}; {removed}")),
        ["a read is stale twice", "an acknowledged write is lost", ""],
    );
    check(
        &play_system(&format!("{written}; crash s3; disk of s3 is wiped")),
        ["an acknowledged write is lost", "a read is stale", ""],
    );
}

#[test]
fn a_program_declares_its_questions() {
    let source = "export default { questions: [{ id: 'down', question: `Can n1\n    crash?`, condition: 'n1 crashes' }] }";
    let questions = playground_service::questions::list(&load(source).unwrap().entry).unwrap();
    assert_eq!(Vec::from_iter(questions.iter().map(|own| &own.question)), ["Can n1 crash?"]);
    let errors = [
        "questions: { a: 1 }",
        "questions: ['Why?']",
        "anomalies: { late: { detect() {} } }",
        "anomalies: { 'stale-read': {} }",
    ]
    .map(|key| load(&format!("export default {{ {key} }}")).err().unwrap().text);
    expect_test::expect![[r#"
        “questions” needs a list of at most 32 items
        “questions[0]” needs an object
        “anomalies.late” needs a “title”, or one of the names lost-write, stale-read, two-leaders, two-lock-holders, resurrected-key, duplicate-effect, blocked-participant, false-suspicion, clock-step-back
        “anomalies.stale-read” needs a function “detect”"#]].assert_eq(&errors.join("\n"));
}
