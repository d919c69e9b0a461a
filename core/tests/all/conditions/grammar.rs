//! What conditions mean, on runs whose steps are known.

use playground_core::script::Predicate;
use playground_core::session::Session;

/// Steps 1 to 4 crash and restart n3 twice. n1 is a candidate from step 5, and leads from step 7. It crashes at step 8, and restarts
/// at step 9. Then n2 stands in term 2, and a second passes without a message.
pub(super) const RAFT: &str = "protocol raft ; with n 3, clients 0, election-timeout-min-ms 20000, election-timeout-max-ms 40000 ; \
                    crash n3 ; restart n3 ; crash n3 ; restart n3 ; fire n1 election timeout ; deliver n1 -> n2 ; deliver n2 -> n1 ; \
                    crash n1 ; restart n1 ; fire n2 election timeout ; by hand ; wait 600 ms ; wait 600 ms";

pub(super) fn played(text: &str) -> Result<Session, String> {
    let opened = all_systems::parse(&text.replace(" ; ", "\n")).and_then(|script| script.play());
    opened.map(|opened| opened.session).map_err(|error| error.text)
}

/// Returns the steps of a run at which a condition holds. An evaluator that follows the run must agree with a new one at each step.
pub(super) fn steps_of(run: &str, condition: &str) -> Vec<u64> {
    let mut session = played(run).unwrap();
    let (end, mut steps) = (session.length(), vec![]);
    session.seek(0);
    let predicate =
        Predicate::parse(&session, condition).unwrap_or_else(|error| panic!("{condition}: {error}"));
    let mut evaluator = predicate.evaluator(&session, 0);
    loop {
        assert_eq!(
            evaluator.holds(),
            predicate.holds(&session, 0),
            "{condition} at step {}",
            session.present()
        );
        steps.extend(evaluator.holds().then_some(session.present()));
        if session.present() == end {
            return steps;
        }
        session.step();
        evaluator.observe(&session);
    }
}

