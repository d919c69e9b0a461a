//! The rules that the parts of one screen must keep, in every system and at every step, however the run got there.

use super::subject::disagreements;
use super::{counts, overlap, times};
use playground_core::id::{MessageId, NodeId};
use playground_core::protocol::{MessageKind, Meta, Tone};
use playground_core::session::Session;
use playground_core::view::figure::sequence::Fault;
use playground_core::view::figure::{Figure, FigureBody};
use playground_core::view::{Frame, Loss, Status, StrokeEnd, main_reason};
use std::collections::BTreeMap;

/// Checks the screens of consecutive steps.
#[derive(Default)]
pub(crate) struct ScreenCheck {
    /// The label that each message had when it first appeared.
    labels: BTreeMap<MessageId, String>,
}

impl ScreenCheck {
    /// Describes each contradiction on the screen of the session's current step.
    pub(crate) fn contradictions(
        &mut self,
        session: &mut Session,
        frame: &Frame,
        figures: &[Figure],
    ) -> Vec<String> {
        let mut found = disagreements(frame, figures);
        found.extend(self.renamed_message(frame));
        found.extend(loss_without_its_cause(session, frame));
        found.extend(fault_without_its_card(frame, figures));
        found.extend(step_told_as_code(frame));
        found.extend(title_with_another_name(session, frame));
        found.extend(color_with_two_meanings(session.meta(), frame));
        found.extend(warning_without_a_finding(session, figures));
        found.extend(outcome_about_unmarked_nodes(session, frame));
        found.extend(counts::count_without_cells(frame, figures));
        found.extend(times::time_with_another_format(session.meta().slug, frame, figures));
        for figure in figures {
            found.extend(highlight_on_another_node(frame, figure));
            found.extend(counts::lane_unlike_its_log(figure));
            found.extend(counts::missable_without_enough_stale_replicas(figure));
            found.extend(overlap::running_quorum_left_out(frame, figure));
            found.extend(overlap::overlapping_write_left_out(session, frame, figure));
            found.extend(figure.title.ends_with("has an error").then(|| figure.conclusion.clone()));
        }
        found
    }

    /// A message keeps its label from the send to the delivery.
    fn renamed_message(&mut self, frame: &Frame) -> Option<String> {
        let in_flight = frame.flights.iter().filter_map(|flight| Some((flight.id, flight.label.as_ref()?)));
        let ended = frame.annotations.step_message.iter().map(|message| (message.id, &message.label));
        in_flight.chain(ended).find_map(|(id, label)| {
            let first = self.labels.entry(id).or_insert_with(|| label.clone());
            (first != label).then(|| format!("the message “{first}” is now called “{label}”"))
        })
    }
}

/// If the sentence blames a partition or a crash for a loss, the picture shows that partition or crash.
fn loss_without_its_cause(session: &mut Session, frame: &Frame) -> Option<String> {
    let message = frame.annotations.step_message.as_ref().filter(|message| message.is_lost)?;
    let StrokeEnd::Lost { how, .. } = session.message(message.id)?.end else {
        return Some(format!("“{}” is drawn as lost, but was not", message.label));
    };
    let is_shown = match how {
        Loss::Cut => {
            // The title without a picture always ends by blaming the cut.
            let plain = session.steps(frame.step..frame.step + 1).pop()?.title;
            let blames_cut = frame.annotations.step_title.as_ref()?.0.last() == plain.0.last();
            frame.cuts.iter().any(|cut| (cut.from, cut.to) == (message.from, message.to)) == blames_cut
        }
        Loss::Down => frame.nodes[message.to.index()].status == Status::Crashed,
        Loss::Chance | Loss::Hand => true,
    };
    (!is_shown).then(|| format!("“{}” is lost by {how:?}, which the picture does not show", message.label))
}

/// A lane is marked as crashed, paused or Byzantine only if the node's card says so too.
fn fault_without_its_card(frame: &Frame, figures: &[Figure]) -> Option<String> {
    let rows = figures.iter().flat_map(|figure| match &figure.body {
        FigureBody::Sequence(sequence) => &sequence.rows[..],
        _ => &[],
    });
    rows.filter(|row| !row.is_group).find_map(|row| {
        let (node, card) = frame.nodes.iter().zip(frame.cards()).find(|(node, _)| node.name == row.name)?;
        let is_on_card = match row.fault {
            Some(Fault::Crashed) => node.status == Status::Crashed,
            Some(Fault::Paused) => node.status == Status::Paused,
            Some(Fault::Byzantine) => card.is_byzantine || card.role == "was Byzantine",
            None => node.status != Status::Crashed && !card.is_byzantine,
        };
        (!is_on_card)
            .then(|| format!("the lane of {} has the fault {:?}, unlike its card", row.name, row.fault))
    })
}

