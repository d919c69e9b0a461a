//! Events in words.

use super::{Event, Item, Timeline};
use crate::{Delivery, Ending, FaultKind, Operation, Outcome, text};

impl Timeline {
    /// Says what happens in an event.
    pub fn sentence(&self, event: Event) -> String {
        let recording = &self.recording;
        match event.item {
            Item::Start => {
                format!("The test begins with {}.", text::counted(recording.nodes().count(), "node"))
            }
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

    fn message_sentence(&self, index: u32, is_end: bool) -> String {
        let (message, name) = (&self.recording.messages[index as usize], &self.heading(index).name);
        let [from, to] = [message.from, message.to].map(|id| self.recording.name(id));
        let copy = if message.is_duplicate { "a copy of " } else { "" };
        match (is_end, message.delivery) {
            (false, _) if message.is_duplicate => {
                format!("The network duplicates {name} from {from} to {to}.")
            }
            (false, _) => format!("{from} sends {name} to {to}."),
            (true, Delivery::Lost { cause, .. }) => {
                format!("{to} never gets {copy}{name} from {from}: it is lost {}.", text::loss(cause))
            }
            (true, _) => format!("{to} receives {copy}{name} from {from}."),
        }
    }

    fn operation_sentence(&self, operation: &Operation, is_end: bool) -> String {
        let (node, request) = (self.recording.name(operation.node), text::request(operation));
        let last = if operation.is_final { "final " } else { "" };
        match operation.outcome {
            _ if !is_end => format!("A client asks {node}: {last}{request}."),
            Outcome::NoReply => format!("A client gets no reply from {node} to its {last}{request}."),
            _ => format!("{node} has answered: {last}{}", text::operation(operation)),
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
}
