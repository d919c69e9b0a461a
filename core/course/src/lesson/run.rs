//! One run of a lesson, and what each kind of block does to it.
//!
//! A condition that cannot be used gives a warning. In `goal:`, the task is not graded. In an `until`, the run stops, its later
//! predictions are left out, and its later tasks are not graded. In a sample solution, the solution is left out. In `expect:`
//! or `option:` it is not tested, and the prediction is asked only if another option's condition is true.
//!
//! A part that is never true simply counts as false in `expect:`, in `option:`, in an `until` that still comes true, and as one
//! side of the goal `A or B`.

mod slides;
mod task_block;

use super::block::Block;
use super::diagnostic::{Diagnostic, Position, quoted};
use super::fields::{Field, Fields};
use super::prose::plain_line;
use super::{OPTIONS_MAX, Prediction, RUN_STEPS_MAX};
use crate::address::{Address, Target, link_overflow};
use playground_engine::entry::Opened;
use playground_engine::recipe::Recipe;
use playground_engine::script::{Aliases, Predicate, ScriptError};
use playground_engine::session::Session;
use playground_program::Catalogue;

/// The condition of the option that is correct if no other is.
const OTHERWISE: &str = "otherwise";
/// Prefix of the warning shown when an `until` condition cannot be evaluated.
const STOPPED: &str = "the run stops here, and its later tasks are not graded";

/// A run, at the step that the lesson has reached. If it came from a scenario or a link, its later commands are still ahead.
pub(super) struct LessonRun {
    catalogue: Catalogue,
    session: Session,
    aliases: Aliases,
    /// If the run was halted at an `until` condition that cannot be evaluated, the warning about that condition.
    pub(super) stopped: Option<Diagnostic>,
}

/// A run before the lines of a block, from which those lines can be played again.
struct BlockStart {
    /// The whole run, with the commands that are still ahead.
    run: Recipe,
    step: u64,
    aliases: Aliases,
}

impl BlockStart {
    fn open(&self, catalogue: Catalogue) -> Result<LessonRun, String> {
        let mut session = task_block::open_recipe(catalogue, &self.run)?;
        session.seek(self.step);
        Ok(LessonRun { catalogue, session, aliases: self.aliases.clone(), stopped: None })
    }
}

impl LessonRun {
    /// Plays a `run` block.
    pub(super) fn start(
        catalogue: Catalogue,
        block: &Block,
        fields: &Fields,
        warnings: &mut Vec<Diagnostic>,
    ) -> Result<Self, Diagnostic> {
        let (run, start) = match (fields.optional("scenario")?, fields.optional("link")?) {
            (Some(_), Some(link)) => {
                return Err(link.position.error("a run has “scenario:” or “link:”, not both"));
            }
            (Some(address), None) | (None, Some(address)) => {
                let session =
                    open_address(catalogue, &address.value).map_err(|why| address.position.error(why))?;
                let mut run = Self { catalogue, session, aliases: Aliases::default(), stopped: None };
                let start = run.block_start();
                run.play_lines(block, fields, STOPPED, warnings)?;
                (run, Some(start))
            }
            (None, None) => {
                let played = catalogue
                    .parse_script(&fields.script)
                    .and_then(|script| script.play_stored(RUN_STEPS_MAX));
                let (opened, aliases, doubts) =
                    played.map_err(|error| block.text_start().script_error(error))?;
                let stopped = block.text_start().warn_of(doubts, STOPPED, warnings);
                (Self { catalogue, session: opened.session, aliases, stopped }, None)
            }
        };
        run.check_link(&run.recipe(), start.as_ref(), block, fields)?;
        run.check_expectations(fields, 0, warnings)?;
        Ok(run)
    }

    /// Returns the run up to the current step.
    pub(super) fn recipe(&self) -> Recipe {
        self.session.recipe_here()
    }

    /// Plays the lines of a `stop` or `predict` block, which must take at least one step.
    pub(super) fn play_on(
        &mut self,
        block: &Block,
        fields: &Fields,
        warnings: &mut Vec<Diagnostic>,
    ) -> Result<(), Diagnostic> {
        let start = self.block_start();
        self.play_lines(block, fields, STOPPED, warnings)?;
        if self.stopped.is_none() && self.session.present() == start.step {
            let why = if fields.script_lines().next().is_none() {
                "this block needs a line that moves the run on, such as “until there is a leader” or “run 1 s”"
            } else {
                "this block takes no step: what it waits for is true already"
            };
            return Err(block.position.error(why));
        }
        self.check_link(&self.recipe(), Some(&start), block, fields)?;
        self.check_expectations(fields, start.step, warnings)
    }