fn check(cases: &[(&str, &[u64])]) {
    let found: Vec<_> = cases.iter().map(|(condition, _)| (*condition, steps_of(RAFT, condition))).collect();
    let wrong: Vec<_> = found.iter().zip(cases).filter(|((_, found), (_, wanted))| found != wanted).collect();
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[test]
fn conditions_are_joined_by_or_not_and_parentheses() {
    check(&[
        ("n3 is crashed or n1 is leader", &[1, 3, 7]),
        ("n1 is candidate or leader", &[5, 6, 7]),
        ("n1 or n3 is crashed", &[1, 3, 8]),
        ("term of n2 or n3 is 1", &[6, 7, 8, 9]),
        ("term of n1 is greater than term of n2 or n3 is crashed", &[1, 3, 5]),
        ("n1 is leader or n3 is crashed and n2 is candidate", &[7]),
        ("(n1 is leader or n3 is crashed) and term of n2 is 0", &[1, 3]),
        ("not (n1 is follower or n1 is crashed)", &[5, 6, 7]),
        ("not n1 is follower but term of n2 is 0", &[5]),
        ("servers but n3 are follower while n3 is crashed", &[1, 3]),
        ("term of n2 is 1 or term of n3 is 1", &[6, 7, 8, 9]),
        ("term of n2 is 1 or 7", &[6, 7, 8, 9]),
    ]);
}

#[test]
fn values_are_compared_with_numbers_and_with_each_other() {
    check(&[
        ("term of n1 is greater than term of n2", &[5]),
        ("term of n1 is term of n2 and term of n3 is not term of n1", &[6, 7, 8, 9]),
        ("n1's term is higher than n2's", &[5]),
        ("a server has a higher term than n1", &[10, 11, 12, 13]),
        ("currentTerm of a follower is less than that of the leader", &[7]),
        ("votedFor of n2 is votedFor of n1 and term of n1 > 0.5", &[6, 7, 8, 9]),
        ("the term reaches 2", &[10, 11, 12, 13]),
        ("term of n1 is at most -1", &[]),
    ]);
    let counter = "protocol crdt ; with type PN-counter, change-ms 0 ; r1 uncounts ; r1 uncounts";
    for (condition, wanted) in
        [("is -1", &[1][..]), ("is −1", &[1]), ("is less than 0", &[1, 2]), ("is at most -2", &[2])]
    {
        assert_eq!(steps_of(counter, &format!("value of r1 {condition}")), wanted, "{condition}");
    }
}

#[test]
fn nodes_are_counted() {
    check(&[
        ("at least 2 servers have term 1", &[6, 7, 8, 9]),
        ("a majority has term 1", &[6, 7, 8, 9]),
        ("term of exactly one server is 1", &[5, 10, 11, 12, 13]),
        ("fewer than 3 servers are up", &[1, 3, 8]),
        ("no server is crashed and there is at least 1 candidate", &[5, 6, 10, 11, 12, 13]),
        ("2 of n1, n2, n3 have term 1", &[6, 7, 8, 9]),
    ]);
    // A crashed acceptor shows no role, and still counts towards the majority.
    let paxos = "protocol paxos ; with propose-within-ms 0 ; crash a2 ; crash a3 ; p1 proposes apple ; deliver p1 -> a1";
    assert_eq!(steps_of(paxos, "promised of a majority of acceptors is 1.p1"), [0; 0]);
    assert_eq!(steps_of(paxos, "promised of an acceptor is 1.p1"), [4]);
    assert_eq!(steps_of(paxos, "promised of all acceptors is 1.p1"), [0; 0]);
    assert_eq!(steps_of(paxos, "no acceptor is crashed"), [0]);
    // Its promise is on its disk.
    assert_eq!(steps_of(&format!("{paxos} ; crash a1"), "promised of an acceptor is 1.p1"), [4, 5]);
    // An `until` line waits only for the running ones.
    assert_eq!(played(&format!("{paxos} ; until promised of all acceptors is 1.p1")).unwrap().length(), 4);
}

#[test]
fn changes_are_seen_and_stay_true() {
    check(&[
        ("the leader crashes", &[8]),
        ("the leader is crashed", &[8]),
        ("a follower crashes", &[1, 3]),
        ("a follower becomes leader", &[7]),
        ("n1 stops being leader", &[8, 9, 10, 11, 12, 13]),
        ("the leader is no longer leader", &[8, 9, 10, 11, 12, 13]),
        ("a follower is crashed or leader", &[1, 3, 7, 8]),
        ("the leader steps down", &[]),
        ("n1 restarts", &[9, 10, 11, 12, 13]),
        ("term of n2 increases and term of n2 is 1", &[6, 7, 8, 9]),
        ("term of a server decreases", &[]),
    ]);
    let run = "protocol raft ; with n 2 ; crash n1 ; fire n2 election timeout ; crash n2";
    assert_eq!(steps_of(run, "all followers crash"), [3]);
    // A restarted server has forgotten what is committed.
    let run = "protocol raft ; until entry 1 committed everywhere ; crash n3 ; restart n3";
    assert_eq!(steps_of(run, "commitIndex of n3 decreases"), [played(run).unwrap().length()]);
}

#[test]
fn order_duration_and_repetition() {
    check(&[
        ("n1 is leader then n2 is candidate", &[10, 11, 12, 13]),
        ("n1 is leader and then n3 is crashed", &[]),
        ("n3 is crashed, then election, then n1 is crashed", &[8]),
        ("election then election", &[]),
        ("n3 is crashed twice", &[3]),
        ("n3 is crashed again", &[3]),
        ("n3 is crashed 3 times", &[]),
        ("n3 restarts twice and n1 is candidate", &[5, 6]),
        ("there is no leader again and term of n2 is 1", &[8, 9]),
        ("no leader for 1 s", &[13]),
        ("n2 is candidate for 1 s", &[13]),
        ("n2 is candidate for 600 ms", &[12, 13]),
        ("n3 is crashed for 1 ms", &[]),
        ("no election for 1 s", &[13]),
    ]);
}

#[test]
fn a_word_for_both_a_role_and_an_event_means_the_role_after_no() {
    assert_eq!(
        steps_of("protocol gossip ; with n 2, begin off ; g1 hears weather rain", "there is no infected"),
        [0]
    );
    assert_eq!(steps_of("protocol gossip ; with n 2 ; step", "there is no infected"), [0; 0]);
}

#[test]
fn a_wiped_server_of_a_partitioned_system_is_no_client() {
    let run = "protocol partition ; crash n1 ; disk of n1 is wiped";
    assert_eq!(steps_of(run, "n1 is client"), [0; 0]);
    assert_eq!(steps_of(run, "c1 is client"), [0, 1, 2]);
}

#[test]
fn a_node_that_never_has_a_value_does_not_stand_for_any_node() {
    assert_eq!(steps_of("protocol raft ; fire n1 election timeout", "the term is not 0"), [1]);
}

#[test]
fn an_until_line_may_count_with_at_most() {
    assert_eq!(played("protocol raft ; until at most 4 servers are follower").unwrap().length(), 1);
}

#[test]
fn a_wait_for_a_duration_ends_at_its_time_even_if_nothing_happens() {
    let session = played("protocol raft ; crash servers ; until there is no leader for 2 s").unwrap();
    assert_eq!(session.recipe().length, 6);
    let mut session = session;
    session.seek(6);
    assert_eq!(session.now().us(), 2_000_000);
}

#[test]
fn again_after_a_role_waits_for_the_role_to_return() {
    let length = |line: &str| {
        played(&format!("protocol raft ; until there is a leader ; {line}")).map(|own| own.length())
    };
    assert!(length("until there is a leader again").unwrap_err().starts_with("this never comes true"));
    let after_crash = length("crash leader ; until there is a leader").unwrap();
    assert_eq!(length("crash leader ; until there is a leader again"), Ok(after_crash));
}

#[test]
fn a_label_or_value_that_cannot_exist_is_refused_at_once() {
    let error = |protocol: &str, condition: &str| {
        let session = played(&format!("protocol {protocol}")).unwrap();
        format!("{condition}\n  {}\n", Predicate::parse(&session, condition).expect_err(condition))
    };
    let errors = [
        error("raft", "comitIndex of n1 is 1"),
        error("raft", "colour of n1 is red"),
        error("raft", "term of n1 is three"),
        error("raft", "term of n1 is more than three"),
        error("raft", "term of n1 is at least 1 s"),
        error("raft", "votedFor of n1 is not none"),
        error("raft", "value of n1 is 3"),
        error("raft", "value of q at n1 is 3"),
        error("raft", "hears a leader of n1 decreases"),
        error("raft", "the leader is follower"),
        error("raft", "(n1 is leader or n2 is leader"),
        error("raft", "n1 is leader or"),
        error("raft", "the votes are split evenly"),
        error("raft", "xylophone"),
        error("two-phase-commit", "state of r1 is commited"),
        error("paxos", "accepted of a1 is apple"),
        error("paxos", "a1 has accepted a vegetable"),
        error("raft", "no entry is overwritten"),
        error("paxos", "a majority is crashed"),
        error("paxos", "accepted of a1 is proposes of p1"),
        error("raft", "votedFor of n1 is greater than 0"),
        error("raft", "a follower is leader or candidate"),
        error("raft", "there are two leaders for 2 s"),
        error("raft", "n1 votes for 2 s"),
        error("raft", "two servers vote at the same time"),
        error("raft", "Can comitIndex of n1 be 1?"),
        error("raft", "n2 crashes right after voting"),
        error("raft", "n1 never votes"),
        error("raft", "n1 gives"),
        error("lock", "two clients hold x"),
        error("raft", "the leader commits during an election"),
        error("raft", "two servers crash and restart"),
        error("gossip ; with n 65", "a node crashes twice"),
        error("raft", "n1 commits entry -1"),
    ];
    expect_test::expect_file!["errors.txt"].assert_eq(&errors.concat());
}

#[test]
fn a_huge_condition_is_refused_or_read_without_deep_recursion() {
    let session = played("protocol raft").unwrap();
    for part in ["(", "not ", "n1 is leader or ", "n1 is leader then "] {
        assert!(Predicate::parse(&session, &(part.repeat(20_000) + "n1 is leader")).is_err(), "{part}");
    }
    assert!(
        Predicate::parse(&session, &("n1 is up and ".repeat(500) + "n2 is up")).unwrap().holds(&session, 0)
    );
}

#[test]
fn the_leader_changes_even_if_the_old_leader_went_before_the_wait_began() {
    for slug in ["raft", "multi-paxos", "primary-backup"] {
        let end = |lines: &str| {
            crate::support::recipe_of(&format!(
                "protocol {slug}\nuntil there is a leader\nrun 500 ms\ncrash leader\n{lines}"
            ))
            .length
        };
        assert_eq!(end("until the leader changes"), end("until there is a leader"), "{slug}");
    }
}
