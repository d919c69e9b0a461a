//! Applies a command that has passed [`World::check`].

use super::World;
use crate::base::action::Command;
use crate::base::id::NodeId;
use crate::kernel::trace::Trigger;
use crate::kernel::{Flight, Kernel};
use crate::protocol::declarations::declared;
use crate::protocol::{Cell, Protocol};
use crate::view::{Loss, MarkKind, Status};

impl<P: Protocol> World<P> {
    /// Applies a checked command. Returns the node whose state may have changed.
    pub(super) fn apply_command(&mut self, command: &Command, position: u32) -> Option<NodeId> {
        let now = self.kernel.now();
        let trigger = Trigger::Command { position, about: self.kernel.about(command) };
        match command {
            Command::Deliver(id) => {
                let slot = self.kernel.find_flight(*id)?.0;
                let flight = self.kernel.take_flight(slot)?;
                return self.arrive(now, slot, &flight, true);
            }
            Command::Drop(id) => {
                let slot = self.kernel.find_flight(*id)?.0;
                let Flight { from, to, kind, sent_step, .. } = self.kernel.take_flight(slot)?;
                self.payloads.take_message(slot);
                let dropped = Trigger::Dropped { message: *id, from, kind, how: Loss::Hand };
                self.kernel.begin_step(now, sent_step, dropped, Some(to));
            }
            Command::Fire { node, timer } => {
                let slot = self.payloads.timers(*node).get(usize::from(*timer))?.1;
                let timer = self.kernel.take_timer(slot)?;
                self.fire(now, slot, *node, &timer);
                return Some(*node);
            }
            Command::Crash(node) => {
                begin_fault(&mut self.kernel, trigger, Some(*node));
                self.crash(*node);
                return Some(*node);
            }
            Command::Restart(node) => {
                begin_fault(&mut self.kernel, trigger, Some(*node));
                self.restart(*node);
                return Some(*node);
            }
            Command::Disk { node, action } => {
                begin_fault(&mut self.kernel, trigger, Some(*node));
                self.apply_disk_command(*node, *action);
                return Some(*node);
            }
            Command::Operate { node, operation, args } => {
                self.kernel.begin_step(now, 0, trigger, Some(*node));
                let operations = declared(&*self.protocol).meta.operations;
                let specs = operations.get(usize::from(*operation)).map_or(&[][..], |spec| spec.args);
                let missing = specs.iter().skip(args.len()).map(|arg| arg.default);
                let args = args.iter().copied().chain(missing).collect();
                let operation = self.kernel.invoked(*node, *operation, args);
                self.handle(*node, |protocol, ctx, state| protocol.on_operation(ctx, state, &operation));
                return Some(*node);
            }
            Command::Duplicate(id) => {
                apply_to_kernel(&mut self.kernel, command, trigger);
                let slot = self.kernel.find_flight(*id)?.0;
                let msg = self.payloads.message(slot).cloned();
                self.payloads.put_message(self.kernel.duplicate(slot)?, msg?);
            }
            Command::Byzantine { node, behaviour } => {
                apply_to_kernel(&mut self.kernel, command, trigger);
                if *behaviour > 0 && self.nodes.is_correct(*node) {
                    self.nodes.byzantine.push(*node);
                }
            }
            _ => apply_to_kernel(&mut self.kernel, command, trigger),
        }
        None
    }

    pub(super) fn crash(&mut self, node: NodeId) {
        self.payloads.clear_timers(&mut self.kernel, node);
        if let Cell::Up(_) = &self.nodes.cells[node.index()] {
            let written = self.written(node);
            self.nodes.cells[node.index()] = Cell::Down(written);
        }
        for slot in self.kernel.drop_unsaved(node) {
            self.payloads.take_message(slot);
        }
        self.kernel.set_status(node, Status::Crashed);
    }

    pub(super) fn restart(&mut self, node: NodeId) {
        let Cell::Down(durable) = &self.nodes.cells[node.index()] else { return };
        let durable = durable.clone();
        self.kernel.set_status(node, Status::Up);
        let state = self.start(node, durable);
        self.nodes.cells[node.index()] = Cell::Up(state);
        self.after_write(node);
    }
}

fn begin_fault(kernel: &mut Kernel, trigger: Trigger, node: Option<NodeId>) {
    kernel.begin_step(kernel.now(), 0, trigger, node);
    kernel.mark(MarkKind::Fault, node, 0);
}

/// Applies a command that runs no handler, as far as the kernel is concerned.
fn apply_to_kernel(kernel: &mut Kernel, command: &Command, trigger: Trigger) {
    let node = command_node(command);
    if let Command::Wait { by_us } = command {
        let until = kernel.now().after(*by_us);
        let until = kernel.next_at().map_or(until, |next| next.min(until));
        return kernel.begin_step(until, 0, trigger, node);
    }
    if command.is_fault() {
        begin_fault(kernel, trigger, node);
    } else {
        kernel.begin_step(kernel.now(), 0, trigger, node);
    }
    match command {
        // The world copies the message, since it has the content.
        Command::Duplicate(_) => {}
        Command::Delay { message, by_us } => {
            if let Some((slot, _)) = kernel.find_flight(*message) {
                kernel.delay(slot, *by_us);
            }
        }
        Command::Pause(node) => kernel.set_status(*node, Status::Paused),
        Command::Resume(node) => kernel.set_status(*node, Status::Up),
        Command::Cut { from, to, ways, fate } => kernel.cut_links(from, to, *ways, *fate),
        Command::Heal { from, to, ways } => kernel.heal_links(from, to, *ways),
        Command::HealAll => kernel.heal_all(),
        Command::Link { from, to, profile } => {
            kernel.set_profile(*from, *to, profile.clone());
        }
        Command::ClockJump { node, by_us } => kernel.jump_clock(*node, *by_us),
        Command::ClockDrift { node, ppm } => kernel.set_drift(*node, *ppm),
        Command::ClockSpeed { node, percent } => kernel.set_clock_speed(*node, *percent),
        Command::Byzantine { node, behaviour } => kernel.set_behaviour(*node, *behaviour),
        Command::Manual(manual) => kernel.set_manual(*manual),
        Command::Reseed(seed) => kernel.reseed(*seed),
        Command::Answer { node, answers } => kernel.set_answers(*node, answers),
        Command::Deliver(_)
        | Command::Drop(_)
        | Command::Fire { .. }
        | Command::Crash(_)
        | Command::Restart(_)
        | Command::Disk { .. }
        | Command::Wait { .. }
        | Command::Operate { .. } => unreachable!("done by apply_command"),
    }
}

/// Returns the node that a command targets, if any.
fn command_node(command: &Command) -> Option<NodeId> {
    match command {
        Command::Fire { node, .. }
        | Command::Crash(node)
        | Command::Restart(node)
        | Command::Pause(node)
        | Command::Resume(node)
        | Command::ClockJump { node, .. }
        | Command::ClockDrift { node, .. }
        | Command::ClockSpeed { node, .. }
        | Command::Byzantine { node, .. }
        | Command::Answer { node, .. }
        | Command::Disk { node, .. }
        | Command::Operate { node, .. } => Some(*node),
        _ => None,
    }
}
