//! What freely worded conditions mean: questions, actions, orders of events and several predicates about one node.

use super::grammar::{RAFT, played, steps_of};
use playground_core::script::Predicate;

/// Checks the first step of a run at which each condition holds.
fn check(run: &str, cases: &[(&str, Option<u64>)]) {
    let found = cases
        .iter()
        .map(|(condition, wanted)| (condition, steps_of(run, condition).first().copied(), wanted));
    let wrong: Vec<_> = found.filter(|(_, found, wanted)| found != *wanted).collect();
    assert!(wrong.is_empty(), "{wrong:?}");
}

#[test]
fn a_question_means_its_statement() {
    check(
        RAFT,
        &[
            ("Can n1 be leader?", Some(7)),
            ("Could n2 ever become leader?", None),
            ("Is it possible for the leader to crash?", Some(8)),
            ("Is it possible that n3 restarts?", Some(2)),
            ("Is n2 ever a candidate?", Some(10)),
            ("Can there be a leader?", Some(7)),
            ("there is one leader", Some(7)),
            ("Can\u{a0}n2 vote\u{a0}for\tn1?", Some(6)),
            ("Does the term reach 2?", Some(10)),
            ("Can the term of n2 increase?", Some(6)),
            ("Can the leader have an uncommitted entry?", Some(7)),
        ],
    );
}

#[test]
fn a_node_does_what_a_step_says_of_it() {
    check(
        RAFT,
        &[
            ("n2 votes for n1", Some(6)),
            ("n2 votes for n3", None),
            ("n3 votes", None),
            ("a follower has voted", Some(5)),
            ("the leader votes", None),
            ("n2 times out", Some(10)),
            ("two servers time out", Some(10)),
            ("all three nodes time out", None),
            ("nobody votes for 1 s", Some(13)),
        ],
    );
    let silence = played("protocol failure-detector ; crash n2 ; until n1 suspects n2").unwrap();
    let by_either = "until by phi of n2 at n1 is crashed or by timeout of n2 at n1 is crashed";
    assert_eq!(
        silence.length(),
        played(&format!("protocol failure-detector ; crash n2 ; {by_either}")).unwrap().length()
    );
    let commit = "protocol two-phase-commit ; with n 2, begin-ms 0 ; t1 begins ; deliver t1 -> r2 ; deliver t1 -> r1 ; crash r2";
    check(
        commit,
        &[
            ("a participant votes yes", Some(2)),
            ("everyone votes yes", Some(3)),
            ("r2 votes no", None),
            ("r2 crashes while in doubt", Some(4)),
        ],
    );
}

#[test]
fn messages_are_sent_received_and_lost() {
    let run = "protocol raft ; with n 3 ; fire n1 election timeout ; drop n1 -> n3 ; deliver n1 -> n2 ; drop n2 -> n1";
    check(
        run,
        &[
            ("n1 sends a RequestVote to n3", Some(1)),
            ("n2 sends a RequestVote", None),
            ("a candidate sends a RequestVote", Some(1)),
            ("a follower sends a RequestVote", None),
            ("a follower receives a message from n1", Some(3)),
            ("n3 receives a RequestVote", None),
            ("a RequestVote is lost", Some(2)),
            ("a message from n2 to n1 gets dropped", Some(4)),
            ("two messages are lost", Some(4)),
        ],
    );
}

#[test]
fn an_order_is_between_the_steps_at_which_things_happen() {
    check(
        RAFT,
        &[
            ("n1 crashes after n2 votes", Some(8)),
            ("n3 crashes after n2 votes", None),
            ("n2 votes before n1 crashes", Some(6)),
            ("n2 votes before n3 crashes", None),
            ("n1 wins without a crash", None),
            ("n1 wins before a majority of servers vote", None),
            ("n1 crashes while n1 is leader", Some(8)),
            ("n3 restarts while n1 is leader", None),
            ("a server restarts while term of n2 is 1", Some(9)),
            ("n1 is leader within 1 ms", Some(7)),
            ("n2 is candidate for 1 s within 1 s", None),
        ],
    );
    // What was true before is no change.
    let run = "protocol raft ; with n 3 ; crash n3 ; fire n1 election timeout ; deliver n1 -> n2 ; crash n2";
    check(
        run,
        &[
            ("n1 is candidate then n3 is crashed", Some(3)),
            ("n1 is candidate then n3 crashes", None),
            ("n2 votes with n3 down", Some(3)),
            ("n2 votes with two nodes down", None),
            ("both n2 and n3 are down", Some(4)),
            ("n1 is candidate then a server crashes", Some(4)),
            ("the term reaches 1 after n2 votes", None),
        ],
    );
    check(
        "protocol paxos ; until a value is chosen ; crash p1 ; step",
        &[("a value is chosen after p1 crashes", None)],
    );
}

