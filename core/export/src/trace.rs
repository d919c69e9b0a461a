//! A range of steps of a run, with everything that the exports say about them.

use crate::{Error, MESSAGES_MAX, NODES_MAX, words};
use playground_engine::action::Command;
use playground_engine::id::{MessageId, NodeId};
use playground_engine::protocol::Meta;
use playground_engine::session::Session;
use playground_engine::time::Time;
use playground_engine::view::figure::FigureBody;
use playground_engine::view::figure::stamped::Stamped;
use playground_engine::view::{
    ExcerptMessage, FlightFate, Frame, Lens, Loss, MarkKind, RunExcerpt, StepKind, StepView, StrokeEnd,
    Weight,
};
use std::collections::BTreeSet;
use std::ops::RangeInclusive;

/// In a larger cluster, nodes that take no part in the steps get no lane.
const ALL_LANES_MAX: usize = 12;

/// Consecutive steps of a run.
pub(crate) struct Trace {
    /// The step before the first; 0 if the trace begins with the run.
    pub since: u64,
    /// Sentences about the trace as a whole: its range, the enabled twins, the omitted nodes.
    pub remarks: Vec<String>,
    /// The cut links before the first step, as sentences.
    pub initial_cuts: Vec<String>,
    /// The nodes that are shown, in roster order, with their names.
    pub lanes: Vec<(NodeId, String)>,
    /// The steps. There is at least one.
    pub steps: Vec<Step>,
    /// The messages that are in flight at any time, ordered by id.
    pub messages: Vec<Message>,
    /// The engine's data on the exported steps, excluding messages that never left their sender and downtimes of nodes that are not shown.
    pub excerpt: RunExcerpt,
    /// The messages that Byzantine nodes forged.
    pub forged: BTreeSet<MessageId>,
    /// How to read the stamps; `None` if the system has no logical clocks.
    pub stamp_key: Option<String>,
}

/// One step of a [`Trace`].
pub(crate) struct Step {
    pub number: u64,
    pub at: Time,
    pub event: Event,
    /// The node at which the step happens, or `None` if the step drops a message or changes the network.
    pub node: Option<NodeId>,
    /// The event in a sentence.
    pub title: String,
    /// Index of the message that it delivers or loses.
    pub message: Option<usize>,
    /// What the node does, if the step is a key event or begins or ends an operation.
    pub outcome: Option<String>,
    /// Whether the step is a turning point, such as an election or a decision.
    pub is_key: bool,
    /// A sentence for each property that first fails in it.
    pub violations: Vec<String>,
    /// Whether any link is cut after it.
    pub is_partitioned: bool,
    pub stamp: Option<Stamp>,
}

/// What happens in a [`Step`].
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Event {
    Receipt,
    Loss,
    Timer,
    Operation,
    /// Links are cut or healed.
    Partition,
    /// Any other fault, or its repair.
    Fault,
    /// A command that only steers the simulation, such as waiting.
    Other,
}

/// The logical clocks of an event, as the protocol itself computed them.
pub(crate) struct Stamp {
    pub lamport: String,
    pub vector: String,
    /// Readings of other clocks.
    pub others: Vec<String>,
}

/// One message of a [`Trace`].
pub(crate) struct Message {
    /// The shown name of its kind.
    pub kind: String,
    pub from: NodeId,
    pub to: NodeId,
    /// A one-line summary of the message's content, noting if it is forged, a duplicate, or still held when the trace ends. May be empty.
    pub details: String,
    /// The step that sent it or, for a duplicate, its original. 0 for the start of the run.
    pub sent_step: u64,
    /// The step that delivered or lost it; `None` if it is in flight after the last step.
    pub end_step: Option<u64>,
    /// How it was lost, if it was.
    pub loss: Option<Loss>,
}

impl Message {
    /// Returns the message's kind and its details: `prepare (view 0)`.
    pub(crate) fn describe(&self) -> String {
        if self.details.is_empty() { self.kind.clone() } else { format!("{} ({})", self.kind, self.details) }
    }
}

