//! Finds each student's id for a lesson with variants.
//!
//! An id is read from the list, unless the list names nobody. The ids in the links only show which column the class was told to enter.
//!
//! That column must confirm at least half of the ids in the links. If no link has an id, a column such as “ID number” is used.
//! Otherwise the teacher is asked.

use super::input::{Choice, Column, Purpose, Refusal, column_name, find_column, listed};
use super::list::{AnswerList, Submission, by_student};
use super::missing::is_missing_id;
use crate::lesson::StudentId;
use std::collections::{BTreeMap, HashMap};

/// Minimum number of digits for an id to count as a student number.
const NUMBER_DIGITS_MIN: usize = 3;

/// Returns the student id of each submission, or the reason why it has none.
/// The ids come from the column named `wanted`, or from an auto-detected column; the choice is recorded in `list`.
pub(super) fn assign(
    list: &mut AnswerList,
    wanted: Option<&str>,
) -> Result<Vec<Result<StudentId, String>>, Refusal> {
    let (claims, agreeing) = count_agreement(list);
    let best = (0..agreeing.len()).rev().max_by_key(|column| agreeing[*column]);
    let column = match wanted {
        Some(name) => Some(find_column(&list.headings, name)?),
        None if claims == 0 => list.number_field,
        // The student number goes before a column in which the students may have typed any id.
        None => list.number_field.into_iter().chain(best).find(|column| 2 * agreeing[*column] >= claims),
    };
    let filled = (0..agreeing.len())
        .filter(|own| column == Some(*own) || list.submissions.iter().any(|row| id_in(row, *own).is_some()));
    let options = filled.map(|own| Column {
        number: own + 1,
        name: column_name(&list.headings, own),
        evidence: format!("matches {} of {claims} ids in links", agreeing[own]),
        is_chosen: column == Some(own),
    });
    let choice = Choice { purpose: Purpose::Ids, options: options.collect() };
    if choice.options.is_empty() {
        return Ok(vec![
            Err(
                "the list has only links, and a variant needs the student's id beside them".into()
            );
            list.submissions.len()
        ]);
    }
    let Some(column) = column else { return Err(Refusal::Unclear(choice)) };
    let name = column_name(&list.headings, column);
    list.choices.push(choice);
    list.notes.push(format!("The ids for the variants are in {name}."));
    note_shared_ids(list, column);
    let has_numbers = has_numbers(list, column);
    let id = |own| certain_id(own, column, has_numbers).ok_or_else(|| format!("there is no id in {name}"));
    Ok(list.submissions.iter().map(id).collect())
}

/// If `list` has nothing but links, names each student by the id in the link and returns `true`.
///
/// A student gains nothing by editing that id, since the points go to the id whose variant is graded.
pub(super) fn name_by_links(list: &mut AnswerList) -> bool {
    let is_anonymous = |row: &Submission| {
        row.student.label().is_empty() && row.fields.iter().all(|cell| cell.trim().is_empty())
    };
    if !list.submissions.iter().all(is_anonymous) {
        return false;
    }
    for row in &mut list.submissions {
        row.student.id = claimed_id(row).map(StudentId::to_string).unwrap_or_default();
        row.aliases.push(row.student.id.clone());
    }
    list.notes.push("The list has only links, so each mark goes to the id in the link.".into());
    true
}

/// Returns the student id in each submission's links, for a list that [`name_by_links`] has accepted.
pub(super) fn of_links(list: &AnswerList) -> Vec<Result<StudentId, String>> {
    list.submissions
        .iter()
        .map(|row| claimed_id(row).cloned().ok_or_else(|| "the link has no student id".into()))
        .collect()
}

/// Returns whether at least half of the student ids, in `column` and in the submitted links, have `NUMBER_DIGITS_MIN` or more digits.
fn has_numbers(list: &AnswerList, column: usize) -> bool {
    let (mut numbers, mut all) = (0, 0);
    for id in list.submissions.iter().flat_map(|own| [id_in(own, column), claimed_id(own).cloned()]).flatten()
    {
        numbers += usize::from(id.as_str().matches(char::is_numeric).count() >= NUMBER_DIGITS_MIN);
        all += 1;
    }
    2 * numbers >= all
}

