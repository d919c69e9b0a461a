//! A server that handles queued requests one at a time. It can temporarily become slow or answer with errors.
//!
//! The server does not notice when a client times out, so it still does the work. Once the queueing delay exceeds the clients'
//! timeout, the queue is full of requests that nobody waits for (Bronson et al. 2021). With load shedding, the server drops
//! requests that have waited too long before it starts on them.

mod figure;
mod situations;

use super::delay_range::round_trip_min_us;
use super::describe::at_servers;
use super::load::{TICK_US, Tally, Turn};
use crate::base::choice::Choice;
use crate::base::id::NodeId;
use crate::base::operation::{Operation, Outcome};
use crate::base::quantity::{Milli, Unit};
use crate::base::time::{LocalTime, MS, S, Time};
use crate::protocol::{Ctx, Gauge, Protocol};
use crate::run::advice::Advice;
use crate::spec::operation::{ArgSpec, OperationSpec};
use crate::view::{Fact, Kept, MarkKind, NodeView, Panel, Rank};
use crate::{messages, rules, timers, words};
pub use figure::{load_figure, queue_figure};
pub use situations::{full_queue, is_storm, recovery, retry_storm};
use std::collections::VecDeque;
use std::time::Duration;

words! {
    /// The health of a server.
    pub enum Trouble { Well = "well", Slow = "slow", Broken = "broken" }
}

words! {
    /// The mechanism that clients use against overload.
    pub enum Defence { Nothing = "no defence", Budget = "a retry budget", Breaker = "a circuit breaker" }
}

words! {
    /// Why an attempt failed.
    pub enum Cause { Silence = "no answer in time", Early = "no answer yet", Error = "an error", Full = "a queue-full rejection" }
}

messages! { list MESSAGES;
    /// The messages. `number` identifies a client's request, and `attempt` counts how often it has been sent.
    #[derive(Copy)]
    pub enum Msg;
    /// A client's request.
    Request { number: u32, attempt: u32 }: A "REQ" "request", "{number}, attempt {attempt}";
    /// The request succeeded.
    Answer { number: u32, attempt: u32 }: A reply "OK" "answer", "to {number}, attempt {attempt}";
    /// The server is broken.
    Error { number: u32, attempt: u32 }: B reply "ERR" "error", "to {number}, attempt {attempt}";
    /// The queue is full.
    Full { number: u32, attempt: u32 }: B reply "FULL" "turned away", "{number}, attempt {attempt}";
    /// Tells a client which defence to use from now on.
    Advice { defence: Defence }: C "USE" "advice", "use {defence}";
}

impl Msg {
    /// Returns a reply's request number and attempt, with the cause if the attempt failed. Returns `None` for other messages.
    pub const fn ends(self) -> Option<([u32; 2], Option<Cause>)> {
        match self {
            Self::Answer { number, attempt } => Some(([number, attempt], None)),
            Self::Error { number, attempt } => Some(([number, attempt], Some(Cause::Error))),
            Self::Full { number, attempt } => Some(([number, attempt], Some(Cause::Full))),
            Self::Request { .. } | Self::Advice { .. } => None,
        }
    }
}

timers! { ServerTimer;
    /// When the request at the head of the queue is done.
    Work = "work";
    /// When the server recovers.
    Better = "recovery";
    /// When the server samples its load.
    Tick = "measure load";
}

/// A protocol whose first node is a [`BusyServer`], and whose other nodes are its clients.
pub trait Busy: Protocol<Msg = Msg, Timer: From<ServerTimer>> {
    /// Returns the server's state, or `None` for a client.
    fn server(state: &Self::State) -> Option<&BusyServer>;

    /// Whether the start and the end of an overload are marked on the timeline.
    const MARKS_STORMS: bool = true;
}

