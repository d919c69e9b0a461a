//! Finds each student's id for a lesson with variants.
//!
//! An id is read from the list, unless the row has none. Otherwise the ids in the links only show which column the class was told to enter.
//!
//! That column must confirm at least half of the ids in the links. If no link has an id, a column such as “ID number” is used.
//! Otherwise the teacher is asked, and may also choose the ids in the links.

use super::input::{Choice, Column, Purpose, Refusal, column_name, find_column, listed};
use super::links::Link;
use super::list::{AnswerList, Submission, by_student};
use super::missing::is_missing_id;
use crate::lesson::StudentId;
use std::collections::{BTreeMap, HashMap, HashSet};

/// Minimum number of digits for an id to count as a student number.
const NUMBER_DIGITS_MIN: usize = 3;
/// What spreadsheets put between the groups of a number's digits, besides commas and spaces.
const GROUP_MARKS: [char; 3] = ['.', '\'', '’'];

/// The values of [`Input::id_column`](super::Input::id_column) that choose the ids in the links.
const LINKS: [&str; 2] = ["links", "0"];

/// The id that selects a submission's variant, or the reason why there is none. A submission without links needs no id.
pub(super) type VariantId = Result<Option<StudentId>, String>;

/// Returns the student id of each submission.
/// The ids come from the column named `wanted`, or from an auto-detected column; the choice is recorded in `list`.
pub(super) fn assign(list: &mut AnswerList, wanted: Option<&str>) -> Result<Vec<VariantId>, Refusal> {
    let (claims, agreeing) = count_agreement(list);
    let best = (0..agreeing.len()).rev().max_by_key(|column| agreeing[*column]);
    let uses_links = wanted.is_some_and(|name| LINKS.contains(&name));
    let column = match wanted {
        _ if uses_links => None,
        Some(name) => Some(find_column(&list.headings, name)?),
        None if claims == 0 => list.number_field,
        // The student number goes before a column in which the students may have typed any id.
        None => list.number_field.into_iter().chain(best).find(|column| 2 * agreeing[*column] >= claims),
    };
    let filled = (0..agreeing.len()).filter(|own| {
        column == Some(*own)
            || list.submissions.iter().any(|row| id_in(row, *own).is_some() || is_reformatted_in(row, *own))
    });
    let options = filled.map(|own| Column {
        number: own + 1,
        name: column_name(&list.headings, own),
        evidence: format!("matches {} of {claims} ids in links", agreeing[own]),
        is_chosen: column == Some(own),
    });
    let in_links = (claims > 0 || uses_links).then(|| Column {
        number: 0,
        name: "the ids in the links".into(),
        evidence: "a link may be a classmate's".into(),
        is_chosen: uses_links,
    });
    let choice = Choice { purpose: Purpose::Ids, options: options.chain(in_links).collect() };
    if uses_links {
        list.choices.push(choice);
        list.notes.push("The ids for the variants are those in the links.".into());
        let contested = contested_ids(&list.submissions);
        let is_contested = |row| claimed_id(row).is_some_and(|id| contested.contains(id));
        return Ok(list.submissions.iter().map(|row| of_link(row, is_contested(row))).collect());
    }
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
    let id = |own: &Submission| {
        certain_id(own, column, has_numbers).map(Some).ok_or_else(|| match own.fields.get(column) {
            Some(cell) if is_reformatted(own, cell) => format!(
                "a spreadsheet has reformatted the id in {name} as “{cell}”: use the original file, or import that column as text"
            ),
            _ => format!("there is no id in {name}"),
        })
    };
    Ok(list.submissions.iter().map(id).collect())
}

/// Returns the id of each row that takes its id from its links, and `None` for any other row.
pub(super) fn of_links(list: &AnswerList) -> Vec<Option<VariantId>> {
    list.submissions.iter().map(|row| row.has_id_of_link.then(|| of_link(row, row.is_id_contested))).collect()
}

fn of_link(row: &Submission, is_contested: bool) -> VariantId {
    match claimed_id(row) {
        Some(id) if is_contested => Err(format!(
            "several students handed in links with the id {id}, and the list does not show whose id it is"
        )),
        None if row.links.iter().any(Link::is_work) => Err("the link has no student id".into()),
        id => Ok(id.cloned()),
    }
}

/// Returns the ids that are in the links of more than one person.
pub(super) fn contested_ids(rows: &[Submission]) -> HashSet<StudentId> {
    let mut holders = HashMap::new();
    let known = rows.iter().filter(|row| !row.student.name.is_empty() || !row.student.email.is_empty());
    let contested = known.filter_map(|row| {
        let id = claimed_id(row)?;
        (!holders.entry(id).or_insert(row).may_be_same_person(row)).then(|| id.clone())
    });
    contested.collect()
}

