//! The life of a node's process: its start, `init` and `topology`, crashes and pauses.

use super::requests::Caller;
use super::{Harness, Output, Phase, S, Warning};
use crate::challenge::Challenge;
use playground_recording::text::excerpt;
use playground_recording::{EndpointId, EndpointKind, LossCause};
use playground_workload::Object;
use serde_json::{Value, json};

/// How long a node may take to reply to `init` or `topology`.
const SETUP_TIMEOUT_US: u64 = 10 * S;
/// Maximum time that is added to [`SETUP_TIMEOUT_US`] while the node waits for a CPU core.
const SETUP_EXTENSION_MAX_US: u64 = 50 * S;
/// If a starting node waits at least this long for a CPU core, the user is told that the machine is too busy.
const NOTABLE_WAIT_US: u64 = 5 * S;

#[derive(Default)]
pub(super) struct Node {
    state: State,
    is_paused: bool,
    /// How long the node has waited for a CPU core while its latest `init` or `topology` request was pending.
    starved_us: u64,
    /// Whether messages from nodes and services are held back, because this node has just started and may not be able to handle them yet.
    is_disconnected: bool,
    /// The indices of the messages that are held back while the node is paused or starting, oldest first.
    pub(super) held: Vec<usize>,
}

#[derive(Default, Clone, Copy, PartialEq, Eq)]
enum State {
    #[default]
    Down,
    /// The node has not yet replied to the `init` or `topology` request that the given client endpoint sent.
    Starting(EndpointId),
    Ready,
}

impl Node {
    pub(super) fn is_down(&self) -> bool {
        self.state == State::Down
    }

    pub(super) fn is_ready(&self) -> bool {
        self.state == State::Ready
    }

    /// Returns whether the node is neither down nor paused.
    pub(super) fn is_running(&self) -> bool {
        !self.is_down() && !self.is_paused
    }

    /// Returns a message such as `waited 7 s for a core, …` if the starting node waited at least `NOTABLE_WAIT_US` for a CPU core.
    fn overload_text(&self) -> Option<String> {
        (self.starved_us >= NOTABLE_WAIT_US).then(|| {
            let seconds = self.starved_us / S;
            format!("waited {seconds} s for a core, because the machine is too busy. Stop other programs, or lower --node-count.")
        })
    }

    pub(super) fn must_hold(&self, sender: EndpointKind) -> bool {
        self.is_paused || (self.is_disconnected && sender != EndpointKind::Client)
    }
}

impl Harness {
    pub(super) fn start_node(&mut self, node: EndpointId) {
        self.outputs.push_back(Output::Start(node.index()));
        self.nodes[node.index()].is_disconnected = true;
        let name = self.recording.name(node);
        self.send_setup(
            node,
            json!({ "type": "init", "node_id": name, "node_ids": self.options.node_names }),
        );
    }

    pub(super) fn send_topology(&mut self, node: EndpointId) {
        let names = |ids: &Vec<EndpointId>| Value::from_iter(ids.iter().map(|id| self.recording.name(*id)));
        let neighbours = self.recording.setup.topology.iter().map(names);
        let topology = Value::from_iter(self.options.node_names.iter().zip(neighbours));
        self.send_setup(node, json!({ "type": "topology", "topology": topology }));
    }

    fn send_setup(&mut self, node: EndpointId, mut body: Value) {
        let client = self.add_client();
        self.nodes[node.index()].state = State::Starting(client);
        self.nodes[node.index()].starved_us = 0;
        body["msg_id"] = 1.into();
        // Another fault may delay a restart, so its time counts from the end of all faults.
        let healed_us = self.started_us.map_or(0, |started_us| started_us + self.options.time_limit_us);
        self.send_request(Caller::Setup, client, node, body, self.now_us.max(healed_us) + SETUP_TIMEOUT_US);
    }

    /// Returns whether the caller should report [time spent waiting for a CPU core](super::Input::Starved) for `node`.
    /// This is the case while the node is not ready, and throughout a test with performance thresholds.
    pub fn is_sensitive_to_load(&self, node: usize) -> bool {
        !self.nodes[node].is_ready() || self.has_thresholds()
    }

