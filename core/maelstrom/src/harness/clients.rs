//! Runs the workload's operations, and records their history.

use super::options::Purpose;
use super::requests::{Caller, Request};
use super::timing::Pace;
use super::workloads::{Final, Generator, Invocation, Step, generator};
use super::{Harness, Options, Phase, S, ScriptedOperation, Timer, Warning};
use playground_engine::internal::Stream;
use playground_recording::text::excerpt;
use playground_recording::{EndpointId, Operation, Outcome, Workload};
use playground_workload::{Object, error};
use std::collections::BTreeSet;

/// How long a client waits before retrying a failed operation in the test's final phase, such as a final read.
const FINAL_RETRY_US: u64 = S;

pub(super) struct Clients {
    all: Vec<Client>,
    generator: Box<dyn Generator>,
    /// The random stream that generates the operations.
    plan: Stream,
    /// The number of operations generated from `plan` while playing a script, including the operations that the script skips.
    drawn: u32,
    /// The random stream that decides when each operation begins, and at which client.
    schedule: Stream,
    pace: Pace,
    timeout_us: u64,
    /// The deadline for starting operations of the test's final phase, such as final reads.
    final_end_us: u64,
    /// The endpoints of the clients that were replaced after an operation of unknown outcome.
    replaced: BTreeSet<EndpointId>,
}

struct Client {
    node: EndpointId,
    process: u32,
    /// The client's network address, or `None` until it sends its first message.
    endpoint: Option<EndpointId>,
    last_msg_id: u64,
    /// The index in the recording of the operation that the client has in progress, if any.
    operation: Option<usize>,
    /// Whether the client has finished its operations of the test's final phase.
    is_done: bool,
}

impl Client {
    fn new(node: EndpointId, process: u32) -> Self {
        Self { node, process, endpoint: None, last_msg_id: 0, operation: None, is_done: false }
    }
}

impl Clients {
    pub(super) fn new(options: &Options) -> Self {
        let client = |number| Client::new(EndpointId(number % options.node_names.len() as u32), number);
        Self {
            all: (0..options.client_count() as u32).map(client).collect(),
            generator: generator(options),
            plan: options.stream(Purpose::Operations),
            drawn: 0,
            schedule: options.stream(Purpose::Schedule),
            pace: Pace::default(),
            timeout_us: match options.setup.workload {
                Workload::LinKv => S.max(10 * options.latency_us),
                _ => 5 * S,
            },
            final_end_us: 0,
            replaced: BTreeSet::new(),
        }
    }

    pub(super) fn has_final_reads(&self) -> bool {
        self.generator.has_final_reads()
    }

    /// Returns whether the original Maelstrom would have closed `client` by now.
    /// It closes a client that was replaced after an operation of unknown outcome, but only in workloads with final reads.
    pub(super) fn is_closed_in_maelstrom(&self, client: EndpointId) -> bool {
        self.has_final_reads() && self.replaced.contains(&client)
    }

    pub(super) fn warning(&self) -> Option<String> {
        self.generator.warning()
    }

    pub(super) fn are_done(&self) -> bool {
        self.all.iter().all(|client| client.is_done)
    }
}

impl Harness {
    pub(super) fn start_clients(&mut self) {
        if self.options.rate > 0.0 {
            self.clients.pace = Pace::new(self.options.rate, self.now_us);
            self.timers.insert((self.now_us, Timer::Invocation));
        }
    }

    pub(super) fn stop_clients(&mut self) {
        if let Some(sentence) =
            self.clients.pace.stop(self.options.time_limit_us, self.recording.operations.len())
        {
            self.warn(Warning::Rate, sentence);
        }
    }

    pub(super) fn on_invocation(&mut self) {
        if let Some(scripted) = self.scripted_operation() {
            return self.invoke_scripted(scripted);
        }
        let Clients { all, generator, plan, schedule, pace, .. } = &mut self.clients;
        let is_free = |number: &usize| {
            all[*number].operation.is_none() && self.nodes[all[*number].node.index()].is_ready()
        };
        let free = Vec::from_iter((0..self.options.concurrency).filter(is_free));
        if free.is_empty() {
            return pace.block(self.now_us);
        }
        // Both are always drawn, so a busy client does not change the later choices.
        let planned = schedule.below(self.options.concurrency as u32) as usize;
        let substitute = free[schedule.below(free.len() as u32) as usize];
        let number = if is_free(&planned) { planned } else { substitute };
        self.timers.insert((pace.next_us(self.now_us, schedule), Timer::Invocation));
        let invocation = generator.invoke(number, plan);
        self.invoke(number, invocation);
    }

    fn invoke_scripted(&mut self, scripted: ScriptedOperation) {
        let Clients { all, generator, plan, drawn, pace, .. } = &mut self.clients;
        let number = scripted.client as usize * self.nodes.len() + scripted.node.index();
        if all[number].operation.is_some() || !self.nodes[scripted.node.index()].is_ready() {
            return pace.block(self.now_us);
        }
        // Generate the skipped operations too, so that this operation gets the same keys and values as in the original run.
        for _ in std::mem::replace(drawn, scripted.number + 1)..scripted.number {
            generator.invoke(number, plan);
        }
        let invocation = generator.invoke(number, plan);
        self.invoke(number, invocation);
        self.schedule_scripted_operation();
    }

