//! The modal dialogs.

use crate::components::catalogue::Catalogue;
use crate::components::course::{CourseIndex, LessonEditor, Marking, SetHomework};
use crate::components::help::Help;
use crate::components::tools::SharePanel;
use crate::state::{DialogKind, LayoutAction, use_dispatcher, use_layout};
use crate::ui::Dialog;
use yew::prelude::*;

/// The open dialog, if there is one.
#[component]
pub(super) fn Dialogs() -> Html {
    let (layout, dispatcher) = (use_layout(), use_dispatcher());
    let (title, content) = match layout.dialog {
        None | Some(DialogKind::Recording) => return Html::default(),
        Some(DialogKind::Help) => ("Help", html! { <Help /> }),
        Some(DialogKind::Share) => ("Share", html! { <SharePanel /> }),
        Some(DialogKind::Catalogue) => ("All systems", html! { <Catalogue /> }),
        Some(DialogKind::Course | DialogKind::Labs | DialogKind::Teaching) => {
            ("Course", html! { <CourseIndex /> })
        }
        Some(DialogKind::LessonEditor) => ("Write a lesson", html! { <LessonEditor /> }),
        Some(DialogKind::Homework) => ("Set as homework", html! { <SetHomework /> }),
        Some(DialogKind::Marking) => ("Mark homework", html! { <Marking /> }),
    };
    html! { <Dialog {title} on_close={dispatcher.callback(LayoutAction::CloseDialog)}>{ content }</Dialog> }
}