/// Returns the student id in `column` of `submission`, or `None` if it is doubtful that the cell holds one.
/// A wrong id would select the wrong lesson variant, and cost the student all points.
fn certain_id(submission: &Submission, column: usize, has_numbers: bool) -> Option<StudentId> {
    let (cell, claimed) = (submission.fields.get(column)?, claimed_id(submission));
    let is_claimed = |text: &str| claimed.is_some() && StudentId::parse(text).ok().as_ref() == claimed;
    let Some(id) = in_cell(cell) else {
        // If the ids are user names, `nan` can be a real id.
        return claimed
            .filter(|_| !has_numbers && cell.chars().all(char::is_alphanumeric) && is_claimed(cell))
            .cloned();
    };
    // If the ids are numbers, a cell without digits is a remark, and `1.001` may be a formatted 1001.
    let is_doubtful =
        has_numbers && (!cell.contains(char::is_numeric) || is_claimed(&cell.replace(['.', '\'', '’'], "")));
    (claimed == Some(&id) || !is_doubtful).then_some(id)
}

/// Returns the first student id embedded in the submission's links, if any.
fn claimed_id(submission: &Submission) -> Option<&StudentId> {
    submission.links.iter().find_map(|link| link.student.as_ref())
}

/// Returns the number of different ids in the links, and how many of them each column confirms.
fn count_agreement(list: &AnswerList) -> (usize, Vec<usize>) {
    let mut claims = HashMap::<&StudentId, Vec<&Submission>>::new();
    for own in &list.submissions {
        if let Some(id) = claimed_id(own) {
            claims.entry(id).or_default().push(own);
        }
    }
    let confirmed = |column| {
        claims
            .iter()
            .filter(|(id, rows)| rows.iter().any(|row| id_in(row, column).as_ref() == Some(**id)))
            .count()
    };
    (claims.len(), (0..list.headings.len()).map(confirmed).collect())
}

fn id_in(submission: &Submission, column: usize) -> Option<StudentId> {
    in_cell(submission.fields.get(column)?)
}

/// Reads an id as spreadsheets write it: also as `'1001`, `="1001"`, `1,001` or `1001.0`.
pub(super) fn in_cell(cell: &str) -> Option<StudentId> {
    let cell =
        Some(cell).filter(|cell| !is_missing_id(cell))?.trim_start_matches(['\'', '=']).trim_matches('"');
    // A long number that was shortened to `2.02412E+11` is nobody's id.
    let is_rounded = cell.to_lowercase().contains("e+") && cell.replace(',', ".").parse::<f64>().is_ok();
    let whole = [".0", ",0", ".00", ",00"].iter().find_map(|zeros| cell.strip_suffix(zeros));
    let number = whole.unwrap_or(cell).replace(',', "");
    let id = if number.bytes().all(|byte| byte.is_ascii_digit()) { &number } else { cell };
    StudentId::parse(id).ok().filter(|_| !is_rounded && !is_missing_id(&number))
}

/// Adds notes about students who share an id, which can happen when they type the id into a form.
fn note_shared_ids(AnswerList { submissions, notes, .. }: &mut AnswerList, column: usize) {
    let mut holders = BTreeMap::<StudentId, Vec<usize>>::new();
    for group in by_student(submissions) {
        id_in(&submissions[group[0]], column)
            .into_iter()
            .for_each(|id| holders.entry(id).or_default().push(group[0]));
    }
    holders.retain(|_, indices| indices.len() > 1);
    if !holders.is_empty() {
        notes.push(format!(
            "Several students have the same id, and so the same variant: {}.",
            listed(holders.keys().map(StudentId::to_string))
        ));
    }
    for (id, indices) in &holders {
        indices.iter().for_each(|index| {
            submissions[*index].notes.push(format!("{} students have the id {id}", indices.len()))
        });
    }
}
