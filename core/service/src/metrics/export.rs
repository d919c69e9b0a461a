//! Writes a table of measures for documents and spreadsheets. Measures without a value are left out.

use super::{ALL, Row, Table};
use playground_course::homework::write_csv;
use playground_engine::measure::{Unit, digits};

impl Table {
    /// Returns the table as Markdown, followed by its system and caption. The columns are padded, so it also reads as plain text.
    pub fn to_markdown(&self) -> String {
        let cells = |row: &Row| {
            let values = row.values(self.groups.len()).map(|value| row.show(value));
            Vec::from_iter([escaped(&row.title)].into_iter().chain(values))
        };
        let lines = self.lines(&["measure", ALL], cells);
        let width = |column: usize| lines.iter().map(|line| line[column].chars().count()).max().unwrap_or(0);
        let widths = Vec::from_iter((0..lines[0].len()).map(width));
        let write = |line: &Vec<String>| {
            let values = line.iter().zip(&widths).skip(1).map(|(text, width)| format!(" {text:>width$} |"));
            format!("| {:width$} |{}\n", line[0], String::from_iter(values), width = widths[0])
        };
        let rules = widths.iter().skip(1).map(|width| "-".repeat(width + 1) + ":|");
        let rule = format!("|{}|{}\n", "-".repeat(widths[0] + 2), String::from_iter(rules));
        let body = String::from_iter(lines[1..].iter().map(write));
        format!("{}{rule}{body}\n{}. {}\n", write(&lines[0]), escaped(&self.system), self.caption)
    }

    /// Returns the table as CSV. Times are in milliseconds, and shares in per cent.
    pub fn to_csv(&self) -> String {
        let cells = |row: &Row| {
            let (unit, places) = match row.unit {
                Unit::Count => ("count", 0),
                Unit::Micros => ("ms", -3),
                Unit::Share => ("%", 2),
            };
            let number = |value: f64| digits::text(digits::shift(value, places));
            let values = row.values(self.groups.len()).map(|value| value.map(number).unwrap_or_default());
            Vec::from_iter([row.title.clone(), unit.into()].into_iter().chain(values))
        };
        write_csv(self.lines(&["measure", "unit", ALL], cells), b',')
    }

    /// Returns the header, which has the groups after `titles`, and the `cells` of each measure that has a value.
    fn lines(&self, titles: &[&str], cells: impl Fn(&Row) -> Vec<String>) -> Vec<Vec<String>> {
        let header =
            titles.iter().map(|title| (*title).to_owned()).chain(self.groups.iter().cloned()).collect();
        [header].into_iter().chain(self.rows.iter().filter(|row| row.value.is_some()).map(cells)).collect()
    }
}

/// Escapes a title, which may come from a user's program, so that it stays text within one cell.
fn escaped(text: &str) -> String {
    let escape = |letter: char| match letter {
        '\\' | '`' | '*' | '_' | '[' | '<' | '&' | '|' => format!("\\{letter}"),
        _ if letter.is_control() => " ".into(),
        _ => letter.into(),
    };
    text.chars().map(escape).collect()
}
