//! Writes each student's points for a spreadsheet or for a platform's import.
//!
//! The formats follow Moodle's `importgradeslib.php` and Canvas's `gradebook_importer.rb`.

use super::held::Held;
use super::input::all_listed;
use super::list::{Gradebook, Platform, Student};
use super::output::write_csv;
use super::points::Points;
use super::results::{Mark, Results};

/// A file that a platform imports.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Import {
    /// The platform.
    pub platform: Platform,
    /// The file's text.
    pub csv: String,
    /// Sentences about the scale of the marks, and about the students whose marks are left out or replace a grade.
    pub notes: Vec<String>,
}

impl Results {
    /// Returns the points for passing all graded tasks.
    pub fn points_max(&self) -> u32 {
        self.tasks.iter().map(|(_, points)| points).sum()
    }

    /// Returns CSV with one row for each student: the points for each task, and the total.
    /// If some mark should be checked, a last column has the remarks.
    pub fn totals_csv(&self) -> String {
        let mut header = Vec::from(["Student", "ID", "Email"].map(String::from));
        header.extend(
            self.tasks.iter().map(|(id, _)| self.name_of(id)).chain(["Total".into(), "Out of".into()]),
        );
        let remarks = |mark: &Mark| {
            let flagged = mark.remarks.iter().map(String::as_str).filter(|_| mark.is_flagged);
            Vec::from_iter(flagged.chain(mark.id_remark())).join("; ")
        };
        let has_remarks = self.marks.iter().any(|mark| !remarks(mark).is_empty());
        header.extend(has_remarks.then(|| "Remarks".into()));
        let rows = self.marks.iter().map(|mark| {
            let Student { name, id, email } = mark.student.clone();
            let points = mark.points.iter().copied().chain([mark.total(), Some(self.points_max().into())]);
            [name, id, email]
                .into_iter()
                .chain(points.map(|points| self.points_cell(points)))
                .chain(has_remarks.then(|| remarks(mark)))
                .collect()
        });
        self.for_spreadsheet(std::iter::once(header).chain(rows).collect())
    }

    /// Returns the marks for the platform that the answers or the roster came from; `None` if they do not have its ids.
    ///
    /// A student who is excused or has no total gets no row: both platforms ignore a missing row, but Canvas takes an empty cell
    /// for a deleted grade. Moodle gets no feedback column, since it would replace the comments with the worksheet's plain-text copy of them.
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
        let maximum = Points { hundredths: maximum_hundredths };
        let [mut left_out, mut replaced, mut absent] = [vec![], vec![], vec![]];
        // The results' own warnings name the students whose entries stay.
        for mark in self.marks.iter().filter(|mark| !mark.is_kept && mark.held != Some(Held::Excused)) {
            let name = Some(mark.student.label()).filter(|name| !name.is_empty()).unwrap_or("no name");
            let Some(total) = mark.total().filter(|_| !mark.record.is_empty()) else {
                left_out.push(name.to_owned());
                continue;
            };
            let grade = maximum.share(total.hundredths, Points::from(points_max).hundredths).to_string();
            match &mark.held {
                Some(Held::Grade(old)) if old.replace(',', ".").parse::<f64>() != grade.parse() => {
                    replaced.push(format!("{name} ({old} becomes {grade})"));
                }
                // Canvas's gradebook does not show who has an extension.
                None if !mark.has_work && platform == Platform::Canvas => {
                    absent.push(name.to_owned());
                    continue;
                }
                _ => {}
            }
            rows.push([&mark.record[..], &[grade]].concat());
        }
        let name = platform.name();
        let mut notes = vec![format!("The marks for {name} are out of {maximum}.")];
        if self.marks.iter().any(|mark| mark.has_work && mark.held == Some(Held::Unknown)) {
            notes.push(format!(
                "The gradebook has no assignment “{}”, so check in the preview that no mark replaces an excuse.",
                self.title
            ));
        }
        let lists = [
            ("They replace these grades".into(), replaced),
            (
                format!(
                    "{name} does not export extensions, so the marks leave out who handed in nothing to grade"
                ),
                absent,
            ),
            (format!("The marks leave out who is not graded, or not known to {name}"), left_out),
        ];
        let filled = lists.into_iter().filter(|(_, names)| !names.is_empty());
        notes.extend(filled.map(|(opening, names)| format!("{opening}: {}.", all_listed(names))));
        Some(Import { platform, csv: write_csv(rows, b','), notes })
    }
}
