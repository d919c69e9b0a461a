//! The smallest example protocol: two nodes send one ball back and forth. Read it before you write your own.
//!
//! n1 serves by sending `Ping` with the rally number. n2 answers with `Pong`, and n1 then serves the next rally. After a timeout n1
//! sends the same number again. It ignores returns with any other number, so no rally is counted twice. The twin *count every ball*
//! omits that check.

mod conditions;
mod figure;

use playground_engine::prelude::*;
use playground_engine::protocol::Past;
use playground_engine::view::{Arrangement, Epoch, Frame, StepSubject};

params! {
    /// The protocol and its parameters.
    pub struct PingPong;
    ms patience_us = 100 (1..=10_000), "patience", "Retransmission timeout", "How long the server waits for a return before it serves again.";
    twin counts_every_ball breaks "counted-once", "twin-count-every-ball", "Count every ball",
        "The server counts every return, including duplicates from earlier rallies.";
}

messages! { list MESSAGES;
    /// The messages. Each carries the rally number, counted from 1.
    pub enum Msg;
    /// A serve.
    Ping { rally: u64 }: A "PI" "Ping", "ball {rally}";
    /// A return.
    Pong { rally: u64 }: A reply "PO" "Pong", "ball {rally}";
}

/// A node's state, all of which is lost in a crash.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct State {
    /// The rally being played, from 1.
    pub rally: u64,
    /// Number of rallies completed. Only the server counts them.
    pub completed: u64,
}

/// Timers of this protocol.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum Timer {
    /// When the server has waited too long for a return.
    Patience,
}

rules! { list RULES;
    RETURNS = "return", Ordinary, (ball: u64),
        "{me} returns the ball",
        "{me} returns ball {ball}", "the playground's own game";
    SERVES = "serve", Ordinary, (ball: u64, rally: u64),
        "{me} counts the rally and serves again",
        "{me} counts the return of ball {ball} as a completed rally",
        ["ball {ball} = rally {rally}" / "ball {ball} ≠ rally {rally}; the node acts anyway"], "the playground's own game";
    IGNORES = "ignore", Ordinary, (ball: u64, rally: u64),
        "{me} ignores an old ball",
        "{me} ignores the return of ball {ball}",
        ["ball {ball} = rally {rally}" / "ball {ball} ≠ rally {rally}: an old ball"], "the playground's own game";
    SERVES_AGAIN = "serve-again", Ordinary, (ball: u64),
        "{me} times out and serves the same ball again",
        "{me} retransmits ball {ball}: no return arrived before the timeout", "the playground's own game";
}

const SERVER: NodeId = NodeId(0);
const OTHER: NodeId = NodeId(1);

impl PingPong {
    fn serve(&self, ctx: &mut Ctx<'_, Self>, state: &State) {
        ctx.send(OTHER, Msg::Ping { rally: state.rally });
        ctx.set_timer(Timer::Patience, self.patience_us, self.patience_us);
    }

    fn on_pong(&self, ctx: &mut Ctx<'_, Self>, state: &mut State, rally: u64) {
        let is_mine = rally == state.rally;
        let counts = is_mine || self.counts_every_ball;
        ctx.why(if counts { &SERVES } else { &IGNORES }, [is_mine], (rally, state.rally));
        if !counts {
            return;
        }
        state.completed += 1;
        state.rally = rally + 1;
        ctx.mark(MarkKind::Decided);
        self.serve(ctx, state);
    }
}

