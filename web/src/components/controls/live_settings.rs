//! The speed and the size of a live cluster.

use crate::playback::params::{value_of, with_value};
use crate::state::{RunAction, use_dispatcher, use_run};
use crate::ui::{Select, SelectProps};
use playground_engine::param::ParamSpec;
use std::collections::BTreeSet;
use yew::prelude::*;

/// The factors on the normal speed, with their labels.
const SPEEDS: [(f64, &str); 5] = [(0.25, "¼×"), (0.5, "½×"), (1.0, "1×"), (3.0, "3×"), (10.0, "10×")];
/// The id of the parameter that sets the size of a cluster.
const SIZE: &str = "n";
/// The number of sizes that are listed, from the smallest. Setup has the others.
const SIZES_MAX: usize = 15;

/// The lists of a live cluster's speeds and sizes.
#[component]
pub(super) fn LiveSettings() -> Html {
    let (run, dispatcher) = (use_run(), use_dispatcher());
    let meta = run.entry.meta;
    let factor = run.live.as_ref().map_or(1.0, |live| live.factor);
    // A size that is one of the switches already has a list above the picture.
    let size = meta.params.iter().find(|spec| spec.id == SIZE && !meta.switches.contains(&SIZE));
    let size_list = |spec: &'static ParamSpec| {
        let (start, (min, max)) = (run.recipe.start(), spec.bounds());
        let current = value_of(spec, &start);
        let sizes: BTreeSet<u64> = (min..=max).take(SIZES_MAX).chain([current]).collect();
        let options = sizes.into_iter().map(|size| (size, size.to_string()));
        let on_change = dispatcher.reform(move |size| RunAction::Rerun(with_value(&start, spec, size)));
        html! { <label>{ spec.title }<Select ..SelectProps::of(spec.title, options, current, on_change) /></label> }
    };
    html! {
        <div class="switches live-settings">
            <label>
                { "Speed" }
                <Select ..SelectProps::of("Speed", SPEEDS, factor, dispatcher.reform(RunAction::SetLiveFactor)) />
            </label>
            { for size.map(size_list) }
        </div>
    }
}
