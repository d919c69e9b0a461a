//! Shared test helpers: a random number generator, random commands, small protocols and table tests.

mod bound;
mod chance;
mod dice;
mod folders;
mod play;
pub(crate) mod probe;
mod properties;
mod runs;
pub(crate) mod storm;
mod table;
pub(crate) mod two_phase;

pub(crate) use bound::LoopBound;
pub(crate) use chance::Chance;
pub(crate) use dice::Dice;
pub(crate) use folders::{core_folder, protocol_folder, protocol_folders};
pub(crate) use play::{Play, broken, fact, log, role};
use playground_core::action::{Command, CutFate, DiskAction, Ways};
use playground_core::id::{MessageId, NodeId};
use playground_core::kernel::{Latency, LinkProfile, Shape};
use playground_core::protocol::Meta;
use playground_core::registry::{Entry, catalogue};
use playground_core::scenario::Scenario;
use playground_core::view::Frame;
pub(crate) use properties::{observe, protocol_with, world_with};
pub(crate) use runs::{
    assert_replays, backwards, explored, first_scenario, measure_of, misses_goal, open_scenario, open_text,
    open_with, play_to_end, recipe_of, recipe_with, run_clean, scenario_at_end, search, thousandths,
};
pub(crate) use table::{check_table, number};

const DISK_ACTIONS: [DiskAction; 6] = [
    DiskAction::Hang,
    DiskAction::Forget,
    DiskAction::Mend,
    DiskAction::Wipe,
    DiskAction::Copy,
    DiskAction::Restore,
];

/// Returns the seeds for a random test: `0..few`, unless an environment variable such as `CHAOS_SEEDS=100000` overrides the count.
pub(crate) fn seeds(few: u64) -> std::ops::Range<u64> {
    let wanted = std::env::var("CHAOS_SEEDS").ok().and_then(|seeds| seeds.parse().ok());
    0..wanted.unwrap_or(few)
}

/// The systems that are programs.
pub(crate) fn built_in_programs() -> impl Iterator<Item = &'static Entry> {
    playground_quickjs::catalogue(&[]).all()
}

/// The core's protocols, and the systems that are programs.
pub(crate) fn all_systems() -> impl Iterator<Item = &'static Entry> {
    catalogue().iter().chain(built_in_programs())
}

/// Returns whether to test `entry`. All systems are tested unless an environment variable such as `CHAOS_OF=retry,partition` selects some.
pub(crate) fn is_selected(entry: &&Entry) -> bool {
    std::env::var("CHAOS_OF").ok().is_none_or(|slugs| slugs.split(',').any(|slug| slug == entry.meta.slug))
}

/// Returns the protocols in the core's catalogue, filtered by the environment variable `CHAOS_OF`.
pub(crate) fn entries() -> impl Iterator<Item = &'static Entry> {
    catalogue().iter().filter(is_selected)
}

/// Returns whether a scenario is small enough to inspect after every step: `n` is at most 200.
pub(crate) fn is_small(scenario: &Scenario) -> bool {
    scenario.params.iter().all(|(id, count)| *id != "n" || *count <= 200)
}

/// Returns a random command that is usually, but not always, valid in the state shown by `frame`.
pub(crate) fn random_command(chance: &mut Chance, meta: &Meta, frame: &Frame) -> Command {
    let nodes = frame.nodes.len() as u64;
    let node = |chance: &mut Chance| NodeId(chance.below(nodes + 1) as u16);
    let message = |chance: &mut Chance| match frame.flights.len() as u64 {
        0 => MessageId(chance.below(50)),
        flights => frame.flights[chance.below(flights) as usize].id,
    };
    let side = |chance: &mut Chance| {
        let bits = chance.next();
        (0..nodes as u16).filter(|at| bits >> (at % 64) & 1 == 1).map(NodeId).collect::<Vec<_>>()
    };
    let ways = if chance.below(2) == 0 { Ways::Both } else { Ways::Forth };
    match chance.below(22) {
        0 | 1 => Command::Deliver(message(chance)),
        2 => Command::Drop(message(chance)),
        3 => Command::Duplicate(message(chance)),
        4 => Command::Delay { message: message(chance), by_us: chance.below(100_000) },
        5 => Command::Fire { node: node(chance), timer: chance.below(3) as u8 },
        6 => Command::Crash(node(chance)),
        7 | 8 => Command::Restart(node(chance)),
        9 => Command::Pause(node(chance)),
        10 => Command::Resume(node(chance)),
        11 => {
            let fate = if chance.below(2) == 0 { CutFate::Lose } else { CutFate::Hold };
            Command::Cut { from: side(chance), to: side(chance), ways, fate }
        }
        12 => Command::Heal { from: side(chance), to: side(chance), ways },
        13 => Command::HealAll,
        14 => Command::Link {
            from: None,
            to: (chance.below(2) == 0).then(|| node(chance)),
            profile: random_profile(chance),
        },
        15 => Command::ClockJump { node: node(chance), by_us: chance.below(2_000_000) as i64 - 1_000_000 },
        16 => Command::ClockDrift { node: node(chance), ppm: chance.below(2_000_000) as i32 - 1_000_000 },
        17 => Command::Byzantine { node: node(chance), behaviour: chance.below(4) as u8 },
        18 => Command::Manual(chance.below(3) == 0),
        19 => Command::Disk { node: node(chance), action: DISK_ACTIONS[chance.below(6) as usize] },
        20 => Command::ClockSpeed { node: node(chance), percent: [0, 1, 70, 200][chance.below(4) as usize] },
        _ => random_operation(chance, meta, nodes),
    }
}

fn random_operation(chance: &mut Chance, meta: &Meta, nodes: u64) -> Command {
    let operation = chance.below(meta.operations.len() as u64 + 1) as u8;
    let args = meta.operations.get(usize::from(operation)).map_or(&[][..], |spec| spec.args);
    let args = args.iter().map(|arg| chance.below(arg.max.saturating_add(2).min(1 << 40))).collect();
    Command::Operate { node: NodeId(chance.below(nodes) as u16), operation, args }
}

fn random_profile(chance: &mut Chance) -> LinkProfile {
    let us = |chance: &mut Chance| chance.below(40_000) as u32;
    let shape = match chance.below(5) {
        0 => Shape::Constant { us: us(chance) },
        1 => Shape::Uniform { min_us: us(chance), max_us: us(chance) },
        2 => Shape::Normal { mean_us: us(chance), sd_us: us(chance) },
        3 => Shape::Exponential { floor_us: us(chance), mean_us: us(chance) },
        _ => Shape::Pareto { scale_us: us(chance), alpha_centi: chance.below(400) as u16 },
    };
    LinkProfile {
        latency: Latency(vec![(1, shape), (chance.below(3) as u16, Shape::Constant { us: 1_000 })]),
        loss_permille: chance.below(300) as u16,
        duplicate_permille: chance.below(200) as u16,
        fifo: chance.below(2) == 0,
        spacing_us: chance.below(2) as u32 * 500,
    }
}
