//! Writes results as CSV for a spreadsheet.

use super::label::is_directional;
use super::points::Points;
use super::results::{Answer, Results};
use csv::{Terminator, WriterBuilder};

const HEADER: [&str; 17] = [
    "Line",
    "Student",
    "ID",
    "Email",
    "Task",
    "Result",
    "Goal reached",
    "Goal step",
    "Faults",
    "Start changed",
    "Settings changed",
    "Problems",
    "Identical group",
    "Identical to",
    "Same as sample solution",
    "Notes",
    "Link",
];

/// The characters with which a formula can begin, also in their full-width forms.
const FORMULA_STARTS: &str = "=+-@＝＋－＠";

impl Results {
    /// Returns the results as CSV. Each link begins with `link_prefix`, such as `https://example.org/playground/#`.
    pub fn to_csv(&self, link_prefix: &str) -> String {
        let rows = self.answers.iter().map(|answer| self.cells(answer, link_prefix));
        self.for_spreadsheet(std::iter::once(HEADER.map(String::from)).chain(rows).map(Vec::from).collect())
    }

    /// Returns rows as CSV that a spreadsheet opens.
    ///
    /// Excel needs the byte order mark to read UTF-8, and ignores it after a `sep=` line. So there is none, and the delimiter is a
    /// semicolon if the list's was: that is the best sign of what the teacher's spreadsheet expects.
    pub fn for_spreadsheet(&self, rows: Vec<Vec<String>>) -> String {
        format!("\u{feff}{}", write_csv(rows, if self.has_semicolons { b';' } else { b',' }))
    }

    /// Writes points for a spreadsheet. One that expects semicolons between cells expects a decimal comma.
    pub(super) fn points_cell(&self, points: Option<Points>) -> String {
        or_empty(points).replace('.', if self.has_semicolons { "," } else { "." })
    }

    fn cells(&self, answer: &Answer, link_prefix: &str) -> [String; HEADER.len()] {
        let yes_no = |fact: Option<bool>| or_empty(fact.map(|is_so| if is_so { "yes" } else { "no" }));
        [
            answer.line.to_string(),
            answer.student.name.clone(),
            answer.student.id.clone(),
            answer.student.email.clone(),
            or_empty(answer.task.as_ref()),
            answer.result_name().into(),
            yes_no(answer.is_goal_reached),
            or_empty(answer.goal_step),
            or_empty(answer.faults),
            yes_no(answer.has_changed_start),
            yes_no(answer.has_changed_settings),
            answer.problems.join("; "),
            or_empty(answer.group),
            or_empty(self.identical_to(answer)),
            yes_no(answer.link.as_ref().map(|_| answer.is_sample_solution)),
            answer.notes.join("; "),
            or_empty(answer.link.as_ref().map(|link| format!("{link_prefix}{link}"))),
        ]
    }
}

/// Returns the rows as CSV, with formulas escaped and control characters replaced. All rows must have the same length.
pub fn write_csv(rows: Vec<Vec<String>>, delimiter: u8) -> String {
    let mut writer =
        WriterBuilder::new().delimiter(delimiter).terminator(Terminator::CRLF).from_writer(vec![]);
    for row in rows {
        // A dash alone is no formula, and is how Moodle writes “never”.
        let cells = row.into_iter().map(|cell| if cell == "-" { cell } else { as_text(&cell) });
        writer.write_record(cells).expect("rows of one width can be written to memory");
    }
    String::from_utf8_lossy(&writer.into_inner().unwrap_or_default()).into_owned()
}

fn or_empty(value: Option<impl ToString>) -> String {
    value.map(|value| value.to_string()).unwrap_or_default()
}

/// Escapes `cell` against CSV formula injection, and replaces control characters with spaces.
///
/// Inserts `'` before a formula character such as `=` at the start of the cell. Does the same after a comma or semicolon, where
/// a spreadsheet that expects the other delimiter would start a new cell.
fn as_text(cell: &str) -> String {
    let (mut text, mut is_at_start) = (String::with_capacity(cell.len()), true);
    for letter in cell.chars().filter(|letter| !is_directional(*letter)) {
        let letter = if letter.is_control() { ' ' } else { letter };
        if is_at_start && FORMULA_STARTS.contains(letter) {
            text.push('\'');
        }
        is_at_start = matches!(letter, ',' | ';') || is_at_start && (letter.is_whitespace() || letter == '"');
        text.push(letter);
    }
    text
}
