//! The buttons that replace the draft and that save it.

use super::check::Passed;
use super::draft::{STARTER, title_of};
use crate::components::course::index::LESSON_FILES;
use crate::components::course::{BuiltInLesson, sheets};
use crate::components::draft::{Draft, DraftAction, not_stored_warning};
use crate::components::tools::SaveAsHtml;
use crate::navigation::location;
use crate::ui::file::{TextFileButton, fetch_text, file_stem, save_text};
use crate::ui::{Button, Checkbox, Select, SelectOption};
use playground_course::lesson::LESSON_BYTES_MAX;
use playground_scene::words::counted;
use std::rc::Rc;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(super) struct FileBarProps {
    pub(super) draft: UseReducerHandle<Draft>,
    /// The last text that has passed the check.
    pub(super) passed: Option<Rc<Passed>>,
    /// Whether that is the draft's text.
    pub(super) is_current: bool,
    /// Called on a click on *Set as homework*.
    pub(super) on_homework: Callback<MouseEvent>,
    /// Called on a click on *Print sheets and keys*.
    pub(super) on_print: Callback<MouseEvent>,
}

/// The row of buttons that open and save the lesson draft, and the status or error message of the last such action.
#[component]
pub(super) fn FileBar(
    FileBarProps { draft, passed, is_current, on_homework, on_print }: &FileBarProps,
) -> Html {
    let error = use_state_eq(|| None::<String>);
    let has_replaced = use_state_eq(|| false);
    let keeps_help = use_state_eq(|| false);
    let on_keep_help = {
        let set_keeps_help = keeps_help.setter();
        move |is_checked| set_keeps_help.set(is_checked)
    };
    let on_replace = {
        let (draft, set_error, set_replaced) = (draft.dispatcher(), error.setter(), has_replaced.setter());
        Callback::from(move |action: Result<DraftAction, String>| {
            set_error.set(action.as_ref().err().cloned());
            if let Ok(action) = action {
                draft.dispatch(action);
                set_replaced.set(true);
            }
        })
    };
    // In a lesson with errors, a solution may stand outside a task, where it would not be removed.
    let current = passed.as_ref().filter(|_| *is_current);
    let handout =
        current.map_or(Err("the lesson must pass the check first".into()), |passed| passed.handout.clone());
    let handout = handout.map(|[plain, with_help]| if *keeps_help { with_help } else { plain });
    let title = current.map_or_else(|| title_of(&draft.text), |passed| &passed.lesson.title);
    let on_save = |text: Rc<str>, ending: &str| {
        let (set_error, name) = (error.setter(), file_stem(title, "lesson") + ending);
        Callback::from(move |_: MouseEvent| {
            let saved = save_text(&text, &name);
            set_error
                .set(saved.err().map(|_| "The browser blocked the download. Copy the text instead.".into()));
        })
    };
    let on_refused = {
        let set_error = error.setter();
        move |reason: String| set_error.set(Some(format!("Nothing was saved: {reason}.")))
    };
    html! {
        <div class="editor-files">
            <div class="button-row">
                <Select label="Start from another lesson" options={start_options(&draft.earlier)} value=""
                    on_change={start_from(&draft.earlier, &on_replace)} />
                <TextFileButton id="editor-file" label="Open a file" accept={LESSON_FILES} bytes_max={LESSON_BYTES_MAX}
                    on_read={on_replace.reform(|text: Result<_, _>| text.map(DraftAction::Open))} />
                if let Some(previous) = draft.earlier.first().filter(|_| *has_replaced).cloned() {
                    <Button label="Restore previous draft" onclick={on_replace.reform(move |_| Ok(restore(&previous)))} />
                }
                <span class="editor-gap" />
                <Button label="Save as .md" onclick={on_save(draft.text.clone(), ".md")} />
                <Button label="Save students’ copy" description="the lesson without its sample solutions"
                    onclick={handout.clone().map(|markdown| on_save(markdown, "-students.md")).unwrap_or_default()}
                    disabled_reason={handout.clone().err().map(AttrValue::from)}
                    on_disabled_click={on_refused} />
                <Button label="Set as homework" onclick={on_homework.clone()} />
                if current.is_some_and(|passed| passed.lesson.questions().next().is_some()) {
                    <Button label="Print sheets and keys" onclick={on_print.clone()} />
                }
                if let Ok(markdown) = handout {
                    <SaveAsHtml lesson={(AttrValue::from(title.to_owned()), AttrValue::from(markdown))} />
                }
            </div>
            <Checkbox label="Keep hints and explanations in the students’ copy" checked={*keeps_help} on_change={on_keep_help} />
            <p class="fine">
                { "Put the students’ copy on the site beside this page, and give them the link " }
                <code translate="no" class="editor-link">{ format!("{}?lesson={}-students.md", location::base_url(), file_stem(title, "lesson")) }</code>
                { ". Without a site, send them the HTML file." }
            </p>
            if !draft.is_stored {
                { not_stored_warning(on_save(draft.text.clone(), ".md")) }
            }
            if let Some(message) = &*error {
                <p class="course-error" role="alert">{ message }</p>
            }
        </div>
    }
}

/// Returns the lessons to start from. A value is a kind and an index: `course 3`.
fn start_options(earlier: &[String]) -> Vec<SelectOption> {
    let fixed = [SelectOption::new("", "Start from…"), SelectOption::new("starter 0", "The starter lesson")];
    let earlier = earlier.iter().enumerate().map(|(index, text)| {
        let label = format!("Earlier draft: {} ({})", title_of(text), counted(text.lines().count(), "line"));
        SelectOption::new(format!("earlier {index}"), label)
    });
    let lessons = if location::site_of_saved_file().is_none() { BuiltInLesson::all() } else { &[] };
    let course = lessons.iter().enumerate().map(|(index, lesson)| {
        let kind = lesson.kind().name();
        SelectOption::new(
            format!("course {index}"),
            format!("{kind} {}: {}", lesson.number(), lesson.short_title()),
        )
    });
    fixed.into_iter().chain(earlier).chain(sheets::options()).chain(course).collect()
}

fn restore(text: &str) -> DraftAction {
    DraftAction::Replace { text: text.into(), is_built_in: false }
}

/// Returns a callback that replaces the draft with the text chosen from [`start_options`]:
/// an earlier draft, a built-in lesson or sheet, or the starter template.
fn start_from(
    earlier: &Rc<[String]>,
    on_replace: &Callback<Result<DraftAction, String>>,
) -> Callback<String> {
    let (earlier, on_replace) = (earlier.clone(), on_replace.clone());
    let built_in = |text| DraftAction::Replace { text, is_built_in: true };
    Callback::from(move |value: String| {
        match value.split_once(' ').and_then(|(kind, index)| Some((kind, index.parse::<usize>().ok()?))) {
            Some(("earlier", index)) => on_replace.emit(Ok(restore(&earlier[index]))),
            Some(("course", index)) => {
                let (lesson, on_replace) = (&BuiltInLesson::all()[index], on_replace.clone());
                spawn_local(async move {
                    let failure = || {
                        format!(
                            "“{}” could not be loaded from the site. Your draft is unchanged.",
                            lesson.title
                        )
                    };
                    on_replace.emit(fetch_text(&lesson.address()).await.map(built_in).ok_or_else(failure));
                });
            }
            Some(_) => on_replace.emit(Ok(built_in(sheets::markdown_of(&value).unwrap_or(STARTER).into()))),
            None => {}
        }
    })
}
