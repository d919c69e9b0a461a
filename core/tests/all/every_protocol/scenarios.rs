//! Plays each scenario once, and runs every general check on that session.
//!
//! A program's calls are cached for each thread, so a check here costs much less than a test of its own.
//! `CHAOS_OF=raft,swim` selects systems.

use super::{departures, endings, fault_model, frames, programs, systems};
use crate::support::{all_systems, is_selected, is_small, misses_goal};
use crate::{figures, language, story_names};
use all_systems::find;
use playground_core::action::Command;
use playground_core::kernel::KINDS_MAX;
use playground_core::protocol::Twin;
use playground_core::recipe::Recipe;
use playground_core::registry::{Entry, Opened};
use playground_core::scenario::Scenario;
use playground_core::session::Session;
use playground_core::time::Time;
use playground_core::view::{Lens, Panel, Standing, Status};
use std::collections::BTreeSet;

#[test]
fn every_scenario_of_a_protocol_in_rust_passes_the_general_checks() {
    check_systems(systems().filter(is_selected).filter(|entry| !entry.meta.is_program()));
}

#[test]
fn every_scenario_of_a_program_passes_the_general_checks() {
    check_systems(systems().filter(is_selected).filter(|entry| entry.meta.is_program()));
}

fn check_systems(entries: impl Iterator<Item = &'static Entry>) {
    let mut offenders = vec![];
    for entry in entries {
        check_system(entry, &mut offenders);
    }
    assert!(offenders.is_empty(), "scenarios that fail a check:\n{}", offenders.join("\n"));
}

fn check_system(entry: &Entry, offenders: &mut Vec<String>) {
    let slug = entry.meta.slug;
    let is_in_catalogue = all_systems().any(|listed| listed.meta.slug == slug);
    let is_built_in_program = is_in_catalogue && entry.meta.is_program();
    let (mut shown_twins, mut program_endings) = (BTreeSet::new(), programs::Endings::default());
    for (index, scenario) in entry.scenarios.iter().enumerate() {
        let name = &format!("{slug}/{}", scenario.id);
        // Names the scenario if the engine panics.
        println!("{name}");
        let Opened { mut session, opens_at } = entry.scenario(scenario.id).unwrap();
        let session = &mut session;
        if is_small(scenario) {
            a_node_has_the_same_summary_with_and_without_panels(session, name);
            let fingerprints = fingerprints_from_the_link(session, name);
            seeking_arrives_where_a_straight_run_arrives(session, &fingerprints, name);
            frames_are_bounded_and_consistent(session, name);
            a_cause_lies_before_its_effect(session, name);
            measures_are_of_the_present_step_however_it_was_reached(entry, session, name);
        }
        if is_in_catalogue {
            language::check_text_of(&session.recipe(), opens_at);
            // This check must be the first to draw, so that the session has cached no figures yet.
            figures::are_the_same_however_a_step_is_reached(entry, session, name);
            offenders.extend(figures::subject::every_step_has_one_subject(
                session,
                name,
                |session, figures| {
                    if is_built_in_program {
                        programs::check_step(session, figures, name);
                    }
                },
            ));
            offenders.extend(fault_model::check(session, name));
            offenders.extend(endings::check(scenario, session, name));
            if is_small(scenario) {
                offenders.extend(departures::check(entry, &session.recipe(), name));
                offenders.extend(story_names::shown_ids(entry, scenario, session, name));
            }
        }
        if is_built_in_program {
            program_endings.add(entry, session, name);
        }
        shown_twins.extend(only_twins_break_properties(entry, scenario, session, name));
        if index == 0 {
            a_fork_keeps_the_branch_it_came_from(session, name);
        }
    }
    if is_built_in_program {
        program_endings.assert_complete(entry);
    }
    let twins: BTreeSet<_> = entry.meta.twins.iter().map(|twin| twin.id).collect();
    assert_eq!(shown_twins, twins, "{slug}: the twins that break their property in a scenario");
}

fn a_node_has_the_same_summary_with_and_without_panels(session: &Session, name: &str) {
    let whole = session.frame(&Lens::default());
    let summaries = session.frame(&Lens { panels: false, ..Lens::default() });
    for (mut node, summary) in whole.nodes.into_iter().zip(summaries.nodes) {
        node.view.panels.retain(|panel| matches!(panel, Panel::Log(_)));
        assert_eq!(node.view, summary.view, "{name}@{}: {}", whole.step, node.name);
    }
}

/// Fingerprints are compared at every step up to this one; later steps are only sampled.
const DENSE_STEPS: u64 = 400;

/// Replays a run from its link. Returns `(step, fingerprint)` for each step up to `DENSE_STEPS`, every 17th step, and the last step.
fn fingerprints_from_the_link(session: &Session, name: &str) -> Vec<(u64, u64)> {
    let (link, length) = (session.recipe().to_link(), session.length());
    assert!(link.len() < 2_000, "{name}: the link has {} characters", link.len());
    let recipe = Recipe::from_link(&link).unwrap();
    assert_eq!(recipe.length, length, "{name}");
    let mut straight = find(&recipe.protocol).unwrap().begin(&recipe).unwrap();
    let fingerprint = |step| {
        assert_eq!(straight.seek(step), step, "{name}: the link ends early");
        (step, straight.fingerprint())
    };
    (0..=length)
        .filter(|step| *step <= DENSE_STEPS || step % 17 == 0 || *step == length)
        .map(fingerprint)
        .collect()
}

