//! The chromedriver process.
//!
//! It must end with this process, however that ends: idle browsers are never dropped, and a test run may be killed. No portable
//! mechanism does that, so Unix and Windows each have their own.

use std::env;
use std::ffi::OsStr;
use std::fs::{self, File};
use std::io::{BufRead, BufReader};
use std::process::{Child, Command, Stdio};
use std::thread;

use anyhow::{Context, Result, bail};

use crate::driver::target_folder;
use crate::fonts;

/// A running chromedriver. It ends when this value is dropped or this process ends.
#[derive(Debug)]
pub(crate) struct Chromedriver {
    process: Child,
    /// Windows ends the processes of this job when its handle is closed.
    #[cfg(windows)]
    job: Option<win32job::Job>,
}

impl Chromedriver {
    /// Starts chromedriver on a free port, and returns it with that port.
    pub(crate) fn start() -> Result<(Self, u16)> {
        let program = env::var_os("CHROMEDRIVER").unwrap_or_else(|| "chromedriver".into());
        let help =
            || format!("`{}` did not start: set CHROMEDRIVER, or run `cargo xtask setup`", program.display());
        let mut driver = Self::spawn(&program).with_context(help)?;
        let port = driver.read_port().with_context(help)?;
        Ok((driver, port))
    }

    /// Starts it under a POSIX shell that kills it at the end of its standard input, which only this process holds open.
    #[cfg(unix)]
    fn spawn(program: &OsStr) -> Result<Self> {
        let mut command = Command::new("/bin/sh");
        command.args(["-c", r#""$0" --port=0 & exec >&-; read -r _; kill $!"#]).arg(program);
        Ok(Self { process: configure(&mut command)?.spawn()? })
    }

    #[cfg(windows)]
    fn spawn(program: &OsStr) -> Result<Self> {
        use std::os::windows::io::AsRawHandle;
        use win32job::{ExtendedLimitInfo, Job};

        let job = Job::create_with_limit_info(ExtendedLimitInfo::new().limit_kill_on_job_close())?;
        let process = configure(Command::new(program).arg("--port=0"))?.spawn()?;
        job.assign_process(process.as_raw_handle() as isize)?;
        Ok(Self { process, job: Some(job) })
    }

    /// Reads the driver's output until it names its port.
    fn read_port(&mut self) -> Result<u16> {
        let stdout = self.process.stdout.take().context("its output is not piped")?;
        let mut lines = BufReader::new(stdout).lines().map_while(Result::ok);
        let mut output = Vec::new();
        while let Some(line) = lines.next() {
            if let Some((_, port)) = line.rsplit_once("successfully on port ") {
                // The driver would block on a full pipe.
                thread::spawn(move || lines.for_each(drop));
                return Ok(port.trim_end_matches('.').parse()?);
            }
            output.push(line);
        }
        bail!("it ended without naming its port, after printing: {}", output.join(" "))
    }
}

impl Drop for Chromedriver {
    fn drop(&mut self) {
        #[cfg(windows)]
        drop(self.job.take());
        drop(self.process.stdin.take());
        let _ = self.process.wait();
    }
}

/// Gives the driver, and so the browser, fixed fonts, locale and time zone, and connects its streams.
fn configure(command: &mut Command) -> Result<&mut Command> {
    fs::create_dir_all(target_folder())?;
    Ok(command
        .env("FONTCONFIG_FILE", fonts::config_file()?)
        .envs([("LC_ALL", "C.UTF-8"), ("LANGUAGE", "en_US"), ("TZ", "UTC")])
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .stderr(File::create(target_folder().join("chromedriver.log"))?))
}
