//! Points out the marks that the teacher should check. Nothing here changes a status or any points.

use super::ids::{claimed_id, in_cell, link_ids, unmarked};
use super::input::{all_listed, listed};
use super::links::{Link, Target};
use super::list::Submission;
use super::origin::has_other_homework;
use super::overview::TaskStatus;
use super::plan::Plan;
use super::results::{Answer, Mark, Subject};
use crate::assignment::id_of;
use crate::lesson::StudentId;
use std::collections::HashMap;

/// The words after “handed in” in each warning, in the order of `findings` in [`review`].
const CONCERNS: [&str; 9] = [
    "a link for another lesson or other homework",
    "a link with an id that may be another student's",
    "a cut-off or damaged link (a form's field may be too short)",
    "a single run instead of the link for all tasks",
    "work without a name or id, so that the mark has no owner",
    "work under another student's name or id",
    "a sample solution that is public",
    "work that matches nobody in the roster",
    "something that could not be graded, such as text, a file, or a run from before a correction",
];

/// Adds remarks to `marks`, and returns one warning for each concern. `students` holds the rows of each mark.
pub(super) fn review(
    plan: &Plan,
    students: &[Vec<usize>],
    answers: &[Answer],
    marks: &mut [Mark],
) -> Vec<String> {
    let claims = Claims::of(plan, students);
    let homework_id = id_of(&plan.assignment.markdown);
    let mut has_stray = vec![false; marks.len()];
    for answer in answers {
        has_stray[answer.mark] |= matches!(answer.subject, Subject::OtherLesson | Subject::UnknownTask);
    }
    let mut id_counts = HashMap::<StudentId, usize>::new();
    for id in marks.iter().filter_map(|mark| in_cell(&mark.student.id)) {
        *id_counts.entry(id).or_default() += 1;
    }
    let mut names = CONCERNS.map(|_| Vec::<String>::new());
    for (student, (rows, mark)) in students.iter().zip(marks).enumerate() {
        let own = Vec::from_iter(rows.iter().map(|row| &plan.list.submissions[*row]));
        let links: Vec<&Link> = own.iter().flat_map(|row| &row.links).collect();
        let id_remark = rows.iter().find_map(|row| claims.remark(plan, student, *row)).or_else(|| {
            let ids = link_ids(links.iter().copied());
            (ids.len() > 1).then(|| {
                format!("the links name different ids: {}", listed(ids.iter().map(ToString::to_string)))
            })
        });
        let is_foreign = has_stray[student]
            || links.iter().any(|link| has_other_homework(link, &plan.assignment, &homework_id));
        let is_cut = mark.tasks.iter().any(|result| result.status != TaskStatus::Passed)
            && links.iter().any(|link| matches!(link.target, Target::Damaged { .. }));
        let is_single_run = plan.assignment.is_homework
            && !is_foreign
            && mark.tasks.iter().any(|result| result.status == TaskStatus::NotAttempted)
            && links.iter().any(|link| link.run().is_some() && link.task.is_none());
        let has_no_owner = mark.student.label().is_empty();
        let has_handed_in = own.iter().any(|row| row.line > 0);
        let has_shared_id = has_handed_in
            && id_remark.is_none()
            && in_cell(&mark.student.id).is_some_and(|id| id_counts[&id] > 1);
        let other_name = own.iter().find_map(|row| row.other_name.as_ref());
        let owner_remark = other_name
            .map(|name| format!("work with this student's id was handed in under the name {name}"))
            .or(has_shared_id.then(|| "another student has the same id".into()));
        let is_public = plan.assignment.public_lesson.is_some()
            && mark
                .tasks
                .iter()
                .filter_map(|result| result.answer)
                .any(|index| answers[index].is_sample_solution);
        let is_unmatched = own.iter().any(|row| row.is_unmatched);
        // The last concern is for any student whose lost work no other warning reports.
        let is_unreported = !(is_foreign || id_remark.is_some() || is_cut || has_no_owner || is_unmatched);
        let findings = [
            is_foreign,
            id_remark.is_some(),
            is_cut,
            is_single_run,
            has_no_owner,
            owner_remark.is_some(),
            is_public,
            is_unmatched,
            is_unreported && has_ungraded_work(&own, mark),
        ];
        mark.is_flagged = id_remark.is_some() || owner_remark.is_some() || is_unmatched;
        for (names, _) in names.iter_mut().zip(findings).filter(|(_, is_found)| *is_found) {
            names.push(match mark.student.label() {
                "" => format!("line {}", plan.list.submissions[rows[0]].line),
                name => other_name.map_or(name.into(), |other| format!("{other} (with the id of {name})")),
            });
        }
        mark.remarks.extend(id_remark.into_iter().chain(owner_remark));
        mark.remarks.extend(is_unmatched.then(|| "not found in the roster".into()));
        if let Some(id) = claimed_id(&plan.list.submissions[rows[0]]).filter(|_| has_no_owner) {
            mark.remarks.push(format!("the row names no student, and the link names the id {id}"));
        }
        if is_single_run {
            mark.remarks.push("the link holds a single run, and may be from the address bar".into());
        }
    }
    let concerns = names.into_iter().zip(CONCERNS).filter(|(names, _)| !names.is_empty());
    let warnings = concerns.map(|(names, concern)| {
        let count = names.len();
        let noun = if count == 1 { "student" } else { "students" };
        format!("Check {count} {noun} who handed in {concern}: {}.", all_listed(names))
    });
    warnings.collect()
}

