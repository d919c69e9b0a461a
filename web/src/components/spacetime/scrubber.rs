//! The scrubber: a slider over all steps of the run, with its marks.

use crate::components::step_slider::StepSlider;
use crate::components::tools::likelihood::ScrubberCurve;
use crate::state::{RunAction, use_run, use_scene};
use playground_core::trace::Mark;
use playground_scene::geometry::Point;
use yew::prelude::*;

/// A slider from step 0 to the last computed step.
#[component]
pub fn Scrubber() -> Html {
    let (scene, marks) = (use_scene(), use_run().marks.clone());
    let (meta, frame) = (scene.meta, &scene.frame);
    let describe = Callback::from(move |mark: Mark| {
        format!("{}: step {}, {}", meta.mark_words(mark.kind)[0], mark.step, mark.at)
    });
    let backdrop = Callback::from(
        |(origin, step_width): (Point, f64)| html! { <ScrubberCurve {origin} {step_width} /> },
    );
    html! {
        <StepSlider step={frame.step} head={frame.head} time={frame.now.to_string()} {marks} {describe} {backdrop}
            on_seek={scene.dispatcher.reform(RunAction::Seek)} />
    }
}
