//! Requirements on every protocol of the catalogue, where a new one is picked up, and on some programs.

use crate::support::LoopBound;
use crate::support::{all_systems, built_in_programs, is_small, random_command, seeds};
use playground_core::action::Command;
use playground_core::id::NodeId;
use playground_core::kernel::KINDS_MAX;
use playground_core::recipe::Recipe;
use playground_core::registry::{Entry, catalogue, open};
use playground_core::scenario::Director;
use playground_core::session::{Ran, Session};
use playground_core::time::{MS, Time};
use playground_core::view::{Answer, Lens, Panel, Standing, Status, Threshold};
use playground_program::catalogue::is_built_in_program;
use std::collections::BTreeSet;

fn program(source: &str) -> &'static Entry {
    playground_quickjs::install();
    &playground_quickjs::catalogue(&[]).load(source).unwrap().entry
}

/// The systems that send messages without any request.
fn active_systems() -> impl Iterator<Item = &'static Entry> {
    let programs = [
        include_str!("../../../docs/examples/election.js"),
        include_str!("../../program/quickjs/tests/programs/raft.js"),
    ];
    catalogue().iter().chain(programs.map(program))
}

fn systems() -> impl Iterator<Item = &'static Entry> {
    let programs = [
        include_str!("../../../docs/examples/broadcast.js"),
        include_str!("../../program/templates/counter.js"),
    ];
    active_systems().chain(programs.map(program)).chain(built_in_programs())
}

/// Every scenario of every protocol, played.
fn scenarios() -> impl Iterator<Item = (&'static Entry, &'static str, Box<dyn Session>)> {
    systems().flat_map(|entry| {
        entry.scenarios.iter().filter(|scenario| is_small(scenario)).map(move |scenario| {
            let opened =
                entry.scenario(scenario.id).unwrap_or_else(|error| panic!("{}: {error}", scenario.id));
            (entry, scenario.id, opened.session)
        })
    })
}

#[test]
fn equal_recipes_give_equal_fingerprints_all_along() {
    for (entry, id, session) in scenarios() {
        let recipe = session.recipe();
        let (mut a, mut b) = (open(&recipe).unwrap(), open(&recipe).unwrap());
        let head = a.frame(&Lens::default()).head;
        assert_eq!(head, recipe.length, "{} {id} runs to its length", entry.meta.slug);
        for step in (0..=head).step_by(17) {
            assert_eq!(a.seek(step), step);
            assert_eq!(b.seek(step), step);
            assert_eq!(a.fingerprint(), b.fingerprint(), "{} {id} at step {step}", entry.meta.slug);
        }
    }
}

#[test]
fn seeking_back_and_forth_arrives_where_a_straight_run_arrives() {
    for (entry, id, mut session) in scenarios() {
        let head = session.seek(session.recipe().length);
        let marks: Vec<(u64, u64)> = (0..=head.min(400))
            .map(|step| {
                session.seek(step);
                (step, session.fingerprint())
            })
            .collect();
        for (step, fingerprint) in marks.iter().rev().step_by(3).chain(marks.iter().step_by(5)) {
            session.seek(*step);
            assert_eq!(session.fingerprint(), *fingerprint, "{} {id} back at step {step}", entry.meta.slug);
        }
        session.seek(head.min(400));
        let mut bound = LoopBound::default();
        while session.back() {
            bound.count();
            let step = session.frame(&Lens::default()).step;
            assert_eq!(
                session.fingerprint(),
                marks[step as usize].1,
                "{} {id} stepped back to {step}",
                entry.meta.slug
            );
        }
    }
}

#[test]
fn a_link_reopens_the_run() {
    for (entry, id, mut session) in scenarios() {
        let link = session.recipe().to_link();
        assert!(link.len() < 2_000, "{} {id}: the link has {} characters", entry.meta.slug, link.len());
        let mut again = open(&Recipe::from_link(&link).unwrap()).unwrap();
        let head = session.seek(session.recipe().length);
        assert_eq!(again.seek(head), head);
        assert_eq!(again.fingerprint(), session.fingerprint(), "{} {id}", entry.meta.slug);
    }
}

#[test]
fn every_twin_breaks_the_property_it_names_in_a_scenario_and_nothing_else_breaks() {
    for entry in systems() {
        let mut broken_by_twins = BTreeSet::new();
        for scenario in entry.scenarios {
            let mut session = entry.scenario(scenario.id).unwrap().session;
            session.seek(session.recipe().length);
            // A scenario may also show a failure after a violated assumption: that does not count as broken.
            let properties = session.findings().properties.into_iter();
            let broken: BTreeSet<&str> =
                properties.filter(|own| own.standing() == Standing::Broken).map(|own| own.id).collect();
            let is_on = |params: &&[(&str, u64)]| params.iter().all(|param| scenario.params.contains(param));
            let twins = || entry.meta.twins.iter().filter(|twin| is_on(&twin.params));
            if twins().next().is_none() {
                assert_eq!(
                    broken,
                    BTreeSet::new(),
                    "{} {}: the correct protocol",
                    entry.meta.slug,
                    scenario.id
                );
            }
            broken_by_twins.extend(twins().filter(|twin| broken.contains(twin.breaks)).map(|twin| twin.id));
        }
        let all: BTreeSet<&str> = entry.meta.twins.iter().map(|twin| twin.id).collect();
        assert_eq!(broken_by_twins, all, "{}: twins whose scenario shows the break", entry.meta.slug);
    }
}

