//! Drives a harness in virtual time, with functions as nodes.

use crate::check::check;
use crate::harness::limits::Limits;
use crate::harness::{Harness, Input, MS, Options, Output, S};
use playground_recording::{Ending, Nemesis, Recording, Workload, file};
use serde_json::{Value, json};
use std::collections::VecDeque;

const TICK_US: u64 = 500 * MS;

/// What a node's handler can see and do. A crash resets it.
#[derive(Default)]
pub(super) struct Node {
    pub(super) name: String,
    pub(super) peers: Vec<String>,
    /// The message that it is handling.
    pub(super) message: Value,
    printed: Vec<String>,
    is_paused: bool,
}

impl Node {
    pub(super) fn print(&mut self, message: &Value) {
        self.printed.push(message.to_string());
    }

    pub(super) fn send(&mut self, dest: &str, body: Value) {
        self.print(&json!({ "src": self.name, "dest": dest, "body": body }));
    }

    pub(super) fn send_to_peers(&mut self, body: &Value) {
        for peer in self.peers.clone() {
            self.send(&peer, body.clone());
        }
    }

    /// Answers the message that it is handling.
    pub(super) fn reply(&mut self, body: Value) {
        self.reply_to(&self.message.clone(), body);
    }

    /// Answers a message. A body without a type gets that of a successful reply.
    pub(super) fn reply_to(&mut self, request: &Value, mut body: Value) {
        if body["type"].is_null() {
            body["type"] = format!("{}_ok", request["body"]["type"].as_str().unwrap()).into();
        }
        body["in_reply_to"] = request["body"]["msg_id"].clone();
        self.send(request["src"].as_str().unwrap(), body);
    }
}

/// Takes a message's type and body, except for `init` and `topology`. It also gets the type `tick` twice a second.
/// Each process has its own clone.
pub(super) trait Handler: FnMut(&mut Node, &str, &Value) + Clone {}

impl<T: FnMut(&mut Node, &str, &Value) + Clone> Handler for T {}

/// Returns the options of a test of 10 s with 20 operations a second.
pub(super) fn options(workload: Workload, node_count: usize, nemeses: &[Nemesis]) -> Options {
    let mut options = Options::new(workload, Some(node_count));
    options.setup.nemeses = nemeses.into();
    Options { time_limit_us: 10 * S, rate: 20.0, latency_us: 10 * MS, recovery_us: 2 * S, ..options }
}

pub(super) fn run(options: Options, handler: impl Handler) -> Recording {
    run_within(Limits::DEFAULT, options, handler)
}

/// Runs a test to its end.
pub(super) fn run_within(limits: Limits, options: Options, handler: impl Handler) -> Recording {
    let mut processes = Vec::from_iter(options.node_names.iter().map(|_| None));
    let mut harness = Harness::with_limits(options, limits);
    let (mut now_us, mut ticks) = (0, VecDeque::new());
    while let Some(due_us) = harness.poll_timeout() {
        assert!(now_us < 600 * S, "the test does not end");
        match harness.poll_output() {
            Some(Output::Start(node)) => {
                assert!(processes[node].replace((Node::default(), handler.clone())).is_none())
            }
            Some(Output::Kill(node)) => assert!(processes[node].take().is_some()),
            Some(Output::Pause(node)) => processes[node].as_mut().unwrap().0.is_paused = true,
            Some(Output::Resume(node)) => processes[node].as_mut().unwrap().0.is_paused = false,
            Some(Output::Log(line)) => panic!("no option asks for {line}"),
            Some(Output::Deliver { node, line }) => {
                let message = serde_json::from_str(&line).unwrap();
                receive(&mut harness, now_us, node, processes[node].as_mut().unwrap(), message);
            }
            None if ticks.is_empty() => {
                now_us = due_us.min((now_us + 1).next_multiple_of(TICK_US));
                ticks.extend((0..processes.len()).filter(|_| now_us % TICK_US == 0));
                harness.handle(now_us, Input::Timeout);
            }
            None => {
                let node: usize = ticks.pop_front().unwrap();
                if let Some(process) = processes[node].as_mut().filter(|(node, _)| !node.is_paused) {
                    receive(&mut harness, now_us, node, process, json!({ "body": { "type": "tick" } }));
                }
            }
        }
    }
    finish(harness, now_us)
}

/// Returns the recording, and checks that it survives its file format.
pub(super) fn finish(harness: Harness, now_us: u64) -> Recording {
    let (recording, mut bytes) = (harness.finish(now_us), vec![]);
    file::write(&recording, &mut bytes).unwrap();
    assert!(file::read(&bytes).unwrap() == recording);
    recording
}

fn receive(
    harness: &mut Harness,
    now_us: u64,
    index: usize,
    (node, handler): &mut (Node, impl Handler),
    message: Value,
) {
    assert!(!node.is_paused);
    let body = &message["body"];
    node.message = message.clone();
    match body["type"].as_str().unwrap() {
        "init" => {
            node.name = body["node_id"].as_str().unwrap().into();
            node.peers = serde_json::from_value(body["node_ids"].clone()).unwrap();
            node.peers.remove(index);
            node.reply(json!({}));
        }
        "topology" => node.reply(json!({})),
        kind => handler(node, kind, body),
    }
    for line in &std::mem::take(&mut node.printed) {
        harness.handle(now_us, Input::Stdout { node: index, line, read_us: now_us });
    }
}

/// Returns the verdict on a recording, with its first finding or else its sentence.
pub(super) fn verdict(recording: &Recording) -> String {
    let report = check(recording);
    format!(
        "{:?}: {}",
        report.verdict,
        report.findings.first().map_or(&report.sentence, |first| &first.sentence)
    )
}

/// Returns the sentence of a run that a node's error has ended.
pub(super) fn node_error(recording: &Recording) -> &str {
    match &recording.ending {
        Ending::NodeError { sentence, .. } => sentence,
        ending => panic!("the run ended as {ending:?}"),
    }
}

/// Passes a line of a node's standard output to a harness.
pub(super) fn print(harness: &mut Harness, now_us: u64, node: usize, line: &str) {
    harness.handle(now_us, Input::Stdout { node, line, read_us: now_us });
}

/// Acknowledges a client's first request, of this type.
pub(super) fn acknowledge(harness: &mut Harness, now_us: u64, node: usize, client: usize, kind: &str) {
    let body = json!({ "type": format!("{kind}_ok"), "in_reply_to": 1 });
    let message = json!({ "src": format!("n{node}"), "dest": format!("c{client}"), "body": body });
    print(harness, now_us, node, &message.to_string());
}

/// Returns a harness whose nodes have answered `init`, without its outputs so far.
pub(super) fn initialised(options: Options) -> Harness {
    let mut harness = Harness::new(options.clone());
    (0..options.node_names.len()).for_each(|node| acknowledge(&mut harness, 0, node, node, "init"));
    outputs(&mut harness);
    harness
}

/// Takes the outputs, as one line each.
pub(super) fn outputs(harness: &mut Harness) -> String {
    let lines = std::iter::from_fn(|| harness.poll_output()).map(|output| match output {
        Output::Deliver { line, .. } => line,
        Output::Log(line) => line + "\n",
        other => format!("{other:?}\n"),
    });
    lines.collect()
}