    /// Returns whether the test is a challenge with performance thresholds, so that the verdict depends on latencies.
    pub fn has_thresholds(&self) -> bool {
        self.options
            .setup
            .challenge
            .as_deref()
            .and_then(Challenge::named)
            .is_some_and(|own| own.thresholds.is_some())
    }

    /// Extends a starting node's deadline by the time that the node has waited for a CPU core.
    pub(super) fn on_starved(&mut self, index: usize, waited_us: u64) {
        let Node { state: State::Starting(client), starved_us, .. } = self.nodes[index] else { return };
        if self.extend_request(client, waited_us.min(SETUP_EXTENSION_MAX_US.saturating_sub(starved_us))) {
            self.nodes[index].starved_us += waited_us;
        }
    }

    fn warn_of_load(&mut self, node: EndpointId) {
        if let Some(load) = self.nodes[node.index()].overload_text() {
            self.warn(
                Warning::SlowStart,
                format!("The start was delayed: {} {load}", self.recording.name(node)),
            );
        }
    }

    pub(super) fn on_setup_reply(&mut self, node: EndpointId, kind: &str, reply: &Object) {
        if reply.get("type") != Some(format!("{kind}_ok")) {
            let body = excerpt(reply.text());
            return self.fail(node, &format!("answered “{kind}” without the type “{kind}_ok”: {body}"));
        }
        self.warn_of_load(node);
        if kind == "topology" {
            self.warn_of_extra_field(node, kind, reply, None);
        }
        if kind == "topology" || self.recording.setup.topology.is_empty() {
            self.nodes[node.index()].state = State::Ready;
            self.reconnect(node);
            self.unblock_clients();
        } else if self.phase == Phase::Starting {
            // The topology waits for every node's reply to `init`, which may depend on this node.
            self.reconnect(node);
        } else {
            self.send_topology(node);
        }
    }

    pub(super) fn on_setup_timeout(&mut self, node: EndpointId, kind: &str) {
        let own = &self.nodes[node.index()];
        if let Some(load) = own.overload_text().filter(|_| own.starved_us > SETUP_EXTENSION_MAX_US) {
            return self.fail(node, &format!("did not answer “{kind}” in time. It {load}"));
        }
        self.warn_of_load(node);
        let seconds = SETUP_TIMEOUT_US / S;
        let predicate = match self.phase {
            Phase::Starting => format!(
                "did not answer “{kind}” within {seconds} s. It must print “{kind}_ok” with “in_reply_to”, \
                 end the line, and flush its output."
            ),
            _ => format!("did not answer “{kind}” after its restart."),
        };
        self.fail(node, &predicate);
    }

    /// Stops holding back messages for a newly started `node`, and delivers those held so far.
    /// Called once the node is ready, or once it sends a message, since it may need the reply to finish starting.
    pub(super) fn reconnect(&mut self, node: EndpointId) {
        if std::mem::take(&mut self.nodes[node.index()].is_disconnected) {
            self.deliver_held(node);
        }
    }

    pub(super) fn kill_node(&mut self, node: EndpointId) {
        self.outputs.push_back(Output::Kill(node.index()));
        let killed = std::mem::take(&mut self.nodes[node.index()]);
        if let State::Starting(client) = killed.state {
            self.close_request(client);
        }
        for index in killed.held {
            self.lose(index, LossCause::Crash);
        }
    }

    pub(super) fn pause_node(&mut self, node: EndpointId) {
        self.outputs.push_back(Output::Pause(node.index()));
        self.nodes[node.index()].is_paused = true;
    }

    pub(super) fn resume_node(&mut self, node: EndpointId) {
        self.outputs.push_back(Output::Resume(node.index()));
        self.nodes[node.index()].is_paused = false;
        self.deliver_held(node);
    }

    fn deliver_held(&mut self, node: EndpointId) {
        for index in std::mem::take(&mut self.nodes[node.index()].held) {
            let sender = self.recording.kind(self.recording.messages[index].from);
            if self.nodes[node.index()].must_hold(sender) {
                self.nodes[node.index()].held.push(index);
            } else {
                self.deliver(index);
            }
        }
    }
}
