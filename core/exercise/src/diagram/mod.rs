//! A space-time diagram: processes, events and messages, with their logical clocks (Lamport 1978; Fidge 1988; Mattern 1989).

mod answer;
mod clocks;
mod edit;
mod question;
mod read;
mod rows;
mod shiviz;

pub use answer::{CutAnswer, Delivery, Relation, numbers};
pub use edit::{Spot, letter, lettered};
pub use question::clock_title;
pub use read::read;

use crate::text::is_among;
use serde::{Deserialize, Serialize};

/// Maximum number of processes in a diagram.
pub const PROCESSES_MAX: usize = 16;
/// Maximum number of events, and of messages, in a diagram.
pub const EVENTS_MAX: usize = 500;

/// Words in a row that name no event.
const NO_EVENTS: &str = "then and idle none";

/// A diagram that has been read. No event precedes itself.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
#[non_exhaustive]
pub struct Diagram {
    /// The names of the processes.
    pub processes: Vec<String>,
    /// The events. Those of one process are in their own order.
    pub events: Vec<Event>,
    /// The messages. A message with several receivers is listed once for each.
    pub messages: Vec<Message>,
    /// Whether the source omits the messages that advance no vector clock, so that the order of delivery is unknown.
    pub lacks_messages: bool,
    /// The cuts that the text asks about. Each has, for each process, the number of its events before the cut.
    pub cuts: Vec<Vec<usize>>,
    /// The pairs of events whose relation the text asks for.
    pub questions: Vec<(usize, usize)>,
    /// The events whose past and future the text asks for.
    pub subjects: Vec<usize>,
    /// Groups of events that the picture shows at the same time. They change no answer.
    pub aligned: Vec<Vec<usize>>,
    /// The clocks that the text wants in the picture.
    pub shown_clocks: Clocks,
    /// Whether a process's first event has the Lamport time 0, and not 1.
    pub starts_at_zero: bool,
    /// Some processes, each with the value of its Lamport clock before its first event.
    pub start_times: Vec<(usize, usize)>,
    /// How the text was read, in sentences.
    pub notes: Vec<String>,
}

/// The clocks that a picture shows beside each event.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
#[non_exhaustive]
pub enum Clocks {
    /// No clocks.
    None,
    /// Lamport times.
    Lamport,
    /// Vectors.
    #[default]
    Vector,
    /// Vectors that count only sends, as causal broadcast has them.
    Sends,
}

/// An event with its clocks.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Event {
    /// The index in [`Diagram::processes`].
    pub process: usize,
    /// The name.
    pub name: String,
    /// What a log says about the event; may be empty.
    pub description: String,
    /// The Lamport time.
    pub lamport: usize,
    /// For each process, the number of its events that happened before this event or are this event.
    pub vector: Vec<usize>,
    /// The vector clock in which a message that is held back counts only from its delivery on.
    delivered: Vec<usize>,
}

/// A message to one receiver.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Message {
    /// The label; may be empty.
    pub label: String,
    /// The index of the event that sent the message.
    pub sent: usize,
    /// Whether the message was received, is in flight or is lost.
    pub end: End,
    /// The process for which a message that has not arrived was meant, if the text says so.
    pub addressee: Option<usize>,
    /// The event that delivers the message, which is later than its receipt if the message is held back. `None` if no event does.
    delivery: Option<usize>,
    is_holding: bool,
}

/// Whether a [`Message`] was received, is in flight or is lost.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum End {
    /// The event at this index received the message.
    Received(usize),
    /// The message has not arrived by the end of the diagram.
    InFlight,
    /// The message is lost.
    Lost,
}

impl Event {
    /// Returns the name for a picture: the part before a `~`, which may be empty.
    pub fn shown_name(&self) -> &str {
        self.name.split('~').next().unwrap_or_default()
    }

    fn begins_with(&self, verb: &str) -> bool {
        self.name.to_lowercase().starts_with(verb)
    }

