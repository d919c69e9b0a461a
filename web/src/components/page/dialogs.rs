//! The modal dialogs.

use crate::components::catalogue::Catalogue;
use crate::components::course::{LessonEditor, Marking, PrintSheets, SetHomework};
use crate::components::help::Help;
use crate::components::lazy::Lazy;
use crate::components::pair::CompareChoices;
use crate::components::search::SiteSearch;
use crate::components::tools::SharePanel;
use crate::state::{DialogKind, LayoutAction, RunAction, use_dispatcher, use_layout, use_run};
use crate::ui::Dialog;
use yew::prelude::*;

/// Pauses the run while a dialog or the course hides it. A live cluster then goes on. Must stay mounted when the course replaces the run.
#[component]
pub(super) fn PauseWhileHidden() -> Html {
    let (run, layout, dispatcher) = (use_run(), use_layout(), use_dispatcher());
    // A presentation shows no dialog.
    let is_hidden = layout.course.is_some() || (layout.dialog.is_some() && run.presentation.is_none());
    let interrupted_run = use_mut_ref(|| None);
    let live_run = run.is_live().then_some(run.id);
    use_effect_with((is_hidden, is_hidden && run.playing), move |&(is_hidden, must_pause)| {
        if must_pause {
            interrupted_run.replace(live_run);
            dispatcher.send_background(RunAction::Pause);
        } else if !is_hidden && interrupted_run.take().is_some_and(|id| Some(id) == live_run) {
            dispatcher.send_background(RunAction::Play);
        }
    });
    Html::default()
}

/// Renders the open dialog, if any.
#[component]
pub(super) fn Dialogs() -> Html {
    let (layout, dispatcher) = (use_layout(), use_dispatcher());
    let (title, content) = match layout.dialog {
        None
        | Some(
            DialogKind::Recording
            | DialogKind::Course
            | DialogKind::BreakIt
            | DialogKind::Labs
            | DialogKind::Exercise
            | DialogKind::Teaching,
        ) => return Html::default(),
        Some(DialogKind::Help) => ("Help", html! { <Help /> }),
        Some(DialogKind::Share) => ("Share", html! { <Lazy<SharePanel> /> }),
        Some(DialogKind::Compare) => ("Compare with…", html! { <Lazy<CompareChoices> /> }),
        Some(DialogKind::Catalogue) => ("All systems", html! { <Lazy<Catalogue> /> }),
        Some(DialogKind::Search) => ("Search the site", html! { <SiteSearch /> }),
        Some(DialogKind::LessonEditor) => ("Write a lesson", html! { <Lazy<LessonEditor> /> }),
        Some(DialogKind::Homework) => ("Set as homework", html! { <Lazy<SetHomework> /> }),
        Some(DialogKind::Sheets) => ("Print sheets and keys", html! { <Lazy<PrintSheets> /> }),
        Some(DialogKind::Marking) => ("Mark homework", html! { <Lazy<Marking> /> }),
    };
    html! { <Dialog {title} on_close={dispatcher.callback(LayoutAction::CloseDialog)}>{ content }</Dialog> }
}
