//! The button that gives a replicated store the steady load under which stores can be compared.

use crate::playback::params::{value_of, with_value};
use crate::state::{RunAction, use_dispatcher, use_run};
use playground_course::live::WARM_UP_MS;
use playground_engine::internal::clients_param;
use playground_engine::toolkit::client::{LOAD_MS, READS, START_MS};
use yew::prelude::*;

/// The time between two requests of a client, in milliseconds.
const INTERVAL_MS: u64 = 200;
/// The share of reads among the requests.
const READ_PERCENT: u64 = 50;

/// Offers the steady load, with a client for each region, if the system has that load and the run does not.
#[component]
pub(super) fn SteadyLoad() -> Html {
    let (run, dispatcher) = (use_run(), use_dispatcher());
    let meta = run.entry.meta;
    let can_have_load = meta.params.iter().any(|spec| spec.id == LOAD_MS.id);
    let Some(clients) = clients_param(meta).filter(|_| can_have_load && value_of(&LOAD_MS, &run.recipe) == 0)
    else {
        return Html::default();
    };
    let wanted = value_of(clients, &run.recipe).max(run.recipe.regions.0.len().max(1) as u64);
    let values = [
        (&LOAD_MS, INTERVAL_MS),
        (&READS, READ_PERCENT),
        (&START_MS, WARM_UP_MS),
        (clients, wanted.min(clients.bounds().1)),
    ];
    let settings =
        values.into_iter().fold(run.recipe.start(), |own, (spec, value)| with_value(&own, spec, value));
    html! {
        <div class="button-row">
            <button type="button" class="button" onclick={dispatcher.callback(RunAction::Rerun(settings))}
                title={format!("Starts again. Once the cluster is up, each client reads or writes every {INTERVAL_MS} ms.")}>
                { "Add a steady load" }
            </button>
        </div>
    }
}
