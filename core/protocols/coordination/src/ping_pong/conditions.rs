//! What conditions can say about ping-pong.

use super::{IGNORES, PingPong, SERVES, SERVES_AGAIN};
use playground_engine::prelude::*;

/// The labelled values that a node can show.
pub(super) const VALUES: &[ValueSpec] =
    &[ValueSpec::fact("rally", "{number}"), ValueSpec::fact("completed", "{number}")];

/// The situations that a condition can name.
pub(super) const SITUATIONS: &[Situation<PingPong>] = &[
    Situation::rule(
        &[
            "a ball is served again",
            "a ball is retransmitted",
            "retransmission",
            "a message is retransmitted",
            "the server times out",
        ],
        "The server’s timeout fires, and it sends the same ball again.",
        |why| why.is(&SERVES_AGAIN),
    ),
    Situation::rule(
        &[
            "an old ball is ignored",
            "a duplicate is ignored",
            "a duplicate is detected",
            "a stale reply is ignored",
        ],
        "The server ignores a return whose number is not that of the current rally.",
        |why| why.is(&IGNORES),
    ),
    Situation::rule(
        &[
            "an old ball is counted",
            "a duplicate is counted",
            "a duplicate is accepted",
            "a stale reply is accepted",
        ],
        "The server counts a return whose number is not that of the current rally.",
        |why| why.is(&SERVES) && !why.held(0),
    ),
];
