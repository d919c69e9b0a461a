//! Property tests of the three parsers: links, the run language and histories. Each reads back what its writer wrote, and none
//! panics on arbitrary or damaged input.
//!
//! The seed is fixed, so every run tries the same cases. For a wider search, set the seed and the number of cases:
//! `PROPTEST_RNG_SEED=7 PROPTEST_CASES=10000 cargo test -p playground-core-tests --test all parsers`.

mod histories;
mod links;
mod run_language;

use playground_core::action::{Command, CutFate, DiskAction, Ways};
use playground_core::id::{MessageId, NodeId};
use playground_core::kernel::{Latency, LinkProfile, Shape};
use proptest::collection::vec;
use proptest::option;
use proptest::prelude::*;
use proptest::sample::{Index, select};
use proptest::strategy::Union;
use proptest::test_runner::RngSeed;

/// Returns a configuration that tries `cases` cases from a fixed seed, and writes no files.
fn config(cases: u32) -> ProptestConfig {
    ProptestConfig {
        cases,
        rng_seed: RngSeed::Fixed(1),
        failure_persistence: None,
        ..ProptestConfig::default()
    }
}

/// Generates any text, including control characters and line breaks.
fn arbitrary_text() -> impl Strategy<Value = String> {
    prop_oneof!["(?s).{0,200}", "[ -~\t\r\n]{0,200}"]
}

/// A change to valid input. Lengths are in bytes.
#[derive(Debug, Clone)]
enum Mutation {
    Replace(u8),
    Insert(u8),
    Remove { length: usize },
    Repeat { length: usize },
    Truncate,
}

/// Generates a few mutations, each with its position.
fn mutations() -> impl Strategy<Value = Vec<(Index, Mutation)>> {
    // Digits and punctuation change what a text means more often than other bytes do.
    let byte = || prop_oneof![any::<u8>(), select(&b"0189 \n\"\\#:,.-|[]{}()"[..])];
    let mutation = prop_oneof![
        3 => byte().prop_map(Mutation::Replace),
        3 => byte().prop_map(Mutation::Insert),
        3 => (1..12_usize).prop_map(|length| Mutation::Remove { length }),
        2 => (1..24_usize).prop_map(|length| Mutation::Repeat { length }),
        1 => Just(Mutation::Truncate),
    ];
    vec((any::<Index>(), mutation), 1..4)
}

/// Returns `input` with the mutations applied in order.
fn mutated(input: &[u8], mutations: &[(Index, Mutation)]) -> Vec<u8> {
    let mut bytes = input.to_vec();
    for (position, mutation) in mutations {
        let (before, after) = bytes.split_at(position.index(bytes.len() + 1));
        let without = |length: usize| &after[length.min(after.len())..];
        bytes = match *mutation {
            Mutation::Replace(byte) => [before, &[byte], without(1)].concat(),
            Mutation::Insert(byte) => [before, &[byte], after].concat(),
            Mutation::Remove { length } => [before, without(length)].concat(),
            Mutation::Repeat { length } => [before, &after[..length.min(after.len())], after].concat(),
            Mutation::Truncate => before.to_vec(),
        };
    }
    bytes
}

/// Generates numbers of every magnitude, most of them small enough for a run to accept. Narrower fields take the low bits.
fn number() -> BoxedStrategy<u64> {
    let any_magnitude = (any::<u64>(), 0..64_u32).prop_map(|(bits, shift)| bits >> shift);
    prop_oneof![4 => 0..4_u64, 4 => 0..100_000_u64, 2 => any_magnitude, 1 => Just(u64::MAX)].boxed()
}

fn signed_number() -> impl Strategy<Value = i64> {
    prop_oneof![number().prop_map(|n| n as i64), number().prop_map(|n| (n as i64).wrapping_neg())]
}

