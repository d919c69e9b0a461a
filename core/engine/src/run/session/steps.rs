//! Builds the views of steps and messages.

use super::{Session, reason, sentence};
use crate::base::action::Command;
use crate::base::id::{MessageId, NodeId};
use crate::base::sentence::{Sentence, SentenceBuilder, Span};
use crate::base::time::Time;
use crate::kernel::trace::{About, Effect, Effects, StepRecord, Trigger, WhyText};
use crate::run::any_world::AnyWorld;
use crate::view::{Loss, MarkKind, MessageView, StepKind, StepView, StrokeEnd, WhyView};
use std::ops::Range;

/// Maximum number of steps after a send that are searched for the message's delivery or loss.
const END_STEPS_MAX: u64 = 20_000;

/// Maximum number of steps that [`Session::steps`] returns.
const LISTED_STEPS_MAX: u64 = 2_000;

impl Session {
    /// Returns the view of the last step, if it was recorded.
    pub(super) fn last_step(&self) -> Option<StepView> {
        let log = self.world.log();
        let step = self.world.step();
        if step == 0 {
            return None;
        }
        match (self.store.get(step), log.record) {
            (Some((record, effects)), _) => Some(self.step_view(step, record, effects)),
            (None, Some(record)) => Some(self.step_view(step, &record, log.effects_and_rules())),
            (None, None) => None,
        }
    }

    pub(super) fn step_view(&self, step: u64, record: &StepRecord, effects: Effects<'_>) -> StepView {
        let me = record.node.unwrap_or_default();
        let mut view = StepView {
            step,
            at: record.at,
            node: record.node,
            kind: self.step_kind(record),
            title: self.step_title(step, record, None),
            whys: whys(effects, me, &*self.world),
            cause: (record.cause > 0).then_some(record.cause),
            message: match record.trigger {
                Trigger::Delivered { message, .. } | Trigger::Dropped { message, .. } => Some(message),
                Trigger::Fired { .. } | Trigger::Command { .. } => None,
            },
            sent: vec![],
            marks: vec![],
        };
        for effect in effects.all {
            match effect {
                Effect::Sent { message, .. } => view.sent.push(*message),
                Effect::Marked(kind) if !view.marks.contains(kind) => view.marks.push(*kind),
                Effect::Marked(_) | Effect::Because | Effect::Invoked(_) | Effect::Returned(_) => {}
            }
        }
        let violations = self.current_branch().broken.iter().flatten().filter(|broken| broken.step == step);
        view.marks.extend(violations.map(|_| MarkKind::Violation));
        self.names.with_story_names(view)
    }

    pub(super) fn step_kind(&self, record: &StepRecord) -> StepKind {
        match record.trigger {
            Trigger::Delivered { .. } => StepKind::Delivered,
            Trigger::Dropped { .. } => StepKind::Dropped,
            Trigger::Fired { .. } => StepKind::Fired,
            Trigger::Command { position, .. } => {
                match self.current_branch().commands.get(position as usize) {
                    Some((_, Command::Operate { .. })) => StepKind::Operated,
                    Some((_, command)) if command.is_fault() => StepKind::Fault,
                    _ => StepKind::Hand,
                }
            }
        }
    }

