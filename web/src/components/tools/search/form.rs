//! The form for the bounds of a search.

use crate::ui::{CorrectionOutput, Select, SelectProps, edit, read_bounded, text_being_typed};
use playground_engine::explore::{Bounds, NetworkKind, Order};
use std::ops::RangeInclusive;
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// More states would take more memory than a browser gives.
const STATES_MAX: u64 = 2_000_000;
const RANDOM_RUNS_MAX: u64 = 100_000;
const DEPTH_MAX: u64 = 10_000;
/// The limit for each of commands, timeouts, crashes, losses and duplicates.
const EVENTS_MAX: u64 = 20;

/// Bounds that give a result within a few seconds, followed by some seconds of random runs.
pub(super) const DEFAULT_BOUNDS: Bounds = Bounds {
    states_max: 500_000,
    depth_max: u32::MAX,
    drops: Some(0),
    duplicates: 0,
    crashes: 1,
    commands: 1,
    timers: Some(2),
    network: NetworkKind::Multiset,
    order: Order::Mixed,
    symmetry: true,
    random_runs: 500,
};

/// The network models with their labels.
const NETWORKS: [(NetworkKind, &str); 3] = [
    (NetworkKind::Multiset, "once, in any order"),
    (NetworkKind::Fifo, "once, in order on each link"),
    (NetworkKind::Set, "repeatedly, in any order"),
];

#[derive(Properties, PartialEq)]
pub(super) struct BoundsFormProps {
    pub(super) bounds: Bounds,
    /// Whether the protocol has interchangeable nodes, so that symmetry reduction is offered.
    pub(super) is_symmetric: bool,
    pub(super) on_change: Callback<Bounds>,
}

/// A field for each bound.
#[component]
pub(super) fn BoundsForm(BoundsFormProps { bounds, is_symmetric, on_change }: &BoundsFormProps) -> Html {
    let on_network = edit(bounds, on_change, |bounds, network| bounds.network = network);
    let networks = SelectProps::of("Messages arrive", NETWORKS, bounds.network, on_network);
    let on_symmetry = edit(bounds, on_change, |bounds, event: Event| {
        bounds.symmetry = event.target_unchecked_into::<HtmlInputElement>().checked();
    });
    html! {
        <fieldset class="bounds">
            <legend>{ "At most" }</legend>
            for limit in Limit::ALL {
                <LimitField {limit} bounds={bounds.clone()} {on_change} />
            }
            <div class="row">
                <label for="bound-network">{ "Messages arrive" }</label>
                <Select id="bound-network" ..networks />
            </div>
            if *is_symmetric {
                <label class="check" id="bound-symmetry"
                    title="States that differ only by renaming interchangeable nodes count as one, called an orbit.">
                    <input type="checkbox" checked={bounds.symmetry} onchange={on_symmetry} />
                    { "Symmetry reduction" }
                </label>
            }
        </fieldset>
    }
}

/// Returns whether the form could have produced these bounds.
pub(super) fn is_within_limits(bounds: &Bounds) -> bool {
    Limit::ALL
        .into_iter()
        .all(|limit| limit.value(bounds).map_or(limit.is_optional(), |value| limit.range().contains(&value)))
}

/// One of the numbers in [`Bounds`].
#[derive(Clone, Copy, PartialEq)]
enum Limit {
    Commands,
    Timeouts,
    Crashes,
    Losses,
    Duplicates,
    Depth,
    States,
    RandomRuns,
}

impl Limit {
    const ALL: [Self; 8] = [
        Self::Commands,
        Self::Timeouts,
        Self::Crashes,
        Self::Losses,
        Self::Duplicates,
        Self::Depth,
        Self::States,
        Self::RandomRuns,
    ];

    /// Returns the field's id, label and tooltip.
    fn texts(self) -> (&'static str, &'static str, &'static str) {
        match self {
            Self::Commands => (
                "bound-commands",
                "Commands",
                "How many operations, such as reads and writes, may be requested.",
            ),
            Self::Timeouts => {
                ("bound-timeouts", "Timeouts", "How many timers may fire; empty for any number.")
            }
            Self::Crashes => (
                "bound-crashes",
                "Crashes",
                "How many crashes may happen. A crashed node may restart at any time.",
            ),
            Self::Losses => {
                ("bound-losses", "Losses", "How many messages may be lost; empty for any number.")
            }
            Self::Duplicates => ("bound-duplicates", "Duplicates", "How many messages may arrive twice."),
            Self::Depth => ("bound-depth", "Depth", "How many steps ahead to search; empty for no limit."),
            Self::States => {
                ("bound-states", "States", "How many distinct states to explore before stopping.")
            }
            Self::RandomRuns => (
                "bound-random-runs",
                "Random runs",
                "How many random runs to try if the search finds nothing. They go deeper, but prove nothing.",
            ),
        }
    }

