//! The options that bound a search.

use crate::args::values::{choice, within};
use clap::builder::TypedValueParser;
use playground_core::explore::{Bounds, NetworkKind, Order};

// The defaults are spelled out for `--help`. A test compares them with those of `Bounds`.
#[derive(clap::Args)]
#[command(next_help_heading = "Bounds")]
pub(super) struct BoundOptions {
    /// Timers that may fire in one run, or “all”
    #[arg(long, value_name = "N|all", default_value = "all", value_parser = budget)]
    timers: Budget,
    /// Messages that the network may lose, or “all”
    #[arg(long, value_name = "N|all", default_value = "0", value_parser = budget)]
    drops: Budget,
    /// Messages that the network may deliver once more
    #[arg(long, value_name = "N", default_value = "0", value_parser = within(0, u8::MAX))]
    duplicates: u8,
    /// Crashes; a crashed node may restart at any time
    #[arg(long, value_name = "N", default_value = "0", value_parser = within(0, u8::MAX))]
    crashes: u8,
    /// Writes and reads that clients may ask for
    #[arg(long, visible_alias = "operations", value_name = "N", default_value = "0", value_parser = within(0, u8::MAX))]
    commands: u8,
    /// How the network delivers messages
    #[arg(long, value_name = "KIND", default_value = "multiset", value_parser = network())]
    network: NetworkKind,
    /// Stop after this many distinct states
    #[arg(long, value_name = "N", default_value_t = Bounds::default().states_max, value_parser = within(1, u64::MAX))]
    max_states: u64,
    /// Follow no run for more than this many transitions [default: no limit]
    #[arg(long, value_name = "N", value_parser = within(0, u32::MAX))]
    max_depth: Option<u32>,
    /// The order in which states are visited
    #[arg(long, default_value = "breadth", value_parser = order(), help_heading = "Search")]
    order: Order,
    /// Count states as one if they differ only in the names of interchangeable nodes
    #[arg(long, help_heading = "Search")]
    symmetry: bool,
    /// If that finds nothing, play this many random runs, with crashes, cut links and skewed clocks
    #[arg(long, value_name = "N", default_value = "0", value_parser = within(0, u32::MAX), help_heading = "Search")]
    random_runs: u32,
}

impl BoundOptions {
    pub(super) fn to_bounds(&self) -> Bounds {
        Bounds {
            states_max: self.max_states,
            depth_max: self.max_depth.unwrap_or(u32::MAX),
            drops: self.drops.0,
            duplicates: self.duplicates,
            crashes: self.crashes,
            commands: self.commands,
            timers: self.timers.0,
            network: self.network,
            order: self.order,
            symmetry: self.symmetry,
            random_runs: self.random_runs,
        }
    }
}

/// How often something may happen in one run; `None` for no limit.
#[derive(Clone, Copy)]
struct Budget(Option<u8>);

fn budget(text: &str) -> Result<Budget, String> {
    if text == "all" {
        return Ok(Budget(None));
    }
    text.parse().map(|count| Budget(Some(count))).map_err(|_| format!("0 to 255 or all, not “{text}”"))
}

fn network() -> impl TypedValueParser<Value = NetworkKind> {
    choice(vec![
        ("set", NetworkKind::Set, "any number of times, in any order"),
        ("multiset", NetworkKind::Multiset, "once, in any order"),
        ("fifo", NetworkKind::Fifo, "once, in order on each link"),
    ])
}

fn order() -> impl TypedValueParser<Value = Order> {
    choice(vec![
        ("breadth", Order::BreadthFirst, "nearest first, on all threads: finds a shortest counterexample"),
        ("depth", Order::DepthFirst, "deepest first, on one thread: needs less memory"),
        (
            "mixed",
            Order::Mixed,
            "in turn the nearest and the one that has used the least of the bounds, on one thread",
        ),
    ])
}
