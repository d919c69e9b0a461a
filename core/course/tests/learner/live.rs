//! The main actions of a live cluster.

use crate::{catalogue, open};
use expect_test::expect_file;
use playground_core::recipe::Recipe;
use playground_core::script::play_on;
use playground_core::session::Session;
use playground_core::view::{Lens, MarkKind};
use playground_course::live::MainAction;
use playground_engine::internal::{PROGRAM_NAMES, PROTOCOL_NAMES};
use std::fmt::Write;

/// Presses the button with this label, and returns the titles of its steps.
fn press(session: &mut dyn Session, label: &str) -> Result<String, String> {
    let meta = session.meta();
    let action = MainAction::of(meta).into_iter().find(|action| action.label(meta) == label).unwrap();
    let mut titles = vec![];
    for command in action.commands(session)? {
        session.command(command).unwrap_or_else(|refusal| panic!("{}, {label}: {refusal}", meta.slug));
        titles.push(session.frame(&Lens::BARE).last.unwrap().title.plain());
    }
    Ok(titles.join("; "))
}

/// Presses each button, and plays the line after it.
fn play(session: &mut dyn Session, story: &[(&str, &str)]) {
    for (label, line) in story {
        press(session, label).unwrap();
        play_on(session, line).unwrap();
    }
}

fn has_mark(session: &dyn Session, kind: MarkKind) -> bool {
    session.marks().iter().any(|mark| mark.kind == kind)
}

#[test]
fn each_system_has_three_to_five_main_actions_and_repair_undoes_their_faults() {
    let mut text = String::new();
    for (slug, _) in PROTOCOL_NAMES.iter().chain(PROGRAM_NAMES) {
        let session = &mut *catalogue().find(slug).unwrap().open(&Recipe::new(slug)).unwrap();
        let actions = MainAction::of(session.meta());
        assert!((3..=5).contains(&actions.len()), "{slug}");
        writeln!(text, "{slug}").unwrap();
        for action in actions {
            session.seek(session.present() + 60);
            assert!(action.is_offered(&session.frame(&Lens::BARE)), "{slug}: {action:?}");
            let label = action.label(session.meta());
            let outcome = press(session, &label).unwrap_or_else(|reason| format!("NOT POSSIBLE: {reason}"));
            writeln!(text, "  {label}: {outcome}").unwrap();
        }
        assert!(!MainAction::Repair.is_offered(&session.frame(&Lens::BARE)), "{slug}");
    }
    expect_file!["main_actions.txt"].assert_eq(&text);
}

#[test]
fn three_clicks_lose_a_write_of_raft_in_a_partition() {
    let session = &mut *open("raft");
    assert_eq!(press(session, "Crash the leader"), Err("there was no leader at that moment".into()));
    play_on(session, "until n2 is leader\nrun 100 ms").unwrap();
    play(session, &[("Partition", "run 20 ms"), ("Write", "")]);
    let request = session.frame(&Lens::BARE).flights.into_iter().max_by_key(|flight| flight.id).unwrap();
    assert_eq!(session.name(request.to), "n2", "the client has never heard from its leader");
    play_on(session, "run 1 s").unwrap();
    let before = session.present();
    play(session, &[("Repair", "run 1 s")]);
    let mut later = session.marks().iter().filter(|mark| mark.step > before);
    assert!(later.any(|mark| mark.kind == MarkKind::Lost));
    assert!(!has_mark(session, MarkKind::Violation));
}

#[test]
fn one_click_causes_a_view_change_in_an_idle_pbft() {
    for label in ["Make the primary lie", "Crash the primary"] {
        let session = &mut *open("pbft");
        play(session, &[(label, "run 2 s")]);
        assert!(has_mark(session, MarkKind::Elected), "{label}");
    }
}

#[test]
fn three_clicks_give_a_stale_read_of_quorums_that_do_not_intersect() {
    let recipe = Recipe { params: vec![("r".into(), 1), ("w".into(), 1)], ..Recipe::new("quorum") };
    let session = &mut *catalogue().find("quorum").unwrap().open(&recipe).unwrap();
    play(session, &[("Partition", ""), ("Write", "until c1 is answered"), ("Read", "until stale read")]);
}
