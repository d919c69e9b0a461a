//! Workloads: the requests of clients, in Maelstrom's shapes, and the checks of the replies.
//!
//! A request is an operation at a node. As in Maelstrom, requests and replies take no time, and no fault affects them. In a program with
//! `clients`, that node is itself the client, and its messages to the servers cross the simulated network.

mod answer;
mod checks;
mod clients;
mod conflict;
mod ids;
pub(crate) mod service_rules;
mod transactions;

pub(crate) use clients::{Call, ClientEvent, Clients, ObservedStep, milliseconds};
pub(crate) use conflict::{Conflict, conflict};
pub(crate) use ids::MessageIds;

use crate::reader::leaked;
use playground_engine::id::OperationId;
use playground_engine::protocol::{ArgSpec, Operation, OperationKind, OperationSpec, Outcome};
use playground_engine::view::MemberKind;
use playground_transactions::Model;
use playground_workload::{ReplyField, error};
use serde::Deserialize;
use serde_json::{Value, json};
use std::sync::Arc;

const fn update(id: &'static str, title: &'static str, args: &'static [ArgSpec]) -> OperationSpec {
    OperationSpec {
        id,
        title,
        on: MemberKind::Server,
        kind: OperationKind::Write,
        args,
        ..OperationSpec::DEFAULT
    }
}

const fn query(id: &'static str, title: &'static str, args: &'static [ArgSpec]) -> OperationSpec {
    update(id, title, args).of_kind(OperationKind::Read)
}

/// Returns `text` with a capital first letter. The result is leaked.
pub(crate) fn capitalised(text: &str) -> &'static str {
    String::from_iter(text.chars().take(1).flat_map(char::to_uppercase).chain(text.chars().skip(1))).leak()
}

const ELEMENT: &[ArgSpec] = &[ArgSpec::number("value", 999, 1)];
const DELTA: &[ArgSpec] = &[ArgSpec::number("delta", 5, 1)];
/// With few keys and values, requests conflict, and a compare-and-swap often finds what it expects.
const KEY: ArgSpec = ArgSpec::number("key", 1, 0);
const READ: OperationSpec = query("read", "Read", &[]);
const READ_KEY: OperationSpec = query("read", "Read", &[KEY]);
const WRITE_KEY: OperationSpec = update("write", "Write", &[KEY, ArgSpec::number("value", 4, 1)]);

const ECHO: &[OperationSpec] = &[query("echo", "Echo", ELEMENT)];
const UNIQUE_IDS: &[OperationSpec] = &[query("generate", "Generate", &[])];
const BROADCAST: &[OperationSpec] = &[update("broadcast", "Broadcast", ELEMENT), READ];
const G_SET: &[OperationSpec] = &[update("add", "Add", ELEMENT), READ];
const G_COUNTER: &[OperationSpec] = &[update("add", "Add", DELTA), READ];
const PN_COUNTER: &[OperationSpec] =
    &[update("add", "Add", DELTA), update("subtract", "Subtract", DELTA), READ];
const LIN_KV: &[OperationSpec] = &[
    WRITE_KEY,
    update("cas", "Compare and swap", &[KEY, ArgSpec::number("old", 4, 1), ArgSpec::number("new", 4, 2)]),
    READ_KEY,
];
const REGISTER: &[OperationSpec] = &[WRITE_KEY, READ_KEY];

/// The names of the built-in workloads.
pub const WORKLOADS: [&str; 10] = [
    "echo",
    "unique-ids",
    "broadcast",
    "g-set",
    "g-counter",
    "pn-counter",
    "lin-kv",
    "register",
    "txn-list-append",
    "txn-rw-register",
];

