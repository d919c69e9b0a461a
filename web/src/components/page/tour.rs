//! A tour's card: one sentence, and one main button.

use super::guide::{MainButton, previous_button};
use crate::components::actions::Slider;
use crate::components::course::{BuiltInLesson, LessonKind};
use crate::navigation::location;
use crate::playback::tour::TourView;
use crate::state::{GuideAction, RunAction, Scene, TourAction, use_query, use_run, use_scene};
use crate::ui::ByAddress;
use yew::prelude::*;

const PLAY_LABEL: &str = "Play with a live cluster";

/// The current sentence and the buttons. The last screen offers the live cluster and the lesson.
#[component]
pub(super) fn TourCard() -> Html {
    let (run, scene, query) = (use_run(), use_scene(), use_query());
    let dispatcher = &scene.dispatcher;
    let Some(tour) = &run.tour else { return Html::default() };
    html! {
        <section class="tour" aria-label="Guided tour">
            <p role="status" aria-live="polite">{ &tour.sentence }</p>
            if let Some(slider) = tour.slider {
                <Slider scene={scene.clone()} node={tour.node} slider={ByAddress(slider)} />
            }
            <div class="button-row guide-buttons">
                { main_button(tour, run.playing).render(dispatcher) }
                if tour.is_finished && !query.embed {
                    { for lesson_button(&scene).map(|button| button.render(dispatcher)) }
                }
                { previous_button("Back", &run, dispatcher) }
                if !tour.is_finished {
                    <button type="button" class="quiet" onclick={dispatcher.callback(RunAction::OpenLive)}>{ PLAY_LABEL }</button>
                }
            </div>
        </section>
    }
}

fn main_button(tour: &TourView, is_playing: bool) -> MainButton {
    if let Some(label) = &tour.action {
        MainButton::primary(label, TourAction::Act)
    } else if tour.is_finished {
        MainButton::primary(PLAY_LABEL, RunAction::OpenLive)
    } else if tour.is_off_track {
        MainButton::primary("Start over", GuideAction::Restart)
    } else {
        MainButton::primary(if is_playing { "Skip" } else { "Next" }, GuideAction::Next)
    }
}

/// Returns the button that opens the system's lesson. A page that was saved as one file has no lessons.
fn lesson_button(scene: &Scene) -> Option<MainButton> {
    let lesson = BuiltInLesson::about(scene.meta.slug, LessonKind::Lesson)
        .filter(|_| location::site_of_saved_file().is_none())?;
    Some(MainButton::plain("Take the lesson", RunAction::FetchLesson(lesson.address())))
}
