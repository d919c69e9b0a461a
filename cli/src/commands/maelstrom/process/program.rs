//! Finds the program under test, and says why it does not start.

use crate::output::text::shell_word;
use std::ffi::{OsStr, OsString};
use std::io::{ErrorKind, Read};
use std::path::{Path, PathBuf};
use std::process::Command;

/// The command lines that run a file with an extension, most preferred first.
const INTERPRETERS: [(&str, &[&str]); 9] = [
    ("py", if cfg!(windows) { &["py", "python"] } else { &["python3", "python"] }),
    ("js", &["node"]),
    ("mjs", &["node"]),
    ("cjs", &["node"]),
    ("rb", &["ruby"]),
    ("sh", &["bash", "sh"]),
    ("clj", &["bb"]),
    ("exs", &["elixir"]),
    ("jar", &["java -jar"]),
];

/// The program that each node runs, as the user named it.
pub(crate) struct Program<'a> {
    pub path: &'a Path,
    pub arguments: &'a [OsString],
}

impl Program<'_> {
    /// Returns a command that works in any directory.
    pub(super) fn command(&self) -> Result<Command, String> {
        let (file, name) = (self.file()?, self.path.display());
        let is_executable = which::which(&file).is_ok();
        let mut command = match interpreters(&file) {
            Some(lines) if !(cfg!(unix) && is_executable && shebang(&file).is_some()) => {
                let found = lines.iter().find_map(|line| interpreter(line, &file));
                found.ok_or_else(|| format!("“{name}” needs “{}”, which is not on the PATH", lines[0]))?
            }
            _ if !is_executable => {
                return Err(format!("“{name}” is not executable: compile it, or run “chmod +x” on a script"));
            }
            _ if shebang(&file).is_some_and(|line| line.ends_with('\r')) => {
                return Err(format!("the #! line of “{name}” ends with CRLF: save it with Unix line ends"));
            }
            _ => Command::new(file),
        };
        command.args(self.arguments.iter().map(|word| with_absolute_file(word)));
        Ok(command)
    }

    /// Explains why the system refused to run the command.
    pub(super) fn explain(&self, error: &std::io::Error) -> String {
        let name = self.path.display();
        match self.file().ok().and_then(|file| shebang(&file)) {
            Some(line) if error.kind() == ErrorKind::NotFound => {
                let advice = interpreters(self.path).map_or(String::new(), |lines| {
                    format!(": try “--bin {} {}”", lines[0], shell_word(&name.to_string()))
                });
                format!("the #! line of “{name}” names “{}”, which does not exist{advice}", line.trim())
            }
            #[cfg(unix)]
            None if error.raw_os_error() == Some(nix::errno::Errno::ENOEXEC as i32) => {
                format!("“{name}” is neither a program for this machine nor a script with a #! line")
            }
            _ => format!("“{name}” can't be run: {error}"),
        }
    }

    /// Returns the program's absolute path. A file in the current directory takes precedence over one on the `PATH`.
    fn file(&self) -> Result<PathBuf, String> {
        let name = self.path.display();
        let found = if self.path.is_file() { Ok(self.path.into()) } else { which::which(self.path) };
        match found {
            Ok(file) => std::path::absolute(file).map_err(|error| format!("“{name}” can't be run: {error}")),
            Err(_) if self.path.is_dir() => Err(format!("“{name}” is a folder, not a program")),
            Err(_) if self.path.to_string_lossy().contains(' ') => {
                Err(format!("there is no file “{name}”: put any arguments outside the quotes"))
            }
            Err(_) => Err(format!("there is no file “{name}”")),
        }
    }
}

/// Returns the command that runs a file with an interpreter, if that is installed.
fn interpreter(line: &str, file: &Path) -> Option<Command> {
    let mut words = line.split(' ');
    let mut command = Command::new(which::which(words.next()?).ok()?);
    command.args(words).arg(file);
    Some(command)
}

/// Returns the interpreter commands to try for the extension of `file`, in order of preference, such as `bash` and `sh` for `.sh`.
fn interpreters(file: &Path) -> Option<&'static [&'static str]> {
    INTERPRETERS.iter().find(|(own, _)| file.extension() == Some(own.as_ref())).map(|(_, lines)| *lines)
}

/// Returns what follows `#!` in a file's first line.
fn shebang(file: &Path) -> Option<String> {
    let mut start = vec![];
    std::fs::File::open(file).ok()?.take(256).read_to_end(&mut start).ok()?;
    let line = start.strip_prefix(b"#!")?.split(|byte| *byte == b'\n').next()?;
    Some(String::from_utf8_lossy(line).into())
}

/// Makes the file in `--bin python3 node.py` absolute. A word without an extension may equal a file's name by chance.
fn with_absolute_file(word: &OsStr) -> OsString {
    let file = Some(Path::new(word)).filter(|path| path.extension().is_some() && path.is_file());
    file.and_then(|file| std::path::absolute(file).ok()).map_or_else(|| word.into(), PathBuf::into_os_string)
}
