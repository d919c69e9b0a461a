//! The menu that copies an exercise as a link, a tag or a lesson's block, and saves its picture.

use super::sheet::Sheet;
use crate::components::exercise::url;
use crate::components::panel::worker_failure;
use crate::components::tools::save_export;
use crate::navigation::location;
use crate::state::{Notice, NoticeAction, TaskHandle, use_dispatcher, use_task};
use crate::ui::{Menu, dom, menu_item};
use crate::worker::jobs::ExportExercise;
use playground_exercise::{Evidence, setting};
use playground_export::Format;
use playground_export::html::escape;
use web_sys::Url;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(super) struct ShareMenuProps {
    pub sheet: Sheet,
    /// What the saved picture marks.
    pub evidence: Evidence,
}

/// The menu, with the progress of a picture that is being saved.
#[component]
pub(super) fn ShareMenu(ShareMenuProps { sheet, evidence }: &ShareMenuProps) -> Html {
    let (dispatcher, task) = (use_dispatcher(), use_task::<ExportExercise>());
    let notify = Callback::from(move |notice| dispatcher.send_background(NoticeAction::Show(notice)));
    let copy = |label: &'static str, detail, text: Option<String>| {
        let notify = notify.clone();
        let onclick = move |_| {
            let Some(text) = &text else {
                return notify.emit(Notice::error("This text is too long for a link. Share it as a file."));
            };
            let (notify, copied, text) = (notify.clone(), dom::copy_to_clipboard(text), text.clone());
            wasm_bindgen_futures::spawn_local(async move {
                let blocked = Notice::error(
                    "The browser blocked the clipboard. Select this text and copy it yourself.",
                );
                notify.emit(if copied.await {
                    Notice::hint("Copied.")
                } else {
                    Notice { link: Some(text), ..blocked }
                });
            });
        };
        menu_item(label, detail, onclick.into())
    };
    let save = |label, format: Format| {
        let (task, notify) = (task.clone(), notify.clone());
        let request = (sheet.kind, sheet.text.clone(), evidence.clone(), format);
        let name = format!("{}.{}", sheet.kind.id(), format.extension());
        let onclick = move |_| {
            let (notify, name) = (notify.clone(), name.clone());
            task.start_then(request.clone(), move |report| {
                // A failure of the worker is shown with its own button.
                let Ok(report) = report else { return };
                let saved = save_export(&report, &name, "picture");
                notify
                    .emit(saved.map_or_else(|why| Notice::error(format!("Not saved: {why}.")), Notice::hint));
            });
        };
        menu_item(label, "", onclick.into())
    };
    html! {
        <>
            <Menu id="exercise-share" label={html! { "Share" }} title="Share this exercise">
                { copy("Copy the link", "", url(sheet.kind, &sheet.text, sheet.is_practice)) }
                { copy("Copy for a web page", "An HTML tag", tag(sheet)) }
                { copy("Copy for a lesson", "A block of Markdown", Some(block(sheet))) }
                { save("Save as SVG", Format::Svg) }
                { save("Save as PDF", Format::Pdf) }
            </Menu>
            if task.phase().is_busy() {
                <p class="loading" role="status"><progress aria-label="Drawing" />{ "Drawing" }</p>
                <button type="button" class="button" onclick={task.callback(TaskHandle::cancel)}>{ "Cancel" }</button>
            }
            { worker_failure(&task) }
        </>
    }
}

/// Returns the element that embeds the exercise, with its script. The element passes the text on in a link.
fn tag(sheet: &Sheet) -> Option<String> {
    sheet.fragment()?;
    let script = Url::new_with_base("element/quorum-playground.js", &location::base_url()).ok()?.href();
    Some(format!(
        "<script src=\"{}\"></script>\n<quorum-playground exercise=\"{}\"{}><pre>\n{}\n</pre></quorum-playground>",
        escape(&script),
        sheet.kind.id(),
        if sheet.is_practice { " practise" } else { "" },
        Vec::from_iter(sheet.text.trim_end().lines().map(escape_line)).join("\n")
    ))
}

/// Escapes a line for HTML. Its tabs stay, because its columns may mean time.
fn escape_line(line: &str) -> String {
    Vec::from_iter(line.split('\t').map(escape)).join("\t")
}

/// Returns the block for a lesson. If a pasted text has a fence of backticks, the block's own fence has tildes.
fn block(sheet: &Sheet) -> String {
    let fence = if sheet.text.contains("```") { "~~~" } else { "```" };
    // Without an `ask:` line, only its points make the block a question.
    let is_unmarked = sheet.is_practice && sheet.text.lines().all(|line| setting(line, "ask").is_none());
    let points = if is_unmarked { "\npoints: 1" } else { "" };
    format!("{fence}exercise-{}\n{}{points}\n{fence}\n", sheet.kind.id(), sheet.text.trim_end())
}
