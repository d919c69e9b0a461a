//! Runs a test: the network, the services, the clients and the faults. `docs/maelstrom-reference.md` describes them.
//!
//! A driver owns the processes and the clock. It passes each [`Input`] to [`Harness::handle`], carries out each [`Output`], and waits
//! until [`Harness::poll_timeout`] at most. Events are recorded at the time when they are handled, not when they were due.

mod clients;
mod io;
mod limits;
mod logs;
mod nemesis;
mod network;
mod nodes;
mod options;
mod requests;
mod script;
#[cfg(test)]
mod tests;
mod timing;
mod topology;
mod wire;
mod workloads;

pub use io::{Input, Output, Phase, Progress};
pub use network::is_reserved_name;
pub use options::{LatencyDistribution, Options};
pub use playground_workload::services::ServiceRules;
pub use script::{Script, ScriptedOperation};
pub use topology::Topology;

use playground_engine::internal::Stream;
use playground_engine::time::{MS, S};
use playground_recording::{Ending, EndpointId, Nemesis, Recording, Workload};
use std::collections::{BTreeMap, BTreeSet, VecDeque};

/// How long clients may keep starting final operations, such as final reads, after the recovery period has ended.
const FINAL_READS_US: u64 = 10 * S;
/// Maximum number of recorded intervals in which load on the machine delayed the test.
const DELAYS_MAX: usize = 100_000;

