//! The states, messages and timers of a program's run.

use crate::call::Handled;
use crate::error::ProgramError;
use crate::pending::Pending;
use crate::services::Store;
use crate::workload::ClientEvent;
use playground_engine::protocol::Message;
use playground_engine::toolkit::shown::Shown;
use std::sync::Arc;

/// The state of a node or a service. A disk holds a `State` too, in which only the durable parts differ from the initial state.
#[derive(Debug, Clone, Default, Hash)]
pub(crate) struct State {
    /// The values of the program's state fields, as one line of JSON per field.
    pub(crate) fields: Arc<str>,
    /// The stored data, if this is the state of a service such as `lin-kv`.
    pub(crate) store: Store,
    /// The error that has stopped the node.
    pub(crate) error: Option<ProgramError>,
    /// The client requests received and the replies sent by the node's most recent handler. The ghost checks them.
    pub(crate) client_events: Vec<ClientEvent>,
    pub(crate) pending: Pending,
    /// The result of the node's most recent handler call, from which searches measure coverage.
    pub(crate) handled: Shown<Option<Arc<Handled>>>,
}

#[derive(Debug, Clone, Hash)]
pub(crate) struct Msg {
    pub(crate) kind: u8,
    pub(crate) json: Arc<str>,
}

impl Message for Msg {
    fn kind(&self) -> u8 {
        self.kind
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub(crate) struct Timer {
    /// The index of the timer's handler in `Program::timers`.
    pub(crate) handler: u8,
    /// The timer's 1-based index in the node's [`Pending`] table of keyed timers and open calls; 0 for a timer without a key.
    pub(crate) slot: u16,
}

impl Timer {
    /// The timer that makes the `lww-kv` service converge when it fires.
    pub(crate) const CONVERGE: Self = Self { handler: u8::MAX, slot: 0 };
}
