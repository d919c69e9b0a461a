//! Notes the calls of a run's handlers, so that each can be repeated with its lines.

use crate::call::{Handled, call};
use crate::description::Handler;
use crate::program::Program;
use playground_engine::id::NodeId;
use serde::Deserialize;
use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

/// The calls of one run. It notes none until it is switched on.
#[derive(Clone, Default)]
pub(crate) struct Recorder(Arc<Mutex<Option<Vec<HandlerCall>>>>);

impl Recorder {
    pub(crate) fn note(&self, call: impl FnOnce() -> HandlerCall) {
        if let Some(calls) = &mut *self.calls() {
            calls.push(call());
        }
    }

    /// Returns the calls that an action causes.
    pub(super) fn during(&self, action: impl FnOnce()) -> Vec<HandlerCall> {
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
    /// The JSON of its message.
    pub(crate) message: Option<String>,
    /// The slot of its timer.
    pub(crate) slot: u16,
    pub(crate) handled: Arc<Handled>,
}

/// The runtime's `Trace`. A line is 0 if it is unknown.
#[derive(Default, Deserialize)]
pub(super) struct Lines {
    pub(super) lines: Vec<u32>,
    pub(super) writes: BTreeMap<String, u32>,
    pub(super) sent: Vec<u32>,
    pub(super) timers: Vec<u32>,
}

impl HandlerCall {
    /// Repeats the call with its lines. Returns `None` if it then exceeds a limit or has another result, as a handler that reads its own
    /// source would.
    pub(super) fn lines(&self, program: &'static Program) -> Option<Arc<Lines>> {
        let read = |output: &str| {
            let mut parts = output.splitn(3, '\n');
            let lines =
                serde_json::from_str(parts.next().unwrap_or_default()).map_err(|error| error.to_string())?;
            let is_same = parts.nth(1).unwrap_or_default() == &*self.handled.fields;
            if is_same { Ok(lines) } else { Err("the traced handler has another result".into()) }
        };
        call(program, self.handled.input.replacen("handle", "trace", 1), read).ok()
    }
}