    /// Begins the operation that waits for a free client, if there is one.
    pub(super) fn unblock_clients(&mut self) {
        if self.clients.pace.unblock(self.now_us) {
            self.timers.insert((self.now_us, Timer::Invocation));
        }
    }

    pub(super) fn start_final_reads(&mut self, end_us: u64) {
        self.clients.final_end_us = end_us;
        self.timers.extend((0..self.clients.all.len()).map(|number| (self.now_us, Timer::Final(number))));
    }

    pub(super) fn on_final(&mut self, number: usize) {
        let is_in_time = self.now_us < self.clients.final_end_us;
        let next = if is_in_time { self.clients.generator.invoke_final(number) } else { Final::Done };
        match next {
            Final::Invoke(invocation) => self.invoke(number, invocation),
            Final::Wait(wait_us) => {
                self.timers.insert((self.now_us + wait_us, Timer::Final(number)));
            }
            Final::Done => self.clients.all[number].is_done = true,
        }
    }

    fn invoke(&mut self, number: usize, Invocation { function, input, step }: Invocation) {
        let invoked_us = self.tick();
        let client = &mut self.clients.all[number];
        client.operation = Some(self.recording.operations.len());
        self.recording.operations.push(Operation {
            process: client.process,
            node: client.node,
            function: function.into(),
            input: input.to_string().into(),
            invoked_us,
            completed_us: None,
            outcome: Outcome::NoReply,
            is_final: self.phase == Phase::FinalReads,
        });
        self.take_step(number, step);
    }

    fn take_step(&mut self, number: usize, step: Step) {
        match step {
            Step::Ok(value) => self.complete(number, Outcome::Ok(value)),
            Step::Crash => self.complete(number, Outcome::NoReply),
            Step::Request(mut body) => {
                let endpoint = self.clients.all[number].endpoint.unwrap_or_else(|| self.add_client());
                let client = &mut self.clients.all[number];
                client.endpoint = Some(endpoint);
                client.last_msg_id += 1;
                body["msg_id"] = client.last_msg_id.into();
                let (node, deadline_us) = (client.node, self.now_us + self.clients.timeout_us);
                self.send_request(Caller::Client(number), endpoint, node, body, deadline_us);
            }
        }
    }

    pub(super) fn on_client_reply(&mut self, number: usize, request: &Request, reply: &Object) {
        let kind = request.kind();
        let step = match reply.get::<String>("type").unwrap_or_default().as_str() {
            "error" => return self.complete(number, error_outcome(reply)),
            found if found.strip_suffix("_ok") == Some(kind) => {
                self.clients.generator.on_reply(number, &request.body, reply)
            }
            _ => Err(format!("the type “{kind}_ok”")),
        };
        match step {
            Ok(step) => {
                self.warn_of_extra_field(request.node, kind, reply, self.clients.generator.reply_field(kind));
                self.take_step(number, step);
            }
            Err(wanted) => {
                let predicate = format!("answered “{kind}” without {wanted}: {}", excerpt(reply.text()));
                self.complete(number, Outcome::Malformed(predicate));
            }
        }
    }

    pub(super) fn on_client_timeout(&mut self, number: usize) {
        self.clients.pace.has_timeouts = true;
        self.complete(number, Outcome::NoReply);
    }

    fn complete(&mut self, number: usize, outcome: Outcome) {
        let completed_us = self.tick();
        let Clients { all, generator, replaced, .. } = &mut self.clients;
        let index = all[number].operation.take().expect("the client has an open operation");
        let operation = &mut self.recording.operations[index];
        let is_known = match outcome {
            Outcome::Ok(_) => true,
            Outcome::Error { code, .. } => error::is_definite(code),
            Outcome::Malformed(_) | Outcome::NoReply => false,
        };
        if !is_known && !generator.is_read_only(&operation.function) {
            replaced.extend(all[number].endpoint);
            all[number] = Client::new(operation.node, operation.process + all.len() as u32);
            generator.on_new_process(number);
        }
        if operation.is_final {
            let wait_us =
                if matches!(outcome, Outcome::Ok(_) | Outcome::NoReply) { 0 } else { FINAL_RETRY_US };
            self.timers.insert((completed_us + wait_us, Timer::Final(number)));
        }
        operation.completed_us = Some(completed_us);
        operation.outcome = outcome;
        self.count_completed(index);
        self.unblock_clients();
    }
}

/// Reads a reply of the type `error`. Without a code it is indefinite, as in Maelstrom: Go's library omits the code 0.
fn error_outcome(reply: &Object) -> Outcome {
    match reply.get("code") {
        Some(code) => Outcome::Error { code, text: reply.get("text").unwrap_or_default() },
        None => {
            Outcome::Error { code: error::CRASH, text: format!("no valid code in {}", excerpt(reply.text())) }
        }
    }
}
