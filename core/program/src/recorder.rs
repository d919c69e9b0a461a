//! Notes the calls of a run's handlers, so that each can be repeated with its lines.

use crate::call::{Handled, call};
use crate::description::Handler;
use crate::evaluation::{Evaluation, TimerChange, Trigger};
use crate::program::Program;
use playground_engine::id::NodeId;
use serde::Deserialize;
use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

/// Collects the handler calls of one run, but only within [`Recorder::during`].
#[derive(Clone, Default)]
pub(crate) struct Recorder(Arc<Mutex<Option<Vec<HandlerCall>>>>);

impl Recorder {
    pub(crate) fn note(&self, call: impl FnOnce() -> HandlerCall) {
        if let Some(calls) = &mut *self.calls() {
            calls.push(call());
        }
    }

    /// Runs `action` and returns the handler calls made while it ran.
    pub(crate) fn during(&self, action: impl FnOnce()) -> Vec<HandlerCall> {
        *self.calls() = Some(vec![]);
        action();
        self.calls().take().unwrap_or_default()
    }

    fn calls(&self) -> MutexGuard<'_, Option<Vec<HandlerCall>>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// One call of a handler.
pub(crate) struct HandlerCall {
    pub(crate) node: NodeId,
    pub(crate) handler: &'static Handler,
    /// The JSON of the message that triggered the handler, if any.
    pub(crate) message: Option<String>,
    /// The `Timer::slot` of the timer that triggered the handler; 0 if the trigger was not a timer.
    pub(crate) slot: u16,
    pub(crate) handled: Arc<Handled>,
    /// The receiver, type and JSON body of each message that the handler sent.
    pub(crate) sent: Vec<(String, String, String)>,
    pub(crate) timers: Vec<TimerChange>,
}

impl HandlerCall {
    pub(crate) fn new(
        node: NodeId,
        handler: &'static Handler,
        trigger: Trigger<'_>,
        evaluation: &Evaluation<'_>,
    ) -> Self {
        let Evaluation { handled, placeholders, timers, .. } = evaluation;
        let sent = handled
            .sent
            .iter()
            .map(|(to, kind, json)| (to.clone(), kind.clone(), placeholders.fill(json).into()));
        Self {
            node,
            handler,
            message: trigger.message().map(|(_, json)| json.into()),
            slot: if let Trigger::Timer(slot) = trigger { slot } else { 0 },
            handled: handled.clone(),
            sent: sent.collect(),
            timers: timers.clone(),
        }
    }
}

/// The source line numbers that one handler call executed, as reported by `runtime/trace.js`. 0 means that the line is unknown.
#[derive(Default, Deserialize)]
pub(crate) struct Lines {
    pub(crate) lines: Vec<u32>,
    pub(crate) writes: BTreeMap<String, u32>,
    pub(crate) sent: Vec<u32>,
    timers: Vec<u32>,
}

impl Lines {
    /// Returns the source line that set or cleared a timer, given the index of that [request](TimerChange::request).
    pub(crate) fn of_timer(&self, request: Option<usize>) -> Option<u32> {
        self.timers.get(request?).copied().filter(|line| *line > 0)
    }

    /// Reruns a handler call with line tracing. Returns `None` if the rerun exceeds a limit or produces a different state,
    /// which can happen if the handler reads its own source.
    pub(crate) fn of(program: &'static Program, handled: &Handled) -> Option<Arc<Self>> {
        let read = |output: &str| {
            let mut parts = output.splitn(3, '\n');
            let lines =
                serde_json::from_str(parts.next().unwrap_or_default()).map_err(|error| error.to_string())?;
            let is_same = parts.nth(1).unwrap_or_default() == &*handled.fields;
            if is_same { Ok(lines) } else { Err("the traced handler has another result".into()) }
        };
        call(program, handled.input.replacen("handle", "trace", 1), read).ok()
    }
}
