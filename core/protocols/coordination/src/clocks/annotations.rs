//! What the topology says about the processes and their messages.

use super::Clocks;
use super::message::Msg;
use super::state::{Process, Word};
use playground_engine::prelude::*;
use playground_engine::protocol::Past;
use playground_engine::toolkit::pictures::fitting;
use playground_engine::view::{Epoch, Frame};

pub(super) fn annotate(protocol: &Clocks, past: &Past<'_, Clocks>, frame: &mut Frame) {
    for (id, Cell::Up(Process { disk, .. }) | Cell::Down(disk)) in past.nodes.iter() {
        let card = frame.card_mut(id);
        card.epoch = Some(Epoch::new(format!("Lamport {}", disk.lamport), None, false));
        card.value = match past.nodes.state(id).map_or(&[][..], |process| &process.kept_back) {
            [] => {
                let vector = protocol.counts(&disk.vector);
                fitting(format!("vector {vector}")).or(fitting(vector)).unwrap_or_default()
            }
            [post] => format!("buffers “{}”", Word::WORDS[post.word as usize]),
            posts => format!("buffers {} posts", posts.len()),
        };
    }
}

pub(super) fn label(protocol: &Clocks, msg: &Msg) -> String {
    match msg {
        Msg::Tell { vector, .. } => {
            fitting(format!("message {}", protocol.counts(vector))).unwrap_or_else(|| "message".into())
        }
        Msg::Post { word, .. } => format!("post “{}”", Word::WORDS[*word as usize]),
    }
}
