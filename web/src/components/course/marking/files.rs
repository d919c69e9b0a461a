//! The buttons that open the answers and the roster.

use super::state::MarkingAction;
use crate::ui::file::{read_bytes, take_chosen};
use js_sys::Reflect;
use playground_course::homework::{ARCHIVE_BYTES_MAX, FILE_BYTES_MAX, File, Source, check_folder_size};
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

/// What a button opens.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Kind {
    Answers,
    Folder,
    Roster,
}

pub(super) fn button(kind: Kind, send: &Callback<MarkingAction>) -> Html {
    let (id, label, accept) = match kind {
        Kind::Answers => {
            ("marking-answers", "Open CSV, Excel or ZIP", Some(".csv,.tsv,.txt,.xls,.xlsx,.zip"))
        }
        Kind::Folder => ("marking-folder", "Open a folder", None),
        Kind::Roster => ("marking-roster", "Add a roster", Some(".csv,.tsv,.txt,.xlsx")),
    };
    let send = send.clone();
    let onchange = move |event: Event| {
        let files = take_chosen(&event);
        if files.is_empty() {
            return;
        }
        let send = send.clone();
        spawn_local(
            async move { send.emit(open(kind, &files).await.unwrap_or_else(MarkingAction::ShowError)) },
        );
    };
    html! {
        <label class="button file-button">
            { label }
            <input type="file" {id} {accept} webkitdirectory={kind == Kind::Folder} {onchange} />
        </label>
    }
}

async fn open(kind: Kind, files: &[web_sys::File]) -> Result<MarkingAction, String> {
    Ok(match kind {
        Kind::Answers => {
            MarkingAction::SetSource(Some(Source::File(read(&files[0], ARCHIVE_BYTES_MAX).await?)))
        }
        Kind::Folder => MarkingAction::SetSource(Some(read_folder(files).await?)),
        Kind::Roster => MarkingAction::SetRoster(Some(read_roster(&files[0]).await?)),
    })
}

/// Reads the file of a roster. The error is a sentence.
pub(in crate::components::course) async fn read_roster(file: &web_sys::File) -> Result<File, String> {
    read(file, ARCHIVE_BYTES_MAX).await
}

async fn read_folder(chosen: &[web_sys::File]) -> Result<Source, String> {
    let size = chosen.iter().map(|file| file.size().min(FILE_BYTES_MAX as f64)).sum::<f64>();
    check_folder_size(chosen.len(), size as usize).map_err(|why| format!("The folder {why}."))?;
    let (mut folder, mut files) = (String::new(), vec![]);
    for own in chosen {
        let mut file = read(own, FILE_BYTES_MAX).await?;
        let path = Reflect::get(own, &"webkitRelativePath".into()).ok().and_then(|path| path.as_string());
        if let Some((root, rest)) = path.as_deref().and_then(|path| path.split_once('/')) {
            (folder, file.name) = (root.into(), rest.into());
        }
        files.push(file);
    }
    Ok(Source::Folder(folder, files))
}

/// Reads a file, up to one byte over the limit. The worker then refuses it in the same words as `quorum grade`.
async fn read(file: &web_sys::File, bytes_max: usize) -> Result<File, String> {
    let failed = |_| format!("“{}” could not be read by the browser.", file.name());
    let start = file.slice_with_f64_and_f64(0.0, (bytes_max + 1) as f64).map_err(failed)?;
    Ok(File { name: file.name(), bytes: read_bytes(&start).await.map_err(failed)? })
}