    /// Plays a `predict` block and determines its correct option. Returns `None` if that depends on a condition that cannot be evaluated.
    pub(super) fn predict(
        &mut self,
        block: &Block,
        fields: &Fields,
        warnings: &mut Vec<Diagnostic>,
    ) -> Result<Option<Prediction>, Diagnostic> {
        let question = fields.required("question")?.value.clone();
        let read = |field| TextAndCondition::read(field, "“TEXT => CONDITION”, or “TEXT => otherwise”");
        let options = fields.all("option").map(read).collect::<Result<Vec<_>, _>>()?;
        if !(2..=OPTIONS_MAX).contains(&options.len()) {
            return Err(block
                .position
                .error(format!("a prediction needs 2 to {OPTIONS_MAX} lines “option: TEXT => CONDITION”")));
        }
        let mut original_wording = Vec::from_iter(fields.all("was").map(|field| field.value.clone()));
        if original_wording.len() > 1 && original_wording.len() != options.len() + 1 {
            return Err(block.position.error(format!(
                "wanted one “was:” line for the question, then either none or one for each of the {} options",
                options.len()
            )));
        }
        let since = self.session.present();
        self.play_on(block, fields, warnings)?;
        if self.stopped.is_some() {
            return Ok(None);
        }
        let (mut true_options, mut fallbacks, mut has_untested) = (vec![], vec![], false);
        for (index, option) in options.iter().enumerate() {
            if option.condition.eq_ignore_ascii_case(OTHERWISE) {
                fallbacks.push(index);
                continue;
            }
            match self.holds(option.condition, option.position, since, warnings)? {
                Some(true) => true_options.push(index),
                Some(false) => {}
                None => has_untested = true,
            }
        }
        let step = self.session.present();
        let correct = match (&true_options[..], &fallbacks[..]) {
            (_, [_, second, ..]) => {
                return Err(options[*second].position.error("only one option can be “otherwise”"));
            }
            ([], _) if has_untested => return Ok(None),
            ([only], _) | ([], [only]) => *only,
            ([], []) => {
                return Err(block
                    .position
                    .error(format!("no option is true at step {step}, where this block ends")));
            }
            ([first, second, ..], _) => {
                let other = quoted(options[*first].text);
                return Err(options[*second].position.error(format!(
                    "both this option and {other} are true at step {step}: only one may be"
                )));
            }
        };
        let typed = Vec::from_iter(
            [question.as_str()].into_iter().chain(options.iter().map(|own| own.text)).map(String::from),
        );
        let options = Vec::from_iter(typed[1..].iter().map(|option| plain_line(option)));
        let question = plain_line(&question);
        // Stored answers find their prediction by its wording in the file.
        if question != typed[0] || options != typed[1..] {
            original_wording.extend_from_slice(&typed[original_wording.len()..]);
        }
        let added_params =
            fields.all("added").map(|field| self.added_param(field)).collect::<Result<_, _>>()?;
        let line = block.position.line;
        Ok(Some(Prediction { line, question, options, correct, original_wording, added_params }))
    }

    /// Reads an `added:` line, which must name a parameter that the run sets.
    fn added_param(&self, field: &Field) -> Result<String, Diagnostic> {
        let ids = Vec::from_iter(self.recipe().params.into_iter().map(|(id, _)| id));
        if ids.contains(&field.value) {
            return Ok(field.value.clone());
        }
        let known = if ids.is_empty() { "none".into() } else { ids.join(", ") };
        Err(field
            .position
            .error(format!("wanted a parameter that this run sets ({known}), not {}", quoted(&field.value))))
    }

    /// Plays the run-language lines of `block`, unless the run is already halted.
    /// A condition that cannot be evaluated halts the run, and adds a warning prefixed with `consequence`.
    fn play_lines(
        &mut self,
        block: &Block,
        fields: &Fields,
        consequence: &str,
        warnings: &mut Vec<Diagnostic>,
    ) -> Result<(), Diagnostic> {
        if self.stopped.is_some() {
            return Ok(());
        }
        let played = self.aliases.play_stored(&mut self.session, &fields.script, RUN_STEPS_MAX);
        let (opens_at, doubts) = played.map_err(|error| block.text_start().script_error(error))?;
        self.stopped = block.text_start().warn_of(doubts, consequence, warnings);
        match opens_at {
            Some(_) => Err(block
                .position
                .error("“open here” works only in a “run” block that begins with “protocol”")),
            None => Ok(()),
        }
    }

