//! Writes a problem sheet and its key for each student.

mod pages;
mod question;
#[cfg(test)]
mod tests;

use crate::paint::{Book, Glyphs};
use crate::{Error, Exported, Progress, Size};
use pages::Copy;
use playground_course::lesson::{Lesson, Prose, StudentId, Tag};
use playground_service::{Catalogue, Status, Task};
use serde::{Deserialize, Serialize};

/// Maximum number of students whose sheets are written at once.
pub const SHEETS_MAX: usize = 2_000;

/// A size of paper.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum Paper {
    /// 210 by 297 mm.
    A4,
    /// 8.5 by 11 inches.
    Letter,
}

impl Paper {
    /// Returns the size in CSS pixels.
    const fn size(self) -> Size {
        match self {
            Self::A4 => Size { width: 794, height: 1_123 },
            Self::Letter => Size { width: 816, height: 1_056 },
        }
    }
}

/// What to print.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SheetsRequest {
    /// The lesson, which must have a question.
    pub lesson: Lesson,
    /// The id and the name of each student. A sheet has a line to write the name on if the name is empty.
    pub students: Vec<(StudentId, String)>,
    /// The size of the pages.
    pub paper: Paper,
}

impl SheetsRequest {
    /// Returns students without names, whose ids are the numbers from 1 to `count`.
    pub fn numbered(count: usize) -> Vec<(StudentId, String)> {
        (1..=count)
            .flat_map(|number| StudentId::parse(&number.to_string()))
            .map(|id| (id, String::new()))
            .collect()
    }
}

/// The export of a class's sheets. Its two files have all sheets and all keys. Each call of `advance` paints one student's pages.
pub struct ExportSheets {
    request: SheetsRequest,
    prose: Vec<Prose>,
    glyphs: Glyphs,
    painted: usize,
    /// The sheets and the keys that are being written; `None` once the report is final.
    books: Option<[Book; 2]>,
    report: Result<Exported, Error>,
}

impl Task for ExportSheets {
    type Request = SheetsRequest;
    type Error = Error;
    type Progress = Progress;
    /// An error if the task is not finished.
    type Report = Result<Exported, Error>;

    fn start(_: Catalogue, request: SheetsRequest) -> Result<Self, Error> {
        if request.lesson.questions().next().is_none() {
            return Err(Error::new(
                "the lesson has no question: add a line “ask: …” or “random: easy” to an exercise block",
            ));
        }
        if !(1..=SHEETS_MAX).contains(&request.students.len()) {
            return Err(Error(format!("wanted 1 to {SHEETS_MAX} students, not {}", request.students.len())));
        }
        let (prose, glyphs) = (request.lesson.sheet(), Glyphs::new());
        let books = Some(begin(&request.lesson.title, &glyphs));
        Ok(Self {
            request,
            prose,
            glyphs,
            painted: 0,
            books,
            report: Err(Error::new("the export is not finished")),
        })
    }

    fn advance(&mut self) -> Status {
        let Some(mut books) = self.books.take() else { return Status::Finished };
        let SheetsRequest { lesson, students, paper } = &self.request;
        let (id, name) = &students[self.painted];
        let prose = variant(&self.prose, id);
        for (book, is_key) in books.iter_mut().zip([false, true]) {
            let copy = Copy { title: &lesson.title, id, name, prose: &prose, size: paper.size(), is_key };
            copy.lay_out().iter().for_each(|page| book.add(&page.paint(&mut self.glyphs)));
        }
        self.painted += 1;
        if books[0].lacks_glyphs(&self.glyphs) {
            (books, self.painted) = (begin(&lesson.title, &self.glyphs), 0);
        }
        if self.painted < students.len() {
            self.books = Some(books);
            return Status::Running;
        }
        self.report = Ok(Book::export(books, paper.size(), &self.glyphs));
        Status::Finished
    }

    fn progress(&self) -> Progress {
        Progress { done: self.painted, total: self.request.students.len() }
    }

    fn report(&self) -> Self::Report {
        self.report.clone()
    }
}

fn begin(title: &str, glyphs: &Glyphs) -> [Book; 2] {
    [Book::new(title, glyphs), Book::new(&format!("Keys: {title}"), glyphs)]
}

/// Returns the prose with each question in a student's variant.
fn variant(prose: &[Prose], student: &StudentId) -> Vec<Prose> {
    let own = |part: &Prose| match part.question() {
        Some(question) => Prose::Element(Tag::Question(Box::new(question.for_student(student))), vec![]),
        None => part.clone(),
    };
    prose.iter().map(own).collect()
}
