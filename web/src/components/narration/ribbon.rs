//! The phase ribbon: the protocol's phases with the current one marked, once for each instance in progress.

use super::terms::with_terms;
use crate::state::{Scene, use_scene};
use playground_core::view::PhaseTrack;
use yew::prelude::*;

/// At most this many instances are shown. The rest are counted.
const TRACKS_MAX: usize = 3;

/// The phases of the newest instances.
#[component]
pub fn PhaseRibbon() -> Html {
    let scene = use_scene();
    let tracks = &scene.frame.phases;
    let hidden = tracks.len().saturating_sub(TRACKS_MAX);
    html! {
        <div class="ribbon" role="group" aria-label="Phases">
            { for tracks[hidden..].iter().map(|track| phase_track(&scene, track)) }
            if hidden > 0 {
                <span class="ribbon-more">{ format!("and {hidden} more") }</span>
            }
        </div>
    }
}

fn phase_track(scene: &Scene, track: &PhaseTrack) -> Html {
    let phases = track.phases.iter().enumerate().map(|(index, phase)| {
        let (class, aria_current) = match track.current {
            Some(current) if index == current => ("phase is-current", Some("step")),
            Some(current) if index < current => ("phase is-past", None),
            _ => ("phase", None),
        };
        html! { <li aria-current={aria_current} {class}>{ with_terms(scene, phase) }</li> }
    });
    html! {
        <div class="track">
            <span class="track-title">{ with_terms(scene, &track.title) }</span>
            <ol>{ for phases }</ol>
        </div>
    }
}
