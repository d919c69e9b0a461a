//! The viewer of recordings. It takes the place of the run's page while the address is `#recording`.
//!
//! It has its own reducer. The run's page is unmounted and paused meanwhile, and for the browser's Back the viewer counts as a dialog.
//!
//! The worker reads and judges a recording, and only then is the open recording replaced.
//! Following a value makes a second, shorter timeline, so stepping, lists and pictures need no filter of their own.
//! Playback renders the picture again, and needs no `Painter`.

mod details;
mod files;
mod help;
mod lists;
mod loader;
mod log;
mod module;
mod opener;
mod page;
mod picture;
mod side;
mod state;
mod transport;
mod verdict;

pub use page::RecordingPage;

use crate::components::site_header::SiteHeader;
use crate::state::{DialogKind, RunAction, use_dispatcher, use_layout, use_query, use_run};
use crate::ui::Dialog;
use crate::ui::focus::{self, STAGE_ID};
use crate::ui::hooks::use_change;
use files::Source;
use loader::{Loader, Status, use_loader};
use state::{Action, State, ViewerHandle};
use yew::prelude::*;

/// Properties of [`RecordingViewer`].
#[derive(Properties, Clone, PartialEq)]
pub(super) struct RecordingViewerProps {
    notices: Html,
    /// The files that the viewer has yet to open.
    source: Option<Source>,
    /// Called when the viewer has taken `source`.
    on_taken: Callback<()>,
}

/// The viewer. It shows nothing while the user is away, but keeps the open recording and its step.
#[component]
pub(super) fn RecordingViewer(
    RecordingViewerProps { notices, source, on_taken }: &RecordingViewerProps,
) -> Html {
    let (layout, state) = (use_layout(), use_reducer(State::default));
    let send = Callback::from(state.dispatcher());
    let loader = use_loader(send.reform(Action::Open));
    let is_shown = layout.dialog == Some(DialogKind::Recording);
    let module_dialog = module::use_module_dialog(loader.clone(), is_shown);
    let query = use_query();
    let address = use_mut_ref(|| query.recording.clone());
    {
        let (loader, send, on_taken) = (loader.clone(), send.clone(), on_taken.clone());
        use_effect_with((is_shown, source.clone()), move |(is_shown, source)| {
            if !is_shown {
                return send.emit(Action::Pause);
            }
            let linked = address.take().map(|address| Source::Address(address, query.maelstrom_verdict));
            if let Some(source) = source.clone().or(linked) {
                loader.open(source);
                on_taken.emit(());
            }
        });
    }
    if !is_shown {
        return Html::default();
    }
    let handle = state.viewer.clone().map(|viewer| ViewerHandle { viewer, send });
    html! { <><Shown {handle} {loader} notices={notices.clone()} />{ module_dialog }</> }
}

#[derive(Properties, PartialEq)]
struct ShownProps {
    handle: Option<ViewerHandle>,
    loader: Loader,
    notices: Html,
}

#[component]
fn Shown(ShownProps { handle, loader, notices }: &ShownProps) -> Html {
    let (is_column, dispatcher) = (use_layout().is_narrow, use_dispatcher());
    let run = use_run();
    use_effect_with(run.playing, move |&is_playing| {
        if is_playing {
            dispatcher.send_background(RunAction::Pause);
        }
    });
    let is_opening = !matches!(loader.status(), Status::Closed);
    let shows_help = use_state_eq(|| false);
    let set_help = Callback::from(shows_help.setter());
    // A file can be dropped while the help is open.
    let close_help = set_help.clone();
    use_change(is_opening, move |_| close_help.emit(false));
    use_focus_return(is_opening || *shows_help);
    let mut title = String::from("Recording");
    let mut buttons = vec![("Help", set_help.reform(|_| true))];
    if let Some(handle) = handle {
        title = format!("Recording · {}", handle.viewer.recording().setup.workload.name());
        buttons.insert(0, ("Open", loader.callback(|loader, _| loader.reset(Status::Choosing))));
    }
    html! {
        <div class="layout recording" data-column={is_column.then_some("")}>
            <SiteHeader {buttons}><h1>{ title }</h1></SiteHeader>
            if let Some(handle) = handle {
                <picture::Figure ..handle.clone() />
                <footer class="foot">
                    { notices.clone() }
                    <transport::Transport handle={handle.clone()} on_help={set_help.reform(|()| true)} />
                </footer>
                <side::Side ..handle.clone() />
                if is_opening && *loader.status() != Status::TestingModule {
                    <Dialog title="Open a recording" on_close={loader.callback(|loader, ()| loader.reset(Status::Closed))}>
                        { opener::opener(loader) }
                    </Dialog>
                }
            } else {
                { opener::welcome(loader) }
            }
            if *shows_help {
                <Dialog title="Help" on_close={set_help.reform(|()| false)}>{ help::help() }</Dialog>
            }
        </div>
    }
}

/// Restores the focus when a dialog closes: to the drop-down list of consistency models if that opened the dialog,
/// or to the main picture if nothing has the focus.
#[hook]
fn use_focus_return(has_dialog: bool) {
    // This is read while rendering, before the dialog takes the focus.
    let focused_list = focus::active_element().filter(|active| active.tag_name() == "SELECT");
    let origin = use_mut_ref(|| None);
    use_effect_with(has_dialog, move |&has_dialog| {
        if let Some(list) = origin.replace(focused_list).filter(|_| !has_dialog) {
            focus::focus(&list);
        }
        if focus::active_element().is_none() {
            focus::focus_id_in_place(STAGE_ID);
        }
    });
}
