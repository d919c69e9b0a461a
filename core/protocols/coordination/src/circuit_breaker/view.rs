//! The views of the clients and the server.

use super::breaker::Phase;
use super::client::{BUDGET_PER_CENT, Client};
use super::properties::client;
use super::{CircuitBreaker, Part, SERVER};
use playground_engine::id::NodeId;
use playground_engine::protocol::{Cell, Nodes};
use playground_engine::time::Time;
use playground_engine::toolkit::busy_server::{Job, Trouble};
use playground_engine::value::or;
use playground_engine::view::{Fact, Kept, Lens, NodeView, Panel, PhaseTrack, Rank};

const PHASES: &[&str] = &["closed", "open", "half-open"];

/// Returns the index of a state in [`PHASES`].
pub(super) const fn position(phase: Phase) -> usize {
    match phase {
        Phase::Closed => 0,
        Phase::Open => 1,
        Phase::HalfOpen { .. } => 2,
    }
}

/// The phase of each breaker in use.
pub(super) fn phase_tracks(nodes: &Nodes<CircuitBreaker>) -> Vec<PhaseTrack> {
    let track = |at: usize| {
        let id = NodeId::at(at);
        let client = client(nodes, id).filter(|client| client.has_breaker)?;
        let title = format!("breaker of {}", nodes.say(id));
        Some(PhaseTrack::new(title, PHASES, Some(position(client.breaker.phase))))
    };
    (1..nodes.len()).filter_map(track).collect()
}

/// Returns whether the client of a queued request still waits for the answer to it.
pub(super) fn is_awaited(nodes: &Nodes<CircuitBreaker>, job: &Job) -> bool {
    let calls = client(nodes, job.client).map_or(&[][..], |client| &client.open);
    calls.iter().any(|call| call.number == job.number && call.attempt == job.attempt)
}

impl CircuitBreaker {
    pub(super) fn view_of(&self, nodes: &Nodes<Self>, id: NodeId, lens: &Lens) -> NodeView {
        match nodes.cell(id) {
            Cell::Up(Part::Client(client)) => self.client_view(nodes, client, lens),
            Cell::Up(Part::Server(server)) => server.view(&self.capacity(), |job| is_awaited(nodes, job)),
            Cell::Down(_) => NodeView::new(if id == SERVER { "server" } else { "client" }),
        }
    }

    fn client_view(&self, nodes: &Nodes<Self>, c: &Client, lens: &Lens) -> NodeView {
        let phase = c.breaker.phase;
        let role = if c.has_breaker { PHASES[position(phase)] } else { "no breaker" };
        let mut view = NodeView::new(role).headline("answered", c.answered);
        if phase != Phase::Closed {
            view = view.ranked(Rank::Tries);
        }
        let is_well =
            matches!(nodes.state(SERVER), Some(Part::Server(server)) if server.trouble == Trouble::Well);
        if phase == Phase::Open && is_well {
            view = view.believes("The server is failing", "it is healthy");
        }
        if !lens.panels {
            return view;
        }
        let now = match phase {
            Phase::Closed => Fact::new(
                "failures in the window",
                (c.breaker.failures(self.window as u32), " of ", self.window),
            ),
            Phase::Open => Fact::new("recovery timeout", Time(self.recovery_us)),
            Phase::HalfOpen { successes, .. } => {
                Fact::new("successful trials", (successes, " of ", self.successes))
            }
        };
        let never = if self.never_opens() { "never: " } else { "" };
        let limits = [
            now,
            Fact::new("opens at", (never, self.failures, " failures in ", self.window, " calls")),
            Fact::new("closes after", (self.successes, " trial calls")),
        ];
        let budget = or(c.has_budget.then_some((BUDGET_PER_CENT, " % of its answers")), "none");
        let calls = [
            Fact::new("pending", c.open.len() + c.retries.0.len()),
            Fact::new("failed fast", c.spared),
            Fact::new("attempts per call", self.attempts),
            Fact::new("retry budget", budget),
        ];
        if c.has_breaker {
            view = view.with(Panel::facts("Breaker", Kept::Volatile, limits));
        }
        view.with(Panel::facts("Calls", Kept::Volatile, calls)).with(Panel::facts(
            "Call numbers",
            Kept::Durable,
            [Fact::new("calls", c.calls)],
        ))
    }
}
