//! Decides, for a whole table, which columns hold the students' links.
//!
//! A teacher's feedback can hold the link of a solution, under any heading. So a column counts only if something shows that it
//! is the students', and otherwise the teacher is asked.

use super::headings::{Role, asks_for_link, suggests_teacher, unnumbered};
use super::shapes::Shape;
use super::sheet::Sheet;
use crate::homework::input::{Choice, Column, Purpose, Refusal, column_name, find_column};
use crate::homework::links::{Link, Target};
use std::collections::{BTreeMap, HashSet};

/// Minimum number of distinct runs that a column must link to for it to look like student answers rather than teacher feedback.
const RUNS_MIN: usize = 3;

/// Selects the answer columns: those named in `wanted`, or auto-detected ones if it is empty. The result also lists the other candidates.
pub(super) fn choose(sheet: &Sheet, wanted: &[String]) -> Result<Choice, Refusal> {
    let mut survey = Survey { sheet, links: vec![vec![]; sheet.headings.len()], rows: 0 };
    for row in sheet.rows.iter().filter(|row| !row.is_above_header) {
        row.links.iter().for_each(|(column, links)| survey.links[*column].push(&links[0]));
        survey.rows += 1;
    }
    let chosen = match wanted {
        [] => survey.certain().ok_or_else(|| Refusal::Unclear(survey.choice(&[])))?,
        _ => wanted.iter().map(|name| find_column(&sheet.headings, name)).collect::<Result<_, _>>()?,
    };
    Ok(survey.choice(&chosen))
}

/// Where a table's links are.
struct Survey<'a> {
    sheet: &'a Sheet,
    /// For each column, the first link of each cell that has any.
    links: Vec<Vec<&'a Link>>,
    rows: usize,
}

