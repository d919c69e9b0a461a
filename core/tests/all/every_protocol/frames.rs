//! What holds for every frame. `place` names the frame in a failure.

use playground_core::protocol::Meta;
use playground_core::view::{Answer, Frame, QuorumView, Status, Threshold};
use std::collections::BTreeSet;

pub(super) fn is_bounded_and_consistent(meta: &Meta, frame: &Frame, place: &str) {
    assert_eq!(frame.last.as_ref().map_or(0, |last| last.step), frame.step, "{place}: the last step");
    messages_are_possible(meta, frame, place);
    sentences_are_complete(meta, frame, place);
    for node in &frame.nodes {
        assert!(!node.view.role.is_empty(), "{place}: {} has no role", node.name);
        assert!(node.view.panels.len() <= 12, "{place}: {} has too many panels", node.name);
        if let Some(quorum) = &node.view.quorum {
            quorum_is_possible(quorum, frame, place);
        }
    }
}

fn messages_are_possible(meta: &Meta, frame: &Frame, place: &str) {
    for flight in &frame.flights {
        assert!(usize::from(flight.kind) < meta.messages.len(), "{place}: a kind without a name");
        assert!(
            flight.sent_at <= frame.now && flight.sent_step <= frame.step,
            "{place}: a message from the future"
        );
        assert!(flight.from.index() < frame.nodes.len() && flight.to.index() < frame.nodes.len(), "{place}");
    }
}

fn quorum_is_possible(quorum: &QuorumView, frame: &Frame, place: &str) {
    let voters = quorum.notches.len();
    let names: BTreeSet<_> = quorum.notches.iter().map(|notch| notch.node).collect();
    assert_eq!(names.len(), voters, "{place}: a voter is listed twice");
    let is_possible = match quorum.threshold {
        Threshold::Of(needed) => needed <= voters.max(1),
        Threshold::Joint(halves) => halves.iter().all(|half| half.needed <= half.of && half.of <= voters),
    };
    assert!(is_possible, "{place}: an impossible threshold");
    if quorum.notches.iter().any(|notch| notch.answer == Answer::Unreachable) {
        let has_crash = frame.nodes.iter().any(|node| node.status == Status::Crashed);
        assert!(has_crash || !frame.cuts.is_empty(), "{place}: unreachable without a fault");
    }
}

fn sentences_are_complete(meta: &Meta, frame: &Frame, place: &str) {
    // A program's sentences quote JSON.
    let holes: &[&str] = if meta.is_program() { &["{me}"] } else { &["{", "}"] };
    for why in frame.last.iter().flat_map(|last| &last.whys) {
        let sentence = why.sentence.plain();
        assert!(!holes.iter().any(|hole| sentence.contains(hole)), "{place}: a hole in “{sentence}”");
        assert!(!why.section.is_empty(), "{place}: rule {} names no section", why.rule);
    }
}