    fn range(self) -> RangeInclusive<u64> {
        match self {
            Self::Depth => 1..=DEPTH_MAX,
            Self::States => 1_000..=STATES_MAX,
            Self::RandomRuns => 0..=RANDOM_RUNS_MAX,
            _ => 0..=EVENTS_MAX,
        }
    }

    /// Returns whether the field may be empty, which means no limit.
    fn is_optional(self) -> bool {
        matches!(self, Self::Timeouts | Self::Losses | Self::Depth)
    }

    /// Returns this limit's value in `bounds`; `None` for no limit.
    fn value(self, bounds: &Bounds) -> Option<u64> {
        match self {
            Self::Commands => Some(bounds.commands.into()),
            Self::Timeouts => bounds.timers.map(u64::from),
            Self::Crashes => Some(bounds.crashes.into()),
            Self::Losses => bounds.drops.map(u64::from),
            Self::Duplicates => Some(bounds.duplicates.into()),
            Self::Depth => (bounds.depth_max != u32::MAX).then_some(bounds.depth_max.into()),
            Self::States => Some(bounds.states_max),
            Self::RandomRuns => Some(bounds.random_runs.into()),
        }
    }

    /// Returns the bounds with another value, which must be within [`Limit::range`].
    fn with_value(self, mut bounds: Bounds, value: Option<u64>) -> Bounds {
        let required = value.unwrap_or(*self.range().start());
        match self {
            Self::Commands => bounds.commands = required as u8,
            Self::Timeouts => bounds.timers = value.map(|value| value as u8),
            Self::Crashes => bounds.crashes = required as u8,
            Self::Losses => bounds.drops = value.map(|value| value as u8),
            Self::Duplicates => bounds.duplicates = required as u8,
            Self::Depth => {
                bounds.depth_max = value.map_or(u32::MAX, |value| value as u32);
                // Only a breadth-first search covers every path up to a depth.
                bounds.order = if value.is_some() { Order::BreadthFirst } else { Order::Mixed };
            }
            Self::States => bounds.states_max = required,
            Self::RandomRuns => bounds.random_runs = required as u32,
        }
        bounds
    }
}

#[derive(Properties, PartialEq)]
struct LimitFieldProps {
    limit: Limit,
    bounds: Bounds,
    on_change: Callback<Bounds>,
}

#[component]
fn LimitField(props: &LimitFieldProps) -> Html {
    let (limit, bounds) = (props.limit, props.bounds.clone());
    let ((id, label, title), range, value) = (limit.texts(), limit.range(), limit.value(&bounds));
    let node = use_node_ref();
    let text = text_being_typed(&node).or(value.map(|value| value.to_string())).unwrap_or_default();
    let onchange = props.on_change.reform(move |event: Event| {
        let (input, range) = (event.target_unchecked_into::<HtmlInputElement>(), limit.range());
        let is_unlimited = limit.is_optional() && input.value().trim().is_empty();
        let value = (!is_unlimited).then(|| read_bounded(&input, value.unwrap_or(*range.end()), &range));
        limit.with_value(bounds.clone(), value)
    });
    html! {
        <div class="row" {title}>
            <label for={id}>{ label }</label>
            <input ref={node} {id} type="number" min={range.start().to_string()} max={range.end().to_string()}
                placeholder={limit.is_optional().then_some("any")} value={text} {onchange} />
            <CorrectionOutput />
        </div>
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_search_with_a_depth_limit_is_breadth_first() {
        let limited = Limit::Depth.with_value(Bounds { order: Order::Mixed, ..Bounds::default() }, Some(9));
        assert_eq!((limited.depth_max, limited.order), (9, Order::BreadthFirst));
        assert_eq!(Limit::Depth.with_value(limited, None).order, Order::Mixed);
    }
}
