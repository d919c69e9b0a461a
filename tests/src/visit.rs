//! Viewers of the page, and how a test runs for them.

use std::env;
use std::panic::{AssertUnwindSafe, catch_unwind, resume_unwind};
use std::path::{Path, PathBuf};

use anyhow::{Context, Result, bail};

use crate::browser::Browser;
use crate::driver::target_folder;
use crate::page::Page;
use crate::prelude;
use crate::server::{Host, Server};

/// A viewer: the size of their screen and what they asked their system for.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Visit {
    /// The browser in which the test runs.
    pub browser: Browser,
    /// Width of the viewport in CSS pixels.
    pub width_px: u32,
    /// Height of the viewport in CSS pixels.
    pub height_px: u32,
    /// Device pixels in a CSS pixel.
    pub scale: f64,
    /// A phone or a tablet: touch events, mobile layout.
    pub is_touch: bool,
    /// `prefers-color-scheme: dark`.
    pub is_dark: bool,
    /// `prefers-reduced-motion: reduce`.
    pub is_still: bool,
    /// Headers that the site's host sends.
    pub host: Host,
    /// Whether to simulate a first-time visitor, who gets the front page at an empty address.
    pub is_new: bool,
    /// Whether the page starts with the space-time diagram and all controls expanded, as if remembered from an earlier visit.
    pub is_expert: bool,
    /// The page's clock moves only by [`Page::advance`].
    pub has_manual_clock: bool,
    /// Whether service workers are available. Off in most tests, because caching the site takes time and keeps requests from reaching the server.
    pub has_service_worker: bool,
}

impl Visit {
    /// A desktop screen, 1440 × 900.
    #[must_use]
    pub const fn wide() -> Self {
        Self {
            browser: Browser::Chromium,
            width_px: 1440,
            height_px: 900,
            scale: 1.0,
            is_touch: false,
            is_dark: false,
            is_still: false,
            host: Host { is_shared: false, is_kept: false, uses_gzip: false },
            is_new: false,
            is_expert: true,
            has_manual_clock: false,
            has_service_worker: false,
        }
    }

    /// A phone, 390 × 844, with touch.
    #[must_use]
    pub const fn phone() -> Self {
        Self { width_px: 390, height_px: 844, scale: 2.0, is_touch: true, ..Self::wide() }
    }

    /// The same viewer, preferring dark pages.
    #[must_use]
    pub const fn dark(mut self) -> Self {
        self.is_dark = true;
        self
    }

    /// The same viewer, preferring still pages.
    #[must_use]
    pub const fn still(mut self) -> Self {
        self.is_still = true;
        self
    }

    /// The same viewer of a host that lets pages of every origin read its files.
    #[must_use]
    pub const fn shared(mut self) -> Self {
        self.host.is_shared = true;
        self
    }

    /// The same viewer of a host that lets browsers keep its files.
    #[must_use]
    pub const fn kept(mut self) -> Self {
        self.host.is_kept = true;
        self
    }

    /// The same viewer, here for the first time.
    #[must_use]
    pub const fn new(mut self) -> Self {
        self.is_new = true;
        self.plain()
    }

    /// The same viewer, who has not expanded anything yet.
    #[must_use]
    pub const fn plain(mut self) -> Self {
        self.is_expert = false;
        self
    }

    /// The same viewer, whose page has no time of its own: timers and animation frames wait for [`Page::advance`].
    #[must_use]
    pub const fn manual_clock(mut self) -> Self {
        self.has_manual_clock = true;
        self
    }

    /// The same viewer, whose browser lets the site store itself for offline use.
    #[must_use]
    pub const fn with_service_worker(mut self) -> Self {
        self.has_service_worker = true;
        self
    }

    /// The same viewer on a screen of another size.
    #[must_use]
    pub const fn sized(mut self, width_px: u32, height_px: u32) -> Self {
        self.width_px = width_px;
        self.height_px = height_px;
        self
    }

    /// Returns these settings with the browser changed to `browser`.
    #[must_use]
    pub const fn in_browser(mut self, browser: Browser) -> Self {
        self.browser = browser;
        self
    }

