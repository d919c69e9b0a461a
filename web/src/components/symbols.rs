//! Shapes and classes that the stage shares with the diagrams, the measures and the help.

use playground_core::protocol::Meta;

/// The path of a flag over a log.
pub const PENNANT: &str = "M4 8V-7L-6-2.5L4 2";
/// The path of an answer in a quorum ring.
pub const BAR: &str = "M-7-4H7V4H-7Z";
/// The path of a log entry.
pub const CELL: &str = "M-6-6H6V6H-6Z";
/// The path of a log entry that no client asked for.
pub const ROUND: &str = "M-6 0A6 6 0 1 0 6 0A6 6 0 1 0-6 0";

/// Half the height of the capsule that shows a message, in pixels.
pub const CAPSULE_HALF_HEIGHT: f64 = 12.0;

/// Returns half the width of the capsule that shows this message code, in pixels.
pub fn capsule_half_width(code: &str) -> f64 {
    CAPSULE_HALF_HEIGHT.max(6.5 + code.chars().count() as f64 * 4.8)
}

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