impl Trace {
    /// Reads a range of steps that the run has. It is not empty, and begins after step 0.
    pub(crate) fn read(session: &mut Session, range: RangeInclusive<u64>) -> Result<Self, Error> {
        let (first, last) = range.into_inner();
        let mut excerpt = session.diagram_excerpt(first - 1, last);
        if excerpt.messages.len() > MESSAGES_MAX {
            return Err(Error(format!(
                "these steps have {} messages, and an export holds at most {MESSAGES_MAX}: choose fewer steps",
                excerpt.messages.len()
            )));
        }
        let views = session.steps(first..last + 1);
        let (start, end) = (frame_at(session, first - 1), frame_at(session, last));
        // A message that waits for its sender's disk vanishes in a crash. It was never sent.
        excerpt.messages.retain(|message| {
            !matches!(message.end, StrokeEnd::InFlight { .. })
                || end.flights.binary_search_by_key(&message.id, |flight| flight.id).is_ok()
        });
        let sent = &excerpt.messages;
        let lanes = lanes(&end, &views, sent)?;

        let meta = session.meta();
        let failures = Vec::from_iter(
            session.findings().properties.iter().filter_map(|own| words::violation(meta, own)),
        );
        let commands = session.recipe().commands;
        let mut steps: Vec<Step> = views.iter().map(|view| step(view, &commands, sent, &failures)).collect();
        let forged = read_faults(session, &start, &mut steps);
        let stamp_key = read_stamps(session, &mut steps);
        let meta = session.meta();
        let messages = sent.iter().map(|sent| message(sent, meta, forged.contains(&sent.id), &end)).collect();

        let mut remarks = vec![format!("Steps {first} to {last} of {}.", session.length())];
        remarks.extend(words::twins(&end));
        if lanes.len() < end.nodes.len() {
            remarks.push(format!(
                "Only the {} of {} nodes that take part are shown.",
                lanes.len(),
                end.nodes.len()
            ));
        }
        excerpt.downtimes.retain(|downtime| lanes.iter().any(|(id, _)| *id == downtime.node));
        let (since, initial_cuts) = (excerpt.since, words::cuts(&start));
        Ok(Self { since, remarks, initial_cuts, lanes, steps, messages, excerpt, forged, stamp_key })
    }

    /// Returns the name of a node that has a lane.
    pub(crate) fn name(&self, node: NodeId) -> &str {
        &self.lanes[self.lanes.partition_point(|(id, _)| *id < node)].1
    }

    /// Returns the messages that a step sent.
    pub(crate) fn sent_in(&self, step: u64) -> impl Iterator<Item = &Message> {
        self.messages.iter().filter(move |message| message.sent_step == step)
    }
}

fn frame_at(session: &mut Session, step: u64) -> Frame {
    session.seek(step);
    session.frame(&Lens::BARE)
}

fn lanes(
    end: &Frame,
    views: &[StepView],
    messages: &[ExcerptMessage],
) -> Result<Vec<(NodeId, String)>, Error> {
    let mut involved: BTreeSet<NodeId> = views.iter().filter_map(|view| view.node).collect();
    involved.extend(messages.iter().flat_map(|message| [message.from, message.to]));
    if involved.len() > NODES_MAX {
        return Err(Error(format!(
            "{} nodes take part in these steps, and an export holds at most {NODES_MAX}: choose fewer steps or a smaller cluster",
            involved.len()
        )));
    }
    let shown =
        end.nodes.iter().filter(|node| end.nodes.len() <= ALL_LANES_MAX || involved.contains(&node.id));
    Ok(shown.map(|node| (node.id, node.name.clone())).collect())
}

