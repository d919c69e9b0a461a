//! A table whose header, columns and links have been found.

use super::columns::Columns;
use super::gradebooks::unmark_ids;
use super::header;
use super::headings::{Role, known_headings, normalized};
use super::platforms::Layout;
use super::shapes::Shape;
use super::table::{self, COLUMNS_MAX, Row, Table};
use crate::homework::ROWS_MAX;
use crate::homework::label::label;
use crate::homework::links::{self, Link, PIECES_MAX, Target};
use crate::homework::missing::is_missing;
use crate::lesson::StudentId;
use crate::wrapping::is_payload;
use csv::StringRecord;
use playground_engine::entry::SystemName;

/// The first cells of rows that platforms add to the students'.
const SUMMARY_ROWS: [&str; 5] = ["total", "points possible", "manual posting", "muted", "overall average"];

#[derive(Default)]
pub(super) struct Sheet {
    pub(super) header: Option<StringRecord>,
    /// The heading of each column as a short line, which is empty if there is no header.
    pub(super) headings: Vec<String>,
    pub(super) shapes: Vec<Shape>,
    pub(super) columns: Columns,
    pub(super) layout: Option<Layout>,
    pub(super) rows: Vec<StudentRow>,
    pub(super) notes: Vec<String>,
    /// The index of the note about the header.
    pub(super) header_note: Option<usize>,
    pub(super) has_semicolons: bool,
}

pub(super) struct StudentRow {
    pub(super) line: u32,
    pub(super) cells: StringRecord,
    /// The column index and the links of each cell that has links. A cell beyond the last column counts as part of the last column.
    pub(super) links: Vec<(usize, Vec<Link>)>,
    pub(super) is_above_header: bool,
    pub(super) has_unclosed_quote: bool,
}

impl Sheet {
    pub(super) fn new(systems: &[SystemName], mut table: Table) -> Result<Self, String> {
        let header = header::find(systems, &table.rows).cloned();
        let header = header.as_ref();
        if let Some(header) = header {
            unmark_ids(header, &mut table.rows);
        }
        let widest = || table.rows.iter().map(|row| row.cells.len()).max().unwrap_or(0).min(COLUMNS_MAX);
        let width = header.map_or_else(widest, |header| header.cells.len());
        if width > COLUMNS_MAX {
            return Err(table::too_wide());
        }
        let mut sheet = Self {
            header: header.map(|header| header.cells.clone()),
            headings: (0..width)
                .map(|column| label(header.map_or("", |header| &header.cells[column])))
                .collect(),
            notes: table.notes.clone(),
            has_semicolons: table.delimiter == b';',
            ..Self::default()
        };
        sheet.add_rows(systems, &table, header);
        if sheet.rows.len() > ROWS_MAX {
            return Err(table::too_long());
        }
        let body: Vec<_> =
            sheet.rows.iter().filter(|row| !row.is_above_header).map(|row| &row.cells).collect();
        sheet.shapes = (0..width).map(|column| Shape::of_column(&body, column)).collect();
        if let Some(header) = &sheet.header {
            sheet.layout = Layout::recognize(header, &body);
            sheet.columns = Columns::new(header, &body, &sheet.shapes, sheet.layout.as_ref());
        }
        Ok(sheet)
    }

    /// Returns whether this is Moodle's worksheet of an assignment that takes only files.
    pub(super) fn is_worksheet_without_text(&self) -> bool {
        matches!(self.layout, Some(Layout::Moodle { .. })) && !self.columns.has(&[Role::Answer])
    }

    /// Adds the students' rows, and a note for each other row.
    fn add_rows(&mut self, systems: &[SystemName], table: &Table, header: Option<&Row>) {
        let mut rows = &table.rows[..];
        while let [Row { line, cells }, rest @ ..] = rows {
            rows = rest;
            let first = cells
                .iter()
                .map(label)
                .find(|text| !text.is_empty() && !is_missing(text))
                .unwrap_or_default();
            if self.header.as_ref() == Some(cells) {
                self.header_note.get_or_insert(self.notes.len());
                self.notes.push(match known_headings(cells) {
                    0 => format!("Line {line}, “{first}”, was taken for the header."),
                    _ => format!("Line {line} is the header."),
                });
                continue;
            }
            let last = cells.len() - 1;
            let (joined, count) = join_wrapped(systems, &cells[last], rest).unzip();
            rows = &rest[count.unwrap_or(0)..];
            let texts =
                cells.iter().take(last).chain([joined.as_deref().unwrap_or(&cells[last])]).enumerate();
            // In a plain list, a line without a delimiter has its link where the other lines have theirs.
            let first_column = if last == 0 && header.is_none() { self.headings.len() - 1 } else { 0 };
            let links = texts.map(|(column, text)| {
                ((first_column + column).min(self.headings.len() - 1), links::find(systems, text))
            });
            let mut links: Vec<_> = links.filter(|(_, links)| !links.is_empty()).take(COLUMNS_MAX).collect();
            // A cell that holds the id in the row's link is no answer, even if it looks like a damaged link.
            if let Some(id) = links.iter().flat_map(|(_, own)| own).find_map(|link| link.student.clone()) {
                let is_id = |column: usize| StudentId::parse(&cells[column.min(last)]).as_ref() == Ok(&id);
                links.retain(|(column, own)| !is_id(*column) || own.iter().any(Link::is_work));
            }
            let is_above_header = header.is_some_and(|header| *line < header.line);
            let is_summary = !cells.as_slice().contains(char::is_alphanumeric)
                || cells.iter().any(|cell| cell.trim() == "Points Possible")
                || SUMMARY_ROWS.contains(&&*normalized(first.split('(').next().unwrap_or_default()));
            if links.is_empty() && (is_above_header || is_summary) {
                self.notes.push(format!("Line {line} was skipped: “{first}”."));
                continue;
            }
            let has_unclosed_quote = table.unclosed_quotes.binary_search(line).is_ok();
            self.rows.push(StudentRow {
                line: *line,
                cells: cells.clone(),
                links,
                is_above_header,
                has_unclosed_quote,
            });
        }
    }
}

/// Joins a cell that ends in a cut-off link with the rows that complete it. Returns the cell and the number of those rows.
fn join_wrapped(systems: &[SystemName], cell: &str, following: &[Row]) -> Option<(String, usize)> {
    let is_cut_off = |cell: &str| {
        links::find(systems, cell).iter().any(|link| matches!(link.target, Target::Damaged { .. }))
    };
    let is_piece = |row: &&Row| {
        let text = row.cells[0].split('@').next().unwrap_or_default().trim();
        let is_part = |letter| is_payload(letter) || "/.".contains(letter);
        row.cells.len() == 1 && !text.starts_with(links::VERSION) && text.chars().all(is_part)
    };
    let pieces: Vec<_> =
        following.iter().take(PIECES_MAX).take_while(is_piece).map(|row| &row.cells[0]).collect();
    let joined = |count: usize| format!("{cell}\n{}", pieces[..count].join("\n"));
    if pieces.is_empty() || !is_cut_off(cell) || is_cut_off(&joined(pieces.len())) {
        return None;
    }
    (1..=pieces.len()).map(|count| (joined(count), count)).find(|(cell, _)| !is_cut_off(cell))
}
