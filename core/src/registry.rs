//! The catalogue. Adding a protocol adds its module to `protocols/mod.rs` through this one word list.

use crate::explore::{Bounds, Exploration, Explore, explore_recipe};
use crate::measure::Measure;
use crate::param::ParamSpec;
use crate::protocol::{Meta, Protocol, Twin};
use crate::recipe::Recipe;
use crate::scenario::Scenario;
use crate::script::play_on;
use crate::session::Session;
use crate::tale::Tale;
use crate::timeline::{GaugeView, Timeline, gauged};
use crate::view::Measures;
use std::fmt;

#[allow(deprecated, reason = "the released paths")]
pub use crate::deprecated::{KeptRun, Shelf, engines, pages};
pub use crate::protocols::entries;

/// One protocol of the catalogue, its type forgotten.
#[derive(Clone, Copy)]
pub struct Entry {
    /// Its description.
    pub meta: &'static Meta,
    /// Its scenarios, the one to open with first.
    pub scenarios: &'static [Scenario],
    /// Names of scenarios: see [`Protocol::GROUPS`].
    pub named: [&'static [&'static str]; 2],
    /// Its first run for somebody who has heard nothing of it, where there is one.
    pub tale: Option<&'static Tale>,
    simplifications: &'static [&'static str],
    begin: Begin,
    explore: Explore,
    gauges: Gauges,
}

/// Opens a recipe at step 0.
type Begin = fn(&Recipe) -> Result<Box<dyn Session>, OpenError>;

/// Makes the gauges of a run.
type Gauges = fn(&Recipe) -> Result<Vec<GaugeView>, OpenError>;

/// The names of a protocol, without the protocol.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Title {
    /// Stable name.
    pub slug: &'static str,
    /// For a reader.
    pub title: &'static str,
    /// Where a catalogue puts it.
    pub group: &'static str,
    /// The question that it answers.
    pub question: &'static str,
}

impl Title {
    pub(crate) const fn of<P: Protocol>() -> Self {
        Self { slug: P::META.slug, title: P::META.title, group: P::META.group, question: P::META.question }
    }
}

/// A protocol's card on a shelf, without the protocol.
#[derive(Debug, Clone, Copy)]
pub struct Card {
    /// Its names.
    pub title: Title,
    /// The harm that it prevents.
    pub without: &'static str,
    /// Its purpose.
    pub summary: &'static str,
    /// Whether it has a first run for somebody who has heard nothing of it.
    pub has_tale: bool,
    /// A moment of its first run.
    pub glimpse: &'static Glimpse,
}

impl Card {
    pub(crate) const fn of<P: Protocol>(glimpses: &'static [(&'static str, Glimpse)]) -> Self {
        // That of a new protocol is not written yet.
        let mut at = 0;
        while at < glimpses.len() && !is_same(glimpses[at].0, P::META.slug) {
            at += 1;
        }
        let (without, summary) = (P::META.without, P::META.summary);
        Self {
            title: Title::of::<P>(),
            without,
            summary,
            has_tale: P::TALE.is_some(),
            glimpse: if at < glimpses.len() { &glimpses[at].1 } else { &Glimpse::NONE },
        }
    }
}

/// A thumbnail of a run: its messages and who leads. Nobody writes one by hand: `core/tests/all/glimpses.rs` takes
/// it from the protocol's first run.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Glimpse {
    /// Each member by a letter: `s` for a server, `c` for a client.
    pub members: &'static str,
    /// Each message: from, to, its hue, whether it is lost, and when it leaves and ends, in hundredths of the whole.
    pub flights: &'static [[u8; 6]],
    /// The leaders, and when each begins to lead.
    pub leads: &'static [[u8; 2]],
}

impl Glimpse {
    const NONE: Self = Self { members: "", flights: &[], leads: &[] };
}

/// The choices of a protocol, without the protocol.
#[derive(Debug, Clone, Copy)]
pub struct Form {
    /// Stable name.
    pub slug: &'static str,
    /// Its parameters.
    pub params: &'static [ParamSpec],
    /// Its rules that can be broken.
    pub twins: &'static [Twin],
}

