//! The picture of an embedded run: the topology and one figure, in a room whose size does not depend on the run.
//!
//! A picture that is too large for its room is scaled down, so that nothing is cut off. `static/styles/compact.css` divides the room.

use super::arrangement::{Magnified, fits, magnify};
use crate::figures::{self, Canvas};
use crate::topology::{self, Placement, Still};
use crate::{Anchor, Color, Font, Picture, flow};
use playground_engine::id::NodeId;
use playground_engine::view::TopologyPlace;
use playground_engine::view::figure::Figure;
use std::borrow::Cow;

/// Minimum width of a frame in which the topology stands beside the figure, in pixels. In a narrower frame the
/// topology stands above the figure.
pub const BESIDE_WIDTH_MIN: f64 = 600.0;
/// The topology's share of the width beside a figure, and of the height above a figure.
pub const TOPOLOGY_SHARE: f64 = 0.42;
/// The gap between the topology and the figure, in pixels.
pub const GAP: f64 = 8.0;
/// The height of a figure's title of one line, in pixels.
pub const TITLE_HEIGHT: f64 = 25.0;

/// The least width and height for which a topology is laid out.
const TOPOLOGY_SIZE_MIN: (f64, f64) = (300.0, 210.0);
/// The least width and height for which a figure is laid out.
const FIGURE_SIZE_MIN: (f64, f64) = (330.0, 260.0);
/// The least height of a room in which a figure keeps the logs under it.
const STRIP_ROOM_HEIGHT_MIN: f64 = 440.0;
/// The factors that are tried, in this order, for a figure that does not fit.
const REDUCTIONS: [f64; 4] = [0.9, 0.8, 0.7, 0.6];

/// Returns the greatest zoom at which a topology is whole in a room of this size.
pub fn topology_zoom_max(width: f64, height: f64) -> f64 {
    (width / TOPOLOGY_SIZE_MIN.0).min(height / TOPOLOGY_SIZE_MIN.1)
}

/// Returns the place for which the nodes are laid out in a frame of this width.
pub fn topology_place(frame_width: f64) -> TopologyPlace {
    if frame_width < BESIDE_WIDTH_MIN { TopologyPlace::Above } else { TopologyPlace::Narrow }
}

/// Returns the index of the figure to show where only one figure fits: the first harmful figure, or else the first figure.
pub fn main_figure(figures: &[Figure]) -> usize {
    figures.iter().position(|figure| figure.is_harmful).unwrap_or(0)
}

/// Lays out a figure, without its captions, at the greatest zoom up to `zoom_max` at which the whole figure fits into `room`.
pub fn fit(figure: &Figure, room: &Canvas<'_>, zoom_max: f64) -> Magnified {
    let figure = &simplified(figure, room);
    let zoom_max = zoom_max.min(room.width / FIGURE_SIZE_MIN.0).min(room.height / FIGURE_SIZE_MIN.1);
    let reduced = |zoom: f64| {
        let canvas =
            Canvas { width: (room.width / zoom).floor(), height: (room.height / zoom).floor(), ..*room };
        Magnified { zoom, ..magnify(figure, &canvas, 1.0) }
    };
    let mut drawn = if zoom_max >= 1.0 { magnify(figure, room, zoom_max) } else { reduced(zoom_max) };
    for zoom in REDUCTIONS.into_iter().filter(|zoom| *zoom < zoom_max) {
        if fits(&drawn, room) {
            return drawn;
        }
        drawn = reduced(zoom);
    }
    if !fits(&drawn, room) {
        drawn.zoom = (room.width / drawn.picture.width).min(room.height / drawn.picture.height);
    }
    drawn
}

/// Draws the topology beside the main figure, as one picture. Nothing is scaled, so a large figure makes the picture higher than `room`.
pub fn still(figures: &[Figure], marked: &[NodeId], room: &Canvas<'_>) -> Picture {
    let mut frame = room.frame.clone();
    let figure = figures.get(main_figure(figures));
    if figure.is_some() {
        frame.annotations.topology_place = TopologyPlace::Narrow;
    }
    let options = Still {
        width: if figure.is_some() { (TOPOLOGY_SHARE * room.width).round() } else { room.width },
        height: room.height,
        placement: Placement::default(),
        now_us: room.frame.now.us() as f64,
        marked,
    };
    let (topology, _) = topology::without_legend(room.meta, &frame, &options);
    let Some(figure) = figure else { return topology };
    let width = room.width - options.width - GAP;
    let title = flow::paragraph(&figure.title, Font::new(13.0).bold(), Color::Ink, width, Anchor::Start)
        .padded(0.0, 4.0);
    let drawing = figures::draw(
        &simplified(figure, room),
        &Canvas { width, height: room.height - title.height, ..*room },
    );
    let margin = (room.height - title.height - drawing.height).max(0.0) / 2.0;
    flow::row(
        [topology, flow::column([title, drawing.padded(0.0, margin)], 0.0, Anchor::Start)],
        GAP,
        Anchor::Start,
    )
}

/// Returns the text under the still picture of a scenario's opening step, given the scenario's caption.
pub fn story(caption: &str) -> String {
    format!("In this scenario: {caption}")
}

/// Returns the figure without the logs under it, unless the room is high enough for both.
fn simplified<'a>(figure: &'a Figure, room: &Canvas<'_>) -> Cow<'a, Figure> {
    let mut figure = Cow::Borrowed(figure);
    if figure.strip.is_some() && room.height < STRIP_ROOM_HEIGHT_MIN {
        figure.to_mut().strip = None;
    }
    figure
}
