//! A program's file in the place of a protocol's name: `FILE.js`, or `FILE.js#RUN`.

use super::file::{read_program, read_text};
use super::run::Run;
use crate::error::{Result, error};
use crate::output::Console;
use crate::protocols::catalogue;
use playground_core::recipe::Recipe;
use playground_core::registry::{Entry, Systems as _};
use playground_core::script::TEXT_BYTES_MAX;
use playground_service::address::{Address, Target};
use playground_service::edit;
use std::path::Path;

pub(crate) fn is_file_name(word: &str) -> bool {
    Path::new(word)
        .extension()
        .is_some_and(|own| own.eq_ignore_ascii_case("js") || own.eq_ignore_ascii_case("mjs"))
}

/// Returns the program's file that a word names, and what follows its `#`.
pub(crate) fn split(word: &str) -> Option<(&str, Option<&str>)> {
    let with_run = word.rsplit_once('#').map(|(file, run)| (file, Some(run)));
    [(word, None)]
        .into_iter()
        .chain(with_run)
        .find(|(file, _)| is_file_name(file) && !file.contains("://") && !holds_run_text(file))
}

/// Returns whether a file is a run text, which may have any name.
fn holds_run_text(file: &str) -> bool {
    let text = read_text(Path::new(file), &mut std::io::empty(), TEXT_BYTES_MAX, "a run");
    text.is_ok_and(|text| catalogue().slug_in(&text).is_some())
}

pub(crate) fn load(file: &str, console: &mut Console<'_>) -> Result<&'static Entry> {
    let source = read_program(Path::new(file), console.input)?;
    let program = catalogue().load(&source);
    let program =
        program.map_err(|error| error!("{file}{} {error}", if error.line.is_some() { "," } else { ":" }))?;
    if Recipe::of(program.entry.meta).link_lacks_source() {
        console.note(format!(
            "{file} is too long for a link. Name a link of it as {file}#LINK. In the page, open the file in the editor first"
        ));
    }
    Ok(&program.entry)
}

/// Returns a program's scenario, link or run text. A link or a text may be from an earlier version of the program.
pub(super) fn run(file: &str, run: Option<&str>, console: &mut Console<'_>) -> Result<Run> {
    let entry = load(file, console)?;
    let slug = entry.meta.slug;
    let word = match run {
        None => slug.into(),
        Some(run) if run == "-" || run.contains(['.', '/']) => run.into(),
        Some(scenario) => format!("{slug}/{scenario}"),
    };
    Ok(match Run::named(&word, console)? {
        Run::Address(Address { target: Target::Link { recipe, .. }, step, mode }) => {
            let (recipe, step) = if recipe.protocol == slug || recipe.source.is_none() {
                (Recipe { protocol: slug.into(), source: entry.meta.source.cloned(), ..recipe }, step)
            } else {
                let replayed = edit::replay(catalogue(), entry, &recipe, step.unwrap_or(recipe.length))
                    .map_err(|why| error!("{why}"))?;
                console.note(format!("the link is of another version of {file}. {}", replayed.sentence));
                (replayed.recipe, step.map(|_| replayed.step))
            };
            Run::Address(Address { target: Target::Link { link: recipe.to_link(), recipe }, step, mode })
        }
        Run::Text { text, name } => match edit::with_protocol(&text, slug) {
            Some(text) => Run::Text { text, name },
            None => return Err(error!("{name}: wanted a first line “protocol program”")),
        },
        scenario => scenario,
    })
}