#[derive(Debug, Clone, Copy)]
pub(crate) enum Workload {
    Echo,
    UniqueIds,
    Broadcast,
    GSet,
    GCounter,
    PnCounter,
    LinKv,
    /// `lin-kv` without compare-and-swap, which would need consensus.
    Register,
    /// List-append transactions, checked against the given isolation level.
    TxnListAppend(Model),
    /// Read-write register transactions, checked against the given isolation level.
    TxnRwRegister(Model),
    /// Custom request types declared by the program, whose own properties check the replies.
    /// Every custom request counts as a write.
    Own(&'static [OperationSpec]),
}

/// The allowed values of a field in a custom request type: integers up to a maximum, or one of a list of strings.
#[derive(Deserialize)]
#[serde(untagged)]
pub(crate) enum Argument {
    UpTo(u64),
    Words(Vec<String>),
}

impl Argument {
    /// Returns the greatest number, or the index of the last word.
    pub(crate) fn max(&self) -> Option<u64> {
        match self {
            Self::UpTo(max) => Some(*max),
            Self::Words(words) => (words.len() as u64).checked_sub(1),
        }
    }
}

impl Workload {
    /// Looks up a built-in workload by name.
    pub(crate) fn named(name: &str) -> Option<Self> {
        use Workload::*;
        let [lists, registers] = [TxnListAppend, TxnRwRegister].map(|with| with(Model::default()));
        let all = [Echo, UniqueIds, Broadcast, GSet, GCounter, PnCounter, LinKv, Register, lists, registers];
        WORKLOADS.iter().position(|own| *own == name).map(|index| all[index])
    }

    /// Builds a workload from the request types that a program declares, each with its fields.
    pub(crate) fn own(requests: &'static [(String, Vec<(String, Argument)>)]) -> Self {
        let arg = |(name, argument): &'static (String, Argument)| match argument {
            Argument::UpTo(max) => ArgSpec::number(name, *max, 1.min(*max)),
            Argument::Words(words) => {
                ArgSpec::named(name, words.len() as u64 - 1, 0, leaked(words.iter().map(String::as_str)))
            }
        };
        Self::Own(leaked(
            requests
                .iter()
                .map(|(name, arguments)| update(name, capitalised(name), leaked(arguments.iter().map(arg)))),
        ))
    }

    /// Returns the Maelstrom workload that defines this workload's messages; `None` for transactions and a program's own requests.
    const fn in_maelstrom(self) -> Option<playground_workload::Workload> {
        use playground_workload::Workload as Shared;
        Some(match self {
            Self::Echo => Shared::Echo,
            Self::UniqueIds => Shared::UniqueIds,
            Self::Broadcast => Shared::Broadcast,
            Self::GSet => Shared::GSet,
            Self::GCounter => Shared::GCounter,
            Self::PnCounter => Shared::PnCounter,
            Self::LinKv | Self::Register => Shared::LinKv,
            Self::TxnListAppend(_) | Self::TxnRwRegister(_) | Self::Own(_) => return None,
        })
    }

    /// Returns the field that holds the result in the reply to a request of the type `kind`.
    fn reply_field(self, kind: &str) -> Option<ReplyField> {
        self.in_maelstrom()?.reply_field(kind)
    }

    pub(crate) const fn is_linearizable(self) -> bool {
        matches!(self, Self::LinKv | Self::Register)
    }

    /// Returns the isolation level that transactions must keep; `None` if the workload has no transactions.
    const fn isolation(self) -> Option<Model> {
        match self {
            Self::TxnListAppend(model) | Self::TxnRwRegister(model) => Some(model),
            _ => None,
        }
    }