/// The capacity of a server, and its clients' timeout.
#[derive(Debug, Clone, Copy)]
pub struct Capacity {
    /// Service time of a request, in microseconds.
    pub work_us: u64,
    /// Factor by which the service time grows while the server is slow.
    pub slow_by: u64,
    /// Maximum queue length.
    pub line_max: usize,
    /// How long a client waits for an answer, in microseconds.
    pub patience_us: u64,
}

impl Capacity {
    /// Returns the service time at the given health, in microseconds.
    const fn service_us(&self, trouble: Trouble) -> u64 {
        self.work_us * if matches!(trouble, Trouble::Slow) { self.slow_by } else { 1 }
    }
}

/// A queued request.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub struct Job {
    /// The client that sent it.
    pub client: NodeId,
    /// The client's number for the request.
    pub number: u32,
    /// The number of the attempt.
    pub attempt: u32,
    /// Arrival time, by the server's clock.
    pub came: LocalTime,
}

impl Job {
    const fn age_us(&self, now: LocalTime) -> u64 {
        now.0.saturating_sub(self.came.0)
    }
}

/// The server's state, all of which is lost in a crash.
#[derive(Debug, Clone, Hash)]
pub struct BusyServer {
    /// The server's health.
    pub trouble: Trouble,
    /// Whether the server drops requests that have waited too long.
    pub sheds: bool,
    /// The request queue. The first request is in service.
    pub line: VecDeque<Job>,
    /// Load statistics.
    pub tally: Tally,
}

const SECONDS: ArgSpec = ArgSpec::number("seconds", 10, 1);

/// The operation that slows the server down. A protocol must list one client operation first, then `SLOW`, [`BREAK`], [`SHED`] and
/// [`advise`], in this order.
pub const SLOW: OperationSpec = at_servers("slow", "Slow down, seconds:", &[SECONDS]);
/// The operation that makes the server answer with errors. See [`SLOW`] for its order.
pub const BREAK: OperationSpec = at_servers("fail", "Return errors, seconds:", &[SECONDS]);
/// The operation that toggles load shedding. See [`SLOW`] for its order.
pub const SHED: OperationSpec = at_servers("shed", "Toggle load shedding", &[]).setting();
/// Returns the operation that tells clients to use a [`Defence`]. See [`SLOW`] for its order.
pub const fn advise(defence: &'static [ArgSpec]) -> OperationSpec {
    at_servers("advise", "Clients use", defence).setting()
}

/// Warns that the clients' timeout is no longer than the service time plus the shortest round trip.
pub const TOO_IMPATIENT: Advice = Advice {
    param: "patience-ms",
    is_so: |setting| {
        setting.get("work-ms") * MS + round_trip_min_us(setting) >= setting.get("patience-ms") * MS
    },
    text: "Even a healthy server needs this long to answer, so every attempt times out.",
};

/// Warns that open-loop clients together send requests at least as fast as the server can answer them.
pub const TOO_MUCH_WORK: Advice = Advice {
    param: "work-ms",
    is_so: |setting| {
        let think_ms = setting.get("think-ms");
        think_ms > 0 && setting.get("n") * setting.get("work-ms") >= think_ms
    },
    text: "Requests arrive at least as fast as the server can answer them, so its queue stays long unless some are held back or shed.",
};

