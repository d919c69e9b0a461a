//! Counts the faults among a student's commands.

use playground_engine::action::Command;
use playground_engine::id::NodeId;
use playground_engine::kernel::LinkProfile;
use std::collections::BTreeSet;
use std::mem::{Discriminant, discriminant};

/// Returns the number of [faults](Command::injects_fault) among some commands, which must include the repairs.
///
/// Changing the speed of the same clock again, or the behaviour of the same links, only adjusts a fault: a slider gives many such
/// commands. But a fault that returns after a repair is another one.
pub fn count_faults<'a>(commands: impl IntoIterator<Item = &'a Command>) -> u32 {
    let commands: Vec<&Command> = commands.into_iter().collect();
    let further_sides: usize = commands.iter().map(|command| sides(command).saturating_sub(2)).sum();
    (first_faults(&commands) + repeated_faults(&commands) + further_sides) as u32
}

/// Returns the number of faults, with each clock's and each link's setting counted once.
pub(super) fn first_faults(commands: &[&Command]) -> usize {
    let mut settings = vec![];
    let mut is_new = |command: &Command| {
        let Some(setting) = Setting::of(command).map(|own| (own.kind, own.ends)) else { return true };
        let is_new = !settings.contains(&setting);
        settings.extend(is_new.then_some(setting));
        is_new
    };
    commands.iter().filter(|command| command.injects_fault() && is_new(command)).count()
}

/// Returns the number of sides that a command separates. A node that a cut names on both sides is a side of its own.
fn sides(command: &Command) -> usize {
    let Command::Cut { from, to, .. } = command else { return 0 };
    let (from, to) = (BTreeSet::from_iter(from), BTreeSet::from_iter(to));
    let shared = from.intersection(&to).count();
    shared + usize::from(from.len() > shared) + usize::from(to.len() > shared)
}

/// The last setting of a clock, or of some links.
struct Setting {
    kind: Discriminant<Command>,
    /// The sender and the receiver, or the clock's node twice; `None` for every node.
    ends: [Option<NodeId>; 2],
    /// How degraded the clock or link is in each respect, such as delay or loss. For a setting that covers several links, the minimum over them.
    harm: [u64; 5],
    /// Whether any value in `harm` has decreased since this setting was last counted as a fault.
    is_improved: bool,
}

impl Setting {
    fn of(command: &Command) -> Option<Self> {
        let clock = |node, error: i64| {
            ([Some(node); 2], [error.max(0), error.min(0), 0, 0, 0].map(i64::unsigned_abs))
        };
        let (ends, harm) = match command {
            Command::ClockSpeed { node, percent } => clock(*node, i64::from(*percent) - 100),
            Command::ClockDrift { node, ppm } => clock(*node, i64::from(*ppm)),
            Command::Link { from, to, profile } => ([*from, *to], harm(profile)),
            _ => return None,
        };
        Some(Self { kind: discriminant(command), ends, harm, is_improved: false })
    }

    fn overlaps(&self, other: &Self) -> bool {
        self.kind == other.kind
            && self
                .ends
                .iter()
                .zip(other.ends)
                .all(|(own, end)| own.zip(end).is_none_or(|(own, end)| own == end))
    }

    fn is_worse_than(&self, other: &Self) -> bool {
        self.harm.iter().zip(&other.harm).any(|(own, other)| own > other)
    }
}

/// Returns how often a clock or some links are made worse again after they were made better.
fn repeated_faults(commands: &[&Command]) -> usize {
    let (mut settings, mut count) = (Vec::<Setting>::new(), 0);
    for new in commands.iter().copied().filter_map(Setting::of) {
        for own in settings.iter_mut().filter(|own| own.overlaps(&new)) {
            let is_same = own.ends == new.ends;
            let is_repeated = is_same && own.is_improved && new.is_worse_than(own);
            count += usize::from(is_repeated);
            own.is_improved = own.is_improved && !is_repeated || own.is_worse_than(&new);
            own.harm = if is_same {
                new.harm
            } else {
                std::array::from_fn(|kind| new.harm[kind].min(own.harm[kind]))
            };
        }
        if settings.iter().all(|own| (own.kind, own.ends) != (new.kind, new.ends)) {
            settings.push(new);
        }
    }
    count
}

/// Returns how much a link delays, loses, duplicates, reorders and throttles messages.
fn harm(profile: &LinkProfile) -> [u64; 5] {
    [
        profile.latency.mean_us().unwrap_or(u64::MAX),
        profile.loss_permille.into(),
        profile.duplicate_permille.into(),
        (!profile.fifo).into(),
        profile.spacing_us.into(),
    ]
}
