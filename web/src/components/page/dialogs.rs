//! The modal dialogs.

use crate::components::catalogue::Catalogue;
use crate::components::course::{LessonEditor, Marking, SetHomework};
use crate::components::help::Help;
use crate::components::lazy::Lazy;
use crate::components::search::SiteSearch;
use crate::components::tools::SharePanel;
use crate::state::{DialogKind, LayoutAction, RunAction, use_dispatcher, use_layout, use_run};
use crate::ui::Dialog;
use yew::prelude::*;

/// Renders the open dialog, if any. Pauses the run and its tour while a dialog or the course hides the run.
#[component]
pub(super) fn Dialogs() -> Html {
    let (layout, dispatcher) = (use_layout(), use_dispatcher());
    let run = use_run();
    let is_hidden = layout.dialog.is_some() || layout.course.is_some();
    let is_running = run.playing || run.tour.as_ref().is_some_and(|tour| tour.is_running);
    {
        let dispatcher = dispatcher.clone();
        use_effect_with(is_hidden && is_running, move |&must_pause| {
            if must_pause {
                // While a tour waits for its sentence to be read, only `TogglePlay` pauses the tour.
                dispatcher.send_background(if run.playing {
                    RunAction::Pause
                } else {
                    RunAction::TogglePlay
                });
            }
        });
    }
    let (title, content) = match layout.dialog {
        None
        | Some(
            DialogKind::Recording
            | DialogKind::Course
            | DialogKind::BreakIt
            | DialogKind::Labs
            | DialogKind::Teaching,
        ) => return Html::default(),
        Some(DialogKind::Help) => ("Help", html! { <Help /> }),
        Some(DialogKind::Share) => ("Share", html! { <Lazy<SharePanel> /> }),
        Some(DialogKind::Catalogue) => ("All systems", html! { <Lazy<Catalogue> /> }),
        Some(DialogKind::Search) => ("Search the site", html! { <SiteSearch /> }),
        Some(DialogKind::LessonEditor) => ("Write a lesson", html! { <Lazy<LessonEditor> /> }),
        Some(DialogKind::Homework) => ("Set as homework", html! { <Lazy<SetHomework> /> }),
        Some(DialogKind::Marking) => ("Mark homework", html! { <Lazy<Marking> /> }),
    };
    html! { <Dialog {title} on_close={dispatcher.callback(LayoutAction::CloseDialog)}>{ content }</Dialog> }
}
