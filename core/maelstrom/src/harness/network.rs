//! Carries messages between nodes, services and clients.

use super::options::Purpose;
use super::timing::Lateness;
use super::{Harness, MS, Options, Output, Timer, Warning, wire};
use playground_engine::id::NodeId;
use playground_engine::internal::Stream;
use playground_recording::text::excerpt;
use playground_recording::{Delivery, Endpoint, EndpointId, EndpointKind, FaultKind, LossCause, Message};
use playground_workload::Object;
use playground_workload::services::{Answer, Service, ServiceRules, Services};
use std::collections::BTreeMap;

/// The longest time between a message and its duplicate.
const DUPLICATE_DELAY_MAX_US: u64 = 100 * MS;

pub(super) struct Network {
    endpoints: BTreeMap<String, EndpointId>,
    client_count: usize,
    /// The messages that are neither delivered nor lost, by their index in the recording.
    pending: BTreeMap<usize, Packet>,
    random: Stream,
    pub(super) services: Services,
    pub(super) lateness: Lateness,
}

/// A message with its whole body.
#[derive(Clone)]
pub(super) struct Packet {
    pub(super) from: EndpointId,
    /// The message's `src` field. It may differ from the real sender: a node that forwards a request may keep the client as `src`.
    src: EndpointId,
    to: EndpointId,
    pub(super) body: String,
    /// The time between reading the message from the node's output and handling it in the harness.
    waited_us: u64,
}

impl Packet {
    pub(super) fn new(from: EndpointId, to: EndpointId, body: String) -> Self {
        Self { from, src: from, to, body, waited_us: 0 }
    }
}

impl Network {
    pub(super) fn new(options: &Options) -> Self {
        Self {
            endpoints: options.node_names.iter().cloned().zip((0..).map(EndpointId)).collect(),
            client_count: 0,
            pending: BTreeMap::new(),
            random: options.stream(Purpose::Network),
            services: Services::new(options.service_rules, options.stream(Purpose::Services)),
            lateness: Lateness::new(options.latency_us),
        }
    }
}

/// Returns whether a name is that of a service or a client, so that no node can have it.
pub fn is_reserved_name(name: &str) -> bool {
    Service::named(name).is_some() || name.strip_prefix('c').is_some_and(|rest| rest.parse::<u64>().is_ok())
}

impl Harness {
    pub(super) fn add_client(&mut self) -> EndpointId {
        let name = format!("c{}", self.network.client_count);
        self.network.client_count += 1;
        self.add_endpoint(name, EndpointKind::Client)
    }

    fn add_endpoint(&mut self, name: String, kind: EndpointKind) -> EndpointId {
        let id = EndpointId(self.recording.endpoints.len() as u32);
        self.network.endpoints.insert(name.clone(), id);
        self.recording.endpoints.push(Endpoint { name, kind });
        id
    }

    /// Returns the endpoint with this name. A service is added on its first use.
    fn resolve(&mut self, name: &str) -> Option<EndpointId> {
        let known = self.network.endpoints.get(name).copied();
        known.or_else(|| Service::named(name).map(|_| self.add_endpoint(name.into(), EndpointKind::Service)))
    }

    pub(super) fn on_stdout(&mut self, node: EndpointId, line: &str, waited_us: u64) {
        if self.nodes[node.index()].is_down() {
            return;
        }
        match self.read_packet(node, line.trim_ascii(), waited_us) {
            Ok(packet) => {
                if self.recording.kind(packet.to) != EndpointKind::Client {
                    self.reconnect(node);
                }
                self.send(packet);
            }
            Err(predicate) => self.fail(node, &predicate),
        }
    }

    fn read_packet(&mut self, from: EndpointId, line: &str, waited_us: u64) -> Result<Packet, String> {
        let wire::Envelope { src, dest, body, has_trailing_text } = wire::parse(line)?;
        let src = self.resolve(&src).ok_or_else(|| {
            format!(
                "sent a message whose “src” is “{}”, not its name from “init”: {}",
                excerpt(&src),
                excerpt(line)
            )
        })?;
        let to = self.resolve(&dest).ok_or_else(|| {
            format!(
                "sent a message to “{}”, which is no node, client or service: {}",
                excerpt(&dest),
                excerpt(line)
            )
        })?;
        let is_reply =
            || Object::parse(&body).is_ok_and(|body| body.json("in_reply_to").is_some_and(|id| id != "null"));
        if to == from && self.recording.kind(src) == EndpointKind::Client && is_reply() {
            let (name, line) = (self.recording.name(from), excerpt(line));
            let sentence =
                format!("{name} sent a reply to itself. It must swap the request's “src” and “dest”: {line}");
            self.warn(Warning::ReplyToItself, sentence);
        }
        if has_trailing_text {
            let name = self.recording.name(from);
            let sentence =
                format!("{name} printed text after a message on the same line. That text was ignored.");
            self.warn(Warning::TrailingText, sentence);
        }
        Ok(Packet { from, src, to, body, waited_us })
    }

