//! Tells a run's commands in words.

use crate::stops;
use playground_engine::action::Command;
use playground_engine::session::Session;
use playground_engine::view::{Frame, Lens, NodeFrame, Span, StepKind, StepView};

/// Maximum number of sentences in one caption.
const SENTENCES_MAX: usize = 8;

/// Returns the actions between two steps as a caption. A wait between two actions is told too, because their timing can be the point.
pub(crate) fn describe_actions(session: &mut Session, after: u64, last: u64) -> String {
    let mut commands = session.recipe().commands;
    commands.retain(|(before, command)| {
        (after..last).contains(before) && !matches!(command, Command::Wait { .. })
    });
    let (mut sentences, mut told) = (vec![], after);
    for series in commands.chunk_by(|(earlier, _), (later, _)| earlier + 1 == *later).take(SENTENCES_MAX + 1)
    {
        let start = series[0].0;
        if start > told {
            sentences.extend(session.steps(start..start + 1).first().map(describe_wait));
        }
        told = start + series.len() as u64;
        sentences.append(&mut describe_series(session, &Vec::from_iter(start + 1..=told)));
    }
    caption(&sentences)
}

/// Joins sentences that lack their full stops. Equal consecutive sentences are told once, with their number.
pub(super) fn caption(sentences: &[String]) -> String {
    let counted = |equal: &[String]| match equal.len() {
        1 => equal[0].clone(),
        count => format!("{} ({count} times)", equal[0]),
    };
    let mut sentences = Vec::from_iter(sentences.chunk_by(PartialEq::eq).map(counted));
    if sentences.len() > SENTENCES_MAX {
        sentences.truncate(SENTENCES_MAX - 1);
        sentences.push("More actions follow".into());
    }
    Vec::from_iter(sentences.into_iter().map(|sentence| sentence + ".")).join(" ")
}

/// Returns a sentence for each of the commands at `steps`. Several changes of the network are told by their result, in one sentence.
pub(super) fn describe_series(session: &mut Session, steps: &[u64]) -> Vec<String> {
    let commands = session.recipe().commands;
    let command = |step: u64| commands.iter().find(|(before, _)| before + 1 == step).map(|(_, own)| own);
    let changes_network = |step: &u64| {
        matches!(command(*step), Some(Command::Cut { .. } | Command::Heal { .. } | Command::HealAll))
    };
    let changes = Vec::from_iter(steps.iter().copied().filter(changes_network));
    let mut sentences = vec![];
    for step in steps.iter().filter(|step| !changes_network(step) || changes.last() == Some(step)) {
        session.seek(*step);
        let frame = session.frame(&Lens::BARE);
        let Some(view) = &frame.last else { continue };
        sentences.push(match command(*step) {
            _ if changes.len() > 1 && changes_network(step) => describe_network(&frame),
            Some(Command::Byzantine { node, behaviour }) if *behaviour > 0 => {
                let name = session.meta().behaviours[usize::from(*behaviour) - 1].name;
                format!("{} turns Byzantine ({name})", frame.nodes[node.index()].name)
            }
            _ if view.kind != StepKind::Fault && !view.whys.is_empty() => stops::sentence(view).plain(),
            _ => {
                // This title names a message as its arrow does. What follows a colon explains the kind of fault.
                let mut annotated = frame.clone();
                session.illustrate(&mut annotated);
                let title = annotated.annotations.step_title.unwrap_or_else(|| view.title.clone());
                title.plain().split(": ").next().unwrap_or_default().into()
            }
        });
    }
    sentences
}

/// Returns what an action waits for: the event of `step` if it has a reason, or else the step's time.
fn describe_wait(step: &StepView) -> String {
    let sentence = stops::sentence(step);
    let begins_with_node =
        matches!(&sentence.0[..], [Span::Text(text), Span::Node(..), ..] if text.is_empty());
    if begins_with_node && !stops::is_routine(step) {
        format!("Wait until {}", sentence.plain())
    } else {
        format!("Wait until the clock shows {}", step.at.short())
    }
}

fn describe_network(frame: &Frame) -> String {
    let is_cut = |from: &NodeFrame, to: &NodeFrame| {
        frame.cuts.iter().any(|cut| (cut.from, cut.to) == (from.id, to.id))
    };
    let mut sides: Vec<Vec<&NodeFrame>> = vec![];
    for node in &frame.nodes {
        match sides.iter_mut().find(|side| !is_cut(side[0], node)) {
            Some(side) => side.push(node),
            None => sides.push(vec![node]),
        }
    }
    let crossing_links: usize = sides.iter().map(|side| side.len() * (frame.nodes.len() - side.len())).sum();
    let has_inner_cut =
        sides.iter().any(|side| side.iter().any(|from| side.iter().any(|to| is_cut(from, to))));
    if frame.cuts.is_empty() {
        "All partitions heal".into()
    } else if has_inner_cut || crossing_links != frame.cuts.len() {
        "Several links are cut".into()
    } else {
        let names =
            |side: &Vec<&NodeFrame>| Vec::from_iter(side.iter().map(|node| node.name.as_str())).join(", ");
        format!("The network splits into {}", Vec::from_iter(sides.iter().map(names)).join(" | "))
    }
}
