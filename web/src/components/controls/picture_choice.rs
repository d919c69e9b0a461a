//! The choice of what the main area shows.

use crate::state::{
    Layout, LayoutAction, MainPicture, RunState, has_debugger, use_dispatcher, use_layout, use_run,
};
use playground_scene::topology::large_cluster;
use yew::prelude::*;

/// The buttons that choose what the main area shows.
#[component]
pub fn PictureChoice() -> Html {
    let (run, layout, dispatcher) = (use_run(), use_layout(), use_dispatcher());
    let has_figures = !run.figures.is_empty();
    let shown = shown_picture(&run, &layout);
    let choices = [
        (MainPicture::Debugger, "debugger", "Debugger", has_debugger(&run, &layout)),
        (MainPicture::Figure, "figure", "Protocol view", has_figures),
        (MainPicture::Topology, "topology", "Topology", true),
        (
            MainPicture::SpaceTime,
            "space-time",
            "Space-time",
            !large_cluster::is_needed(&run.frame) && run.pair.is_none(),
        ),
    ];
    html! {
        <div class="picture-choice" role="group" aria-label="Main picture">
            for (picture, id, label, _) in choices.into_iter().filter(|(.., is_offered)| *is_offered) {
                <button
                    type="button"
                    class="quiet"
                    data-picture={id}
                    aria-pressed={(picture == shown).to_string()}
                    onclick={dispatcher.callback(LayoutAction::ShowPicture(picture))}
                >
                    { label }
                </button>
            }
        </div>
    }
}

/// Returns the picture to show for the user's choice. A system without figures has the topology in their place.
pub fn shown_picture(run: &RunState, layout: &Layout) -> MainPicture {
    // One column has no room for the topology beside a figure, and a live cluster must show its nodes and their faults.
    let default =
        if run.is_live() && layout.is_column() { MainPicture::Topology } else { MainPicture::Figure };
    match layout.picture.unwrap_or(default) {
        MainPicture::Debugger if has_debugger(run, layout) => MainPicture::Debugger,
        MainPicture::Debugger | MainPicture::Figure if run.figures.is_empty() => MainPicture::Topology,
        MainPicture::Debugger => MainPicture::Figure,
        chosen => chosen,
    }
}
