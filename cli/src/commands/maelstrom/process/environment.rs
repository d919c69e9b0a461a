//! What the processes of one test share: a working directory, and a variable that identifies them.

use std::ffi::OsStr;
use std::io;
use std::process::{Child, Command};
use tempfile::TempDir;

/// Holds the working directory's random name. A daemon inherits it, although it leaves its parent and its process group.
const VARIABLE: &str = "QUORUM_TEST_ID";

/// The environment of a test's nodes. Dropping it kills their daemons, on Linux, and then deletes the directory.
pub(crate) struct Environment {
    directory: TempDir,
    watchdog: Option<Child>,
}

impl Environment {
    pub(crate) fn new() -> io::Result<Self> {
        let directory = TempDir::with_prefix("quorum-")?;
        let watchdog = start_watchdog(&format!("{VARIABLE}={}", test_id(&directory).display()))?;
        Ok(Self { directory, watchdog })
    }

    pub(super) fn apply<'a>(&self, command: &'a mut Command) -> &'a mut Command {
        command.current_dir(&self.directory).env(VARIABLE, test_id(&self.directory))
    }
}

impl Drop for Environment {
    fn drop(&mut self) {
        if let Some(watchdog) = &mut self.watchdog {
            // `wait` first closes the watchdog's input, which makes the watchdog kill the daemons.
            _ = watchdog.wait();
        }
    }
}

fn test_id(directory: &TempDir) -> &OsStr {
    directory.path().file_name().expect("a temporary directory has a name")
}

/// Starts a shell that waits for the end of its input, and then kills each process that has `entry` in its environment.
#[cfg(target_os = "linux")]
fn start_watchdog(entry: &str) -> io::Result<Option<Child>> {
    use std::os::unix::process::CommandExt;
    const SCRIPT: &str = r#"
        exec 2>/dev/null
        read end
        cd /proc || exit
        for file in $(grep -lzxF -e "$1" [0-9]*/environ); do kill -s KILL "${file%/*}"; done"#;
    let mut shell = Command::new("/bin/sh");
    shell
        .args(["-c", SCRIPT, "sh", entry])
        .stdin(std::process::Stdio::piped())
        .process_group(0)
        .spawn()
        .map(Some)
}

#[cfg(not(target_os = "linux"))]
fn start_watchdog(_: &str) -> io::Result<Option<Child>> {
    Ok(None)
}
