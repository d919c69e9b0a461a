//! Fits the space-time strip to the room that the page has.

use crate::state::Scene;
use crate::ui::dom;
use playground_engine::time::Time;
use playground_scene::space_time::Strip;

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
const DIAGRAM_ONLY: &str = "[data-stageless]:not(:has(.side))";
/// The height of the step summary and the playback controls on such a page, in pixels.
const DIAGRAM_ONLY_RESERVED: i32 = 230;

/// Returns the coordinates of a strip that is `width` pixels wide.
pub(super) fn strip(scene: &Scene, window: (Time, Time), width: f64) -> Strip {
    let large = |height: i32| (f64::from(height).max(ROWS_HEIGHT_MAX), LARGE_ROW_HEIGHT_MAX);
    let (total_max, row_max) = match dom::document().document_element() {
        Some(page) if matches!(page.query_selector(DIAGRAM_ONLY), Ok(Some(_))) => {
            large(page.client_height() - DIAGRAM_ONLY_RESERVED)
        }
        Some(page) if scene.meta.has_large_diagram && page.client_width() >= LARGE_PAGE_WIDTH_MIN => {
            large(page.client_height() * LARGE_ROWS_PERCENT / 100)
        }
        _ => (ROWS_HEIGHT_MAX, ROW_HEIGHT_MAX),
    };
    Strip::new(&scene.frame, window, width, (total_max / scene.frame.nodes.len().max(1) as f64).min(row_max))
}
