//! Recipes, which describe a run in a few bytes. `stored/link.rs` encodes a recipe as a link.

use super::meta::Meta;
use super::program_source::ProgramSource;
use crate::base::action::Command;
use crate::base::regions::Regions;
use crate::spec::param::{Params, node_numbers};
use serde::{Deserialize, Serialize};
use std::hash::{Hash, Hasher};

/// The revision of today's systems. It grows with each correction that changes the events of a run.
pub const REVISION: u32 = 2;
/// Maximum number of commands in a recipe.
pub const COMMANDS_MAX: usize = 5_000;
/// Maximum number of parameters, node numbers and story names in a recipe, together.
pub const PARAMS_MAX: usize = 64;
/// Maximum length of a protocol slug or parameter id in a recipe, in characters.
pub const NAME_CHARS_MAX: usize = 64;
/// Maximum length of a list in a command, such as its nodes or arguments.
pub const LIST_MAX: usize = 1_024;
/// Maximum length of a run, in steps.
pub const LENGTH_MAX: u64 = 5_000_000;

/// Everything that determines a run: its protocol, parameters, given state, regions, seed and user commands.
///
/// Equality ignores [`Recipe::source`]: the slug already identifies the program, also where a link had no room for the source.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct Recipe {
    /// Slug of the protocol.
    pub protocol: String,
    /// The source of a user's program. `None` for a built-in system, and for a link that had no room for the source.
    pub source: Option<ProgramSource>,
    /// The revision that the run was made with. It is below [`REVISION`] only if the run has an old rule because its link is old.
    pub revision: u32,
    /// Parameters that override the defaults, by id.
    pub params: Vec<(String, u64)>,
    /// The node numbers that the user has chosen, in rising order. Empty if the parameter `n` gives the number of nodes.
    pub node_numbers: Vec<u64>,
    /// The story names, each after the original name of its node or the word that it replaces: `("n1", "East")`.
    pub names: Vec<(String, String)>,
    /// The given state: for each node in turn, what its disk holds at step 0, in the [protocol's notation](Meta::given).
    /// Empty if all disks begin empty.
    pub given: Vec<String>,
    /// The regions in which the nodes are placed.
    pub regions: Regions,
    /// If the run is the first side of a pair, how the second side differs.
    pub other_side: Option<Box<OtherSide>>,
    /// The only source of randomness.
    pub seed: u64,
    /// The commands, each with the step that it follows: `(12, c)` makes `c` step 13. Steps are strictly increasing.
    pub commands: Vec<(u64, Command)>,
    /// The length of the run, in steps.
    pub length: u64,
}

/// How the second side of a pair differs from the first. It repeats the first side's commands, and has no effect on the first side.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct OtherSide {
    /// The slug of its system; `None` for the system of the first side.
    pub protocol: Option<String>,
    /// Its own parameters, as after `with` in a run text: `r 1, w 1`. May be empty.
    pub settings: String,
    /// The revision whose rules another system has.
    pub revision: u32,
}

impl OtherSide {
    /// Creates a side with today's rules.
    pub fn new(protocol: Option<&str>, settings: &str) -> Box<Self> {
        Box::new(Self { protocol: protocol.map(Into::into), settings: settings.into(), revision: REVISION })
    }
}

impl Recipe {
    /// Creates a recipe with default parameters, seed 1 and no commands.
    pub fn new(protocol: &str) -> Self {
        Self {
            protocol: protocol.into(),
            source: None,
            revision: REVISION,
            params: vec![],
            node_numbers: vec![],
            names: vec![],
            given: vec![],
            regions: Regions::default(),
            other_side: None,
            seed: 1,
            commands: vec![],
            length: 0,
        }
    }

    /// Like [`Recipe::new`], for any system: the recipe of a user's program gets its source.
    pub fn of(meta: &Meta) -> Self {
        Self { source: meta.source.cloned(), ..Self::new(meta.slug) }
    }

    /// Returns the recipe of this run's step 0: its settings, without its commands.
    #[must_use]
    pub fn start(&self) -> Self {
        Self {
            protocol: self.protocol.clone(),
            source: self.source.clone(),
            params: self.params.clone(),
            node_numbers: self.node_numbers.clone(),
            names: self.names.clone(),
            given: self.given.clone(),
            regions: self.regions.clone(),
            other_side: self.other_side.clone(),
            commands: vec![],
            length: 0,
            ..*self
        }
    }

    /// Returns this recipe with the changed parameters and the node numbers of `params` in place of its own.
    #[must_use]
    pub fn with_params(self, params: &Params) -> Self {
        let changed = params.changed().map(|(spec, value)| (spec.id.into(), value)).collect();
        Self { params: changed, node_numbers: params.node_numbers().into(), ..self }
    }

    /// Returns this recipe with the parameters, the node numbers and the regions of `other` in place of its own.
    #[must_use]
    pub fn with_params_of(self, other: &Self) -> Self {
        let Self { params, node_numbers, regions, .. } = other.start();
        Self { params, node_numbers, regions, ..self }
    }

    /// Returns whether `other` has the same parameters, in the same order, and the same node numbers, given state and regions.
    pub fn has_params_of(&self, other: &Self) -> bool {
        (&self.params, &self.node_numbers) == (&other.params, &other.node_numbers)
            && (&self.given, &self.regions) == (&other.given, &other.regions)
    }

    /// Returns the parameter `id` to its default. For `n`, this also removes the node numbers, because they give its value.
    pub fn reset_param(&mut self, id: &str) {
        self.params.retain(|(own, _)| own != id);
        if id == node_numbers::SIZE {
            self.node_numbers.clear();
        }
    }

    /// Returns the slug of the run's system, and that of the other side's system if that is another.
    pub fn systems(&self) -> impl Iterator<Item = &str> {
        let other = self.other_side.as_ref().and_then(|side| side.protocol.as_deref());
        [self.protocol.as_str()].into_iter().chain(other)
    }

    /// Returns the fields that tell two runs apart.
    fn identity(&self) -> impl Eq + Hash {
        let Self {
            protocol,
            source: _,
            revision,
            params,
            node_numbers,
            names,
            given,
            regions,
            other_side,
            seed,
            commands,
            length,
        } = self;
        (protocol, revision, params, node_numbers, names, given, regions, other_side, seed, commands, length)
    }
}

impl PartialEq for Recipe {
    fn eq(&self, other: &Self) -> bool {
        self.identity() == other.identity()
    }
}

impl Eq for Recipe {}

impl Hash for Recipe {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.identity().hash(state);
    }
}
