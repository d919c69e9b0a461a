//! The page during a tour: the system's name, the stage, one sentence, and one main button.

use super::dialogs::Dialogs;
use super::figure::StageBox;
use super::guide::{GuideCard, GuideHeader, LessonReturn, MainButton, OPEN_CATALOGUE};
use super::notices::NoticeList;
use crate::components::charts::Chart;
use crate::components::inspector::Slider;
use crate::components::narration::suggestion_buttons;
use crate::playback::tour::TourView;
use crate::protocols;
use crate::state::{GuideAction, RunAction, Scene, TourAction, use_run, use_scene};
use crate::ui::ByAddress;
use yew::prelude::*;

/// The whole page during a tour.
#[component]
pub(super) fn TourPage() -> Html {
    let run = use_run();
    // The room for the charts is there from the start, so that the stage does not move when they appear.
    let charts = run.entry.tour.filter(|tour| !tour.charts.is_empty()).map(|tour| {
        tour.charts_in(&run.frame).map(|panel| html! { <Chart panel={panel.clone()} /> }).collect::<Html>()
    });
    html! {
        <div class="layout" data-tour="">
            <main class="figure">
                <LessonReturn />
                <GuideHeader />
                <StageBox side_panels={charts} />
                <TourCard />
                <NoticeList />
            </main>
            <Dialogs />
        </div>
    }
}

/// The current sentence and the buttons, and at the end what to try next.
#[component]
fn TourCard() -> Html {
    let (run, scene) = (use_run(), use_scene());
    let Some(tour) = &run.tour else { return Html::default() };
    html! {
        <GuideCard class="tour" label="Guided tour" main={main_button(tour, &scene)}>
            <p role="status" aria-live="polite">{ &tour.sentence }</p>
            if let Some(slider) = tour.slider {
                <Slider scene={scene.clone()} node={tour.node} slider={ByAddress(slider)} />
            }
            if tour.is_finished {
                <div class="tour-try" role="group" aria-label="What to try next">
                    { suggestion_buttons(&run, &scene.dispatcher) }
                </div>
            }
        </GuideCard>
    }
}

fn main_button(tour: &TourView, scene: &Scene) -> MainButton {
    if let Some(label) = &tour.action {
        // The stage has the same button beside the node. The style sheet shows whichever fits the screen.
        let class = if scene.tour_action.is_some() { "button primary is-turn" } else { "button primary" };
        MainButton { class, ..MainButton::primary(label, TourAction::Act) }
    } else if tour.is_finished {
        let protocols = protocols::all().iter().map(|entry| entry.meta);
        match protocols.skip_while(|meta| meta.slug != scene.meta.slug).nth(1) {
            Some(next) => {
                MainButton::primary(format!("Next: {}", next.title), RunAction::OpenProtocol(next.slug))
            }
            None => MainButton::primary("All systems", OPEN_CATALOGUE),
        }
    } else if tour.is_off_track {
        MainButton::primary("Start over", GuideAction::Restart)
    } else {
        MainButton::plain(if tour.is_running { "Pause" } else { "Continue" }, RunAction::TogglePlay)
    }
}
