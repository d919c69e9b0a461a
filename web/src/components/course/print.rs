//! *Print sheets and keys*: the lecturer names a class, and gets two PDFs.

use super::marking::read_roster;
use super::picker::{LessonPicker, Offered};
use crate::components::manual;
use crate::components::panel::{ToolPanel, worker_failure};
use crate::components::tools::save_file;
use crate::state::{LessonSource, TaskHandle, use_run, use_task};
use crate::ui::file::{file_stem, take_chosen};
use crate::ui::{Button, Select, SelectProps};
use crate::worker::jobs::variant::VariantRequest;
use crate::worker::jobs::{CheckVariant, ExportSheets, ReadRoster};
use playground_course::assignment;
use playground_course::lesson::Lesson;
use playground_export::{Exported, Paper, Progress, SHEETS_MAX, SheetsRequest};
use playground_scene::words::{capitalised, counted};
use std::rc::Rc;
use wasm_bindgen_futures::spawn_local;
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// The content of the dialog, which starts with the open lesson.
#[component]
pub fn PrintSheets() -> Html {
    let run = use_run();
    let markdown = use_state(|| {
        let state = run
            .shown_lesson()
            .filter(|state| !state.lesson.is_homework && state.lesson.questions().next().is_some())?;
        Some(state.origin.markdown.clone())
    });
    let set_markdown = markdown.setter();
    let on_pick = move |source: Option<LessonSource>| set_markdown.set(source.map(|own| own.markdown));
    html! {
        <ToolPanel id="print-sheets" class="set-homework" label="Problem sheets">
            <LessonPicker id="printed-lesson" offered={Offered::Sheets} {on_pick} />
            if let Some(markdown) = &*markdown {
                <CheckedSheet key={assignment::id_of(markdown)} markdown={markdown.clone()} />
            } else {
                <p>{ "Choose a sheet. Each student gets a variant, and you get its key." }</p>
            }
            { manual::link_row(&[manual::SHEETS]) }
        </ToolPanel>
    }
}

#[derive(Properties, PartialEq)]
struct CheckedSheetProps {
    markdown: Rc<str>,
}

/// Has a worker check a lesson, and then renders its form.
#[component]
fn CheckedSheet(CheckedSheetProps { markdown }: &CheckedSheetProps) -> Html {
    let check = use_task::<CheckVariant>();
    use_effect_with(markdown.clone(), {
        let check = check.clone();
        move |markdown| {
            check.start(VariantRequest { markdown: markdown.to_string(), student: None, homework: None })
        }
    });
    let report = check.result();
    match report.as_deref().and_then(|report| report.as_ref().ok()).map(|report| &report.checked) {
        Some(checked) => match (&checked.lesson, checked.first_error()) {
            (Some(lesson), _) => html! { <PrintForm lesson={lesson.clone()} /> },
            (None, mistake) => alert(&format!(
                "the lesson has a mistake in {}",
                mistake.map(ToString::to_string).unwrap_or_default()
            )),
        },
        None if check.phase().has_failed() => worker_failure(&check),
        None => html! { <progress aria-label="Checking the lesson" /> },
    }
}

#[derive(Properties, PartialEq)]
pub(super) struct PrintFormProps {
    pub(super) lesson: Lesson,
}

