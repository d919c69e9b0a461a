//! Property tests of the run language.

use super::{arbitrary_text, command, config, mutated, mutations, number};
use all_systems::{find, open};
use playground_core::action::{CLOCK_SPEED_MAX_PERCENT, Command};
use playground_core::recipe::Recipe;
use playground_core::registry::catalogue;
use playground_core::script::write;
use playground_core::session::Session;
use playground_core::view::Lens;
use proptest::collection::vec;
use proptest::prelude::*;
use proptest::sample::Index;

/// A run with statements that [`write`] never produces: roles, conditions, names, times and `show`.
const HANDWRITTEN: &str = "\
protocol raft
with 3 servers, clients=2, pre-vote
seed 2 # a comment
links take 5 to 15 ms, lose 1 %
until there is a leader
call the leader old
c1 puts x cat via leader
until committed everywhere
cut old, c1 | others
after 50 ms crash first follower
run at most 400 ms
quietly restart crashed
heal
until one of servers is leader
show logs of n1-n3
";

/// Generates a recipe without commands: any protocol and seed, and up to two parameters changed. The changes are small, which
/// keeps clusters small.
fn start() -> impl Strategy<Value = Recipe> {
    (0..catalogue().len(), number(), vec((any::<Index>(), -3..=3_i64), 0..3)).prop_map(
        |(at, seed, changes)| {
            let meta = catalogue()[at].meta;
            let params = changes.iter().map(|(which, offset)| {
                let spec = which.get(meta.params);
                let (min, max) = spec.bounds();
                (spec.id.into(), spec.default_value().saturating_add_signed(*offset).clamp(min, max))
            });
            Recipe { params: params.collect(), seed, ..Recipe::of(meta) }
        },
    )
}

/// Adapts a command to a run, so that it names a message in flight or an operation of the protocol.
fn adapted(mut command: Command, session: &Session) -> Command {
    let operations = session.meta().operations;
    match &mut command {
        Command::Deliver(id)
        | Command::Drop(id)
        | Command::Duplicate(id)
        | Command::Delay { message: id, .. } => {
            let flights = session.frame(&Lens::BARE).flights;
            if let Some(at) = id.0.checked_rem(flights.len() as u64) {
                *id = flights[at as usize].id;
            }
        }
        Command::Operate { operation, args, .. } if !operations.is_empty() => {
            *operation %= operations.len() as u8;
            let specs = operations[usize::from(*operation)].args;
            args.resize(specs.len(), 0);
            args.iter_mut().zip(specs).for_each(|(arg, spec)| *arg %= spec.max.saturating_add(1));
        }
        _ => {}
    }
    command
}

/// Generates the recipe of a run in which random commands alternate with a few steps. Commands that the run refuses are left out.
fn run() -> impl Strategy<Value = Recipe> {
    let with_commands = start().prop_flat_map(|start| {
        let node_count = open(&start).unwrap().frame(&Lens::BARE).nodes.len() as u16;
        (Just(start), vec((command(node_count), 0..4_u8), 0..24))
    });
    with_commands.prop_map(|(start, commands)| {
        let mut session = open(&start).unwrap();
        for (command, steps) in commands {
            let command = adapted(command, &session);
            let _ = session.command(command);
            for _ in 0..steps {
                session.step();
            }
        }
        session.recipe()
    })
}

/// Returns the recipe with each clock speed as the kernel applies it. A link can hold a higher speed, but a text cannot.
fn with_speeds_clamped(mut recipe: Recipe) -> Recipe {
    for (_, command) in &mut recipe.commands {
        if let Command::ClockSpeed { percent, .. } = command {
            *percent = CLOCK_SPEED_MAX_PERCENT.min(*percent);
        }
    }
    recipe
}

fn text_of(recipe: &Recipe, opens_at: u64) -> String {
    write(find(&recipe.protocol).unwrap(), recipe, opens_at).unwrap()
}

/// Checks that a text either parses, or gets an error whose position is in the text. It is not played: a changed digit can make a
/// run take millions of steps.
fn check_text(text: &str) -> Result<(), TestCaseError> {
    if let Err(error) = all_systems::parse(text) {
        let lines = 1..=text.split(['\n', '\r']).count();
        let columns = 1..=text.split('\n').map(|line| line.chars().count() + 1).max().unwrap_or(1);
        prop_assert!(lines.contains(&(error.line as usize)), "{error}, in\n{text}");
        prop_assert!(columns.contains(&(error.column as usize)), "{error}, in\n{text}");
        prop_assert!(!error.text.is_empty());
    }
    Ok(())
}

#[test]
fn the_handwritten_run_is_valid() {
    assert_eq!(all_systems::parse(HANDWRITTEN).and_then(|script| script.play()).err(), None);
}

proptest! {
    #![proptest_config(config(256))]

    #[test]
    fn a_run_written_as_text_plays_to_the_same_recipe(recipe in run(), opens_at in any::<Index>()) {
        let opens_at = opens_at.index(recipe.length as usize + 1) as u64;
        let text = text_of(&recipe, opens_at);
        let played = all_systems::parse(&text).and_then(|script| script.play());
        let played = played.map_err(|error| TestCaseError::fail(format!("{error}, in\n{text}")))?;
        prop_assert_eq!(played.session.recipe(), with_speeds_clamped(recipe), "{}", text);
        prop_assert_eq!(played.opens_at, opens_at, "{}", text);
    }

    #[test]
    fn a_mutated_written_run_does_not_panic(recipe in run(), mutations in mutations()) {
        check_text(&String::from_utf8_lossy(&mutated(text_of(&recipe, 1).as_bytes(), &mutations)))?;
    }
}

proptest! {
    #![proptest_config(config(512))]

    #[test]
    fn a_mutated_handwritten_run_does_not_panic(mutations in mutations()) {
        check_text(&String::from_utf8_lossy(&mutated(HANDWRITTEN.as_bytes(), &mutations)))?;
    }

    /// A valid beginning lets the text reach the parsers of parameters and statements.
    #[test]
    fn arbitrary_text_does_not_panic(
        beginning in "(protocol (raft|paxos|lock)\n(with |until |links |cut |at |clock of |c1 |show )?)?",
        text in arbitrary_text(),
    ) {
        check_text(&(beginning + &text))?;
    }
}
