//! The evidence of a failure: the calls that conflict, the nodes that had a lost value, or the fields that a property read.

use super::Origin;
use serde::{Deserialize, Serialize};

/// The facts that explain a failure. Any of the lists may be empty.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Evidence {
    /// The step at which the property fails.
    pub step: u64,
    /// The index of the node whose request is unanswered, if one is.
    pub waiting_node: Option<usize>,
    /// The heading, such as “What the property read”.
    pub title: String,
    /// The rows of a time line.
    pub rows: Vec<Row>,
    /// The fields that the failure is about, node by node.
    pub fields: Vec<FieldValue>,
    /// The remaining fields of the node that fails or waits. Only [`Evidence::lines`] lists them, because the debugger shows that
    /// node's whole state.
    pub other_fields: Vec<FieldValue>,
    /// If something has not happened in time: a sentence without a full stop for each timer that is running.
    pub timers: Vec<String>,
    /// The faults before the failure, and the steps that help to explain it, in order.
    pub events: Vec<Event>,
    /// What to conclude, in whole sentences.
    pub explanation: String,
    /// Whether the failure also depends on what is not shown: on earlier calls, or on a property's memory.
    pub is_partial: bool,
}

/// A row of a time line.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Row {
    /// The label at the start of the row.
    pub name: String,
    /// Its intervals, in order and without overlap.
    pub spans: Vec<Span>,
}

/// An interval of steps.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Span {
    /// Its first step.
    pub from: u64,
    /// Its last step; `None` if it has not ended by the failure.
    pub to: Option<u64>,
    /// The call or the state, in words.
    pub text: String,
    /// Whether the span is a client's call. Otherwise the span is a node's state, which begins at `from`.
    pub is_call: bool,
    /// Whether the span is a state in which the node has the missing value.
    pub has_value: bool,
    /// Whether the failure is about this span.
    pub is_wrong: bool,
}

/// A field of a node.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct FieldValue {
    /// The name of its node.
    pub node: String,
    /// The field's name.
    pub field: String,
    /// The field's value at the failure. A long value is cut down to the parts that the failure is about.
    pub value: String,
    /// The field's last change.
    pub origin: Origin,
}

/// A step that helps to explain a failure.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Event {
    /// The step's number.
    pub step: u64,
    /// Whether the step only leads up to the failure, as a fault or an earlier step of the failing node does.
    pub is_background: bool,
    /// What happened, without a full stop.
    pub text: String,
}

impl Evidence {
    /// Returns the evidence in words: a line for each interval, node, event and timer, without the title and the explanation.
    pub fn lines(&self) -> Vec<String> {
        let mut spans = Vec::from_iter(
            self.rows.iter().flat_map(|row| row.spans.iter().map(move |span| (&row.name, span))),
        );
        spans.sort_by_key(|(_, span)| (!span.is_call, if span.is_call { span.from } else { 0 }));
        let spans = spans.into_iter().map(|(name, span)| match span.to {
            None if span.from == 0 => format!("{name}: {}", span.text),
            None if span.is_call => format!("{name}, {}: {} (open)", span.describe_steps(), span.text),
            _ => format!("{name}, {}: {}", span.describe_steps(), span.text),
        });
        let list = |fields: &[FieldValue]| Vec::from_iter(fields.iter().map(FieldValue::describe)).join("; ");
        let nodes = self.fields.chunk_by(|one, other| one.node == other.node);
        let nodes = nodes.map(|fields| format!("{}: {}", fields[0].node, list(fields)));
        let others = self.other_fields.first().map(|first| {
            let also = if self.fields.iter().any(|field| field.node == first.node) { " also" } else { "" };
            format!("{}{also} has {}", first.node, list(&self.other_fields))
        });
        let events = self.events.iter().map(|Event { step, text, .. }| format!("step {step}: {text}"));
        spans.chain(nodes).chain(others).chain(events).chain(self.timers.clone()).collect()
    }
}

impl Span {
    /// Returns the interval in words, such as “steps 3 to 7”.
    pub fn describe_steps(&self) -> String {
        match self.to {
            Some(to) if to == self.from => format!("step {to}"),
            Some(to) => format!("steps {} to {to}", self.from),
            None => format!("since step {}", self.from),
        }
    }
}

impl FieldValue {
    fn describe(&self) -> String {
        let Self { field, value, origin, .. } = self;
        match origin {
            Origin { step: 0, line: None, .. } => format!("{field} = {value}"),
            _ => format!("{field} = {value} ({origin})"),
        }
    }
}
