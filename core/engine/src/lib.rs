//! The simulator and the checkers of Quorum Playground, without any protocol.
//!
//! Programs use `playground-core`, which re-exports this crate under the same paths and adds the protocols. The examples here
//! name that crate.

// The layers, from the bottom. Each imports only those before it: `core/tests/all/layers.rs` checks that.
#[macro_use]
mod base;

pub mod history;

pub mod view;

mod spec;

pub mod kernel;

mod run;

mod stored;

mod language;

pub mod protocol;

pub mod world;

pub mod toolkit;

mod checker;

pub mod entry;

// Not layers.
#[cfg(feature = "testing")]
pub mod mutation;

// The other public modules. Their paths do not depend on the layer that defines an item.
pub use base::{action, fingerprint, id, regions, text, time, value};
pub use history::linearizability;
pub use kernel::trace;
pub use run::{measure, session, tour};
pub use spec::rule;

/// The context that a protocol's handlers act through.
pub mod ctx {
    pub use crate::protocol::Ctx;
}

/// The model checker.
pub mod explore {
    pub use crate::checker::{
        Bounds, Counterexample, Ending, Exploration, Explore, Explorer, Job, Move, MoveKind, NetworkKind,
        NoSymmetry, Omissions, Order, Progress, explore_recipe,
    };
}

/// Byzantine behaviour: what a faulty node sends in place of a correct message.
pub mod lie {
    pub use crate::protocol::{Lie, Told};
}

/// Read access to the state of all nodes, for properties and views.
pub mod nodes {
    pub use crate::protocol::{Cell, DiskLoss, Nodes};
}

/// A protocol's parameters: their declarations, values and validation.
pub mod param {
    pub use crate::run::advice::Advice;
    pub use crate::spec::param::*;
}

pub use protocol::prelude;

/// Recipes, which describe a run in a few bytes, and their links.
pub mod recipe {
    pub use crate::run::given::{ROW_CHARS_MAX, ROWS_MAX};
    pub use crate::run::recipe::*;
    pub use crate::stored::link::{LINK_CHARS_MAX, LinkError};
}

/// Scenarios: named runs of a protocol, written in the run language.
pub mod scenario {
    pub use crate::language::Director;
    pub use crate::run::scenario::*;
}

/// The run language: parses and plays a run written as text, and writes a recipe as text.
///
/// `docs/run-language.md` in the repository describes the language.
pub mod script {
    pub use crate::base::suggest::did_you_mean;
    pub use crate::entry::run_header::set_params;
    pub use crate::entry::run_text::{RunText, tell, write, write_for_any_seed};
    pub use crate::language::{
        Aliases, ConditionError, ConditionErrorKind, Correction, Doubts, Evaluator, LINES_MAX, Note,
        Predicate, STEPS_MAX, ScriptError, TEXT_BYTES_MAX, WAIT_STEPS_MAX, Watch, first_at_which, play_on,
        play_what_fits, without_comment,
    };
}

/// What the project's other crates need besides the public API. It may change in any release.
#[doc(hidden)]
pub mod internal {
    pub use crate::base::duration::{duration_us, time_text};
    pub use crate::base::random::Stream;
    pub use crate::base::self_check::HAS_SELF_CHECKS;
    pub use crate::base::suggest::identifier_words;
    pub use crate::checker::{Enumeration, ExtraOperations, Question, Transitions, Wanted};
    pub use crate::entry::guarantees::{Guarantee, GuaranteeCase, guarantees, needed_assumptions};
    pub use crate::entry::run_header::param_named;
    pub use crate::history::import::{ImportLimits, import_within, read_edn_forms, read_json, read_records};
    pub use crate::history::value::client_name;
    pub use crate::language::{
        Completer, Completion, Dependence, clients_param, is_reserved_verb, play_renamed, play_within,
        schedule_operations, stem,
    };
    pub use crate::protocol::RunTimeDefinition;
    pub use crate::protocol::declarations::Declarations;
    pub use crate::protocol::program_hooks::ProgramHooks;
    pub use crate::protocol::recovery::Recovery;
    pub use crate::run::coverage::ProgramCoverage;
    pub use crate::run::program_source::{PROGRAM_PREFIX, ProgramSource, SOURCE_BYTES_MAX};
    pub use crate::run::vocabulary::OtherModes;
    pub use crate::spec::action::{ProgramWords, SENTENCE_RULE};
    pub use crate::spec::citation::Citation;
    pub use crate::spec::message::is_same;
    pub use crate::spec::verb::third_person;
    pub use crate::stored::revisions;
    pub use crate::world::session::run_steps;
}