#[test]
fn no_command_makes_a_run_panic_and_a_refusal_changes_nothing() {
    for entry in systems() {
        // The interpreter is slow.
        for seed in seeds(if is_built_in_program(entry.meta.slug) { 2 } else { 15 }) {
            let mut session = open(&Recipe { seed, ..Recipe::new(entry.meta.slug) }).unwrap();
            let mut chance = crate::support::Chance::new(seed);
            for _ in 0..150 {
                for _ in 0..chance.below(12) {
                    session.step();
                }
                let before = session.fingerprint();
                let command = random_command(&mut chance, session.meta(), &session.frame(&Lens::default()));
                let allowed = session.check(&command);
                match session.command(command.clone()) {
                    Ok(()) => assert_eq!(allowed, Ok(()), "{command:?} was said to be refused"),
                    Err(refusal) => {
                        assert_eq!(allowed, Err(refusal), "{command:?} was said to be allowed");
                        assert_eq!(session.fingerprint(), before, "a refused {command:?} changed something");
                    }
                }
            }
            let (step, fingerprint) = (session.frame(&Lens::default()).step, session.fingerprint());
            let mut again = open(&Recipe::from_link(&session.recipe().to_link()).unwrap()).unwrap();
            again.seek(step);
            assert_eq!(again.fingerprint(), fingerprint, "{} seed {seed} reopens", entry.meta.slug);
        }
    }
}

#[test]
fn a_node_has_the_same_face_whether_its_panels_are_made_or_not() {
    for (entry, id, session) in scenarios() {
        let whole = session.frame(&Lens::default());
        let faces = session.frame(&Lens { panels: false, ..Lens::default() });
        for (mut node, face) in whole.nodes.into_iter().zip(faces.nodes) {
            node.view.panels.retain(|panel| matches!(panel, Panel::Log(_)));
            assert_eq!(node.view, face.view, "{} of {} {id}", node.name, entry.meta.slug);
        }
    }
}

#[test]
fn a_picture_is_bounded_and_agrees_with_itself() {
    for (entry, id, mut session) in scenarios() {
        let head = session.recipe().length;
        for step in (0..=head).step_by(7) {
            session.seek(step);
            let frame = session.frame(&Lens::default());
            let place = format!("{} {id} at step {step}", entry.meta.slug);
            assert_eq!(frame.last.as_ref().map_or(0, |last| last.step), step, "{place}: the last step");
            for flight in &frame.flights {
                assert!(
                    usize::from(flight.kind) < entry.meta.messages.len(),
                    "{place}: a kind without a name"
                );
                assert!(
                    flight.sent_at <= frame.now && flight.sent_step <= step,
                    "{place}: a message from the future"
                );
                assert!(
                    flight.from.index() < frame.nodes.len() && flight.to.index() < frame.nodes.len(),
                    "{place}"
                );
            }
            for node in &frame.nodes {
                assert!(!node.view.role.is_empty(), "{place}: {} has no role", node.name);
                assert!(node.view.panels.len() <= 12, "{place}: {} has too many panels", node.name);
                if let Some(quorum) = &node.view.quorum {
                    let names: BTreeSet<_> = quorum.notches.iter().map(|notch| notch.node).collect();
                    assert_eq!(names.len(), quorum.notches.len(), "{place}: a voter stands twice");
                    let voters = quorum.notches.len();
                    let is_possible = match quorum.threshold {
                        Threshold::Of(needed) => needed <= voters.max(1),
                        Threshold::Joint(halves) => {
                            halves.iter().all(|half| half.needed <= half.of && half.of <= voters)
                        }
                    };
                    assert!(is_possible, "{place}: an impossible threshold");
                    let cut = |notch: &&playground_core::view::Notch| notch.answer == Answer::Unreachable;
                    let reason = !frame.cuts.is_empty()
                        || frame
                            .nodes
                            .iter()
                            .any(|node| node.status == playground_core::view::Status::Crashed);
                    assert!(
                        reason || !quorum.notches.iter().any(|notch| cut(&notch)),
                        "{place}: unreachable without a fault"
                    );
                }
            }
            if let Some(last) = frame.last {
                // A program's sentences quote JSON.
                let holes: &[&str] = if entry.meta.is_program() { &["{me}"] } else { &["{", "}"] };
                for why in &last.whys {
                    assert!(
                        !holes.iter().any(|hole| why.sentence.plain().contains(hole)),
                        "{place}: a hole in “{}”",
                        why.sentence.plain()
                    );
                    assert!(!why.section.is_empty(), "{place}: rule {} names no section", why.rule);
                }
            }
        }
    }
}

