//! The `quorum` command: replays, model-checks and measures the protocols of `playground-core`, and checks client histories.
//!
//! `docs/command-line.md` is the manual. This is a library so that a benchmark can run a command in its own process.
//!
//! | module | job |
//! |---|---|
//! | `args` | the command line, and clap's errors as one line |
//! | `input` | files, runs and parameters as a user names them |
//! | `commands` | one module per subcommand: its options, its work, its JSON and its summary |
//! | `confinement` | the processes in which `grade` runs students' programs |
//! | `output` | the standard streams, and the layout of summaries |
//! | `site` | the built site, and its local server |
//! | `work` | the progress bar, the time limit and Ctrl-C |

mod args;
mod commands;
mod confinement;
mod error;
mod input;
mod output;
mod protocols;
mod site;
mod work;

use args::{Parsed, SharedOptions};
use commands::Command;
use error::{Result, Status};
use output::{Console, Environment, OutputFile};
use std::ffi::OsString;
use std::io::{BufWriter, Read, Write};
use std::process::ExitCode;

/// Runs `quorum` with the arguments and the standard streams of this process.
pub fn main() -> ExitCode {
    let words = Vec::from_iter(std::env::args_os().skip(1));
    if words == [confinement::ARGUMENT] {
        return confinement::serve();
    }
    let environment = Environment::detect();
    let mut out = BufWriter::new(output::stream(std::io::stdout(), environment.has_color));
    let mut errors = output::stream(std::io::stderr(), environment.has_error_color);
    let status = run_on(words, Console::new(&mut std::io::stdin(), &mut out, &mut errors, environment));
    ExitCode::from(status.code())
}

/// Runs a command line, without the program's name, on the given streams. Returns the exit status.
///
/// The streams are treated as pipes, and Ctrl-C is not handled.
pub fn run(words: Vec<OsString>, input: &mut dyn Read, out: &mut dyn Write, errors: &mut dyn Write) -> u8 {
    run_on(words, Console::new(input, out, errors, Environment::PLAIN)).code()
}

fn run_on(words: Vec<OsString>, mut console: Console<'_>) -> Status {
    let is_maelstrom = words.first().is_some_and(|word| word == "maelstrom");
    let result = dispatch(words, &mut console);
    match console.finish(result) {
        Status::Unusable if is_maelstrom => Status::Refused,
        status => status,
    }
}

fn dispatch(words: Vec<OsString>, console: &mut Console<'_>) -> Result<Status> {
    match args::parse(words)? {
        Parsed::Command(command, shared) => run_command(&command, shared, console),
        Parsed::Help(text) => {
            let text = if console.environment.has_color { text.ansi().to_string() } else { text.to_string() };
            console.print(&text)?;
            Ok(Status::Success)
        }
    }
}

fn run_command(command: &Command, shared: SharedOptions, console: &mut Console<'_>) -> Result<Status> {
    let site = shared.open.map_or(Ok(None), |options| options.find_site())?;
    console.wants_page = site.is_some();
    if let Some(path) = &shared.output {
        console.write_to(OutputFile::new(path, &shared.inputs)?);
    }
    let status = command.run(console)?;
    console.close_file()?;
    match (site.filter(|_| status != Status::Interrupted), console.page.take()) {
        (Some(site), Some(page)) => site.show(page, console)?,
        (Some(_), None) => console.note("this result has no run for --open to show".into()),
        (None, _) => {}
    }
    Ok(status)
}
