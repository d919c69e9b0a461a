//! Sentences that several formats share.

use crate::Format;
use crate::paint::Glyphs;
use playground_engine::id::NodeId;
use playground_engine::protocol::Meta;
use playground_engine::view::{AnomalyView, CutLink, Findings, Frame, Loss, PropertyView};
use playground_service::text::property_name;
use std::collections::BTreeMap;

/// Returns a sentence for each enabled twin, so that nobody takes its run for that of the real protocol.
pub(crate) fn twins(frame: &Frame) -> impl Iterator<Item = String> {
    frame.twins.iter().map(|title| format!("Faulty variant: {title}."))
}

/// Returns the step in which a property failed, and a description. That names a violated assumption, so that nobody blames the protocol.
pub(crate) fn violation(meta: &Meta, property: &PropertyView) -> Option<(u64, String)> {
    let failure = property.failure.as_ref()?;
    let mut text = format!(
        "The property {} fails at step {}: {}",
        property_name(meta, property.id),
        failure.step,
        failure.text
    );
    text.extend(property.caveat().map(|caveat| format!(". It is not guaranteed here: {caveat}")));
    Some((failure.step, text))
}

/// Describes the most recent anomaly in which data was lost or wrong, if any.
/// Uses its full text only if it occurred at `step`, because that text is in the present tense; otherwise gives only its kind.
pub(crate) fn anomaly(findings: &Findings, step: u64) -> Option<String> {
    let AnomalyView { spec, latest, .. } = findings.harms().max_by_key(|anomaly| anomaly.latest.step)?;
    let text = if latest.step == step { &latest.text } else { spec.title() };
    Some(format!("Anomaly at step {}: {text}.", latest.step))
}

/// Returns a note that describes a harmless anomaly still present in `frame`, and says why the protocol allows it.
pub(crate) fn note(findings: &Findings, frame: &Frame) -> Option<String> {
    findings.note(frame).map(|anomaly| format!("Note: {}. {}", anomaly.latest, anomaly.note))
}

/// Returns the warning about the characters that no font could draw, if there were any.
pub(crate) fn missing_glyphs(glyphs: &Glyphs, consequence: &str) -> Option<String> {
    const LISTED_MAX: usize = 12;
    let missing = glyphs.missing();
    let missing = String::from_iter(
        missing.iter().take(LISTED_MAX).chain((missing.len() > LISTED_MAX).then_some(&'…')),
    );
    (!missing.is_empty()).then(|| format!("the font lacks “{missing}”, so {consequence}"))
}

/// Returns what happens in a format to the characters that the font lacks, as a clause.
pub(crate) const fn without_glyphs(format: Format) -> &'static str {
    match format {
        Format::Svg | Format::Html => "text with those characters depends on the viewer's fonts",
        _ => "those characters are drawn as boxes; an SVG keeps them",
    }
}

/// Returns what became of a lost message.
pub(crate) const fn loss(how: Loss) -> &'static str {
    match how {
        Loss::Chance => "lost in transit",
        Loss::Cut => "lost on a cut link",
        Loss::Down => "lost: the receiver is down",
        Loss::Hand => "dropped on purpose",
    }
}

/// Returns a sentence for each group of cut links: `Messages between n1, n2 and n3 are lost`.
pub(crate) fn cuts(frame: &Frame) -> Vec<String> {
    let mut receivers: BTreeMap<(bool, NodeId), Vec<NodeId>> = BTreeMap::new();
    for CutLink { from, to, holds } in frame.cuts.iter() {
        receivers.entry((*holds, *from)).or_default().push(*to);
    }
    let mut senders: BTreeMap<(bool, Vec<NodeId>), Vec<NodeId>> = BTreeMap::new();
    for ((holds, from), mut to) in receivers {
        to.sort_unstable();
        senders.entry((holds, to)).or_default().push(from);
    }
    let names = |nodes: &[NodeId]| {
        nodes.iter().map(|node| frame.nodes[node.index()].name.as_str()).collect::<Vec<_>>().join(", ")
    };
    let sentences = senders.iter().filter_map(|((holds, to), from)| {
        let fate = if *holds { "held" } else { "lost" };
        if senders.get(&(*holds, from.clone())) == Some(to) {
            (from < to).then(|| format!("Messages between {} and {} are {fate}", names(from), names(to)))
        } else {
            Some(format!("Messages from {} to {} are {fate}", names(from), names(to)))
        }
    });
    sentences.collect()
}
