//! Turns a `task` block into a [`Task`], and checks its goal, its protection and its sample solution against the run.

use super::{BlockStart, LessonRun, TextAndCondition, check_length};
use crate::address::link_overflow;
use crate::lesson::actions::ActionKind;
use crate::lesson::block::Block;
use crate::lesson::diagnostic::{Diagnostic, Position, Severity, quoted};
use crate::lesson::faults::first_faults;
use crate::lesson::fields::{Field, Fields};
use crate::lesson::grader::{GoalStatus, Grade, Grader, Problem, truncated};
use crate::lesson::prose::plain_line;
use crate::lesson::task::{self, Loss, Protection, Solution, Task};
use crate::slides::describe_actions;
use playground_analysis::search::unseen_negations;
use playground_engine::recipe::Recipe;
use playground_engine::script::{Predicate, set_params};
use playground_engine::session::{Session, params_of};
use playground_program::Catalogue;

/// Number of extra steps simulated to see whether a task's goal is reached without any action, or after the sample solution ends.
const RUN_ON_STEPS: u64 = 2_000;
/// Prefix of the warning shown when a task's goal cannot be evaluated.
const UNGRADED: &str = "this task is not graded";

impl LessonRun {
    /// Parses a `task` block, and plays its sample solution on a copy of the run. `ids` holds the ids of the preceding tasks.
    ///
    /// If the sample solution does not pass, this is reported with the severity `failed_solution`.
    pub(in crate::lesson) fn task(
        &self,
        block: &Block,
        fields: &Fields,
        ids: &[&str],
        failed_solution: Severity,
        warnings: &mut Vec<Diagnostic>,
    ) -> Result<Task, Diagnostic> {
        let goal = fields.required("goal")?;
        if let (Some(expect), None) = (fields.all("expect").next(), fields.all("solution").next()) {
            return Err(expect
                .position
                .error("“expect:” in a task tests the sample solution: add “solution:”"));
        }
        let mut task = Task {
            id: fields.optional("id")?.map_or_else(|| Ok((ids.len() + 1).to_string()), task::read_id)?,
            line: block.position.line,
            question: plain_line(&fields.required("question")?.value),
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
            hints: fields.all("hint").map(|hint| plain_line(&hint.value)).collect(),
            losses: vec![],
            protection: fields.optional("protection")?.map(|field| self.protection(field)).transpose()?,
            solution: None,
            ungraded: None,
        };
        if task.faults_max.is_some() {
            let is_implied = |kind: &ActionKind| {
                task.allows_kind(*kind) && !task.allowed.iter().flatten().any(|own| own == kind)
            };
            task.excluded =
                ActionKind::outside_budget(&self.session).into_iter().filter(is_implied).collect();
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
        task.losses = self.losses(&task, fields, warnings)?;
        Ok(task)
    }

    /// Validates a task's `goal:` and `lasts:` fields. If the task cannot be graded, returns the warning that explains why.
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
        let parse = |text: &str| Predicate::parse_stored(&self.session, text, &self.aliases, true);
        let (goal, doubts) = parse(&task.goal).map_err(|error| position.script_error(error))?;
        if goal.is_some_and(|goal| goal.holds(&self.session, task.start.length)) {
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

    /// Reads the `lost:` lines. A line is left out with a warning if the start or the sample solution contradicts it.
    fn losses(
        &self,
        task: &Task,
        fields: &Fields,
        warnings: &mut Vec<Diagnostic>,
    ) -> Result<Vec<Loss>, Diagnostic> {
        let mut losses = vec![];
        for field in fields.all("lost") {
            let TextAndCondition { text, condition, position } =
                TextAndCondition::read(field, "“REASON => CONDITION”")?;
            let predicate = Predicate::parse_with(&self.session, condition, &self.aliases)
                .map_err(|error| position.script_error(error))?;
            let (since, run) =
                (task.start.length, task.solution.as_ref().map_or(&task.start, |own| &own.run));
            let mut session = open_recipe(self.catalogue, run).map_err(|why| position.error(why))?;
            session.seek(since);
            match predicate.first_step(&mut session, since, run.length.saturating_sub(1).max(since)) {
                Some(step) => warnings.push(position.warning(format!(
                    "this line is not used: its condition is true at step {step}, where the task can still be won"
                ))),
                None => losses.push(Loss { reason: text.trim_end_matches('.').into(), condition: condition.into() }),
            }
        }
        Ok(losses)
    }

    /// Returns a warning if the goal contains a `not X` whose `X` is never true, either in the sample solution or in a set of random runs.
    pub(in crate::lesson) fn vacuous_goal(&self, task: &Task, goal: &Field) -> Option<Diagnostic> {
        let entry = self.catalogue.entry_of(&task.start).ok()?;
        let run = task.solution.as_ref().map_or(&task.start, |solution| &solution.run);
        let predicate = Predicate::parse_with(&self.session, &task.goal, &self.aliases).ok()?;
        let unseen = unseen_negations(entry, run, task.start.length, &predicate).ok()?;
        (!unseen.is_empty()).then(|| {
            goal.position.warning(format!(
                "the goal negates “{}”, which was true in no run that was tried, so every answer may meet that part",
                unseen.join("” and “")
            ))
        })
    }

    /// Parses the protocol parameters in a `protection:` field, and replays the lesson's run so far with them applied.
    fn protection(&self, field: &Field) -> Result<Protection, Diagnostic> {
        let run = self.recipe();
        let before = params_of(&run, self.session.meta().params)
            .map_err(|error| field.position.error(error.to_string()))?;
        let mut params = before.clone();
        set_params(&mut params, &field.value).map_err(|error| field.position.error(error.text))?;
        if params == before {
            return Err(field
                .position
                .error("the run has these settings already: name those that switch the protecting rule on"));
        }
        let unplayable = |why| {
            field.position.error(format!("the run so far cannot be replayed with these settings: {why}"))
        };
        let session = open_recipe(self.catalogue, &run.with_params(&params)).map_err(unplayable)?;
        let start = session.recipe_here();
        match link_overflow(&start) {
            Some((_, why)) => Err(field.position.error(why)),
            None => Ok(Protection { settings: field.value.clone(), start }),
        }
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
        let task_start = BlockStart { run: self.recipe(), ..self.block_start() };
        let mut copy = task_start.open(self.catalogue).map_err(|why| block.position.error(why))?;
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
                copy.check_expectations(fields, self.session.present(), warnings)?;
                let run = truncated(&run, step);
                copy.check_link(&run, Some(&task_start), block, fields)?;
                let text = fields.script_lines().flat_map(|(_, line)| [line, "\n"]).collect();
                let description = match fields.optional("caption")? {
                    Some(caption) => caption.value.clone(),
                    None => describe_actions(&mut copy.session, self.session.present(), step),
                };
                Ok(Some(Solution { text, description, run, faults: grade.faults }))
            }
            _ => Err(field.position.error(format!(
                "the sample solution does not reach the goal, even {RUN_ON_STEPS} steps after its last line"
            ))),
        }
    }
}

/// Returns whether `problem` arises only from the rules that close loopholes in the fault limit:
/// counting repeated clock or link faults and held messages, and forbidding the actions in `task.excluded`.
fn only_evades_budget(problem: &Problem, grade: &Grade, task: &Task) -> bool {
    let commands: Vec<_> = grade.actions.iter().map(|(_, command)| command).collect();
    match problem {
        Problem::TooManyFaults { allowed, .. } => first_faults(&commands) <= *allowed as usize,
        Problem::ForbiddenAction { .. } => (commands.into_iter().filter_map(ActionKind::of))
            .all(|kind| task.allows_kind(kind) || task.excluded.contains(&kind)),
        _ => false,
    }
}

pub(super) fn open_recipe(catalogue: Catalogue, recipe: &Recipe) -> Result<Session, String> {
    check_length(recipe)?;
    catalogue.entry_of(recipe).and_then(|entry| entry.open(recipe)).map_err(|error| error.to_string())
}
