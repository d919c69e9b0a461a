//! Writes each student's points for a spreadsheet or for a platform's import.
//!
//! The formats follow Moodle's `importgradeslib.php` and Canvas's `gradebook_importer.rb`.

use super::input::listed;
use super::list::{Gradebook, Platform, Student};
use super::output::{or_empty, write_csv};
use super::results::Results;

/// A file that a platform imports.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Import {
    /// The platform.
    pub platform: Platform,
    /// The file's text.
    pub csv: String,
    /// Sentences about the scale of the marks, and about who was left out.
    pub notes: Vec<String>,
}

impl Results {
    /// Returns the points for passing all graded tasks.
    pub fn points_max(&self) -> u32 {
        self.tasks.iter().map(|(_, points)| points).sum()
    }

    /// Returns CSV with one row for each student: the points for each task, and the total.
    pub fn totals_csv(&self) -> String {
        let mut header = Vec::from(["Student", "ID", "Email"].map(String::from));
        header.extend(
            self.tasks.iter().map(|(id, _)| format!("Task {id}")).chain(["Total".into(), "Out of".into()]),
        );
        let rows = self.marks.iter().map(|mark| {
            let Student { name, id, email } = mark.student.clone();
            let points = mark.points.iter().copied().chain([mark.total(), Some(self.points_max())]);
            [name, id, email].into_iter().chain(points.map(or_empty)).collect()
        });
        self.for_spreadsheet(std::iter::once(header).chain(rows).collect())
    }

    /// Returns the marks for the platform that the answers or the roster came from; `None` if they do not have its ids.
    ///
    /// A student who was not graded is left out, since Canvas takes an empty cell for a deleted grade. Moodle gets no feedback
    /// column, since it would replace the comments with the worksheet's plain-text copy of them.
    pub fn import(&self) -> Option<Import> {
        let points_max = self.points_max();
        let (platform, mut rows, maximum_hundredths) = match self.gradebook.as_ref()? {
            Gradebook::Moodle { headings, maximum_hundredths } => {
                (Platform::Moodle, vec![headings.clone()], *maximum_hundredths)
            }
            Gradebook::Canvas => {
                // Canvas reads a final number in parentheses as an assignment's id.
                let ends_in_id =
                    self.title.strip_suffix(')').is_some_and(|rest| rest.ends_with(char::is_numeric));
                let title = if ends_in_id { self.title.replace(['(', ')'], "") } else { self.title.clone() };
                let possible = points_max.to_string();
                let rows = [["Student", "ID", "Section", &title], ["Points Possible", "", "", &possible]];
                (
                    Platform::Canvas,
                    rows.map(|row| row.map(String::from).into()).into(),
                    100 * u64::from(points_max),
                )
            }
        };
        let mut left_out = vec![];
        for mark in &self.marks {
            match mark.total().filter(|_| !mark.record.is_empty()) {
                Some(total) => {
                    rows.push([&mark.record[..], &[scaled(total, points_max, maximum_hundredths)]].concat())
                }
                None => left_out.push(
                    Some(mark.student.label()).filter(|name| !name.is_empty()).unwrap_or("no name").into(),
                ),
            }
        }
        let (name, maximum) = (platform.name(), scaled(1, 1, maximum_hundredths));
        let mut notes = vec![format!("The marks for {name} are out of {maximum}.")];
        if !left_out.is_empty() {
            notes.push(format!(
                "They leave out who is not graded, or not known to {name}: {}.",
                listed(left_out.into_iter())
            ));
        }
        Some(Import { platform, csv: write_csv(rows, b','), notes })
    }
}

/// Returns the share `points / points_max` of a maximum, rounded to two decimals.
fn scaled(points: u32, points_max: u32, maximum_hundredths: u64) -> String {
    let points_max = u64::from(points_max.max(1));
    let hundredths = (u64::from(points) * maximum_hundredths + points_max / 2) / points_max;
    format!("{}.{:02}", hundredths / 100, hundredths % 100).trim_end_matches(".00").into()
}
