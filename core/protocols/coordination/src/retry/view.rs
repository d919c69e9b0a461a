//! The views of the clients and the server.

use super::state::{Client, Mood, Order};
use super::{Disk, Part, Retry, SERVER};
use playground_engine::id::NodeId;
use playground_engine::measure::Unit;
use playground_engine::protocol::{Cell, Nodes, SoFar};
use playground_engine::time::Time;
use playground_engine::toolkit::backoff::{Backoff, Jitter};
use playground_engine::toolkit::busy_server::Job;
use playground_engine::value::{Value, or};
use playground_engine::view::{Axis, Curve, Fact, Kept, Lens, NodeView, Panel, SeriesView};

/// Returns whether the client of a queued request still waits for the answer to it.
pub(super) fn is_awaited(nodes: &Nodes<Retry>, job: &Job) -> bool {
    let orders = nodes.playing::<Client>(job.client).map_or(&[][..], |client| &client.open);
    orders.iter().any(|order| order.number == job.number && order.attempt == job.attempt && order.is_sent)
}

impl Retry {
    pub(super) fn view_of(&self, nodes: &Nodes<Self>, id: NodeId, lens: &Lens) -> NodeView {
        let sold = |sold: u32| Panel::facts("Sales", Kept::Durable, [Fact::new("tickets sold", sold)]);
        match nodes.cell(id) {
            Cell::Up(Part::Client(client)) => self.client_view(nodes, client, lens),
            Cell::Up(Part::Server(server)) => {
                let view = server.busy.view(&self.capacity(), |job| is_awaited(nodes, job));
                if self.is_lookup { view } else { view.with(sold(server.sold)) }
            }
            Cell::Down(Disk::Server((_, count))) if !self.is_lookup => {
                NodeView::new("server").with(sold(*count))
            }
            Cell::Down(_) => NodeView::new(if id == SERVER { "server" } else { "client" }),
        }
    }

    fn client_view(&self, nodes: &Nodes<Self>, client: &Client, lens: &Lens) -> NodeView {
        let role = match () {
            () if client.open.iter().any(|order| order.is_sent) => "waits",
            () if !client.open.is_empty() => "backs off",
            () if client.mood == Mood::GaveUp => "gave up",
            () if client.tickets > 0 => "served",
            () => "idle",
        };
        let view = NodeView::new(role)
            .headline(if self.is_lookup { "lookups done" } else { "tickets" }, client.tickets);
        if !lens.panels {
            return view;
        }
        // The remaining tokens, rounded down to a tenth.
        let left = Value::Decimal(i64::from(client.budget.hundredths) / 10 * 100);
        let budget = or(client.has_budget.then_some((left, " left")), "none");
        let limits = [
            Fact::new("attempts per order", self.attempts),
            Fact::new("timeout", Time(self.patience_us)),
            Fact::new("backoff cap", Time(self.cap_us)),
            Fact::new("retry budget", budget),
        ];
        if self.is_lookup {
            let [_attempts, limits @ ..] = limits;
            return view.with(Panel::facts("Limits", Kept::Volatile, limits));
        }
        let orders = [Fact::new("orders", client.orders)];
        let ends = [Fact::new("tickets", client.tickets), Fact::new("orders given up", client.given_up)];
        let row = |order: &Order| {
            let waits = (!order.is_sent).then_some(("asks again after ", Time(order.waited_us)));
            (order.number, (order.attempt, " of ", self.attempts), or(waits, "waits for an answer"))
        };
        let columns = ["order", "attempt", "does"];
        let view = view
            .with(Panel::table("Pending orders", Kept::Volatile, columns, client.open.iter().map(row)))
            .with(Panel::facts("Limits", Kept::Volatile, limits))
            .with(Panel::facts("So far", Kept::Volatile, ends))
            .with(Panel::facts("Keys", Kept::Durable, orders));
        // The chart depends only on the parameters, and takes far longer to compute than the rest of a client's view.
        let chart = || self.backoff_chart.get_or_init(|| self.waits(nodes)).clone();
        if self.attempts > 1 { view.with(Panel::Series(chart())) } else { view }
    }

    /// Returns a chart of the mean backoff before each attempt, for each kind of jitter.
    fn waits(&self, nodes: &Nodes<Self>) -> SeriesView {
        let curve = |jitter: &Jitter| {
            let backoff = Backoff { jitter: *jitter, ..self.backoff() };
            let point =
                |retry: u32| (i64::from(retry + 2) * 1_000, backoff.mean_us(retry).cast_signed() * 1_000);
            let label = if *jitter == self.jitter { " (in use)" } else { "" };
            let points = (0..self.attempts as u32 - 1).map(point).collect();
            Curve { label: format!("{}{label}", nodes.say(*jitter)), is_theory: true, points }
        };
        SeriesView {
            title: "Mean backoff by kind of jitter",
            kept: Kept::Volatile,
            axes: [Axis::new("attempt", Unit::Count), Axis::new("mean backoff", Unit::Micros)],
            curves: Jitter::ALL.iter().map(curve).collect(),
            limits: vec![],
        }
    }
}

/// Returns a chart of the server's queue length, from the first order on.
pub(super) fn waves(so_far: SoFar<'_>) -> Panel {
    let mut curve = so_far.curve("in the queue");
    let idle = curve.points.iter().take_while(|(_, orders)| *orders == 0).count();
    curve.points.drain(..idle.saturating_sub(1));
    let axes = [Axis::new("time", Unit::Micros), Axis::new("requests", Unit::Count)];
    Panel::Series(SeriesView {
        title: "Queue length",
        kept: Kept::Volatile,
        axes,
        curves: vec![curve],
        limits: vec![],
    })
}