/// Gives each student without an id the id in their links if a cell of their row confirms it, whatever that cell's heading.
pub(super) fn adopt_confirmed(list: &mut AnswerList) {
    for row in list.submissions.iter_mut().filter(|row| row.student.id.is_empty() && !row.is_id_contested) {
        let Some(id) = claimed_id(row) else { continue };
        let is_shown = |cell: &String| [&row.student.name, &row.student.email].contains(&cell);
        let confirms =
            |column: usize| !is_shown(&row.fields[column]) && id_in(row, column).as_ref() == Some(id);
        if (0..row.fields.len()).any(confirms) {
            row.student.id = id.to_string();
        }
    }
}

/// Returns the id in a submission's links if `cell` has exactly that id, and is no placeholder such as `0`.
fn confirmed<'a>(submission: &'a Submission, cell: &str) -> Option<&'a StudentId> {
    let is_placeholder = || is_missing_id(cell) && !cell.starts_with('#');
    let is_same =
        |id: &&StudentId| StudentId::parse(cell).is_ok_and(|own| own == **id || own == unmarked(id));
    claimed_id(submission).filter(|id| is_same(id) && !is_placeholder())
}

/// Returns whether a spreadsheet has turned the id in `cell` into a number such as `2.02E+07` or `20.231.001`.
fn is_reformatted(submission: &Submission, cell: &str) -> bool {
    let is_grouped =
        cell.contains(GROUP_MARKS) && confirmed(submission, &cell.replace(GROUP_MARKS, "")).is_some();
    confirmed(submission, cell).is_none()
        && (is_rounded(cell) || is_grouped && !cell.contains(char::is_alphabetic))
}

/// Returns whether `cell` is a long number that was shortened to `2.02412E+11`.
fn is_rounded(cell: &str) -> bool {
    cell.to_lowercase().contains("e+") && cell.replace(',', ".").parse::<f64>().is_ok()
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
    let Some(id) = id_in(submission, column) else {
        // If the ids are user names, `nan` can be a real id.
        return claimed
            .filter(|_| !has_numbers && cell.chars().all(char::is_alphanumeric) && is_claimed(cell))
            .cloned();
    };
    // If the ids are numbers, a cell without digits is a remark, and `1.001` may be a formatted 1001.
    let is_doubtful =
        has_numbers && (!cell.contains(char::is_numeric) || is_claimed(&cell.replace(GROUP_MARKS, "")));
    (claimed == Some(&id) || !is_doubtful).then_some(id)
}

/// Returns the first student id embedded in the submission's links, if any.
pub(super) fn claimed_id(submission: &Submission) -> Option<&StudentId> {
    submission.links.iter().find_map(|link| link.student.as_ref())
}

/// Returns the different student ids in `links`, in the order of the links.
pub(super) fn link_ids<'a>(links: impl IntoIterator<Item = &'a Link>) -> Vec<&'a StudentId> {
    let mut seen = HashSet::new();
    links.into_iter().filter_map(|link| link.student.as_ref()).filter(|id| seen.insert(*id)).collect()
}

/// Returns the number of different ids in the links, and how many of them each column confirms.
pub(super) fn count_agreement(list: &AnswerList) -> (usize, Vec<usize>) {
    let mut claims = HashMap::<&StudentId, Vec<&Submission>>::new();
    for own in &list.submissions {
        if let Some(id) = claimed_id(own) {
            claims.entry(id).or_default().push(own);
        }
    }
    let count = |column| {
        claims
            .iter()
            .filter(|(id, rows)| {
                rows.iter()
                    .any(|row| id_in(row, column).as_ref() == Some(**id) || is_reformatted_in(row, column))
            })
            .count()
    };
    (claims.len(), (0..list.headings.len()).map(count).collect())
}

fn id_in(submission: &Submission, column: usize) -> Option<StudentId> {
    let cell = submission.fields.get(column)?;
    confirmed(submission, cell).cloned().or_else(|| in_cell(cell))
}

fn is_reformatted_in(submission: &Submission, column: usize) -> bool {
    submission.fields.get(column).is_some_and(|cell| is_reformatted(submission, cell))
}

/// Reads an id as spreadsheets write it: also as `'1001`, `#1001`, `="1001"`, `1,001` or `1001.0`.
pub(super) fn in_cell(cell: &str) -> Option<StudentId> {
    let cell =
        Some(cell).filter(|cell| !is_missing_id(cell))?.trim_start_matches(['\'', '=']).trim_matches('"');
    let cell = cell.strip_prefix('#').unwrap_or(cell);
    let whole = [".0", ",0", ".00", ",00"].iter().find_map(|zeros| cell.strip_suffix(zeros));
    let number = whole.unwrap_or(cell).replace(',', "");
    let id = if number.bytes().all(|byte| byte.is_ascii_digit()) { &number } else { cell };
    StudentId::parse(id).ok().filter(|_| !is_rounded(cell) && !is_missing_id(&number))
}

/// Returns an id without the `#` that Brightspace writes before it, and that a student may have copied.
pub(super) fn unmarked(id: &StudentId) -> StudentId {
    id.as_str().strip_prefix('#').and_then(|rest| StudentId::parse(rest).ok()).unwrap_or_else(|| id.clone())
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
