//! The figures of retries: the server's queue, and its load over time.

use super::state::Server;
use super::view::is_awaited;
use super::{Part, Retry, SERVER};
use playground_engine::measure::Unit;
use playground_engine::protocol::{Cell, Past, Tone};
use playground_engine::time::{MS, Time};
use playground_engine::toolkit::busy_server::{Msg, load_figure, queue_figure};
use playground_engine::view::Axis;
use playground_engine::view::figure::plot::{self, LineKind, Plot};
use playground_engine::view::figure::{Figure, FigureBody};

/// The steps from which the bursts of synchronised clients are drawn.
pub(super) const BURST_STEPS: u64 = 1_000;
/// The least time that their axis covers, in microseconds.
const AXIS_MIN_US: u64 = 500 * MS;

impl Retry {
    pub(super) fn figures_of(&self, past: &Past<'_, Self>) -> Vec<Figure> {
        let server = past.nodes.playing::<Server>(SERVER);
        let (busy, can) = (server.map(|server| &server.busy), self.capacity());
        let mut queue = queue_figure(past, busy, &can, |job| is_awaited(past.nodes, job));
        if let Some((client, number)) = server.and_then(|server| server.sold_twice) {
            let (server, client) = (past.name(SERVER), past.name(client));
            queue =
                queue.warning(format!("{server} has executed order {number} of {client} more than once."));
        }
        vec![queue, if self.is_together { self.bursts(past) } else { load_figure(past, busy, &can) }]
    }

    /// Returns the queue's length over time, and the requests rejected so far. A rate per second would hide the bursts.
    fn bursts(&self, past: &Past<'_, Self>) -> Figure {
        let lengths = past.states(SERVER).into_iter().map(|(at, state)| match state {
            Cell::Up(Part::Server(server)) => (at, server.busy.line.len() as u64),
            _ => (at, 0),
        });
        let lengths: Vec<_> = lengths.collect();
        let first_request = lengths.iter().find(|(_, length)| *length > 0).map_or(past.now, |(at, _)| *at);
        let from = Time(first_request.us().saturating_sub(AXIS_MIN_US / 20)).max(past.since());
        let rejections =
            past.messages.iter().filter(|it| matches!(*it.msg, Msg::Full { .. }) && !it.is_duplicate);
        let rejections: Vec<_> = rejections.map(|it| it.sent_at).zip(1..).collect();
        let plot = Plot::over_time(from, from.after(AXIS_MIN_US), Axis::new("requests", Unit::Count))
            .line("in the queue", LineKind::Toned(Tone::A), staircase(&lengths, from, past.now))
            .line("rejected", LineKind::Harmful, staircase(&rejections, from, past.now));
        let (count, room) = (rejections.len(), self.line_max);
        Figure::new("Queue length and rejections", FigureBody::Plot(plot)).concluding(format!(
            "The queue holds {room}, and the server rejects the rest of a burst: {count} in the time shown."
        ))
    }
}

/// Returns the points of a count that starts at 0 and jumps to each value at its time.
fn staircase(changes: &[(Time, u64)], from: Time, to: Time) -> Vec<(i64, i64)> {
    let (mut points, mut level) = (vec![(plot::time(from), 0)], 0);
    for &(at, value) in changes {
        let (x, y) = (plot::time(at.max(from)), plot::count(value));
        if y != level {
            points.extend([(x, level), (x, y)]);
            level = y;
        }
    }
    points.push((plot::time(to), level));
    points
}
