//! The class `Run`: moving through a run, giving commands, and writing it down.

use crate::arguments::{self, Whole};
use crate::data::micros;
use crate::error::Result;
use crate::open::SAFE_INTEGER_MAX;
use crate::protocols::catalogue;
use playground_core::recipe::Recipe;
use playground_core::registry::Entry;
use playground_core::script::{self, Aliases, Predicate, STEPS_MAX};
use playground_core::session::{BRANCHES_MAX, Session};
use serde::Deserialize;
use std::cell::RefCell;
use tsify::{Ts, Tsify};
use wasm_bindgen::prelude::*;

/// A run of a protocol, at one of its steps. `open` and `start` create one.
///
/// Its memory is released when it is garbage collected, or at once by `free`.
#[wasm_bindgen]
pub struct Run {
    pub(crate) entry: &'static Entry,
    // Every method takes `&self` and holds no borrow while JavaScript runs, so that a callback may use the run.
    pub(crate) session: RefCell<Session>,
    pub(crate) aliases: RefCell<Aliases>,
}

/// The options of `Run.holds`.
#[derive(Default, Deserialize, Tsify)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct HoldsOptions {
    /// Events such as `election` count only if they came after this step. The default is 0.
    #[tsify(optional, type = "number")]
    since: Option<Whole<0, STEPS_MAX>>,
}

impl Run {
    pub(crate) fn new(session: Session, aliases: Aliases) -> Result<Self> {
        let entry = catalogue().find(session.meta().slug)?;
        Ok(Self { entry, session: session.into(), aliases: aliases.into() })
    }

    /// Replaces the session with a new session of `recipe`, at `step`.
    fn reopen(&self, recipe: &Recipe, step: u64) -> Result<()> {
        let mut session = self.entry.open(recipe)?;
        session.seek(step);
        self.session.replace(session);
        Ok(())
    }
}

#[wasm_bindgen]
impl Run {
    /// The slug of the protocol.
    #[wasm_bindgen(getter)]
    pub fn protocol(&self) -> String {
        self.entry.meta.slug.into()
    }

    /// The seed. It is a bigint only if a number cannot hold it exactly.
    #[wasm_bindgen(getter, unchecked_return_type = "number | bigint")]
    pub fn seed(&self) -> JsValue {
        match self.session.borrow().recipe().seed {
            seed @ ..=SAFE_INTEGER_MAX => (seed as f64).into(),
            seed => seed.into(),
        }
    }

    /// The current step. 0 is before the first.
    #[wasm_bindgen(getter, js_name = currentStep)]
    pub fn current_step(&self) -> f64 {
        self.session.borrow().present() as f64
    }

    /// The number of steps recorded, which includes those after the current one.
    #[wasm_bindgen(getter)]
    pub fn length(&self) -> f64 {
        self.session.borrow().length() as f64
    }

    /// The simulated time of the current step, in microseconds.
    #[wasm_bindgen(getter, js_name = timeUs)]
    pub fn time_us(&self) -> f64 {
        micros(self.session.borrow().now())
    }

    /// Takes one step: the recorded one, or else a new one. Returns `false` if nothing is pending.
    pub fn step(&self) -> bool {
        self.session.borrow_mut().step()
    }

    /// Goes back one step. Returns `false` at step 0.
    pub fn back(&self) -> bool {
        self.session.borrow_mut().back()
    }

    /// Goes to a step, also beyond `length`. Returns the step reached, which is an earlier one if the run can go no further.
    pub fn seek(&self, #[wasm_bindgen(unchecked_param_type = "number")] step: &JsValue) -> Result<f64> {
        let step = arguments::whole("step", step, STEPS_MAX)?;
        Ok(self.session.borrow_mut().seek(step) as f64)
    }

    /// Plays lines of the run language from the current step, and returns the step reached. Names given with `call` remain for
    /// later calls, but are not stored in links. If any line fails, it throws and leaves the run as it was.
    ///
    /// A command before the end of the run replaces the recorded steps after it. Lines that only wait replay them.
    pub fn play(&self, #[wasm_bindgen(unchecked_param_type = "string")] lines: &JsValue) -> Result<f64> {
        let lines = arguments::text("lines", lines)?;
        let (recipe, step) = (self.session.borrow().recipe(), self.session.borrow().present());
        // The session keeps the steps that a command replaces as a branch, up to a limit. The package has no use for branches.
        if self.session.borrow().branches().len() >= BRANCHES_MAX {
            self.reopen(&recipe, step)?;
        }
        let mut aliases = self.aliases.borrow().clone();
        let played = aliases.play(&mut self.session.borrow_mut(), &lines, STEPS_MAX);
        if let Err(error) = played {
            if self.session.borrow().present() != step {
                self.reopen(&recipe, step)?;
            }
            return Err(error.into());
        }
        self.aliases.replace(aliases);
        Ok(self.current_step())
    }

    /// Discards the recorded steps after the current one, with their commands.
    pub fn truncate(&self) -> Result<()> {
        let recipe = self.session.borrow().recipe_here();
        self.reopen(&recipe, recipe.length)
    }

    /// Returns whether a condition holds at the current step. It is written as after `until`, but cannot be a time or a step.
    pub fn holds(
        &self,
        #[wasm_bindgen(unchecked_param_type = "string")] condition: &JsValue,
        options: Option<Ts<HoldsOptions>>,
    ) -> Result<bool> {
        let condition = arguments::text("condition", condition)?;
        let since = arguments::options(options)?.since.map_or(0, |since| since.0);
        let session = self.session.borrow();
        Ok(Predicate::parse_with(&session, &condition, &self.aliases.borrow())?.holds(&session, since))
    }

    /// Returns a link to the whole run that opens at the current step. Put it after `#` in the page's address, or pass it to `open`.
    pub fn link(&self) -> Result<String> {
        let session = self.session.borrow();
        let (recipe, step) = (session.recipe(), session.present());
        let link = recipe.to_link();
        // A link beyond the limits would be refused only when somebody opens it.
        Recipe::from_link(&link)?;
        Ok(if step == recipe.length { link } else { format!("{link}@{step}") })
    }

    /// Returns the whole run in the run language.
    pub fn text(&self) -> Result<String> {
        let session = self.session.borrow();
        Ok(script::write(self.entry, &session.recipe(), session.present())?)
    }

    /// Returns a hash of the whole state at the current step, as 16 hexadecimal digits. `quorum replay` prints the same.
    pub fn fingerprint(&self) -> String {
        format!("{:016x}", self.session.borrow().fingerprint())
    }
}
