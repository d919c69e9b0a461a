//! Reads a list of answers: who handed in which links.

use super::columns::{self, Columns, known_headings};
use super::links::{self, Link, PIECES_MAX, Target};
use super::table::{self, Row};
use super::{LIST_BYTES_MAX, ROW_LINKS_MAX};
use crate::text::decode_export;
use playground_core::registry::Entry;
use serde::{Deserialize, Serialize};

/// The number of first rows among which the header is looked for.
const HEADER_ROWS_MAX: usize = 30;

/// Who handed in a row. A part that the list does not give is empty.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Student {
    /// The name.
    pub name: String,
    /// The student number, or the platform's id.
    pub id: String,
    /// The email address.
    pub email: String,
}

impl Student {
    /// Returns the name, or else the email address or the id.
    pub fn label(&self) -> &str {
        [&self.name, &self.email, &self.id]
            .into_iter()
            .find(|part| !part.is_empty())
            .map_or("", String::as_str)
    }
}

/// A list of answers that has been read.
#[derive(Debug, Clone)]
pub struct AnswerList {
    pub(super) submissions: Vec<Submission>,
    /// Sentences about the file, which name each row that is not a student's.
    pub(super) notes: Vec<String>,
    pub(super) delimiter: u8,
}

/// One student's row.
#[derive(Debug, Clone)]
pub(super) struct Submission {
    pub(super) line: u32,
    pub(super) student: Student,
    /// The different links.
    pub(super) links: Vec<Link>,
    /// What was repaired or left out, as clauses.
    pub(super) notes: Vec<String>,
}

/// Reads a list of answers. The protocols in `entries` tell a scenario's address from other text.
///
/// # Errors
/// The file is no text, is over a limit, or has no answers. The message continues a sentence that begins with the file's name.
pub fn read(entries: &[Entry], bytes: &[u8]) -> Result<AnswerList, String> {
    if bytes.len() > LIST_BYTES_MAX {
        return Err(format!(
            "is larger than {} MiB, the most that a list of answers may be",
            LIST_BYTES_MAX >> 20
        ));
    }
    let (text, is_legacy) =
        decode_export(bytes).map_err(|why| format!("{why}: save the list as “CSV UTF-8”"))?;
    let table = table::parse(&text)?;
    let header = find_header(entries, &table.rows);
    let (named, unnamed) =
        (header.map(|row| Columns::of_header(&row.cells)).unwrap_or_default(), Columns::default());
    let mut list = AnswerList { submissions: vec![], notes: vec![], delimiter: table.delimiter };
    if is_legacy {
        list.notes.push("The list is not in UTF-8, and was read as Windows-1252. Check the names.".into());
    }
    let mut rows = &table.rows[..];
    while let [row, rest @ ..] = rows {
        rows = rest;
        let is_above_header = header.is_some_and(|header| row.line < header.line);
        let columns = if is_above_header { &unnamed } else { &named };
        if header.is_some_and(|header| header.cells == row.cells) {
            list.notes.push(format!("Line {} is the header.", row.line));
            continue;
        }
        let mut cells: Vec<&str> = columns.answer_cells(&row.cells).collect();
        let joined = join_wrapped(entries, cells.last().copied().unwrap_or_default(), rest);
        if let Some((cell, count)) = &joined {
            cells.pop();
            cells.push(cell);
            rows = &rest[*count..];
        }
        let mut links = distinct_links(entries, cells);
        if links.is_empty() && (is_above_header || columns::is_summary(&row.cells)) {
            let text = row.cells.iter().map(columns::label).find(|text| !text.is_empty()).unwrap_or_default();
            list.notes.push(format!("Line {} was skipped: “{text}”.", row.line));
            continue;
        }
        let mut notes = vec![];
        if table.unclosed_quotes.binary_search(&row.line).is_ok() {
            notes.push("a quote is not closed, so the row ends with its line".into());
        }
        if links.len() > ROW_LINKS_MAX {
            links.truncate(ROW_LINKS_MAX);
            notes.push(format!("only the first {ROW_LINKS_MAX} links of the row were read"));
        }
        list.submissions.push(Submission {
            line: row.line,
            student: columns.student(&row.cells),
            links,
            notes,
        });
    }
    if list.submissions.is_empty() {
        return Err("has no answers: wanted one row for each student, with a link".into());
    }
    Ok(list)
}

/// Returns the header: the row with the most known column headings among the first [`HEADER_ROWS_MAX`], if any has one.
fn find_header<'a>(entries: &[Entry], rows: &'a [Row]) -> Option<&'a Row> {
    let (mut header, mut most, mut is_below_link) = (None, 0, false);
    for row in rows.iter().take(HEADER_ROWS_MAX) {
        let (count, has_link) = (known_headings(&row.cells), !distinct_links(entries, &row.cells).is_empty());
        // A title or a form's heading can hold the question's link, but a single known word can also be part of an answer.
        let may_be_answer = is_below_link || has_link && known_headings(row.cells.get(0)) == 0;
        if count > most && (count > 1 || !may_be_answer) {
            (header, most) = (Some(row), count);
        }
        is_below_link |= has_link;
    }
    header
}

/// Joins a cell that ends in a cut-off link with the rows that complete it. Returns the cell and the number of those rows.
fn join_wrapped(entries: &[Entry], cell: &str, following: &[Row]) -> Option<(String, usize)> {
    let is_cut_off = |cell: &str| {
        links::find(entries, cell, ROW_LINKS_MAX)
            .iter()
            .any(|link| matches!(link.target, Target::Damaged { .. }))
    };
    let is_piece = |row: &&Row| {
        let payload = row.cells[0].split('@').next().unwrap_or_default();
        row.cells.len() == 1 && payload.trim().chars().all(links::is_payload)
    };
    let pieces: Vec<_> =
        following.iter().take(PIECES_MAX).take_while(is_piece).map(|row| &row.cells[0]).collect();
    let joined = |count: usize| format!("{cell}\n{}", pieces[..count].join("\n"));
    if pieces.is_empty() || !is_cut_off(cell) || is_cut_off(&joined(pieces.len())) {
        return None;
    }
    (1..=pieces.len()).map(|count| (joined(count), count)).find(|(cell, _)| !is_cut_off(cell))
}

/// Returns the different links in some cells, up to one more than [`ROW_LINKS_MAX`].
fn distinct_links<'a>(entries: &[Entry], cells: impl IntoIterator<Item = &'a str>) -> Vec<Link> {
    let mut distinct: Vec<Link> = vec![];
    // HTML has each link twice: as the address and as the text.
    for link in cells.into_iter().flat_map(|cell| links::find(entries, cell, 2 * ROW_LINKS_MAX + 1)) {
        let is_same = |own: &&mut Link| {
            own.target == link.target && (own.task == link.task || own.task.is_none() || link.task.is_none())
        };
        match distinct.iter_mut().find(is_same) {
            Some(own) => own.task = own.task.take().or(link.task),
            None => distinct.push(link),
        }
        if distinct.len() > ROW_LINKS_MAX {
            return distinct;
        }
    }
    // The text of a link in HTML is often a shortened copy of its address.
    let whole = distinct.iter().filter_map(|link| match &link.target {
        Target::Run(recipe) => Some(recipe.to_link()),
        _ => None,
    });
    let whole: Vec<String> = whole.collect();
    distinct.retain(|link| match &link.target {
        Target::Damaged { text, .. } => !whole.iter().any(|own| own.starts_with(text)),
        _ => true,
    });
    distinct
}
