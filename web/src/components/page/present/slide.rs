//! The slide: its caption, question or task, and the picture.

use super::{Control, Overlay, button, next_lesson, on_click};
use crate::components::actions::Toolbar;
use crate::components::join::JoinCode;
use crate::components::lazy::Lazy;
use crate::components::narration::{variant_label, worst_finding};
use crate::components::pair::PairStage;
use crate::components::prose::lesson_line;
use crate::components::slide_picture::LiveSlidePicture;
use crate::components::slide_text::{caption, place_name, slide_text};
use crate::components::verdict_icon::{Verdict, VerdictIcon};
use crate::playback::presentation::PresentationView;
use crate::playback::summary::sentence;
use crate::state::{PresentAction, RunState};
use playground_course::slides::{BEFORE_QUESTION, Content};
use yew::prelude::*;

const WHAT_IF_HINT: &str = "Select a node, or drag a line between nodes to cut them apart.";

pub(super) fn render(
    view: &PresentationView,
    run: &RunState,
    is_swapped: bool,
    on_control: &Callback<Control>,
) -> Html {
    if view.is_at_end && !view.is_what_if {
        return end_slide(view, run, on_control);
    }
    let slide = &view.slide;
    let has_picture = view.is_what_if || slide.picture.is_some();
    let asks = !view.is_what_if && matches!(slide.content, Content::Question(_) | Content::Task(_));
    let base = view.origin.as_ref().and_then(|origin| origin.base.as_deref());
    html! {
        <main id="slide" class="present-slide" tabindex="-1" data-place={(!view.is_what_if).then(|| place_name(slide))}>
            <div class="present-words" role="status">
                if view.is_what_if {
                    { caption(Some(if run.pair.is_some() { "What if? First side" } else { "What if?" }), &what_if_sentence(view, run), None) }
                } else if let (Content::TurningPoint(sentence), Some(_)) = (&slide.content, &run.pair) {
                    { caption(Some("First side"), sentence, None) }
                } else {
                    { slide_text(slide, base, view.deck.language.as_deref()) }
                }
            </div>
            if has_picture {
                <div class="present-picture">
                    if run.pair.is_some() {
                        <div class="picture slide-picture"><Lazy<PairStage> /><Toolbar /></div>
                    } else {
                        <LiveSlidePicture slide={slide.clone()} is_what_if={view.is_what_if} {is_swapped} />
                    }
                </div>
            }
            if asks {
                <div class="present-ask">
                    <div class="present-code" title="Enlarge (Q)" onclick={on_click(Control::Toggle(Overlay::Code), on_control)}>
                        { join_code(view) }
                    </div>
                    if view.slide_to_reveal().is_some() {
                        { button("button primary", "Reveal", Control::Send(PresentAction::Reveal), on_control) }
                    }
                </div>
            }
            // The sides of a pair have their own findings.
            if has_picture && run.pair.is_none() {
                { status(view, run) }
            }
        </main>
    }
}

/// Renders the code that opens the lesson's current page on a phone.
pub(super) fn join_code(view: &PresentationView) -> Html {
    let Some(origin) = view.origin.clone() else { return Html::default() };
    let is_vote = view.slide.is_question();
    html! { <JoinCode {origin} deck={view.deck.clone()} page={view.page()} {is_vote} /> }
}

fn what_if_sentence(view: &PresentationView, run: &RunState) -> String {
    let step = run.narrated_frame.last.as_ref().filter(|step| step.step > view.what_if_start);
    step.map_or_else(|| WHAT_IF_HINT.into(), |step| sentence(step).plain() + ".")
}

/// Renders the label of a faulty variant, and the worst thing that has happened in the run unless the author tells that.
fn status(view: &PresentationView, run: &RunState) -> Html {
    let has_finding = view.is_what_if || view.slide.picture.is_some_and(|picture| picture.shows_more);
    let finding = worst_finding(run.entry.meta.slug, &run.findings, &run.frame, false);
    html! {
        <div class="present-status" role="status">
            if view.slide.is_question() && !view.is_what_if {
                <p class="present-note">{ BEFORE_QUESTION }</p>
            }
            if let Some(label) = variant_label(&run.frame.twins) {
                <p class="why-twin">{ label }</p>
            }
            if let Some((verdict, text)) = finding.filter(|(verdict, _)| has_finding && *verdict != Verdict::Note) {
                <p class={classes!("present-finding", verdict.class())}><VerdictIcon {verdict} /><b>{ text }</b></p>
            }
        </div>
    }
}

fn end_slide(view: &PresentationView, run: &RunState, on_control: &Callback<Control>) -> Html {
    html! {
        <main id="slide" class="present-end" tabindex="-1">
            <h2>{ "End of " }{ lesson_line(&view.deck.title, view.deck.language.as_deref()) }</h2>
            if let Some(lesson) = next_lesson(view) {
                { button("button primary", &format!("Next lesson: {}", lesson.title), Control::Send(PresentAction::Next), on_control) }
            }
            { button("button", "Start again", Control::Send(PresentAction::ShowPage(0)), on_control) }
            if run.lesson_loading.is_some() {
                <progress aria-label="Opening the next lesson" />
            }
        </main>
    }
}
