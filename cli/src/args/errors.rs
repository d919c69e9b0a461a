//! Turns clap's errors, which take several lines, into one line that says what was expected.

use super::definition;
use crate::error::{Error, error};
use crate::output::text::alternatives;
use clap::error::{ContextKind, ContextValue, ErrorKind};
use std::error::Error as _;

/// Returns the line for an error in the arguments of `subcommand`, such as `replay` or `lesson check`.
pub(super) fn one_line(error: &clap::Error, subcommand: &str) -> Error {
    // Of several missing arguments, name the positional one first.
    let arguments = context(error, ContextKind::InvalidArg);
    let argument = arguments.into_iter().min_by_key(|own| own.starts_with('-')).unwrap_or_default();
    let name = if argument.starts_with('-') { name_of(&argument) } else { subcommand };
    let value = context(error, ContextKind::InvalidValue).concat();
    let choices = alternatives(&context(error, ContextKind::ValidValue));
    match error.kind() {
        ErrorKind::InvalidValue if value.is_empty() && choices.is_empty() => error!("{name} wants a value"),
        ErrorKind::InvalidValue if value.is_empty() => error!("{name} wants a value: {choices}"),
        ErrorKind::InvalidValue => {
            error!("{name} wants {choices}, not “{value}”{}", hint(error, ContextKind::SuggestedValue))
        }
        ErrorKind::ValueValidation => {
            error!("{name} wants {}", error.source().map(ToString::to_string).unwrap_or_default())
        }
        ErrorKind::TooManyValues => error!("{name} takes no value, not “{value}”"),
        ErrorKind::ArgumentConflict => {
            let other = context(error, ContextKind::PriorArg).into_iter().next().unwrap_or_default();
            error!("{name} can't be combined with {}", name_of(&other))
        }
        ErrorKind::UnknownArgument if argument.starts_with('-') && argument != "-" => {
            let command =
                if find(subcommand).is_some() { format!("quorum {subcommand}") } else { "quorum".into() };
            let hint = hint(error, ContextKind::SuggestedArg);
            error!("there is no option “{argument}”{hint}: “{command} --help” lists them")
        }
        ErrorKind::UnknownArgument => {
            error!("{subcommand} takes {}; “{argument}” is one too many", operand(subcommand))
        }
        ErrorKind::MissingRequiredArgument if name.starts_with('-') => {
            error!("{subcommand} wants {name}{}", choices_of(subcommand, name))
        }
        ErrorKind::MissingRequiredArgument => error!("{subcommand} {}", missing_operand(subcommand)),
        ErrorKind::InvalidSubcommand => {
            let given = context(error, ContextKind::InvalidSubcommand).concat();
            let hint = hint(error, ContextKind::SuggestedSubcommand);
            error!("there is no command “{given}”: wanted {}{hint}", commands_of(subcommand))
        }
        ErrorKind::DisplayHelpOnMissingArgumentOrSubcommand if find(subcommand).is_some() => {
            error!("{subcommand} wants a command: {}", commands_of(subcommand))
        }
        ErrorKind::InvalidUtf8 => error!("an argument of {subcommand} is not valid UTF-8"),
        kind => error!("{}: see “quorum --help”", kind.as_str().unwrap_or("wanted a command")),
    }
}

fn context(error: &clap::Error, kind: ContextKind) -> Vec<String> {
    match error.get(kind) {
        Some(ContextValue::String(text)) => vec![text.clone()],
        Some(ContextValue::Strings(texts)) => texts.clone(),
        _ => vec![],
    }
}

/// Returns `--model` for `--model <MODEL>`.
fn name_of(argument: &str) -> &str {
    argument.split([' ', '=']).next().unwrap_or_default()
}

/// Returns clap's best suggestion, which is its last, in brackets.
fn hint(error: &clap::Error, kind: ContextKind) -> String {
    context(error, kind).last().map(|word| format!(" (did you mean “{word}”?)")).unwrap_or_default()
}

fn find(subcommand: &str) -> Option<clap::Command> {
    subcommand.split(' ').try_fold(&definition(), |outer, name| outer.find_subcommand(name)).cloned()
}

/// Formats the names of the commands nested in `subcommand` as a list. If `subcommand` is unknown, lists the top-level commands.
fn commands_of(subcommand: &str) -> String {
    let outer = find(subcommand).unwrap_or_else(definition);
    let shown = outer.get_subcommands().filter(|own| !own.is_hide_set());
    alternatives(&shown.map(|own| own.get_name().to_owned()).collect::<Vec<_>>())
}

/// Returns the values that an option takes, after a colon.
fn choices_of(subcommand: &str, option: &str) -> String {
    let command = find(subcommand);
    let arguments = command.iter().flat_map(clap::Command::get_arguments);
    let values = arguments
        .filter(|arg| arg.get_long() == option.strip_prefix("--") && arg.get_action().takes_values())
        .flat_map(clap::Arg::get_possible_values);
    let names: Vec<String> = values.map(|value| value.get_name().into()).collect();
    if names.is_empty() { String::new() } else { format!(": {}", alternatives(&names)) }
}

/// Describes the one positional argument of a subcommand.
fn operand(subcommand: &str) -> &'static str {
    match subcommand {
        "catalogue" => "at most one protocol",
        "replay" => "one link, file or address",
        "explore" | "sweep" => "one protocol or run",
        "completions" => "one shell",
        "serve" | "site" => "one folder",
        _ => "one file",
    }
}

fn missing_operand(subcommand: &str) -> &'static str {
    match subcommand {
        "replay" => "takes one link, file or address, such as raft/figure-8",
        "explore" | "sweep" => "wants the slug of a protocol, or a run",
        "maelstrom check" | "maelstrom open" => "wants a recording, or a folder such as store",
        "site" => "wants the folder to write the site into",
        "test" => "wants run texts, or folders of them",
        "merge" => "wants the files that “sweep --shard”, “find --shard” or “grade --shard” wrote",
        "completions" => "wants a shell: bash, elvish, fish, powershell or zsh",
        _ => "wants a file, or - for standard input",
    }
}
