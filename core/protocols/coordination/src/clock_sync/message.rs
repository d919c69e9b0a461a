//! The messages.

use playground_engine::messages;
use playground_engine::time::LocalTime;
use playground_engine::toolkit::time_exchange::Offset;

messages! { list MESSAGES;
    /// The messages: timestamps, each by the clock of the node that wrote it.
    #[derive(Copy)]
    pub enum Msg;
    /// A request for the receiver's time. `t1` is the time at which the request was sent.
    Request { t1: LocalTime }: A "ASK" "request", "T1 = {t1}";
    /// The reply: `t1` is copied from the request, `t2` is when the request arrived, and `t3` is when the reply was sent.
    Reply { t1: LocalTime, t2: LocalTime, t3: LocalTime }: A reply "TIME" "reply", "T1 = {t1}, T2 = {t2}, T3 = {t3}";
    /// Berkeley master to slave: the amount by which the slave must correct its clock. `t1` identifies the master's last request,
    /// so that a duplicate adjustment is applied only once.
    Adjust { by: Offset, t1: LocalTime }: B "ADJ" "adjust", "by {by}";
}
