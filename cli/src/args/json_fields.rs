//! The documentation of each subcommand's JSON fields, for its `--help` and for `docs/options.md`.
//!
//! In `json_fields.txt`, a line `# NAME` begins the text of a subcommand. An indented line has the names of some fields, at least two
//! spaces, and their meaning. Lines that are indented further describe the members of those fields. `[]` marks a list, and `ID` stands
//! for any key of a map. `tests/process/json_fields.rs` checks that the commands print exactly these fields.
//! A line has at most 100 characters, the width of the help in a pipe.

use clap::Command;

const FIELDS: &str = include_str!("json_fields.txt");

/// Returns the documentation of the fields of a subcommand, such as `lesson check`.
pub(super) fn of(name: &str) -> Option<&'static str> {
    let (_, rest) = FIELDS.split_once(&format!("# {name}\n"))?;
    rest.split("\n# ").next().map(str::trim_end)
}

/// Adds the fields to the long help of `command`, or recursively to that of its subcommands.
/// `outer` is the parent's name followed by a space, or empty at the top level.
pub(super) fn add_to(command: Command, outer: &str) -> Command {
    let name = format!("{outer}{}", command.get_name());
    if command.has_subcommands() {
        return command.mut_subcommands(|nested| add_to(nested, &format!("{name} ")));
    }
    let Some(fields) = of(&name) else { return command };
    let rest = command.get_after_long_help().or(command.get_after_help()).cloned().unwrap_or_default();
    command.after_long_help(format!("{fields}\n\n{rest}"))
}
