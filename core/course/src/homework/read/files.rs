//! Reads one submission for each student from files, whose names say whose they are.

use super::headings::suggests_teacher;
use super::platforms::canvas_record;
use super::shapes::{Shape, is_digits};
use crate::homework::input::listed;
use crate::homework::label::label;
use crate::homework::list::{AnswerList, Gradebook, Platform, Student, Submission};
use crate::homework::{FILE_BYTES_MAX, File, links};
use crate::lesson::StudentId;
use playground_engine::entry::SystemName;
use playground_engine::text::decode;
use std::collections::HashMap;

/// Maximum total size of the files that are searched for one student's links, in bytes.
const SEARCHED_BYTES_MAX: usize = 2 * FILE_BYTES_MAX;
/// What operating systems leave in folders and archives, besides names that begin with a dot.
const SYSTEM_FILES: [&str; 3] = ["__MACOSX", "Thumbs.db", "desktop.ini"];

/// The endings that tell a file's type. Any other ending may be part of the student's id, as in `ann.lee`.
const EXTENSIONS: &str = "txt text md markdown rtf htm html xhtml mht mhtml xml json csv tsv log url webloc desktop lnk eml msg \
                          js mjs cjs jsx ts tex pdf doc docx odt pages xls xlsx ods ppt pptx odp png jpg jpeg gif webp heic svg \
                          zip 7z rar tar gz tgz bz2 xz";

/// Returns the submissions, numbered in the order of the files' names.
pub(super) fn answers(systems: &[SystemName], files: &[File]) -> AnswerList {
    let has_link = |file: &File| {
        file.bytes.len() <= FILE_BYTES_MAX
            && decode(&file.bytes).is_ok_and(|text| !links::find(systems, &text).is_empty())
    };
    by_owner(files, |path| path, has_link, |file, submission| add_file(systems, file, submission))
}

/// Like [`answers`], but keeps the files themselves.
pub(super) fn unread(files: &[File]) -> AnswerList {
    by_owner(files, without_added_ending, |_| false, |file, submission| submission.files.push(file.clone()))
}

/// Groups `files` into one submission per student, calling `add` for each. `owner_path` extracts the part of a path that identifies the student.
///
/// A file whose name begins with a dot is read if `is_answer` accepts it, and it is a document or in a student's folder. A note names
/// any other such document, unless it is in a student's folder, where tools keep their settings.
fn by_owner(
    files: &[File],
    owner_path: fn(&str) -> &str,
    is_answer: impl Fn(&File) -> bool,
    add: impl Fn(&File, &mut Submission),
) -> AnswerList {
    let mut hidden = Vec::from_iter(files.iter().filter(|file| is_hidden_by_user(&file.name)));
    hidden.sort_by_key(|file| &file.name);
    let mut files = visible(files);
    let (folder, mut skipped) = (shared_folder(&files), vec![]);
    for file in hidden {
        let is_in_hidden_folder = file.name.split('/').rev().skip(1).any(is_hidden);
        let is_document = file.name.rsplit_once('.').is_some_and(|(_, ending)| is_extension(ending));
        match file.name.strip_prefix(folder) {
            Some(path) if !is_in_hidden_folder && (is_document || path.contains('/')) && is_answer(file) => {
                files.push(file)
            }
            Some(path) if !path.starts_with('.') => {}
            _ if !is_document => {}
            _ => skipped.push(format!("“{}”", label(&file.name))),
        }
    }
    files.sort_by_key(|file| &file.name);
    let mut notes = vec!["The students are named and numbered by their files.".to_owned()];
    if !skipped.is_empty() {
        notes.push(format!("These hidden files were skipped: {}.", listed(skipped.into_iter())));
    }
    let (mut submissions, mut indices) = (Vec::<Submission>::new(), HashMap::new());
    let shared = folder.len();
    for file in files {
        let owner = on_platform(&file.name).unwrap_or_else(|| by_name(owner_path(&file.name[shared..])));
        let index = *indices.entry(owner.fields.clone()).or_insert(submissions.len());
        if index == submissions.len() {
            submissions.push(Submission {
                line: index as u32 + 1,
                absence: "the files have no link to a run",
                ..owner
            });
        }
        add(file, &mut submissions[index]);
    }
    let platform = submissions.iter().find_map(|own| Some(own.account.as_ref()?.0));
    let id =
        platform.map_or("ID in the file name".into(), |platform| format!("{}'s own id", platform.name()));
    AnswerList {
        submissions,
        headings: vec!["File name".into(), id],
        notes,
        gradebook: (platform == Some(Platform::Canvas)).then_some(Gradebook::Canvas),
        ..AnswerList::default()
    }
}

