//! Reconstructs the history of each key in the key-value services from the recorded messages.

use crate::check::faults::crashes;
use crate::check::operations::{end_us, value};
use playground_recording::follow::delivered_us;
use playground_recording::{EndpointId, EndpointKind, Message, Operation, Recording};
use playground_workload::Object;
use playground_workload::error::{KEY_DOES_NOT_EXIST, PRECONDITION_FAILED};
use playground_workload::services::Service;
use std::collections::BTreeMap;

/// One key of one service.
pub(in crate::check) struct Key<'a> {
    pub(in crate::check) service: &'a str,
    /// The key, as JSON.
    pub(in crate::check) name: &'a str,
    /// The answered requests, in the order of the replies.
    pub(in crate::check) calls: Vec<Call<'a>>,
    /// The position in `calls` of the last write.
    pub(in crate::check) last_write: Option<usize>,
    /// The position in `calls` of each node's last answer that showed the key's state, unless the node has written since.
    answers: BTreeMap<EndpointId, usize>,
}

/// A request to a service, and its reply.
pub(in crate::check) struct Call<'a> {
    pub(in crate::check) node: EndpointId,
    /// The index of the request in the recording's messages.
    pub(in crate::check) request: u32,
    /// The index of the reply in the recording's messages.
    pub(in crate::check) reply: u32,
    /// When the service replied.
    pub(in crate::check) time_us: u64,
    /// When the node received the reply, if it did.
    arrived_us: Option<u64>,
    pub(in crate::check) is_swap: bool,
    pub(in crate::check) seen: Option<Seen<'a>>,
    /// The value that the call stored, as JSON.
    pub(in crate::check) stored: Option<&'a str>,
    /// The position of the last write before this call.
    pub(in crate::check) previous_write: Option<usize>,
    /// The position of the call that had last shown the key's state to the node. It may be this call.
    pub(in crate::check) basis: Option<usize>,
}

/// The state of a key, according to a reply. Values are JSON.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(in crate::check) enum Seen<'a> {
    Value(&'a str),
    Missing,
    /// A compare-and-swap from this value failed, although the value was the newest.
    OtherThan(&'a str),
}

/// Returns the keys with the requests that the services had answered by `until_us`.
pub(in crate::check) fn replay(recording: &Recording, until_us: u64) -> Vec<Key<'_>> {
    let mut services = BTreeMap::<EndpointId, BTreeMap<&str, Key<'_>>>::new();
    let mut requests = BTreeMap::new();
    let is_service = |id: EndpointId| recording.kind(id) == EndpointKind::Service;
    let messages = (0_u32..).zip(&recording.messages).take_while(|(_, message)| message.sent_us <= until_us);
    for (index, message) in messages.filter(|(_, own)| is_service(own.from) || is_service(own.to)) {
        let body = Object::parse(&message.body).unwrap_or_default();
        if is_service(message.to) {
            requests.insert((message.from, message.to, body.json("msg_id")), (index, body));
        } else if let Some((asked, request)) =
            requests.remove(&(message.to, message.from, body.json("in_reply_to")))
            && let Some(name) = request.json("key")
            && !message.is_truncated
        {
            let key = services.entry(message.from).or_default().entry(name).or_insert_with(|| Key {
                service: recording.name(message.from),
                name,
                calls: vec![],
                last_write: None,
                answers: BTreeMap::new(),
            });
            key.on_reply(message, [asked, index], &request, &body);
        } else {
            // After a call that cannot be read, the state of every key is unknown.
            services.remove(&message.from);
        }
    }
    services.into_values().flat_map(BTreeMap::into_values).collect()
}

impl<'a> Key<'a> {
    /// Returns the position of the last answer that showed the key's state to the node of `operation`, by the operation's end.
    /// An answer from before the operation counts, because the node may have cached it, unless the node has crashed or written since.
    pub(in crate::check) fn last_answer(
        &self,
        recording: &Recording,
        operation: &Operation,
    ) -> Option<usize> {
        let until_us = end_us(operation);
        let last = self.calls.iter().rfind(|call| {
            call.node == operation.node && call.arrived_us.is_some_and(|time_us| time_us <= until_us)
        })?;
        let position = last.basis.filter(|_| last.stored.is_none() || last.is_during(operation))?;
        let since = self.calls[position].time_us..until_us;
        crashes(recording, operation.node).all(|time_us| !since.contains(&time_us)).then_some(position)
    }

    /// Returns the value that the call at `position` stored.
    pub(in crate::check) fn stored(&self, position: Option<usize>) -> Option<&'a str> {
        self.calls[position?].stored
    }

    /// Returns whether the key is in `seq-kv`.
    pub(in crate::check) fn is_sequential(&self) -> bool {
        self.service == Service::Sequential.name()
    }

    fn on_reply(&mut self, message: &Message, indices: [u32; 2], request: &Object<'a>, reply: &Object<'a>) {
        let field = |name: &str| request.json(name).unwrap_or("null");
        let is_newest = |json: &str| self.stored(self.last_write).is_some_and(|own| is_equal(own, json));
        let (seen, stored) = match (reply.get::<&str>("type"), reply.get::<u64>("code")) {
            (Some("read_ok"), _) => (reply.json("value").map(Seen::Value), None),
            (Some("write_ok"), _) => (None, Some(field("value"))),
            (Some("cas_ok"), _) => {
                // `seq-kv` may apply a swap from a value to itself to an old state, so that swap says nothing about the newest value.
                let may_create = self.last_write.is_none() && field("create_if_not_exists") == "true";
                let only_reads = self.is_sequential() && !may_create && is_equal(field("from"), field("to"));
                (Some(Seen::Value(field("from"))), (!only_reads).then(|| field("to")))
            }
            (_, Some(KEY_DOES_NOT_EXIST)) => (Some(Seen::Missing), None),
            (_, Some(PRECONDITION_FAILED)) if is_newest(field("from")) => {
                (Some(Seen::OtherThan(field("from"))), None)
            }
            _ => (None, None),
        };
        let (node, position) = (message.to, self.calls.len());
        if seen.is_some() {
            self.answers.insert(node, position);
        }
        self.calls.push(Call {
            node,
            request: indices[0],
            reply: indices[1],
            time_us: message.sent_us,
            arrived_us: delivered_us(message),
            is_swap: request.get::<&str>("type") == Some("cas"),
            seen,
            stored,
            previous_write: self.last_write,
            basis: self.answers.get(&node).copied(),
        });
        if stored.is_some() {
            self.last_write = Some(position);
            self.answers.remove(&node);
        }
    }
}

impl Call<'_> {
    /// Returns whether the call is a compare-and-swap that the service refused.
    pub(in crate::check) fn is_failed_swap(&self) -> bool {
        self.is_swap && !matches!(self.seen, Some(Seen::Value(_)))
    }

    /// Returns whether the service answered the node of `operation` while the operation ran.
    pub(super) fn is_during(&self, operation: &Operation) -> bool {
        self.node == operation.node && (operation.invoked_us..=end_us(operation)).contains(&self.time_us)
    }
}

/// Compares two JSON values, whatever the order of their fields. The length check saves parsing most unequal values.
pub(super) fn is_equal(a: &str, b: &str) -> bool {
    a == b || ((a.len() == b.len() || a.contains('\\') || b.contains('\\')) && value(a) == value(b))
}
