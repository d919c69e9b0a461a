//! The phase ribbon: the phases of the step's subject, with the current one marked.

use super::terms::with_terms;
use crate::state::{Scene, use_scene};
use playground_engine::view::PhaseTrack;
use yew::prelude::*;

/// A bar that shows the phases of the request, round or operation that the current step belongs to.
#[component]
pub fn PhaseRibbon() -> Html {
    let scene = use_scene();
    // A track without a current phase previews the phases at the start. Later it would deny what a figure shows to be under way.
    let track = scene
        .frame
        .annotations
        .phases
        .as_ref()
        .filter(|track| track.current.is_some() || scene.frame.step == 0);
    html! {
        <div class="ribbon" role="group" aria-label="Phases">
            { track.map(|track| phase_track(&scene, track)) }
        </div>
    }
}

fn phase_track(scene: &Scene, track: &PhaseTrack) -> Html {
    let phases = track.phases.iter().enumerate().map(|(index, phase)| {
        // An earlier phase is not marked as passed: a round may have skipped it, as an abort skips the pre-commit.
        let is_current = track.current == Some(index);
        let class = classes!("phase", is_current.then_some("is-current"));
        html! { <li aria-current={is_current.then_some("step")} {class}>{ with_terms(scene, phase) }</li> }
    });
    html! {
        <div class="track">
            <span class="track-title">{ with_terms(scene, &track.title) }</span>
            <ol>{ for phases }</ol>
        </div>
    }
}
