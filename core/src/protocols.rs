//! The protocols. Each is a folder in one of the crates under `core/protocols/`, whose documentation explains the algorithm.
//! Only its type is public here: its states, messages and timers may change in any version.
//!
//! A system outside the group `Examples` is teaching material, and the tests ask for more:
//!
//! | it needs | where |
//! |---|---|
//! | its differences from the sources | `Meta::simplifications` |
//! | a figure, and search terms for the catalogue | `Views::figures`, tested in `core/tests/all/figures/`; `Meta::keywords` |
//! | scenarios for the normal case, the classic failure and each twin | `scenarios!`; `#[Start]` marks those to start with |
//! | two to four buttons for its live cluster | `Meta::main_actions`, and perhaps `live_params`, `live_start` and `live_suggestion` |
//! | a tour with one idea on each screen | `Meta::tour` and `tour_steps!`: see `core/protocols/coordination/src/lock/tour.rs` |
//! | a list of things to try, each with a run | `about.md`, played by `core/tests/all/experiments.rs` |
//! | runs with their recorded explanations | `testdata/*.txt`, played by `core/tests/all/scripts.rs` |
//! | a test that each clause of a property can fail, where no twin shows it | `core/tests/all/mutations/` |
//! | a case for each measure that has a formula | `core/tests/all/theory/` |

/// Expands to `$call!(package, module, Type);` for each protocol, in the order of the catalogue.
macro_rules! for_each_protocol {
    ($call:ident) => {
        playground_consensus::for_each_system!(playground_consensus, $call);
        playground_byzantine::for_each_system!(playground_byzantine, $call);
        playground_replication::for_each_system!(playground_replication, $call);
        playground_coordination::for_each_system!(playground_coordination, $call);
    };
}
pub(crate) use for_each_protocol;

macro_rules! export {
    ($package:ident, $module:ident, $protocol:ident) => {
        #[doc = concat!("The protocol `", stringify!($protocol), "`.")]
        pub mod $module {
            pub use $package::$module::$protocol;
        }
    };
}
for_each_protocol!(export);
