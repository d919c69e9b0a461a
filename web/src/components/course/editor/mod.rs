//! The editor of lessons: Markdown beside a preview, which a worker checks after each change.

mod check;
mod draft;
mod files;
mod insert;
mod preview;
mod slides;
mod source;

use super::homework::HomeworkForm;
use super::print::PrintForm;
use crate::components::draft::{DraftAction, use_draft};
use crate::components::panel::{ToolPanel, worker_failure};
use crate::state::DialogKind;
use crate::ui::Button;
use check::{Check, use_check};
use files::FileBar;
use insert::InsertBar;
use playground_course::lesson::{Diagnostic, Severity};
use playground_scene::words::counted;
use preview::Preview;
use source::{Source, move_caret};
use yew::prelude::*;

/// The half that a narrow screen shows.
#[derive(Clone, Copy, PartialEq)]
enum Pane {
    Source,
    Preview,
}

/// The content of the editor's dialog.
#[component]
pub fn LessonEditor() -> Html {
    let area = use_node_ref();
    let draft = use_draft(&draft::LESSONS);
    let on_edit = use_callback(draft.dispatcher(), |text, draft| draft.dispatch(DraftAction::Edit(text)));
    let (check, task) = use_check(draft.text.clone());
    let pane = use_state_eq(|| Pane::Source);
    let on_go_to = use_go_to(&area, pane.setter());
    let tool = use_state_eq(|| None::<DialogKind>);
    let show = |wanted: Option<DialogKind>| {
        let setter = tool.setter();
        Callback::from(move |_: MouseEvent| setter.set(wanted))
    };
    if let Some(tool) = *tool {
        return html! {
            <ToolPanel id="lesson-editor" class="set-homework" label={if tool == DialogKind::Sheets { "Problem sheets" } else { "Homework" }}>
                <div class="button-row"><Button label="Back to the editor" onclick={show(None)} /></div>
                if let Some(passed) = check.passed.as_ref().filter(|_| tool == DialogKind::Sheets) {
                    <PrintForm lesson={passed.lesson.clone()} />
                } else {
                    <HomeworkForm markdown={draft.text.clone()} />
                }
            </ToolPanel>
        };
    }
    let is_current = check.passed.as_ref().is_some_and(|passed| passed.markdown == draft.text);
    let tab = |own: Pane, label: &'static str| {
        let set_pane = pane.setter();
        html! {
            <button type="button" class="button" aria-pressed={(*pane == own).to_string()} onclick={move |_| set_pane.set(own)}>
                { label }
            </button>
        }
    };
    html! {
        <ToolPanel id="lesson-editor" class={classes!("lesson-editor", (*pane == Pane::Preview).then_some("shows-preview"))}
            label="Lesson editor">
            <FileBar draft={draft.clone()} passed={check.passed.clone()} {is_current} on_homework={show(Some(DialogKind::Homework))}
                on_print={show(Some(DialogKind::Sheets))} />
            <div class="editor-tabs">{ tab(Pane::Source, "Markdown") }{ tab(Pane::Preview, "Preview") }</div>
            <div class="editor-source">
                <InsertBar area={&area} on_edit={&on_edit} />
                <Source area={&area} text={draft.text.clone()} diagnostics={check.diagnostics.clone()} on_edit={&on_edit} />
                { diagnostic_list(&check.diagnostics, &on_go_to) }
                if task.phase().has_failed() {
                    { worker_failure(&task) }
                } else {
                    { status(&check, check.markdown.as_ref() == Some(&draft.text), task.progress().map(|own| *own)) }
                }
            </div>
            <Preview passed={check.passed.clone()} has_errors={check.count(Severity::Error) > 0} {on_go_to} />
        </ToolPanel>
    }
}

/// Returns a callback that shows the source and puts the caret at a line and column.
#[hook]
fn use_go_to(area: &NodeRef, set_pane: UseStateSetter<Pane>) -> Callback<(u32, u32)> {
    let (wanted, rerender) = (use_mut_ref(|| None), use_force_update());
    // A hidden text area cannot take the focus, so the caret moves after the render.
    use_effect({
        let (wanted, area) = (wanted.clone(), area.clone());
        move || {
            if let Some(((line, column), area)) = wanted.take().zip(area.cast()) {
                move_caret(&area, line, column);
            }
        }
    });
    use_callback((), move |position, ()| {
        wanted.replace(Some(position));
        set_pane.set(Pane::Source);
        rerender.force_update();
    })
}

fn diagnostic_list(diagnostics: &[Diagnostic], on_go_to: &Callback<(u32, u32)>) -> Html {
    let item = |&Diagnostic { line, column, severity, ref text }: &Diagnostic| {
        let (class, word) =
            if severity == Severity::Error { ("is-error", "Error") } else { ("is-warning", "Warning") };
        html! {
            <li>
                <button type="button" class={classes!("item", class)} onclick={on_go_to.reform(move |_| (line, column))}>
                    <b>{ format!("{word} at line {line}, column {column}: ") }</b>{ format!("{text}.") }
                </button>
            </li>
        }
    };
    html! { <ul class="editor-diagnostics" aria-label="Errors and warnings">{ for diagnostics.iter().map(item) }</ul> }
}

/// Renders the result of the check, or its progress if it has not reached the current text.
fn status(check: &Check, is_done: bool, progress: Option<(usize, usize)>) -> Html {
    let (errors, warnings) = (check.count(Severity::Error), check.count(Severity::Warning));
    let mut parts = vec![if errors == 0 { "No errors".to_owned() } else { counted(errors, "error") }];
    parts.extend((warnings > 0).then(|| counted(warnings, "warning")));
    if let Some(passed) = check.passed.as_ref().filter(|_| errors == 0) {
        let lesson = &passed.lesson;
        if !lesson.pages.is_empty() && !lesson.is_sheet() {
            parts.push(counted(lesson.pages.len(), "page"));
            parts.push(counted(lesson.predictions().count(), "prediction"));
            parts.push(counted(lesson.tasks().count(), "task"));
        }
        parts.extend(
            Some(lesson.questions().count())
                .filter(|count| *count > 0)
                .map(|count| counted(count, "question")),
        );
        parts.extend(
            lesson.lab.as_ref().map(|lab| format!("a lab of {}", counted(lab.stages.len(), "stage"))),
        );
    }
    html! {
        <p class="editor-status" role="status" aria-busy={(!is_done).to_string()}>
            if is_done {
                { parts.join(" · ") }
            } else {
                { "Checking…" }
                if let Some((done, total)) = progress {
                    <progress aria-label="Blocks played" value={done.to_string()} max={total.to_string()} />
                }
            }
        </p>
    }
}
