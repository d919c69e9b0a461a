//! The page's layout. The style sheets arrange the same elements for a desktop, a phone and a frame.
//!
//! From a width of 1000 px the side panel stands beside the picture. Below that there is one column, and the document scrolls.
//! A lesson in a frame has two columns from 680 px.
//!
//! The picture must stay still. Only a tool, an unfolded control or a sentence of more than three lines takes room from it.

mod compact;
mod course;
mod dialogs;
mod figure;
mod footer;
mod front;
mod guide;
mod header;
mod lab;
mod lesson;
mod notices;
pub mod parts;
mod present;
mod printed;
mod related;
mod side_panel;
mod tour;

use super::keyboard::{use_keyboard_shortcuts, use_search_shortcut};
use super::recording::RecordingPage;
use crate::components::lazy::Lazy;
use crate::navigation::{self, Index};
use crate::playback::lesson::LessonState;
use crate::state::{DialogKind, is_compact, use_dispatcher, use_layout, use_query, use_run};
use compact::{CompactFigure, TitleRow};
use dialogs::{Dialogs, PauseWhileHidden};
use figure::{Figure, PairFigure};
use footer::Footer;
use front::FrontPage;
use header::Header;
use lab::LabPage;
use lesson::{LessonCard, LoadingPage, SheetPage};
use notices::NoticeList;
use present::PresentPage;
use printed::Printed;
use side_panel::Side;
use yew::prelude::*;

/// Renders the page of the open run, the course, or the viewer of recordings.
#[component]
pub fn Page() -> Html {
    let layout = use_layout();
    let (dispatcher, query) = (use_dispatcher(), use_query());
    use_search_shortcut(layout.course.is_some());
    let page = match layout.course {
        Some(Index::Exercise) if query.embed => course::exercise_frame(),
        Some(view) => course::course_page(view, layout.is_narrow, &dispatcher),
        None => html! { <FrontOrRunPage /> },
    };
    html! {
        <>
            <RecordingPage notices={html! { <NoticeList /> }}>{ page }</RecordingPage>
            <PauseWhileHidden />
        </>
    }
}

/// The front page stays behind the catalogue, and gives way to a lesson that is being opened, to a sheet and to the editor.
#[component]
fn FrontOrRunPage() -> Html {
    let (run, layout) = (use_run(), use_layout());
    let is_addressed = || navigation::front::is_in_address() || layout.dialog == Some(DialogKind::Catalogue);
    if run.lesson_loading.is_none() && run.shown_lesson().is_some_and(LessonState::shows_sheet) {
        html! { <Lazy<SheetPage> /> }
    } else if run.is_front() && run.lesson_loading.is_none() && is_addressed() {
        html! { <FrontPage /> }
    } else {
        html! { <RunPage /> }
    }
}

/// The header, the picture and the playback controls, with a lesson's text or the side panel beside them.
#[component]
fn RunPage() -> Html {
    use_keyboard_shortcuts();
    let (layout, query, run) = (use_layout(), use_query(), use_run());
    if let Some(view) = run.presentation.clone() {
        return html! { <Lazy<PresentPage> {view} /> };
    }
    if run.lesson_loading.is_some() {
        return html! { <LoadingPage /> };
    }
    if let Some(state) = run.shown_lab() {
        return html! { <Lazy<LabPage> state={state.clone()} /> };
    }
    let lesson = run.shown_lesson();
    let is_guided = lesson.is_some() || run.tour.is_some();
    let is_side_folded = side_panel::is_folded(&run, &layout);
    let is_compact = is_compact(&run, &layout);
    let flag = |is_set: bool| is_set.then_some("");
    html! {
        <div
            class="layout"
            data-protocol={run.entry.meta.slug}
            data-program={flag(run.program().is_some())}
            data-embed={flag(query.embed)}
            data-column={flag(layout.is_column())}
            data-side-folded={flag(is_side_folded)}
            data-live={flag(footer::shows_live_actions(&run, &query))}
            data-pair={flag(run.pair.is_some())}
            data-tour={flag(run.tour.is_some())}
            data-lesson={lesson.map(|state| if state.active_task().is_some() { "task" } else { "text" })}
            data-compact={flag(is_compact)}
            data-stageless={flag(is_compact && query.stage_parts() == [false; 2])}
        >
            if is_compact {
                <TitleRow />
            } else {
                <Header />
            }
            // Outside a lesson the Tab key reaches the controls before the many nodes of the picture.
            if lesson.is_some() {
                <Lazy<LessonCard> />
            } else {
                <Footer />
            }
            if run.pair.is_some() {
                <PairFigure />
            } else if is_compact {
                <CompactFigure />
            } else {
                <Figure />
            }
            if lesson.is_some() {
                <Footer />
            }
            if !is_guided && !is_side_folded {
                <Side />
            }
            // A pair prints its own layout.
            if query.embed && run.pair.is_none() {
                <Printed />
            }
            <Dialogs />
        </div>
    }
}
