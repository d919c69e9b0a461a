//! What to try after a run has ended: other scenarios, another value of a switch, and a twin.

use crate::playback::params::{describe_value, value_of, with_value};
use crate::state::{Dispatcher, RunAction, RunState};
use playground_engine::entry::Entry;
use playground_engine::param::{ParamKind, ParamSpec};
use playground_engine::recipe::Recipe;
use playground_engine::scenario::Scenario;
use yew::prelude::*;

/// The most suggestions at once.
const SUGGESTIONS_MAX: usize = 3;

/// Something to try with one click.
struct Suggestion {
    label: String,
    action: RunAction,
    /// Whether the suggestion opens the scenario that follows the current scenario.
    is_next: bool,
}

/// Renders a button for each thing to try after this run.
pub(super) fn suggestion_buttons(run: &RunState, dispatcher: &Dispatcher) -> Html {
    let button = |Suggestion { label, action, is_next }| {
        let class = classes!("button", "suggestion", is_next.then_some("next"));
        html! { <button type="button" {class} title={label.clone()} onclick={dispatcher.callback(action)}>{ label }</button> }
    };
    suggestions(run.entry, run.scenario, &run.recipe).into_iter().map(button).collect()
}

/// Returns the next scenario, a switch and a twin. Further scenarios stand in for what the protocol does not have.
fn suggestions(entry: &Entry, current: Option<&Scenario>, run: &Recipe) -> Vec<Suggestion> {
    let position =
        current.and_then(|current| entry.scenarios.iter().position(|other| other.id == current.id));
    let (earlier, later) = match position {
        Some(position) => (&entry.scenarios[..position], &entry.scenarios[position + 1..]),
        None => (entry.scenarios, &[][..]),
    };
    // A protocol lists its scenarios in teaching order.
    let mut others: Vec<&Scenario> = later.iter().chain(earlier).collect();
    let mut list = Vec::new();
    if !others.is_empty() {
        let (first, is_next) = (others.remove(0), !later.is_empty());
        list.push(Suggestion { is_next, ..open(if is_next { "Next: " } else { "" }, first.title, first) });
    }
    list.extend(other_switch_value(entry, run));
    let twin = others.iter().enumerate().find_map(|(index, scenario)| {
        let is_on = |id: &str| run.params.iter().any(|(own, value)| own == id && *value != 0);
        let mut twins = entry.meta.twins.iter().filter(|twin| !is_on(twin.id));
        Some((index, twins.find(|twin| entry.shows(twin).is_some_and(|shown| shown.id == scenario.id))?))
    });
    if let Some((index, twin)) = twin {
        list.push(open("Faulty variant: ", twin.title, others.remove(index)));
    }
    list.extend(others.into_iter().map(|scenario| open("", scenario.title, scenario)));
    list.truncate(SUGGESTIONS_MAX);
    list
}

fn open(prefix: &str, title: &str, scenario: &Scenario) -> Suggestion {
    Suggestion {
        label: format!("{prefix}{title}"),
        action: RunAction::OpenScenario(scenario.id.into()),
        is_next: false,
    }
}

/// Suggests another value of the first switch that is not a number, or else of the last: the first number is the cluster's size.
fn other_switch_value(entry: &Entry, run: &Recipe) -> Option<Suggestion> {
    let meta = entry.meta;
    let switches: Vec<&ParamSpec> =
        meta.params.iter().filter(|spec| meta.switches.contains(&spec.id)).collect();
    let spec =
        *switches.iter().find(|spec| !matches!(spec.kind, ParamKind::Number { .. })).or(switches.last())?;
    let current = value_of(spec, run);
    let value = match spec.kind {
        ParamKind::Flag { .. } => u64::from(current == 0),
        ParamKind::Choice { options, .. } => (current + 1) % options.len() as u64,
        ParamKind::Number { min, .. } if current > min => current - 1,
        ParamKind::Number { max, .. } => max.min(current + 1),
    };
    (value != current).then(|| Suggestion {
        label: format!("Rerun with {}", describe_value(spec, value)),
        action: RunAction::Rerun(with_value(run, spec, value)),
        is_next: false,
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use playground_core::registry::{catalogue, find};

    #[test]
    fn every_run_has_at_least_two_different_things_to_try() {
        for entry in catalogue() {
            for current in entry.scenarios.iter().map(Some).chain([None]) {
                let actions: Vec<_> = suggestions(entry, current, &Recipe::of(entry.meta))
                    .into_iter()
                    .map(|each| each.action)
                    .collect();
                let itself = current.map(|scenario| RunAction::OpenScenario(scenario.id.into()));
                assert!(actions.len() >= 2, "{}", entry.meta.slug);
                for (index, action) in actions.iter().enumerate() {
                    assert!(
                        !actions[..index].contains(action) && Some(action) != itself.as_ref(),
                        "{action:?}"
                    );
                }
            }
        }
    }

    #[test]
    fn the_next_button_leads_through_all_scenarios() {
        for entry in catalogue() {
            for pair in entry.scenarios.windows(2) {
                let first = suggestions(entry, Some(&pair[0]), &Recipe::of(entry.meta)).remove(0);
                assert_eq!((first.is_next, first.action), (true, RunAction::OpenScenario(pair[1].id.into())));
            }
        }
    }

    #[test]
    fn a_number_is_lowered_and_a_twin_is_offered() {
        let with_w = |w| Recipe { params: vec![("w".into(), w)], ..Recipe::new("quorum") };
        let list = suggestions(find("quorum").unwrap(), None, &with_w(2));
        assert_eq!(list[1].action, RunAction::Rerun(with_w(1)));
        assert!(list[2].label.starts_with("Faulty variant: "), "{}", list[2].label);
    }
}