impl Survey<'_> {
    fn certain(&self) -> Option<Vec<usize>> {
        let is_run = |link: &&Link| !matches!(link.target, Target::Scenario(_));
        let with_runs = self.columns(|column| self.links[column].iter().any(is_run));
        let with_links = self.columns(|column| !self.links[column].is_empty() && !self.is_teachers(column));
        if with_runs.is_empty() {
            return Some(with_links);
        }
        let has_answers = with_runs.iter().any(|column| self.is_answer(*column));
        let is_beside_answers = |column: usize| {
            has_answers && !self.is_answer(column) && suggests_teacher(&self.sheet.headings[column])
        };
        let left: Vec<_> = with_runs
            .into_iter()
            .filter(|column| !self.is_teachers(*column) && !is_beside_answers(*column))
            .collect();
        if left.is_empty() {
            return Some(self.columns(|column| self.is_answer(column))).filter(|answers| !answers.is_empty());
        }
        let belong_together =
            left.len() == 1 || self.are_numbered_answers(&left) || self.has_one_for_each_task(&left);
        (belong_together && left.iter().all(|column| self.is_students(*column))).then_some(left)
    }

    /// Returns whether a column with links is the students': by its heading, by its variety, or because no other can be.
    fn is_students(&self, column: usize) -> bool {
        if self.is_answer(column) {
            return true;
        }
        let rivals = self.columns(|other| self.may_be_unanswered(other));
        let heading = &self.sheet.headings[column];
        if suggests_teacher(heading) || rivals.iter().any(|other| self.is_answer(*other)) {
            return false;
        }
        let runs = self.run_count(column);
        // A list of marks may have no links but those in the feedback.
        let is_alone = self.columns(|other| !self.links[other].is_empty()) == [column];
        let is_only_candidate =
            rivals.is_empty() && (!is_alone || heading.is_empty() || 2 * runs > self.rows);
        let is_only_request =
            asks_for_link(heading) && !rivals.iter().any(|other| asks_for_link(&self.sheet.headings[*other]));
        // A single run may be the teacher's, under a heading such as “Link to the solution”.
        is_only_candidate || is_only_request && runs > 1 || self.has_variety(column)
    }

    /// Returns whether a column has no links but could be the column in which students were asked to answer.
    fn may_be_unanswered(&self, column: usize) -> bool {
        let (shape, is_unknown) = (self.sheet.shapes[column], self.sheet.columns.role(column).is_none());
        let could_be = match self.sheet.header {
            Some(_) => {
                is_unknown
                    && !self.sheet.headings[column].is_empty()
                    && matches!(shape, Shape::Empty | Shape::Text | Shape::Link)
            }
            None => {
                column > 0
                    && shape == Shape::Empty
                    && self.links.get(column + 1).is_some_and(|links| !links.is_empty())
            }
        };
        self.links[column].is_empty() && (could_be || self.is_answer(column))
    }

    /// Returns whether `column` links to at least `RUNS_MIN` distinct runs, and to more than half as many runs as there are rows.
    /// This distinguishes student answers from a teacher's feedback, which repeats a few runs.
    fn has_variety(&self, column: usize) -> bool {
        let runs = self.run_count(column);
        runs >= RUNS_MIN && 2 * runs > self.rows
    }

    /// Returns the number of different runs in a column.
    fn run_count(&self, column: usize) -> usize {
        self.links[column]
            .iter()
            .filter(|link| link.is_work())
            .map(|link| &link.target)
            .collect::<HashSet<_>>()
            .len()
    }

    /// Returns whether the headings are like “Response 1” and “Response 2”.
    fn are_numbered_answers(&self, columns: &[usize]) -> bool {
        let stem = |column: usize| unnumbered(&self.sheet.headings[column]);
        columns.iter().all(|column| self.is_answer(*column) && stem(*column) == stem(columns[0]))
    }

    /// Returns whether each column has the links of another task, and the headings, if any, tell the tasks apart.
    fn has_one_for_each_task(&self, columns: &[usize]) -> bool {
        // “Answer” beside another kind of heading is the only answer.
        if columns.iter().any(|column| self.is_answer(*column) != self.is_answer(columns[0])) {
            return false;
        }
        let (mut tasks, mut numbers) = (HashSet::new(), HashSet::new());
        columns.iter().all(|column| {
            let (Some(task), heading) = (self.usual_task(*column), &self.sheet.headings[*column]) else {
                return false;
            };
            let number: String = heading.matches(char::is_numeric).collect();
            let is_named = heading.contains(task)
                || asks_for_link(heading)
                || !number.is_empty() && numbers.insert(number);
            let is_filled = heading.is_empty() && 2 * self.links[*column].len() > self.rows;
            tasks.insert(task) && (is_named || is_filled || self.has_variety(*column))
        })
    }

    /// Returns the most common task id among the links in `column`.
    /// If any column contains only links without a task id, returns the most common protocol instead.
    fn usual_task(&self, column: usize) -> Option<&str> {
        let are_named =
            self.links.iter().all(|links| links.is_empty() || links.iter().any(|link| link.task.is_some()));
        let mut counts = BTreeMap::<&str, usize>::new();
        for link in &self.links[column] {
            let task = if are_named { link.task.as_deref() } else { link.run().map(|run| &*run.protocol) };
            task.into_iter().for_each(|task| *counts.entry(task).or_default() += 1);
        }
        counts.into_iter().max_by_key(|(_, count)| *count).map(|(task, _)| task)
    }

    fn is_answer(&self, column: usize) -> bool {
        self.sheet.columns.role(column) == Some(Role::Answer)
    }

    fn is_teachers(&self, column: usize) -> bool {
        let (columns, role) = (&self.sheet.columns, self.sheet.columns.role(column));
        role == Some(Role::TeacherText) || role == Some(Role::Question) && columns.has(&[Role::Answer])
    }

    fn columns(&self, test: impl Fn(usize) -> bool) -> Vec<usize> {
        (0..self.links.len()).filter(|column| test(*column)).collect()
    }

    fn choice(&self, chosen: &[usize]) -> Choice {
        let mut columns = self.columns(|own| chosen.contains(&own) || !self.links[own].is_empty());
        columns.extend(self.columns(|own| !chosen.contains(&own) && self.may_be_unanswered(own)));
        let options = columns.into_iter().map(|column| Column {
            number: column + 1,
            name: column_name(&self.sheet.headings, column),
            evidence: format!("links in {} of {} rows", self.links[column].len(), self.rows),
            is_chosen: chosen.contains(&column),
        });
        Choice { purpose: Purpose::Answers, options: options.collect() }
    }
}
