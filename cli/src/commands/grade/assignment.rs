//! Reads what the answers are graded against: a lesson's file, or a homework link.

use crate::commands::lesson::{play, read as read_text};
use crate::error::{Result, error};
use crate::output::Console;
use playground_course::assignment::{self, Link};
use playground_course::homework::Assignment;
use playground_course::lesson::Lab;
use std::path::Path;

/// The file name and the Markdown of each built-in lesson, from `build.rs`.
static COURSE: &[(&str, &str)] = &include!(concat!(env!("OUT_DIR"), "/course.rs"));

/// Reads and checks `argument`: a homework link, or a file that holds a lesson or such a link.
///
/// Also returns the prefix that opens a run on the homework link's site; empty for a lesson.
pub(super) fn read(argument: &Path, console: &mut Console<'_>) -> Result<(Assignment, Option<Lab>, String)> {
    let words = argument.to_string_lossy();
    let text = if Link::parse(&words).is_some() {
        words.to_string()
    } else if words.contains("://") {
        return Err(error!(
            "the address is no homework link: give a lesson's file, or the whole link from “Set as homework” in quotes"
        ));
    } else {
        read_text(argument, console)?
    };
    if text.trim().is_empty() {
        return Err(error!("{words} is empty: wanted a lesson or a homework link"));
    }
    let link = Link::parse(&text).transpose().map_err(|why| error!("{why}"))?;
    let name = if link.is_some() { "homework" } else { &*words };
    let link_prefix = Link::site(&text).map(|site| format!("{site}#")).unwrap_or_default();
    let mut hosted = None;
    let markdown = match link {
        None => text,
        Some(Link::Carried { markdown }) => markdown,
        Some(Link::Hosted { lesson, selection }) => {
            assignment::derive(hosted.insert(hosted_lesson(&lesson, console)?), &selection)
                .map_err(|why| error!("{why}"))?
        }
    };
    let checked = play(&markdown, console);
    let Some(lesson) = &checked.lesson else {
        let mistake = checked.first_error().map(|own| format!(":{}:{}: {}", own.line, own.column, own.text));
        return Err(error!("the lesson has a mistake: {name}{}", mistake.unwrap_or_default()));
    };
    let assignment = Assignment::new(lesson, &markdown);
    let public_lesson = hosted.or_else(|| built_in_source(&assignment).map(String::from));
    Ok((Assignment { public_lesson, ..assignment }, lesson.lab.clone(), link_prefix))
}

/// Returns the Markdown of the built-in lesson that has the title of `assignment`.
fn built_in_source(assignment: &Assignment) -> Option<&'static str> {
    COURSE.iter().map(|(_, markdown)| *markdown).find(|markdown| {
        markdown
            .lines()
            .find_map(|line| line.strip_prefix("# "))
            .is_some_and(|title| assignment.is_from(title))
    })
}

/// Returns the built-in lesson at `address`, or else the file of the same name in the current folder. Nothing is downloaded.
fn hosted_lesson(address: &str, console: &mut Console<'_>) -> Result<String> {
    if let Some((_, markdown)) =
        COURSE.iter().find(|(file, _)| address.strip_prefix("course/") == Some(*file))
    {
        return Ok((*markdown).into());
    }
    let file = Path::new(address).file_name().map(Path::new).filter(|file| file.is_file());
    let file = file.ok_or_else(|| {
        error!("the link's lesson “{address}” is not built in: run this command in the folder that holds its file")
    })?;
    read_text(file, console)
}
