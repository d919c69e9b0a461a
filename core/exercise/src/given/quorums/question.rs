//! What a student can be asked about the sizes of quorums.

use super::{Choice, Quorums};
use crate::given::{Cell, GivenState};
use crate::question::{Form, Part, Question, Topic};
use crate::{Evidence, Exercise, Row};

impl Quorums {
    /// Returns the question with all topics. Its picture has the sizes, and not the availability that follows from them.
    pub(crate) fn question(self) -> Question {
        let size = |size: Option<usize>| Cell::plain(size.map_or("?".into(), |size| size.to_string()));
        let cells = |choice: &Choice| vec![Cell::plain(self.replicas), size(choice.read), size(choice.write)];
        let state = GivenState {
            headings: ["replicas N", "read quorum R", "write quorum W"].map(String::from).into(),
            table: self.choices.iter().map(cells).collect(),
            rows: vec![],
            notes: vec![],
        };
        let parts =
            self.choices.iter().enumerate().flat_map(|(line, choice)| self.parts(line, choice)).collect();
        let premises = vec!["A read needs any R of the N replicas, and a write needs any W.".into()];
        Question { parts, premises, exercise: Exercise::Given(state) }
    }

    /// Returns the parts about the choice in a line of the table.
    fn parts(&self, line: usize, choice: &Choice) -> Vec<Part> {
        let marked = |row: Row| row.showing(Evidence::Cells((0..3).map(|column| (line, column)).collect()));
        let overlaps =
            self.overlap_rows(choice).filter_map(|row| Part::yes_or_no(Topic::Overlap, marked(row)));
        let smallest =
            self.smallest_row(choice).map(|row| Part::new(Topic::Smallest, Form::Numbers, marked(row)));
        let failures = [("reads", choice.read), ("writes", choice.write)].into_iter().filter_map(
            |(operations, size)| {
                let (count, size) = (self.replicas, size?);
                let title = self.title(choice, &format!("Failed replicas that {operations} tolerate"));
                let reason = format!(
                    "For {operations}, {size} of {count} must be up, so {} may be down.",
                    count - size
                );
                Some(Part::new(
                    Topic::Failures,
                    Form::Numbers,
                    marked(Row::new(title, (count - size).to_string(), reason)),
                ))
            },
        );
        overlaps.chain(smallest).chain(failures).collect()
    }
}
