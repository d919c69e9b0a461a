//! The coordinates of the space-time diagram: times along x, and a row for each node along y.

use super::diagram::Excerpt;
use crate::state::Scene;
use crate::ui::dom;
use playground_core::id::NodeId;
use playground_core::time::Time;
use playground_core::view::SpaceTimeEvent;
use playground_scene::geometry::Point;
use playground_scene::time_scale::TimeScale;

/// The width of the column of node names, in pixels.
pub(super) const GUTTER: f64 = 44.0;
/// The usual maximum height of all rows together, and of one row, in pixels.
const ROWS_HEIGHT_MAX: f64 = 80.0;
const ROW_HEIGHT_MAX: f64 = 24.0;
/// The height of all rows of a large diagram, in percent of the page's height.
const LARGE_ROWS_PERCENT: i32 = 32;
/// The maximum height of one row of a large diagram, in pixels.
const LARGE_ROW_HEIGHT_MAX: f64 = 90.0;
/// A page narrower than this many pixels is on a phone, which has no height for a large diagram.
const LARGE_PAGE_WIDTH_MIN: i32 = 768;
/// Matches an embedded page that shows only the diagram.
const DIAGRAM_ONLY: &str = "[data-stageless][data-side=none]";
/// The height of the step summary and the playback controls on such a page, in pixels.
const DIAGRAM_ONLY_RESERVED: i32 = 230;
/// A click hits an event within this distance, in pixels.
const HIT_RADIUS: f64 = 9.0;

/// Maps times and nodes to positions in the diagram.
#[derive(Debug, Clone, Copy, PartialEq)]
pub(super) struct Grid {
    /// Maps times to x coordinates.
    pub scale: TimeScale,
    /// The height of a row, in pixels.
    pub row_height: f64,
    rows: usize,
}

impl Grid {
    /// Creates the grid of a diagram that is `width` pixels wide. Its height depends on the room that the page has.
    pub(super) fn new(scene: &Scene, excerpt: &Excerpt, width: f64) -> Self {
        let large = |height: i32| (f64::from(height).max(ROWS_HEIGHT_MAX), LARGE_ROW_HEIGHT_MAX);
        let (total_max, row_max) = match dom::document().document_element() {
            Some(page) if matches!(page.query_selector(DIAGRAM_ONLY), Ok(Some(_))) => {
                large(page.client_height() - DIAGRAM_ONLY_RESERVED)
            }
            Some(page) if scene.meta.has_large_lanes && page.client_width() >= LARGE_PAGE_WIDTH_MIN => {
                large(page.client_height() * LARGE_ROWS_PERCENT / 100)
            }
            _ => (ROWS_HEIGHT_MAX, ROW_HEIGHT_MAX),
        };
        let rows = scene.frame.nodes.len();
        Self {
            scale: TimeScale::new(excerpt.window, GUTTER, (width - 12.0).max(GUTTER + 1.0)),
            row_height: (total_max / rows.max(1) as f64).min(row_max),
            rows,
        }
    }

    /// Returns the y coordinate of the middle of a row.
    pub(super) fn y(&self, row: usize) -> f64 {
        self.top() + self.row_height * (row as f64 + 0.5)
    }

    /// Returns the y coordinate of the last row's lower edge.
    pub(super) fn bottom(&self) -> f64 {
        self.top() + self.row_height * self.rows as f64
    }

    /// Returns the position of an event.
    pub(super) fn position(&self, time: Time, node: NodeId) -> Point {
        Point::new(self.scale.x(time.us() as f64), self.y(node.index()))
    }

    /// Returns the step that a click at `point` means: the nearest event in reach, or else the last one before that time.
    pub(super) fn step_at(&self, dots: &[SpaceTimeEvent], point: Point) -> Option<u64> {
        let nearest = dots
            .iter()
            .map(|dot| (self.position(dot.at, dot.node).distance(point), dot.step))
            .filter(|(distance, _)| *distance < HIT_RADIUS)
            .min_by(|a, b| a.0.total_cmp(&b.0));
        nearest.map(|(_, step)| step).or_else(|| {
            let time = self.scale.time(point.x + 3.0);
            dots.iter().filter(|dot| dot.at <= time).map(|dot| dot.step).max()
        })
    }

    /// Returns the margin over the first row, which its name needs if rows are thin.
    fn top(&self) -> f64 {
        (9.0 - self.row_height / 2.0).max(0.0)
    }
}
