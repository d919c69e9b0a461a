//! The buttons that export and import the student's progress.

use crate::navigation::lesson::site_folder;
use crate::playback::lesson::transfer;
use crate::state::{RunAction, use_dispatcher};
use crate::ui::file::TextFileButton;
use yew::prelude::*;

/// Properties of [`ProgressFile`].
#[derive(Properties, PartialEq)]
pub struct ProgressFileProps {
    /// Called when a file has been merged into the stored progress.
    #[prop_or_default]
    pub on_import: Callback<()>,
}

/// Both buttons, and the outcome of the last import.
#[component]
pub fn ProgressFile(props: &ProgressFileProps) -> Html {
    let (dispatcher, outcome) = (use_dispatcher(), use_state(|| None));
    let on_export = dispatcher.callback(RunAction::ExportProgress);
    let (set_outcome, on_import) = (outcome.setter(), props.on_import.clone());
    let on_read = move |text: Result<String, String>| {
        set_outcome.set(Some(text.and_then(|text| import(&text))));
        dispatcher.send_background(RunAction::RefreshProgress);
        on_import.emit(());
    };
    html! {
        <div class="button-row progress-file">
            <button type="button" class="button" title="Saves your work on all lessons as a file" onclick={on_export}>
                { "Export progress" }
            </button>
            <TextFileButton id="progress-file" label="Import progress" accept=".json" bytes_max={transfer::FILE_BYTES_MAX} {on_read} />
            if let Some(Err(message)) = &*outcome {
                <p class="course-error" role="alert">{ message }</p>
            } else if outcome.is_some() {
                <p role="status">{ "The file’s progress was added to yours." }</p>
            }
        </div>
    }
}

fn import(text: &str) -> Result<(), String> {
    let is_stored =
        transfer::import(text, &site_folder()).map_err(|why| format!("Nothing was imported: {why}."))?;
    if !is_stored {
        return Err("This browser’s storage is full or blocked. The progress lasts only until you close the page, so keep the file.".into());
    }
    Ok(())
}