    fn block_start(&self) -> BlockStart {
        BlockStart { run: self.session.recipe(), step: self.session.present(), aliases: self.aliases.clone() }
    }

    /// Checks that the link of `run` opens. The lines of `block` have played `run` from `start`, or else from their own header.
    fn check_link(
        &self,
        run: &Recipe,
        start: Option<&BlockStart>,
        block: &Block,
        fields: &Fields,
    ) -> Result<(), Diagnostic> {
        if run.link_lacks_source() {
            return Err(block.position.error("the run and its program do not fit in a link together"));
        }
        let Some((steps, why)) = link_overflow(run) else { return Ok(()) };
        // Limited to the steps that fit, the same lines fail at the line that takes the next step.
        let error = match start {
            Some(start) => (start.open(self.catalogue).ok())
                .and_then(|mut own| own.aliases.play_stored(&mut own.session, &fields.script, steps).err()),
            None => self.catalogue.parse_script(&fields.script).and_then(|own| own.play_stored(steps)).err(),
        };
        Err(match error {
            Some(error) => block.text_start().script_error(ScriptError { text: why, ..error }),
            None => block.position.error(why),
        })
    }

    /// Checks the `expect:` lines of a block that began at step `since`.
    fn check_expectations(
        &self,
        fields: &Fields,
        since: u64,
        warnings: &mut Vec<Diagnostic>,
    ) -> Result<(), Diagnostic> {
        for field in fields.all("expect") {
            if self.stopped.is_none()
                && self.holds(&field.value, field.position, since, warnings)? == Some(false)
            {
                let step = self.session.present();
                return Err(field.position.error(format!(
                    "{} is not true at step {step}, where this block ends",
                    quoted(&field.value)
                )));
            }
        }
        Ok(())
    }

    /// Returns whether `condition` holds at the current step. If it cannot be evaluated, adds a warning and returns `None`.
    fn holds(
        &self,
        condition: &str,
        position: Position,
        since: u64,
        warnings: &mut Vec<Diagnostic>,
    ) -> Result<Option<bool>, Diagnostic> {
        let (predicate, doubts) = Predicate::parse_stored(&self.session, condition, &self.aliases, false)
            .map_err(|error| position.script_error(error))?;
        position.warn_of(doubts, "this is not tested", warnings);
        Ok(predicate.map(|own| own.holds(&self.session, since)))
    }
}

/// The value of an `option:` or `lost:` line: `TEXT => CONDITION`.
struct TextAndCondition<'a> {
    text: &'a str,
    condition: &'a str,
    /// Where the condition begins.
    position: Position,
}

impl<'a> TextAndCondition<'a> {
    /// Reads a field. `forms` is what an error says was wanted.
    fn read(field: &'a Field, forms: &str) -> Result<Self, Diagnostic> {
        // Word processors replace the two characters by an arrow.
        let parts = field.value.rsplit_once("=>").or_else(|| field.value.rsplit_once('⇒'));
        match parts.map(|(text, condition)| (text.trim(), condition.trim())) {
            Some((text, condition)) if !text.is_empty() && !condition.is_empty() => {
                Ok(Self { text, condition, position: field.position_at(field.value.len() - condition.len()) })
            }
            _ => Err(field.position.error(format!("wanted {forms}"))),
        }
    }
}

/// Opens an address. Its step must be within its run.
fn open_address(catalogue: Catalogue, text: &str) -> Result<Session, String> {
    // A URL's `?step=` does not count. Lessons have never read it, and a task that began elsewhere would reject links handed in.
    let fragment = text.rsplit('#').next().unwrap_or(text);
    let address = Address::parse(fragment).map_err(|error| error.to_string())?;
    if let Target::Link { recipe, .. } = &address.target {
        check_length(recipe)?;
    }
    let Opened { session, opens_at } = address.open(catalogue).map_err(|error| error.to_string())?;
    match address.step {
        Some(step) if step > opens_at => Err(format!("the run ends at step {opens_at}, before step {step}")),
        _ => Ok(session),
    }
}

fn check_length(recipe: &Recipe) -> Result<(), String> {
    if recipe.length > RUN_STEPS_MAX {
        return Err(format!("the run takes more than {RUN_STEPS_MAX} steps"));
    }
    Ok(())
}
