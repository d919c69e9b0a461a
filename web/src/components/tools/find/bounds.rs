//! The fields for the bounds of a search for a run.

use crate::ui::{Checkbox, CorrectionOutput, NumberField, edit};
use playground_analysis::search::{FaultKind, FindQuery};
use playground_service::find::Bounds;
use std::ops::RangeInclusive;
use yew::prelude::*;

/// The limit for each of faults, operations and timeouts.
const EVENTS_MAX: u64 = 20;
const RUNS_MAX: u64 = 100_000;
const STEPS_MAX: u64 = 100_000;
/// More states would take more memory than a browser gives.
const STATES_MAX: u64 = 2_000_000;

const KINDS: [(FaultKind, &str); 9] = [
    (FaultKind::Crash, "Crashes"),
    (FaultKind::Cut, "Partitions"),
    (FaultKind::Pause, "Pauses"),
    (FaultKind::Drop, "Lost messages"),
    (FaultKind::Delay, "Delayed messages"),
    (FaultKind::Copy, "Duplicates"),
    (FaultKind::Clock, "Clock faults"),
    (FaultKind::Byzantine, "Byzantine servers"),
    (FaultKind::Disk, "Disk faults"),
];

#[derive(Properties, PartialEq)]
pub(super) struct FindBoundsProps {
    pub(super) bounds: Bounds,
    pub(super) on_change: Callback<Bounds>,
}

/// The form fields for a search's bounds. The option to widen the bounds is hidden for a predefined question, whose cluster size is fixed.
#[component]
pub(super) fn FindBounds(props: &FindBoundsProps) -> Html {
    let FindQuery { faults, operations, timers, runs, steps, states, .. } = props.bounds.query("");
    let switch = |label: &'static str, checked: bool, set: fn(Bounds, bool) -> Bounds| {
        let bounds = props.bounds.clone();
        html! { <Checkbox {label} {checked} on_change={props.on_change.reform(move |on| set(bounds.clone(), on))} /> }
    };
    let field = |id: &'static str,
                 label: &'static str,
                 value: u64,
                 range: RangeInclusive<u64>,
                 set: fn(&mut Bounds, u64)| {
        let on_change = edit(&props.bounds, &props.on_change, set);
        html! {
            <div class="row">
                <label for={id}>{ label }</label>
                <NumberField {id} {value} {range} {on_change} />
                <CorrectionOutput />
            </div>
        }
    };
    html! {
        <div class="bounds find-bounds">
            { field("find-faults", "Faults, at most", faults.into(), 0..=EVENTS_MAX, |own, value| own.faults = Some(value as u8)) }
            { field("find-operations", "Client operations, at most", operations.into(), 0..=EVENTS_MAX,
                |own, value| own.operations = Some(value as u8)) }
            if !props.bounds.has_size {
                { switch("If nothing is found, raise the bounds that I have not changed, and try a smaller cluster",
                    props.bounds.widens(), Bounds::with_widening) }
            }
            <div class="find-kinds" role="group" aria-label="Kinds of fault">
                for (kind, label) in KINDS {
                    { kind_checkbox(props, kind, label) }
                }
            </div>
            { switch("Keep to the system's assumptions", props.bounds.keeps_assumptions(), Bounds::with_assumptions) }
            { switch("Operations may change settings", props.bounds.settings, |own, settings| Bounds { settings, ..own }) }
            { field("find-runs", "Random runs", runs.into(), 0..=RUNS_MAX, |own, value| own.runs = Some(value as u32)) }
            { field("find-steps", "Steps in a random run", steps, 1..=STEPS_MAX, |own, value| own.steps = Some(value)) }
            { field("find-states", "States in the model checker", states, 0..=STATES_MAX, |own, value| own.states = Some(value)) }
            { field("find-timers", "Timeouts in the model checker", timers.into(), 0..=EVENTS_MAX,
                |own, value| own.timers = Some(value as u8)) }
        </div>
    }
}

fn kind_checkbox(props: &FindBoundsProps, kind: FaultKind, label: &'static str) -> Html {
    let (bounds, kinds) = (props.bounds.clone(), props.bounds.query("").kinds);
    let checked = kinds.contains(&kind);
    let on_change = props.on_change.reform(move |is_checked: bool| {
        // The order is fixed, so that the answer does not depend on the order of the clicks.
        let is_used = |own: &FaultKind| if *own == kind { is_checked } else { kinds.contains(own) };
        // Nearly every system assumes that disks work, so adding disk faults would otherwise have no effect.
        let assumptions = Some(bounds.keeps_assumptions() && !(is_checked && kind == FaultKind::Disk));
        Bounds { kinds: Some(FaultKind::every().filter(is_used).collect()), assumptions, ..bounds.clone() }
    });
    html! { <Checkbox {label} {checked} {on_change} /> }
}
