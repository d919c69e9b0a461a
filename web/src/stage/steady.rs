//! Places that nodes keep when the inspector opens beside the stage.

use super::geometry::{Geometry, Layout, Roster};
use super::is_compact;
use super::legend::ONE_ROW_ABOVE;

/// Width of what opens beside the stage.
const BESIDE: f64 = 296.0;
/// A narrower stage has no such room to give.
const GIVES_ABOVE: f64 = BESIDE * 3.0;
/// A low figure is not made narrower than so many times its height for the sake of standing in the middle.
const LOW_ASPECT_MIN: f64 = 2.4;
/// The height of another row of the legend.
const ROW: f64 = 16.0;
/// Tried between the middle of the stage and its left edge.
const PARTS: i32 = 4;

impl Geometry {
    /// The best plan for a stage of so many units, so narrow that the inspector has room beside it, if nobody gets smaller for that.
    /// A unit has so many pixels.
    pub fn steady(roster: &Roster, layout: Layout, (w, h): (f64, f64), zoom: f64) -> Self {
        let beside = BESIDE / zoom;
        // Where the legend of the narrower stage needs another row, that has room, too.
        let is_wide = |w: f64| w > ONE_ROW_ABOVE;
        let row = if is_wide(w) && !is_wide(w - beside) { ROW } else { 0.0 };
        let within = |left: f64, right: f64, row: f64| {
            Self::new(roster, layout, w - left - right, h - row, is_compact(w, h)).inset(left, right, row)
        };
        let whole = within(0.0, 0.0, 0.0);
        let largest = if row > 0.0 { within(0.0, 0.0, row) } else { whole.clone() };
        let is_good = |plan: &Self| {
            plan.is_as_large(&largest) && plan.clone().seen_through(w - beside, h - row).is_some()
        };
        if w <= GIVES_ABOVE || is_good(&whole) {
            return whole;
        }
        // In the middle if that will do, else nearer to the other side.
        let part = |part: i32| f64::from(part) * beside / f64::from(PARTS);
        let insets = (1..=PARTS * 2).map(|at| (part(at.min(PARTS * 2 - at)), part(at.min(PARTS))));
        let least = if is_compact(w, h) { h * LOW_ASPECT_MIN } else { h };
        let insets = insets.filter(|(left, right)| *left == 0.0 || w - left - right >= least);
        insets.map(|(left, right)| within(left, right, row)).find(is_good).unwrap_or(whole)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use playground_core::registry::catalogue;
    use playground_core::view::Lens;

    #[test]
    fn nodes_stay_in_sight_when_the_inspector_opens() {
        let mut moved = Vec::new();
        for entry in catalogue() {
            let frame = entry.scenario(entry.scenarios[0].id).unwrap().session.frame(&Lens::default());
            // The stages of windows of 1440×900, 1366×657, 1280×800, 1280×720 and 1024×768.
            for (w, h) in
                [(1440.0, 542.0), (1366.0, 301.0), (1280.0, 443.0), (1280.0, 363.0), (1024.0, 379.0)]
            {
                let plan = Geometry::steady(&Roster::of(&frame), Layout::Ring, (w, h), 1.0);
                assert_eq!((plan.w, plan.h), (w, h));
                if plan
                    .seen_through(w - BESIDE, h - ROW * f64::from(u8::from(w < 1328.0 && w > 1032.0)))
                    .is_none()
                {
                    moved.push((entry.meta.slug, w, h));
                }
            }
        }
        assert_eq!(moved, []);
    }
}
