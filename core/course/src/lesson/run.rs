//! One run of a lesson, and what each kind of block does to it.
//!
//! A condition that cannot be used gives a warning. In `goal:`, the task is not graded. In an `until`, the run stops, its later
//! predictions are left out, and its later tasks are not graded. In a sample solution, the solution is left out. In `expect:`
//! or `option:` it is not tested, and the prediction is asked only if another option's condition is true.
//!
//! A part that is never true simply counts as false in `expect:`, in `option:`, in an `until` that still comes true, and as one
//! side of the goal `A or B`.

use super::actions::ActionKind;
use super::blocks::Block;
use super::challenge::Protection;
use super::diagnostic::{Diagnostic, Position, Severity, quoted};
use super::faults::first_faults;
use super::fields::{Field, Fields};
use super::grader::{GoalStatus, Grade, Grader, Problem, truncated};
use super::task::{self, Solution, Task};
use super::{OPTIONS_MAX, Prediction, RUN_STEPS_MAX};
use crate::address::{Address, Target};
use playground_analysis::search::unseen_negations;
use playground_engine::entry::Opened;
use playground_engine::internal::RunText;
use playground_engine::param::Params;
use playground_engine::recipe::{LINK_CHARS_MAX, Recipe};
use playground_engine::script::{Aliases, Predicate, set_params};
use playground_engine::session::Session;
use playground_program::Catalogue;

/// A run is continued for this many steps to see whether it reaches a task's goal by itself, or after the sample solution.
const RUN_ON_STEPS: u64 = 2_000;
/// The condition of the option that is correct if no other is.
const OTHERWISE: &str = "otherwise";
/// The consequence that the warning about an unusable `until` condition states.
const STOPPED: &str = "the run stops here, and its later tasks are not graded";
const UNGRADED: &str = "this task is not graded";

/// A run, at the step that the lesson has reached. If it came from a scenario or a link, its later commands are still ahead.
pub(super) struct LessonRun {
    catalogue: Catalogue,
    session: Box<dyn Session>,
    aliases: Aliases,
    /// The warning about an unusable `until` condition, if the run has stopped before such a line.
    pub(super) stopped: Option<Diagnostic>,
}

impl LessonRun {
    /// Plays a `run` block.
    pub(super) fn start(
        catalogue: Catalogue,
        block: &Block,
        fields: &Fields,
        warnings: &mut Vec<Diagnostic>,
    ) -> Result<Self, Diagnostic> {
        let run = match (fields.optional("scenario")?, fields.optional("link")?) {
            (Some(_), Some(link)) => {
                return Err(link.position.error("a run has “scenario:” or “link:”, not both"));
            }
            (Some(address), None) | (None, Some(address)) => {
                let session =
                    open_address(catalogue, &address.value).map_err(|why| address.position.error(why))?;
                let mut run = Self { catalogue, session, aliases: Aliases::default(), stopped: None };
                run.play_lines(block, fields, STOPPED, warnings)?;
                run
            }
            (None, None) => {
                let played = RunText::parse(&|slug| catalogue.find(slug), &fields.script, None)
                    .and_then(|script| script.play_stored(RUN_STEPS_MAX));
                let (opened, aliases, doubts) =
                    played.map_err(|error| block.text_start().script_error(error))?;
                let stopped = block.text_start().warn_of(doubts, STOPPED, warnings);
                Self { catalogue, session: opened.session, aliases, stopped }
            }
        };
        run.check_result(block, fields, 0, warnings)?;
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
        let since = self.session.present();
        self.play_lines(block, fields, STOPPED, warnings)?;
        if self.stopped.is_none() && self.session.present() == since {
            let why = if fields.script_lines().next().is_none() {
                "this block needs a line that moves the run on, such as “until there is a leader” or “run 1 s”"
            } else {
                "this block takes no step: what it waits for is true already"
            };
            return Err(block.position.error(why));
        }
        self.check_result(block, fields, since, warnings)
    }