/// The sentence of a built-in program is never the default for a user's program, which names the handler and quotes JSON.
fn step_told_as_code(frame: &Frame) -> Option<String> {
    let reason = main_reason(frame.last.as_ref()?)?;
    let sentence = reason.summary.plain();
    sentence.contains(&format!(" runs {}", reason.rule)).then(|| format!("“{sentence}” is no sentence"))
}

/// A figure is red only if the line of findings is red too.
fn warning_without_a_finding(session: &Session, figures: &[Figure]) -> Option<String> {
    let warning = figures.iter().find(|figure| figure.is_harmful)?;
    let findings = session.findings();
    let has_finding =
        findings.harms().next().is_some() || findings.properties.iter().any(|own| own.failure.is_some());
    (!has_finding).then(|| format!("no check has found what the figure warns of: “{}”", warning.conclusion))
}

/// If the sentence tells a harm of this step, the marked nodes are those of that harm, and not of an earlier one.
fn outcome_about_unmarked_nodes(session: &Session, frame: &Frame) -> Option<String> {
    let findings = session.findings();
    let (_, harm) = findings.harm_at(frame.step)?;
    let example = findings.example.as_ref()?;
    (example.step < frame.step && example.is_contradicted_by(&harm.text, frame.step, frame.roster()))
        .then(|| format!("the sentence is “{}”, but the marks show “{}”", harm.text, example.text))
}

/// The sentence, the list of events and the inspector call the step's message what its arrow calls it.
fn title_with_another_name(session: &mut Session, frame: &Frame) -> Option<String> {
    let message = frame.annotations.step_message.as_ref().filter(|message| !message.label.is_empty())?;
    let listed = session.labelled_steps(frame.step..frame.step + 1).pop()?.title;
    let inspected = session.message_label(message.id)?;
    let is_listed_alike =
        Some(&listed) == frame.annotations.step_title.as_ref() && listed.plain().contains(&message.label);
    (!is_listed_alike || inspected != message.label).then(|| {
        format!("“{}” is inspected as “{inspected}” and listed as “{}”", message.label, listed.plain())
    })
}

/// A kind of message in flight shares its colour with no term on a card, and with another kind only if one is a reply.
///
/// Grey has no meaning. Where cards have the colours of values, kinds have no colour.
fn color_with_two_meanings(meta: &Meta, frame: &Frame) -> Option<String> {
    if frame.cards().any(|card| card.tone.is_some()) {
        return None;
    }
    let flights = frame.flights.iter().filter(|flight| flight.label.is_some());
    let kinds = flights.filter(|own| own.look.is_none()).map(|own| &meta.messages[usize::from(own.kind)]);
    let kinds = Vec::from_iter(kinds.filter(|kind| kind.tone != Tone::E));
    let epochs = || frame.cards().flat_map(|card| &card.epoch);
    kinds.iter().find_map(|one| {
        let epoch = epochs().find(|epoch| epoch.tone == Some(one.tone)).map(|epoch| &*epoch.text);
        let is_rival = |other: &&&MessageKind| {
            other.tone == one.tone && other.code != one.code && !other.reply && !one.reply
        };
        let other = epoch.or_else(|| Some(kinds.iter().find(is_rival)?.name))?;
        Some(format!("“{}” and “{other}” have the same colour", one.name))
    })
}

/// The colour that marks the step's node in the topology marks a node's row only if the step involves that node.
fn highlight_on_another_node(frame: &Frame, figure: &Figure) -> Option<String> {
    let marked = match &figure.body {
        FigureBody::Grid(grid) => {
            let headings = grid.rows.iter().map(|row| &row.heading).chain(&grid.columns);
            Vec::from_iter(headings.filter(|own| own.is_subject).map(|own| &own.label))
        }
        FigureBody::Intervals(body) => {
            body.rows.iter().filter(|row| row.is_subject).map(|row| &row.name).collect()
        }
        _ => vec![],
    };
    let is_involved = |id: NodeId| {
        frame.last.as_ref().is_some_and(|step| step.node == Some(id))
            || frame
                .annotations
                .step_message
                .as_ref()
                .is_some_and(|message| [message.from, message.to].contains(&id))
            || frame.annotations.subject.parts().iter().any(|(_, value)| *value == id.into())
    };
    let is_marked = |name: &str| marked.iter().any(|label| label.split([' ', ',']).next() == Some(name));
    let node = frame.nodes.iter().find(|node| is_marked(&node.name) && !is_involved(node.id))?;
    Some(format!("“{}” highlights {}, which the step does not involve", figure.title, node.name))
}