    /// Returns whether the process crashes here.
    pub fn is_crash(&self) -> bool {
        is_among(self.shown_name(), "crash crashes crashed")
    }
}

impl Message {
    const fn new(label: String, sent: usize, end: End, addressee: Option<usize>) -> Self {
        Self { label, sent, end, addressee, delivery: None, is_holding: false }
    }

    /// Returns whether this is no message of its own, but the arrow from a held-back message's receipt to its delivery.
    pub const fn is_holding(&self) -> bool {
        self.is_holding
    }

    /// Returns the index of the event that received the message.
    pub const fn received(&self) -> Option<usize> {
        if let End::Received(event) = self.end { Some(event) } else { None }
    }
}

impl Diagram {
    /// Returns an event's name, with its process if another event has that name too: `P.a`.
    pub fn event_name(&self, index: usize) -> String {
        let Event { process, name, .. } = &self.events[index];
        let is_shared = self.events.iter().filter(|event| event.name == *name).count() > 1;
        if is_shared { format!("{}.{name}", self.processes[*process]) } else { name.clone() }
    }

    /// Returns a message's label and its ends: `m1 (a → c)`.
    pub fn message_name(&self, index: usize) -> String {
        let message = &self.messages[index];
        let to = message.received().map_or_else(|| "…".into(), |event| self.event_name(event));
        let ends = format!("{} → {to}", self.event_name(message.sent));
        if message.label.is_empty() { ends } else { format!("{} ({ends})", message.label) }
    }

    /// Returns one of an event's clocks as text, without spaces: `3` or `(2,0,1)`.
    pub fn stamp(&self, index: usize, clocks: Clocks) -> String {
        match clocks {
            Clocks::None => String::new(),
            Clocks::Lamport => self.events[index].lamport.to_string(),
            Clocks::Vector => numbers(&self.events[index].vector).replace(' ', ""),
            Clocks::Sends => numbers(&self.sends_before(index)).replace(' ', ""),
        }
    }

    /// Returns the kind of vector that all answers use: [`Clocks::Sends`] if the text asks for it, and else [`Clocks::Vector`].
    pub fn vector_clocks(&self) -> Clocks {
        if self.shown_clocks == Clocks::Sends { Clocks::Sends } else { Clocks::Vector }
    }

    /// Returns an event's vector, of the kind that [`Self::vector_clocks`] names.
    pub fn vector(&self, index: usize) -> Vec<usize> {
        if self.shown_clocks == Clocks::Sends {
            self.sends_before(index)
        } else {
            self.events[index].vector.clone()
        }
    }

    /// Returns an event's vector that counts only sends.
    fn sends_before(&self, index: usize) -> Vec<usize> {
        let sends = |(process, count): (usize, &usize)| {
            let leaves = |message: &Message| {
                message.received().is_none_or(|event| self.events[event].process != process)
            };
            let is_send =
                |own: &usize| self.messages.iter().any(|message| message.sent == *own && leaves(message));
            self.events_of(process).take(*count).filter(is_send).count()
        };
        self.events[index].delivered.iter().enumerate().map(sends).collect()
    }

    /// Returns the index of the process with this name, and adds the process if it is new.
    fn process_index(&mut self, name: &str) -> usize {
        self.processes.iter().position(|own| own == name).unwrap_or_else(|| {
            self.processes.push(name.into());
            self.processes.len() - 1
        })
    }

    fn push_event(&mut self, process: usize, name: String) {
        self.events.push(Event {
            process,
            name,
            description: String::new(),
            lamport: 0,
            vector: vec![],
            delivered: vec![],
        });
    }

    /// Returns the indexes of a process's events, in order.
    pub fn events_of(&self, process: usize) -> impl DoubleEndedIterator<Item = usize> {
        (0..self.events.len()).filter(move |index| self.events[*index].process == process)
    }
}
