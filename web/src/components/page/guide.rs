//! The parts that tours and lessons share: the header, the card with its buttons, and the way back to a lesson.

use crate::playback::lesson::Mode;
use crate::state::{
    Action, DialogKind, GuideAction, LayoutAction, LessonAction, use_dispatcher, use_query, use_run,
};
use crate::ui::{Icon, IconButton};
use yew::prelude::*;

/// Opens the catalogue of systems.
pub(super) const OPEN_CATALOGUE: LayoutAction = LayoutAction::OpenDialog(DialogKind::Catalogue);
/// Opens the course's index.
pub(super) const OPEN_COURSE: LayoutAction = LayoutAction::OpenDialog(DialogKind::Course);

/// The guide's title and progress, and the buttons for the catalogue, the course and sharing.
#[component]
pub(super) fn GuideHeader() -> Html {
    let (run, query, dispatcher) = (use_run(), use_query(), use_dispatcher());
    let Some(guide) = run.guide() else { return Html::default() };
    html! {
        <header class="guide-head">
            <h1 title={guide.title.clone()}>{ &guide.title }</h1>
            <span class="guide-question">{ guide.subtitle }</span>
            <span class="guide-place">{ format!("{} of {}", guide.place.0, guide.place.1) }</span>
            if run.tour.is_some() {
                <button type="button" class="quiet" onclick={dispatcher.callback(OPEN_CATALOGUE)}>{ "All systems" }</button>
            }
            if !query.embed {
                <button type="button" class="quiet" title="Course: lessons with predictions and tasks"
                    onclick={dispatcher.callback(OPEN_COURSE)}>
                    { "Course" }
                </button>
                <span class="guide-share">
                    <IconButton icon={Icon::Share} title="Share"
                        onclick={dispatcher.callback(LayoutAction::OpenDialog(DialogKind::Share))} />
                </span>
            }
        </header>
    }
}

/// The first button of a guide's card.
#[derive(Clone, PartialEq)]
pub(super) struct MainButton {
    pub class: &'static str,
    pub label: String,
    pub action: Action,
}

impl MainButton {
    /// Creates a button for the step that the guide recommends.
    pub(super) fn primary(label: impl Into<String>, action: impl Into<Action>) -> Self {
        Self { class: "button primary", label: label.into(), action: action.into() }
    }

    /// Creates a button that does not draw attention.
    pub(super) fn plain(label: impl Into<String>, action: impl Into<Action>) -> Self {
        Self { class: "button", ..Self::primary(label, action) }
    }
}

/// Properties of [`GuideCard`].
#[derive(Properties, PartialEq)]
pub(super) struct GuideCardProps {
    pub class: &'static str,
    /// The accessible name.
    pub label: &'static str,
    pub main: MainButton,
    /// Called when the main button is pressed, besides its action.
    #[prop_or_default]
    pub on_main: Callback<()>,
    /// What the current page says.
    pub children: Html,
}

/// The current page over its buttons. The main button stays one element from page to page, so that it keeps the focus.
#[component]
pub(super) fn GuideCard(GuideCardProps { class, label, main, on_main, children }: &GuideCardProps) -> Html {
    let (run, dispatcher) = (use_run(), use_dispatcher());
    let (action, on_main) = (main.action.clone(), on_main.clone());
    let onclick = dispatcher.reform(move |_| {
        on_main.emit(());
        action.clone()
    });
    html! {
        <section class={*class} aria-label={*label}>
            { children.clone() }
            <div class="button-row guide-buttons">
                <button type="button" class={main.class} {onclick}>
                    { &main.label }
                </button>
                <button type="button" class="quiet" title="Back to the previous page (←)"
                    aria-disabled={(!run.has_previous_page()).then_some("true")} onclick={dispatcher.callback(GuideAction::Back)}>
                    { "Back" }
                </button>
                <button type="button" class="quiet" onclick={dispatcher.callback(GuideAction::Restart)}>{ "Start over" }</button>
                <button type="button" class="quiet" onclick={dispatcher.callback(GuideAction::Leave)}>
                    { "Explore freely" }
                </button>
            </div>
        </section>
    }
}

/// A line that leads back to the lesson that the student has left. Renders nothing if there is none.
#[component]
pub(super) fn LessonReturn() -> Html {
    let (run, query, dispatcher) = (use_run(), use_query(), use_dispatcher());
    let Some(state) = run.lesson.as_ref().filter(|state| state.mode == Mode::Away) else {
        return Html::default();
    };
    html! {
        <div class="lesson-return">
            <p>
                <b>{ &state.lesson.title }</b>
                { format!(" waits at page {}. What you do here does not change it.", state.progress.page + 1) }
            </p>
            <button type="button" class="button primary" onclick={dispatcher.callback(LessonAction::Return)}>
                { "Return to the lesson" }
            </button>
            if !query.embed {
                <button type="button" class="quiet" onclick={dispatcher.callback(LessonAction::Close)}>{ "Close lesson" }</button>
            }
        </div>
    }
}