    /// Plays a `predict` block, and finds the correct option. Returns `None` if an unusable condition leaves the answer unknown.
    pub(super) fn predict(
        &mut self,
        block: &Block,
        fields: &Fields,
        warnings: &mut Vec<Diagnostic>,
    ) -> Result<Option<Prediction>, Diagnostic> {
        let question = fields.required("question")?.value.clone();
        let options = fields.all("option").map(PredictionOption::read).collect::<Result<Vec<_>, _>>()?;
        if !(2..=OPTIONS_MAX).contains(&options.len()) {
            return Err(block
                .position
                .error(format!("a prediction needs 2 to {OPTIONS_MAX} lines “option: TEXT => CONDITION”")));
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
        let options = options.iter().map(|option| option.text.into()).collect();
        Ok(Some(Prediction { line: block.position.line, question, options, correct }))
    }

    /// Reads a `task` block, and plays its sample solution on a copy of the run. `ids` are those of the earlier tasks.
    ///
    /// `failed_solution` is the severity of a sample solution that does not pass.
    pub(super) fn task(
        &self,
        block: &Block,
        fields: &Fields,
        ids: &[&str],
        failed_solution: Severity,
        warnings: &mut Vec<Diagnostic>,
    ) -> Result<Task, Diagnostic> {
        let goal = fields.required("goal")?;
        let mut task = Task {
            id: fields.optional("id")?.map_or_else(|| Ok((ids.len() + 1).to_string()), task::read_id)?,
            line: block.position.line,
            question: fields.required("question")?.value.clone(),
            goal: goal.value.clone(),
            lasts: fields.optional("lasts")?.map(|field| field.value.trim_start_matches("for ").into()),
            points: fields.optional("points")?.map_or(Ok(1), task::read_points)?,
            is_varied: false,
            aliases: self.aliases.clone(),
            start: self.recipe(),
            faults_max: fields.optional("faults")?.map(task::read_budget).transpose()?,
            allowed: fields
                .optional("allow")?
                .map(|field| task::read_allowed(field, self.session.meta()))
                .transpose()?,
            excluded: vec![],
            hints: fields.all("hint").map(|hint| hint.value.clone()).collect(),
            protection: fields.optional("protection")?.map(|field| self.protection(field)).transpose()?,
            solution: None,
            ungraded: None,
        };
        if task.faults_max.is_some() {
            let is_implied = |kind: &ActionKind| {
                task.allows_kind(*kind) && !task.allowed.iter().flatten().any(|own| own == kind)
            };
            task.excluded =
                ActionKind::outside_budget(&*self.session).into_iter().filter(is_implied).collect();
        }
        if ids.contains(&task.id.as_str()) {
            return Err(block.position.error(format!("an earlier task has the id {} too", quoted(&task.id))));
        }
        task.ungraded = self.check_goal(&task, fields, warnings)?;
        if task.ungraded.is_some() {
            return Ok(Task { protection: None, ..task });
        }
        let mut grader = Grader::new(self.catalogue, &task).map_err(|why| block.position.error(why))?;
        let without_actions = Recipe { length: task.start.length + RUN_ON_STEPS, ..task.start.clone() };
        if let GoalStatus::Reached(step) = grader.grade(&without_actions).goal {
            return Err(goal
                .position
                .error(format!("the run reaches the goal at step {step} without any action")));
        }
        let solution = self.solution(block, fields, &mut grader, warnings);
        if let Some(doubts) = grader.late_refusal() {
            return Ok(Task {
                ungraded: goal.position.warn_of(doubts, UNGRADED, warnings),
                protection: None,
                ..task
            });
        }
        task.solution = match solution {
            Err(error) if failed_solution == Severity::Warning => {
                warnings.push(Diagnostic { severity: failed_solution, ..error });
                None
            }
            result => result?,
        };
        if let Some(address) = grader.solving_scenario() {
            let text = format!(
                "the built-in scenario {address} solves this task. It does not pass, but students can copy its idea: choose another seed or start"
            );
            warnings.push(block.position.warning(text));
        }
        Ok(task)
    }

    /// Checks a task's `goal:` and `lasts:`. Returns the warning that keeps the task from being graded, if any.
    fn check_goal(
        &self,
        task: &Task,
        fields: &Fields,
        warnings: &mut Vec<Diagnostic>,
    ) -> Result<Option<Diagnostic>, Diagnostic> {
        let position = fields.required("goal")?.position;
        if let Some(Diagnostic { line, .. }) = self.stopped {
            let warning = position.warning(format!("{UNGRADED}: its start depends on the condition in line {line} of the lesson, which cannot be used"));
            warnings.push(warning.clone());
            return Ok(Some(warning));
        }
        let parse = |text: &str| Predicate::parse_stored(&*self.session, text, &self.aliases, true);
        let (goal, doubts) = parse(&task.goal).map_err(|error| position.script_error(error))?;
        if goal.is_some_and(|goal| goal.holds(&*self.session, task.start.length)) {
            return Err(position.error("the goal is true already when the task begins"));
        }
        if let Some(lasts) = fields.optional("lasts")? {
            let whole = task.whole_goal();
            parse(&whole).map_err(|error| {
                lasts.position.error(format!("this is read as {}: {}", quoted(&whole), error.text))
            })?;
        }
        Ok(position.warn_of(doubts, UNGRADED, warnings))
    }

    /// Returns a warning if a task's goal negates a part that is never true in the sample solution or in a sample of random runs.
    pub(super) fn vacuous_goal(&self, task: &Task, goal: &Field) -> Option<Diagnostic> {
        let entry = self.catalogue.find(&task.start.protocol).ok()?;
        let run = task.solution.as_ref().map_or(&task.start, |solution| &solution.run);
        let predicate = Predicate::parse_with(&*self.session, &task.goal, &self.aliases).ok()?;
        let unseen = unseen_negations(entry, run, task.start.length, &predicate).ok()?;
        (!unseen.is_empty()).then(|| {
            goal.position.warning(format!(
                "the goal negates “{}”, which was true in no run that was tried, so every answer may meet that part",
                unseen.join("” and “")
            ))
        })
    }

    /// Reads a `protection:` line, and replays the run so far under its parameters.
    fn protection(&self, field: &Field) -> Result<Protection, Diagnostic> {
        let (run, mut params) = (self.recipe(), Params::defaults(self.session.meta().params));
        run.params
            .iter()
            .try_for_each(|(id, value)| params.set(id, *value))
            .map_err(|error| field.position.error(error.to_string()))?;
        let changed = |params: &Params| {
            params.changed().map(|(spec, value)| (spec.id.to_owned(), value)).collect::<Vec<_>>()
        };
        let before = changed(&params);
        set_params(&mut params, &field.value).map_err(|error| field.position.error(error.text))?;
        if changed(&params) == before {
            return Err(field
                .position
                .error("the run has these settings already: name those that switch the protecting rule on"));
        }
        let unplayable = |why| {
            field.position.error(format!("the run so far cannot be replayed with these settings: {why}"))
        };
        let session =
            open_recipe(self.catalogue, &Recipe { params: changed(&params), ..run }).map_err(unplayable)?;
        Ok(Protection { settings: field.value.clone(), start: session.recipe_here() })
    }

    fn solution(
        &self,
        block: &Block,
        fields: &Fields,
        grader: &mut Grader,
        warnings: &mut Vec<Diagnostic>,
    ) -> Result<Option<Solution>, Diagnostic> {
        let field = fields.optional("solution")?;
        let first_line = field.map_or(u32::MAX, |field| field.position.line);
        if let Some((line, _)) = fields.script_lines().find(|(line, _)| *line < first_line) {
            return Err(Position { line, column: 1 }
                .error("wanted “key: value”, or “solution:” before the lines of the sample solution"));
        }
        let Some(field) = field else { return Ok(None) };
        let session = open_recipe(self.catalogue, &self.recipe()).map_err(|why| block.position.error(why))?;
        let mut copy =
            Self { catalogue: self.catalogue, session, aliases: self.aliases.clone(), stopped: None };
        copy.play_lines(block, fields, "the sample solution is left out", warnings)?;
        if copy.stopped.is_some() {
            return Ok(None);
        }
        let mut run = copy.recipe();
        run.length += RUN_ON_STEPS;
        let grade = grader.grade(&run);
        for problem in &grade.problems {
            let text = format!("the sample solution does not pass: {problem}");
            // A release has accepted such solutions, and their lessons must still open.
            if !only_evades_budget(problem, &grade, grader.task()) {
                return Err(field.position.error(text));
            }
            warnings.push(field.position.warning(text + ". Change “allow:” or “faults:”"));
        }
        match grade.goal {
            GoalStatus::Reached(step) => {
                let text = fields.script_lines().flat_map(|(_, line)| [line, "\n"]).collect();
                Ok(Some(Solution { text, run: truncated(&run, step), faults: grade.faults }))
            }
            _ => Err(field.position.error(format!(
                "the sample solution does not reach the goal, even {RUN_ON_STEPS} steps after its last line"
            ))),
        }
    }

    /// Plays a block's lines, unless the run has stopped. If an unusable condition stops the run, the warning begins with `consequence`.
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
        let played = self.aliases.play_stored(&mut *self.session, &fields.script, RUN_STEPS_MAX);
        let (opens_at, doubts) = played.map_err(|error| block.text_start().script_error(error))?;
        self.stopped = block.text_start().warn_of(doubts, consequence, warnings);
        match opens_at {
            Some(_) => Err(block
                .position
                .error("“open here” works only in a “run” block that begins with “protocol”")),
            None => Ok(()),
        }
    }

