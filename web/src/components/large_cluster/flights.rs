//! The messages in flight in a large cluster: one path of dots for each message kind and one for redundant messages,
//! animated by the painter.

use super::markers::push_dot;
use super::positions::Positions;
use crate::components::stage::fill::is_redundant;
use crate::components::symbols::message_class;
use crate::state::Scene;
use playground_core::view::FlightFate;
use playground_scene::geometry::Point;
use web_sys::Element;
use yew::prelude::*;

/// Returns the paths of the messages in flight, and animates them until the next render.
#[hook]
pub(super) fn use_flight_paths(scene: &Scene, positions: &Positions) -> Html {
    let paths = use_memo(scene.meta.messages.len(), |&kinds| {
        (0..=kinds).map(|_| NodeRef::default()).collect::<Vec<_>>()
    });
    {
        let (paths, painter) = (paths.clone(), scene.painter.clone());
        let trajectories = Trajectory::all(scene, positions);
        use_effect(move || {
            let paint = move |now_us| paint_flights(&paths, &trajectories, now_us);
            paint(painter.now_us());
            let guard = painter.register(paint);
            move || drop(guard)
        });
    }
    let class = |kind: u8| match usize::from(kind) < scene.meta.messages.len() {
        true => classes!("large-cluster-flights", message_class(scene.meta, kind)),
        false => classes!("large-cluster-redundant"),
    };
    html! {
        for (kind, path) in (0_u8..).zip(paths.iter()) {
            <path ref={path} class={class(kind)} />
        }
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
    fn all(scene: &Scene, positions: &Positions) -> Vec<Self> {
        let (meta, frame) = (scene.meta, &scene.frame);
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

/// Sets the path of each message kind to the positions of its messages at a time.
fn paint_flights(paths: &[NodeRef], trajectories: &[Trajectory], now_us: f64) {
    let mut data_by_kind = vec![String::new(); paths.len()];
    for trajectory in trajectories {
        if let Some(data) = data_by_kind.get_mut(trajectory.kind) {
            push_dot(data, trajectory.position_at(now_us));
        }
    }
    for (path, data) in paths.iter().zip(data_by_kind) {
        if let Some(path) = path.cast::<Element>() {
            let _ = path.set_attribute("d", &data);
        }
    }
}
