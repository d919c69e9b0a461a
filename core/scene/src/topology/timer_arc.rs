//! The arc around a node that shows the time left on its next timer.

use super::node::{arc_gap, has_rings};
use super::{ORIGIN, Spot};
use crate::path::{PathData, px};
use playground_core::view::{NodeFrame, Status};
use std::f64::consts::{FRAC_PI_2, PI};

/// The arc of a node's next timer.
#[derive(Debug, Clone)]
pub struct TimerArc {
    radius: f64,
    set_us: f64,
    due_us: f64,
}

impl TimerArc {
    /// Returns the arc of a node; `None` if no timer runs or the node is too small.
    pub fn of(node: &NodeFrame, spot: &Spot) -> Option<Self> {
        let timer = node.timers.iter().min_by_key(|timer| timer.due)?;
        let (set_us, due_us) = (timer.set_at.us() as f64, timer.due.us() as f64);
        (node.status == Status::Up && has_rings(spot)).then(|| Self {
            radius: spot.radius + arc_gap(spot),
            set_us,
            due_us,
        })
    }

    /// Returns the path data around the origin and the stroke width at a time. The arc thickens in its last fifth.
    pub fn at(&self, now_us: f64) -> (String, f64) {
        let left = ((self.due_us - now_us) / (self.due_us - self.set_us).max(1.0)).clamp(0.0, 1.0);
        // Rounding the ends of an arc near a half or a whole turn would move its centre, so it is drawn in quarters.
        let (r, quarters) = (px(self.radius), (left * 4.0).ceil() as usize);
        let mut data = PathData::default();
        for quarter in 0..quarters {
            if quarter == 0 {
                data.0.extend(["M0-", &r]);
            }
            data.0.extend(["A", &r, " ", &r, " 0 0 1"]);
            match quarter {
                _ if quarter + 1 == quarters => {
                    data.push(' ', ORIGIN.towards(left * 2.0 * PI - FRAC_PI_2, self.radius));
                }
                0 => data.0.extend([" ", &r, " 0"]),
                1 => data.0.extend([" 0 ", &r]),
                _ => data.0.extend([" -", &r, " 0"]),
            }
        }
        (data.0, 4.0 + (0.2 - left).max(0.0) * 15.0)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_arc_shrinks_towards_the_top() {
        let arc = TimerArc { radius: 10.0, set_us: 0.0, due_us: 8.0 };
        assert_eq!(arc.at(5.0), ("M0-10A10 10 0 0 1 10 0A10 10 0 0 1 7.1 7.1".into(), 4.0));
        assert_eq!(arc.at(8.0), (String::new(), 7.0));
    }
}
