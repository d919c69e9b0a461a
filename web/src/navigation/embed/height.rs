//! The height that the page asks of its host.
//!
//! The layout fills whatever frame it has, so its own height only repeats the frame's. The height asked for is therefore the sum
//! of the parts that do not stretch, plus a preferred height for each part that does. Only figures that do not fit get more.

use crate::ui::dom;
use std::cell::Cell;
use web_sys::Element;

/// The preferred height of the stage, in percent of the frame's width.
const STAGE_PERCENT: i32 = 60;
const STAGE_MIN_PX: i32 = 340;
const STAGE_MAX_PX: i32 = 440;
/// Maximum height that an embedded page requests from its host for figures, in pixels. Taller figures scroll.
const FIGURES_MAX_PX: i32 = 900;

/// The preferred height of the side panel, which scrolls.
const SIDE_PANEL_PX: i32 = 280;
/// The minimum height of a layout with a stage.
const LAYOUT_MIN_PX: i32 = 420;
/// The preferred height of the full page, without `embed=1`: all of its columns stretch.
const FULL_PAGE_PX: i32 = 800;

/// Minimum width, in pixels, at which a lesson has two columns that stretch to fill the height. Must match the style sheet.
const WIDE_LESSON_FROM_PX: i32 = 680;
/// The preferred height of such a lesson.
const WIDE_LESSON_PX: i32 = 660;
/// The preferred height of a lab in one column.
const NARROW_LAB_PX: i32 = 1_100;

/// The attribute of the layout that turns off the styles for low frames.
const MEASURING: &str = "data-measuring";

/// Returns the height of the content in CSS pixels; `None` while nothing is laid out, as in a hidden frame.
pub(super) fn content_height_px() -> Option<i32> {
    let layout = dom::document().query_selector(".layout").ok()??;
    if layout.client_width() == 0 {
        return None;
    }
    if !layout.has_attribute("data-embed") && !layout.has_attribute("data-tour") {
        return Some(FULL_PAGE_PX);
    }
    let is_wide = window_width_px() >= WIDE_LESSON_FROM_PX;
    if layout.has_attribute("data-lab") {
        return Some(if is_wide { WIDE_LESSON_PX } else { NARROW_LAB_PX });
    }
    if layout.has_attribute("data-lesson") && is_wide {
        let stage_px = layout.query_selector(".stage-box").ok()??.client_height();
        return Some(WIDE_LESSON_PX.max(layout.client_height() - stage_px + tallest_figures_px()));
    }
    let has_stage = !layout.has_attribute("data-stageless");
    // A low frame hides some parts. They count, since they are shown once the frame has grown.
    layout.set_attribute(MEASURING, "").ok()?;
    let height = children_px(&layout, has_stage).ceil() as i32;
    layout.remove_attribute(MEASURING).ok()?;
    Some(if has_stage { height.max(LAYOUT_MIN_PX) } else { height })
}

/// Returns the height of the tallest figures that have not fitted at this width, or 0. It is remembered, because figures fill
/// whatever height they get: a frame that has grown would otherwise shrink again.
fn tallest_figures_px() -> i32 {
    thread_local! {
        static WIDTH_AND_TALLEST: Cell<(i32, i32)> = const { Cell::new((0, 0)) };
    }
    let figures = dom::document().query_selector(".stage-box > .figures").ok().flatten();
    let needed = figures
        .filter(|figures| figures.scroll_height() > figures.client_height())
        .map_or(0, |figures| figures.scroll_height());
    let (width, earlier) = WIDTH_AND_TALLEST.get();
    let tallest = if width == window_width_px() { needed.max(earlier) } else { needed };
    WIDTH_AND_TALLEST.set((window_width_px(), tallest));
    tallest.min(FIGURES_MAX_PX)
}

/// Returns the window's width. It includes a scrollbar, which a low frame may have.
fn window_width_px() -> i32 {
    dom::window().inner_width().ok().and_then(|width| width.as_f64()).unwrap_or_default() as i32
}

/// Returns the sum of the preferred heights of an element's children, which stand in one column.
fn children_px(parent: &Element, has_stage: bool) -> f64 {
    let children = std::iter::successors(parent.first_element_child(), Element::next_element_sibling);
    let height = |child: Element| {
        let is = |class| child.class_list().contains(class);
        if is("figure") || is("picture") {
            children_px(&child, has_stage)
        } else if is("stage-box") && has_stage {
            (window_width_px() * STAGE_PERCENT / 100)
                .clamp(STAGE_MIN_PX, STAGE_MAX_PX)
                .max(tallest_figures_px())
                .into()
        } else if is("side") {
            SIDE_PANEL_PX.into()
        } else if child.tag_name() == "DIALOG" {
            0.0
        } else {
            child.get_bounding_client_rect().height()
        }
    };
    children.map(height).sum()
}
