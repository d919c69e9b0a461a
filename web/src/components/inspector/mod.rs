//! The inspector: the properties, the state of the selected thing, and the list of events.

mod buttons;
mod events;
mod goals;
mod message;
mod node;
mod node_commands;
mod operations;
mod overview;
mod panels;
mod properties;
mod selection;
mod sentence;
mod slider;
mod step;

pub use buttons::command_row;
pub use overview::{OverviewFacts, OverviewPanels};
pub use properties::{PropertyList, PropertyListProps};
pub use selection::SelectionDetails;
pub use slider::{Slider, SliderProps};

use crate::navigation::query::PanelName;
use crate::state::{LayoutAction, Tool, use_dispatcher, use_query};
use events::EventList;
use yew::prelude::*;

/// The inspector's panels. The query can choose among them, and an embedded page has only those that it names.
#[component]
pub fn Inspector() -> Html {
    let query = use_query();
    let shows = |panel| query.shows(panel, !query.embed);
    html! {
        <>
            if shows(PanelName::Properties) {
                <PropertyList />
            }
            if !query.embed {
                <ToolButtons />
            }
            if shows(PanelName::State) {
                <SelectionDetails />
            }
            if shows(PanelName::Log) {
                <EventList />
            }
        </>
    }
}

/// The buttons that open the tools for the run as a whole.
#[component]
fn ToolButtons() -> Html {
    let dispatcher = use_dispatcher();
    let tools = [(Tool::History, "Client history"), (Tool::Search, "Search"), (Tool::Measures, "Metrics")];
    html! {
        <div class="tools">
            for (tool, label) in tools {
                <button class="button" type="button" onclick={dispatcher.callback(LayoutAction::ToggleTool(tool))}>
                    { label }
                </button>
            }
        </div>
    }
}