#[test]
fn a_cause_always_lies_before_its_effect() {
    for (entry, id, mut session) in scenarios() {
        let head = session.recipe().length;
        for step in session.steps(1..head + 1) {
            assert!(step.cause.is_none_or(|cause| cause < step.step), "{} {id}: {step:?}", entry.meta.slug);
        }
    }
}

#[test]
fn measures_are_of_the_present_step_however_it_was_reached() {
    for (entry, id, mut session) in scenarios() {
        assert!(entry.meta.messages.len() <= KINDS_MAX, "{}: each kind is counted apart", entry.meta.slug);
        let head = session.recipe().length;
        session.seek(head);
        let end = entry.measure(&*session);
        assert_eq!(end.sent.len(), entry.meta.messages.len());
        session.seek(head / 2);
        let half = entry.measure(&*session);
        assert!(half.sent.iter().sum::<u64>() <= end.sent.iter().sum(), "{} {id}", entry.meta.slug);
        session.seek(head / 3);
        session.seek(head / 2);
        assert_eq!(entry.measure(&*session), half, "{} {id}", entry.meta.slug);
        session.seek(head);
        assert_eq!(entry.measure(&*session), end, "{} {id}", entry.meta.slug);
    }
}

#[test]
fn a_fork_keeps_the_branch_it_came_from() {
    for entry in systems() {
        let mut opened = entry.scenario(entry.scenarios[0].id).unwrap();
        let session = &mut *opened.session;
        let head = session.recipe().length;
        session.seek(head);
        let end = session.fingerprint();
        session.seek(head / 2);
        let frame = session.frame(&Lens::default());
        let running = frame.nodes.iter().find(|node| node.status == Status::Up).unwrap();
        session.command(Command::Crash(running.id)).unwrap();
        session.run_until(Time(u64::MAX), 50);
        assert_eq!(session.branches().len(), 2, "{}", entry.meta.slug);
        assert_eq!(session.branches()[1].parent, Some(0));
        assert!(session.switch(0));
        session.seek(head);
        assert_eq!(session.fingerprint(), end, "{}: the old branch is as it was", entry.meta.slug);
        assert!(session.switch(1));
        assert_eq!(session.frame(&Lens::default()).step, head / 2, "{}: at the fork", entry.meta.slug);
    }
}

/// A hand crashes a node twenty steps on; from before that, the run goes on as if nobody had.
#[test]
fn left_alone_a_run_goes_on_without_later_hands() {
    for entry in systems() {
        let slug = entry.meta.slug;
        let mut untouched = open(&Recipe::new(slug)).unwrap();
        let reached = untouched.seek(40);
        let mut session = open(&Recipe::new(slug)).unwrap();
        let at = session.seek(reached / 2);
        session.timeline_mut().leave_alone().unwrap();
        assert_eq!(session.branches().len(), 1, "{slug}: no hand came later");
        session.command(Command::Crash(session.frame(&Lens::default()).nodes[0].id)).unwrap();
        let handled = (session.seek(at + 1), session.fingerprint());
        session.seek(at);
        session.timeline_mut().leave_alone().unwrap();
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
        let mut session = open(&Recipe::new(entry.meta.slug)).unwrap();
        assert_ne!(session.run_until(Time(50 * MS), 1_000_000), Ran::OutOfSteps);
        assert_eq!(session.run_until(Time(u64::MAX), 10), Ran::OutOfSteps, "{} goes on", entry.meta.slug);
        let mut director = Director::new(&mut *session);
        director.step();
    }
}

#[test]
fn what_is_done_to_a_message_says_to_which() {
    for entry in active_systems() {
        let mut session = open(&Recipe::new(entry.meta.slug)).expect("it opens");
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
        let expected =
            [format!("{capital} is delayed manually by 20 ms"), format!("{capital} is duplicated manually")];
        // From the end of the run, and from before any of it.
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
        assert_eq!(last.title.plain(), format!("{capital} is dropped manually"));
    }
}

#[test]
fn every_system_has_simplifications_sources_and_one_detector_for_each_kind_of_anomaly() {
    for entry in all_systems().filter(|entry| entry.meta.group != "Examples") {
        let slug = entry.meta.slug;
        assert!(entry.simplifications().len() >= 3 && !entry.meta.sources.is_empty(), "{slug}");
        let kinds = open(&Recipe::new(slug)).unwrap().anomaly_kinds();
        let ids: BTreeSet<&str> = kinds.iter().map(|kind| kind.id()).collect();
        assert_eq!(ids.len(), kinds.len(), "{slug} has two detectors of one kind");
    }
}
