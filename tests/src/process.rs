//! The processes behind a browser: its driver, and its display if it needs one.
//!
//! They must end with this process, however that ends: idle browsers are never dropped, and a test run may be killed. No portable
//! mechanism does that, so Unix and Windows each have their own.

use std::ffi::{OsStr, OsString};
use std::fs::{self, File};
use std::io::{BufRead, BufReader};
use std::path::Path;
use std::process::{Child, Command, Stdio};
use std::thread;

use anyhow::{Context, Result, bail};

use crate::driver::target_folder;
use crate::fonts;

/// A child process. It and its descendants are terminated when this value is dropped or the current process exits.
#[derive(Debug)]
pub(crate) struct Process {
    child: Child,
    /// The Windows job object that contains the child process. Closing its handle terminates all processes in it.
    #[cfg(windows)]
    job: Option<win32job::Job>,
}

impl Process {
    /// Starts `program` with fixed fonts, locale and time zone. Its standard error is written to `target/PROGRAM.log`.
    pub(crate) fn start(
        program: impl AsRef<OsStr>,
        arguments: &[&str],
        variables: &[(&str, OsString)],
    ) -> Result<Self> {
        let program = program.as_ref();
        let path = which::which(program).with_context(|| {
            format!("`{}` is missing: see “Tools” in docs/building.md", program.display())
        })?;
        fs::create_dir_all(target_folder())?;
        let log = target_folder().join(path.file_name().unwrap_or_default()).with_extension("log");
        Self::spawn(
            Self::command(&path)
                .args(arguments)
                .env("FONTCONFIG_FILE", fonts::config_file()?)
                .envs([("LC_ALL", "C.UTF-8"), ("LANGUAGE", "en_US"), ("TZ", "UTC")])
                .envs(variables.iter().cloned())
                .stdin(Stdio::piped())
                .stdout(Stdio::piped())
                .stderr(File::create(log)?),
        )
    }

    /// Builds a command that runs `program` in a new process group, under a POSIX shell.
    /// The shell kills the group when its standard input closes, which happens at the latest when the current process exits.
    #[cfg(unix)]
    fn command(program: &Path) -> Command {
        use std::os::unix::process::CommandExt;

        let mut command = Command::new("/bin/sh");
        command
            .args(["-c", r#""$0" "$@" & exec >&-; read -r _; kill -TERM -$$"#])
            .arg(program)
            .process_group(0);
        command
    }

    #[cfg(unix)]
    fn spawn(command: &mut Command) -> Result<Self> {
        Ok(Self { child: command.spawn()? })
    }

    #[cfg(windows)]
    fn command(program: &Path) -> Command {
        Command::new(program)
    }

    #[cfg(windows)]
    fn spawn(command: &mut Command) -> Result<Self> {
        use std::os::windows::io::AsRawHandle;
        use win32job::{ExtendedLimitInfo, Job};

        let job = Job::create_with_limit_info(ExtendedLimitInfo::new().limit_kill_on_job_close())?;
        let child = command.spawn()?;
        job.assign_process(child.as_raw_handle() as isize)?;
        Ok(Self { child, job: Some(job) })
    }

    /// Reads the process's standard output until a line contains `words`, and returns the number that follows them.
    pub(crate) fn read_number_after(&mut self, words: &str) -> Result<u16> {
        let stdout = self.child.stdout.take().context("its output is not piped")?;
        let mut lines = BufReader::new(stdout).lines().map_while(Result::ok);
        let mut output = Vec::new();
        while let Some(line) = lines.next() {
            if let Some((_, number)) = line.split_once(words) {
                // The program would block on a full pipe.
                thread::spawn(move || lines.for_each(drop));
                return Ok(number.trim_end_matches('.').parse()?);
            }
            output.push(line);
        }
        bail!("it ended after printing: {}", output.join(" "))
    }
}

impl Drop for Process {
    fn drop(&mut self) {
        #[cfg(windows)]
        drop(self.job.take());
        drop(self.child.stdin.take());
        let _ = self.child.wait();
    }
}