#[test]
fn all_predicates_of_a_subject_are_about_the_same_node() {
    check(
        RAFT,
        &[
            ("a server crashes after voting for n1", Some(8)),
            ("a server crashes after voting for n2", None),
            ("a server votes and then times out", Some(10)),
            ("a server votes twice", Some(10)),
            ("a server crashes twice", Some(3)),
            ("a server crashes 3 times", None),
            ("a server restarts and becomes leader", None),
            ("the leader crashes and restarts", Some(9)),
            ("the leader crashes before committing", Some(8)),
            ("n1 crashes after being elected", Some(8)),
            ("n1 becomes leader in term 1", Some(7)),
            ("n1 becomes leader in term 2", None),
            ("a server is candidate in term 2", Some(10)),
        ],
    );
}

#[test]
fn an_adjective_is_a_further_predicate() {
    check(
        RAFT,
        &[
            ("a restarted server crashes", Some(3)),
            ("a restarted follower votes", None),
            ("a new leader crashes", None),
        ],
    );
    let run = "protocol raft ; with n 3, clients 0 ; fire n1 election timeout ; deliver n1 -> n2 ; deliver n2 -> n1 ; isolate n1 ; \
               fire n2 election timeout ; deliver n2 -> n3 ; deliver n3 -> n2 ; crash n2 ; crash n1 ; restart n1";
    check(
        run,
        &[
            ("the new leader crashes", Some(8)),
            ("the old leader crashes", Some(9)),
            ("the old leader restarts", Some(10)),
            ("a stale leader crashes", Some(9)),
            ("an isolated server crashes", Some(9)),
            ("an isolated server votes", None),
        ],
    );
}

#[test]
fn a_leader_that_is_elected_again_is_no_old_leader() {
    let elect = |node| format!("fire {node} election timeout ; until {node} is leader ; run 100 ms");
    let run =
        format!("protocol raft ; with n 3 ; {} ; {} ; {} ; crash n1", elect("n1"), elect("n2"), elect("n1"));
    check(
        &run,
        &[("the old leader crashes", None), ("the new leader crashes", Some(played(&run).unwrap().length()))],
    );
}

#[test]
fn only_a_client_that_has_asked_waits_for_an_answer() {
    check("protocol raft ; crash n1 ; c1 puts x 1", &[("a client waits for an answer", Some(2))]);
}

#[test]
fn clocks_are_compared_with_true_time_and_with_each_other() {
    check(
        "protocol raft ; clock of n1 jumps back 30 ms ; clock of n2 jumps forward 40 ms",
        &[
            ("a clock is off by more than 20 ms", Some(1)),
            ("a clock is off by more than 40 ms", None),
            ("two clocks differ by more than 60 ms", Some(2)),
            ("the clocks are within 1 ms of each other", Some(0)),
        ],
    );
}

#[test]
fn nodes_are_compared_with_each_other() {
    check(
        RAFT,
        &[
            ("n1 and n2 have different terms", Some(5)),
            ("three servers are in different terms", Some(10)),
            ("n1 and n2 have the same term and n1 is candidate", Some(6)),
            ("nobody has term 1 and n3 is crashed", Some(1)),
            ("n1 has 1 entry", Some(7)),
            ("a follower falls 1 entry behind", Some(7)),
            ("a follower is 2 entries behind", None),
        ],
    );
}

#[test]
fn partitions_have_words() {
    check(
        "protocol raft ; cut n1 | n2 ; cut n1, n2 | n3, n4, n5 ; heal ; cut n4, n5 | others",
        &[
            ("there is a partition", Some(1)),
            ("n1 is isolated", Some(2)),
            ("n4 is isolated", None),
            ("n4 is in the minority", Some(4)),
            ("the partition heals", Some(3)),
            ("the network splits twice", Some(4)),
        ],
    );
}

#[test]
fn a_condition_says_what_it_tests() {
    let meanings = |protocol: &str, condition: &str| {
        Predicate::parse(&played(&format!("protocol {protocol}")).unwrap(), condition)
            .unwrap()
            .meanings()
            .join("\n")
    };
    assert_eq!(meanings("raft", "n1 is leader"), "");
    expect_test::expect![[r#"
        “A before B”, “A without B”: B has not happened when A does, and need not follow.
        “votes for n1”: This counts only steps in which the node “votes for …”.
        “a server times out”: A server’s election timeout fires, and it asks for votes or pre-votes."#]]
    .assert_eq(&meanings("raft", "a server votes for n1 before timing out"));
    expect_test::expect![[r#"
        The states that are joined must hold at the same step.
        The parts of this condition may be about different transactions. “one participant commits and another aborts” is about one."#]].assert_eq(&meanings("two-phase-commit", "r1 is committed and r2 is aborted"));
}
