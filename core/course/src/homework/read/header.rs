//! Finds the header of a table: by its words, or else by how it differs from the rows below.

use super::headings::known_headings;
use super::shapes::Shape;
use super::table::{COLUMNS_MAX, HEADER_ROWS_MAX, Row};
use crate::homework::links::{self, text_before_link};
use csv::StringRecord;
use playground_engine::entry::SystemName;

/// Returns the header, if it is among the first [`HEADER_ROWS_MAX`] rows.
pub(super) fn find<'a>(systems: &[SystemName], rows: &'a [Row]) -> Option<&'a Row> {
    let known = by_words(systems, rows);
    // One known word can also be a student's answer or role.
    known.filter(|row| known_headings(&row.cells) > 1).or_else(|| by_shape(rows)).or(known)
}

/// Returns the row with the most known headings, if any has one.
fn by_words<'a>(systems: &[SystemName], rows: &'a [Row]) -> Option<&'a Row> {
    let (mut header, mut most, mut is_below_link) = (None, 0, false);
    for row in rows.iter().take(HEADER_ROWS_MAX) {
        let count = known_headings(&row.cells);
        let has_link = row.cells.iter().any(|cell| !links::find(systems, cell).is_empty());
        // A title or a form's heading can hold the question's link, but a single known word can also be part of an answer.
        let may_be_answer = is_below_link || has_link && known_headings(row.cells.get(0)) == 0;
        let has_address = row.cells.iter().any(|cell| Shape::of(cell) == Shape::Email);
        if count > most && (count > 1 || !may_be_answer) && !has_address {
            (header, most) = (Some(row), count);
        }
        is_below_link |= has_link;
    }
    header
}

/// Guesses the header row from cell contents. Takes the first row with the typical number of non-empty cells, and returns it if
/// it has words where the rows below have email addresses, timestamps, ids or links.
fn by_shape(rows: &[Row]) -> Option<&Row> {
    let filled = |row: &Row| row.cells.iter().filter(|cell| !cell.trim().is_empty()).count();
    let mut counts: Vec<_> = rows.iter().take(2 * HEADER_ROWS_MAX).map(filled).collect();
    counts.sort_unstable();
    let usual = *counts.get(counts.len() / 2)?;
    // A column that numbers the rows often has no heading.
    let is_full = |row: &Row| filled(row) >= 2 && filled(row) + usize::from(row.cells[0].is_empty()) >= usual;
    let index = rows.iter().take(HEADER_ROWS_MAX).position(is_full)?;
    let below: Vec<_> = rows[index + 1..].iter().map(|row| &row.cells).collect();
    is_header(&rows[index].cells, &below).then(|| &rows[index])
}

fn is_header(row: &StringRecord, below: &[&StringRecord]) -> bool {
    use Shape::{Email, Id, Link, Number, Text, Time};
    let columns = row.iter().take(COLUMNS_MAX).enumerate();
    let pairs: Vec<_> =
        columns.map(|(column, cell)| (Shape::of(cell), Shape::of_column(below, column))).collect();
    let has = |own: Shape, others: &[Shape]| others.iter().any(|other| pairs.contains(&(own, *other)));
    if [Email, Time, Id].into_iter().any(|shape| has(shape, &[shape])) {
        return false;
    }
    match row.iter().find(|cell| Shape::of(cell) == Link) {
        Some(cell) => has(Text, &[Email, Time]) && !text_before_link(cell).is_empty(),
        None if has(Text, &[Email, Time, Id, Number]) => true,
        None => {
            (has(Text, &[Link]) || has(Id, &[Link]))
                && !has(Number, &[Number])
                && !row[0].contains(char::is_numeric)
        }
    }
}