rules! { list RULES;
    SLOWS = "slows", TurningPoint, (by: u64, time: Duration),
        "{me} becomes slow", "{me} takes {by} times as long for each request, for {time}", [], "Bronson et al. 2021";
    BREAKS = "breaks", TurningPoint, (time: Duration),
        "{me} starts failing requests", "{me} answers every new request with an error, for {time}", [], "Nygard 2007 §5.2";
    RECOVERS = "recovers", TurningPoint, (waiting: usize),
        "{me} is healthy again", "{me} is back to normal, with {waiting:request} in its queue", [], "Bronson et al. 2021";
    IN_VAIN = "in-vain", TurningPoint, (asked: u32, waiting: usize),
        "{me} runs at full speed, but every answer comes too late",
        "{me} gets {asked:request} a second and answers none in time: its queue holds {waiting}, and requests time out before they are answered",
        [], "Bronson et al. 2021";
    IN_TIME = "in-time", TurningPoint, (asked: u32, in_time: u32),
        "{me} answers in time again", "{me} gets {asked:request} a second, and answers {in_time} in time", [], "Bronson et al. 2021";
    ADVISES = "advises", TurningPoint, (defence: Defence, asked: u32),
        "{me} tells its clients to use {defence}",
        "{me} gets {asked:request} a second, and tells its clients to use {defence}", [], "Brooker 2022";
    BEGINS_TO_SHED = "begins-to-shed", TurningPoint, (),
        "{me} starts shedding load",
        "{me} will drop requests that have waited for half the timeout, instead of working on them", [], "Bronson et al. 2021";
    STOPS_SHEDDING = "stops-shedding", TurningPoint, (),
        "{me} stops shedding load", "{me} will serve every queued request, however long it has waited", [], "Bronson et al. 2021";
    SHEDS = "sheds", Background, (count: usize),
        "{me} sheds old requests", "{me} drops {count:request} after a wait of at least half the timeout", [], "Bronson et al. 2021";
    QUEUES = "queues", Background, (client: NodeId, before: usize),
        "{me} queues a request from {client}", "{me} queues a request from {client}, behind {before:other}", [], "a choice of this simulation";
    TURNS_AWAY = "turns-away", Background, (client: NodeId, before: usize),
        "{me} rejects a request: its queue is full", "{me} rejects a request from {client}",
        ["the queue has room" / "the queue is full, with {before:request}"], "a choice of this simulation";
    ANSWERS_ERROR = "answers-error", Background, (client: NodeId),
        "{me} returns an error to {client}", "{me} is failing, so it returns an error to {client} without queueing the request", [], "Nygard 2007 §5.2";
    COUNTS = "counts", Background, (asked: u32, in_time: u32),
        "{me} measures its load", "{me} received {asked:request} in the last second, and gave {in_time:answer} in time", [], "a choice of this simulation";
}

impl BusyServer {
    /// Starts a server with an empty queue.
    pub fn start<P: Busy>(ctx: &mut Ctx<'_, P>) -> Self {
        ctx.set_timer(ServerTimer::Tick.into(), TICK_US, TICK_US);
        let mut tally = Tally::default();
        tally.ticked_at = ctx.clock();
        Self { trouble: Trouble::Well, sheds: false, line: VecDeque::new(), tally }
    }

    fn set_health(&mut self, trouble: Trouble, now: LocalTime) {
        self.trouble = trouble;
        self.tally.change_health(trouble, now);
    }

    /// Queues a request, or rejects it if the server is broken or the queue is full.
    pub fn on_request<P: Busy>(
        &mut self,
        ctx: &mut Ctx<'_, P>,
        can: &Capacity,
        client: NodeId,
        [number, attempt]: [u32; 2],
    ) {
        let before = self.line.len();
        self.tally.asked();
        if self.trouble == Trouble::Broken {
            ctx.why(&ANSWERS_ERROR, [], client);
            ctx.send(client, Msg::Error { number, attempt });
        } else if before >= can.line_max {
            ctx.why(&TURNS_AWAY, [false], (client, before));
            ctx.send(client, Msg::Full { number, attempt });
        } else {
            ctx.why(&QUEUES, [], (client, before));
            self.line.push_back(Job { client, number, attempt, came: ctx.clock() });
            if before == 0 {
                self.begin(ctx, can);
            }
        }
    }

