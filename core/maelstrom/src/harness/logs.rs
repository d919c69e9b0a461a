//! Keeps the beginning and the end of each node's standard error.

use super::{Harness, Output};
use playground_recording::text::counted;
use playground_recording::{EndpointId, LogLine};
use std::collections::VecDeque;

/// The last lines of a node that are always kept: enough for a stack trace.
const TAIL_LINES: usize = 200;
const LINE_BYTES_MAX: usize = 2_000;
/// Estimated memory overhead of a log line, added to its text size when charging it to the node's log budget.
const LINE_OVERHEAD_BYTES: usize = 64;

pub(super) struct Logs {
    nodes: Vec<NodeLog>,
    dropped_lines: usize,
}

#[derive(Clone)]
struct NodeLog {
    head: Vec<LogLine>,
    /// The remaining budget for `head`, which holds the node's first log lines, in bytes.
    free_bytes: usize,
    tail: VecDeque<LogLine>,
}

impl Logs {
    /// Returns logs in which each node has an equal share of a budget.
    pub(super) fn new(node_count: usize, budget_bytes: usize) -> Self {
        let log = NodeLog { head: vec![], free_bytes: budget_bytes / node_count, tail: VecDeque::new() };
        Self { nodes: vec![log; node_count], dropped_lines: 0 }
    }

    fn push(&mut self, line: LogLine) {
        let log = &mut self.nodes[line.node.index()];
        if log.free_bytes > 0 {
            log.free_bytes = log.free_bytes.saturating_sub(line.text.len() + LINE_OVERHEAD_BYTES);
            return log.head.push(line);
        }
        if log.tail.len() == TAIL_LINES {
            log.tail.pop_front();
            self.dropped_lines += 1;
        }
        log.tail.push_back(line);
    }

    pub(super) fn warning(&self) -> Option<String> {
        (self.dropped_lines > 0).then(|| {
            let lines = counted(self.dropped_lines, "line");
            format!("The recording omits {lines} of standard error. It has each node's first lines and its last {TAIL_LINES}.")
        })
    }

    pub(super) fn into_lines(self) -> Vec<LogLine> {
        let mut lines =
            Vec::from_iter(self.nodes.into_iter().flat_map(|log| log.head.into_iter().chain(log.tail)));
        lines.sort_by_key(|line| line.time_us);
        lines
    }
}

impl Harness {
    pub(super) fn on_stderr(&mut self, node: EndpointId, line: &str) {
        let line = without_colours(line.trim_end_matches(['\r', '\n']));
        if self.options.log_stderr {
            self.outputs.push_back(Output::Log(format!("{}: {line}", self.recording.name(node))));
        }
        let text = match (LINE_BYTES_MAX..line.len()).find(|end| line.is_char_boundary(*end)) {
            Some(end) => format!("{}…", &line[..end]).into(),
            None => line.into(),
        };
        self.logs.push(LogLine { node, time_us: Some(self.now_us), text });
    }
}

/// Removes a terminal's codes for colours and styles, which many loggers also print to a pipe.
fn without_colours(line: &str) -> String {
    const START: &str = "\u{1b}[";
    let mut parts = line.split(START);
    let mut text = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        match part.trim_start_matches(|own| matches!(own, '0'..='9' | ';')).strip_prefix('m') {
            Some(rest) => text += rest,
            None => text.extend([START, part]),
        }
    }
    text
}
