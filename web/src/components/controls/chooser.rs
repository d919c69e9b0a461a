//! The form that sets up a run: parameters, seed, faulty variants and network.
//!
//! It is generated from the protocol's registry entry, and knows no protocol's details.

use super::network::NetworkForm;
use super::params::ParamsForm;
use super::regions::RegionsForm;
use super::scenarios::is_open;
use crate::components::verdict_icon::property_title;
use crate::playback::params::value_of;
use crate::state::{Dispatcher, RunAction, RunState, use_dispatcher, use_run};
use crate::ui::{CorrectionOutput, NumberField};
use playground_engine::protocol::Twin;
use playground_engine::view::Frame;
use yew::prelude::*;

/// The form that sets up a run.
#[component]
pub fn Chooser() -> Html {
    let (run, dispatcher) = (use_run(), use_dispatcher());
    let twins = run.entry.meta.twins;
    html! {
        <div class="choice-body">
            <section>
                <h2>{ "Regions" }</h2>
                <RegionsForm />
            </section>
            <section>
                <h2>{ "Parameters" }</h2>
                <ParamsForm />
                <SeedRow />
            </section>
            if !twins.is_empty() {
                <section>
                    <h2>{ "Faulty variants" }</h2>
                    <p class="fine">{ "Each leaves out or changes one rule, to show why the protocol needs it." }</p>
                    <ul class="twins">{ for twins.iter().map(|twin| twin_item(twin, &run, &dispatcher)) }</ul>
                </section>
            }
            <section>
                <h2>{ "Network" }</h2>
                <NetworkForm />
            </section>
        </div>
    }
}

/// Renders a check box that reruns the run with a twin's broken rule, and a button for the scenario in which it fails.
fn twin_item(twin: &'static Twin, run: &RunState, dispatcher: &Dispatcher) -> Html {
    let is_on = twin.params.iter().all(|(id, value)| {
        run.entry.meta.params.iter().any(|spec| spec.id == *id && value_of(spec, &run.recipe) == *value)
    });
    let mut toggled = run.recipe.start();
    toggled.params.retain(|(id, _)| !twin.params.iter().any(|(twin_id, _)| id == twin_id));
    if !twin.node_numbers.is_empty() {
        toggled.node_numbers = if is_on { vec![] } else { twin.node_numbers.into() };
    }
    if !is_on {
        toggled.params.extend(twin.params.iter().map(|(id, value)| ((*id).to_owned(), *value)));
    }
    html! {
        <li>
            <label class="check">
                <input type="checkbox" checked={is_on} onchange={dispatcher.callback(RunAction::Rerun(toggled))} />
                <span>
                    { twin.title }
                    <small title={property_text(&run.frame, twin.breaks).to_owned()}>
                        { format!("Violates “{}”", property_title(run.entry.meta.slug, twin.breaks)) }
                    </small>
                </span>
            </label>
            if let Some(scenario) = run.entry.shows(twin).filter(|scenario| !is_open(scenario, run)) {
                <button
                    type="button"
                    class="quiet"
                    title={scenario.title}
                    onclick={dispatcher.callback(RunAction::OpenScenario(scenario.id.into()))}
                >
                    { "See it break" }
                </button>
            }
        </li>
    }
}

/// The field for the seed, and a button that picks a random one.
#[component]
fn SeedRow() -> Html {
    let (seed, dispatcher) = (use_run().recipe.seed, use_dispatcher());
    html! {
        <div class="row">
            <label for="seed">{ "Seed" }</label>
            <span class="measure">
                <NumberField
                    id="seed"
                    value={seed}
                    range={0..=u64::MAX}
                    on_change={dispatcher.reform(RunAction::RestartWithSeed)}
                />
                <button type="button" class="quiet" onclick={dispatcher.callback(RunAction::RestartWithRandomSeed)}>
                    { "Random" }
                </button>
            </span>
            <CorrectionOutput />
        </div>
    }
}

/// Returns the sentence that states a property, or its id if the frame has no such property.
fn property_text<'a>(frame: &'a Frame, id: &'a str) -> &'a str {
    frame.verdicts.iter().find(|verdict| verdict.id == id).map_or(id, |verdict| verdict.text)
}
