//! Groups the messages of a broadcast into one mark when there are too many to draw one by one.

use super::layout::fences::Fences;
use super::layout::geometry::Geometry;
use super::routes::Route;
use crate::arrows::Arrow;
use crate::geometry::Point;
use playground_engine::id::NodeId;
use playground_engine::view::FlightFrame;

/// The most messages that are drawn without bundling.
pub(super) const UNBUNDLED_MAX: usize = 120;
/// From this many bundles on, messages of the same sender and kind share one, whenever they were sent.
const BUNDLES_MAX: usize = 240;
/// How far a bundle travels, as a fraction of the distance to the centroid of its receivers.
const TRAVEL_FRACTION: f64 = 0.62;

/// Messages drawn as one mark.
#[derive(Debug, Clone, Copy, PartialEq)]
pub(super) struct Bundle {
    /// The number of messages.
    pub count: usize,
    /// The kind of the messages.
    pub kind: u8,
    /// The index of the first message in the frame.
    pub first: usize,
    /// When this group of messages was sent, in microseconds.
    sent_us: f64,
    /// When the last message arrives, in microseconds.
    lands_us: f64,
    /// The sum of the receivers' positions.
    sum: Point,
    /// The fraction of the path at which a cut link stops this group of messages; 1 if the link is not cut.
    stop: f64,
}

/// Bundles all messages that are not marked in `apart`. Messages on cut links get bundles of their own.
pub(super) fn bundles(
    flights: &[FlightFrame],
    apart: &[bool],
    (geometry, fences): (&Geometry, &Fences),
) -> Vec<Bundle> {
    let is_cut = |flight: &FlightFrame| fences.is_cut(flight.from, flight.to);
    let mut bundles: Vec<Bundle> = Vec::new();
    for (index, flight) in flights.iter().enumerate().filter(|(index, _)| !apart[*index]) {
        let at = geometry.spots[flight.to.index()].center;
        let lands_us = flight.arrives_at.us() as f64;
        let is_full = bundles.len() >= BUNDLES_MAX;
        let fits = |bundle: &Bundle| {
            let first = &flights[bundle.first];
            (first.from, first.kind, is_cut(first)) == (flight.from, flight.kind, is_cut(flight))
                && (is_full || first.sent_step == flight.sent_step)
        };
        // Messages that a node sends at once have consecutive numbers, so the last bundle mostly fits.
        if let Some(place) = bundles.iter().rposition(fits) {
            let bundle = &mut bundles[place];
            bundle.count += 1;
            bundle.sum = Point::new(bundle.sum.x + at.x, bundle.sum.y + at.y);
            bundle.lands_us = bundle.lands_us.max(lands_us);
        } else {
            let sent_us = flight.sent_at.us() as f64;
            let kind = flight.kind;
            bundles.push(Bundle { count: 1, kind, first: index, sent_us, lands_us, sum: at, stop: 1.0 });
        }
    }
    for bundle in &mut bundles {
        let FlightFrame { from, to, .. } = flights[bundle.first];
        let lane = bundle.route(from, geometry).lane;
        bundle.stop = fences.open_fraction(from, to, &lane);
    }
    bundles
}

impl Bundle {
    /// Returns the route of the bundle's mark, which reaches its end when the last message arrives.
    pub(super) fn route(&self, from: NodeId, geometry: &Geometry) -> Route {
        let count = self.count as f64;
        let middle = Point::new(self.sum.x / count, self.sum.y / count);
        let spot = &geometry.spots[from.index()];
        let start = spot.center.towards(spot.center.angle_to(middle), spot.size.w / 2.0);
        let lane = Arrow::straight(start, spot.center.lerp(middle, TRAVEL_FRACTION));
        let mut route = Route::plain(lane, self.sent_us, self.lands_us);
        route.stop = self.stop;
        route
    }
}
