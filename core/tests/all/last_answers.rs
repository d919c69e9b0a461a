//! `show` and the inspector tell how a client's last operation ended, or that the operation is unanswered.

use crate::support::play_to_end;
use expect_test::expect;
use playground_core::id::NodeId;
use playground_core::session::Session;
use playground_core::view::{Lens, Panel};

/// Returns the answer that is added to the panels of c1.
fn added_answer(session: &Session) -> Option<String> {
    let frame = session.frame(&Lens::BARE);
    let client = frame.roster().iter().position(|member| member.name == "c1").unwrap();
    let Panel::Facts { facts, .. } = session.answer_panel(NodeId::at(client))? else { panic!("facts") };
    Some(frame.nodes[client].say(&facts[0].value))
}

#[test]
fn a_client_without_a_last_answer_in_its_view_gets_the_recorded_answer() {
    for (text, answer) in [
        ("lock\nwith job-ms 0\nc1 locks x", Some("lock x: ok 1")),
        ("lock\nwith job-ms 0\nc1 unlocks x", Some("unlock x: failed")),
        ("retry\nwith think-ms 0\nc1 orders", Some("order: ok")),
        ("circuit-breaker\nwith think-ms 0\ncrash s1\nc1 calls", Some("call: failed")),
        ("quorum\nwith load-ms 0\nc1 puts x 1", None),
        ("pbft\nc1 puts x 1", None),
    ] {
        let mut session = play_to_end(&format!("protocol {text}\nrun 1 s"));
        assert_eq!(added_answer(&session).as_deref(), answer, "{text}");
        session.seek(0);
        assert_eq!(added_answer(&session), None, "{text}");
    }
}

#[test]
fn a_request_that_is_stuck_is_reported_with_the_goal_and_is_no_failure() {
    let told = |seconds: u32, status_ms: u32| {
        let text = format!(
            "protocol pbft\nwith status-ms {status_ms}\ncut n2 | n3 | n4\nc1 adds y by 4\nrun 3 s\nheal\nrun {seconds} s\nshow properties"
        );
        let told = all_systems::tell(&text).unwrap();
        told.split_once("show properties\n").unwrap().1.to_owned()
    };
    expect![[r#"
        > unanswered: “add y 4” at c1, since step 3 (13 s ago); the goal requests-executed is not reached
        > no property has failed
    "#]]
    .assert_eq(&told(10, 0));
    assert_eq!(told(10, 200), "> all properties hold\n");
}