    /// Returns the workload's operations. Their order must not change, because links to runs refer to operations by index.
    pub(crate) const fn operations(self) -> &'static [OperationSpec] {
        match self {
            Self::Echo => ECHO,
            Self::UniqueIds => UNIQUE_IDS,
            Self::Broadcast => BROADCAST,
            Self::GSet => G_SET,
            Self::GCounter => G_COUNTER,
            Self::PnCounter => PN_COUNTER,
            Self::LinKv => LIN_KV,
            Self::Register => REGISTER,
            Self::TxnListAppend(_) | Self::TxnRwRegister(_) => transactions::OPERATIONS,
            Self::Own(operations) => operations,
        }
    }

    /// Returns each `type` that the workload's requests can have.
    pub(crate) fn request_types(self) -> impl Iterator<Item = &'static str> {
        self.operations().iter().map(|own| own.id).filter(move |id| {
            !matches!(
                (self, *id),
                (Self::PnCounter, "subtract") | (Self::TxnListAppend(_) | Self::TxnRwRegister(_), "read")
            )
        })
    }

    /// Returns the message that a client sends for an operation.
    pub(crate) fn message(self, operation: &Operation, ids: MessageIds) -> Value {
        let mut body = self.request(operation);
        body["msg_id"] = ids.msg_id(operation.id).into();
        body
    }

    /// Returns the body of the request for an operation, without `msg_id`.
    pub(crate) fn request(self, whole @ Operation { operation, args, .. }: &Operation) -> Value {
        let OperationSpec { id: kind, args: specs, .. } = self.operations()[usize::from(*operation)];
        let numbers = Vec::from_iter(args.iter().map(|arg| arg.cast_signed()));
        match (self.in_maelstrom(), &numbers[..]) {
            (Some(workload), [delta]) if kind == "subtract" => workload.request("add", &[-delta]),
            (Some(workload), _) => workload.request(kind, &numbers),
            (None, _) if self.isolation().is_some() => {
                json!({ "type": "txn", "txn": transactions::steps(self, whole) })
            }
            (None, _) => {
                let fields = specs
                    .iter()
                    .zip(args)
                    .map(|(spec, value)| (spec.id, spec.word_for(*value).map_or(json!(value), Value::from)));
                fields.chain([("type", json!(kind))]).collect()
            }
        }
    }

    /// Returns what must always hold, and what must hold once the system has settled.
    pub(crate) const fn promises(self) -> [&'static str; 2] {
        const ANSWERS: &str = "Once faults have ended, requests are answered.";
        const CONVERGES: &str =
            "Once faults and updates have ended, a read at any node has every acknowledged update.";
        match self {
            Self::Echo => ["A reply repeats its request's text.", ANSWERS],
            Self::UniqueIds => ["No id is given out twice.", ANSWERS],
            Self::Broadcast | Self::GSet => ["A read invents and repeats no value.", CONVERGES],
            Self::GCounter | Self::PnCounter => ["A read returns the sum of some of the updates.", CONVERGES],
            Self::TxnListAppend(_) | Self::TxnRwRegister(_) => {
                ["The transactions keep their isolation level.", ANSWERS]
            }
            Self::Own(_) => ["Each reply belongs to a request.", ANSWERS],
            Self::LinKv | Self::Register => ["The replies are linearizable.", ANSWERS],
        }
    }
}

/// A node's reply to a client. Only its text is hashed, since the hash of a parsed value is not portable.
#[derive(Debug, Clone)]
pub(crate) struct Reply {
    pub(crate) request: OperationId,
    json: Arc<str>,
    pub(crate) body: Arc<Value>,
}

impl Reply {
    pub(crate) fn read(json: &str, ids: MessageIds) -> Result<Self, &'static str> {
        let body: Value =
            serde_json::from_str(json).map_err(|_| "a reply to a client is not valid Unicode")?;
        let id = body["in_reply_to"]
            .as_u64()
            .ok_or("a message to a client must answer a request: use node.reply(msg)")?;
        Ok(Self { request: ids.operation(id), json: json.into(), body: body.into() })
    }

    /// Returns how the operation has ended, with its result if that consists of natural numbers; `None` if it may yet take effect.
    pub(crate) fn outcome(&self) -> Option<Outcome> {
        if self.is_error() {
            return self.is_refusal().then_some(Outcome::Fail);
        }
        let values = match ["value", "messages", "id"].iter().find_map(|name| self.body.get(name)) {
            Some(Value::Array(values)) => values.iter().map(Value::as_u64).collect(),
            value => value.and_then(Value::as_u64).map(|number| vec![number]),
        };
        Some(Outcome::Ok(values.unwrap_or_default()))
    }

    fn is_error(&self) -> bool {
        self.body["type"] == "error"
    }

    fn is_refusal(&self) -> bool {
        self.is_error() && self.body["code"].as_u64().is_some_and(error::is_definite)
    }
}

impl std::hash::Hash for Reply {
    fn hash<H: std::hash::Hasher>(&self, hasher: &mut H) {
        self.json.hash(hasher);
    }
}