    pub(super) fn send(&mut self, packet: Packet) {
        let has_client =
            [packet.from, packet.to].iter().any(|id| self.recording.kind(*id) == EndpointKind::Client);
        let Options { latency_us, latency_distribution, .. } = self.options;
        let delay_us =
            if has_client { 0 } else { latency_distribution.draw_us(latency_us, &mut self.network.random) };
        let chance = self.faults_between(packet.from, packet.to).find_map(|fault| match fault {
            FaultKind::Duplicate(chance) => Some(*chance),
            _ => None,
        });
        let copy = self.network.random.permille(chance.unwrap_or(0)).then(|| packet.clone());
        self.enqueue(packet, delay_us, false);
        if let Some(copy) = copy {
            let extra_us = self.network.random.between(0, DUPLICATE_DELAY_MAX_US);
            self.enqueue(copy, delay_us + extra_us, true);
        }
    }

    fn enqueue(&mut self, packet: Packet, delay_us: u64, is_duplicate: bool) {
        let index = self.recording.messages.len();
        if self.options.log_net_send && !is_duplicate {
            self.outputs.push_back(Output::Log(format!("send {}", self.line(index, &packet))));
        }
        let truncated = self.truncate_if_over_budget(&packet.body);
        self.recording.messages.push(Message {
            from: packet.from,
            to: packet.to,
            sent_us: self.now_us,
            body: truncated.as_deref().unwrap_or(&packet.body).into(),
            is_truncated: truncated.is_some(),
            is_duplicate,
            delivery: Delivery::Pending,
        });
        self.count_sent(&packet);
        self.network.pending.insert(index, packet);
        self.timers.insert((self.now_us + delay_us, Timer::Arrival(index)));
    }

    pub(super) fn on_arrival(&mut self, index: usize, due_us: u64) {
        let Packet { from, to, waited_us, .. } = self.network.pending[&index];
        if self.started_us.is_some() {
            self.network.lateness.add(waited_us + (self.now_us - due_us));
        }
        let sender = self.recording.kind(from);
        match (self.loss_cause(from, to), self.nodes.get_mut(to.index())) {
            (Some(cause), _) => self.lose(index, cause),
            (None, Some(node)) if node.must_hold(sender) => node.held.push(index),
            (None, _) => self.deliver(index),
        }
    }

    /// Decides whether a message that arrives now is lost.
    fn loss_cause(&mut self, from: EndpointId, to: EndpointId) -> Option<LossCause> {
        if self.faults_between(from, to).any(|fault| fault.cuts(from, to)) {
            return Some(LossCause::Partition);
        }
        if self.nodes.get(to.index()).is_some_and(|node| node.is_down()) {
            return Some(LossCause::Crash);
        }
        let chance = self.faults_between(from, to).find_map(|fault| match fault {
            FaultKind::Loss(chance) => Some(*chance),
            _ => None,
        })?;
        self.network.random.permille(chance).then_some(LossCause::Random)
    }

    /// Returns the active faults, if the endpoints are two different nodes. Other links are reliable.
    fn faults_between(&self, from: EndpointId, to: EndpointId) -> impl Iterator<Item = &FaultKind> {
        let is_between_nodes = from != to && from.max(to).index() < self.nodes.len();
        self.active_faults().filter(move |_| is_between_nodes)
    }

    pub(super) fn lose(&mut self, index: usize, cause: LossCause) {
        self.dequeue(index, Delivery::Lost { time_us: self.now_us, cause });
    }

    pub(super) fn deliver(&mut self, index: usize) {
        let packet = self.dequeue(index, Delivery::Delivered { time_us: self.now_us });
        if self.options.log_net_recv {
            self.outputs.push_back(Output::Log(format!("recv {}", self.line(index, &packet))));
        }
        match self.recording.kind(packet.to) {
            EndpointKind::Node => {
                self.usage.count_delivered(packet.to);
                let line = self.line(index, &packet) + "\n";
                self.outputs.push_back(Output::Deliver { node: packet.to.index(), line });
            }
            EndpointKind::Service => self.on_service_request(&packet),
            EndpointKind::Client => self.on_reply(packet.from, packet.to, &packet.body),
        }
    }

    fn dequeue(&mut self, index: usize, delivery: Delivery) -> Packet {
        let packet = self.network.pending.remove(&index).expect("a message arrives once");
        self.recording.messages[index].delivery = delivery;
        self.usage.count_dequeued(&packet);
        packet
    }

    fn on_service_request(&mut self, packet: &Packet) {
        let service = Service::named(self.recording.name(packet.to)).expect("the endpoint is a service");
        let request = Object::parse(&packet.body).unwrap_or_default();
        // Maelstrom knows a sender only by `src`, so a forwarded request need not see what the forwarding node has seen.
        let sender = match self.options.service_rules {
            ServiceRules::Maelstrom => packet.src,
            ServiceRules::Stricter => packet.from,
        };
        let node = NodeId(sender.0 as u16);
        let Some(answer) = self.network.services.answer(self.now_us, service, node, &request) else { return };
        if answer == Answer::Unsupported {
            let (name, body) = (self.recording.name(packet.from), excerpt(&packet.body));
            let sentence =
                format!("{name} sent {} a type of request that it does not know: {body}", service.name());
            self.warn(Warning::UnknownRequest, sentence);
        }
        self.count_stored(packet.body.len());
        self.send(Packet::new(packet.to, packet.src, answer.body(&request)));
    }

    fn line(&self, index: usize, packet: &Packet) -> String {
        wire::format(index, self.recording.name(packet.src), self.recording.name(packet.to), &packet.body)
    }
}
