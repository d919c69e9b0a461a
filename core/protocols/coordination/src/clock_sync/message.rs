//! The messages.

use playground_engine::messages;
use playground_engine::time::LocalTime;
use playground_engine::toolkit::time_exchange::Offset;

messages! { list MESSAGES;
    /// The messages: timestamps, each by the clock of the node that wrote it.
    #[derive(Copy)]
    pub enum Msg;
    /// What time is it? With the time at which it leaves.
    Request { t1: LocalTime }: A "ASK" "request", "T1 = {t1}";
    /// The answer: T1 as it came, when the request came, and when this leaves.
    Reply { t1: LocalTime, t2: LocalTime, t3: LocalTime }: A reply "TIME" "reply", "T1 = {t1}, T2 = {t2}, T3 = {t3}";
    /// Berkeley's master to a slave: correct your clock by so much. `t1` is that of the request which found that out, so that
    /// an adjustment that comes twice is done once.
    Adjust { by: Offset, t1: LocalTime }: B "ADJ" "adjust", "by {by}";
}
