//! What `explore`, `find` and `sweep` start from: a protocol or a run, with the parameters that the command line overrides.

use super::run::Run;
use crate::error::{Error, Result, error};
use crate::output::Console;
use crate::protocols::catalogue;
use playground_core::param::Params;
use playground_core::recipe::Recipe;
use playground_core::registry::{Entry, Opened};
use playground_core::script::{did_you_mean, set_params};
use playground_service::address::{Address, Target};
use playground_service::sweep::theory::formula_params;
pub(crate) use playground_service::text::system_title as title;

/// A protocol or a run, and overridden parameters.
pub(crate) struct Setup {
    pub entry: &'static Entry,
    /// `None` for the protocol by itself.
    pub run: Option<Run>,
    params: Params,
    /// The ids of the parameters that were given, even if with their default value.
    given: Vec<&'static str>,
}

impl Setup {
    /// Resolves the argument `RUN` and the option `--scenario`.
    pub(crate) fn new(word: &str, scenario: Option<&str>, console: &mut Console<'_>) -> Result<Self> {
        let run = Run::named(word, console)?;
        let entry = match &run {
            Run::Address(address) => address.entry(catalogue())?,
            Run::Text { text, name } => {
                let script = catalogue().parse_script(text).map_err(|error| error!("{name}, {error}"))?;
                catalogue().entry_of(script.begins())?
            }
        };
        let run = match scenario {
            Some(id) => {
                if let Run::Text { name, .. } = &run {
                    console.note(format!(
                        "--scenario takes only the protocol from {name}: its other lines are left out"
                    ));
                }
                let target = Target::Named { protocol: entry.meta.slug.into(), scenario: Some(id.into()) };
                Some(Run::Address(Address { target, step: None, mode: Default::default() }))
            }
            None => Some(run).filter(|run| !run.is_protocol()),
        };
        Ok(Self { entry, run, params: Params::defaults(entry.meta.params), given: vec![] })
    }

    /// Widens the ranges of the parameters to what the formulas allow. Must be called before any parameter is set.
    pub(crate) fn use_formula_ranges(&mut self) {
        self.params = Params::defaults(formula_params(self.entry));
    }

    /// Applies `--set`: `k=v`, or anything else that may follow `with` in a run text.
    pub(crate) fn set(&mut self, text: &str) -> Result<()> {
        let ids = set_params(&mut self.params, text).map_err(|error| {
            let is_pair = text.contains(['=', ' ']);
            if is_pair { Error::Message(error.text) } else { error!("--set wants k=v, not “{text}”") }
        })?;
        self.given.extend(ids);
        Ok(())
    }

    /// Returns whether a parameter was given, even if with its default value.
    pub(crate) fn is_given(&self, id: &str) -> bool {
        self.given.contains(&id)
    }

    /// Applies `--twin`.
    pub(crate) fn twin(&mut self, id: &str) -> Result<()> {
        let meta = self.entry.meta;
        let twin = meta.twins.iter().find(|twin| twin.id == id).ok_or_else(|| {
            let known: Vec<_> = meta.twins.iter().map(|twin| twin.id).collect();
            if known.is_empty() {
                return error!("“{}” has no faulty variants", meta.slug);
            }
            let hint = did_you_mean(id, known.iter().copied());
            error!("there is no faulty variant “{id}”: wanted one of {}{hint}", known.join(", "))
        })?;
        for (id, value) in twin.params {
            self.params.set(id, *value)?;
            self.given.push(id);
        }
        if !twin.node_numbers.is_empty() {
            self.params.set_node_numbers(twin.node_numbers)?;
        }
        Ok(())
    }

    /// Returns the run up to the step from which a search begins.
    pub(crate) fn start(&self, console: &mut Console<'_>) -> Result<Recipe> {
        let Some(run) = &self.run else {
            return Ok(self.applied_to(Recipe::of(self.entry.meta), console));
        };
        let opened = run.open(console)?;
        run.note_unused_lines(&opened, console);
        let Opened { session, opens_at } = opened;
        let mut recipe = self.applied_to(session.recipe(), console);
        recipe.length = opens_at;
        recipe.commands.retain(|(step, _)| *step < opens_at);
        Ok(self.entry.open(&recipe)?.recipe())
    }

    /// Returns `run` with the overrides. Notes an override that another parameter bounds.
    pub(crate) fn applied_to(&self, mut run: Recipe, console: &mut Console<'_>) -> Recipe {
        for (spec, value) in self.params.changed() {
            let Some(bound) = spec.bound else { continue };
            let taken = bound.taken(value, self.params.get(bound.other()));
            if taken != value && self.run.is_none() {
                console.note(format!(
                    "{} is taken as {taken}, not {value}: {} bounds it",
                    spec.id,
                    bound.other()
                ));
            }
        }
        for id in &self.given {
            run.reset_param(id);
        }
        run.params.extend(self.params.changed().map(|(spec, value)| (spec.id.into(), value)));
        if !self.params.node_numbers().is_empty() {
            run.node_numbers = self.params.node_numbers().into();
        }
        run
    }
}
