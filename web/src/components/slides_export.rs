//! Saves a presentation as a PDF. A worker writes the file, with the code of `quorum lesson slides`.

use crate::components::tools::save_export;
use crate::state::use_task;
use crate::ui::file::file_stem;
use crate::worker::jobs::ExportSlides;
use playground_course::slides::Deck;
use playground_export::Progress;
use std::rc::Rc;
use yew::prelude::*;

/// Properties of [`SlidesExport`].
#[derive(Properties, PartialEq)]
pub struct SlidesExportProps {
    /// The slides to save.
    pub deck: Rc<Deck>,
}

/// Starts the export when mounted, and shows its progress. One button cancels and restarts, so that the button keeps the focus.
#[component]
pub fn SlidesExport(SlidesExportProps { deck }: &SlidesExportProps) -> Html {
    let task = use_task::<ExportSlides>();
    let outcome = use_state_eq(|| None::<String>);
    let is_busy = task.phase().is_busy();
    let progress = task.progress().filter(|_| is_busy).map(|progress| *progress);
    let label = if is_busy { "Cancel" } else { task.phase().start_label("Save again") };
    let status = if is_busy { "Drawing…".to_owned() } else { (*outcome).clone().unwrap_or_default() };
    let deck = Rc::clone(deck);
    let start_or_cancel = Callback::from(move |()| {
        if is_busy {
            task.cancel();
            return outcome.set(Some("Cancelled. Nothing was saved.".into()));
        }
        let name = format!("{}-slides.pdf", file_stem(&deck.title, "lesson"));
        let outcome = outcome.setter();
        task.start_then((*deck).clone(), move |report| {
            let saved = report.and_then(|report| save_export(&report, &name, "slide"));
            outcome.set(Some(saved.unwrap_or_else(|why| format!("Not saved: {why}."))));
        });
    });
    let start = start_or_cancel.clone();
    use_effect_with((), move |()| start.emit(()));
    let onclick = move |event: MouseEvent| {
        // The second half of a double click would cancel what the first has started.
        if event.detail() <= 1 || !is_busy {
            start_or_cancel.emit(());
        }
    };
    html! {
        <div class="export-save slides-export">
            <button type="button" class="button" {onclick}>{ label }</button>
            <p class="fine" role="status">{ status }</p>
            if let Some(Progress { done, total }) = progress {
                <progress aria-label="Slides drawn" value={done.to_string()} max={total.to_string()} />
            }
        </div>
    }
}
