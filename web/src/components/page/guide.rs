//! The parts that tours and lessons share: their buttons, and the way back to a lesson.

use crate::playback::lesson::Mode;
use crate::state::{
    Action, DialogKind, Dispatcher, GuideAction, LayoutAction, LessonAction, RunState, use_dispatcher,
    use_query, use_run,
};
use yew::prelude::*;

/// Opens the list of challenges.
pub(super) const OPEN_BREAK_IT: LayoutAction = LayoutAction::OpenDialog(DialogKind::BreakIt);
/// Opens the course's index.
pub(super) const OPEN_COURSE: LayoutAction = LayoutAction::OpenDialog(DialogKind::Course);

/// The largest button of a guide. It stays one element from page to page, so that it keeps the focus.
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

    /// Renders the button.
    pub(super) fn render(self, dispatcher: &Dispatcher) -> Html {
        button(self.class, self.label, dispatcher.callback(self.action))
    }
}

/// Renders a plain button that is shown instead of the [`MainButton`].
pub(super) fn button(class: &'static str, label: String, onclick: Callback<MouseEvent>) -> Html {
    html! { <button type="button" {class} {onclick}>{ label }</button> }
}

/// Renders the button that leads to the previous page.
pub(super) fn previous_button(label: &'static str, run: &RunState, dispatcher: &Dispatcher) -> Html {
    html! {
        <button type="button" class="quiet" title="Go to the previous page (←)"
            aria-disabled={(!run.has_previous_page()).then_some("true")} onclick={dispatcher.callback(GuideAction::Back)}>
            { label }
        </button>
    }
}

/// Renders a button that returns to the lesson or the lab that the student has left.
#[component]
pub(super) fn LessonReturn() -> Html {
    let (run, query, dispatcher) = (use_run(), use_query(), use_dispatcher());
    let (lesson, kind, place, action) = match (&run.lesson, &run.lab) {
        (Some(state), _) if state.mode == Mode::Away => {
            (&state.lesson, "lesson", format!("at page {}", state.progress.page + 1), LessonAction::Return)
        }
        (_, Some(state)) if state.is_away => {
            (&state.lesson, "lab", "with your code".into(), LessonAction::OpenLab)
        }
        _ => return Html::default(),
    };
    html! {
        <div class="lesson-return">
            <p>
                <b>{ &lesson.title }</b>
                { format!(" waits {place}. What you do here does not change it.") }
            </p>
            <button type="button" class="button primary" onclick={dispatcher.callback(action)}>
                { format!("Return to the {kind}") }
            </button>
            if !query.embed {
                <button type="button" class="quiet" onclick={dispatcher.callback(LessonAction::Close)}>{ format!("Close {kind}") }</button>
            }
        </div>
    }
}