    /// Starts a server, configured for this `Visit`, that serves the site in `folder` under the URL path `prefix`.
    ///
    /// # Errors
    /// See [`Server::start`].
    pub fn serve(&self, folder: &Path, prefix: &str) -> Result<Server> {
        let server = Server::start_as(folder, prefix, self.host)?;
        if self.browser != Browser::Chromium {
            server.add_prelude(&prelude::script(self));
        }
        Ok(server)
    }

    /// Opens the built page with `suffix` after its address, or else Raft's first scenario just before its loss, and runs `test` in it.
    ///
    /// The test fails if the test does, or if anything severe stood in the console afterwards. In both cases a picture
    /// of the page lies in `target/screenshots/failed-<name>.png` and the console's text is part of the message.
    ///
    /// # Panics
    /// If the test fails: this is the body of a test.
    pub fn run(self, name: &str, suffix: &str, test: impl FnOnce(&mut Page) -> Result<()>) {
        self.run_under("/", name, suffix, test);
    }

    /// As [`Visit::run`], with the site under `prefix` instead of `/`.
    ///
    /// # Panics
    /// If the test fails.
    pub fn run_under(
        self,
        prefix: &str,
        name: &str,
        suffix: &str,
        test: impl FnOnce(&mut Page) -> Result<()>,
    ) {
        let folder = site_folder().unwrap_or_else(|error| panic!("{name}: {error:#}"));
        self.run_of(&folder, prefix, name, suffix, test);
    }

    /// As [`Visit::run_under`], with another site.
    ///
    /// # Panics
    /// If the test fails.
    pub fn run_of(
        self,
        folder: &Path,
        prefix: &str,
        name: &str,
        suffix: &str,
        test: impl FnOnce(&mut Page) -> Result<()>,
    ) {
        // Most tests need a run in which something has happened.
        let suffix = if suffix.is_empty() && !self.is_new { "#raft@174" } else { suffix };
        let opened = self.serve(folder, prefix).and_then(|server| {
            let mut page = Page::open(&self, &server.url(suffix))?;
            page.server = Some(server);
            Ok(page)
        });
        let mut page = opened.unwrap_or_else(|error| panic!("{name}: {error:#}"));
        let outcome =
            catch_unwind(AssertUnwindSafe(|| test(&mut page).and_then(|()| nothing_severe(&mut page))));
        if matches!(outcome, Ok(Ok(()))) {
            return page.close();
        }
        let path = screenshot_path(&format!("failed-{name}"));
        let _ = page.save_picture(&path, false);
        let console = page.console().map(format_console).unwrap_or_default();
        eprintln!("{name}: see {}\n{console}", path.display());
        match outcome {
            Ok(result) => panic!("{name}: {:#}", result.expect_err("success returned above")),
            Err(panic) => resume_unwind(panic),
        }
    }
}

impl Page {
    /// Saves what the viewport shows as `target/screenshots/<name>.png`.
    ///
    /// # Errors
    /// If the file cannot be written.
    pub fn screenshot(&self, name: &str) -> Result<()> {
        self.save_picture(&screenshot_path(name), false)
    }
}

/// Returns the built site's folder from the environment variable `PLAYGROUND_DIST`.
/// `cargo xtask test` sets it; to run tests directly, set `PLAYGROUND_DIST=dist`.
///
/// # Errors
/// If `PLAYGROUND_DIST` is not set.
pub fn site_folder() -> Result<PathBuf> {
    env::var_os("PLAYGROUND_DIST")
        .map(PathBuf::from)
        .context("these tests need a built site and a browser: run them by `cargo xtask test`")
}

fn screenshot_path(name: &str) -> PathBuf {
    target_folder().join("screenshots").join(format!("{name}.png"))
}

fn nothing_severe(page: &mut Page) -> Result<()> {
    let severe: Vec<_> = page.console()?.iter().filter(|m| m.is_severe()).cloned().collect();
    if !severe.is_empty() {
        bail!("the console has errors:\n{}", format_console(&severe));
    }
    Ok(())
}

fn format_console(messages: &[crate::ConsoleMessage]) -> String {
    messages.iter().map(|m| format!("  [{}] {}\n", m.level, m.text)).collect()
}
