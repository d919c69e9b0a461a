//! A program's file in the place of a protocol's name: `FILE.js`, or `FILE.js#RUN`.

use super::file::read_text;
use super::run::Run;
use crate::error::{Result, error};
use crate::output::Console;
use playground_core::recipe::Recipe;
use playground_core::registry::Entry;
use playground_program::SOURCE_BYTES_MAX;
use playground_service::address::{Address, Target};
use std::path::Path;

pub(crate) fn is_file_name(word: &str) -> bool {
    Path::new(word)
        .extension()
        .is_some_and(|own| own.eq_ignore_ascii_case("js") || own.eq_ignore_ascii_case("mjs"))
}

/// Returns the program's file that a word names, and what follows its `#`.
pub(super) fn split(word: &str) -> Option<(&str, Option<&str>)> {
    let with_run = word.rsplit_once('#').map(|(file, run)| (file, Some(run)));
    [(word, None)].into_iter().chain(with_run).find(|(file, _)| is_file_name(file) && !file.contains("://"))
}

pub(super) fn load(file: &str, console: &mut Console<'_>) -> Result<&'static Entry> {
    let (source, _) = read_text(Path::new(file), console.input, SOURCE_BYTES_MAX, "a program")?;
    let program = playground_program::load(&source, playground_quickjs::start);
    Ok(&program
        .map_err(|error| error!("{file}{} {error}", if error.line.is_some() { "," } else { ":" }))?
        .entry)
}

/// Returns a program's scenario, link or run text. A link or a text may be from an earlier version of the program.
pub(super) fn run(file: &str, run: Option<&str>, console: &mut Console<'_>) -> Result<Run> {
    let slug = load(file, console)?.meta.slug;
    let word = match run {
        None => slug.into(),
        Some(run) if run == "-" || run.contains(['.', '/']) => run.into(),
        Some(scenario) => format!("{slug}/{scenario}"),
    };
    Ok(match Run::named(&word, console)? {
        Run::Address(Address { target: Target::Link { recipe, .. }, step, has_tour }) => {
            let recipe = Recipe { protocol: slug.into(), ..recipe };
            Run::Address(Address { target: Target::Link { link: recipe.to_link(), recipe }, step, has_tour })
        }
        Run::Text { text, name } => match with_protocol(&text, slug) {
            Some(text) => Run::Text { text, name },
            None => return Err(error!("{name}: wanted a first line “protocol program”")),
        },
        scenario => scenario,
    })
}

/// Replaces the word after `protocol` in a run text.
fn with_protocol(text: &str, slug: &str) -> Option<String> {
    let mut lines = Vec::from_iter(text.trim_start_matches('\u{feff}').lines().map(String::from));
    let header =
        lines.iter_mut().find(|line| line.trim_start().to_ascii_lowercase().starts_with("protocol"))?;
    *header =
        Vec::from_iter(["protocol", slug].into_iter().chain(header.split_whitespace().skip(2))).join(" ");
    Some(lines.join("\n"))
}