/// One test in progress. Times are microseconds since it was created.
pub struct Harness {
    options: Options,
    recording: Recording,
    phase: Phase,
    /// The current time, which never decreases. It may be slightly ahead of the caller's clock, because [`Self::tick`] adds a microsecond.
    now_us: u64,
    /// When all nodes were first ready.
    started_us: Option<u64>,
    timers: BTreeSet<(u64, Timer)>,
    outputs: VecDeque<Output>,
    nodes: Vec<nodes::Node>,
    network: network::Network,
    /// The open request of each client that has one.
    requests: BTreeMap<EndpointId, requests::Request>,
    clients: clients::Clients,
    /// A separate random stream for each nemesis, used to choose its faults and their timing.
    nemeses: BTreeMap<Nemesis, Stream>,
    /// For each nemesis with an active fault, that fault's index in the recording.
    active: BTreeMap<Nemesis, usize>,
    logs: logs::Logs,
    usage: limits::Usage,
    /// The first warning of each kind.
    warnings: BTreeMap<Warning, String>,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Timer {
    /// When the time limit has passed.
    TimeLimit,
    /// When a fault begins or ends.
    Nemesis(Nemesis),
    /// Fires when it is time to repair this nemesis's scripted fault.
    ScriptedRepair(Nemesis),
    /// Fires when it is time to inject the fault at this index of [`Script::faults`].
    ScriptedFault(usize),
    /// When the message with this index arrives.
    Arrival(usize),
    /// When this client gives up on its request.
    Deadline(EndpointId),
    /// When the next operation begins.
    Invocation,
    /// When the recovery ends.
    Recovered,
    /// When the client with this number takes its next final step.
    Final(usize),
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Warning {
    RecordingFull,
    NoReplyId,
    WrongReplyId,
    ReplyToClosedClient,
    ReplyToItself,
    ExtraField,
    TrailingText,
    UnknownRequest,
    SlowStart,
    Rate,
    TruncatedBodies,
}

impl Harness {
    /// Begins a test. Its first outputs start the nodes.
    pub fn new(options: Options) -> Self {
        Self::with_limits(options, limits::Limits::DEFAULT)
    }

    fn with_limits(options: Options, limits: limits::Limits) -> Self {
        let node_count = options.node_names.len();
        let mut recording = Recording::new(options.setup.clone(), options.node_names.clone());
        if options.setup.workload == Workload::Broadcast {
            recording.setup.topology = options.topology.neighbours(node_count);
        }
        let mut harness = Self {
            recording,
            phase: Phase::Starting,
            now_us: 0,
            started_us: None,
            timers: BTreeSet::new(),
            outputs: VecDeque::new(),
            nodes: (0..node_count).map(|_| nodes::Node::default()).collect(),
            network: network::Network::new(&options),
            requests: BTreeMap::new(),
            clients: clients::Clients::new(&options),
            nemeses: BTreeMap::new(),
            active: BTreeMap::new(),
            logs: logs::Logs::new(node_count, limits.log_bytes),
            usage: limits::Usage::new(node_count, limits),
            warnings: BTreeMap::new(),
            options,
        };
        for node in harness.node_ids() {
            harness.start_node(node);
        }
        harness.handle(0, Input::Timeout);
        harness
    }

    /// Handles an input, and then everything that is due.
    pub fn handle(&mut self, now_us: u64, input: Input) {
        self.now_us = self.now_us.max(now_us);
        match input {
            Input::Stderr { node, line } => self.on_stderr(EndpointId(node as u32), line),
            _ if self.phase == Phase::Finished => {}
            Input::Timeout => {}
            Input::Stdout { node, line, read_us } => {
                self.record_delay(read_us);
                self.on_stdout(EndpointId(node as u32), line, now_us.saturating_sub(read_us));
            }
            Input::Starved { node, waited_us } => {
                self.record_delay(now_us.saturating_sub(waited_us));
                self.on_starved(node, waited_us);
            }
            Input::Failed { node, sentence } => {
                self.end(Ending::NodeError { node: EndpointId(node as u32), sentence: sentence.into() });
            }
        }
        while self.poll_timeout().is_some_and(|due_us| due_us <= self.now_us) {
            let (due_us, timer) = self.timers.pop_first().expect("a timer is due");
            self.record_delay(due_us);
            self.on_timer(due_us, timer);
            self.end_phase_if_idle();
        }
    }

    /// Returns the next thing to do.
    pub fn poll_output(&mut self) -> Option<Output> {
        self.outputs.pop_front()
    }

    /// Returns when [`Self::handle`] must next be called, or `None` once the test has finished.
    pub fn poll_timeout(&self) -> Option<u64> {
        self.timers.first().filter(|_| self.phase != Phase::Finished).map(|(due_us, _)| *due_us)
    }

    /// Returns how far the test is.
    pub fn progress(&self) -> Progress {
        let recovery_us = if self.clients.has_final_reads() { self.options.recovery_us } else { 0 };
        Progress {
            phase: self.phase,
            elapsed_us: self.started_us.map_or(0, |started_us| self.now_us - started_us),
            planned_us: self.options.time_limit_us + recovery_us,
            operations: self.recording.operations.len(),
            messages: self.recording.messages.len(),
            active_faults: self.active_faults().count(),
        }
    }

    /// Returns the nodes that have stopped answering so far, earliest first.
    pub fn unresponsive_nodes(&mut self) -> Vec<EndpointId> {
        self.recording.duration_us = self.now_us;
        crate::check::unresponsive_nodes(&self.recording)
    }

    /// Returns the recording. A test that has not finished is recorded as interrupted.
    pub fn finish(mut self, now_us: u64) -> Recording {
        self.end(Ending::Interrupted);
        let measured = [self.clients.warning(), self.network.lateness.warning(), self.logs.warning()];
        Recording {
            duration_us: self.now_us.max(now_us),
            warnings: self.warnings.into_values().chain(measured.into_iter().flatten()).collect(),
            logs: self.logs.into_lines(),
            ..self.recording
        }
    }

    fn on_timer(&mut self, due_us: u64, timer: Timer) {
        match timer {
            Timer::TimeLimit => self.become_draining(),
            Timer::Nemesis(nemesis) => self.on_nemesis(nemesis, due_us),
            Timer::ScriptedRepair(nemesis) => _ = self.repair(nemesis),
            Timer::ScriptedFault(index) => self.on_scripted_fault(index),
            Timer::Arrival(index) => self.on_arrival(index, due_us),
            Timer::Deadline(client) => self.on_deadline(client),
            Timer::Invocation => self.on_invocation(),
            Timer::Recovered => {
                self.phase = Phase::FinalReads;
                self.start_final_reads(self.now_us + FINAL_READS_US);
            }
            Timer::Final(client) => self.on_final(client),
        }
    }

    fn end_phase_if_idle(&mut self) {
        if !self.requests.is_empty() {
            return;
        }
        match self.phase {
            Phase::Starting if self.nodes.iter().all(nodes::Node::is_ready) => self.become_running(),
            Phase::Starting => self.node_ids().for_each(|node| self.send_topology(node)),
            Phase::Draining if self.clients.has_final_reads() => {
                self.phase = Phase::Recovering;
                self.timers.insert((self.now_us + self.options.recovery_us, Timer::Recovered));
            }
            Phase::Draining => self.end(Ending::Completed),
            Phase::FinalReads if self.clients.are_done() => self.end(Ending::Completed),
            _ => {}
        }
    }

    fn become_running(&mut self) {
        self.phase = Phase::Running;
        self.started_us = Some(self.now_us);
        self.timers.insert((self.now_us + self.options.time_limit_us, Timer::TimeLimit));
        if self.options.script.is_some() {
            self.start_script();
        } else {
            self.start_clients();
            self.start_nemeses();
        }
    }

    fn become_draining(&mut self) {
        self.phase = Phase::Draining;
        self.timers.retain(|(_, timer)| !matches!(timer, Timer::Invocation | Timer::Nemesis(_)));
        self.stop_clients();
        self.stop_nemeses();
    }

    /// Ends the test, unless it has ended.
    fn end(&mut self, ending: Ending) {
        if self.phase != Phase::Finished {
            self.phase = Phase::Finished;
            self.recording.ending = ending;
        }
    }

    /// Ends the test with a node's error. The predicate continues a sentence that begins with the node's name.
    fn fail(&mut self, node: EndpointId, predicate: &str) {
        self.end(Ending::NodeError { node, sentence: format!("{} {predicate}", self.recording.name(node)) });
    }

    /// Records that a busy machine delayed the test from `since_us` until now. Only tests of `broadcast` record delays.
    fn record_delay(&mut self, since_us: u64) {
        let Recording { setup, delays, .. } = &mut self.recording;
        if let Some(started_us) = self.started_us
            && setup.workload == Workload::Broadcast
            && delays.periods().len() < DELAYS_MAX
        {
            delays.add(since_us.max(started_us), self.now_us);
        }
    }

    fn warn(&mut self, kind: Warning, sentence: String) {
        self.warnings.entry(kind).or_insert(sentence);
    }

    /// Returns a time after all events so far, for an event whose order matters.
    fn tick(&mut self) -> u64 {
        self.now_us += 1;
        self.now_us
    }

    fn node_ids(&self) -> impl Iterator<Item = EndpointId> + use<> {
        (0..self.nodes.len() as u32).map(EndpointId)
    }
}
