//! The height that the page asks of its host.
//!
//! The layout fills whatever frame it has, so its own height only repeats the frame's. The height asked for is therefore the sum
//! of the parts that do not stretch, plus a preferred height for each part that does. Only a tour's figures that do not fit get more.
//!
//! The height of a run depends only on the frame's width and query, so that the element can reserve that height.

use crate::navigation::location;
use crate::navigation::query::{Controls, PanelName, Query};
use crate::ui::dom;
use playground_scene::stage::compact::BESIDE_WIDTH_MIN;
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
/// The minimum height of a lesson or a tour.
const LAYOUT_MIN_PX: i32 = 420;
/// The preferred height of the full page, without `embed=1`: all of its columns stretch.
const FULL_PAGE_PX: i32 = 800;

/// Minimum width, in pixels, at which a lesson has two columns that stretch to fill the height. Must match the style sheet.
const WIDE_LESSON_FROM_PX: i32 = 680;
/// The preferred height of such a lesson.
const WIDE_LESSON_PX: i32 = 660;
/// The preferred height of a lab in one column.
const NARROW_LAB_PX: i32 = 1_100;

/// The height of a run's title, picture, sentence and playback row, if the topology stands beside the figure.
const WIDE_RUN_PX: i32 = 560;
/// The height of a run in a narrower frame: with only the topology or the figure, and with both.
const NARROW_RUN_PX: [i32; 2] = [530, 720];
/// The height of a run that shows neither the topology nor the figure: without a space-time diagram, and with that diagram.
const STAGELESS_RUN_PX: [i32; 2] = [190, 410];
/// The height that the space-time diagram adds.
const DIAGRAM_PX: i32 = 120;
/// The height that `controls=full` adds.
const ALL_CONTROLS_PX: i32 = 110;
/// The height that a question adds.
const QUESTION_PX: i32 = 70;
/// The height of a topology above a figure, in a lesson of one column.
const STACKED_STAGE_PX: i32 = 480;

/// The attribute of the layout that turns off the styles for low frames.
const MEASURING: &str = "data-measuring";

/// Returns the height of the content in CSS pixels; `None` while nothing is laid out, as in a hidden frame.
pub(super) fn content_height_px() -> Option<i32> {
    let layout = dom::document().query_selector(".layout, .exercise-frame, .sheet-page").ok()??;
    if layout.client_width() == 0 {
        return None;
    }
    if !layout.class_list().contains("layout") {
        return Some(layout.get_bounding_client_rect().height().ceil() as i32);
    }
    if !layout.has_attribute("data-embed") && !layout.has_attribute("data-tour") {
        return Some(FULL_PAGE_PX);
    }
    if layout.has_attribute("data-compact") {
        return Some(run_height_px(&layout));
    }
    let is_wide = window_width_px() >= WIDE_LESSON_FROM_PX;
    if layout.has_attribute("data-lab") {
        return Some(if is_wide { WIDE_LESSON_PX } else { NARROW_LAB_PX });
    }
    if layout.has_attribute("data-lesson") && is_wide {
        return Some(WIDE_LESSON_PX);
    }
    // A low frame hides some parts. They count, since they are shown once the frame has grown.
    layout.set_attribute(MEASURING, "").ok()?;
    let height = children_px(&layout).ceil() as i32;
    layout.remove_attribute(MEASURING).ok()?;
    Some(height.max(LAYOUT_MIN_PX))
}

/// Returns the height of a run, with the parts that its query adds. The picture makes up for a part that is higher or lower.
fn run_height_px(layout: &Element) -> i32 {
    let (query, _) = Query::parse(&location::query());
    let is_wide = dom::window_width() >= BESIDE_WIDTH_MIN;
    let has_diagram = query.shows(PanelName::Spacetime, false);
    let base = match query.stage_parts() {
        [false, false] => STAGELESS_RUN_PX[usize::from(has_diagram)],
        _ if is_wide => WIDE_RUN_PX,
        [has_topology, has_figure] => NARROW_RUN_PX[usize::from(has_topology && has_figure)],
    };
    let parts = [
        (has_diagram, DIAGRAM_PX),
        (query.controls == Some(Controls::Full), ALL_CONTROLS_PX),
        (query.question.is_some(), QUESTION_PX),
        (layout.query_selector(".side").is_ok_and(|side| side.is_some()), SIDE_PANEL_PX),
    ];
    base + parts.into_iter().filter_map(|(is_shown, px)| is_shown.then_some(px)).sum::<i32>()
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
    dom::window_width() as i32
}

/// Returns the sum of the preferred heights of an element's children, which stand in one column.
fn children_px(parent: &Element) -> f64 {
    let children = std::iter::successors(parent.first_element_child(), Element::next_element_sibling);
    let height = |child: Element| {
        let is = |class| child.class_list().contains(class);
        if is("figure") || is("picture") {
            children_px(&child)
        } else if child.query_selector(":scope > .fitted").is_ok_and(|figure| figure.is_some())
            && dom::window_width() < BESIDE_WIDTH_MIN
        {
            STACKED_STAGE_PX.into()
        } else if is("stage-box") {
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
