//! Computes what a handler does, without changing the run.

use crate::call::{CALL_IDS, Handled, call};
use crate::call_ids::{MessageIds, Placeholders};
use crate::description::Handler;
use crate::error::ProgramError;
use crate::pending::Pending;
use crate::protocol::Interpreted;
use crate::recorder::Lines;
use crate::state::{State, Timer};
use playground_engine::id::NodeId;
use std::sync::Arc;

/// The event that a handler is called for.
#[derive(Clone, Copy)]
pub(crate) enum Trigger<'a> {
    Start,
    /// A message, with its sender and its JSON.
    Message(&'a str, &'a str),
    /// A timer has fired. The value is its [slot number](Timer::slot), or 0 for a timer without a key.
    Timer(u16),
}

impl<'a> Trigger<'a> {
    pub(crate) const fn message(self) -> Option<(&'a str, &'a str)> {
        if let Self::Message(src, json) = self { Some((src, json)) } else { None }
    }
}

/// The result of a handler in one step.
pub(crate) struct Evaluation<'a> {
    /// The handler's output. It is cached, and shared by all steps with the same input.
    pub(crate) handled: Arc<Handled>,
    /// The data needed to replace the placeholders in the sent messages with real call ids.
    pub(crate) placeholders: Placeholders<'a>,
    /// The node's keyed timers and unanswered `node.call`s after the handler has run.
    pub(crate) pending: Pending,
    pub(crate) timers: Vec<TimerChange>,
}

/// An instruction to set or clear one of the simulator's timers.
#[derive(Clone, Copy)]
pub(crate) struct TimerChange {
    pub(crate) timer: Timer,
    /// Minimum and maximum delay, in microseconds; `None` to clear the timer.
    pub(crate) delay_us: Option<(u64, u64)>,
    /// Index in [`Handled::timers`] of the request that caused this change, or `None` if a reply is cancelling the timeout of a `node.call`.
    pub(crate) request: Option<usize>,
}

impl Interpreted {
    /// Runs `handler` to completion. Whenever it stops for a [missing input](Handled::missing_input), reruns it with that input added.
    /// `answer` supplies clock readings and random choices.
    pub(crate) fn evaluate<'a>(
        &'a self,
        node: NodeId,
        state: &State,
        handler: &'static Handler,
        trigger: Trigger<'a>,
        answer: &mut dyn FnMut(u32) -> u64,
    ) -> Result<Evaluation<'a>, ProgramError> {
        let id = &self.roster[node.index()].name;
        let (src, json) = trigger.message().unwrap_or(("", "null"));
        let ids = MessageIds::of(json);
        let mut pending = state.pending.clone();
        let (arguments, ended_call) = self.take_arguments(&mut pending, id, trigger, ids)?;
        let (setup, Handler { group, name, .. }) = (&self.setup, handler);
        let fields = state.fields.replace('\n', ",");
        let (mut message, mut hidden) = ids.hide(json);
        let mut answers = vec![];
        let handled = loop {
            let input = format!(
                r#"handle [{setup},"{id}","{group}","{name}",[{fields}],{message},"{src}",{answers:?},{arguments},{hidden:?}]"#
            );
            let handled = self.call_handler(input, state)?;
            match handled.missing_input {
                None => break handled,
                Some(CALL_IDS) => (message, hidden) = (json.into(), vec![]),
                Some(missing_input) => answers.push(answer(missing_input)),
            }
        };
        let placeholders = Placeholders { node: id, call_count: pending.call_count, received: ids.msg_id };
        pending.call_count += handled.call_count;
        let mut timers = Vec::from_iter(ended_call);
        for (index, request) in handled.timers.iter().enumerate() {
            let (handler, path) = self.timer_handler(&request.path)?;
            let slots = pending.apply(path, request, &placeholders).map_err(|text| {
                let line = Lines::of(self.program, &handled).and_then(|lines| lines.of_timer(Some(index)));
                ProgramError { line, text }
            })?;
            timers.extend(slots.into_iter().map(|slot| TimerChange {
                timer: Timer { handler, slot },
                delay_us: request.delay_us,
                request: Some(index),
            }));
        }
        Ok(Evaluation { handled, placeholders, pending, timers })
    }

    pub(crate) fn call_handler(&self, input: String, state: &State) -> Result<Arc<Handled>, ProgramError> {
        call(self.program, input.clone(), |output| {
            let mut handled = Handled::read(self.program, &state.fields, output)?;
            handled.input = input;
            Ok(handled)
        })
    }

    /// Removes from `pending` the keyed timer that fired, or the `node.call` that the message replies to.
    ///
    /// Returns the handler's extra arguments (those after the node and the message) as a JSON array, or `null` for a reply to a call that
    /// is no longer pending. For a reply to a pending call, also returns the change that cancels its timeout.
    fn take_arguments(
        &self,
        pending: &mut Pending,
        node: &str,
        trigger: Trigger<'_>,
        ids: MessageIds<'_>,
    ) -> Result<(String, Option<TimerChange>), ProgramError> {
        if let Trigger::Timer(slot) = trigger
            && let Some(entry) = pending.take(slot)
        {
            return Ok((entry.values.clone(), None));
        }
        let is_own = |id: &&str| pending.call_count > 0 && id.split('#').next() == Some(node);
        let Some(id) = ids.in_reply_to.filter(is_own) else { return Ok(("[]".into(), None)) };
        let Some((slot, entry)) = pending.slot_of_call(id).and_then(|slot| Some((slot, pending.take(slot)?)))
        else {
            return Ok(("null".into(), None));
        };
        let timer = Timer { handler: self.timer_handler(entry.path)?.0, slot };
        let arguments = format!("[{}]", entry.context.as_deref().unwrap_or_default());
        Ok((arguments, Some(TimerChange { timer, delay_us: None, request: None })))
    }

    /// Looks up a timer handler by `path`, such as `timers.retry`. Returns its index, and the same path as a `'static` string.
    fn timer_handler(&self, path: &str) -> Result<(u8, &'static str), ProgramError> {
        let paths = self.program.timers.iter().map(|handler| handler.runs.id);
        let found = (0..=u8::MAX).zip(paths).find(|(_, own)| *own == path);
        found.ok_or_else(|| ProgramError::new("it sets an unknown timer"))
    }
}
