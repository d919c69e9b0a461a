//! Saves the run as pictures, an animation or a diagram for another program. A worker writes them, with the code of `quorum export`.

mod form;
mod preview;

use crate::components::controls::shown_picture;
use crate::protocols;
use crate::state::{Placement, use_layout, use_run, use_settings, use_task};
use crate::ui::file::{self, save_bytes};
use crate::worker::jobs::Export;
use form::{Choices, form};
use playground_export::{Error, Exported, Format, Options, Progress, Request, Subject};
use playground_scene::words::{capitalised, counted, grouped};
use preview::Preview;
use yew::prelude::*;

/// The preview, the choices, and the button that saves.
#[component]
pub(super) fn ExportTab() -> Html {
    let (run, layout, settings) = (use_run(), use_layout(), use_settings());
    let choices = use_state(|| Choices::on_screen(&run, shown_picture(&run, &layout)));
    let options = Options { is_in_line: settings.placement == Placement::Line, ..choices.options(&run) };
    html! {
        <div class="exports">
            <Preview options={options.clone()} />
            { form(&choices, &run) }
            <SaveButton {options} />
        </div>
    }
}

#[derive(Properties, PartialEq)]
struct SaveButtonProps {
    options: Options,
}

/// Starts and cancels the export. It is one button, so that it keeps the focus.
#[component]
fn SaveButton(SaveButtonProps { options }: &SaveButtonProps) -> Html {
    let (run, task) = (use_run(), use_task::<Export>());
    let outcome = use_state_eq(|| None::<String>);
    let set_outcome = outcome.setter();
    use_effect_with(options.clone(), move |_| set_outcome.set(None));
    let (is_busy, progress) = (task.phase().is_busy(), task.progress().map(|progress| *progress));
    let label = if is_busy { "Cancel" } else { task.phase().start_label("Save") };
    let meta = run.entry.meta;
    let name = if protocols::is_user_program(meta.slug) {
        file::file_stem(meta.title, "program")
    } else {
        meta.slug.into()
    };
    let stem = file_stem(&name, options);
    let name =
        format!("{stem}.{}", if options.has_numbered_files() { "zip" } else { options.format.extension() });
    let is_refused = !is_busy && options.check(run.session.borrow().length()).is_err();
    let status = match &*outcome {
        _ if is_busy => "Drawing…".into(),
        Some(outcome) => outcome.clone(),
        None => advice(options).into(),
    };
    let options = Options { archive_stem: Some(stem), ..options.clone() };
    let onclick = move |event: MouseEvent| {
        // The second half of a double click would cancel what the first has started.
        if event.detail() > 1 && is_busy || is_refused {
            return;
        }
        if is_busy {
            task.cancel();
            return outcome.set(Some("Cancelled. Nothing was saved.".into()));
        }
        let (name, outcome) = (name.clone(), outcome.setter());
        let request = Request { run: run.session.borrow().recipe(), options: options.clone() };
        task.start_then(request, move |report| {
            let saved = report.and_then(|report| save_export(&report, &name, "picture"));
            outcome.set(Some(saved.unwrap_or_else(|why| format!("Not saved: {why}."))));
        });
    };
    html! {
        <div class="export-save">
            <button type="button" class={classes!("button", (!is_busy).then_some("primary"))} aria-disabled={is_refused.then_some("true")} {onclick}>
                { label }
            </button>
            <p class="fine" role="status">{ status }</p>
            if let Some(Progress { done, total: total @ 2.. }) = progress.filter(|_| is_busy) {
                <progress aria-label="Pictures drawn" value={done.to_string()} max={total.to_string()} />
            }
        </div>
    }
}

fn file_stem(slug: &str, options: &Options) -> String {
    let subject = match (options.format, options.subject) {
        (Format::Mermaid, _) => "sequence",
        (Format::Shiviz, _) => "shiviz",
        (_, Subject::Figure | Subject::Embed) => "figure",
        (_, Subject::Topology) => "topology",
        (_, Subject::SpaceTime) => "space-time",
        (_, Subject::Latency) => "latency",
    };
    let step = options.last.filter(|_| !options.has_range()).map(|step| format!("-step-{step}"));
    format!("{slug}-{subject}{}", step.unwrap_or_default())
}

/// Returns what the file is good for.
fn advice(options: &Options) -> &'static str {
    match options.format {
        _ if options.has_numbered_files() => {
            "A zip of numbered pictures that line up, for a slide’s overlays."
        }
        Format::Pdf if options.series.is_some() => "A page for each picture, for overlays in beamer.",
        Format::Pdf => "For LaTeX and print.",
        Format::Png => "For any slide or document.",
        Format::Svg | Format::Html => "Sharp at any size.",
        Format::Gif => "Each picture stays long enough to read.",
        Format::Mermaid => "A sequence diagram for Markdown.",
        Format::Shiviz => "A log with vector clocks.",
    }
}

/// Downloads the worker's answer. Returns a sentence that says so, or a clause that says why not.
/// `noun` is the sentence's word for one picture.
pub(crate) fn save_export(
    report: &Result<Exported, Error>,
    name: &str,
    noun: &str,
) -> Result<String, String> {
    save_file(report.as_ref().map_err(Error::to_string)?, 0, name, noun)
}

/// Like [`save_export`], for the file at `index`. A web page that stands in for a PDF gets its own extension.
pub(crate) fn save_file(exported: &Exported, index: usize, name: &str, noun: &str) -> Result<String, String> {
    let Exported { files, steps, warning, is_web_page, .. } = exported;
    let name =
        name.strip_suffix(".pdf").filter(|_| *is_web_page).map_or(name.into(), |stem| format!("{stem}.html"));
    save_bytes(&files[index], &name).map_err(|_| "the browser refused the download")?;
    let pictures = if steps.len() > 1 { counted(steps.len(), noun) + ", " } else { String::new() };
    let mut sentence =
        format!("Saved {name}: {pictures}{}\u{a0}kB.", grouped(files[index].len().div_ceil(1_000) as u64));
    sentence.extend(warning.as_ref().map(|warning| format!(" {}.", capitalised(warning))));
    Ok(sentence)
}
