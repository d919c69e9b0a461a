//! The viewer's header. Where a run has its tools and its link, it says why a recording has none.

use super::loader::{Loader, Status};
use super::state::ViewerHandle;
use crate::components::destination::Destination;
use crate::state::{Dispatcher, LayoutAction};
use crate::ui::{Menu, menu_item};
use yew::prelude::*;

pub(super) const NO_FORK: &str = "A recording can't be changed, forked or searched: real processes can't be copied. \
    For that, write the protocol in the simulator, under Tools, Program.";
pub(super) const NO_LINK: &str = "A recording can't be shared as a link. Send its file.";
pub(super) const KEYS: &str = "Space plays. ← and → step, and with Shift go to a fault or to evidence. Home goes to the start. \
    Escape closes the selection, or stops following a value.";

pub(super) fn header(
    handle: Option<&ViewerHandle>,
    loader: &Loader,
    dispatcher: &Dispatcher,
    is_compact: bool,
) -> Html {
    let title = handle.map_or("Recording".into(), |handle| {
        format!("Recording · {}", handle.viewer.recording().setup.workload.name())
    });
    let (leave, open) = (
        dispatcher.callback(LayoutAction::CloseDialog),
        loader.callback(|loader, _| loader.reset(Status::Choosing)),
    );
    let notes =
        [("main-menu", "Tools", NO_FORK), ("share-menu", "Share", NO_LINK), ("help-menu", "Help", KEYS)];
    let note = |text: &'static str| html! { <p class="note">{ text }</p> };
    let menu = |id, label: &'static str, content: Html| html! { <Menu {id} label={Html::from(label)} title={label}>{ content }</Menu> };
    let button = |label: &'static str, onclick: Callback<MouseEvent>| html! { <button type="button" class="quiet" {onclick}>{ label }</button> };
    let elsewhere = Destination::ALL.into_iter().filter(|own| *own != Destination::Maelstrom);
    let elsewhere = |class| Html::from_iter(elsewhere.clone().map(|own| own.control(class, dispatcher)));
    let right = match (handle, is_compact) {
        (None, false) => Html::default(),
        (None, true) => {
            let items = [menu_item("Simulator", "Back to the run", leave.clone()), elsewhere("item")];
            menu("main-menu", "Menu", Html::from_iter(items))
        }
        (Some(_), false) => [button("Open", open)]
            .into_iter()
            .chain(notes.map(|(id, label, text)| menu(id, label, note(text))))
            .collect(),
        (Some(_), true) => {
            let items = [
                menu_item("Open", "Another recording, or a module", open),
                menu_item("Simulator", "Back to the run", leave.clone()),
                elsewhere("item"),
            ];
            menu("main-menu", "Menu", items.into_iter().chain(notes.map(|(.., text)| note(text))).collect())
        }
    };
    html! {
        <header class="top">
            <div class="top-left">
                <p class="brand"><b>{ "Quorum Playground" }</b></p>
                if !is_compact {
                    { button("Simulator", leave) }
                    { elsewhere("quiet") }
                }
            </div>
            <div class="top-title"><h1>{ title }</h1></div>
            <div class="top-right">{ right }</div>
        </header>
    }
}
