//! The options `--output` and `--open`, which work alike for all subcommands.

use crate::site::OpenOptions;
use clap::{Arg, ArgMatches, Args, Command, FromArgMatches, Id, value_parser};
use std::path::PathBuf;

const OUTPUT_ID: &str = "answer-file";
/// Subcommands that do not get the shared `--output` option, because they print no result or define their own `--output`.
const WITHOUT_OUTPUT: [&str; 7] =
    ["serve", "site", "export", "lesson slides", "maelstrom test", "maelstrom open", "maelstrom serve"];
/// Subcommands that get the shared `--open` option, which shows their result in the browser.
const WITH_OPEN: [&str; 13] = [
    "catalogue",
    "replay",
    "explore",
    "ask",
    "find",
    "shorten",
    "likelihood",
    "merge",
    "check",
    "grade",
    "lesson check",
    "maelstrom test",
    "maelstrom check",
];

/// The values of `--output` and `--open`.
pub(crate) struct SharedOptions {
    pub output: Option<PathBuf>,
    /// Existing files and folders named by the other command-line arguments. `--output` must not write to them.
    pub inputs: Vec<PathBuf>,
    pub open: Option<OpenOptions>,
}

impl SharedOptions {
    /// Adds `--output` and `--open` to `command`, or recursively to its subcommands, wherever they are supported.
    /// `outer` is the parent's name followed by a space, such as `"maelstrom "`, or empty at the top level.
    pub(super) fn add_to(mut command: Command, outer: &str) -> Command {
        let name = format!("{outer}{}", command.get_name());
        if command.has_subcommands() {
            return command.mut_subcommands(|nested| Self::add_to(nested, &format!("{name} ")));
        }
        if !WITHOUT_OUTPUT.contains(&name.as_str()) {
            let output = Arg::new(OUTPUT_ID).short('o').long("output").value_name("FILE");
            let help = "Write what a pipe would get to this file, in UTF-8";
            command =
                command.arg(output.value_parser(value_parser!(PathBuf)).help(help).help_heading("Output"));
        }
        if WITH_OPEN.contains(&name.as_str()) {
            let options = OpenOptions::augment_args(Command::new("options").next_display_order(None));
            command = command.args(options.get_arguments());
        }
        command
    }

    pub(super) fn read(mut matches: &ArgMatches) -> clap::error::Result<Self> {
        let mut names = vec![];
        while let Some((name, inner)) = matches.subcommand() {
            names.push(name);
            matches = inner;
        }
        let has_open = WITH_OPEN.contains(&names.join(" ").as_str());
        let output = matches.try_get_one::<PathBuf>(OUTPUT_ID).ok().flatten();
        Ok(Self {
            output: output.filter(|path| path.as_os_str() != "-").cloned(),
            inputs: inputs(matches),
            open: has_open.then(|| OpenOptions::from_arg_matches(matches)).transpose()?,
        })
    }
}

fn inputs(matches: &ArgMatches) -> Vec<PathBuf> {
    let ids = matches.ids().map(Id::as_str).filter(|id| *id != OUTPUT_ID);
    // Any value may name a file, and `mine.js#run.txt` names two.
    let values = ids.clone().filter_map(|id| matches.get_raw(id)).flatten().flat_map(|value| {
        let parts = value.to_str().into_iter().flat_map(|text| text.split('#'));
        parts.map(PathBuf::from).chain([value.into()])
    });
    // A folder counts only in an argument of type `PathBuf`, so `replay raft` ignores a folder named `raft`.
    let paths = ids.filter_map(|id| matches.try_get_many::<PathBuf>(id).ok()?).flatten();
    values.filter(|path| path.is_file()).chain(paths.filter(|path| path.is_dir()).cloned()).collect()
}
