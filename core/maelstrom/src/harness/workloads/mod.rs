//! What the clients of each workload ask, and how they read the replies.

mod basic;
mod kafka;
mod keys;
mod transactions;

use super::Options;
use playground_engine::internal::Stream;
use playground_recording::{Json, Workload};
use playground_workload::Object;
use serde_json::Value;

/// The operations of one workload, for all its clients.
///
/// Clients are numbered below [`Options::client_count`]. Each stays with one node, and runs one operation at a time. The harness handles
/// message ids, timeouts, replies of the type `error`, and replies of a wrong type: each of the last three ends the operation.
pub(super) trait Generator {
    /// Returns the next operation, for an idle client. What is drawn from `plan` must depend neither on the client nor on replies.
    fn invoke(&mut self, client: usize, plan: &mut Stream) -> Invocation;

    /// Continues an operation after a reply of the right type. An error says what the reply lacks, as the object of
    /// “answered ‘read’ without …”.
    fn on_reply(&mut self, client: usize, request: &Value, reply: &Object) -> Result<Step, String>;

    /// Returns the field that Maelstrom allows in the reply to a type of request, besides the type and the ids.
    fn reply_field(&self, kind: &str) -> Option<&'static str>;

    /// Returns whether an operation has no effect, so that its process can continue after an unknown outcome.
    fn is_read_only(&self, function: &str) -> bool {
        function == "read"
    }

    /// Forgets a client's state, when a new process replaces it after an unknown outcome.
    fn on_new_process(&mut self, _client: usize) {}

    /// Returns a warning about a wrong reply that the checker cannot see, because the history does not record that reply.
    fn warning(&self) -> Option<String> {
        None
    }

    /// Returns whether the test ends with a recovery and final operations.
    fn has_final_reads(&self) -> bool {
        false
    }

    /// Returns what an idle client does after the recovery. It is asked until it is done, but for 10 s at most.
    fn invoke_final(&mut self, _client: usize) -> Final {
        Final::Done
    }
}

/// The beginning of an operation.
pub(super) struct Invocation {
    pub(super) function: &'static str,
    /// The operation's input, as the history records it.
    pub(super) input: Value,
    pub(super) step: Step,
}

/// What an operation does next.
pub(super) enum Step {
    /// The client sends a request with this body. The `msg_id` is added later.
    Request(Value),
    /// The operation succeeds, and this value is recorded as its result.
    Ok(Json),
    /// The operation ends immediately with an unknown outcome, and the client continues under a new process id.
    Crash,
}

/// What a client does next after the recovery.
pub(super) enum Final {
    Invoke(Invocation),
    /// The client waits this many microseconds before [`Generator::invoke_final`] is called again.
    Wait(u64),
    Done,
}

pub(super) fn generator(options: &Options) -> Box<dyn Generator> {
    match options.setup.workload {
        Workload::TxnListAppend | Workload::TxnRwRegister => {
            Box::new(transactions::Transactions::new(options))
        }
        Workload::Kafka => Box::new(kafka::Kafka::new(options)),
        _ => Box::new(basic::Basic::new(options)),
    }
}
