//! The panels of nodes and servers. They show each node’s estimates beside the true time, which no node knows.

use super::state::{Round, State};
use super::{Algorithm, ClockSync};
use playground_engine::id::NodeId;
use playground_engine::measure::Unit;
use playground_engine::protocol::{Cell, Nodes};
use playground_engine::time::{MS, Time};
use playground_engine::toolkit::intersection::Interval;
use playground_engine::toolkit::time_exchange::{Exchange, Offset, Sample};
use playground_engine::value::{Phrase, Say, or};
use playground_engine::view::{
    Axis, Curve, Fact, GraphForm, GraphView, Kept, NodeView, Panel, Rank, SeriesView, SpanRow, SpansView,
    Stretch, Thing, Tint,
};

/// Maximum error of a clock that is shown as correct, in microseconds.
pub(super) const RIGHT_US: u64 = MS;

/// Formats an offset with its sign, to a tenth of a millisecond: `+400 ms`.
pub(super) fn signed(us: i64) -> Phrase {
    let size = Time(Offset(us).about().as_micros() as u64);
    let sign = if size == Time(0) {
        "±"
    } else if us < 0 {
        "−"
    } else {
        "+"
    };
    (sign, size).phrase()
}

/// Formats an offset with its direction: `400 ms ahead`.
pub(super) fn placed(us: i64) -> Phrase {
    (Offset(us).about(), if us < 0 { " behind" } else { " ahead" }).phrase()
}

/// Converts microseconds to thousandths of a microsecond, the unit of chart coordinates.
pub(super) const fn milli(us: i64) -> i64 {
    us.saturating_mul(1_000)
}

impl ClockSync {
    pub(super) fn view_of(&self, nodes: &Nodes<Self>, id: NodeId) -> NodeView {
        let error_us = nodes.clock_error_us(id);
        let role = match self.algorithm {
            Algorithm::Berkeley if self.is_server(id) => "master",
            Algorithm::Berkeley => "slave",
            _ if self.is_server(id) => "time server",
            _ => "client",
        };
        let left_us = nodes.slew_left_us(id);
        let left = or((left_us != 0).then(|| signed(left_us)), "nothing");
        let clock = [Fact::new("clock error", signed(error_us)), Fact::new("remaining slew", left)];
        let mut view = NodeView::new(role).headline("off by", signed(error_us)).with(Panel::facts(
            "Clock",
            Kept::Durable,
            clock,
        ));
        let Cell::Up(state) = nodes.cell(id) else { return view };
        if role == "time server" && error_us.unsigned_abs() > RIGHT_US {
            view = view.believes("I am right", placed(error_us));
        }
        if state.asked > 0 {
            view = view.ranked(Rank::Tries);
        }
        view.panels.extend(exchange(state).into_iter().chain(state.exchange.map(|_| arrows(nodes, id))));
        if let Some(round) = &state.round {
            // Where the true time lies, counted from the clock as it was before it was corrected.
            let corrected_us = state.correction.map_or(0, |correction| correction.by.0 - left_us);
            let truth = (self.algorithm != Algorithm::Berkeley).then_some(corrected_us - error_us);
            view = view.with(intervals(nodes, round, truth, !self.trusts_first));
            view = self.doubt(view, round, error_us + left_us);
        }
        if self.compares() && state.peers.iter().any(|peer| !peer.samples.is_empty()) {
            view = view.with(self.wedge(nodes, id, state));
        }
        view
    }

    /// Returns the overview panels: each clock beside the true time, and charts for the first running node that reads other clocks.
    /// The charts show that node's intervals if it has several peers, and otherwise its samples and its last exchange.
    pub(super) fn overview_of(&self, nodes: &Nodes<Self>, now: Time) -> Vec<Panel> {
        // Like the playback row, a clock shows the whole milliseconds that have passed.
        let shown = |error_us: i64| now.us().saturating_add_signed(error_us) / MS;
        let clocks = nodes.iter().map(|(id, _)| (id, " ", shown(nodes.clock_error_us(id))).phrase());
        let times =
            [Fact::new("true time, in ms", shown(0)), Fact::new("clocks show", Phrase::joined(clocks, ", "))];
        let (id, peers) = nodes
            .up()
            .map(|(id, state)| (id, state.peers.len()))
            .find(|(_, peers)| *peers > 0)
            .unwrap_or((NodeId(0), 0));
        let mut panels = vec![Panel::facts("Clocks", Kept::Volatile, times)];
        let own = if peers > 1 { self.view_of(nodes, id).panels } else { vec![] };
        let spans = own.into_iter().find(|panel| matches!(panel, Panel::Spans(_)));
        panels.extend(nodes.state(id).filter(|_| peers == 1).map(|state| self.wedge(nodes, id, state)));
        panels.push(spans.unwrap_or_else(|| arrows(nodes, id)));
        panels
    }

