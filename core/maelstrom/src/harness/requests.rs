//! Matches the clients' requests with replies and deadlines.

use super::network::Packet;
use super::{Harness, Timer, Warning, wire};
use playground_recording::EndpointId;
use playground_recording::text::excerpt;
use playground_workload::Object;
use serde_json::Value;

/// A request that waits for its reply.
pub(super) struct Request {
    caller: Caller,
    pub(super) node: EndpointId,
    pub(super) body: Value,
    deadline_us: u64,
    /// The `in_reply_to` of the last reply that reached the client during this request, but did not match the request's id.
    mismatched_reply_id: Option<u64>,
}

impl Request {
    pub(super) fn kind(&self) -> &str {
        self.body["type"].as_str().unwrap_or_default()
    }
}

/// Who waits for a reply.
#[derive(Clone, Copy)]
pub(super) enum Caller {
    /// The harness, which has sent `init` or `topology` to a starting node.
    Setup,
    /// The workload's client with this number.
    Client(usize),
}

impl Harness {
    pub(super) fn send_request(
        &mut self,
        caller: Caller,
        client: EndpointId,
        node: EndpointId,
        body: Value,
        deadline_us: u64,
    ) {
        self.send(Packet::new(client, node, body.to_string()));
        self.timers.insert((deadline_us, Timer::Deadline(client)));
        self.requests.insert(client, Request { caller, node, body, deadline_us, mismatched_reply_id: None });
    }

    /// Postpones the deadline of a client's open request by `extra_us`. Returns `false` if the client has no open request.
    pub(super) fn extend_request(&mut self, client: EndpointId, extra_us: u64) -> bool {
        let Some(request) = self.requests.get_mut(&client) else { return false };
        self.timers.remove(&(request.deadline_us, Timer::Deadline(client)));
        request.deadline_us += extra_us;
        self.timers.insert((request.deadline_us, Timer::Deadline(client)));
        true
    }

    pub(super) fn close_request(&mut self, client: EndpointId) -> Request {
        let request = self.requests.remove(&client).expect("the client has an open request");
        self.timers.remove(&(request.deadline_us, Timer::Deadline(client)));
        request
    }

    /// Handles a message from a node to `client`. A reply is accepted from any node; late and duplicate replies are ignored.
    pub(super) fn on_reply(&mut self, from: EndpointId, client: EndpointId, body: &str) {
        if self.clients.is_closed_in_maelstrom(client) {
            let sentence = format!(
                "{} replied to a client that had given up. In Maelstrom that client is gone, and all later output of the node is ignored.",
                self.recording.name(from)
            );
            self.warn(Warning::ReplyToClosedClient, sentence);
        }
        let reply = Object::parse(body).unwrap_or_default();
        let open_id = self.requests.get(&client).and_then(|request| request.body["msg_id"].as_u64());
        let used_ids = 1..=open_id.unwrap_or(u64::MAX);
        let Some(id) = reply.get::<u64>("in_reply_to").filter(|id| used_ids.contains(id)) else {
            let (name, body) = (self.recording.name(from), excerpt(body));
            let sentence = format!(
                "A client ignored a message from {name} without a request's number as “in_reply_to”: {body}"
            );
            return self.warn(Warning::NoReplyId, sentence);
        };
        if open_id == Some(id) {
            let request = self.close_request(client);
            match request.caller {
                Caller::Setup => self.on_setup_reply(request.node, request.kind(), &reply),
                Caller::Client(number) => self.on_client_reply(number, &request, &reply),
            }
        } else if let Some(request) = self.requests.get_mut(&client) {
            request.mismatched_reply_id = Some(id);
        }
    }

    pub(super) fn on_deadline(&mut self, client: EndpointId) {
        let request = self.close_request(client);
        // After a fault, a reply with another id may just be a late reply to an earlier request.
        if let Some(id) = request.mismatched_reply_id.filter(|_| self.recording.faults.is_empty()) {
            let (name, wanted) = (self.recording.name(request.node), &request.body["msg_id"]);
            let sentence = format!(
                "A request to {name} timed out: the reply had “in_reply_to” {id}, but the request was {wanted}."
            );
            self.warn(Warning::WrongReplyId, sentence);
        }
        match request.caller {
            Caller::Setup => self.on_setup_timeout(request.node, request.kind()),
            Caller::Client(number) => self.on_client_timeout(number),
        }
    }

    /// Warns if Maelstrom would reject a successful reply for a field that does not matter here.
    pub(super) fn warn_of_extra_field(
        &mut self,
        node: EndpointId,
        kind: &str,
        reply: &Object,
        result: Option<&str>,
    ) {
        let is_allowed = |field: &str| match field {
            "type" | "in_reply_to" => true,
            "msg_id" => reply.json(field).is_some_and(wire::is_integer),
            _ => Some(field) == result,
        };
        if let Some(field) = reply.names().find(|field| !is_allowed(field)) {
            let (name, field, body) = (self.recording.name(node), excerpt(field), excerpt(reply.text()));
            let sentence = format!(
                "Maelstrom would reject {name}'s reply to “{kind}” for its field “{field}”, which was ignored here: {body}"
            );
            self.warn(Warning::ExtraField, sentence);
        }
    }
}
