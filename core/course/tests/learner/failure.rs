//! Why an operation has failed.

use crate::{catalogue, grade, open, tasks};
use playground_core::action::Command;
use playground_core::script::play_on;
use playground_core::session::Session;
use playground_core::view::Lens;
use playground_course::arguments::default_arguments;
use playground_course::failure::failure_reason;

fn reasons(session: &mut Session) -> Vec<String> {
    let failed = session.operations().into_iter().filter(|own| own.is_refused);
    failed.map(|own| failure_reason(session, &own).unwrap()).collect()
}

/// Invokes every operation twice at the first and the last node of the matching kind, so that some calls reach a busy
/// client or a server that is not the leader.
fn invoke_everything(session: &mut Session) {
    let nodes = session.frame(&Lens::BARE).nodes;
    for (operation, spec) in (0u8..).zip(session.meta().operations) {
        let mut fitting = nodes.iter().filter(|node| node.kind == spec.on).map(|node| node.id);
        for node in [fitting.next(), fitting.next_back()].repeat(2).into_iter().flatten() {
            let command =
                Command::Operate { node, operation, args: default_arguments(session, node, operation) };
            if session.check(&command).is_ok() {
                session.command(command).unwrap();
            }
        }
    }
}

#[test]
fn no_system_explains_a_failure_by_a_bare_error_code() {
    for slug in catalogue().all().map(|entry| entry.meta.slug) {
        let mut session = open(slug);
        invoke_everything(&mut session);
        for _ in 0..60 {
            session.step();
        }
        for reason in reasons(&mut session) {
            assert!(reason.split(' ').count() > 2, "{slug}: {reason}");
        }
    }
}

#[test]
fn a_busy_client_keeps_its_reason_after_a_later_answer() {
    for (slug, lines, reason) in [
        (
            "spanner",
            "c1 writes x\nc1 writes y\nrun 500 ms",
            "Alice is still waiting for the previous transaction",
        ),
        (
            "partition",
            "until there is a leader\nrun 100 ms\nc1 puts pizza\nc1 puts pizza\nrun 100 ms",
            "c1 sends no new write while its last one is outstanding",
        ),
    ] {
        let mut session = open(slug);
        play_on(&mut session, lines).unwrap();
        assert_eq!(reasons(&mut session).last().unwrap(), reason);
    }
}

#[test]
fn an_unanswered_operation_is_explained_by_a_crash_a_pause_or_a_long_wait() {
    let task = &tasks("quorums.md")[0];
    for (lines, sentence) in [
        ("c1 puts x 25\ncrash c1", "c1 crashed before “put x 25” was answered."),
        ("c1 puts x 25\npause c1", "c1 has no answer to “put x 25”, and is paused."),
        (
            "cut c1 | n1, n2, n3\nc1 puts x 25\nrun 20 s",
            "c1 still has no answer to “put x 25”: play on, or check which nodes it can reach.",
        ),
    ] {
        let missing = grade(task, lines).missing.unwrap();
        assert!(missing.ends_with(sentence), "{missing}");
    }
}
