//! Checks that run on every system of the catalogue, and on some example programs. A new system is included automatically.

mod departures;
mod endings;
mod fault_model;
mod frames;
mod programs;
mod random_commands;
mod scenarios;

use crate::support::{LoopBound, all_systems, built_in_programs};
use all_systems::open;
use playground_core::action::Command;
use playground_core::id::NodeId;
use playground_core::recipe::Recipe;
use playground_core::registry::{Entry, catalogue};
use playground_core::scenario::Director;
use playground_core::session::Ran;
use playground_core::time::{MS, Time};
use playground_core::view::Lens;
use std::collections::BTreeSet;

fn program(source: &str) -> &'static Entry {
    &playground_quickjs::catalogue(&[]).load(source).unwrap().entry
}

/// Returns the systems that send messages on their own, without a client request.
fn active_systems() -> impl Iterator<Item = &'static Entry> {
    let programs = [
        include_str!("../../../../docs/examples/election.js"),
        include_str!("../../../program/quickjs/tests/programs/raft.js"),
    ];
    catalogue().iter().chain(programs.map(program))
}

fn systems() -> impl Iterator<Item = &'static Entry> {
    let programs = [
        include_str!("../../../../docs/examples/broadcast.js"),
        include_str!("../../../program/templates/counter.js"),
    ];
    active_systems().chain(programs.map(program)).chain(built_in_programs())
}

/// Calling `leave_alone` at a step before a crash command creates a branch that is identical to a run without the crash.
#[test]
fn left_alone_a_run_goes_on_without_later_hands() {
    for entry in systems() {
        let slug = entry.meta.slug;
        let mut untouched = open(&Recipe::new(slug)).unwrap();
        let reached = untouched.seek(40);
        let mut session = open(&Recipe::new(slug)).unwrap();
        let at = session.seek(reached / 2);
        session.leave_alone().unwrap();
        assert_eq!(session.branches().len(), 1, "{slug}: no hand came later");
        session.command(Command::Crash(session.frame(&Lens::default()).nodes[0].id)).unwrap();
        let handled = (session.seek(at + 1), session.fingerprint());
        session.seek(at);
        session.leave_alone().unwrap();
        assert_eq!((session.branch(), session.branches()[1].title.as_str()), (1, "later commands discarded"));
        session.seek(reached);
        assert_eq!(session.fingerprint(), untouched.fingerprint(), "{slug}");
        assert!(session.switch(0));
        assert_eq!((session.seek(at + 1), session.fingerprint()), handled, "{slug}: the hand is kept");
    }
}

#[test]
fn a_bounded_run_stops_for_a_reason() {
    for entry in active_systems() {
        let mut session = open(&Recipe::of(entry.meta)).unwrap();
        assert_ne!(session.run_until(Time(50 * MS), 1_000_000), Ran::OutOfSteps);
        assert_eq!(session.run_until(Time(u64::MAX), 10), Ran::OutOfSteps, "{} goes on", entry.meta.slug);
        let mut director = Director::new(&mut session);
        director.step();
    }
}

#[test]
fn what_is_done_to_a_message_says_to_which() {
    for entry in active_systems() {
        let mut session = open(&Recipe::of(entry.meta)).expect("it opens");
        let mut bound = LoopBound::default();
        while session.frame(&Lens::default()).flights.is_empty() {
            bound.count();
            assert!(session.step(), "{}: nothing is ever sent", entry.meta.slug);
        }
        let before = session.present();
        let frame = session.frame(&Lens::default());
        let flight = &frame.flights[0];
        let name = |id: NodeId| frame.nodes[id.index()].name.clone();
        let kind = entry.meta.messages[usize::from(flight.kind)].name;
        let which = format!("{kind} from {} to {}", name(flight.from), name(flight.to));
        let capital = which[..1].to_uppercase() + &which[1..];
        session.command(Command::Delay { message: flight.id, by_us: 20_000 }).unwrap();
        session.command(Command::Duplicate(flight.id)).unwrap();
        let expected = [format!("{capital} is delayed by 20 ms"), format!("{capital} is duplicated")];
        // The titles are the same whether the session is at the end of the run or at step 0.
        for step in [before + 2, 0] {
            session.seek(step);
            let steps = session.steps(before + 1..before + 3);
            let titles: Vec<_> = steps.iter().map(|step| step.title.plain()).collect();
            assert_eq!(titles, expected, "{}", entry.meta.slug);
        }
        session.seek(before);
        session.command(Command::Drop(flight.id)).unwrap();
        assert_eq!(session.branches()[1].title, format!("drop {which}"));
        let last = session.frame(&Lens::default()).last.expect("a step was taken");
        assert_eq!(last.title.plain(), format!("{capital} is lost"));
    }
}

#[test]
fn every_system_has_simplifications_sources_and_one_detector_for_each_kind_of_anomaly() {
    for entry in all_systems().filter(|entry| entry.meta.group != "Examples") {
        let slug = entry.meta.slug;
        assert!(entry.meta.simplifications.len() >= 3 && !entry.meta.sources.is_empty(), "{slug}");
        let kinds = open(&Recipe::new(slug)).unwrap().anomaly_specs();
        let ids: BTreeSet<&str> = kinds.iter().map(|kind| kind.id()).collect();
        assert_eq!(ids.len(), kinds.len(), "{slug} has two detectors of one kind");
    }
}