    /// Checks the `expect:` lines of a block that began at step `since`, and that the run still fits in a link.
    fn check_result(
        &self,
        block: &Block,
        fields: &Fields,
        since: u64,
        warnings: &mut Vec<Diagnostic>,
    ) -> Result<(), Diagnostic> {
        if self.recipe().to_link().len() > LINK_CHARS_MAX {
            return Err(block.position.error("the run has too many commands to fit in a link"));
        }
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

    /// Returns whether a condition holds at the current step; `None`, with a warning, if the condition cannot be used.
    fn holds(
        &self,
        condition: &str,
        position: Position,
        since: u64,
        warnings: &mut Vec<Diagnostic>,
    ) -> Result<Option<bool>, Diagnostic> {
        let (predicate, doubts) = Predicate::parse_stored(&*self.session, condition, &self.aliases, false)
            .map_err(|error| position.script_error(error))?;
        position.warn_of(doubts, "this is not tested", warnings);
        Ok(predicate.map(|own| own.holds(&*self.session, since)))
    }
}

/// Returns whether a problem comes only from the rules against getting round the budget of faults.
fn only_evades_budget(problem: &Problem, grade: &Grade, task: &Task) -> bool {
    let commands: Vec<_> = grade.actions.iter().map(|(_, command)| command).collect();
    match problem {
        Problem::TooManyFaults { allowed, .. } => first_faults(&commands) <= *allowed as usize,
        Problem::ForbiddenAction { .. } => (commands.into_iter().filter_map(ActionKind::of))
            .all(|kind| task.allows_kind(kind) || task.excluded.contains(&kind)),
        _ => false,
    }
}

/// An `option: TEXT => CONDITION` line.
struct PredictionOption<'a> {
    text: &'a str,
    condition: &'a str,
    /// Where the condition begins.
    position: Position,
}

impl<'a> PredictionOption<'a> {
    fn read(field: &'a Field) -> Result<Self, Diagnostic> {
        // Word processors replace the two characters by an arrow.
        let parts = field.value.rsplit_once("=>").or_else(|| field.value.rsplit_once('⇒'));
        match parts.map(|(text, condition)| (text.trim(), condition.trim())) {
            Some((text, condition)) if !text.is_empty() && !condition.is_empty() => {
                Ok(Self { text, condition, position: field.position_at(field.value.len() - condition.len()) })
            }
            _ => Err(field.position.error("wanted “TEXT => CONDITION”, or “TEXT => otherwise”")),
        }
    }
}

fn open_recipe(catalogue: Catalogue, recipe: &Recipe) -> Result<Box<dyn Session>, String> {
    check_length(recipe)?;
    catalogue.find(&recipe.protocol).and_then(|entry| entry.open(recipe)).map_err(|error| error.to_string())
}

/// Opens an address. Its step must be within its run.
fn open_address(catalogue: Catalogue, text: &str) -> Result<Box<dyn Session>, String> {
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
