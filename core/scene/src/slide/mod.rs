//! The picture of a slide: which of the topology and the figures are shown, and at what magnification.
//!
//! A [`Survey`] samples the steps of a slide, and chooses one [`Layout`] for all the steps. The picture is laid out on a canvas that
//! is smaller than its room, and then magnified. The page animates the topology; [`Survey::still`] draws the last step for a file.

mod adapt;
mod choice;
mod layout;
mod survey;

pub use layout::Layout;
pub use survey::{Survey, figures_or_charts};

use crate::Font;
use crate::topology::Placement;

/// The wanted size of the smallest label on a screen of 1280 × 720 pixels.
pub const LABEL_SIZE: f64 = 18.0;
/// The magnification that gives the smallest font that size.
const ZOOM: f64 = LABEL_SIZE / Font::SMALL.size;

/// The room for a slide's picture, and the presenter's choices.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Room {
    /// The width.
    pub width: f64,
    /// The height.
    pub height: f64,
    /// The wanted magnification. A picture that does not fit is magnified less.
    pub zoom: f64,
    /// How the nodes are placed.
    pub placement: Placement,
    /// Whether the topology must be shown.
    pub needs_topology: bool,
    /// The index of a figure that must be shown.
    pub needed_figure: Option<usize>,
    /// Whether other parts are added if they fit.
    pub shows_more: bool,
    /// Whether a still picture highlights the message of the last step.
    pub tells_step: bool,
    /// Whether the class is asked what happens next, which the picture must not foretell.
    pub is_question: bool,
    /// Whether to show what the slide normally leaves out.
    pub is_swapped: bool,
}

impl Room {
    /// Creates a room on a screen of 1280 × 720 pixels.
    pub const fn new(width: f64, height: f64) -> Self {
        Self {
            width,
            height,
            zoom: ZOOM,
            placement: Placement::Ring,
            needs_topology: false,
            needed_figure: None,
            shows_more: true,
            tells_step: false,
            is_question: false,
            is_swapped: false,
        }
    }
}

/// Returns [`Room::zoom`] for a screen. A window that has lost some height to the browser's bars keeps its labels' size.
pub fn zoom_for_screen(width: f64, height: f64) -> f64 {
    (ZOOM * (width / 1280.0).min((height / 720.0).max(1.0))).max(1.0)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_zoom_follows_the_screen_and_never_shrinks_a_picture() {
        let screens = [(1280.0, 720.0), (1280.0, 600.0), (1920.0, 1080.0), (3000.0, 1080.0), (390.0, 664.0)];
        assert_eq!(
            screens.map(|(width, height)| zoom_for_screen(width, height)),
            [1.5, 1.5, 2.25, 2.25, 1.0]
        );
    }
}
