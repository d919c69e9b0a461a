//! Events in words.

use super::contents::service_values;
use super::operation::{operation_text, request_text};
use super::{Event, Item, Timeline};
use crate::{Delivery, Ending, EndpointKind, FaultKind, Operation, Outcome, Workload, text};

/// Maximum number of characters used to quote an operation and its values in the description of a step.
const VALUES_CHARS_MAX: usize = 48;

impl Timeline {
    /// Says what happens in an event.
    pub fn sentence(&self, event: Event) -> String {
        let recording = &self.recording;
        match event.item {
            Item::Start => "The test begins.".into(),
            Item::Fault(index) => self.fault_sentence(&recording.faults[index as usize].kind, event.is_end),
            Item::Message(index) => self.message_sentence(index, event.is_end),
            Item::Operation(index) => {
                self.operation_sentence(&recording.operations[index as usize], event.is_end)
            }
            Item::End => match recording.ending {
                Ending::Completed => "The test ends.".into(),
                Ending::Interrupted => "The test is interrupted.".into(),
                Ending::NodeError { node, .. } => {
                    format!("The test ends with an error of {}.", recording.name(node))
                }
            },
        }
    }

    /// Like [`Self::sentence`], and adds whether a read of a set has returned a value.
    pub fn sentence_about(&self, event: Event, value: &str) -> String {
        let sentence = self.sentence(event);
        let (Item::Operation(index), true, Ok(value)) = (event.item, event.is_end, value.parse::<u64>())
        else {
            return sentence;
        };
        let Some(mut elements) = self.set_read_by(&self.recording.operations[index as usize]) else {
            return sentence;
        };
        format!(
            "{sentence} It {} {value}.",
            if elements.any(|element| element.parse() == Ok(value)) { "has" } else { "lacks" }
        )
    }

    /// Returns the elements that a read of a set has returned, if they are whole numbers.
    fn set_read_by<'a>(&self, operation: &'a Operation) -> Option<impl Iterator<Item = &'a str>> {
        let (Workload::Broadcast | Workload::GSet, Outcome::Ok(result)) =
            (self.recording.setup.workload, &operation.outcome)
        else {
            return None;
        };
        let list = result.strip_prefix('[')?.strip_suffix(']')?;
        let is_plain = &*operation.function == "read"
            && list.bytes().all(|byte| matches!(byte, b'0'..=b'9' | b',' | b' '));
        is_plain.then(|| list.split(',').map(str::trim))
    }

    /// Returns the start of what the sentence leaves out: a message's body, or an operation's long values.
    pub fn excerpt(&self, event: Event) -> Option<String> {
        match event.item {
            Item::Message(index) => Some(text::excerpt(&self.recording.messages[index as usize].body)),
            Item::Operation(index) => {
                Some(self.operation_values(&self.recording.operations[index as usize], event.is_end))
                    .filter(|values| !is_short(values))
            }
            _ => None,
        }
    }

    fn message_sentence(&self, index: u32, is_end: bool) -> String {
        let (message, name) = (&self.recording.messages[index as usize], &self.heading(index).name);
        let ends = [message.from, message.to].map(|id| self.recording.kind(id));
        let name = match ends.contains(&EndpointKind::Service).then(|| service_values(&message.body)) {
            Some(values) if !values.is_empty() && is_short(&values) => format!("{name} ({values})"),
            _ => name.clone(),
        };
        let [from, to] = [message.from, message.to].map(|id| self.recording.name(id));
        let copy = if message.is_duplicate { "duplicate " } else { "" };
        match (is_end, message.delivery) {
            (false, _) if message.is_duplicate => {
                format!("The network duplicates {name} from {from} to {to}.")
            }
            (false, _) => format!("{from} sends {name} to {to}."),
            (true, Delivery::Lost { cause, .. }) => {
                format!("The {copy}{name} from {from} to {to} is lost {}.", text::loss(cause))
            }
            (true, _) => format!("{to} receives {copy}{name} from {from}."),
        }
    }

    fn operation_sentence(&self, operation: &Operation, is_end: bool) -> String {
        let (node, last) =
            (self.recording.name(operation.node), if operation.is_final { "final " } else { "" });
        let values = self.operation_values(operation, is_end);
        let what = match self.set_read_by(operation).filter(|_| is_end) {
            _ if is_short(&values) => values.clone(),
            Some(elements) => format!("read → {}", text::counted(elements.count(), "value")),
            None => operation.function.to_string(),
        };
        match operation.outcome {
            _ if !is_end => format!("A client asks {node}: {last}{what}."),
            Outcome::NoReply => format!("A client gets no reply from {node} to its {last}{what}."),
            Outcome::Error { code, .. } if !is_short(&values) => {
                format!("{node} has answered: {last}{what} → error {code}.")
            }
            _ => format!("{node} has answered: {last}{what}."),
        }
    }

    fn fault_sentence(&self, kind: &FaultKind, is_end: bool) -> String {
        let name = |node| self.recording.name(node);
        match (kind, is_end) {
            (FaultKind::Crash(node), false) => format!("{} crashes.", name(*node)),
            (FaultKind::Crash(node), true) => format!("{} restarts.", name(*node)),
            (FaultKind::Pause(node), true) => format!("{} resumes.", name(*node)),
            (FaultKind::Partition(_) | FaultKind::OneWay(_), false) => {
                format!("A {}.", text::fault(&self.recording, kind))
            }
            (FaultKind::Partition(_), true) => "The partition heals.".into(),
            (FaultKind::OneWay(_), true) => "The one-way cut heals.".into(),
            (FaultKind::Loss(_), true) => "The network stops losing messages at random.".into(),
            (FaultKind::Duplicate(_), true) => "The network stops duplicating messages.".into(),
            (_, false) => format!("From now on {}.", text::fault(&self.recording, kind)),
        }
    }

    fn operation_values(&self, operation: &Operation, is_end: bool) -> String {
        let workload = self.recording.setup.workload;
        if is_end && operation.outcome != Outcome::NoReply {
            operation_text(workload, operation)
        } else {
            request_text(workload, operation)
        }
    }
}

fn is_short(values: &str) -> bool {
    values.chars().count() <= VALUES_CHARS_MAX
}
