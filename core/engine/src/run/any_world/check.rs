//! Validates a command before anything changes, so that a refused command has no effect.

use super::AnyWorld;
use crate::base::action::{Command, DiskAction};
use crate::base::id::{MessageId, NodeId};
use crate::base::member::MemberKind;
use crate::run::refusal::Refusal;
use crate::spec::operation::ArgSpec;
use crate::view::{DiskState, Status};

/// Maximum delay, wait or clock jump, in microseconds.
const DURATION_MAX_US: u64 = 3_600_000_000;

impl dyn AnyWorld + '_ {
    /// Checks whether a command can be applied now.
    pub(crate) fn check(&self, command: &Command) -> Result<(), Refusal> {
        match command {
            Command::Deliver(id) => self.check_deliver(*id),
            Command::Drop(id) => self.check_flight(*id).map(|_| ()),
            Command::Duplicate(id) => self.check_flight(*id).map(|_| ()),
            Command::Delay { message, by_us } => {
                self.check_flight(*message)?;
                if *by_us > DURATION_MAX_US { Err(Refusal::TooLong) } else { Ok(()) }
            }
            Command::Fire { node, timer } => {
                self.check_running(*node)?;
                let timers = self.timers(*node);
                if usize::from(*timer) < timers.len() { Ok(()) } else { Err(Refusal::NoTimer(*node)) }
            }
            Command::Crash(node) => match self.status(*node)? {
                Status::Crashed => Err(Refusal::Crashed(*node)),
                Status::Up | Status::Paused => Ok(()),
            },
            Command::Restart(node) => match self.status(*node)? {
                Status::Crashed => Ok(()),
                Status::Up | Status::Paused => Err(Refusal::NotCrashed(*node)),
            },
            Command::Pause(node) => self.check_running(*node),
            Command::Resume(node) => match self.status(*node)? {
                Status::Paused => Ok(()),
                Status::Up | Status::Crashed => Err(Refusal::NotPaused(*node)),
            },
            Command::Cut { from, to, .. } | Command::Heal { from, to, .. } => {
                from.iter().chain(to).try_for_each(|node| self.status(*node).map(|_| ()))
            }
            Command::HealAll | Command::Manual(_) => Ok(()),
            Command::Link { from, to, profile } => {
                from.iter().chain(to).try_for_each(|node| self.status(*node).map(|_| ()))?;
                profile.check().map_err(Refusal::Profile)?;
                if self.kernel().has_room_for_profile() {
                    Ok(())
                } else {
                    Err(Refusal::Full("kinds of links"))
                }
            }
            Command::Wait { by_us } if *by_us > DURATION_MAX_US => Err(Refusal::TooLong),
            Command::Wait { .. } => Ok(()),
            Command::ClockJump { node, by_us } => {
                self.status(*node)?;
                if by_us.unsigned_abs() > DURATION_MAX_US { Err(Refusal::TooLong) } else { Ok(()) }
            }
            Command::ClockDrift { node, .. } | Command::ClockSpeed { node, .. } => {
                self.status(*node).map(|_| ())
            }
            Command::Byzantine { node, behaviour } => {
                self.status(*node)?;
                if self.roster()[node.index()].kind == MemberKind::Client {
                    return Err(Refusal::HonestClient(*node));
                }
                let known = usize::from(*behaviour) <= self.meta().behaviours.len();
                if known { Ok(()) } else { Err(Refusal::NoBehaviour) }
            }
            Command::Reseed(_) => Ok(()),
            Command::Answer { node, .. } => self.status(*node).map(|_| ()),
            Command::Disk { node, action } => self.check_disk(*node, *action),
            Command::Operate { node, operation, args } => self.check_operation(*node, *operation, args),
        }
    }

    fn status(&self, node: NodeId) -> Result<Status, Refusal> {
        if node.index() < self.kernel().node_count() {
            Ok(self.kernel().status(node))
        } else {
            Err(Refusal::NoNode(node))
        }
    }

    fn check_disk(&self, node: NodeId, action: DiskAction) -> Result<(), Refusal> {
        let is_down = self.status(node)? == Status::Crashed;
        let state = self.disk_state(node);
        match action {
            DiskAction::Wipe | DiskAction::Restore if !is_down => Err(Refusal::NotCrashed(node)),
            DiskAction::Restore if !self.has_disk_copy(node) => Err(Refusal::NoCopy(node)),
            DiskAction::Mend if state == DiskState::Works => Err(Refusal::DiskIsSo(node, state)),
            DiskAction::Hang if state == DiskState::Hangs => Err(Refusal::DiskIsSo(node, state)),
            DiskAction::Forget if state == DiskState::Forgets => Err(Refusal::DiskIsSo(node, state)),
            _ => Ok(()),
        }
    }

    fn check_running(&self, node: NodeId) -> Result<(), Refusal> {
        match self.status(node)? {
            Status::Up => Ok(()),
            Status::Paused => Err(Refusal::Paused(node)),
            Status::Crashed => Err(Refusal::Crashed(node)),
        }
    }

    fn check_flight(&self, id: MessageId) -> Result<(NodeId, NodeId), Refusal> {
        let (_, flight) = self.kernel().find_flight(id).ok_or(Refusal::NoMessage(id))?;
        Ok((flight.from, flight.to))
    }

    fn check_deliver(&self, id: MessageId) -> Result<(), Refusal> {
        let (from, to) = self.check_flight(id)?;
        self.check_running(to)?;
        if self.kernel().find_flight(id).is_some_and(|(_, flight)| self.kernel().is_unsaved(flight)) {
            return Err(Refusal::Unsaved(from));
        }
        if self.kernel().cut(from, to).is_some() { Err(Refusal::Cut(from, to)) } else { Ok(()) }
    }

    fn check_operation(&self, node: NodeId, operation: u8, args: &[u64]) -> Result<(), Refusal> {
        self.check_running(node)?;
        let spec = self.meta().operations.get(usize::from(operation)).ok_or(Refusal::NoOperation)?;
        if spec.on != self.roster()[node.index()].kind {
            return Err(Refusal::NoOperation);
        }
        let within = |(spec, value): (&ArgSpec, &u64)| spec.takes(*value);
        if args.len() <= spec.args.len() && spec.args.iter().zip(args).all(within) {
            return Ok(());
        }
        Err(Refusal::Arguments { wanted: spec.wanted(args) })
    }
}
