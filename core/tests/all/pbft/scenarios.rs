//! The scenarios of PBFT: each plays, and ends as its caption says; and the messages of a request are counted.

use super::frames::{broken, cells, certificates, log, registers};
use crate::support::{Play, fact, open_with};
use all_systems::find;
use playground_core::id::NodeId;
use playground_core::scenario::Director;
use playground_core::time::{MS, Time};
use playground_core::trace::MarkKind;
use playground_core::view::{CellState, Lens, Panel, Standing};

fn play(id: &str) -> Play {
    Play::new("pbft", id, Lens::default())
}

#[test]
fn a_request_without_faults_takes_as_many_messages_as_the_formula_says() {
    for n in [4_u64, 5, 6, 7, 10, 31] {
        let mut session = open_with("pbft", &[("n", n)]);
        let client = NodeId(n as u16);
        Director::new(&mut session).operate(client, 0, &[0, 5, 0]);
        session.run_until(Time(200 * MS), 1_000_000);
        let measures = session.measures();
        assert_eq!(measures.sent.iter().sum::<u64>(), 2 * n * n - n + 1, "{n} replicas");
        let value = measures.values.iter().find(|value| value.id == "messages-per-request").unwrap();
        let formula = Some((2 * n * n - n + 1) as f64);
        assert_eq!((value.value, value.theory), (formula, formula), "{n} replicas");
    }
}

#[test]
fn an_equivocating_primary_commits_nothing_and_the_next_view_everything_once() {
    let mut play = play("equivocating-primary");
    // n3 sees two digests side by side, and the threshold's reason under them; nobody has refused anything.
    let wanted = [
        "3b6f prepared at 1 in view 0 (needs 3, n1’s is the pre-prepare): 2",
        "rival: 980b prepared at 1 in view 0 (needs 3): 2",
    ];
    let mut seen = 0;
    for step in 1..=66 {
        play.session.seek(step);
        let frame = play.session.frame(&Lens::default());
        let lines = certificates(&frame, 2);
        if lines.windows(2).any(|pair| pair == wanted) {
            seen += 1;
            assert_eq!(fact(&frame, 2, "other prepare"), "n2 signed 980b instead at 1");
        }
        if let Some(at) = lines.iter().position(|line| line.contains("prepared")) {
            let rest = lines[at + 1..].iter().find(|line| !line.starts_with("rival"));
            assert_eq!(rest.map(String::as_str), Some("?"), "step {step}");
        }
    }
    assert!(seen > 0);
    let end = play.end();
    for backup in [1, 2, 3] {
        assert_eq!(registers(&end, backup), ["11", "0", "0"]);
        assert_eq!(fact(&end, backup, "view"), "1, active");
        // Nothing was committed in view 0.
        assert_eq!(log(&end, backup).cells.iter().map(|cell| cell.term).collect::<Vec<_>>(), [1, 1]);
    }
    assert!(play.count("its digest differs from the pre-prepare’s") > 10);
    // One sentence says what the primary of the next view does; the reasons after it say which and why.
    let step = play
        .session
        .steps(1..play.length + 1)
        .into_iter()
        .find(|step| step.marks.contains(&MarkKind::Elected))
        .unwrap();
    let said: Vec<_> = step.whys.iter().map(|why| (why.is_main, why.sentence.plain())).collect();
    assert_eq!(
        said[1],
        (true, "n2 starts view 1 as its primary; after the stable checkpoint at 0, it proposes 2 prepared requests again and fills 0 gaps with null requests".into())
    );
    assert_eq!(
        said[2].1,
        "n2 proposes digest 980b at sequence number 1 again: its certificate, from view 0, is the latest reported for that number"
    );
    assert!(said.iter().all(|(is_main, line)| *is_main == line.starts_with("n2 starts")));
    // A backup's main reason is also about the new view.
    let enters = play.session.steps(1..play.length + 1).into_iter().flat_map(|step| step.whys);
    let enters: Vec<_> = enters.filter(|why| why.is_main && why.rule.contains("view")).collect();
    assert!(
        enters.iter().any(|why| why.sentence.plain()
            == "n1 verifies the new-view from n2 and enters view 1, taking over 2 prepared requests and 0 null requests")
    );
    // A replica that waits for more votes reports its count, and shows no failed guard for the missing votes.
    assert!(play.count("and waits for more: besides the pre-prepare it has 1 of 2") > 0);
    for step in play.session.steps(1..play.length + 1) {
        let counts =
            step.whys.iter().filter(|why| why.rule.starts_with("await") || why.rule.starts_with("count"));
        counts.flat_map(|why| &why.guards).filter(|guard| !guard.holds).for_each(|guard| {
            assert!(guard.text.starts_with("not prepared at"), "{}", guard.text);
        });
    }
}

