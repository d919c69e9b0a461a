//! The phase ribbon: the paper's phases, the present one marked, a track for each instance in progress.
//!
//! One line high, also when empty.

use crate::scene::Scene;
use crate::stage::svg::{literal, svg};
use crate::terms::taught;
use playground_core::view::PhaseTrack;
use yew::prelude::*;

/// So many instances are shown; more are counted.
const TRACKS_MAX: usize = 3;

/// The phases.
pub fn draw(scene: &Scene) -> Html {
    let tracks = &scene.frame.phases;
    let hidden = tracks.len().saturating_sub(TRACKS_MAX);
    // The newest instances are the ones in motion.
    let mut parts: Vec<Html> = tracks.iter().skip(hidden).map(|own| track(scene, own)).collect();
    if hidden > 0 {
        parts.push(svg!("span", "class" = "ribbon-more"; vec![literal(&format!("and {hidden} more"))]));
    }
    svg!("div", "class" = "ribbon", "role" = "group", "aria-label" = "Phases"; parts)
}

fn track(scene: &Scene, track: &PhaseTrack) -> Html {
    let phase = |(position, phase): (usize, &&'static str)| {
        let (class, current) = match track.current {
            Some(current) if current == position => ("phase is-current", Some("step")),
            Some(current) if position < current => ("phase is-past", None),
            _ => ("phase", None),
        };
        svg!("li", "aria-current" = current, "class" = class; taught(scene, phase))
    };
    let phases = track.phases.iter().enumerate().map(phase).collect();
    svg!("div", "class" = "track"; vec![
        svg!("span", "class" = "track-title"; taught(scene, &track.title)),
        svg!("ol"; phases),
    ])
}
