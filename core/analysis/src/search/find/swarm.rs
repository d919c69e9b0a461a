//! Swarm testing (Groce and others 2012): each random run uses its own few kinds of fault and operation. A failure that needs
//! three crashes and no partition is then far more likely than under one fixed mix.

use super::FaultKind;
use crate::faults::Draw;
use playground_engine::action::{Command, DiskDeed};
use playground_engine::internal::Stream;
use playground_engine::kernel::{Latency, LinkProfile, Shape};
use playground_engine::protocol::{OperationKind, OperationSpec};

/// The ways to inject each kind of fault, with their weights.
const fn draws(kind: FaultKind) -> &'static [(u32, Draw<'static>)] {
    match kind {
        FaultKind::Crash => &[(4, Draw::Crash), (6, Draw::Reboot)],
        FaultKind::Cut => &[(4, Draw::Isolate), (2, Draw::Split), (2, Draw::CutLink)],
        FaultKind::Pause => &[(3, Draw::Pause)],
        FaultKind::Drop => &[(3, Draw::Drop)],
        FaultKind::Delay => &[(2, Draw::LongDelay), (2, Draw::Delay)],
        FaultKind::Copy => &[(1, Draw::Duplicate)],
        FaultKind::Clock => &[
            (3, Draw::ClockSpeed(&[25, 50, 200])),
            (2, Draw::LongClockJump),
            (1, Draw::LargeClockDrift),
            (2, Draw::Fire),
        ],
        FaultKind::Byzantine => &[(6, Draw::Byzantine)],
        FaultKind::Disk => &[
            (3, Draw::DiskWhileDown(DiskDeed::Wipe)),
            (1, Draw::Disk(DiskDeed::Forget)),
            (1, Draw::Disk(DiskDeed::Hang)),
        ],
    }
}

/// The choices of one run.
pub(super) struct Swarm {
    pub(super) faults: Vec<(u32, Draw<'static>)>,
    /// Indices of operations. One that stands twice is twice as likely.
    pub(super) operations: Vec<u8>,
    /// The run waits at most 2 to this power steps between two actions.
    pub(super) tempo: u32,
    /// It stops waiting after this many steps that have brought no new feature.
    pub(super) patience: u64,
}

impl Swarm {
    /// Returns the mix for the questions that one write and one lasting fault answer: every kind of fault, no crash with an
    /// immediate restart, only plain writes and reads, and time for a failover.
    pub(super) fn plain(kinds: &[FaultKind], (operations, specs): (&[u8], &[OperationSpec])) -> Self {
        let all = kinds.iter().flat_map(|kind| draws(*kind)).copied();
        let faults = all.filter(|(_, draw)| !matches!(draw, Draw::Reboot | Draw::Fire)).collect();
        let plain: Vec<u8> = first_write_and_read(operations, specs).collect();
        Self {
            faults,
            operations: if plain.is_empty() { operations.into() } else { plain },
            tempo: 6,
            patience: 128,
        }
    }

    /// Draws some of the ways to inject these kinds of fault, and some of these operations. `fires_timers` allows early timeouts.
    pub(super) fn draw(
        random: &mut Stream,
        kinds: &[FaultKind],
        fires_timers: bool,
        (operations, specs): (&[u8], &[OperationSpec]),
    ) -> Self {
        let all = kinds.iter().flat_map(|kind| draws(*kind)).copied();
        let all: Vec<_> = all.filter(|(_, draw)| fires_timers || !matches!(draw, Draw::Fire)).collect();
        let faults =
            (0..=random.below(4)).filter_map(|_| weighted(random, &all)).map(|draw| (1, draw)).collect();
        // Most anomalies need only plain writes and reads.
        let plain = first_write_and_read(operations, specs);
        let mut chosen: Vec<u8> = plain.filter(|_| random.below(8) > 0).collect();
        if chosen.is_empty() || random.below(2) == 0 {
            let others = (0..=random.below(3))
                .filter_map(|_| operations.get(random.below(operations.len() as u32) as usize));
            chosen.extend(others);
        }
        Self { faults, operations: chosen, tempo: 2 + random.below(7), patience: 16 << random.below(4) }
    }
}

fn first_write_and_read(operations: &[u8], specs: &[OperationSpec]) -> impl Iterator<Item = u8> {
    let first = |kind| operations.iter().copied().find(|own| specs[usize::from(*own)].kind == kind);
    [first(OperationKind::Write), first(OperationKind::Read)].into_iter().flatten()
}

/// Half the time, returns a command that gives all links a widely varying latency, and perhaps losses. As one fault, it reorders
/// every message.
pub(super) fn bad_links(random: &mut Stream, kinds: &[FaultKind]) -> Option<Command> {
    let latency = Latency(vec![(1, Shape::Uniform { min_us: 1_000, max_us: 40_000 << random.below(4) })]);
    let loss_permille = if kinds.contains(&FaultKind::Drop) && random.below(2) == 0 { 250 } else { 0 };
    let profile = LinkProfile { latency, loss_permille, ..LinkProfile::default() };
    (kinds.contains(&FaultKind::Delay) && random.below(2) == 0).then_some(Command::Link {
        from: None,
        to: None,
        profile,
    })
}

fn weighted(random: &mut Stream, draws: &[(u32, Draw<'static>)]) -> Option<Draw<'static>> {
    let mut all = draws.iter().flat_map(|(weight, draw)| std::iter::repeat_n(*draw, *weight as usize));
    all.nth(random.below(draws.iter().map(|(weight, _)| weight).sum()) as usize)
}
