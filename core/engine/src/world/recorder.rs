//! Records the steps and messages that a protocol draws its figures from.

use super::World;
use crate::base::action::Command;
use crate::base::id::{MessageId, NodeId};
use crate::kernel::trace::Trigger;
use crate::kernel::{Flight, Kernel};
use crate::protocol::{Cell, MessageEnd, Past, PastMessage, PastStep, Protocol, StateChange};
use crate::run::any_world::{AnyWorld, FigureRecorder};
use crate::spec::message::Message as _;
use crate::view::figure::Figure;
use crate::view::{Findings, Frame, MarkKind, NodeFrame, Status, StepMessage, StepSubject};
use std::collections::BTreeSet;
use std::sync::Arc;

pub(super) struct Recorder<P: Protocol> {
    /// Each node's state after the last recorded step. Empty if the protocol needs no steps.
    states: Vec<Arc<Cell<P::State, P::Durable>>>,
    steps: Vec<PastStep<P>>,
    /// In the order of their ids.
    messages: Vec<PastMessage<P::Msg>>,
    /// For each recorded step, its step number and the event or command that caused it.
    triggers: Vec<(u64, Trigger)>,
    /// The ids of all messages in flight after the last recorded step.
    in_flight: BTreeSet<MessageId>,
}

impl<P: Protocol> Recorder<P> {
    pub(super) fn new(world: &World<P>) -> Self {
        let mut recorder = Self {
            states: vec![],
            steps: vec![],
            messages: vec![],
            triggers: vec![],
            in_flight: BTreeSet::new(),
        };
        if world.figure_steps() > 0 {
            recorder.states = world.nodes.iter().map(|(_, state)| Arc::new(state.clone())).collect();
            recorder.record_messages(world, None);
        }
        recorder
    }

    /// Returns the run at the current step of `world`, with the steps after `since`. The reason and the subject are left empty.
    fn past<'a>(&'a self, world: &'a World<P>, since: u64, findings: &'a Findings) -> Past<'a, P> {
        let (kernel, step) = (&world.kernel, world.kernel.step());
        let [first, end] = [since, step].map(|bound| self.steps.partition_point(|past| past.step <= bound));
        let is_in_window = |sent_step: u64| (since == 0 || sent_step > since) && sent_step <= step;
        let messages = self.messages.iter().filter(|message| is_in_window(message.sent_step));
        // The recording may reach beyond the current step.
        let as_of_now = |message: &PastMessage<P::Msg>| PastMessage {
            end: message.end.filter(|end| end.step <= step),
            ..message.clone()
        };
        let steps = &self.steps[first..end];
        Past {
            step,
            now: kernel.now(),
            nodes: &world.nodes,
            ghost: &world.ghost,
            statuses: statuses(kernel),
            cuts: kernel.cuts(),
            steps,
            messages: messages.map(as_of_now).collect(),
            reason: None,
            subject: StepSubject::default(),
            findings,
        }
    }

    fn trigger_of(&self, step: u64) -> Option<&Trigger> {
        self.triggers.iter().rfind(|(own, _)| *own == step).map(|(_, trigger)| trigger)
    }

    /// Returns the message that was delivered or dropped at step number `step`, if that message was recorded.
    fn message_of(&self, step: u64) -> Option<&PastMessage<P::Msg>> {
        let (Trigger::Delivered { message: id, .. } | Trigger::Dropped { message: id, .. }) =
            self.trigger_of(step)?
        else {
            return None;
        };
        self.messages.binary_search_by_key(id, |message| message.id).ok().map(|index| &self.messages[index])
    }

    /// Records the messages that have entered or left the network since the last call.
    fn record_messages(&mut self, world: &World<P>, delivered: Option<MessageId>) {
        let kernel = &world.kernel;
        let (ended, sent) = update_flights(&mut self.in_flight, kernel);
        for id in &ended {
            if let Ok(index) = self.messages.binary_search_by_key(id, |message| message.id) {
                let is_lost = delivered != Some(*id);
                self.messages[index].end =
                    Some(MessageEnd { step: kernel.step(), at: kernel.now(), is_lost });
            }
        }
        self.messages.extend(sent.into_iter().filter_map(|(slot, flight)| {
            Some(PastMessage {
                id: flight.id,
                from: flight.from,
                to: flight.to,
                msg: Arc::new(world.payloads.message(slot)?.clone()),
                is_forged: flight.forged.0,
                is_duplicate: flight.copy_of != 0,
                // A duplicate counts from the step that made it, so that it is in a window of steps or not, however that was reached.
                sent_step: kernel.step(),
                sent_at: kernel.now(),
                end: None,
            })
        }));
    }
}

impl<P: Protocol> World<P> {
    /// Returns the display label of `msg`: the protocol's custom label if there is one, or else the name of the message's kind.
    pub(super) fn label(&self, msg: &P::Msg) -> String {
        let kind = AnyWorld::meta(self).messages.get(usize::from(msg.kind()));
        (P::VIEWS.message_label)(&self.protocol, msg, &self.roster)
            .unwrap_or_else(|| kind.map_or("message", |kind| kind.name).to_owned())
    }
}