impl Form {
    pub(crate) const fn of<P: Protocol>() -> Self {
        Self { slug: P::META.slug, params: P::META.params, twins: P::META.twins }
    }
}

/// Why a recipe can't be opened.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum OpenError {
    /// No such protocol here.
    UnknownProtocol {
        /// The slug asked for.
        slug: String,
    },
    /// A parameter is unknown or out of its bounds.
    Param(crate::param::ParamError),
    /// A command can't be done at its step.
    Command {
        /// Position in the recipe's list, from 1.
        position: usize,
        /// Its step.
        step: u64,
        /// Why not.
        why: String,
    },
    /// No such scenario.
    UnknownScenario {
        /// The id asked for.
        id: String,
    },
    /// A scenario can't be played.
    Unplayable {
        /// Which.
        id: String,
        /// The line, and what is wrong with it.
        why: String,
    },
    /// It can't be explored as its bounds ask for.
    Unexplorable {
        /// Why not.
        why: String,
    },
}

impl fmt::Display for OpenError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::UnknownProtocol { slug } => {
                let known: Vec<_> = titles().iter().map(|title| title.slug).collect();
                write!(f, "there is no protocol “{slug}”: wanted one of {}", known.join(", "))
            }
            Self::Param(error) => error.fmt(f),
            Self::Command { position, step, why } => write!(f, "command {position}, at step {step}: {why}"),
            Self::UnknownScenario { id } => write!(f, "there is no scenario “{id}”"),
            Self::Unplayable { id, why } => write!(f, "scenario “{id}”, {why}"),
            Self::Unexplorable { why } => f.write_str(why),
        }
    }
}

impl std::error::Error for OpenError {}

/// A scenario, played: at which step to open, and the run to its end.
pub struct Opened {
    /// The run, standing at `opens_at`.
    pub session: Box<dyn Session>,
    /// The step to open at.
    pub opens_at: u64,
}

impl Entry {
    /// An entry for a protocol: what a third party's own catalogue is made with, too.
    pub const fn of<P: Protocol>() -> Self {
        Self {
            meta: const { &P::META },
            scenarios: P::SCENARIOS,
            named: P::GROUPS,
            tale: P::TALE,
            simplifications: P::SIMPLIFICATIONS,
            begin: |recipe| Ok(Box::new(Timeline::begin::<P>(recipe)?)),
            explore: explore_recipe::<P>,
            gauges: gauged::<P>,
        }
    }

    /// Opens a recipe of this protocol and runs it to its length.
    ///
    /// # Errors
    /// A parameter or a command is unusable.
    pub fn open(&self, recipe: &Recipe) -> Result<Box<dyn Session>, OpenError> {
        let mut session = self.begin(recipe)?;
        session.approach(recipe.length, u64::MAX)?;
        Ok(session)
    }

    /// Opens a recipe of this protocol at step 0. All of it is still to come, in slices: see [`Session::approach`].
    ///
    /// # Errors
    /// A parameter is unusable.
    pub fn begin(&self, recipe: &Recipe) -> Result<Box<dyn Session>, OpenError> {
        (self.begin)(recipe)
    }

    /// Explores the futures of a recipe's last step.
    ///
    /// # Errors
    /// The recipe can't be opened, or the bounds ask for a symmetry the protocol does not have.
    pub fn explore(&self, recipe: &Recipe, bounds: Bounds) -> Result<Box<dyn Exploration>, OpenError> {
        (self.explore)(recipe, bounds)
    }

    /// Whether the protocol names interchangeable nodes under a recipe's parameters, and not too many: then
    /// [`Bounds::symmetry`] can be asked for.
    pub fn is_symmetric(&self, recipe: &Recipe) -> bool {
        let beginning = Recipe { commands: vec![], length: 0, ..recipe.clone() };
        self.explore(&beginning, Bounds { symmetry: true, ..Bounds::default() }).is_ok()
    }

