//! The tab bar of a narrow screen.

use crate::components::verdict_icon::{Verdict, VerdictIcon};
use crate::state::{DialogKind, LayoutAction, Tab, use_dispatcher, use_layout, use_run};
use yew::prelude::*;

const TABS: [(Tab, &str); 4] = [
    (Tab::Inspect, "Inspect"),
    (Tab::Events, "Events"),
    (Tab::Spacetime, "Space-time"),
    (Tab::Choose, "Setup"),
];

/// The tabs, and buttons for the catalogue and the course. The style sheet hides them on a wide screen.
#[component]
pub(super) fn Tabs() -> Html {
    let (run, layout, dispatcher) = (use_run(), use_layout(), use_dispatcher());
    let verdict = Verdict::worst(&run.findings);
    html! {
        <nav class="tabs" aria-label="Panels">
            for (tab, label) in TABS {
                <button type="button" class="tab" aria-pressed={(layout.tab == Some(tab)).to_string()}
                    onclick={dispatcher.callback(LayoutAction::ToggleTab(tab))}>
                    if tab == Tab::Inspect && verdict != Verdict::Holds {
                        <VerdictIcon {verdict} />
                    }
                    { label }
                </button>
            }
            for (dialog, label) in [(DialogKind::Catalogue, "Systems"), (DialogKind::Course, "Course")] {
                <button type="button" class="tab" aria-haspopup="dialog"
                    onclick={dispatcher.callback(LayoutAction::OpenDialog(dialog))}>
                    { label }
                </button>
            }
        </nav>
    }
}

/// Returns the value of the layout's `data-tab` attribute.
pub(super) fn tab_name(tab: Tab) -> &'static str {
    match tab {
        Tab::Inspect => "inspect",
        Tab::Events => "events",
        Tab::Spacetime => "spacetime",
        Tab::Choose => "choose",
    }
}
