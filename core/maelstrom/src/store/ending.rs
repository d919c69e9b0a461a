//! How a run ended, according to `jepsen.log` and `results.edn`.

use super::edn::{printed_field, word};
use super::folder::{Folder, RESULTS};
use super::operations::malformed_reply;
use crate::check::Verdict;
use playground_engine::history::Value;
use playground_recording::text::excerpt;
use playground_recording::{Ending, EndpointId, EndpointKind, Recording};
use std::collections::BTreeSet;

const CRASH_HEADING: &str = "jepsen.core: Test crashed!";

/// Returns the verdict in `results.edn`.
pub(super) fn maelstrom_verdict(folder: &Folder<'_>) -> Option<Verdict> {
    match printed_field(&folder.text(RESULTS), "valid?") {
        Value::Bool(true) => Some(Verdict::Valid),
        Value::Bool(false) => Some(Verdict::Invalid),
        other => (word(&other) == Some("unknown")).then_some(Verdict::Unknown),
    }
}

/// Sets the ending if a node made the test crash, and warns of the log's other errors.
pub(super) fn add_logged_errors(recording: &mut Recording, log: &str) {
    // Maelstrom goes on after a line that is no message.
    let bad_output = exception(log, "maelstrom.process: Error!").and_then(|text| node_error(recording, text));
    recording.warnings.extend(bad_output.map(|(_, sentence)| sentence));
    let Some(crash) = exception(log, CRASH_HEADING) else { return };
    match node_error(recording, crash).or_else(|| failed_topology(recording)) {
        Some((node, sentence)) => recording.ending = Ending::NodeError { node, sentence },
        None => recording.warnings.extend(crash_sentence(log)),
    }
}

/// Returns why Maelstrom crashed, if it did.
pub(super) fn crash_sentence(log: &str) -> Option<String> {
    let crash = exception(log, CRASH_HEADING)?;
    Some(format!("Maelstrom crashed: {}", crash.lines().next().unwrap_or_default().trim_end()))
}

/// Returns the message of the Java exception after a heading, without its class and stack trace.
fn exception<'a>(log: &'a str, heading: &str) -> Option<&'a str> {
    let text = log.split_once(heading)?.1.split("\n\tat ").next()?.trim();
    Some(text.split_once(": ").map_or(text, |(_, message)| message))
}

/// Returns the node that an exception blames, and a sentence on what it did.
fn node_error(recording: &Recording, message: &str) -> Option<(EndpointId, String)> {
    let mut lines = message.lines();
    let first = lines.next()?;
    if first.starts_with("Cannot run program") {
        return Some((
            EndpointId(0),
            format!("{} did not start. {}.", recording.name(EndpointId(0)), first.trim_end()),
        ));
    }
    let node =
        first.split(' ').find_map(|word| recording.nodes().find(|node| recording.name(*node) == word))?;
    let action = if let Some((_, rest)) = first.split_once("crashed with exit status ") {
        format!("exited with status {}", rest.split('.').next()?)
    } else if first.contains("to respond to an init message") {
        "did not reply to `init`".into()
    } else if first.starts_with("Malformed RPC response") {
        malformed_reply(message)
    } else if first.contains("STDOUT") {
        // Maelstrom quotes the output as a paragraph, which may have several lines.
        let output = lines.map(str::trim).skip_while(|line| line.is_empty());
        let output: Vec<_> =
            output.take_while(|line| !line.is_empty() && !line.starts_with("Did you mean")).collect();
        format!("printed a line that is not a message: “{}”", excerpt(&output.join(" ")))
    } else {
        return None;
    };
    Some((node, format!("{} {action}.", recording.name(node))))
}

/// Returns a node that never acknowledged its topology. Maelstrom's exception does not name it.
fn failed_topology(recording: &Recording) -> Option<(EndpointId, String)> {
    let with_type = |kind: &str| {
        let field = format!(r#""type":"{kind}""#);
        recording.messages.iter().filter(move |message| message.body.contains(&field))
    };
    let replies = with_type("topology_ok").filter(|reply| reply.body.contains("in_reply_to"));
    let ready: BTreeSet<_> = replies.map(|reply| reply.from).collect();
    let mut asked = with_type("topology").map(|request| request.to);
    let node = asked.find(|id| recording.kind(*id) == EndpointKind::Node && !ready.contains(id))?;
    Some((
        node,
        format!("{} did not reply to `topology` with `topology_ok` and `in_reply_to`.", recording.name(node)),
    ))
}
