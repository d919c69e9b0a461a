//! The form for the network: latency, loss, duplication, ordering and manual delivery.
//!
//! The form has no state. It shows the result of the run's commands up to the current step, so it is also right after a step
//! back or in a run opened from a link.

use crate::state::{RunAction, use_dispatcher, use_run, use_scene};
use crate::ui::{Checkbox, CorrectionOutput, NumberField, Select, SelectOption, edit};
use playground_course::lesson::ActionKind;
use playground_engine::action::Command;
use playground_engine::kernel::{Latency, LinkProfile, Shape};
use playground_engine::recipe::Recipe;
use playground_engine::time::MS;
use yew::prelude::*;

/// The latency distributions on offer, with their labels. The first is the default.
const LATENCIES: [(&str, Shape); 6] = [
    ("10 – 20 ms", Shape::Uniform { min_us: ms(10), max_us: ms(20) }),
    ("15 ms, constant", Shape::Constant { us: ms(15) }),
    ("1 – 2 ms, data centre", Shape::Uniform { min_us: ms(1), max_us: ms(2) }),
    ("50 ± 10 ms, wide area", Shape::Normal { mean_us: ms(50), sd_us: ms(10) }),
    ("from 10 ms, exponential", Shape::Exponential { floor_us: ms(10), mean_us: ms(15) }),
    ("from 10 ms, heavy tail", Shape::Pareto { scale_us: ms(10), alpha_centi: 150 }),
];

/// The settings of all links. Each change is a step of the run, so stepping back undoes it.
#[component]
pub fn NetworkForm() -> Html {
    let (run, dispatcher) = (use_run(), use_dispatcher());
    let permissions = use_scene().permissions;
    let profile = profile_at(&run.recipe, run.frame.step);
    let set_profile =
        dispatcher.reform(|profile| RunAction::command(Command::Link { from: None, to: None, profile }));
    let on_latency = edit(&profile, &set_profile, |profile, latency| profile.latency = latency);
    let on_loss = edit(&profile, &set_profile, |profile, permille| profile.loss_permille = permille);
    let on_copies = edit(&profile, &set_profile, |profile, permille| profile.duplicate_permille = permille);
    let on_fifo = edit(&profile, &set_profile, |profile, fifo| profile.fifo = fifo);
    html! {
        <div class="network">
            if permissions.allows_kind(ActionKind::Deliver) {
                <Checkbox
                    label="Manual delivery: click a message to deliver it, or hold it for more options"
                    title="Messages are held until you deliver them"
                    checked={run.frame.manual}
                    on_change={dispatcher.reform(|is_manual| RunAction::command(Command::Manual(is_manual)))}
                />
            }
            if permissions.offers_fault(ActionKind::Links) {
                { latency_row(&profile.latency, run.frame.regions.is_some(), on_latency) }
                { percent_row("Loss", "network-loss", profile.loss_permille, &on_loss) }
                { percent_row("Duplicates", "network-copies", profile.duplicate_permille, &on_copies) }
                <Checkbox label="FIFO links (no reordering)" checked={profile.fifo} on_change={on_fifo} />
            }
            if !run.frame.cuts.is_empty() && permissions.allows(&Command::HealAll) {
                <button type="button" class="button" onclick={dispatcher.callback(RunAction::command(Command::HealAll))}>
                    { "Heal all" }
                </button>
            }
        </div>
    }
}

/// Returns the profile that was last set for all links before `step`.
fn profile_at(recipe: &Recipe, step: u64) -> LinkProfile {
    let mut applied = recipe.commands.iter().rev().filter(|(after, _)| *after < step);
    let latest = applied.find_map(|(_, command)| match command {
        Command::Link { from: None, to: None, profile } => Some(profile.clone()),
        _ => None,
    });
    latest.unwrap_or_default()
}

/// Renders the list of latencies. A latency that is not on offer gets an extra option.
///
/// With regions, the default latency stands for none, and any other is added to the distance.
fn latency_row(latency: &Latency, has_regions: bool, on_change: Callback<Latency>) -> Html {
    let selected = LATENCIES.iter().position(|(_, shape)| latency.0 == [(1, *shape)]);
    let mut labels = LATENCIES.map(|(label, _)| label);
    if has_regions {
        labels[0] = "none";
    }
    let mut options = SelectOption::numbered(labels);
    if selected.is_none() {
        options.insert(0, SelectOption::new("", "set by the scenario"));
    }
    let value = selected.map(|index| index.to_string()).unwrap_or_default();
    let on_change = move |index: String| {
        if let Some((_, shape)) = index.parse().ok().and_then(|index: usize| LATENCIES.get(index)) {
            on_change.emit(Latency(vec![(1, *shape)]));
        }
    };
    html! {
        <div class="row">
            <span>{ if has_regions { "Added latency" } else { "Latency" } }</span>
            <Select label="Latency of every link" {options} {value} {on_change} />
        </div>
    }
}

/// Renders a field in percent for a share of messages. `on_change` gets the new share in permille.
fn percent_row(label: &'static str, id: &'static str, permille: u16, on_change: &Callback<u16>) -> Html {
    let on_change = on_change.reform(|percent: u64| percent as u16 * 10);
    html! {
        <div class="row">
            <label for={id}>{ label }</label>
            <span class="measure">
                <NumberField {id} value={u64::from(permille / 10)} range={0..=100} {on_change} />
                <span class="unit">{ "%" }</span>
            </span>
            <CorrectionOutput />
        </div>
    }
}

/// Converts milliseconds to microseconds.
const fn ms(count: u32) -> u32 {
    count * MS as u32
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_link_profile_applies_from_the_step_after_its_command() {
        let lossy = LinkProfile { loss_permille: 100, ..LinkProfile::default() };
        let command = Command::Link { from: None, to: None, profile: lossy.clone() };
        let recipe = Recipe { commands: vec![(4, command)], length: 9, ..Recipe::new("raft") };
        assert_eq!(profile_at(&recipe, 4), LinkProfile::default());
        assert_eq!(profile_at(&recipe, 5), lossy);
    }
}
