//! The form that places the nodes in regions, and cuts off or crashes a region.

use crate::playback::params::with_value;
use crate::state::{Dispatcher, RunAction, RunState, use_dispatcher, use_run};
use crate::ui::{CorrectionOutput, NumberField, Select, SelectOption};
use playground_course::live::cut_off_region;
use playground_engine::action::{Command, CutFate};
use playground_engine::id::NodeId;
use playground_engine::recipe::Recipe;
use playground_engine::regions::{REGIONS_MAX, ROUND_TRIP_MS_MAX, RegionMap, Regions};
use playground_engine::view::{NodeFrame, Status};
use playground_scene::topology::large_cluster;
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// The names that new regions get.
const NAMES: [&str; REGIONS_MAX] = ["North", "West", "East", "South", "Centre", "Overseas"];

/// Returns the regions that the page offers first.
pub(super) fn three_regions() -> Regions {
    Regions::named(&NAMES[..3])
}

/// The choice between one data centre and regions, with the table of the regions. A change plays the run again.
#[component]
pub(super) fn RegionsForm() -> Html {
    let (run, dispatcher, refusal) = (use_run(), use_dispatcher(), use_state(|| None));
    let on_change = {
        let (run, dispatcher, refusal) = (run.clone(), dispatcher.clone(), refusal.setter());
        Callback::from(move |regions| {
            let settings = Recipe { regions, ..run.recipe.start() };
            let error = run.entry.open(&settings).err().map(|error| error.to_string());
            if error.is_none() && settings.regions != run.recipe.regions {
                dispatcher.send(RunAction::Rerun(settings));
            }
            refusal.set(error);
        })
    };
    let preset = |label: &'static str, regions: Regions| {
        let is_chosen = regions == run.recipe.regions;
        let onclick = on_change.reform(move |_| regions.clone());
        html! { <button type="button" class="button" aria-pressed={is_chosen.to_string()} {onclick}>{ label }</button> }
    };
    html! {
        <div class="regions-form">
            <div class="button-row">
                { preset("One data centre", Regions::default()) }
                { preset("Three regions", three_regions()) }
            </div>
            if let Some(map) = &run.frame.regions {
                { timeout_advice(&run, &dispatcher) }
                { for (0..map.regions.0.len()).map(|region| region_row(&run, map, region, &on_change, &dispatcher)) }
                if let Some(why) = &*refusal {
                    <p class="lost" role="alert">{ format!("Not applied: {why}.") }</p>
                }
                { count_buttons(&map.regions, &on_change) }
                { round_trip_table(&map.regions, &on_change) }
                if !large_cluster::is_needed(&run.frame) {
                    <fieldset>
                        <legend>{ "Region of each node" }</legend>
                        <div class="region-choices">{ for run.frame.nodes.iter().map(|node| node_choice(&run, map, node, &on_change)) }</div>
                    </fieldset>
                }
            }
        </div>
    }
}

/// Says which timeouts are too short for the distances, if any are, and offers fitting ones.
fn timeout_advice(run: &RunState, dispatcher: &Dispatcher) -> Html {
    let short = run.session.borrow().short_timeouts();
    if short.is_empty() {
        return Html::default();
    }
    let fitted =
        short.iter().fold(run.recipe.start(), |settings, (spec, value)| with_value(&settings, spec, *value));
    let needs = Vec::from_iter(
        short.iter().map(|(spec, value)| format!("“{}” needs {}", spec.title, spec.describe(*value))),
    );
    html! {
        <div class="row">
            <p class="advice" role="status">{ format!("The timeouts are too short for these distances: {}.", needs.join(", ")) }</p>
            <button type="button" class="button" onclick={dispatcher.callback(RunAction::Rerun(fitted))}>{ "Use fitting timeouts" }</button>
        </div>
    }
}

