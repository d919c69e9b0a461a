//! Counts the faults and other interventions that can invalidate a formula.

use crate::base::action::Command;
use crate::kernel::KINDS_MAX;
use crate::spec::param::{ParamGroup, Params};

/// How a run differs from a fault-free run of the correct protocol. [`crate::protocol::Views::theory_applies`] uses it to
/// decide whether a theoretical value is shown. Each number counts user commands up to the current step.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
#[non_exhaustive]
pub struct Disturbances {
    /// Whether a twin is on.
    pub has_twin: bool,
    /// Nodes crashed.
    pub crashes: u32,
    /// Nodes restarted.
    pub restarts: u32,
    /// Nodes paused.
    pub pauses: u32,
    /// Partitions made.
    pub partitions: u32,
    /// Links set to lose or duplicate messages, or to limit their bandwidth.
    pub unreliable_links: u32,
    /// Links given another latency before the first scheduled event. This is not a fault: formulas can allow for the latency.
    pub initial_latency_changes: u32,
    /// Links given another latency later, so that a measure mixes several latencies.
    pub later_latency_changes: u32,
    /// Messages delivered, dropped, delayed or duplicated by the user, timers fired early, random choices overridden, and
    /// switches to manual delivery.
    pub manual_events: u32,
    /// Clocks made to jump or to run at another speed.
    pub clock_faults: u32,
    /// Commands to disks.
    pub disk_faults: u32,
    /// Nodes made Byzantine.
    pub byzantine_faults: u32,
    /// The number of messages sent, by kind. These are not faults.
    pub(crate) sent: [u32; KINDS_MAX],
}

impl Disturbances {
    /// Counts the commands of a run, each given with the number of steps before it.
    pub(crate) fn of(params: &Params, commands: &[(u64, Command)], sent: &[u32]) -> Self {
        let has_twin = params.changed().any(|(spec, _)| spec.group == ParamGroup::Twin);
        let mut all = Self { has_twin, ..Self::default() };
        all.sent.copy_from_slice(sent);
        for (commands_before, (steps_before, command)) in (0..).zip(commands) {
            let count = match command {
                Command::Crash(_) => &mut all.crashes,
                Command::Restart(_) => &mut all.restarts,
                Command::Pause(_) => &mut all.pauses,
                Command::Cut { .. } => &mut all.partitions,
                Command::Link { profile, .. }
                    if profile.loss_permille > 0
                        || profile.duplicate_permille > 0
                        || profile.spacing_us > 0 =>
                {
                    &mut all.unreliable_links
                }
                Command::Deliver(_)
                | Command::Drop(_)
                | Command::Duplicate(_)
                | Command::Delay { .. }
                | Command::Fire { .. }
                | Command::Answer { .. }
                | Command::Reseed(_)
                | Command::Manual(true) => &mut all.manual_events,
                Command::ClockJump { .. } | Command::ClockDrift { .. } | Command::ClockSpeed { .. } => {
                    &mut all.clock_faults
                }
                Command::Disk { .. } => &mut all.disk_faults,
                Command::Byzantine { behaviour: 1.., .. } => &mut all.byzantine_faults,
                Command::Link { .. } if *steps_before == commands_before => &mut all.initial_latency_changes,
                Command::Link { .. } => &mut all.later_latency_changes,
                Command::Manual(false)
                | Command::Byzantine { .. }
                | Command::Resume(_)
                | Command::Heal { .. }
                | Command::HealAll
                | Command::Operate { .. }
                | Command::Wait { .. } => continue,
            };
            *count += 1;
        }
        all
    }

    /// Returns the number of messages sent of a kind, for a formula that rules out retries or redirects.
    pub fn sent(&self, kind: u8) -> u32 {
        self.sent.get(usize::from(kind)).copied().unwrap_or(0)
    }

    /// Names the kinds of disturbance that have occurred.
    pub(crate) fn names(&self) -> Vec<&'static str> {
        let counts = [
            (u32::from(self.has_twin), "a faulty variant"),
            (self.crashes, "a crash"),
            (self.restarts, "a restart"),
            (self.pauses, "a pause"),
            (self.partitions, "a partition"),
            (self.unreliable_links, "unreliable links"),
            (self.initial_latency_changes + self.later_latency_changes, "a changed latency"),
            (self.manual_events, "a manual event"),
            (self.clock_faults, "a faulty clock"),
            (self.disk_faults, "a faulty disk"),
            (self.byzantine_faults, "a Byzantine node"),
        ];
        counts.iter().filter(|(count, _)| *count > 0).map(|(_, name)| *name).collect()
    }

    /// Returns whether the run has no twin and no fault.
    pub fn is_none(&self) -> bool {
        Self { initial_latency_changes: 0, sent: [0; KINDS_MAX], ..*self } == Self::default()
    }

    /// Returns whether the run has no twin, and no faults other than crashes and restarts.
    pub fn is_only_crashes(&self) -> bool {
        Self { crashes: 0, restarts: 0, ..*self }.is_none()
    }
}
