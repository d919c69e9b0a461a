//! Shows a recording in the browser: serves it on 127.0.0.1, together with a site that was built earlier.

mod browser;
mod files;
mod server;

use crate::error::{Error, Result, error};
use crate::output::Console;
use crate::work::{Monitor, TimeLimit};
use files::Files;
use playground_maelstrom::check::Verdict;
use playground_recording::{Recording, file};
use std::cmp::Reverse;
use std::io::Write;
use std::path::{Path, PathBuf};
use std::time::Duration;

/// The recording's address, relative to the page.
const RECORDING: &str = "run.recording.gz";
/// The time between two looks for Ctrl-C.
const INTERRUPT_INTERVAL: Duration = Duration::from_millis(100);

/// A built site that can show recordings. It is in memory, so a rebuild does not disturb it.
pub(crate) struct Site(Files);

impl Site {
    /// Loads the site that `--site` or `QUORUM_SITE` names, or else the first usable one in the default places.
    pub(crate) fn find(option: Option<&Path>) -> Result<Self> {
        let variable = std::env::var_os("QUORUM_SITE").filter(|value| !value.is_empty());
        let named = option.map(Path::to_owned).or(variable.map(PathBuf::from));
        let then = if named.is_some() { " and leave out --site and QUORUM_SITE" } else { "" };
        let mut first_problem = None;
        for place in named.map_or_else(default_places, |place| vec![place]) {
            match files::load(&place) {
                Ok(files) => return Ok(Self(files)),
                Err(problem) => first_problem.get_or_insert(format!("{}: {problem}", place.display())),
            };
        }
        let problem = first_problem.unwrap_or_else(|| "no site is installed to show the recording".into());
        let checkout = checkout().map_or("a checkout".into(), |folder| folder.display().to_string());
        Err(error!(
            "{problem}. Run `cargo xtask install` in {checkout}{then}, or drop the recording's file on any hosted copy of \
             Quorum Playground, at #recording"
        ))
    }

    /// Flushes standard output, prints the recording's address and opens it. Returns after Ctrl-C.
    pub(crate) fn show(
        self,
        recording: &Recording,
        maelstrom_verdict: Option<Verdict>,
        console: &mut Console<'_>,
    ) -> Result<()> {
        match console.flush() {
            Ok(()) | Err(Error::ClosedPipe) => {}
            Err(error) => return Err(error),
        }
        let (Self(mut files), mut bytes) = (self, vec![]);
        file::write(recording, &mut bytes)?;
        files.insert(RECORDING.into(), bytes);
        let page =
            server::start(files).map_err(|error| error!("the site can't be served on 127.0.0.1: {error}"))?;
        let verdict = maelstrom_verdict.map(|own| format!("&maelstrom-verdict={}", own.title()));
        let verdict = verdict.unwrap_or_default().to_lowercase();
        let address = format!("{page}?recording={RECORDING}{verdict}#recording");
        let monitor = Monitor::start(console.environment, &TimeLimit::NONE);
        let advice = if browser::open(&address) { "" } else { "Open that address in a browser. " };
        // The browser shows the recording even if nobody reads this.
        let _ = writeln!(
            std::io::stderr(),
            "The recording is at {address}\n{advice}Press Ctrl-C to stop serving it."
        );
        while monitor.stop().is_none() {
            std::thread::sleep(INTERRUPT_INTERVAL);
        }
        Ok(())
    }
}

/// Returns those of these that exist: the site that was installed with this program, then the checkout's builds, newest first.
fn default_places() -> Vec<PathBuf> {
    let program = std::env::current_exe().and_then(std::fs::canonicalize).ok();
    let installed =
        program.and_then(|program| Some(program.parent()?.parent()?.join("share/quorum-playground")));
    let target = option_env!("CARGO_TARGET_DIR").unwrap_or("target");
    let mut built =
        checkout().map_or(vec![], |root| vec![root.join("dist"), root.join(target).join("served")]);
    built.sort_by_cached_key(|site| {
        Reverse(site.join(files::PAGE).metadata().and_then(|page| page.modified()).ok())
    });
    installed.into_iter().chain(built).filter(|site| site.join(files::PAGE).exists()).collect()
}

/// Returns the checkout that this program was built from, if it is still there.
fn checkout() -> Option<&'static Path> {
    Path::new(env!("CARGO_MANIFEST_DIR")).parent().filter(|root| root.join("Trunk.toml").exists())
}