/// Renders a region's name, and the buttons for its faults.
fn region_row(
    run: &RunState,
    map: &RegionMap,
    region: usize,
    on_change: &Callback<Regions>,
    dispatcher: &Dispatcher,
) -> Html {
    let (regions, name) = (map.regions.clone(), &map.regions.0[region].name);
    let onchange = on_change.reform(move |event: Event| {
        let mut renamed = regions.clone();
        renamed.0[region].name = event.target_unchecked_into::<HtmlInputElement>().value().trim().into();
        renamed
    });
    let nodes = Vec::from_iter(map.nodes_in(region).into_iter().map(|node| &run.frame.nodes[node.index()]));
    let running = nodes.iter().filter(|node| node.status != Status::Crashed);
    let (verb, commands) = match Vec::from_iter(running.map(|node| Command::Crash(node.id))) {
        crashes if crashes.is_empty() => {
            ("Restart", nodes.iter().map(|node| Command::Restart(node.id)).collect())
        }
        crashes => ("Crash", crashes),
    };
    let button = |verb: &'static str, commands: Vec<Command>| {
        html! {
            <button type="button" class="button" aria-label={format!("{verb} {name}")} disabled={commands.is_empty()}
                onclick={dispatcher.callback(RunAction::Apply(commands))}>{ verb }</button>
        }
    };
    html! {
        <div class="region-row">
            <input type="text" aria-label={format!("Name of region {}", region + 1)} ~defaultValue={name.clone()} key={name.clone()} {onchange} />
            <span key="faults" class="button-row">
                { button("Cut off", Vec::from_iter(cut_off_region(&run.frame, region, CutFate::Lose))) }
                { button(verb, commands) }
            </span>
        </div>
    }
}

fn count_buttons(regions: &Regions, on_change: &Callback<Regions>) -> Html {
    let (mut more, mut fewer) = (regions.clone(), regions.clone());
    more.add(NAMES.into_iter().find(|name| regions.find(name).is_none()).unwrap_or_default());
    fewer.0.pop();
    html! {
        <div class="button-row">
            <button type="button" class="quiet" disabled={regions.0.len() == REGIONS_MAX} onclick={on_change.reform(move |_| more.clone())}>{ "Add a region" }</button>
            <button type="button" class="quiet" disabled={regions.0.len() == 1} onclick={on_change.reform(move |_| fewer.clone())}>{ "Remove the last" }</button>
        </div>
    }
}

/// Renders a field for the round trip of each pair of regions, and then one for each region itself.
fn round_trip_table(regions: &Regions, on_change: &Callback<Regions>) -> Html {
    let row = |(one, other): (usize, usize)| {
        let [first, second] = [one, other].map(|region| &regions.0[region].name);
        let label = if one == other { format!("within {first}") } else { format!("{first} and {second}") };
        let (id, before) = (format!("round-trip-{one}-{other}"), regions.clone());
        let on_change = on_change.reform(move |ms: u64| {
            let mut changed = before.clone();
            changed.set_round_trip_ms(one, other, ms as u32);
            changed
        });
        html! {
            <div key={id.clone()} class="row">
                <label for={id.clone()}>{ label }</label>
                <span class="measure">
                    <NumberField id={id.clone()} value={u64::from(regions.round_trip_ms(one, other))} range={0..=u64::from(ROUND_TRIP_MS_MAX)} {on_change} />
                    <span class="unit">{ "ms" }</span>
                </span>
                <CorrectionOutput />
            </div>
        }
    };
    html! {
        <fieldset>
            <legend>{ "Round trips" }</legend>
            { for regions.pairs().chain((0..regions.0.len()).map(|own| (own, own))).map(row) }
        </fieldset>
    }
}

/// Renders the list from which a node's region is chosen. All other nodes then stay where they are.
fn node_choice(run: &RunState, map: &RegionMap, node: &NodeFrame, on_change: &Callback<Regions>) -> Html {
    let options = SelectOption::numbered(map.regions.0.iter().map(|region| region.name.clone()));
    let (value, moved) = (map.region_of(node.id).to_string(), node.id);
    let (map, session) = (map.clone(), run.session.clone());
    let on_change = on_change.reform(move |chosen: String| {
        let mut regions = map.regions.clone();
        regions.0.iter_mut().for_each(|region| region.nodes.clear());
        for (id, member) in (0..).map(NodeId).zip(session.borrow().members()) {
            let region = chosen.parse().ok().filter(|_| id == moved).unwrap_or(map.region_of(id));
            regions.0[region].nodes.push(member.name.clone());
        }
        regions
    });
    html! {
        <label>
            <span translate="no">{ &node.name }</span>
            <Select label={format!("Region of {}", node.name)} {options} {value} {on_change} />
        </label>
    }
}