    /// Describes a step. Its message is named by its kind, unless `picture` is given.
    ///
    /// `picture` has the message's label and the world at that step, and makes the title agree with the topology.
    pub(super) fn step_title(
        &self,
        step: u64,
        record: &StepRecord,
        picture: Option<(&str, &dyn AnyWorld)>,
    ) -> Sentence {
        let name = |kind| {
            picture.map_or_else(|| self.world.meta().message_name(kind), |(label, _)| format!("“{label}”"))
        };
        let is_healed = |from, to| picture.is_some_and(|(_, world)| world.kernel().cut(from, to).is_none());
        let roster = self.world.roster();
        let me = record.node.unwrap_or_default();
        let words = SentenceBuilder::default();
        let by_hand =
            if self.current_branch().command_after(step - 1).is_some() { " (forced to go next)" } else { "" };
        match record.trigger {
            Trigger::Delivered { from, kind, .. } => {
                let words = words.node(roster, me).text(format!(" receives {} from ", name(kind)));
                words.node(roster, from).text(by_hand)
            }
            // The page names the node, because another node's card may have the role “receiver”.
            Trigger::Dropped { from, kind, how: Loss::Down, .. } if picture.is_some() => {
                self.with_route(name(kind), from, me).text(" is lost: ").node(roster, me).text(" is down")
            }
            Trigger::Dropped { from, kind, how, .. } => {
                self.with_route(name(kind), from, me).text(match how {
                    Loss::Chance => " is lost in transit",
                    Loss::Cut if is_healed(from, me) => " is lost: it was sent before the link was healed",
                    Loss::Cut => " is lost: its link is cut",
                    Loss::Down => " is lost: its receiver is down",
                    Loss::Hand => " is lost",
                })
            }
            Trigger::Fired { label } => words
                .text("the timer “")
                .text(self.world.meta().shown_name(label))
                .text("” of ")
                .node(roster, me)
                .text(format!(" fires{by_hand}")),
            Trigger::Command { position, about } => {
                let command =
                    self.current_branch().commands.get(position as usize).map(|(_, command)| command);
                match (command, about) {
                    (Some(Command::Duplicate(_)), Some(About { from, to, kind })) => {
                        self.with_route(name(kind), from, to).text(" is duplicated")
                    }
                    (Some(Command::Delay { by_us, .. }), Some(About { from, to, kind })) => {
                        self.with_route(name(kind), from, to).text(format!(" is delayed by {}", Time(*by_us)))
                    }
                    // The next event ends a wait early, so the command's duration may be wrong.
                    (Some(Command::Wait { .. }), _) => {
                        words.text(format!("nothing happens until {}", record.at.short()))
                    }
                    (Some(command), _) => {
                        let operations = self.meta().operations;
                        let crash_effect = |node| self.world.crash_effect(node);
                        return sentence::command_sentence(command, roster, operations, crash_effect);
                    }
                    (None, _) => words.text("a command"),
                }
            }
        }
        .capital()
    }

    /// Describes a message by its kind, sender and receiver: `AppendEntries from n3 to n2`.
    pub(super) fn named(&self, About { from, to, kind }: About) -> SentenceBuilder {
        self.with_route(self.world.meta().message_name(kind), from, to)
    }

    fn with_route(&self, name: String, from: NodeId, to: NodeId) -> SentenceBuilder {
        let roster = self.world.roster();
        let words = SentenceBuilder::default().text(name).text(" from ").node(roster, from);
        words.text(" to ").node(roster, to)
    }

    /// Returns the step that sent a message. Replays from a checkpoint if the message is no longer in flight.
    pub(super) fn sent_step(&self, id: MessageId) -> Option<u64> {
        if let Some((_, flight)) = self.world.kernel().find_flight(id) {
            return Some(flight.sent_step);
        }
        let present = self.world.step();
        let mut world = self.before_when(&|world| world.kernel().message_next() > id).snapshot();
        while world.kernel().message_next() <= id {
            if world.step() >= present || !self.replay_step(&mut *world) {
                return None;
            }
        }
        Some(world.step())
    }

    /// Returns the details of a message, in flight or not. Returns `None` if it has not been sent by the current step.
    pub fn message(&mut self, id: MessageId) -> Option<MessageView> {
        let sent_step = self.sent_step(id)?;
        let world = self.world_at(sent_step, true);
        // A message sent during initialization is in flight at step 0, so this finds it too.
        let (flight, fields) = world.flight(id)?;
        let (from, to, kind) = (flight.from, flight.to, flight.kind);
        let (sent_at, arrives_at) = (flight.sent_at, flight.arrives_at);
        let why = if sent_step > 0 {
            reason_for_sending(world.log().effects_and_rules(), from, &*self.world)
        } else {
            None
        };
        let end = self.end_of(id, sent_step).unwrap_or(StrokeEnd::InFlight { arrives_at });
        Some(self.names.with_story_names(MessageView {
            id,
            from,
            to,
            kind,
            fields,
            sent_at,
            sent_step,
            why,
            end,
        }))
    }

