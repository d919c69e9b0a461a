//! The command line. Each subcommand declares its own options; this module parses them.

mod errors;
mod json_fields;
#[cfg(test)]
mod reference;
mod shared;
pub(crate) mod values;

pub(crate) use shared::SharedOptions;

use crate::commands::Command;
use crate::error::Result;
use clap::builder::StyledStr;
use clap::builder::styling::{AnsiColor, Styles};
use clap::{CommandFactory, FromArgMatches, Parser};
use std::ffi::{OsStr, OsString};

const STYLES: Styles = Styles::styled()
    .header(AnsiColor::Green.on_default().bold())
    .usage(AnsiColor::Green.on_default().bold())
    .literal(AnsiColor::Cyan.on_default().bold())
    .placeholder(AnsiColor::Cyan.on_default());

const AFTER_HELP: &str = "\
Examples:
  quorum serve --open
  quorum catalogue raft
  quorum replay raft/figure-8
  quorum explore raft --set n=3 --twin twin-forget-vote --timers 2 --crashes 1
  quorum sweep raft/leader-crash --seeds 0..1000 --measure recovery
  quorum linearizable history.edn --model cas-register

A terminal gets a summary, and a pipe gets JSON. `quorum COMMAND --help` has the details.
The manual is part of the site: run `quorum serve --open`, and choose Manual.

Exit status:
  0    the command gave its answer, whatever the verdict
  1    `quorum test` found a difference, `quorum check` a failure, or `quorum lesson check` a mistake
  2    unusable input; one line on standard error says why
  130  interrupted; the result so far is printed and marked as partial
`quorum maelstrom` has Maelstrom's statuses instead.";

/// Replay, model-check and measure distributed protocols, and check client histories
#[derive(Parser)]
#[command(name = "quorum", version, styles = STYLES, after_help = AFTER_HELP)]
#[command(args_override_self = true, max_term_width = 110)]
struct Cli {
    #[command(subcommand)]
    command: Command,
}

/// What a command line asks for.
pub(crate) enum Parsed {
    Command(Box<Command>, SharedOptions),
    /// The text of `--help` or `--version`.
    Help(StyledStr),
}

/// Returns the definition of the command line.
pub(crate) fn definition() -> clap::Command {
    // An option takes the next word even if that begins with a hyphen, as in `--init -1`.
    let allow_hyphens = |arg: clap::Arg| {
        let is_option_with_value = !arg.is_positional() && arg.get_action().takes_values();
        arg.allow_hyphen_values(is_option_with_value)
    };
    // Nested subcommands take only a number, so that a forgotten value does not swallow the next option.
    let allow_negative = |arg: clap::Arg| {
        let takes_values = arg.get_action().takes_values();
        arg.allow_negative_numbers(takes_values)
    };
    Cli::command().mut_subcommands(|subcommand| {
        let own =
            subcommand.mut_args(allow_hyphens).mut_subcommands(|nested| nested.mut_args(allow_negative));
        json_fields::add_to(SharedOptions::add_to(own, ""), "")
    })
}

/// Parses a command line without the program's name.
pub(crate) fn parse(words: Vec<OsString>) -> Result<Parsed> {
    let words = help_request(&words).unwrap_or(words);
    match try_parse(&words) {
        Ok((command, shared)) => Ok(Parsed::Command(Box::new(command), shared)),
        Err(error) if !error.use_stderr() => Ok(Parsed::Help(error.render())),
        Err(error) => {
            let names: Vec<_> = subcommand_words(&words).iter().map(|word| word.to_string_lossy()).collect();
            Err(errors::one_line(&error, &names.join(" ")))
        }
    }
}

fn try_parse(words: &[OsString]) -> clap::error::Result<(Command, SharedOptions)> {
    let (mut command, shared) = match_words(words)?;
    if let Command::Maelstrom(maelstrom) = &command
        && let Some(challenge) = maelstrom.challenge()
    {
        // The challenge's options come first, so that the user's override them.
        let (subcommand, rest) = words.split_at(subcommand_words(words).len());
        let options: Vec<OsString> = challenge.words().map(OsString::from).collect();
        (command, _) = match_words(&[subcommand, &options, rest].concat())?;
    }
    if let Command::Maelstrom(maelstrom) = &mut command {
        maelstrom.set_words(words);
    }
    Ok((command, shared))
}

fn match_words(words: &[OsString]) -> clap::error::Result<(Command, SharedOptions)> {
    let words = [OsStr::new("quorum")].into_iter().chain(words.iter().map(OsString::as_os_str));
    let matches = definition().try_get_matches_from(words)?;
    let mut command = Cli::from_arg_matches(&matches)?.command;
    if let (Command::Explore(explore), Some((_, matches))) = (&mut command, matches.subcommand()) {
        explore.order_overrides(matches);
    }
    Ok((command, SharedOptions::read(&matches)?))
}

/// Returns a command line that prints help, if `words` is empty or asks for help anywhere, even after a mistake.
fn help_request(words: &[OsString]) -> Option<Vec<OsString>> {
    let Some((_, rest)) = words.split_first() else { return Some(vec!["--help".into()]) };
    let flag =
        rest.iter().take_while(|word| *word != "--").find(|word| *word == "--help" || *word == "-h")?;
    Some(subcommand_words(words).iter().chain([flag]).cloned().collect())
}

/// Returns the first word, and the second too if it names a nested subcommand.
fn subcommand_words(words: &[OsString]) -> &[OsString] {
    let [first, second, ..] = words else { return words };
    let is_nested =
        definition().find_subcommand(first).is_some_and(|outer| outer.find_subcommand(second).is_some());
    &words[..if is_nested { 2 } else { 1 }]
}