#[test]
fn a_false_answer_comes_first_and_is_outvoted() {
    let mut play = play("lying-replica");
    let end = play.end();
    assert_eq!(fact(&end, 4, "last answer"), "x + 5: 5");
    let replies: Vec<String> = play.told().into_iter().filter(|line| line.contains("reply from")).collect();
    assert_eq!(
        replies[0],
        "c1 counts the reply from n2 to request 1: 1 of the f + 1 = 2 matching replies it needs"
    );
}

#[test]
fn forgeries_are_rejected_each_of_them() {
    let mut play = play("forged-signatures");
    let end = play.end();
    // Two pre-prepares to three backups, each with the prepares and commits of the two others.
    assert!(play.count("the signature is invalid") >= 24);
    assert!((1..4).all(|backup| registers(&end, backup) == ["11", "0", "0"]));
    // All was committed in view 0, also what n3 executed while it waited for view 1.
    assert_eq!(
        [1, 2, 3].map(|backup| fact(&end, backup, "view")),
        ["0, active", "1, waits for its new-view", "0, active"]
    );
    for backup in [1, 2, 3] {
        assert_eq!(log(&end, backup).cells.iter().map(|cell| cell.term).collect::<Vec<_>>(), [0, 0]);
    }
}

#[test]
fn one_silent_replica_is_not_missed_and_a_silent_primary_is_replaced() {
    let end = play("silent-backup").end();
    assert_eq!(fact(&end, 4, "last answer"), "x ← 5: ok");
    assert_eq!(fact(&end, 0, "view"), "0, active");
    let end = play("silent-primary").end();
    assert_eq!(fact(&end, 4, "last answer"), "x ← 5: ok");
    assert_eq!(fact(&end, 1, "view"), "1, active");
}

#[test]
fn a_stable_checkpoint_moves_the_watermarks_everywhere() {
    let end = play("checkpoint").end();
    assert!((0..4).all(|replica| fact(&end, replica, "watermarks") == "h = 4, H = 12"));
    assert!((0..4).all(|replica| cells(&end, replica) == [(5, "c1’s x ← 5", CellState::Committed)]));
    let mut play = play("catch-up");
    let end = play.end();
    assert!((0..4).all(|replica| fact(&end, replica, "last executed") == "6"));
    assert!((0..4).all(|replica| registers(&end, replica) == ["6", "0", "0"]));
    assert_eq!(play.count("installs the state at sequence number 4"), 1);
}

#[test]
fn one_traitor_more_than_f_breaks_agreement() {
    let mut play = play("too-many-traitors");
    let end = play.end();
    assert_eq!(broken(&end), ["agreement", "one-certificate"]);
    let findings = play.session.findings();
    let agreement = findings.property("agreement").unwrap();
    assert_eq!((agreement.standing(), agreement.failure.is_some()), (Standing::NotGuaranteed, true));
    assert_eq!(findings.property("in-order").unwrap().standing(), Standing::Holds);
    assert_eq!((registers(&end, 2)[0].as_str(), registers(&end, 3)[0].as_str()), ("1", "10"));
    let betrayed = CellState::Betrayed;
    assert_eq!(cells(&end, 2)[0], (1, "c1’s x ← 1 at n4, here c2’s x ← 10", betrayed));
    assert_eq!(cells(&end, 3)[0], (1, "c2’s x ← 10 at n3, here c1’s x ← 1", betrayed));
    // The panel explains that nothing is guaranteed with more than f Byzantine replicas.
    let told = end.nodes[2].view.panels.iter().find_map(|panel| match panel {
        Panel::Facts { title, facts, .. } if title == "Quorum size" => {
            facts.iter().find(|fact| fact.label.starts_with("Byzantine"))
        }
        _ => None,
    });
    assert_eq!(end.nodes[2].say(&told.unwrap().value), "2, more than f: nothing is promised (§3)");
    assert_eq!(fact(&end, 2, "two certificates share"), "at least 2 replicas, perhaps none of them correct");
    // Traitors are not compared with anybody.
    assert!([0, 1].iter().all(|traitor| cells(&end, *traitor).iter().all(|cell| cell.2 != betrayed)));
}