    fn end_of(&mut self, id: MessageId, sent_step: u64) -> Option<StrokeEnd> {
        let present = self.world.step();
        if self.world.kernel().find_flight(id).is_some() {
            return None;
        }
        let last = present.min(sent_step + END_STEPS_MAX);
        self.record(sent_step, last);
        (sent_step..=last).find_map(|step| {
            let (record, _) = self.store.get(step)?;
            end_by(record, step).filter(|(message, _)| *message == id).map(|(_, end)| end)
        })
    }

    /// Returns steps for the event list. `range` is clamped to `1..=head` and to 2,000 steps.
    pub fn steps(&mut self, range: Range<u64>) -> Vec<StepView> {
        let first = range.start.max(1);
        let end = range.end.min(self.current_branch().head + 1).min(first + LISTED_STEPS_MAX);
        self.record(first, end.saturating_sub(1));
        (first..end)
            .filter_map(|step| {
                self.store.get(step).map(|(record, effects)| self.step_view(step, record, effects))
            })
            .collect()
    }
}

/// Returns the message that a step delivered or lost, and its outcome.
pub(super) fn end_by(record: &StepRecord, step: u64) -> Option<(MessageId, StrokeEnd)> {
    match record.trigger {
        Trigger::Delivered { message, .. } => Some((message, StrokeEnd::Delivered { at: record.at, step })),
        Trigger::Dropped { message, how, .. } => {
            Some((message, StrokeEnd::Lost { at: record.at, step, how }))
        }
        Trigger::Fired { .. } | Trigger::Command { .. } => None,
    }
}

/// Returns the explanation for the messages sent in a step: the last rule that fired or, for a program, all its `node.why` texts joined.
///
/// Those texts do not say which message they explain. They share one rule id, and precede the step's other explanations.
fn reason_for_sending(effects: Effects<'_>, me: NodeId, world: &dyn AnyWorld) -> Option<WhyView> {
    let has_texts = !effects.texts.is_empty();
    let mut all = whys(effects, me, world).into_iter();
    if !has_texts {
        return all.next_back();
    }
    let mut first = all.next()?;
    for next in all.take_while(|why| why.rule == first.rule) {
        first.sentence.0.push(Span::Text(". ".into()));
        first.sentence.0.extend(next.sentence.0);
        first.guards.extend(next.guards);
    }
    Some(first)
}

/// Returns the rules that fired, in order. A `Lost`, `Elected` or `Decided` mark makes the rule just before it a main reason, or
/// else the next rule.
pub(super) fn whys(effects: Effects<'_>, me: NodeId, world: &dyn AnyWorld) -> Vec<WhyView> {
    let mut whys: Vec<WhyView> = vec![];
    let mut reasons = effects.whys.iter();
    let (mut follows_why, mut next_is_main) = (false, false);
    for effect in effects.all {
        match effect {
            Effect::Because => {
                let is_main = std::mem::take(&mut next_is_main);
                let views = reasons.next().map(|why| reason::why_view(why, me, world.roster()));
                whys.extend(views.map(|view| WhyView { is_main, ..view }));
            }
            Effect::Marked(MarkKind::Lost | MarkKind::Elected | MarkKind::Decided) => match whys.last_mut() {
                Some(why) if follows_why => why.is_main = true,
                _ => next_is_main = true,
            },
            _ => {}
        }
        follows_why = matches!(effect, Effect::Because);
    }
    for WhyText { index, text, guards, citation } in effects.texts {
        if let Some(citation) = citation {
            whys[*index].section = citation.section.clone().into();
        }
        whys[*index].guards.extend_from_slice(guards);
        let WhyView { summary, sentence, .. } = &mut whys[*index];
        [summary, sentence].into_iter().for_each(|own| own.0.push(Span::Text(text.to_string())));
    }
    whys
}
