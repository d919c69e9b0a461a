//! The cards and labels of a program's topology: the [`defaults`], overridden by the results of the program's `show`.

mod defaults;
mod own;
mod phases;

pub(crate) use own::read_subject;
pub(crate) use phases::phase_tracks;

use crate::definition::show::{ArrangementKind, PlaceKind};
use crate::protocol::Interpreted;
use crate::state::Msg;
use playground_engine::prelude::*;
use playground_engine::protocol::Past;
use playground_engine::view::{Arrangement, Frame, MessageLook, StepSubject, TopologyPlace};

/// Maximum number of characters in a message label, or in one line of a node's `NodeCard`.
const LINE_CHARS_MAX: usize = 20;

pub(crate) fn subject(protocol: &Interpreted, past: &Past<'_, Interpreted>) -> StepSubject {
    own::topology(protocol, past, &Frame::default()).unwrap_or_default().annotations.subject
}

pub(crate) fn annotate(protocol: &Interpreted, past: &Past<'_, Interpreted>, frame: &mut Frame) {
    let definition = protocol.program.definition;
    frame.annotations.arrangement = match (definition.show.arrangement, &definition.nodes[..]) {
        (Some(ArrangementKind::Line), _) => Arrangement::Line,
        (Some(ArrangementKind::Hub), _) | (None, [(_, 1), _]) => Arrangement::Above(NodeId(0)),
        _ => Arrangement::Ring,
    };
    frame.annotations.topology_place = match definition.show.place {
        None => TopologyPlace::Auto,
        Some(PlaceKind::Beside) => TopologyPlace::Beside,
        Some(PlaceKind::Narrow) => TopologyPlace::Narrow,
        Some(PlaceKind::Above) => TopologyPlace::Above,
    };
    for (id, _) in past.nodes.iter().filter(|(id, _)| protocol.service(*id).is_none()) {
        defaults::complete_card(protocol, past, id, frame.card_mut(id));
    }
    if definition.show.topology.is_some()
        && let Ok(own) = own::topology(protocol, past, frame)
    {
        *frame = own;
    }
    for (id, _) in past.nodes.up().filter(|(_, state)| state.error.is_some()) {
        frame.card_mut(id).value = "stopped by an error".into();
    }
}

pub(crate) fn label(protocol: &Interpreted, msg: &Msg) -> String {
    let kind = protocol.program.entry.meta.messages[usize::from(msg.kind)].name;
    own::label(protocol, msg).unwrap_or_default().text.unwrap_or_else(|| defaults::label(kind, &msg.json))
}

pub(crate) fn look(protocol: &Interpreted, msg: &Msg) -> Option<MessageLook> {
    own::label(protocol, msg).ok()?.look
}

/// Validates the results of the program's `show.topology` and `show.label` at the current step.
/// Drawing ignores such errors and falls back to the defaults.
pub(crate) fn check(protocol: &Interpreted, past: &Past<'_, Interpreted>) -> Result<(), String> {
    own::topology(protocol, past, &Frame::default())?;
    let sent = past.messages.iter().filter(|own| own.sent_step == past.step).map(|own| &own.msg);
    let ended = past.steps.last().and_then(|step| step.message.as_ref()).map(|(.., msg)| msg);
    sent.chain(ended).try_for_each(|msg| own::label(protocol, msg).map(drop))
}

fn fits(text: &str) -> bool {
    text.chars().count() <= LINE_CHARS_MAX
}

fn shortened(text: String) -> String {
    if fits(&text) { text } else { format!("{text:.0$}…", LINE_CHARS_MAX - 1) }
}
