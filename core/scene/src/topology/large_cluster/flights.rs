//! The messages in flight in a large cluster: one path of dots for each message kind, and one for redundant messages.

use super::Cluster;
use super::markers::{DOT, push_move};
use crate::geometry::Point;
use crate::topology::fill::is_redundant;
use playground_engine::view::FlightFate;

/// The movement of a frame's messages.
pub struct Flights {
    kinds: usize,
    trajectories: Vec<Trajectory>,
}

impl Flights {
    /// Computes the movement of a cluster's messages.
    pub fn of(cluster: &Cluster<'_>) -> Self {
        Self { kinds: cluster.meta.messages.len(), trajectories: Trajectory::all(cluster) }
    }

    /// Returns the data of each path at a time.
    pub fn at(&self, now_us: f64) -> Vec<String> {
        let mut paths = vec![String::new(); self.kinds + 1];
        for trajectory in &self.trajectories {
            if let Some(data) = paths.get_mut(trajectory.kind) {
                push_move(data, trajectory.position_at(now_us));
                data.push_str(DOT);
            }
        }
        paths
    }
}

/// The straight line along which a message moves.
struct Trajectory {
    /// The index of the message's kind, or the number of kinds if it is redundant.
    kind: usize,
    from: Point,
    to: Point,
    start_us: f64,
    end_us: f64,
    /// The fraction of the line that the message covers: less than 1 if it is lost or held.
    reach: f64,
}

impl Trajectory {
    fn all(Cluster { meta, frame, positions, .. }: &Cluster<'_>) -> Vec<Self> {
        let trajectories = frame.flights.iter().map(|flight| {
            let (end, reach) = match flight.fate {
                FlightFate::Dies { at, .. } => (at, 0.5),
                FlightFate::HeldAtCut => (flight.arrives_at, 0.5),
                FlightFate::HeldAtDisk => (flight.arrives_at, 0.0),
                _ => (flight.arrives_at, 1.0),
            };
            Self {
                kind: if is_redundant(meta, frame, flight) {
                    meta.messages.len()
                } else {
                    flight.kind.into()
                },
                from: positions.center(flight.from),
                to: positions.center(flight.to),
                start_us: flight.sent_at.us() as f64,
                end_us: end.us() as f64,
                reach,
            }
        });
        trajectories.collect()
    }

    fn position_at(&self, now_us: f64) -> Point {
        let duration_us = (self.end_us - self.start_us).max(1.0);
        let progress = ((now_us - self.start_us) / duration_us).clamp(0.0, 1.0);
        self.from.lerp(self.to, progress * self.reach)
    }
}