    /// Adds a false belief to `view` if the clock's error exceeds the round's error bound. `error_us` is the error that will remain
    /// after the slew.
    fn doubt(&self, view: NodeView, round: &Round, error_us: i64) -> NodeView {
        let (Some(within), Some(offset)) = (round.within, round.offset) else { return view };
        let sure_us = within.low.abs_diff(offset.0).max(within.high.abs_diff(offset.0));
        if error_us.unsigned_abs() <= sure_us + RIGHT_US {
            return view;
        }
        view.believes(("I am right to ", Time(sure_us.div_ceil(MS) * MS)), placed(error_us))
    }

    /// Returns a chart of offset against delay for the samples of all correct peers. The true offset is within half the delay of
    /// each sample.
    fn wedge(&self, nodes: &Nodes<Self>, id: NodeId, state: &State) -> Panel {
        let corrected_us = state
            .correction
            .filter(|_| state.asked == 0)
            .map_or(0, |correction| correction.by.0 - nodes.slew_left_us(id));
        let truth = corrected_us - nodes.clock_error_us(id);
        let is_right = |server: NodeId| nodes.clock_error_us(server).unsigned_abs() <= RIGHT_US;
        let mut points: Vec<(i64, i64)> = vec![];
        for peer in state.peers.iter().filter(|peer| is_right(peer.node)) {
            for Sample { offset, delay_us } in &peer.samples {
                points.push((milli(delay_us.cast_signed()), milli(offset.0)));
            }
        }
        points.sort_unstable();
        let longest = points.last().map_or(0, |last| last.0);
        let bound = |label: &str, end| Curve {
            label: label.into(),
            is_theory: true,
            points: vec![(0, milli(truth)), (longest, milli(truth) + end)],
        };
        let curves = vec![
            Curve { label: "measured".into(), is_theory: false, points },
            bound("true offset + delay / 2", longest / 2),
            bound("true offset − delay / 2", -longest / 2),
        ];
        Panel::Series(SeriesView {
            title: "Offset against round trip",
            kept: Kept::Volatile,
            axes: [Axis::new("round trip", Unit::Micros), Axis::new("offset", Unit::Micros)],
            curves,
            limits: vec![("current true offset", milli(truth))],
        })
    }
}

/// Returns a diagram of the node's last request and reply, with their four timestamps.
fn arrows(nodes: &Nodes<ClockSync>, id: NodeId) -> Panel {
    let details = match nodes.state(id).and_then(|state| state.exchange) {
        Some((from, Exchange { t1, t2, t3, t4 })) => {
            [(t1, id), (t2, from), (t3, from), (t4, id)].map(|(time, at)| nodes.say((time, " at ", at)))
        }
        None => ["asked", "heard there", "answered", "heard here"].map(Into::into),
    };
    let things = ["T1", "T2", "T3", "T4"].into_iter().zip(details).map(|(text, detail)| Thing {
        text: text.into(),
        detail,
        tint: Tint::Plain,
    });
    Panel::Graph(GraphView {
        title: "The four timestamps",
        kept: Kept::Volatile,
        form: GraphForm::Exchange,
        things: things.collect(),
        joins: vec![(0, 1), (2, 3)],
        key: &[],
    })
}

/// Offset and delay, computed from the four timestamps.
fn exchange(state: &State) -> Option<Panel> {
    let (from, exchange) = state.exchange?;
    let (Sample { offset, delay_us }, (there, back)) = (exchange.sample(), exchange.legs());
    let facts = [
        Fact::new("with", from),
        Fact::new("T2 − T1", there),
        Fact::new("T3 − T4", back),
        Fact::new("offset θ (half their sum)", offset),
        Fact::new("delay δ (their difference)", Time(delay_us)),
    ];
    Some(Panel::facts("Latest exchange", Kept::Volatile, facts))
}

/// Returns a chart of each reading's interval, the interval on which the majority agrees, and the offset that the node took.
fn intervals(nodes: &Nodes<ClockSync>, round: &Round, truth: Option<i64>, has_voted: bool) -> Panel {
    let row = |label: String, Interval { low, high }, tint, text: &str| SpanRow {
        label,
        spans: vec![Stretch { from: milli(low), to: milli(high), text: text.into(), tint }],
    };
    let readings = round.readings.iter().map(|reading| {
        let is_out = round.offset.is_some() && !reading.counts;
        let (tint, text) = if is_out { (Tint::Wrong, "left out") } else { (Tint::Plain, "") };
        row(nodes.say(reading.node), reading.interval(), tint, text)
    });
    let taken =
        round.offset.map(|offset| row("taken".into(), Interval::around(offset.0, 0), Tint::Strong, ""));
    let within = round.within.filter(|_| has_voted && round.readings.len() > 1);
    let within = within.map(|within| row("most agree".into(), within, Tint::Strong, ""));
    Panel::Spans(SpansView {
        title: if truth.is_some() { "Where the true time should lie" } else { "Offsets of the other clocks" },
        kept: Kept::Volatile,
        axis: Axis::new("offset from its own clock", Unit::Micros),
        now: truth.map(milli),
        rows: readings.chain(within).chain(taken).collect(),
    })
}