#[test]
fn a_log_entry_is_marked_as_betrayed_exactly_when_agreement_fails() {
    for scenario in find("pbft").unwrap().scenarios {
        let end = play(scenario.id).end();
        let replicas = end.nodes.iter().filter(|node| node.view.role != "client").count();
        let is_marked =
            (0..replicas).any(|at| cells(&end, at).iter().any(|cell| cell.2 == CellState::Betrayed));
        assert_eq!(is_marked, broken(&end).contains(&"agreement"), "{}", scenario.id);
    }
}

/// A step's explanation always lists the paper's preconditions. If a twin ignores one, it is shown as failed, with “the node acts anyway”.
#[test]
fn what_a_twin_does_not_check_is_said_to_be_not_checked() {
    let votes = ["committed", "count-commit", "count-prepare", "prepared"];
    let views = ["await-new-view", "count-view-change", "enter-view", "new-view"];
    for scenario in find("pbft").unwrap().scenarios {
        let mut wanted = match scenario.id {
            "twin-f-plus-1" => votes.to_vec(),
            "twin-2f-plus-1" => [votes, views].concat(),
            "twin-no-certificates" => vec!["send-view-change-bare"],
            "twin-unmatched-digests" => vec!["committed", "count-prepare", "prepared-unmatched"],
            "twin-no-signature-check" => [&votes[..], &["believe-signature"]].concat(),
            "twin-out-of-order" => vec!["execute"],
            "twin-first-reply" => vec!["accept-first"],
            _ => vec![],
        };
        wanted.sort_unstable();
        assert_eq!(play(scenario.id).rules_that_ignore_a_guard(), wanted, "{}", scenario.id);
    }
}

/// A certificate is the same in a sentence and in the ring beside it.
#[test]
fn a_replica_that_is_ready_shows_the_certificate_that_made_it_so() {
    let (mut ready, mut other) = (0, vec![]);
    for id in ["normal-request", "checkpoint", "silent-primary", "equivocating-primary"] {
        let mut play = play(id);
        for step in play.session.steps(1..play.length + 1) {
            let word = ["committed", "prepared"]
                .into_iter()
                .find(|rule| step.whys.iter().any(|why| why.rule == *rule));
            let (Some(node), Some(word)) = (step.node, word) else { continue };
            play.session.seek(step.step);
            let frame = play.session.frame(&Lens::default());
            ready += 1;
            if !frame.nodes[node.index()]
                .view
                .quorum
                .as_ref()
                .is_some_and(|ring| ring.is_reached() && ring.purpose.contains(word))
            {
                other.push((id, step.step, word));
            }
        }
    }
    // In this scenario several requests are in progress at once, so the ring already shows the next request.
    other.retain(|(id, _, word)| (*id, *word) != ("equivocating-primary", "committed"));
    assert!(ready > 50 && other.is_empty(), "{ready} ready, {other:?}");
}

#[test]
fn a_request_that_a_liar_proposes_is_proposed() {
    let mut play = play("equivocating-primary");
    play.session.seek(4);
    let phases = play.session.frame(&Lens::default()).phases;
    let current: Vec<_> = phases.iter().map(|track| track.current_phase().unwrap()).collect();
    assert_eq!(current, ["request", "pre-prepare"]);
}
