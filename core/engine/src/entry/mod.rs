//! One protocol with its type erased, and whole run texts, whose header names a protocol.

mod given_rows;
pub(crate) mod guarantees;
pub(crate) mod run_header;
pub(crate) mod run_text;
mod systems;

pub use systems::{SystemName, Systems};

use crate::checker::{Bounds, Enumerate, Enumeration, Exploration, Question, enumerate_from, explore_from};
use crate::language::play_on;
use crate::protocol::{Protocol, RunTimeDefinition};
use crate::run::meta::Meta;
pub use crate::run::open::{OpenError, Opened};
use crate::run::recipe::{REVISION, Recipe};
use crate::run::scenario::{Group, Scenario};
use crate::run::session::Session;
use crate::spec::param::Twin;
use crate::stored::revisions;
use crate::view::GaugeView;

/// One protocol of the catalogue, with its type erased.
#[derive(Clone, Copy)]
pub struct Entry {
    /// The protocol's description.
    pub meta: &'static Meta,
    /// The protocol's scenarios. The first is the default.
    pub scenarios: &'static [Scenario],
    #[doc(hidden)]
    pub definition: RunTimeDefinition,
    begin: Begin,
    explore: Option<Explore>,
    enumerate: Option<Enumerate>,
}

/// Opens a recipe at step 0.
type Begin = fn(&Recipe, RunTimeDefinition) -> Result<Session, OpenError>;
/// A function that starts the model checker from a run's current step.
type Explore = fn(&Session, Bounds) -> Result<Box<dyn Exploration>, OpenError>;

impl Entry {
    /// Creates the entry of a protocol. Other crates can use this to build their own catalogue.
    pub const fn of<P: Protocol>() -> Self {
        Self {
            explore: Some(explore_from::<P>),
            enumerate: Some(enumerate_from::<P>),
            ..Self::without_checker::<P>()
        }
    }

    /// Creates an entry that links no model checker, for a program that only plays runs. Searches with it are refused.
    #[doc(hidden)]
    pub const fn without_checker<P: Protocol>() -> Self {
        Self {
            meta: const { &P::META },
            scenarios: P::SCENARIOS,
            definition: &(),
            begin: Session::begin_defined::<P>,
            explore: None,
            enumerate: None,
        }
    }

    /// Opens a recipe of this protocol and runs it to its length.
    ///
    /// # Errors
    /// A parameter is invalid, or a command is refused.
    pub fn open(&self, recipe: &Recipe) -> Result<Session, OpenError> {
        let mut session = self.begin(recipe)?;
        session.approach(recipe.length, u64::MAX)?;
        Ok(session)
    }

    /// Opens a recipe of this protocol at step 0. Run it incrementally with [`Session::approach`].
    ///
    /// # Errors
    /// A parameter is invalid.
    pub fn begin(&self, recipe: &Recipe) -> Result<Session, OpenError> {
        (self.begin)(
            revisions::with_old_defaults(self.meta, recipe).as_ref().unwrap_or(recipe),
            self.definition,
        )
    }

    /// Creates a model checker that starts from a recipe's last step.
    ///
    /// # Errors
    /// The recipe can't be opened, or the bounds ask for a symmetry the protocol does not have.
    pub fn explore(&self, recipe: &Recipe, bounds: Bounds) -> Result<Box<dyn Exploration>, OpenError> {
        self.explore.ok_or_else(no_checker)?(&self.open(recipe)?, bounds)
    }

    /// Starts listing the model checker's transitions from a recipe's last step.
    #[doc(hidden)]
    pub fn enumerate(
        &self,
        recipe: &Recipe,
        bounds: Bounds,
        question: Question,
    ) -> Result<Box<dyn Enumeration>, OpenError> {
        Ok(self.enumerate.ok_or_else(no_checker)?(&self.open(recipe)?, bounds, question))
    }

    /// Returns whether [`Bounds::symmetry`] can be used under a recipe's parameters. That requires the protocol to declare
    /// interchangeable nodes, and not too many.
    pub fn is_symmetric(&self, recipe: &Recipe) -> bool {
        let beginning = recipe.start();
        self.explore(&beginning, Bounds { symmetry: true, ..Bounds::default() }).is_ok()
    }

    /// Returns the gauges of a run over simulated time; empty if the protocol has none.
    ///
    /// # Errors
    /// The recipe can't be opened.
    pub fn gauges(&self, recipe: &Recipe) -> Result<Vec<GaugeView>, OpenError> {
        Ok(self.open(recipe)?.gauge_views())
    }

    /// Returns the scenario that demonstrates a twin. Among those that enable the twin, it is the one with the twin's id, or else
    /// the last.
    pub fn shows(&self, twin: &Twin) -> Option<&'static Scenario> {
        let enables_twin = |own: &&Scenario| twin.params.iter().all(|param| own.params.contains(param));
        let all = || self.scenarios.iter().filter(enables_twin);
        all().find(|own| own.id == twin.id).or_else(|| all().next_back())
    }

    /// Returns the heading under which a scenario is listed. A scenario that enables a twin is always with the faulty variants.
    /// One without a group of its own is under faults, or at the start if the author has put no scenario there.
    pub fn group(&self, scenario: &Scenario) -> Group {
        let enables_twin = |twin: &Twin| twin.params.iter().all(|param| scenario.params.contains(param));
        if self.meta.twins.iter().any(enables_twin) {
            return Group::Variants;
        }
        let has_start = self.scenarios.iter().any(|own| own.group == Some(Group::Start));
        scenario.group.unwrap_or(if has_start { Group::Faults } else { Group::Start })
    }

    /// Returns the scenarios, and then the prepared pairs.
    pub fn named_runs(&self) -> impl Iterator<Item = &'static Scenario> + use<> {
        self.scenarios.iter().chain(self.meta.pairs)
    }

    /// Plays a scenario or a prepared pair to its end, then seeks to the step at which it opens.
    ///
    /// # Errors
    /// There is no such scenario, or its text can't be played.
    pub fn scenario(&self, id: &str) -> Result<Opened, OpenError> {
        self.scenario_in(id, REVISION)
    }

    /// Like [`Entry::scenario`], with the defaults of an earlier revision.
    #[doc(hidden)]
    pub fn scenario_in(&self, id: &str, revision: u32) -> Result<Opened, OpenError> {
        let scenario = self.named_runs().find(|scenario| scenario.id == id);
        let scenario = scenario.ok_or_else(|| OpenError::UnknownScenario { id: shortened(id) })?;
        let mut session = self.open(&revisions::scenario_start(self.meta, scenario, revision))?;
        let opens_at = play_on(&mut session, scenario.text)
            .map_err(|error| OpenError::Unplayable { id: id.into(), why: error.to_string() })?
            .unwrap_or(0);
        session.seek(opens_at);
        Ok(Opened { session, opens_at })
    }
}

fn no_checker() -> OpenError {
    OpenError::Unexplorable { why: "this program was built without the model checker".into() }
}

/// Truncates an untrusted name for use in an error message.
fn shortened(name: &str) -> String {
    name.chars().take(64).collect()
}