/// The class and the paper, a button that draws the sheets, and then the buttons that save them.
#[component]
pub(super) fn PrintForm(PrintFormProps { lesson }: &PrintFormProps) -> Html {
    let (roster, export) = (use_task::<ReadRoster>(), use_task::<ExportSheets>());
    let (copies, paper, read_error) =
        (use_state(|| "1".to_owned()), use_state(|| Paper::A4), use_state(|| None::<String>));
    let students = match (&*read_error, roster.result().as_deref()) {
        (Some(why), _) | (_, Some(Err(why))) => Err(why.trim_end_matches('.').to_owned()),
        (_, Some(Ok(class))) => {
            Ok(Vec::from_iter(class.iter().map(|(id, student)| (id.clone(), student.name.clone()))))
        }
        (None, None) => match copies.trim().parse() {
            Ok(count @ 1..=SHEETS_MAX) => Ok(SheetsRequest::numbered(count)),
            _ => Err(format!("wanted 1 to {SHEETS_MAX} copies")),
        },
    };
    let request = students.map(|students| SheetsRequest { lesson: lesson.clone(), students, paper: *paper });
    let on_copies = {
        let (copies, roster, set_error) = (copies.setter(), roster.clone(), read_error.setter());
        move |event: InputEvent| {
            roster.clear();
            set_error.set(None);
            copies.set(event.target_unchecked_into::<HtmlInputElement>().value());
        }
    };
    let on_roster = {
        let (roster, set_error) = (roster.clone(), read_error.setter());
        move |event: Event| {
            let (Some(file), roster, set_error) =
                (take_chosen(&event).pop(), roster.clone(), set_error.clone())
            else {
                return;
            };
            spawn_local(async move {
                set_error.set(read_roster(&file).await.map(|file| roster.start(file)).err())
            });
        }
    };
    let set_paper = paper.setter();
    let papers = SelectProps::of(
        "Paper",
        [(Paper::A4, "A4"), (Paper::Letter, "Letter")],
        *paper,
        (move |own| set_paper.set(own)).into(),
    );
    let roster_name = roster.request().filter(|_| roster.result().is_some()).map(|file| file.name.clone());
    let points = lesson.questions().map(|question| question.points as usize).sum();
    html! {
        <>
            <p><b>{ &lesson.title }</b>{ format!(": {}, {}.", counted(lesson.questions().count(), "question"), counted(points, "point")) }</p>
            <div class="button-row print-class">
                <label>{ "Copies " }<input id="print-copies" type="text" inputmode="numeric" value={if roster_name.is_some() { String::new() } else { (*copies).clone() }} oninput={on_copies} /></label>
                <label class="button file-button">
                    { roster_name.map_or("Use a roster".into(), |name| format!("Roster: {name}")) }
                    <input id="print-roster" type="file" accept=".csv,.tsv,.txt,.xlsx" onchange={on_roster} />
                </label>
                <Select ..papers />
            </div>
            { worker_failure(&roster) }
            if roster.phase().is_busy() {
                <progress aria-label="Reading the roster" />
            } else {
                { request.map_or_else(|why| alert(&why), |request| drawing(&export, request)) }
            }
        </>
    }
}

/// Renders the button that starts or cancels the export of `request`, with its progress or its files.
fn drawing(export: &TaskHandle<ExportSheets>, request: SheetsRequest) -> Html {
    let report = export.result().filter(|_| export.request().as_deref() == Some(&request));
    let (stem, count) = (file_stem(&request.lesson.title, "sheet"), counted(request.students.len(), "sheet"));
    let progress = export.progress().filter(|_| export.phase().is_busy()).map(|progress| *progress);
    let (label, onclick) = if export.phase().is_busy() {
        ("Cancel".into(), export.callback(TaskHandle::cancel))
    } else {
        let export = export.clone();
        (format!("Draw {count} with keys"), Callback::from(move |_| export.start(request.clone())))
    };
    let outcome = match report.as_deref() {
        Some(Ok(exported)) => html! { <SaveButtons exported={Rc::new(exported.clone())} {stem} /> },
        Some(Err(why)) => alert(&why.to_string()),
        None => worker_failure(export),
    };
    html! {
        <>
            <div class="button-row">
                <Button {label} class={classes!(report.is_none().then_some("primary"))} {onclick} />
                if let Some(Progress { done, total }) = progress {
                    <progress aria-label="Sheets drawn" value={done.to_string()} max={total.to_string()} />
                }
            </div>
            { outcome }
        </>
    }
}

#[derive(Properties, PartialEq)]
struct SaveButtonsProps {
    exported: Rc<Exported>,
    /// The name of the sheets' file, without its extension.
    stem: AttrValue,
}

/// One button for each file, because a browser may block a second download from one click.
#[component]
fn SaveButtons(SaveButtonsProps { exported, stem }: &SaveButtonsProps) -> Html {
    let status = use_state(String::new);
    let save = |index: usize, ending: &str| {
        let (exported, name, status) = (exported.clone(), format!("{stem}{ending}.pdf"), status.setter());
        move |_: MouseEvent| {
            status.set(
                save_file(&exported, index, &name, "").unwrap_or_else(|why| format!("Not saved: {why}.")),
            )
        }
    };
    html! {
        <>
            <div class="button-row">
                <Button label="Save the sheets" class="primary" onclick={save(0, "")} />
                <Button label="Save the keys" class="primary" onclick={save(1, "-keys")} />
            </div>
            <p class="fine" role="status">{ &*status }</p>
        </>
    }
}

fn alert(clause: &str) -> Html {
    html! { <p class="course-error" role="alert">{ format!("{}.", capitalised(clause)) }</p> }
}
