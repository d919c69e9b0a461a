//! The list of a protocol's scenarios.

use crate::state::{
    DialogKind, LIVE_TITLE, LayoutAction, RunAction, RunState, TourAction, use_dispatcher, use_query, use_run,
};
use crate::ui::menu_item;
use playground_engine::scenario::{GROUPS, Scenario};
use yew::prelude::*;

/// The way to the catalogue, the protocol's live cluster and tour, its scenarios by group, and its prepared pairs.
#[component]
pub fn ScenarioList() -> Html {
    let (run, query, dispatcher) = (use_run(), use_query(), use_dispatcher());
    let entry = run.entry;
    let groups = GROUPS.into_iter().enumerate().filter_map(|(group, title)| {
        let scenarios: Vec<_> =
            entry.scenarios.iter().filter(|scenario| entry.group(scenario) as usize == group).collect();
        (!scenarios.is_empty()).then_some((title, scenarios))
    });
    html! {
        <div class="scenarios">
            if !query.embed {
                { menu_item("Other systems", "", dispatcher.callback(LayoutAction::OpenDialog(DialogKind::Catalogue))) }
                { menu_item(LIVE_TITLE, "", dispatcher.callback(RunAction::OpenLive)) }
            }
            if entry.meta.tour.is_some() && !query.embed {
                { menu_item("Guided tour", "", dispatcher.callback(TourAction::Start)) }
            }
            for (title, scenarios) in groups {
                <h2>{ title }</h2>
                for scenario in scenarios {
                    <button type="button" class="item" aria-pressed={is_open(scenario, &run).to_string()}
                        onclick={dispatcher.callback(RunAction::OpenScenario(scenario.id.into()))}>
                        { scenario.title }
                    </button>
                }
            }
            if !entry.meta.pairs.is_empty() {
                <h2>{ "Side by side" }</h2>
                for pair in entry.meta.pairs {
                    <button type="button" class="item" aria-pressed={is_open(pair, &run).to_string()}
                        onclick={dispatcher.callback(RunAction::OpenFragment(format!("{}/{}", entry.meta.slug, pair.id)))}>
                        { pair.title }
                    </button>
                }
            }
        </div>
    }
}

/// Returns whether the run is this scenario.
pub(super) fn is_open(scenario: &Scenario, run: &RunState) -> bool {
    run.scenario.is_some_and(|open| open.id == scenario.id)
}