    /// Where the simulation differs from its sources or from real systems.
    pub fn simplifications(&self) -> &'static [&'static str] {
        self.simplifications
    }

    /// The measures of the protocol's own, beside [`crate::measure::common()`].
    pub fn measures(&self) -> &'static [Measure] {
        self.meta.measures
    }

    /// Numbers of a run of this protocol up to its present step.
    pub fn measure(&self, session: &dyn Session) -> Measures {
        session.timeline().measured(self.measures())
    }

    /// The gauges of a run over its simulated time; none if the protocol has none.
    ///
    /// # Errors
    /// The recipe can't be opened.
    pub fn gauges(&self, recipe: &Recipe) -> Result<Vec<GaugeView>, OpenError> {
        (self.gauges)(recipe)
    }

    /// The scenario that shows what a broken rule comes to: that of its name, or else the last that goes by it.
    pub fn shows(&self, twin: &Twin) -> Option<&'static Scenario> {
        let goes_by = |own: &&Scenario| twin.params.iter().all(|param| own.params.contains(param));
        let all = || self.scenarios.iter().filter(goes_by);
        all().find(|own| own.id == twin.id).or_else(|| all().next_back())
    }

    /// Plays a scenario and stands at the step to open at.
    ///
    /// # Errors
    /// There is no such scenario, or its text can't be played.
    pub fn scenario(&self, id: &str) -> Result<Opened, OpenError> {
        let scenario = self.scenarios.iter().find(|scenario| scenario.id == id);
        let scenario = scenario.ok_or_else(|| OpenError::UnknownScenario { id: shortened(id) })?;
        let mut session = self.open(&scenario.begins(self.meta.slug))?;
        let opens_at = play_on(&mut *session, scenario.text)
            .map_err(|error| OpenError::Unplayable { id: id.into(), why: error.to_string() })?
            .unwrap_or(0);
        session.seek(opens_at);
        Ok(Opened { session, opens_at })
    }
}

/// Returns as much of an untrusted name as an error message repeats.
fn shortened(name: &str) -> String {
    name.chars().take(64).collect()
}

const fn is_same(a: &str, b: &str) -> bool {
    let (a, b) = (a.as_bytes(), b.as_bytes());
    let mut at = 0;
    while at < a.len() && at < b.len() && a[at] == b[at] {
        at += 1;
    }
    at == a.len() && at == b.len()
}

/// Every protocol, in the order of the catalogue. Calling this, [`find`], [`open`] or [`measure`] links all of them into the
/// program; [`entries`] links one at a time.
pub fn catalogue() -> &'static [Entry] {
    crate::protocols::ALL
}

/// The names of every protocol, in the order of the catalogue.
pub fn titles() -> &'static [Title] {
    crate::protocols::TITLES
}

/// The card of every protocol, in the order of the catalogue. Calling this links no protocol into the program.
pub fn cards() -> &'static [Card] {
    crate::protocols::CARDS
}

/// The choices of a protocol. Calling this links no protocol into the program.
pub fn form(slug: &str) -> Option<&'static Form> {
    crate::protocols::FORMS.iter().find(|form| form.slug == slug)
}

/// The entry of a protocol.
///
/// # Errors
/// There is no such protocol.
pub fn find(slug: &str) -> Result<&'static Entry, OpenError> {
    find_among(catalogue(), slug)
}

/// Returns the entry of a protocol among `entries`. Unlike [`find`], this does not link the whole catalogue.
///
/// # Errors
/// There is no such protocol.
pub fn find_among(entries: &'static [Entry], slug: &str) -> Result<&'static Entry, OpenError> {
    let entry = entries.iter().find(|entry| entry.meta.slug == slug);
    entry.ok_or_else(|| OpenError::UnknownProtocol { slug: shortened(slug) })
}

/// Numbers of a run up to its present step.
///
/// # Errors
/// The run's protocol is not in the catalogue.
pub fn measure(session: &dyn Session) -> Result<Measures, OpenError> {
    Ok(find(session.meta().slug)?.measure(session))
}

/// Opens a recipe and runs it to its length.
///
/// # Errors
/// Says what is unusable and where.
pub fn open(recipe: &Recipe) -> Result<Box<dyn Session>, OpenError> {
    find(&recipe.protocol)?.open(recipe)
}