    /// Handles a timer, and returns the job that it completes, if any. The caller must answer that job and then call
    /// [`Self::begin`].
    pub fn on_timer<P: Busy>(
        &mut self,
        ctx: &mut Ctx<'_, P>,
        can: &Capacity,
        timer: ServerTimer,
    ) -> Option<Job> {
        let job = match timer {
            ServerTimer::Work => self.line.pop_front()?,
            ServerTimer::Better => return self.recover(ctx, can),
            ServerTimer::Tick => return self.count(ctx),
        };
        if job.age_us(ctx.clock()) < can.patience_us {
            self.tally.in_time();
        }
        self.tally.finish(job);
        Some(job)
    }

    /// Sheds old requests if shedding is on, then starts work on the head of the queue.
    pub fn begin<P: Busy>(&mut self, ctx: &mut Ctx<'_, P>, can: &Capacity) {
        let (now, before) = (ctx.clock(), self.line.len());
        if self.sheds {
            // The other half of the timeout is left for the service time and the network.
            self.line.retain(|job| job.age_us(now) < can.patience_us / 2);
        }
        if self.line.len() < before {
            ctx.why(&SHEDS, [], before - self.line.len());
        }
        if self.line.is_empty() {
            return ctx.cancel_timer(ServerTimer::Work.into());
        }
        let service_us = can.service_us(self.trouble);
        ctx.set_timer(ServerTimer::Work.into(), service_us, service_us);
    }

    /// Makes the server healthy, and restarts the request in service at normal speed.
    fn recover<P: Busy>(&mut self, ctx: &mut Ctx<'_, P>, can: &Capacity) -> Option<Job> {
        ctx.cancel_timer(ServerTimer::Better.into());
        self.set_health(Trouble::Well, ctx.clock());
        ctx.why(&RECOVERS, [], self.line.len());
        ctx.mark(MarkKind::NewTerm);
        self.begin(ctx, can);
        None
    }

    /// Samples the load, and reports the start or end of an overload.
    fn count<P: Busy>(&mut self, ctx: &mut Ctx<'_, P>) -> Option<Job> {
        ctx.set_timer(ServerTimer::Tick.into(), TICK_US, TICK_US);
        self.tally.ticked_at = ctx.clock();
        let turn = self.tally.tick(self.trouble);
        let [asked, in_time] = self.tally.per_second();
        let kind = match turn {
            Some(Turn::InVain) => {
                ctx.why(&IN_VAIN, [], (asked, self.line.len()));
                MarkKind::Lost
            }
            Some(Turn::InTime) => {
                ctx.why(&IN_TIME, [], (asked, in_time));
                MarkKind::Decided
            }
            None => {
                ctx.why(&COUNTS, [], (asked, in_time));
                return None;
            }
        };
        if P::MARKS_STORMS {
            ctx.mark(kind);
        }
        None
    }

    /// Handles [`SLOW`], [`BREAK`], [`SHED`] and [`advise`].
    pub fn on_operation<P: Busy>(&mut self, ctx: &mut Ctx<'_, P>, can: &Capacity, operation: &Operation) {
        let arg = operation.args.first().copied().unwrap_or(0);
        match operation.operation {
            1 | 2 if arg == 0 => _ = self.recover(ctx, can),
            1 => {
                self.set_health(Trouble::Slow, ctx.clock());
                ctx.why(&SLOWS, [], (can.slow_by, Duration::from_secs(arg)));
                ctx.set_timer(ServerTimer::Better.into(), arg * S, arg * S);
            }
            2 => {
                self.set_health(Trouble::Broken, ctx.clock());
                ctx.why(&BREAKS, [], Duration::from_secs(arg));
                ctx.set_timer(ServerTimer::Better.into(), arg * S, arg * S);
            }
            3 => {
                self.sheds = !self.sheds;
                self.tally
                    .changes
                    .push((if self.sheds { "load shedding on" } else { "load shedding off" }, 0));
                ctx.why(if self.sheds { &BEGINS_TO_SHED } else { &STOPS_SHEDDING }, [], ());
            }
            _ => {
                let defence = Defence::at(arg);
                let change = match defence {
                    Defence::Nothing => "defences off",
                    Defence::Budget => "retry budget on",
                    Defence::Breaker => "breakers on",
                };
                self.tally.changes.push((change, 0));
                ctx.why(&ADVISES, [], (defence, self.tally.per_second()[0]));
                (1..ctx.node_count())
                    .for_each(|client| ctx.send(NodeId::at(client), Msg::Advice { defence }));
            }
        }
        ctx.returned(operation.id, Outcome::Ok(vec![]));
    }

