//! The page of a problem sheet, which has questions and no run.

use super::summary::Summary;
use super::{storage_warning, student};
use crate::components::page::dialogs::Dialogs;
use crate::components::page::notices::NoticeList;
use crate::components::prose::{lesson_line, prose_html};
use crate::components::site_header::SiteHeader;
use crate::playback::lesson::Mode;
use crate::state::{DialogKind, LayoutAction, LessonAction, use_dispatcher, use_layout, use_query, use_run};
use crate::ui::focus::{self, STAGE_ID};
use crate::ui::{dom, menu_item};
use yew::prelude::*;

/// The whole page: the prose with its questions in one column, and the link that hands them in.
#[component]
pub(in crate::components::page) fn SheetPage() -> Html {
    let (run, layout, query, dispatcher) = (use_run(), use_layout(), use_query(), use_dispatcher());
    use_effect_with(query.embed, |is_embedded| {
        if !is_embedded {
            focus::focus_id_in_place(STAGE_ID);
            dom::scroll_page_to(0.0);
        }
    });
    let Some(state) = run.shown_lesson() else { return Html::default() };
    let (lesson, open) = (&state.lesson, |dialog| dispatcher.callback(LayoutAction::OpenDialog(dialog)));
    let language = lesson.language.as_deref();
    let tools = (!query.embed && !lesson.is_homework).then(|| {
        html! {
            <>
                { menu_item("Set as homework", "", open(DialogKind::Homework)) }
                { menu_item("Print sheets and keys", "", open(DialogKind::Sheets)) }
            </>
        }
    });
    let buttons =
        vec![("Simulator", dispatcher.callback(LessonAction::Close)), ("Help", open(DialogKind::Help))];
    let title = html! { <h1>{ lesson_line(&lesson.title, language) }</h1> };
    html! {
        <div class="course-page sheet-page" data-column={layout.is_narrow.then_some("")}>
            if !query.embed {
                <SiteHeader {tools} {buttons}>{ title.clone() }</SiteHeader>
            }
            <main id={STAGE_ID} class="lesson-text" tabindex="-1">
                if query.embed {
                    { title }
                }
                { storage_warning(state, &dispatcher) }
                if lesson.is_varied() {
                    { student::student_line(state, &dispatcher) }
                }
                <div class="prose">{ prose_html(&state.page().prose, state.origin.base.as_deref(), language) }</div>
                <Summary />
                if state.progress.page > 0 && state.mode != Mode::HandedIn {
                    <div class="button-row">
                        <button type="button" class="button" onclick={dispatcher.callback(LessonAction::ShowPage(0))}>{ "Back to the tasks" }</button>
                    </div>
                }
            </main>
            <footer><NoticeList /></footer>
            <Dialogs />
        </div>
    }
}
