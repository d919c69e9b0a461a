//! Switches between the run's page and the viewer, and takes dropped files before the viewer has been downloaded.

use super::RecordingViewer;
use super::files::Source;
use crate::components::lazy::{InPart, Lazy, closable};
use crate::parts;
use crate::state::{DialogKind, LayoutAction, RecordingOpener, use_dispatcher, use_layout, use_query};
use crate::ui::dom;
use gloo_events::{EventListener, EventListenerOptions};
use wasm_bindgen::JsCast;
use yew::prelude::*;

/// Properties of [`RecordingPage`].
#[derive(Properties, PartialEq)]
pub struct RecordingPageProps {
    /// The list of notices.
    pub notices: Html,
    /// The page of the run.
    pub children: Html,
}

/// The viewer, or else the page of the run.
#[component]
pub fn RecordingPage(RecordingPageProps { notices, children }: &RecordingPageProps) -> Html {
    let is_shown = use_layout().dialog == Some(DialogKind::Recording);
    let source = use_state(|| None);
    let set_source = source.setter();
    let on_taken = use_callback((), move |(), ()| set_source.set(None));
    let set_source = source.setter();
    let open = use_dispatcher().reform(move |source| {
        set_source.set(Some(source));
        LayoutAction::OpenDialog(DialogKind::Recording)
    });
    let opener = use_memo((), |()| RecordingOpener(open.reform(|file| Source::Files(vec![file]))));
    let query = use_query();
    use_drop(is_shown, query.embed, open);
    let viewer =
        html! { <Lazy<RecordingViewer> notices={notices.clone()} source={(*source).clone()} {on_taken} /> };
    let has_viewer = is_shown || parts::is_loaded(RecordingViewer::PART);
    html! {
        <>
            if !is_shown {
                <ContextProvider<RecordingOpener> context={(*opener).clone()}>{ children.clone() }</ContextProvider<RecordingOpener>>
            }
            if has_viewer {
                { closable(LayoutAction::CloseDialog, viewer) }
            }
        </>
    }
}

/// Opens the files that are dropped on the window. Outside the viewer, opens only files that [`is_for_viewer`] accepts.
#[hook]
fn use_drop(is_shown: bool, is_embedded: bool, open: Callback<Source>) {
    use_effect_with(is_shown, move |_| {
        let options = EventListenerOptions::enable_prevent_default();
        let listeners = (is_shown || !is_embedded).then(|| {
            [
                EventListener::new_with_options(&dom::window(), "dragover", options, |event| {
                    let data = event.unchecked_ref::<DragEvent>().data_transfer();
                    if data.is_some_and(|data| data.types().includes(&"Files".into(), 0)) {
                        event.prevent_default();
                    }
                }),
                EventListener::new_with_options(&dom::window(), "drop", options, move |event| {
                    let source =
                        Source::dropped(event.unchecked_ref()).filter(|_| !event.default_prevented());
                    if let Some(source) =
                        source.filter(|own| is_shown || own.file_named(is_for_viewer).is_some())
                    {
                        event.prevent_default();
                        open.emit(source);
                    }
                }),
            ]
        });
        move || drop(listeners)
    });
}

/// Returns whether `name` looks like a module (`.wasm`), a recording (`.gz`) or a native executable (`.exe` or no extension).
/// Executables are accepted only so that the viewer can show an error message.
fn is_for_viewer(name: &str) -> bool {
    name.rsplit_once('.').is_none_or(|(_, ending)| matches!(ending, "wasm" | "gz" | "exe"))
}
