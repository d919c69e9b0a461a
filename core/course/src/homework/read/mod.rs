//! Reads the answers of a class from a table, an archive or a folder.
//!
//! An error of the modules below continues a sentence that begins with the file's name.

mod answer_columns;
mod archive;
mod columns;
mod files;
mod gradebooks;
mod header;
mod headings;
mod link_ids;
mod platforms;
pub(super) mod programs;
mod roster;
mod rows;
mod shapes;
mod sheet;
mod table;
mod workbook;

use super::input::{File, Input, Refusal, Source, check_folder_size};
use super::label::label;
use super::list::{AnswerList, Student};
use super::{FILE_BYTES_MAX, ROW_LINKS_MAX, ids};
use crate::lesson::StudentId;
use archive::Archive;
use playground_engine::entry::SystemName;
use sheet::Sheet;
use std::borrow::Cow;
use std::collections::BTreeMap;
use table::Table;

/// What a file or folder turns out to hold.
enum Content<'a> {
    Table(Table),
    Files(Cow<'a, [File]>),
}

/// Reads the answers and the roster. The names in `systems` tell a scenario's address from other text.
/// If `uses_link_ids`, a row without an id takes the id in its links.
pub(super) fn read(
    systems: &[SystemName],
    input: &Input,
    uses_link_ids: bool,
) -> Result<AnswerList, Refusal> {
    let named = |why: String| format!("“{}” {why}", input.answers.name());
    let content = match &input.answers {
        Source::File(file) => open(&file.bytes),
        Source::Folder(_, files) => open_folder(files.into()),
    };
    let mut list = match content.map_err(named)? {
        Content::Table(table) => {
            let sheet = Sheet::new(systems, table).map_err(named)?;
            if sheet.is_worksheet_without_text() && input.answer_columns.is_empty() {
                let why = "is a grading worksheet without online text: grade the ZIP from “Download all submissions”, with this file as the roster";
                return Err(named(why.into()).into());
            }
            let columns = answer_columns::choose(&sheet, &input.answer_columns)?;
            rows::answers(&sheet, columns)
        }
        Content::Files(_) if !input.answer_columns.is_empty() => {
            return Err(named("holds files, and has no columns of answers to choose from".into()).into());
        }
        Content::Files(files) => files::answers(systems, &files),
    };
    if list.submissions.is_empty() {
        return Err(
            named("has no answers: wanted one row or file for each student, with a link".into()).into()
        );
    }
    for submission in list.submissions.iter_mut().filter(|own| own.links.len() > ROW_LINKS_MAX) {
        submission.links.truncate(ROW_LINKS_MAX);
        submission.notes.push(format!("only the first {ROW_LINKS_MAX} links of the row were read"));
    }
    if uses_link_ids {
        link_ids::adopt(&mut list);
    }
    let mut list = with_roster(systems, list, input)?;
    list.notes.extend(link_ids::note(&list));
    Ok(list)
}

/// Reads each student's files, and the roster.
pub(super) fn read_files(input: &Input) -> Result<AnswerList, String> {
    let named = |why: &str| format!("“{}” {why}", input.answers.name());
    let list = match &input.answers {
        Source::Folder(_, all) => files::unread(all),
        Source::File(file) if is_zip(&file.bytes) => match open(&file.bytes).map_err(|why| named(&why))? {
            Content::Files(all) => files::unread(&all),
            Content::Table(_) => AnswerList::default(),
        },
        Source::File(_) => AnswerList::default(),
    };
    if list.submissions.is_empty() {
        return Err(named(
            "holds no students' files: wanted a folder or ZIP with a program for each student",
        ));
    }
    with_roster(&[], list, input)
}

/// Reads the students of a roster, each with the id that selects the variant: the student number, or else the email address or the name.
///
/// # Errors
/// The file cannot be read, has no student, or has two rows with one id. The error is a clause.
pub fn read_students(File { name, bytes }: &File) -> Result<Vec<(StudentId, Student)>, String> {
    let list = read_roster(&[], bytes).map_err(|why| format!("“{name}” {why}"))?;
    let (mut students, mut lines) = (vec![], BTreeMap::new());
    for row in &list.submissions {
        let Student { name: student_name, id, email } = &row.student;
        let number = list.number_field.and_then(|column| row.fields.get(column));
        let cell = number.or_else(|| [id, email, student_name].into_iter().find(|cell| !cell.is_empty()));
        let place = format!("“{name}”, line {}", row.line);
        let id = cell.and_then(|cell| ids::in_cell(cell)).ok_or_else(|| {
            let found = cell
                .filter(|cell| !cell.is_empty())
                .map(|cell| format!(", not “{}”", label(cell)))
                .unwrap_or_default();
            format!("{place}: wanted the student's id{found}")
        })?;
        if let Some(line) = lines.insert(id.clone(), row.line) {
            return Err(format!("{place}: the id {id} is also in line {line}"));
        }
        students.push((id, row.student.clone()));
    }
    if students.is_empty() {
        Err(format!("“{name}” has no students: wanted one row for each"))
    } else {
        Ok(students)
    }
}

fn with_roster(systems: &[SystemName], list: AnswerList, input: &Input) -> Result<AnswerList, String> {
    let Some(File { name, bytes }) = &input.roster else { return Ok(list) };
    let joined =
        read_roster(systems, bytes).and_then(|class| roster::join(list, class, input.id_column.as_deref()));
    joined.map_err(|why| format!("“{name}” {why}"))
}

fn read_roster(systems: &[SystemName], bytes: &[u8]) -> Result<AnswerList, String> {
    match open(bytes)? {
        Content::Table(table) => Ok(rows::students(&Sheet::new(systems, table)?)),
        Content::Files(_) => {
            Err("is an archive of files: wanted a roster with one row for each student".into())
        }
    }
}

fn is_zip(bytes: &[u8]) -> bool {
    matches!(bytes, [b'P', b'K', 3, 4, ..] | [b'P', b'K', 5, 6, ..])
}

fn open(bytes: &[u8]) -> Result<Content<'static>, String> {
    if !is_zip(bytes) {
        return table::parse(bytes).map(Content::Table);
    }
    let mut archive = Archive::open(bytes)?;
    if archive.has("xl/workbook.xml") {
        workbook::parse(bytes, &mut archive).map(Content::Table)
    } else if archive.has("mimetype") || archive.has("[Content_Types].xml") {
        Err("is a document, but no .xlsx workbook: save the list as .xlsx or as “CSV UTF-8”".into())
    } else {
        open_folder(archive.unpack(FILE_BYTES_MAX)?.into())
    }
}

fn open_folder(files: Cow<'_, [File]>) -> Result<Content<'_>, String> {
    check_folder_size(files.len(), files.iter().map(|file| file.bytes.len()).sum())?;
    match files::only_list(&files) {
        Some(file) if file.bytes.len() <= FILE_BYTES_MAX && !file.name.ends_with(".xlsx") => {
            table::parse(&file.bytes).map(Content::Table)
        }
        Some(file) => Err(format!("holds only the list “{}”: open that file itself", label(&file.name))),
        None => Ok(Content::Files(files)),
    }
}