impl Protocol for PingPong {
    const META: Meta = Meta {
        group: "Examples",
        question: "How small can a protocol be?",
        without: "A minimal protocol: start here to write your own.",
        summary: "Two nodes send one ball back and forth: a minimal protocol with a timeout, retransmission and sequence numbers.",
        sources: &[Source { title: "The playground's own: the smallest example of a protocol", url: "" }],
        params: PingPong::PARAMS,
        messages: MESSAGES,
        rules: &[RULES],
        twins: PingPong::TWINS,
        roles: &["server", "receiver"],
        keywords: &["example", "template", "stop-and-wait", "retransmission", "sequence number"],
        ..Meta::new("ping-pong", "Ping-pong")
    };
    const SCENARIOS: &'static [Scenario] = SCENARIOS;
    const PROPERTIES: &'static [Property<Self>] = &[Property {
        id: "counted-once",
        text: "Each rally is counted once: the number of completed rallies is always less than the current rally number.",
        check: |_, (), nodes, _| match nodes.state(SERVER) {
            Some(server) if server.completed >= server.rally => Err(format!(
                "n1 counts {} completed, but is only in rally {}",
                server.completed, server.rally
            )),
            _ => Ok(()),
        },
    }];
    const VIEWS: Views<Self> = Views {
        figures: |_, past| vec![figure::figure(past)],
        figure_steps: |_| figure::STEPS,
        subject: Self::subject,
        annotate: Self::annotate,
        message_label: Self::message_label,
        ..Views::DEFAULT
    };
    const WORDS: Words<Self> = Words {
        situations: conditions::SITUATIONS,
        values: conditions::VALUES,
        role_reads: Reads::OwnNode,
        has_leader: false,
        unused_marks: &[MarkKind::Elected, MarkKind::NewTerm, MarkKind::Lost],
        ..Words::DEFAULT
    };

    type State = State;
    type Msg = Msg;
    type Timer = Timer;
    type Durable = ();
    type Ghost = ();

    fn open(params: &Params) -> Self {
        Self::read(params)
    }

    fn cast(&self) -> Cast {
        Cast::new([(Role::server("n"), 2)])
    }

    fn on_start(&self, ctx: &mut Ctx<'_, Self>, (): ()) -> State {
        let state = State { rally: 1, completed: 0 };
        if ctx.me() == SERVER {
            self.serve(ctx, &state);
        }
        state
    }

    fn durable(&self, _: &State) {}

    fn on_message(&self, ctx: &mut Ctx<'_, Self>, state: &mut State, from: NodeId, msg: Msg) {
        match msg {
            Msg::Ping { rally } => {
                state.rally = rally;
                ctx.why(&RETURNS, [], rally);
                ctx.send(from, Msg::Pong { rally });
            }
            Msg::Pong { rally } => self.on_pong(ctx, state, rally),
        }
    }

    fn on_timer(&self, ctx: &mut Ctx<'_, Self>, state: &mut State, Timer::Patience: Timer) {
        ctx.why(&SERVES_AGAIN, [], state.rally);
        self.serve(ctx, state);
    }

    fn on_operation(&self, _: &mut Ctx<'_, Self>, _: &mut State, _: &Operation) {}

    fn view(&self, nodes: &Nodes<Self>, id: NodeId, _: &Lens) -> NodeView {
        let view = NodeView::new(if id == SERVER { "server" } else { "receiver" });
        match *nodes.cell(id) {
            Cell::Up(State { rally, completed }) => view.headline("rally", rally).with(Panel::facts(
                "Count",
                Kept::Volatile,
                [Fact::new("rally", rally), Fact::new("completed", completed)],
            )),
            Cell::Down(()) => view,
        }
    }

    fn timer_label(&self, Timer::Patience: Timer) -> &'static str {
        "patience"
    }
}

impl PingPong {
    fn subject(&self, past: &Past<'_, Self>) -> StepSubject {
        let ball = past.reason.and_then(|why| why.value("ball"));
        let current = past.nodes.state(SERVER).map(|server| server.rally.into());
        ball.or(current).map(|ball| StepSubject::new("ball", ball)).unwrap_or_default()
    }

    fn annotate(&self, past: &Past<'_, Self>, frame: &mut Frame) {
        frame.annotations.arrangement = Arrangement::Line;
        for (id, state) in past.nodes.up() {
            let card = frame.card_mut(id);
            card.epoch = Some(Epoch::new(format!("rally {}", state.rally), None, false));
            card.value = if id == SERVER { format!("{} completed", state.completed) } else { String::new() };
        }
    }

    fn message_label(&self, msg: &Msg, _: &[Member]) -> Option<String> {
        Some(match msg {
            Msg::Ping { rally } => format!("ping {rally}"),
            Msg::Pong { rally } => format!("pong {rally}"),
        })
    }
}

scenarios! { list SCENARIOS;
    "rally" = "A rally", [], "The ball goes back and forth.", "run at most 500 ms";

    "two-balls" = "Two balls", [], "A ball is delayed, so the server times out and serves it again. When the duplicate returns, its old rally number gives it away.", "
        run at most 90 ms
        delay n1 -> n2 Ping by 120 ms
        open here
        run at most 400 ms
    ";

    "twin-count-every-ball" = "Faulty variant: count every ball", [("twin-count-every-ball", 1)],
        "A ball is delayed and served again. This server does not check rally numbers, so it counts the duplicate too.", "
        run at most 90 ms
        delay n1 -> n2 Ping by 120 ms
        open here
        until violation
    ";
}
