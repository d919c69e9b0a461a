//! The classes of message kinds.

use playground_core::protocol::Meta;

/// Returns the classes of a message kind: its hue, and filled for a request or hollow for a reply.
pub fn message_class(meta: &Meta, kind: u8) -> &'static str {
    const CLASSES: [[&str; 2]; 5] = [
        ["tone-a is-request", "tone-a is-reply"],
        ["tone-b is-request", "tone-b is-reply"],
        ["tone-c is-request", "tone-c is-reply"],
        ["tone-d is-request", "tone-d is-reply"],
        ["tone-e is-request", "tone-e is-reply"],
    ];
    let kind = meta.messages.get(usize::from(kind));
    kind.map_or(CLASSES[4][0], |kind| CLASSES[kind.tone as usize][usize::from(kind.reply)])
}
