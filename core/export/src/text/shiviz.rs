//! Writes a log for ShiViz: two lines for each event, the second with its host and its vector clock.
//!
//! ShiViz requires that a host's own counter starts at 1 and grows by 1 with each of its events, and that a clock names only
//! logged events. So the clocks are an observer's: they count from the first exported step, and a crash does not reset them.
//!
//! An event is a receipt, a timer, an operation or a fault at a node. A loss is mentioned in the event that sent the message.
//! Partitions are not events.

use crate::trace::{Message, Trace};
use crate::{Error, Exported, words};
use playground_engine::id::NodeId;
use std::collections::BTreeMap;

/// ShiViz's default pattern. It reads a file's first line as the pattern, and its second as the delimiter between executions.
const PATTERN: &str = r"(?<event>.*)\n(?<host>\S*) (?<clock>{.*})";

/// A vector clock, without its zeros.
type Clock = BTreeMap<NodeId, u32>;

pub(crate) fn write(trace: &Trace) -> Result<Exported, Error> {
    let mut log =
        Log { trace, text: format!("{PATTERN}\n\n"), clocks: BTreeMap::new(), events: BTreeMap::new() };
    if trace.since == 0 {
        for (node, name) in &trace.lanes {
            if trace.sent_in(0).any(|message| message.from == *node) {
                log.add_event(0, *node, None, &format!("step 0: {name} starts"));
            }
        }
    }
    for step in &trace.steps {
        let Some(node) = step.node else { continue };
        let received = step.message.map(|index| &trace.messages[index]);
        let mut parts = vec![format!("step {} at {}: {}", step.number, step.at, step.title)];
        parts.extend(received.map(|message| message.details.clone()).filter(|details| !details.is_empty()));
        parts.extend(step.outcome.iter().chain(&step.violations).cloned());
        log.add_event(step.number, node, received, &parts.join("; "));
    }
    if log.events.is_empty() {
        return Err(Error(
            "no node has an event in these steps, and ShiViz needs one: choose more steps".into(),
        ));
    }
    Ok(Exported::text(log.text, None))
}

struct Log<'a> {
    trace: &'a Trace,
    text: String,
    /// The current clock of each node.
    clocks: BTreeMap<NodeId, Clock>,
    /// The clock of each event so far, by its step and its node.
    events: BTreeMap<(u64, NodeId), Clock>,
}

impl Log<'_> {
    fn add_event(&mut self, step: u64, node: NodeId, received: Option<&Message>, description: &str) {
        let trace = self.trace;
        let clock = self.clocks.entry(node).or_default();
        // A message that was sent before the first exported step has no send event.
        let send = received.and_then(|message| self.events.get(&(message.sent_step, message.from)));
        for (other, count) in send.into_iter().flatten() {
            let own = clock.entry(*other).or_default();
            *own = (*own).max(*count);
        }
        *clock.entry(node).or_default() += 1;
        self.events.insert((step, node), clock.clone());

        let mut line = description.to_owned();
        for message in trace.sent_in(step).filter(|message| message.from == node) {
            line += &format!("; sends {} to {}", message.describe(), trace.name(message.to));
            line.extend(message.loss.map(|how| format!(", {}", words::loss(how))));
        }
        let line = line.replace(|letter: char| letter.is_control() || letter.is_whitespace(), " ");
        let host = |node: NodeId| trace.name(node).replace(|letter: char| !letter.is_alphanumeric(), "_");
        let counts: Vec<String> =
            clock.iter().map(|(node, count)| format!("\"{}\":{count}", host(*node))).collect();
        self.text += &format!("{line}\n{} {{{}}}\n", host(node), counts.join(","));
    }
}