/// If `files` consists of a single spreadsheet with the whole class's answers, as in a Google Forms archive, returns that file.
pub(super) fn only_list(files: &[File]) -> Option<&File> {
    let [file] = visible(files)[..] else { return None };
    let is_table = ends_in(&file.name, &[".csv", ".tsv", ".xlsx"]);
    (is_table && on_platform(&file.name).is_none()).then_some(file)
}

/// Returns the files that are not the operating system's, sorted by name.
pub(super) fn visible(files: &[File]) -> Vec<&File> {
    let mut files: Vec<_> = files.iter().filter(|file| !file.name.split('/').any(is_hidden)).collect();
    files.sort_by_key(|file| &file.name);
    files
}

/// Returns whether a part of a path names a hidden file or folder.
fn is_hidden(part: &str) -> bool {
    part.starts_with('.') && part != "." && in_moodle(part).is_none() || SYSTEM_FILES.contains(&part)
}

/// Returns whether a file is hidden, but was not left by an operating system.
fn is_hidden_by_user(path: &str) -> bool {
    path.split('/').any(is_hidden)
        && !path.split('/').any(|part| part.starts_with("._") || SYSTEM_FILES.contains(&part))
}

fn is_extension(ending: &str) -> bool {
    EXTENSIONS.split(' ').any(|known| known.eq_ignore_ascii_case(ending))
}

/// Strips a `.txt` or `.zip` extension that was appended to a JavaScript file name: `raft.js.txt` becomes `raft.js`.
pub(super) fn without_added_ending(path: &str) -> &str {
    let is_added = ends_in(path, &[".js.txt", ".mjs.txt", ".js.zip", ".mjs.zip"]);
    path.rsplit_once('.').filter(|_| is_added).map_or(path, |(name, _)| name)
}

pub(super) fn ends_in(path: &str, endings: &[&str]) -> bool {
    endings.iter().any(|ending| path.to_ascii_lowercase().ends_with(ending))
}

/// Returns the path of the deepest folder that holds all of some sorted files, with its last slash.
fn shared_folder<'a>(files: &[&'a File]) -> &'a str {
    let Some((first, last)) = files.first().zip(files.last()) else { return "" };
    let mut folders = first.name.rmatch_indices('/').map(|(at, _)| &first.name[..=at]);
    folders.find(|folder| last.name.starts_with(folder)).unwrap_or_default()
}

fn add_file(systems: &[SystemName], file: &File, submission: &mut Submission) {
    let text = if file.bytes.len() > FILE_BYTES_MAX {
        Err(format!("is larger than {} MiB", FILE_BYTES_MAX >> 20))
    } else if submission.searched_bytes + file.bytes.len() > SEARCHED_BYTES_MAX {
        Err(format!("is beyond the {} MiB of text that a student may hand in", SEARCHED_BYTES_MAX >> 20))
    } else {
        decode(&file.bytes).map_err(|why| why.to_string())
    };
    let name = label(file.name.rsplit('/').next().unwrap_or_default());
    match text {
        Ok(text) => {
            submission.searched_bytes += file.bytes.len();
            let found = links::find(systems, &text.replace("\r\n", "\n"));
            // Moodle's and Canvas's archives hold only what students handed in.
            let is_in_own_folder = submission.account.is_none() && !name.contains(&submission.student.name);
            if is_in_own_folder && suggests_teacher(&name) && !found.is_empty() {
                submission.doubt =
                    Some(format!("“{name}” may be the teacher's feedback, so its link does not count"));
            } else {
                submission.links = links::distinct(submission.links.iter().chain(&found));
            }
            if found.is_empty() {
                submission.add_unread(&text);
            }
            if found.is_empty() && text.to_ascii_lowercase().contains("content-transfer-encoding: base64") {
                submission.doubt =
                    Some(format!("“{name}” is a mail with a part in Base64, which was not read"));
            }
            // Only the link shows that all of a name such as `ann.lee2020` is the id.
            let Student { name, id, .. } = &mut submission.student;
            let whole =
                StudentId::parse(name).ok().filter(|_| submission.account.is_none() && !id.is_empty());
            if whole.is_some() && found.iter().any(|link| link.student == whole) {
                id.clone_from(name);
            }
        }
        Err(why) => submission.doubt = Some(format!("“{name}” was not read, because it {why}")),
    }
    submission.has_unread_work |= submission.doubt.is_some();
}