    /// Returns the server's view. `is_awaited` tells whether a job's client still waits, which the server itself cannot know.
    pub fn view(&self, can: &Capacity, is_awaited: impl Fn(&Job) -> bool) -> NodeView {
        let role = match self.trouble {
            Trouble::Well => "server",
            Trouble::Slow => "slow server",
            Trouble::Broken => "broken server",
        };
        let (waiting, awaited) = (self.line.len(), self.line.iter().filter(|job| is_awaited(job)).count());
        let service_us = can.service_us(self.trouble);
        let row = |job: &Job| (job.client, job.number, job.attempt, is_awaited(job));
        let facts = [
            Fact::new("service time", Time(service_us)),
            Fact::new("queue capacity", can.line_max),
            Fact::new("sheds load", self.sheds),
        ];
        let mut view = NodeView::new(role).headline("queued", waiting);
        if self.trouble != Trouble::Well {
            view = view.ranked(Rank::Tries);
        }
        if 2 * awaited < waiting {
            let truth = (waiting - awaited, " of them are abandoned");
            view = view.believes((waiting, " requests need an answer"), truth);
        }
        let columns = ["client", "request", "attempt", "client waiting"];
        view.with(Panel::table(
            "Head of the queue",
            Kept::Volatile,
            columns,
            self.line.iter().take(8).map(row),
        ))
        .with(Panel::facts("Work", Kept::Volatile, facts))
    }

    fn chart(&self, can: &Capacity) -> Panel {
        self.tally.panel(&|trouble| Milli(1_000 * S / can.service_us(trouble)))
    }
}

/// Returns a chart of recent load and capacity, for `Views::overview`. Both are zero for a crashed server.
pub fn load_chart<P: Busy>(state: Option<&P::State>, can: &Capacity) -> Panel {
    match state.and_then(P::server) {
        Some(server) => server.chart(can),
        None => Tally::default().panel(&|_| Milli(0)),
    }
}

/// Returns the gauges of the server's load, for `Views::gauges`.
pub const fn gauges<P: Busy>() -> [Gauge<P>; 3] {
    [
        Gauge {
            id: "load",
            title: "Load (requests per second)",
            unit: Unit::Count,
            value: |_, nodes, id| {
                Some(Milli::whole(P::server(nodes.state(id)?)?.tally.per_second()[0].into()))
            },
        },
        Gauge {
            id: "in-time",
            title: "Goodput (answers in time per second)",
            unit: Unit::Count,
            value: |_, nodes, id| {
                Some(Milli::whole(P::server(nodes.state(id)?)?.tally.per_second()[1].into()))
            },
        },
        Gauge {
            id: "line",
            title: "Queue length",
            unit: Unit::Count,
            value: |_, nodes, id| Some(Milli::whole(P::server(nodes.state(id)?)?.line.len() as u64)),
        },
    ]
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_chart_shows_past_drops_in_capacity() {
        let can = Capacity { work_us: 30 * MS, slow_by: 10, line_max: 20, patience_us: 300 * MS };
        let mut server = BusyServer {
            trouble: Trouble::Well,
            sheds: false,
            line: VecDeque::new(),
            tally: Tally::default(),
        };
        server.tally.tick(Trouble::Slow);
        server.tally.tick(Trouble::Well);
        let Panel::Series(series) = server.chart(&can) else { panic!("no curves") };
        assert!(matches!(series.curves[2].points[..], [.., (_, 33_333), (_, 3_333), (0, 33_333)]));
    }
}
