//! Reads what an event did, in a form that can be compared between runs: by names and values, without ids or explanations.

use super::DifferenceKind;
use playground_engine::session::Session;
use playground_engine::view::{
    CellState, FlightFrame, Frame, Lens, LogView, NodeFrame, Panel, Status, StepView,
};
use std::collections::BTreeMap;

/// The end of a step's title if a command chose the step. Who chose it makes no difference.
const MANUAL_SUFFIX: &str = " (forced to go next)";

/// The name of a value and, for a column of a table, that of the column.
type Label = (String, Option<String>);

/// A node's state as text, by the label of each value.
type State = BTreeMap<Label, String>;

/// An event with its effects.
pub(super) struct Observed {
    pub(super) step: StepView,
    title: String,
    /// The message that arrived or was lost, with its content and the time at which it was sent.
    handled: Option<String>,
    /// The messages that it sent, with their receivers and content.
    sent: Vec<String>,
    /// The name of the node at which it happened; empty if there is none.
    node: String,
    /// That node's state afterwards.
    state: State,
}

/// The values that differ before any event, by node and label. They show parameters, and count only once they change.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct Presets(BTreeMap<(String, Label), [Option<String>; 2]>);

impl Presets {
    /// Collects the node state fields whose values differ between the two `sessions`, which must both be at step 0.
    pub(super) fn new(sessions: &[Session; 2]) -> Self {
        let frames = sessions.each_ref().map(|session| session.frame(&Lens::default()));
        let mut presets = BTreeMap::new();
        for node in &frames[0].nodes {
            let Some(other) = namesake(node, &frames[1]) else { continue };
            let states = [state_of(node), state_of(other)];
            for label in differing_labels(&states[0], &states[1]) {
                presets.insert(
                    (node.name.clone(), label.clone()),
                    states.each_ref().map(|state| state.get(&label).cloned()),
                );
            }
        }
        Self(presets)
    }

    /// Returns the first label whose values differ between two states of a node, other than as they did at the start.
    fn first_change(&self, node: &str, states: [&State; 2]) -> Option<Label> {
        let changed = differing_labels(states[0], states[1]).into_iter().filter(|label| {
            let values = states.map(|state| state.get(label).cloned());
            self.0.get(&(node.to_owned(), label.clone())) != Some(&values)
        });
        changed.min()
    }
}

/// Observes the events of two runs.
pub(super) struct Observer {
    /// The messages in flight in each run after its last event.
    flights: [Vec<FlightFrame>; 2],
}

impl Observer {
    /// Starts with two sessions at step 0.
    pub(super) fn new(sessions: &[Session; 2]) -> Self {
        Self { flights: sessions.each_ref().map(|session| session.frame(&Lens::BARE).flights) }
    }

    /// Reads the step that a run has just taken.
    pub(super) fn observe(&mut self, side: usize, session: &Session) -> Option<Observed> {
        let frame = session.frame(&Lens::BARE);
        let step = frame.last?;
        let before = std::mem::replace(&mut self.flights[side], frame.flights);
        let describe = |flight: &FlightFrame| {
            let kind = session.meta().message_name(flight.kind);
            let content =
                if flight.summary.is_empty() { String::new() } else { format!(" ({})", flight.summary) };
            format!("{kind}{content} to {}", session.name(flight.to))
        };
        let handled = before.iter().find(|flight| Some(flight.id) == step.message);
        let sent = self.flights[side].iter().filter(|flight| step.sent.contains(&flight.id));
        let node = step.node.and_then(|node| session.node(node, &Lens::default()));
        Some(Observed {
            title: step.title.plain().trim_end_matches(MANUAL_SUFFIX).into(),
            handled: handled.map(|flight| format!("{}, sent at {}", describe(flight), flight.sent_at)),
            sent: sent.map(describe).collect(),
            state: node.as_ref().map(state_of).unwrap_or_default(),
            node: node.map(|node| node.name).unwrap_or_default(),
            step,
        })
    }
}

impl Observed {
    /// Returns in what way two events differ; `None` if they do not. Each session must stand at its event.
    pub(super) fn compare(
        first: &Self,
        second: &Self,
        presets: &Presets,
        sessions: &mut [Session; 2],
    ) -> Option<DifferenceKind> {
        if first.title != second.title {
            return Some(DifferenceKind::Event);
        }
        if first.step.at != second.step.at {
            return Some(DifferenceKind::Time);
        }
        let effect = |describe: &dyn Fn(&Observed) -> String| {
            Some(DifferenceKind::Effect([first, second].map(describe)))
        };
        if first.handled != second.handled {
            return effect(&|event| {
                format!("The message is {}", event.handled.as_deref().unwrap_or("another"))
            });
        }
        if first.sent != second.sent {
            let shared = first.sent.iter().zip(&second.sent).take_while(|(one, other)| one == other).count();
            return effect(&|event| match event.sent.get(shared) {
                Some(message) => format!("{} sends {message}", event.node),
                None if shared == 0 => format!("{} sends nothing", event.node),
                None => format!("{} does not send that message", event.node),
            });
        }
        let label = presets.first_change(&first.node, [&first.state, &second.state])?;
        // The fields decide whether the events differ, because a program's inspector may omit a field.
        let (label, states) = inspected_change(sessions, [first, second])
            .unwrap_or_else(|| (label, [first.state.clone(), second.state.clone()]));
        let name = label.1.as_ref().unwrap_or(&label.0);
        Some(DifferenceKind::Effect(states.map(|state| match state.get(&label) {
            Some(value) => format!("At {}, “{name}” is then {value}", first.node),
            None => format!("{} then has no “{name}”", first.node),
        })))
    }
}

