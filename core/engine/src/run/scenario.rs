//! Scenarios: named runs with a caption, written in the [run language](crate::script).
//!
//! Playing a scenario produces a recipe. A scenario can do only what a user can, so no frame is staged.
//! [`Director`](crate::scenario::Director) plays the few runs that need loops.

use super::meta::Meta;
use super::recipe::{OtherSide, Recipe};
use crate::base::regions::Regions;

/// A named run.
#[derive(Debug, Clone, Copy)]
pub struct Scenario {
    /// Stable name: `first-election`.
    pub id: &'static str,
    /// Display name.
    pub title: &'static str,
    /// One or two sentences: what to watch for.
    pub caption: &'static str,
    /// The outcome, in one sentence shown at the end. Empty if the most important mark says enough.
    pub ends: &'static str,
    /// The heading under which the author lists the scenario: see [`Entry::group`](crate::entry::Entry::group).
    pub group: Option<Group>,
    /// Parameters that override the defaults.
    pub params: &'static [(&'static str, u64)],
    /// The node numbers, if the scenario chooses any.
    pub node_numbers: &'static [u64],
    /// The rows of the given state, if the scenario has one.
    pub given: &'static [&'static str],
    /// The names of the regions, over which the nodes are spread evenly.
    pub regions: &'static [&'static str],
    /// For a pair, the slug of the other side's system, which is empty for the same system, and the other side's settings.
    pub other_side: Option<(&'static str, &'static str)>,
    /// The seed.
    pub seed: u64,
    /// The run text, without its header.
    pub text: &'static str,
}

/// A heading under which scenarios are listed.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Group {
    /// The scenarios for a newcomer.
    Start,
    /// The scenarios about crashes and partitions.
    Faults,
    /// The scenarios that change the members.
    Membership,
    /// The scenarios that enable a twin.
    Variants,
}

impl Scenario {
    /// Returns the initial recipe for its protocol: the scenario's settings and seed, without commands.
    pub fn begins(&self, meta: &Meta) -> Recipe {
        let params = self.params.iter().map(|(id, value)| ((*id).into(), *value)).collect();
        let given = self.given.iter().map(|row| (*row).into()).collect();
        let side = |(slug, settings): (&str, &str)| {
            OtherSide::new(Some(slug).filter(|slug| !slug.is_empty()), settings)
        };
        Recipe {
            params,
            node_numbers: self.node_numbers.into(),
            given,
            regions: Regions::named(self.regions),
            other_side: self.other_side.map(side),
            seed: self.seed,
            ..Recipe::of(meta)
        }
    }
}

/// Declares the scenarios of a protocol. The first is the default.
///
/// ```
/// use playground_core::scenarios;
///
/// scenarios! { list ALL;
///     "rain" = "It rains, and one node knows", [("begin", 0)],
///         "g1 hears that it rains, and tells the others.", "
///         open here
///         g1 hears weather rain
///         run 1 s
///     ";
///     "busy" = "A busy second", [] seed 7, "Each does as it likes.", "run 1 s";
/// }
/// assert_eq!((ALL[0].id, ALL[0].seed, ALL[1].seed), ("rain", 1, 7));
/// ```
///
/// | part | meaning |
/// |---|---|
/// | `list ALL;` | the name of the list, for `Protocol::SCENARIOS` |
/// | `"rain" = "It rains, …"` | the id, which appears in addresses (`#gossip/rain`), and the title |
/// | `[("begin", 0)]` | parameter overrides, as links store them: a flag is 0 or 1, a choice is its index from 0 |
/// | `seed 7` | the seed; 1 if omitted |
/// | `given ["1 1", "1 2"]` | optional, after the seed: the rows of a given state |
/// | `regions ["West", "East"]` | optional, after those: the regions |
/// | `beside ("", "pre-vote on")` | optional, after those, and only in [`Meta::pairs`]: the [other side](Scenario::other_side) |
/// | `"g1 hears …"` | the caption: one or two sentences on what to watch for |
/// | `ends "Nobody is tired."` | optional, after the caption: the outcome, shown at the last step |
/// | `"open here …"` | the run, in the [run language](crate::script), without its header |
/// | `#[Start]` before the id | optional: the [`Group`](crate::scenario::Group) under which it is listed |
#[macro_export]
macro_rules! scenarios {
    (list $list:ident; $($(#[$group:ident])? $id:literal = $title:literal, $params:tt $(seed $seed:literal)? $(given [$($row:literal),+ $(,)?])? $(regions [$($region:literal),+])? $(beside $other:tt)?, $caption:literal $(ends $ends:literal)?, $text:expr;)*) => {
        /// The protocol's scenarios. The first is the default.
        #[allow(unreachable_pub, reason = "scenarios may be a module's own")]
        pub const $list: &[$crate::scenario::Scenario] = &[$($crate::scenario::Scenario {
            id: $id,
            title: $title,
            caption: $caption,
            ends: concat!($($ends)?),
            group: [$(Some($crate::scenario::Group::$group),)? None][0],
            params: &$params,
            node_numbers: &[],
            given: &[$($($row),+)?],
            regions: &[$($($region),+)?],
            other_side: [$(Some($other),)? None][0],
            seed: [$($seed,)? 1][0],
            text: $text,
        }),*];
    };
}

/// The heading of each [`Group`], in display order.
pub const GROUPS: [&str; 4] = ["Start here", "Faults", "Membership", "Faulty variants"];