/// Returns whether something in a student's `rows` may be an answer, but has not been graded.
fn has_ungraded_work(rows: &[&Submission], mark: &Mark) -> bool {
    let has = |status| mark.tasks.iter().any(|result| result.status == status);
    let has_unread = rows.iter().any(|row| row.has_unread_work);
    let mut links = rows.iter().flat_map(|row| &row.links).peekable();
    let has_links = links.peek().is_some();
    if links.any(Link::is_work) {
        has(TaskStatus::NotGraded) || has_unread && has(TaskStatus::NotAttempted)
    } else {
        has_links || has_unread || rows.iter().any(|row| row.is_submitted)
    }
}

/// Where a student's row has an id, from the weakest evidence to the strongest.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Evidence {
    Link,
    Cell,
    Alias,
}

/// For each id, the index of each student whose rows have the id, with the evidence.
struct Claims(HashMap<StudentId, Vec<(usize, Evidence)>>);

impl Claims {
    fn of(plan: &Plan, students: &[Vec<usize>]) -> Self {
        let mut claims = Self(HashMap::new());
        for (student, rows) in students.iter().enumerate() {
            for row in rows.iter().map(|row| &plan.list.submissions[*row]) {
                let links =
                    row.links.iter().map(|link| (link.student.as_ref().map(unmarked), Evidence::Link));
                let cells = row.fields.iter().map(|cell| (in_cell(cell), Evidence::Cell));
                let aliases = row.aliases.iter().map(|alias| (in_cell(alias), Evidence::Alias));
                for (id, evidence) in links.chain(cells).chain(aliases) {
                    let Some(id) = id else { continue };
                    claims.0.entry(id).or_default().push((student, evidence));
                }
            }
        }
        claims
    }

    /// Returns a remark if a link in `row` names an id that may not belong to `student`.
    fn remark(&self, plan: &Plan, student: usize, row: usize) -> Option<String> {
        let variant = plan.work[row].as_ref().ok().and_then(|work| work.variant);
        plan.list.submissions[row].links.iter().find_map(|link| {
            let id = link.student.as_ref()?;
            let claims = self.0.get(&unmarked(id))?;
            let strongest = |is_own: bool| {
                let claims = claims.iter().filter(|(holder, _)| (*holder == student) == is_own);
                claims.map(|(_, evidence)| *evidence).max()
            };
            let own = strongest(true);
            let other = strongest(false);
            let is_unconfirmed = own == Some(Evidence::Link);
            let doubt = match variant {
                Some(variant) if plan.variants[variant].student != *id => "is not this student's",
                None if other > own => "is another student's",
                None if is_unconfirmed && plan.list.number_field.is_some() => "is not this student's",
                _ if other >= own => "another student also uses",
                _ => return None,
            };
            Some(format!("the link names the id {id}, which {doubt}"))
        })
    }
}
