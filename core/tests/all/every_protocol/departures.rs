//! Leaves a scenario as a user would, by commands or by a parameter, and checks each screen. `scenarios.rs` runs this check.

use crate::figures::screen::ScreenCheck;
use crate::support::{Chance, random_command};
use playground_core::param::{ParamGroup, ParamKind};
use playground_core::recipe::Recipe;
use playground_core::registry::Entry;
use playground_core::session::Session;
use playground_core::view::Lens;

/// The number of random commands on a departure. The session may refuse some.
const COMMANDS: usize = 4;
/// The number of steps after each command.
const STEPS: usize = 8;

/// Returns the first contradiction on each of two departures from the scenario's `recipe`, with the link that shows the contradiction.
pub(super) fn check(entry: &Entry, recipe: &Recipe, name: &str) -> Vec<String> {
    let mut chance =
        Chance::new(name.bytes().fold(1, |seed: u64, byte| seed.wrapping_mul(31) ^ u64::from(byte)));
    let mut forked = entry.open(recipe).unwrap();
    forked.seek(chance.below(recipe.length + 1));
    // Some combinations of parameters are refused.
    let changed = entry.open(&with_other_parameter(entry, recipe, &mut chance)).ok();
    let found = [Some(forked), changed].into_iter().flatten().filter_map(|mut session| {
        let found = first_contradiction(&mut session, &mut chance)?;
        Some(format!("{name}, #{}@{}: {found}", session.recipe().to_link(), session.present()))
    });
    found.collect()
}

/// Returns the start of `recipe` with one other parameter: a cluster that is a little larger, or another option.
fn with_other_parameter(entry: &Entry, recipe: &Recipe, chance: &mut Chance) -> Recipe {
    let mut params = recipe.params.clone();
    let specs =
        Vec::from_iter(entry.meta.params.iter().filter(|spec| {
            spec.group == ParamGroup::Cluster || !matches!(spec.kind, ParamKind::Number { .. })
        }));
    if !specs.is_empty() {
        let spec = specs[chance.below(specs.len() as u64) as usize];
        let (_, most) = spec.bounds();
        let value = match spec.kind {
            ParamKind::Number { default, .. } => most.min(default + 1 + chance.below(4)),
            _ => chance.below(most + 1),
        };
        params.retain(|(id, _)| id != spec.id);
        params.push((spec.id.into(), value));
    }
    Recipe {
        params,
        node_numbers: recipe.node_numbers.clone(),
        seed: chance.below(1_000),
        ..Recipe::of(entry.meta)
    }
}

/// Gives random commands, and stops at the first step whose screen contradicts itself.
fn first_contradiction(session: &mut Session, chance: &mut Chance) -> Option<String> {
    let mut screens = ScreenCheck::default();
    for _ in 0..COMMANDS {
        let command = random_command(chance, session.meta(), &session.frame(&Lens::BARE));
        session.command(command).ok();
        for _ in 0..STEPS {
            let mut frame = session.frame(&Lens::BARE);
            let figures = session.illustrate(&mut frame);
            let found = screens.contradictions(session, &frame, &figures);
            if !found.is_empty() {
                return Some(format!(
                    "about “{}”, but: {}",
                    frame.annotations.subject.say(frame.roster()),
                    found.join("; ")
                ));
            }
            if !session.step() {
                break;
            }
        }
    }
    None
}
