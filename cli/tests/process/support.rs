//! Starts `quorum` and collects what it prints.

use serde_json::Value;
use std::io::{Read, Write};
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::sync::LazyLock;
use std::thread::JoinHandle;
use std::time::Duration;
use wait_timeout::ChildExt;

/// How long a test waits for the process before it fails. It only guards against a hang.
pub(crate) const PATIENCE: Duration = Duration::from_secs(300);

/// A search and a sweep that would take years.
pub(crate) const ENDLESS_SEARCH: &str = "explore raft --max-states 1000000000000";
pub(crate) const ENDLESS_SWEEP: &str = "sweep raft/leader-crash --seeds 0..1000000000000 --measure recovery";

/// Exit status, standard output, standard error.
pub(crate) type Answer = (u8, String, String);

/// The answer of `quorum catalogue`. That command plays every scenario, so the tests share one call.
pub(crate) static WHOLE_CATALOGUE: LazyLock<Answer> = LazyLock::new(|| run("catalogue", &[], b""));

/// A running `quorum`. It is killed if a test fails before it has ended.
pub(crate) struct Process(pub Child);

impl Process {
    /// Waits for the exit status.
    pub(crate) fn status(&mut self) -> u8 {
        let status = self.0.wait_timeout(PATIENCE).unwrap().expect("quorum ends");
        status.code().expect("no signal killed quorum").try_into().unwrap()
    }
}

impl Drop for Process {
    fn drop(&mut self) {
        let _ = self.0.kill();
        let _ = self.0.wait();
    }
}

/// Returns `quorum` with pipes on all sides, in this package's folder, and without the caller's colour settings.
pub(crate) fn quorum<'a>(words: impl IntoIterator<Item = &'a str>) -> Command {
    let mut command = Command::new(env!("CARGO_BIN_EXE_quorum"));
    command.args(words).current_dir(env!("CARGO_MANIFEST_DIR")).env("TERM", "xterm");
    command.env("QUORUM_CACHE", "off");
    for variable in ["NO_COLOR", "CLICOLOR", "CLICOLOR_FORCE", "COLUMNS"] {
        command.env_remove(variable);
    }
    command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
    command
}

/// Reads a stream to its end on another thread, so that a full pipe blocks nobody.
pub(crate) fn collect(stream: Option<impl Read + Send + 'static>) -> JoinHandle<String> {
    std::thread::spawn(|| stream.map(|stream| std::io::read_to_string(stream).unwrap()).unwrap_or_default())
}

/// Runs a command to its end.
pub(crate) fn finish(command: &mut Command, input: &[u8]) -> Answer {
    let mut process = Process(command.spawn().unwrap());
    let (out, errors) = (collect(process.0.stdout.take()), collect(process.0.stderr.take()));
    let (mut stdin, input) = (process.0.stdin.take().unwrap(), input.to_vec());
    // The command may end without reading its input.
    std::thread::spawn(move || stdin.write_all(&input).ok());
    (process.status(), out.join().unwrap(), errors.join().unwrap())
}

/// Runs a subcommand.
pub(crate) fn run(subcommand: &str, words: &[&str], input: &[u8]) -> Answer {
    finish(quorum([subcommand]).args(words), input)
}

/// Runs a command line whose words are separated by spaces.
pub(crate) fn run_line(line: &str, input: &str) -> Answer {
    finish(&mut quorum(line.split_whitespace()), input.as_bytes())
}

/// Runs a command line that must succeed without a note, and returns its standard output.
pub(crate) fn output(line: &str, input: &str) -> String {
    let (status, out, errors) = run_line(line, input);
    assert_eq!((status, errors.as_str()), (0, ""), "{line}");
    out
}

/// Like [`output`], for one JSON value.
pub(crate) fn json(line: &str, input: &str) -> Value {
    serde_json::from_str(&output(line, input)).unwrap()
}

/// Runs a subcommand whose standard output nobody reads any more. Returns its status and standard error.
pub(crate) fn run_into_closed_pipe(subcommand: &str, words: &[&str], input: &[u8]) -> (u8, String) {
    let (reader, writer) = std::io::pipe().unwrap();
    drop(reader);
    let (status, _, errors) = finish(quorum([subcommand]).args(words).stdout(writer), input);
    (status, errors)
}

/// A folder for one test's files.
pub(crate) struct Folder(PathBuf);

impl Folder {
    /// Creates an empty folder. `name` must differ from that of every other test.
    pub(crate) fn new(name: &str) -> Self {
        let path = Path::new(env!("CARGO_TARGET_TMPDIR")).join("process").join(name);
        let _ = std::fs::remove_dir_all(&path);
        std::fs::create_dir_all(&path).unwrap();
        Self(path)
    }

    pub(crate) fn write(&self, name: &str, bytes: impl AsRef<[u8]>) {
        let path = self.0.join(name);
        std::fs::create_dir_all(path.parent().unwrap()).unwrap();
        std::fs::write(path, bytes).unwrap();
    }

    pub(crate) fn path(&self, name: &str) -> PathBuf {
        self.0.join(name)
    }

    pub(crate) fn read(&self, name: &str) -> Vec<u8> {
        std::fs::read(self.0.join(name)).unwrap()
    }

    /// Runs a command line in this folder. Paths in the output have `/` on every platform.
    pub(crate) fn run(&self, line: &str) -> Answer {
        let (status, out, errors) = finish(quorum(line.split_whitespace()).current_dir(&self.0), b"");
        (status, out.replace(std::path::MAIN_SEPARATOR, "/"), errors.replace(std::path::MAIN_SEPARATOR, "/"))
    }

    /// Runs a command in this folder, and leaves its output as it is.
    pub(crate) fn run_verbatim<'a>(&self, words: impl IntoIterator<Item = &'a str>, input: &[u8]) -> Answer {
        finish(quorum(words).current_dir(&self.0), input)
    }

    /// Returns the one line with which a command line is refused.
    pub(crate) fn refusal(&self, line: &str) -> String {
        let (status, out, errors) = self.run(line);
        assert_eq!((status, out.as_str(), errors.lines().count()), (2, "", 1), "{line}: {errors}");
        errors.trim_end().into()
    }
}