fn typed<P: Protocol>(world: &dyn AnyWorld) -> &World<P> {
    world.as_any().downcast_ref().expect("a recorder gets worlds of the protocol that made it")
}

impl<P: Protocol> FigureRecorder for Recorder<P> {
    fn record(&mut self, world: &dyn AnyWorld, command: Option<&Command>) {
        let world = typed::<P>(world);
        let (kernel, log) = (&world.kernel, world.kernel.log());
        let delivered = log.record.and_then(|record| match record.trigger {
            Trigger::Delivered { message, .. } => Some(message),
            _ => None,
        });
        self.record_messages(world, delivered);
        self.triggers.extend(log.record.map(|record| (kernel.step(), record.trigger)));
        let message =
            self.message_of(kernel.step()).map(|message| (message.from, message.to, message.msg.clone()));
        let change = world.actor.map(|node| {
            let after = Arc::new(world.nodes.cell(node).clone());
            StateChange {
                node,
                before: std::mem::replace(&mut self.states[node.index()], after.clone()),
                after,
            }
        });
        let (rules, marks) = rules_and_marks(kernel);
        self.steps.push(PastStep {
            step: kernel.step(),
            at: kernel.now(),
            command: command.cloned(),
            delivered,
            message,
            change,
            rules,
            reasons: log.whys.clone(),
            marks,
            clock_errors_us: if P::CHECKS.sees_clocks { clock_errors_us(kernel) } else { vec![] },
        });
    }

    fn forget_until(&mut self, step: u64) {
        self.steps.retain(|past| past.step > step);
        self.triggers.retain(|(own, _)| *own > step);
        self.messages.retain(|message| message.end.is_none_or(|end| end.step > step));
    }

    fn figures(
        &self,
        world: &dyn AnyWorld,
        since: u64,
        reason: Option<usize>,
        findings: &Findings,
        frame: Option<&mut Frame>,
    ) -> Vec<Figure> {
        let world = typed::<P>(world);
        let mut past = self.past(world, since, findings);
        let step = past.step;
        past.reason = reason.and_then(|index| past.steps.last()?.reasons.get(index).copied());
        past.subject = (P::VIEWS.subject)(&world.protocol, &past);
        if let Some(frame) = frame {
            let annotations = &mut frame.annotations;
            annotations.subject = past.subject.clone();
            annotations.step_message = self.message_of(step).map(|message| StepMessage {
                id: message.id,
                from: message.from,
                to: message.to,
                kind: message.msg.kind(),
                label: world.label(&message.msg),
                look: (P::VIEWS.message_look)(&world.protocol, &message.msg),
                is_forged: message.is_forged,
                is_lost: message.is_lost(),
            });
            if let Some(Trigger::Fired { label }) = self.trigger_of(step) {
                annotations.step_cause = Some(format!("timer: {}", AnyWorld::meta(world).shown_name(label)));
            }
            (P::VIEWS.annotate)(&world.protocol, &past, frame);
        }
        (P::VIEWS.figures)(&world.protocol, &past)
    }

    fn inspect(&self, world: &dyn AnyWorld, since: u64, findings: &Findings, node: &mut NodeFrame) -> bool {
        let world = typed::<P>(world);
        let Some(hooks) = world.protocol.program_hooks() else { return false };
        hooks.inspect(&self.past(world, since, findings), node.id, &mut node.view)
    }
}

/// Updates `in_flight` from the kernel, and returns the removed ids and the new messages with their slots, each sorted by id.
fn update_flights<'a>(
    in_flight: &mut BTreeSet<MessageId>,
    kernel: &'a Kernel,
) -> (Vec<MessageId>, Vec<(u32, &'a Flight)>) {
    let before = std::mem::replace(in_flight, kernel.flights().map(|(_, flight)| flight.id).collect());
    let mut sent: Vec<_> = kernel.flights().filter(|(_, flight)| !before.contains(&flight.id)).collect();
    sent.sort_unstable_by_key(|(_, flight)| flight.id);
    (before.difference(in_flight).copied().collect(), sent)
}

/// Returns the ids of the rules that fired in the last step, and its marks.
fn rules_and_marks(kernel: &Kernel) -> (Vec<&'static str>, Vec<MarkKind>) {
    let log = kernel.log();
    (log.whys.iter().map(|why| why.rule.id).collect(), log.marks.iter().map(|(kind, ..)| *kind).collect())
}

fn clock_errors_us(kernel: &Kernel) -> Vec<i64> {
    (0..kernel.node_count()).map(|index| kernel.clock_error_us(NodeId::at(index))).collect()
}

fn statuses(kernel: &Kernel) -> Vec<Status> {
    (0..kernel.node_count()).map(|index| kernel.status(NodeId::at(index))).collect()
}