fn step(
    view: &StepView,
    commands: &[(u64, Command)],
    messages: &[ExcerptMessage],
    failures: &[(u64, String)],
) -> Step {
    let message = view.message.and_then(|id| messages.binary_search_by_key(&id, |message| message.id).ok());
    let command = commands.binary_search_by_key(&(view.step - 1), |(after, _)| *after).ok();
    let event = match (view.kind, command.map(|index| &commands[index].1)) {
        (StepKind::Delivered, _) => Event::Receipt,
        (StepKind::Dropped, _) => match message.map(|index| messages[index].end) {
            Some(StrokeEnd::Lost { .. }) => Event::Loss,
            _ => Event::Other,
        },
        (StepKind::Fired, _) => Event::Timer,
        (StepKind::Operated, _) => Event::Operation,
        (_, Some(Command::Cut { .. } | Command::Heal { .. } | Command::HealAll)) => Event::Partition,
        (StepKind::Fault, _) => Event::Fault,
        (StepKind::Hand, _) => Event::Other,
    };
    let why = view.whys.iter().find(|why| why.is_main).or_else(|| view.main_why());
    let is_key = why.is_some_and(|why| why.is_main || why.weight == Weight::TurningPoint);
    let is_told = is_key || event != Event::Operation && view.marks.contains(&MarkKind::Operation);
    let failed = failures.iter().filter(|(step, _)| *step == view.step);
    Step {
        number: view.step,
        at: view.at,
        event,
        node: view.node.filter(|_| !matches!(event, Event::Loss | Event::Other)),
        title: view.title.plain(),
        message,
        outcome: why.filter(|_| is_told).map(|why| why.summary.plain()),
        is_key,
        violations: failed.map(|(_, text)| text.clone()).collect(),
        is_partitioned: false,
        stamp: None,
    }
}

fn message(sent: &ExcerptMessage, meta: &Meta, is_forged: bool, end: &Frame) -> Message {
    let (end_step, loss) = match sent.end {
        StrokeEnd::InFlight { .. } => (None, None),
        StrokeEnd::Delivered { step, .. } => (Some(step), None),
        StrokeEnd::Lost { step, how, .. } => (Some(step), Some(how)),
    };
    let is_held = end.flights.iter().any(|flight| {
        flight.id == sent.id && !matches!(flight.fate, FlightFate::Arrives | FlightFate::Dies { .. })
    });
    let details = [
        (is_forged, "a lie"),
        (sent.is_duplicate, "duplicate"),
        (is_held, "held"),
        (!sent.summary.is_empty(), sent.summary.as_str()),
    ];
    let details: Vec<&str> = details.iter().filter_map(|(applies, text)| applies.then_some(*text)).collect();
    Message {
        kind: meta.message_name(sent.kind),
        from: sent.from,
        to: sent.to,
        details: details.join(" · "),
        sent_step: sent.sent_step,
        end_step,
        loss,
    }
}

/// Sets [`Step::is_partitioned`], and returns the messages that Byzantine nodes forged. Builds only the frames that can differ.
fn read_faults(session: &mut Session, start: &Frame, steps: &mut [Step]) -> BTreeSet<MessageId> {
    let mut forged = BTreeSet::new();
    let mut read = |frame: &Frame| {
        forged.extend(frame.flights.iter().filter(|flight| flight.forged).map(|flight| flight.id));
        (!frame.cuts.is_empty(), frame.nodes.iter().any(|node| node.behaviour.is_some()))
    };
    let (mut is_partitioned, mut has_liar) = read(start);
    for step in steps {
        if has_liar || matches!(step.event, Event::Partition | Event::Fault) {
            (is_partitioned, has_liar) = read(&frame_at(session, step.number));
        }
        step.is_partitioned = is_partitioned;
    }
    forged
}

/// Copies the stamps from the system's own figure, if it has one with logical clocks, and returns their key.
fn read_stamps(session: &mut Session, steps: &mut [Step]) -> Option<String> {
    let mut figure_at = |step: u64| -> Option<Stamped> {
        session.seek(step);
        session.figures().into_iter().find_map(|figure| match figure.body {
            FigureBody::Stamped(stamped) if !stamped.key.is_empty() && stamped.cut.is_empty() => {
                Some(stamped)
            }
            _ => None,
        })
    };
    let latest = |figure: &Stamped| figure.events.last().map(|it| (it.row, it.stamp.first().cloned()));
    let mut before = figure_at(steps.first()?.number - 1)?;
    for step in steps {
        let after = figure_at(step.number)?;
        // The figure forgets its oldest events, so their number alone does not show that there is a new one.
        if (after.events.len() > before.events.len() || latest(&after) != latest(&before))
            && let Some(event) = after.events.last()
            && let Some((vector, others)) = event.stamp.split_first()
        {
            step.stamp =
                Some(Stamp { lamport: event.badge.clone(), vector: vector.clone(), others: others.into() });
        }
        before = after;
    }
    Some(before.key)
}
