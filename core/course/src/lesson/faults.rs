//! Counts the faults among a student's commands.

use playground_core::action::Command;
use playground_core::id::NodeId;
use playground_core::kernel::LinkProfile;
use std::collections::BTreeSet;
use std::mem::discriminant;

/// Returns the number of [faults](Command::injects_fault) among some commands, which must include the repairs.
///
/// Changing the speed of the same clock again, or the behaviour of the same links, only adjusts a fault: a slider gives many such
/// commands. But a fault that returns after a repair is another one.
pub fn count_faults<'a>(commands: impl IntoIterator<Item = &'a Command>) -> u32 {
    let commands: Vec<&Command> = commands.into_iter().collect();
    let further_sides: usize = commands.iter().map(|command| sides(command).saturating_sub(2)).sum();
    (first_faults(&commands)
        + repeated_clock_faults(&commands)
        + repeated_link_faults(&commands)
        + further_sides) as u32
}

/// Returns the number of faults, with each clock's and each link's setting counted once.
pub(super) fn first_faults(commands: &[&Command]) -> usize {
    let mut settings = vec![];
    let mut is_new = |command: &Command| {
        let setting = match command {
            Command::ClockSpeed { node, .. } | Command::ClockDrift { node, .. } => {
                (discriminant(command), Some(*node), None)
            }
            Command::Link { from, to, .. } => (discriminant(command), *from, *to),
            _ => return true,
        };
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

/// Returns how often a clock is made wrong again after it was set right.
fn repeated_clock_faults(commands: &[&Command]) -> usize {
    let (mut wrong, mut repaired, mut count) = (BTreeSet::new(), BTreeSet::new(), 0);
    for command in commands {
        let (Command::ClockSpeed { node, .. } | Command::ClockDrift { node, .. }) = command else { continue };
        let setting = (*node, matches!(command, Command::ClockSpeed { .. }));
        if command.injects_fault() {
            wrong.insert(setting);
            count += usize::from(repaired.remove(&setting));
        } else if wrong.remove(&setting) {
            repaired.insert(setting);
        }
    }
    count
}

/// The last setting of some links.
struct LinkSetting {
    /// The sender and the receiver; `None` for every node.
    ends: [Option<NodeId>; 2],
    /// The least harm of each kind that one of the links does now.
    harm: [u64; 5],
    /// Whether one of them has been made better since their last fault.
    is_improved: bool,
}

/// Returns how often links are made worse again after they were made better.
fn repeated_link_faults(commands: &[&Command]) -> usize {
    let (mut settings, mut count): (Vec<LinkSetting>, _) = (vec![], 0);
    let exceeds = |one: &[u64; 5], other: &[u64; 5]| one.iter().zip(other).any(|(one, other)| one > other);
    for command in commands {
        let Command::Link { from, to, profile } = command else { continue };
        let (ends, harm) = ([*from, *to], harm(profile));
        let overlaps = |own: &&mut LinkSetting| {
            own.ends.iter().zip(ends).all(|(own, end)| own.zip(end).is_none_or(|(own, end)| own == end))
        };
        for own in settings.iter_mut().filter(overlaps) {
            let is_same = own.ends == ends;
            let is_repeated = is_same && own.is_improved && exceeds(&harm, &own.harm);
            count += usize::from(is_repeated);
            own.is_improved = own.is_improved && !is_repeated || exceeds(&own.harm, &harm);
            own.harm =
                if is_same { harm } else { std::array::from_fn(|kind| harm[kind].min(own.harm[kind])) };
        }
        if settings.iter().all(|own| own.ends != ends) {
            settings.push(LinkSetting { ends, harm, is_improved: false });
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
