//! The page on which the user types an exercise, and gets its picture and its answers.
//!
//! The address holds the exercise. So tabs, examples and what the pointer draws are all links, and Back undoes each of them.

mod editor;
mod kept;
mod pause;
mod share;
mod sheet;
mod sketch;

use super::exercise::ExerciseFigure;
use super::lazy::Lazy;
use super::tools::HistoryImport;
use crate::navigation::fragment;
use crate::state::use_query;
use crate::ui::focus::STAGE_ID;
use editor::Editor;
use playground_exercise::Kind;
use sheet::{Sheet, View, href, use_view};
use yew::prelude::*;

/// The tabs, and the exercise that the address names. In a frame it is only the exercise's figure.
#[component]
pub fn ExercisePage() -> Html {
    let (query, view) = (use_query(), use_view());
    let set_view = view.setter();
    let on_change = Callback::from(move |sheet| set_view.set(View::Typed(sheet)));
    let content = match &*view {
        View::Typed(Sheet { kind, text, is_practice }) if query.embed => {
            html! {
                <>
                    if let Some(label) = &query.label {
                        <h1 class="exercise-label">{ label }</h1>
                    }
                    <ExerciseFigure kind={*kind} text={text.clone()} is_practice={*is_practice} />
                </>
            }
        }
        View::Typed(sheet) => html! { <Editor key={sheet.kind.id()} sheet={sheet.clone()} {on_change} /> },
        View::Import => html! { <Lazy<HistoryImport> /> },
        View::Damaged(why) => {
            html! { <p class="exercise-error" role="alert">{ format!("This link can’t be opened: {why}.") }</p> }
        }
    };
    let tab = |label: &str, href: String, is_open: bool| html! { <a {href} aria-current={is_open.then_some("page")}>{ label }</a> };
    let is_open = |kind| matches!(&*view, View::Typed(sheet) if sheet.kind == kind);
    html! {
        <main class="exercise" id={STAGE_ID} tabindex="-1">
            if !query.embed {
                <nav class="exercise-tabs" aria-label="Kind of exercise">
                    { for Kind::ALL.map(|kind| tab(kind.title(), href(kind, None), is_open(kind))) }
                    { tab("Jepsen file", format!("#{}", fragment::HISTORY_IMPORT), *view == View::Import) }
                </nav>
            }
            <>{ content }</>
        </main>
    }
}