/// Returns the first label in a built-in program's inspector that differs after `events` but not before, with both inspectors' values.
fn inspected_change(sessions: &mut [Session; 2], events: [&Observed; 2]) -> Option<(Label, [State; 2])> {
    if !sessions.iter().all(|session| session.meta().is_built_in_program()) {
        return None;
    }
    let mut inspect = |side: usize, steps_back: u64| {
        let session = &mut sessions[side];
        let step = &events[side].step;
        session.seek(step.step - steps_back);
        let Some(mut node) = step.node.and_then(|node| session.node(node, &Lens::default())) else {
            return State::new();
        };
        session.inspect(&mut node);
        state_of(&node)
    };
    let earlier = differing_labels(&inspect(0, 1), &inspect(1, 1));
    let states = [inspect(0, 0), inspect(1, 0)];
    let label = differing_labels(&states[0], &states[1])
        .into_iter()
        .filter(|label| !earlier.contains(label))
        .min()?;
    Some((label, states))
}

/// Returns the node with the same name in another frame.
fn namesake<'a>(node: &NodeFrame, frame: &'a Frame) -> Option<&'a NodeFrame> {
    let has_name = |other: &&NodeFrame| other.name == node.name;
    frame.nodes.get(node.id.index()).filter(has_name).or_else(|| frame.nodes.iter().find(has_name))
}

/// Returns the labels whose values differ, unsorted. A column that only one table has shows a parameter, and does not count.
fn differing_labels(first: &State, second: &State) -> Vec<Label> {
    let differs = |label: &Label| match (first.get(label), second.get(label)) {
        (Some(one), Some(other)) => one != other,
        _ => label.1.is_none(),
    };
    let only_in_second = second.keys().filter(|label| !first.contains_key(*label));
    first.keys().chain(only_in_second).filter(|label| differs(label)).cloned().collect()
}

/// Returns a node's state. It leaves out where a value is kept and how many answers are needed: a twin changes those rules from
/// the start.
fn state_of(node: &NodeFrame) -> State {
    let status = match node.status {
        Status::Up => "up",
        Status::Paused => "paused",
        Status::Crashed => "crashed",
    };
    let mut values = vec![("status", status.to_owned()), ("role", node.view.role.to_string())];
    values.extend(node.behaviour.map(|behaviour| ("Byzantine behaviour", behaviour.to_owned())));
    values.extend(node.view.headline.iter().map(|fact| (&*fact.label, node.say(&fact.value))));
    let mut state = State::new();
    for panel in &node.view.panels {
        match panel {
            Panel::Facts { facts, .. } => {
                values.extend(facts.iter().map(|fact| (&*fact.label, node.say(&fact.value))))
            }
            Panel::Log(log) => {
                values.push((log.title, describe_log(log)));
                values.extend(log.flags.iter().map(|flag| (flag.label, flag.index.to_string())));
            }
            Panel::Table { title, columns, rows, .. } => {
                let column = |index: usize| {
                    listed(rows.iter().filter_map(|row| row.get(index)).map(|cell| node.say(cell)).collect())
                };
                values.push((title, column(0)));
                for (index, name) in columns.iter().enumerate().skip(1) {
                    state.insert((title.to_string(), Some(name.to_string())), column(index));
                }
            }
            Panel::Quorum(_) | Panel::Series(_) | Panel::Spans(_) | Panel::Graph(_) => {}
        }
    }
    for (label, value) in values {
        // A headline usually repeats one of the facts.
        let known = state.entry((label.into(), None)).or_insert_with(|| value.clone());
        if *known != value {
            *known += &format!(", {value}");
        }
    }
    state
}

/// Lists a log's entries as their node knows them. Whether an entry is in conflict depends on other nodes, and is left out.
fn describe_log(log: &LogView) -> String {
    let cells = log.cells.iter().map(|cell| {
        let mut text = format!("{}. {}", cell.index, cell.text);
        match cell.state {
            CellState::Gap => return text + "missing",
            CellState::Committed | CellState::Betrayed => text += &format!(", {}", log.done),
            CellState::Unaware | CellState::Uncommitted | CellState::Doomed => {}
        }
        if log.number.is_empty() { text } else { format!("{text} ({} {})", log.number, cell.term) }
    });
    listed(cells.collect())
}

fn listed(items: Vec<String>) -> String {
    if items.is_empty() { "empty".into() } else { items.join("; ") }
}
