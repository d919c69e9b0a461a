//! Running programs.

use std::env;
use std::ffi::OsStr;
use std::fs::{self, File};
use std::io::Write;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use anyhow::{Context, Result, ensure};

use crate::node::path_with_node;

/// The Rust target of the page.
pub(crate) const WASM_TARGET: &str = "wasm32-unknown-unknown";

/// A file that collects the output of commands, so that steps which run at the same time do not mix theirs.
#[derive(Debug)]
pub(crate) struct Log {
    path: PathBuf,
    file: File,
}

impl Log {
    /// Creates an empty log in `target/test-logs/`.
    pub(crate) fn create(name: &str) -> Result<Self> {
        let folder = target_folder().join("test-logs");
        fs::create_dir_all(&folder)?;
        let path = folder.join(format!("{}.log", name.replace(|c: char| !c.is_alphanumeric(), "-")));
        let file = File::create(&path).with_context(|| format!("cannot write {}", path.display()))?;
        Ok(Self { path, file })
    }

    /// Returns the path of the file.
    pub(crate) fn path(&self) -> &Path {
        &self.path
    }

    /// Sends a command's standard output and standard error to the log.
    pub(crate) fn capture<'c>(&self, command: &'c mut Command) -> Result<&'c mut Command> {
        Ok(command.stdin(Stdio::null()).stdout(self.file.try_clone()?).stderr(self.file.try_clone()?))
    }

    /// As [`run`], with the output in the log.
    pub(crate) fn run(&self, command: &mut Command) -> Result<()> {
        run(self.capture(command)?)
    }

    /// Appends a text.
    pub(crate) fn write(&self, text: &str) -> Result<()> {
        Ok((&self.file).write_all(text.as_bytes())?)
    }

    /// Returns everything that was logged.
    pub(crate) fn text(&self) -> Result<String> {
        Ok(String::from_utf8_lossy(&fs::read(&self.path)?).into_owned())
    }
}

/// Returns the workspace's root. Commands run there, wherever `cargo xtask` was typed.
pub(crate) fn root() -> PathBuf {
    let package = Path::new(env!("CARGO_MANIFEST_DIR"));
    package.parent().expect("xtask lies in the workspace").to_path_buf()
}

/// Returns cargo's build folder.
pub(crate) fn target_folder() -> PathBuf {
    root().join(env::var_os("CARGO_TARGET_DIR").unwrap_or_else(|| "target".into()))
}

/// Returns a command that runs a program in the workspace's root.
pub(crate) fn program(name: impl AsRef<OsStr>) -> Command {
    let mut command = Command::new(name);
    command.current_dir(root()).env("PATH", path_with_node());
    if cfg!(target_os = "linux") && env::var_os("MALLOC_CONF").is_none() {
        // Lets jemalloc, the allocator of rustc, use transparent huge pages. Compiling then takes less time and more memory.
        command.env("MALLOC_CONF", "thp:always,metadata_thp:always");
    }
    command
}

/// Returns a command for the cargo that runs this program, so that `cargo +nightly xtask` stays on nightly.
pub(crate) fn cargo() -> Command {
    program(env::var_os("CARGO").unwrap_or_else(|| "cargo".into()))
}

/// Returns a command for npm. It has the full path, because on Windows npm is `npm.cmd`, which [`Command`] does not find.
pub(crate) fn npm() -> Result<Command> {
    Ok(program(which::which_in("npm", Some(path_with_node()), root()).context("npm is not on PATH")?))
}

/// Returns whether a program is on `PATH`.
pub(crate) fn is_on_path(name: &str) -> bool {
    which::which(name).is_ok()
}

/// Runs a command to its end. Any exit status but success is an error that quotes the command.
pub(crate) fn run(command: &mut Command) -> Result<()> {
    let status = command.status().with_context(|| format!("cannot start {}", quoted(command)))?;
    ensure!(status.success(), "{} failed ({status})", quoted(command));
    Ok(())
}

/// Returns a command's trimmed standard output, or `None` if it does not start or fails.
pub(crate) fn output_of(command: &mut Command) -> Option<String> {
    let output = command.stdin(Stdio::null()).output().ok()?;
    output.status.success().then(|| String::from_utf8_lossy(&output.stdout).trim().to_owned())
}

/// Returns the command as one would type it, in backticks.
pub(crate) fn quoted(command: &Command) -> String {
    let name = Path::new(command.get_program()).file_name().unwrap_or_default();
    let words = std::iter::once(name).chain(command.get_args());
    format!("`{}`", words.map(OsStr::to_string_lossy).collect::<Vec<_>>().join(" "))
}
