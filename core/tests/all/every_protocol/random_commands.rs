//! Runs with random commands, some of them nonsense: no command causes a panic, a refusal changes nothing, the link reopens the
//! run, and no reason contradicts itself.

use super::systems;
use crate::reasons::Reasons;
use crate::support::{Chance, entries, is_selected, is_small, random_command, seeds};
use all_systems::open;
use playground_core::action::Command;
use playground_core::param::{ParamGroup, ParamKind};
use playground_core::recipe::Recipe;
use playground_core::registry::Entry;
use playground_core::session::Session;
use playground_core::view::Lens;
use playground_program::catalogue::is_built_in_program;

#[test]
fn no_command_makes_a_protocol_in_rust_panic_and_no_reason_contradicts_itself() {
    for entry in entries() {
        let (slug, mut reasons) = (entry.meta.slug, Reasons::default());
        for scenario in entry.scenarios.iter().filter(|scenario| is_small(scenario)) {
            reasons.add_run(
                &mut entry.scenario(scenario.id).unwrap().session,
                &format!("{slug}/{}", scenario.id),
            );
        }
        for seed in seeds(48) {
            let name = &format!("{slug}, seed {seed}");
            let start = Recipe { seed, params: design(entry, seed), ..Recipe::new(slug) };
            reasons.add_run(&mut play_randomly(&start, 100, name), name);
        }
        reasons.assert_that_guards_decide(slug);
    }
}

#[test]
fn no_command_makes_a_program_panic() {
    for entry in systems().filter(is_selected).filter(|entry| entry.meta.is_program()) {
        // The built-in programs are large, and the interpreter is slow.
        for seed in seeds(if is_built_in_program(entry.meta.slug) { 2 } else { 15 }) {
            let start = Recipe { seed, ..Recipe::of(entry.meta) };
            play_randomly(&start, 150, &format!("{}, seed {seed}", entry.meta.title));
        }
    }
}

/// Returns the protocol parameters to test with `seed`. Consecutive seeds cycle through the twins and the correct protocol.
/// Every second cycle also enables all optional features.
fn design(entry: &Entry, seed: u64) -> Vec<(String, u64)> {
    let kinds = entry.meta.twins.len() as u64 + 1;
    let twin = entry.meta.twins.get((seed % kinds) as usize);
    let mut params: Vec<_> = twin.map_or(&[][..], |twin| twin.params).to_vec();
    for spec in entry.meta.params {
        let is_flag = matches!(spec.kind, ParamKind::Flag { .. }) && spec.group == ParamGroup::Feature;
        if is_flag && (seed / kinds).is_multiple_of(2) && params.iter().all(|(id, _)| *id != spec.id) {
            params.push((spec.id, 1));
        }
    }
    params.into_iter().map(|(id, value)| (id.into(), value)).collect()
}

/// Applies `commands` random commands, a few steps apart. Then reopens the run from its link, checks its state, and returns the new session.
fn play_randomly(start: &Recipe, commands: u32, name: &str) -> Session {
    // Names the run if the engine panics.
    println!("{name}");
    let (mut session, mut chance) = (open(start).unwrap(), Chance::new(start.seed));
    for _ in 0..commands {
        for _ in 0..chance.below(12) {
            session.step();
        }
        let command = random_command(&mut chance, session.meta(), &session.frame(&Lens::default()));
        a_refusal_is_predicted_and_changes_nothing(&mut session, &command, name);
    }
    let reopened = open(&Recipe::from_link(&session.recipe().to_link()).unwrap()).unwrap();
    assert_eq!(reopened.fingerprint(), session.fingerprint(), "{name}: the link opens another run");
    reopened
}

fn a_refusal_is_predicted_and_changes_nothing(session: &mut Session, command: &Command, name: &str) {
    let (step, prediction) = (session.present(), session.check(command));
    let before = prediction.is_err().then(|| session.fingerprint());
    assert_eq!(session.command(command.clone()), prediction, "{name}@{step}: {command:?}");
    if let Some(before) = before {
        assert_eq!(session.fingerprint(), before, "{name}@{step}: a refused {command:?} changed the state");
    }
}
