//! A tour's card: one sentence, and one main button.

use super::guide::{MainButton, OPEN_CATALOGUE, previous_button};
use crate::components::actions::Slider;
use crate::components::course::{BuiltInLesson, LessonKind};
use crate::components::destination::Destination;
use crate::components::narration::suggestion_buttons;
use crate::navigation::location;
use crate::playback::tour::TourView;
use crate::protocols::Listing;
use crate::state::{GuideAction, RunAction, Scene, TourAction, use_query, use_run, use_scene};
use crate::ui::ByAddress;
use playground_program::catalogue::is_built_in_program;
use yew::prelude::*;

/// The current sentence and the buttons, and at the end what to try next.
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
            if tour.is_finished && !query.embed {
                <div class="tour-try" role="group" aria-label="What to try next">
                    { suggestion_buttons(&run, dispatcher) }
                </div>
            }
            <div class="button-row guide-buttons">
                { main_button(tour, &scene, query.embed).render(dispatcher) }
                if tour.is_finished && !query.embed && lesson_button(&scene).is_some() {
                    { MainButton { class: "button", ..next_system_button(&scene) }.render(dispatcher) }
                }
                if tour.action.is_none() && !tour.is_finished && !tour.is_off_track {
                    <button type="button" class="quiet tour-pause" onclick={dispatcher.callback(RunAction::TogglePlay)}>
                        { if tour.is_running { "Pause" } else { "Continue" } }
                    </button>
                }
                { previous_button("Back", &run, dispatcher) }
                <button type="button" class="quiet" onclick={dispatcher.callback(RunAction::OpenLive)}>{ "Explore freely" }</button>
            </div>
            if tour.is_finished && !query.embed {
                <nav class="tour-more" aria-label="Also on this site">
                    { "Also on this site:" }
                    { for real_failure_button(&scene).map(|button| button.render(dispatcher)) }
                    { for Destination::ALL.map(|own| own.control("quiet", None, dispatcher)) }
                </nav>
            }
        </section>
    }
}

fn main_button(tour: &TourView, scene: &Scene, is_embedded: bool) -> MainButton {
    if let Some(label) = &tour.action {
        // The stage has the same button beside the node. The style sheet shows whichever fits the screen.
        let class = if scene.tour_action.is_some() { "button primary is-turn" } else { "button primary" };
        MainButton { class, ..MainButton::primary(label, TourAction::Act) }
    } else if tour.is_finished && !is_embedded {
        lesson_button(scene).unwrap_or_else(|| next_system_button(scene))
    } else if tour.is_finished || tour.is_off_track {
        MainButton::primary("Start over", GuideAction::Restart)
    } else {
        MainButton::primary("Next", GuideAction::Next)
    }
}

/// Returns the button that opens the system's lesson. A page that was saved as one file has no lessons.
fn lesson_button(scene: &Scene) -> Option<MainButton> {
    let lesson = BuiltInLesson::about(scene.meta.slug, LessonKind::Lesson)
        .filter(|_| location::site_of_saved_file().is_none())?;
    Some(MainButton::primary("Take the lesson", RunAction::FetchLesson(lesson.address())))
}

/// Returns the button that opens the system's first real failure, if the system has one and offers its lesson.
fn real_failure_button(scene: &Scene) -> Option<MainButton> {
    lesson_button(scene)?;
    let failure = BuiltInLesson::about(scene.meta.slug, LessonKind::RealFailure)?;
    let open = RunAction::FetchLesson(failure.address());
    Some(MainButton { class: "quiet", ..MainButton::primary("A real failure", open) })
}

fn next_system_button(scene: &Scene) -> MainButton {
    let protocols = Listing::all().iter().filter(|listing| !is_built_in_program(listing.slug));
    match protocols.skip_while(|listing| listing.slug != scene.meta.slug).nth(1) {
        Some(next) => {
            MainButton::primary(format!("Next: {}", next.title), RunAction::OpenProtocol(next.slug))
        }
        None => MainButton::primary("All systems", OPEN_CATALOGUE),
    }
}
