//! Swarm testing (Groce and others 2012): each random run uses its own few kinds of fault and operation. A failure that needs
//! three crashes and no partition is then far more likely than under one fixed mix.

use super::Mix;
use crate::faults::{Draw, has_custom_requests};
use crate::search::FaultKind;
use playground_engine::action::{Command, DiskAction};
use playground_engine::internal::Stream;
use playground_engine::kernel::{Latency, LinkProfile, Shape};
use playground_engine::protocol::{OperationKind, OperationSpec};

/// Returns the concrete faults that implement `kind`, each with its weight for random selection.
const fn draws(kind: FaultKind) -> &'static [(u32, Draw<'static>)] {
    match kind {
        FaultKind::Crash => &[(4, Draw::Crash), (6, Draw::Reboot)],
        FaultKind::Cut => &[(4, Draw::Isolate), (2, Draw::Split), (2, Draw::CutLink)],
        FaultKind::Pause => &[(3, Draw::Pause)],
        FaultKind::Drop => &[(3, Draw::Drop), (1, Draw::LossyLink)],
        FaultKind::Delay => &[(2, Draw::LongDelay), (2, Draw::Delay), (2, Draw::SlowLink)],
        FaultKind::Copy => &[(1, Draw::Duplicate), (2, Draw::LateCopy)],
        FaultKind::Clock => &[
            (3, Draw::ClockSpeed(&[25, 50, 200])),
            (2, Draw::LongClockJump),
            (1, Draw::LargeClockDrift),
            (2, Draw::Fire),
            (4, Draw::ClockSpeed(&[1])),
        ],
        FaultKind::Byzantine => &[(6, Draw::Byzantine)],
        FaultKind::Disk => &[
            (3, Draw::DiskWhileDown(DiskAction::Wipe)),
            (1, Draw::Disk(DiskAction::Forget)),
            (1, Draw::Disk(DiskAction::Hang)),
        ],
    }
}

/// Returns the concrete faults of the given `kinds` that `mix` allows, each with its weight for random selection.
pub(super) fn allowed_draws(kinds: &[FaultKind], mix: Mix) -> Vec<(u32, Draw<'static>)> {
    let is_allowed = |(_, draw): &(u32, Draw<'_>)| match draw {
        Draw::Reboot => mix != Mix::Plain,
        Draw::Fire | Draw::ClockSpeed([1]) => mix == Mix::Wider,
        Draw::ClockSpeed(_) => mix != Mix::Test,
        Draw::SlowLink | Draw::LateCopy | Draw::LossyLink => matches!(mix, Mix::Wider | Mix::Test),
        _ => true,
    };
    kinds.iter().flat_map(|kind| draws(*kind)).copied().filter(is_allowed).collect()
}

/// The swarm-testing configuration of one random run: the subset of faults and operations that it uses, and how long it waits.
pub(super) struct Swarm {
    pub(super) faults: Vec<(u32, Draw<'static>)>,
    /// Indices of the operations to choose from. An index that is listed twice is twice as likely to be chosen.
    pub(super) operations: Vec<u8>,
    /// Base-2 logarithm of the limit on a random number of steps to wait between two actions.
    pub(super) tempo: u32,
    /// The run stops waiting after this many consecutive steps without new coverage.
    pub(super) patience: u64,
    /// Whether all client requests in the run use the same key. Only set when testing a program.
    pub(super) has_one_key: bool,
}

impl Swarm {
    /// Returns a fixed configuration for conditions that need just one write and one lasting fault. It uses all fault `kinds` but no
    /// immediate restarts, only basic writes and reads, and waits that are long enough for a failover.
    pub(super) fn plain(kinds: &[FaultKind], (operations, specs): (&[u8], &'static [OperationSpec])) -> Self {
        let faults = allowed_draws(kinds, Mix::Plain);
        let plain: Vec<u8> = plain_operations(operations, specs);
        Self {
            faults,
            operations: if plain.is_empty() { operations.into() } else { plain },
            tempo: 6,
            patience: 128,
            has_one_key: false,
        }
    }

    /// Returns a random configuration with a subset of the faults that `kinds` and `mix` allow, and a subset of `operations`.
    pub(super) fn draw(
        random: &mut Stream,
        kinds: &[FaultKind],
        mix: Mix,
        (operations, specs): (&[u8], &'static [OperationSpec]),
    ) -> Self {
        let all = allowed_draws(kinds, mix);
        let faults =
            (0..=random.below(4)).filter_map(|_| weighted(random, &all)).map(|draw| (1, draw)).collect();
        // Most anomalies need only plain writes and reads.
        let plain = plain_operations(operations, specs).into_iter();
        let mut chosen: Vec<u8> = plain.filter(|_| random.below(8) > 0).collect();
        if chosen.is_empty() || random.below(2) == 0 {
            let others = (0..=random.below(3))
                .filter_map(|_| operations.get(random.below(operations.len() as u32) as usize));
            chosen.extend(others);
        }
        // A test must show that every operation can succeed.
        let is_test = mix == Mix::Test;
        if is_test && random.below(4) > 0 {
            chosen = operations.into();
        }
        let (tempo, patience) = (2 + random.below(if is_test { 5 } else { 7 }), 16 << random.below(4));
        Self { faults, operations: chosen, tempo, patience, has_one_key: is_test && random.below(2) == 0 }
    }
}

/// Returns the first write and the first read in `operations`.
/// Returns all of `operations` for a program with custom request types, because each type may behave differently.
fn plain_operations(operations: &[u8], specs: &'static [OperationSpec]) -> Vec<u8> {
    let first = |kind| operations.iter().copied().find(|own| specs[usize::from(*own)].kind == kind);
    if has_custom_requests(specs) {
        return operations.into();
    }
    [OperationKind::Write, OperationKind::Read].into_iter().filter_map(first).collect()
}

/// Returns a command that degrades all links with whichever of these `kinds` allows: highly variable latency (which reorders
/// messages), loss and duplication. Returns `None` if none is allowed.
pub(super) fn bad_links(random: &mut Stream, kinds: &[FaultKind]) -> Option<Command> {
    let mut profile = LinkProfile::default();
    if kinds.contains(&FaultKind::Delay) {
        let usual = Shape::Uniform { min_us: 1_000, max_us: 40_000 << random.below(4) };
        let late = Shape::Uniform { min_us: 100_000, max_us: 1_000_000 };
        profile.latency =
            Latency(if random.below(2) == 0 { vec![(1, usual)] } else { vec![(4, usual), (1, late)] });
    }
    if kinds.contains(&FaultKind::Drop) {
        profile.loss_permille = random.between(1, 4) as u16 * 100;
    }
    // With more duplicates, a dialogue in which each message causes another would flood the network.
    if kinds.contains(&FaultKind::Copy) {
        profile.duplicate_permille = 150;
    }
    (profile != LinkProfile::default()).then_some(Command::Link { from: None, to: None, profile })
}

fn weighted(random: &mut Stream, draws: &[(u32, Draw<'static>)]) -> Option<Draw<'static>> {
    let mut all = draws.iter().flat_map(|(weight, draw)| std::iter::repeat_n(*draw, *weight as usize));
    all.nth(random.below(draws.iter().map(|(weight, _)| weight).sum()) as usize)
}
