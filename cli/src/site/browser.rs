//! Starts the user's browser.

use std::path::Path;
use std::process::{Command, Stdio};

/// Opens an address with the first command in `BROWSER` that starts, or without that variable in the system's browser.
/// Returns whether a program has started.
pub(super) fn open(address: &str) -> bool {
    match std::env::var_os("BROWSER").filter(|list| !list.is_empty()) {
        Some(list) => std::env::split_paths(&list).filter_map(|entry| command(&entry, address)).any(start),
        None => open::commands(address).into_iter().any(start),
    }
}

/// Parses a program's path, or a program with arguments. The address replaces `%s`, or else comes last.
fn command(entry: &Path, address: &str) -> Option<Command> {
    let line = entry.to_str()?;
    let words = if entry.is_file() { vec![line] } else { line.split_whitespace().collect() };
    let (program, arguments) = words.split_first()?;
    let mut command = Command::new(program);
    command.args(arguments.iter().map(|word| word.replace("%s", address)));
    command.args((!line.contains("%s")).then_some(address));
    Some(command)
}

fn start(mut command: Command) -> bool {
    // Ctrl-C must not close the browser, which may have other tabs by then.
    #[cfg(unix)]
    std::os::unix::process::CommandExt::process_group(&mut command, 0);
    command.stdin(Stdio::null()).stdout(Stdio::null()).stderr(Stdio::null()).spawn().is_ok()
}