fn on_platform(path: &str) -> Option<Submission> {
    let name = path.rsplit('/').next()?;
    path.split('/').find_map(in_moodle).or_else(|| in_blackboard(name)).or_else(|| in_canvas(name))
}

/// Reads `ASSIGNMENT_USER_attempt_TIME…`.
fn in_blackboard(file_name: &str) -> Option<Submission> {
    let (before, time) = file_name.split_once("_attempt_")?;
    let user = before.rsplit_once('_')?.1;
    let is_time = time.split(['.', '_']).next()?.split('-').filter(|part| is_digits(part)).count() == 6;
    // A user name may have an underscore too, so only the whole prefix tells students apart.
    is_time.then(|| Submission { aliases: vec![label(user)], ..owner(before, user) })
}

/// Reads `NAME_PARTICIPANT_assignsubmission_…`, as in Moodle's `mod/assign/classes/downloader.php`.
fn in_moodle(part: &str) -> Option<Submission> {
    let (name, id) = part.split_once("_assignsubmission_")?.0.rsplit_once('_')?;
    is_digits(id).then(|| Submission { account: Some((Platform::Moodle, id.into())), ..owner(name, id) })
}

/// Reads `NAME[_LATE]_USER_` and then `text.html`, `link.html` or `ATTACHMENT_…`, as in Canvas's `lib/content_zipper.rb`.
fn in_canvas(file_name: &str) -> Option<Submission> {
    let parts: Vec<&str> = file_name.split('_').collect();
    let at = match parts[..] {
        [_, .., _, "text.html" | "link.html"] => parts.len() - 2,
        _ => 1 + parts.windows(3).skip(1).position(|own| is_digits(own[0]) && is_digits(own[1]))?,
    };
    let (name, id) = (&parts[..at], Some(parts[at]).filter(|id| is_digits(id))?);
    let before_late = name.strip_suffix(&["LATE"]).or_else(|| name.strip_suffix(&["late"]));
    let name = label(&before_late.unwrap_or(name).join("_"));
    (name == name.to_lowercase() && !is_digits(parts[0])).then(|| Submission {
        account: Some((Platform::Canvas, id.into())),
        record: canvas_record(&name, id),
        notes: Vec::from_iter(before_late.map(|_| "handed in late".into())),
        ..owner(&name, id)
    })
}

/// Takes the first folder of a path for the student's name, or else the file's name without one of the [`EXTENSIONS`].
fn by_name(path: &str) -> Submission {
    let stem =
        path.rsplit_once('.').filter(|(_, ending)| is_extension(ending)).map_or(path, |(stem, _)| stem);
    // A file that is named by an id may be in the folder of a group.
    let file_name = path.rsplit('/').next().unwrap_or(path);
    let number = file_name.rsplit_once('.').map_or(file_name, |(number, _)| number);
    let is_named_by_id = is_digits(number) && Shape::of(number) == Shape::Id;
    let name = path.split_once('/').filter(|_| !is_named_by_id).map_or(stem, |(folder, _)| folder);
    let ids =
        name.split(|letter: char| !letter.is_alphanumeric()).filter(|word| Shape::of(word) == Shape::Id);
    let id = ids.clone().max_by_key(|word| word.matches(char::is_numeric).count()).unwrap_or_default();
    Submission { aliases: ids.chain([name]).map(label).collect(), ..owner(name, id) }
}

fn owner(name: &str, id: &str) -> Submission {
    let student = Student { name: label(name), id: label(id), email: String::new() };
    Submission { fields: vec![name.into(), id.into()], student, ..Submission::default() }
}