fn seeking_arrives_where_a_straight_run_arrives(
    session: &mut Session,
    fingerprints: &[(u64, u64)],
    name: &str,
) {
    let dense = fingerprints.iter().filter(|(step, _)| *step <= DENSE_STEPS);
    let jumps = dense.clone().rev().step_by(3).chain(dense.step_by(5));
    for &(step, fingerprint) in fingerprints.iter().chain(jumps) {
        assert_eq!((session.seek(step), session.fingerprint()), (step, fingerprint), "{name}@{step}");
    }
    let start = session.seek(session.length().min(DENSE_STEPS));
    for &(step, fingerprint) in fingerprints[..start as usize].iter().rev() {
        assert!(session.back(), "back to {name}@{step}");
        assert_eq!((session.present(), session.fingerprint()), (step, fingerprint), "back to {name}@{step}");
    }
    assert!(!session.back(), "{name} has a step before the first");
}

fn frames_are_bounded_and_consistent(session: &mut Session, name: &str) {
    let length = session.length();
    for step in (0..=length).step_by(7) {
        session.seek(step);
        let frame = session.frame(&Lens::default());
        assert_eq!((frame.step, frame.head), (step, length), "{name}");
        frames::is_bounded_and_consistent(session.meta(), &frame, &format!("{name}@{step}"));
    }
}

fn a_cause_lies_before_its_effect(session: &mut Session, name: &str) {
    for step in session.steps(1..session.length() + 1) {
        assert!(step.cause.is_none_or(|cause| cause < step.step), "{name}: {step:?}");
    }
}

fn measures_are_of_the_present_step_however_it_was_reached(entry: &Entry, session: &mut Session, name: &str) {
    assert!(entry.meta.messages.len() <= KINDS_MAX, "{name}: each kind is counted apart");
    let head = session.length();
    let [end, half, _, half_again, end_again] = [head, head / 2, head / 3, head / 2, head].map(|step| {
        session.seek(step);
        session.measures()
    });
    assert_eq!(end.sent.len(), entry.meta.messages.len(), "{name}");
    assert!(half.sent.iter().sum::<u64>() <= end.sent.iter().sum(), "{name}");
    assert_eq!(half_again, half, "{name}@{}", head / 2);
    assert_eq!(end_again, end, "{name}@{head}");
}

/// Asserts that a scenario without twins breaks no property. Returns the ids of the enabled twins that broke their property or goal.
fn only_twins_break_properties(
    entry: &Entry,
    scenario: &Scenario,
    session: &mut Session,
    name: &str,
) -> Vec<&'static str> {
    session.seek(session.length());
    // A scenario may also show a failure after a violated assumption: that does not count as broken.
    let properties = session.findings().properties.into_iter();
    let broken: Vec<_> =
        properties.filter(|own| own.standing() == Standing::Broken).map(|own| own.id).collect();
    let is_on = |twin: &&Twin| twin.params.iter().all(|param| scenario.params.contains(param));
    let twins: Vec<_> = session.meta().twins.iter().filter(is_on).collect();
    assert!(broken.is_empty() || !twins.is_empty(), "{name}: the correct protocol breaks {broken:?}");
    // The page shows the twin's title beside the scenario's title.
    if let Some(variant) = scenario.title.strip_prefix("Faulty variant: ") {
        assert!(
            twins.iter().any(|twin| twin.title.eq_ignore_ascii_case(variant)),
            "{name}: a twin has two names"
        );
    }
    let is_missed = |id: &str| misses_goal(entry, &session.recipe(), id) == Some(true);
    twins
        .iter()
        .filter(|twin| broken.contains(&twin.breaks) || is_missed(twin.breaks))
        .map(|twin| twin.id)
        .collect()
}

/// Asserts that forking the run halfway leaves the original branch unchanged. Leaves `session` on the new branch.
fn a_fork_keeps_the_branch_it_came_from(session: &mut Session, name: &str) {
    let head = session.seek(session.length());
    let end = session.fingerprint();
    session.seek(head / 2);
    let frame = session.frame(&Lens::BARE);
    let running = frame.nodes.iter().find(|node| node.status == Status::Up).unwrap();
    session.command(Command::Crash(running.id)).unwrap();
    session.run_until(Time(u64::MAX), 50);
    assert_eq!(session.branches().len(), 2, "{name}");
    assert_eq!(session.branches()[1].parent, Some(0), "{name}");
    assert!(session.switch(0), "{name}");
    session.seek(head);
    assert_eq!(session.fingerprint(), end, "{name}: the old branch is as it was");
    assert!(session.switch(1), "{name}");
    assert_eq!(session.frame(&Lens::default()).step, head / 2, "{name}: at the fork");
}