fn link_profile() -> impl Strategy<Value = LinkProfile> {
    let us = || number().prop_map(|us| us as u32);
    let shape = prop_oneof![
        us().prop_map(|us| Shape::Constant { us }),
        (us(), us()).prop_map(|(a, b)| Shape::Uniform { min_us: a.min(b), max_us: a.max(b) }),
        (us(), us()).prop_map(|(mean_us, sd_us)| Shape::Normal { mean_us, sd_us }),
        (us(), us()).prop_map(|(floor_us, mean_us)| Shape::Exponential { floor_us, mean_us }),
        (us(), 1..500_u16).prop_map(|(scale_us, alpha_centi)| Shape::Pareto { scale_us, alpha_centi }),
    ];
    let permille = || prop_oneof![Just(0), 0..=1_000_u16];
    (vec((0..4_u16, shape), 1..4), permille(), permille(), any::<bool>(), us()).prop_map(
        |(parts, loss_permille, duplicate_permille, fifo, spacing_us)| LinkProfile {
            latency: Latency(parts),
            loss_permille,
            duplicate_permille,
            fifo,
            spacing_us,
        },
    )
}

/// Returns a strategy for each variant of [`Command`], in the order of their declaration, for a cluster of `node_count` nodes.
fn command_kinds(node_count: u16) -> Vec<BoxedStrategy<Command>> {
    use DiskAction::{Copy, Forget, Hang, Mend, Restore, Wipe};
    let node = || (0..node_count).prop_map(NodeId);
    let side = || vec(node(), 0..4);
    let message = || number().prop_map(MessageId);
    let byte = || number().prop_map(|n| n as u8);
    let ways = || select(&[Ways::Both, Ways::Forth][..]);
    vec![
        message().prop_map(Command::Deliver).boxed(),
        message().prop_map(Command::Drop).boxed(),
        message().prop_map(Command::Duplicate).boxed(),
        (message(), number()).prop_map(|(message, by_us)| Command::Delay { message, by_us }).boxed(),
        (node(), byte()).prop_map(|(node, timer)| Command::Fire { node, timer }).boxed(),
        node().prop_map(Command::Crash).boxed(),
        node().prop_map(Command::Restart).boxed(),
        node().prop_map(Command::Pause).boxed(),
        node().prop_map(Command::Resume).boxed(),
        (side(), side(), ways(), select(&[CutFate::Lose, CutFate::Hold][..]))
            .prop_map(|(from, to, ways, fate)| Command::Cut { from, to, ways, fate })
            .boxed(),
        (side(), side(), ways()).prop_map(|(from, to, ways)| Command::Heal { from, to, ways }).boxed(),
        Just(Command::HealAll).boxed(),
        (option::of(node()), option::of(node()), link_profile())
            .prop_map(|(from, to, profile)| Command::Link { from, to, profile })
            .boxed(),
        (node(), signed_number()).prop_map(|(node, by_us)| Command::ClockJump { node, by_us }).boxed(),
        (node(), signed_number())
            .prop_map(|(node, ppm)| Command::ClockDrift { node, ppm: ppm as i32 })
            .boxed(),
        (node(), byte()).prop_map(|(node, behaviour)| Command::Byzantine { node, behaviour }).boxed(),
        any::<bool>().prop_map(Command::Manual).boxed(),
        (node(), byte(), vec(number(), 0..5))
            .prop_map(|(node, operation, args)| Command::Operate { node, operation, args })
            .boxed(),
        (node(), vec(number().prop_map(|n| n as u32), 0..4))
            .prop_map(|(node, answers)| Command::Answer { node, answers })
            .boxed(),
        (node(), select(&[Hang, Forget, Mend, Wipe, Copy, Restore][..]))
            .prop_map(|(node, action)| Command::Disk { node, action })
            .boxed(),
        number().prop_map(|by_us| Command::Wait { by_us }).boxed(),
        (node(), byte()).prop_map(|(node, percent)| Command::ClockSpeed { node, percent }).boxed(),
        any::<u64>().prop_map(Command::Reseed).boxed(),
    ]
}

/// Generates a command of any kind for a cluster of `node_count` nodes.
fn command(node_count: u16) -> impl Strategy<Value = Command> {
    Union::new(command_kinds(node_count))
}
