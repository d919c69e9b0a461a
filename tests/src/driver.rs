//! One driver process with one browser session, and the WebDriver protocol as plain JSON.
//!
//! Starting a browser costs more than most tests do in it. So a Chromium that has served goes to the next test, which gets a window
//! of its own, and by its server's own port also a storage and a cache of its own.
//!
//! The protocol is a dozen HTTP calls (<https://www.w3.org/TR/webdriver2/>); spelling them out keeps the Chromium-only
//! ones, the console log and the DevTools commands, as near as the standard ones.

use std::env;
use std::path::PathBuf;
use std::sync::{Mutex, PoisonError};
use std::time::Duration;

use anyhow::{Context, Result, bail, ensure};
use serde_json::{Value, json};

use crate::browser::{Browser, Service};
use crate::prelude;
use crate::visit::Visit;

/// Maximum number of attempts to start a browser.
const STARTS_MAX: u32 = 3;

/// Instances of Chromium that are free for the next test.
static IDLE: Mutex<Vec<Driver>> = Mutex::new(Vec::new());

/// A WebDriver process and its browser, which has its own profile. Dropping this value terminates both, and no other process.
#[derive(Debug)]
pub struct Driver {
    pub(crate) browser: Browser,
    _service: Service,
    agent: ureq::Agent,
    session_url: String,
}

impl Driver {
    /// Takes a free browser and gives it a new window, or else starts one.
    ///
    /// # Errors
    /// As [`Driver::start`].
    pub fn take(visit: &Visit) -> Result<Self> {
        if visit.browser != Browser::Chromium {
            return Self::start(visit);
        }
        let idle = IDLE.lock().unwrap_or_else(PoisonError::into_inner).pop();
        idle.filter(|driver| driver.renew().is_ok()).map_or_else(|| Self::start(visit), Ok)
    }

    /// Returns a Chromium instance to the idle pool for reuse by another test. Terminates any other browser.
    pub fn leave(self) {
        if self.browser == Browser::Chromium {
            IDLE.lock().unwrap_or_else(PoisonError::into_inner).push(self);
        }
    }

    /// Opens a new window, and closes all others with whatever was set for them.
    fn renew(&self) -> Result<()> {
        let old = self.get("/window/handles")?;
        let new = self.post("/window/new", &json!({ "type": "window" }))?;
        for handle in old.as_array().context("no list of windows")? {
            self.post("/window", &json!({ "handle": handle }))?;
            unwrap_value(self.agent.delete(self.url("/window")).call()?.body_mut().read_json()?)?;
        }
        self.post("/window", &json!({ "handle": new["handle"] }))?;
        // A new window has no focus, and keys would not reach a frame of another origin.
        self.devtools("Page.bringToFront", &json!({}))?;
        self.console()?;
        Ok(())
    }

    /// Starts a driver on a free port and opens a browser.
    ///
    /// Retries on failure, because chromedriver binds its IPv4 port number on IPv6 too, and exits if that port is in use there.
    ///
    /// # Errors
    /// If the driver or the browser is missing or does not start, three times in a row.
    pub fn start(visit: &Visit) -> Result<Self> {
        let again = (1..STARTS_MAX).find_map(|_| Self::try_start(visit).ok());
        again.map_or_else(|| Self::try_start(visit), Ok)
    }

    fn try_start(visit: &Visit) -> Result<Self> {
        let service = Service::start(visit)?;
        let session_url = format!("http://127.0.0.1:{}/session", service.port);
        let mut capabilities = service.capabilities.clone();
        capabilities["timeouts"] = json!({ "script": 150_000 });
        let agent: ureq::Agent = ureq::Agent::config_builder()
            .http_status_as_error(false)
            .timeout_global(Some(Duration::from_secs(180)))
            .build()
            .into();
        let mut driver = Self { browser: visit.browser, _service: service, agent, session_url };
        let request = json!({ "capabilities": { "alwaysMatch": capabilities } });
        let opened =
            driver.post("", &request).with_context(|| format!("{:?} did not start", visit.browser))?;
        let id = opened["sessionId"].as_str().context("the driver gave no session id")?;
        driver.session_url = format!("{}/{id}", driver.session_url);
        Ok(driver)
    }

    /// Sends a command with a body; `path` comes after the session's address.
    ///
    /// # Errors
    /// If the driver cannot be reached or answers with an error, whose text is passed on.
    pub fn post(&self, path: &str, body: &Value) -> Result<Value> {
        let mut response =
            self.agent.post(self.url(path)).send_json(body).with_context(|| format!("POST {path}"))?;
        unwrap_value(response.body_mut().with_config().limit(256 << 20).read_json()?)
    }

    pub(crate) fn get(&self, path: &str) -> Result<Value> {
        let mut response = self.agent.get(self.url(path)).call().with_context(|| format!("GET {path}"))?;
        unwrap_value(response.body_mut().read_json()?)
    }

    fn url(&self, path: &str) -> String {
        format!("{}{path}", self.session_url)
    }

    /// Runs a DevTools command, for what WebDriver cannot say: emulated media, exact viewports.
    ///
    /// # Errors
    /// As [`Driver::post`].
    pub fn devtools(&self, command: &str, params: &Value) -> Result<Value> {
        ensure!(self.browser == Browser::Chromium, "only Chromium has {command}");
        self.post("/goog/cdp/execute", &json!({ "cmd": command, "params": params }))
            .context(command.to_owned())
    }

    /// Runs a function body in the page and returns what it returns, promises awaited.
    ///
    /// # Errors
    /// If the script throws.
    pub fn execute(&self, script: &str, arguments: &[Value]) -> Result<Value> {
        self.post("/execute/sync", &json!({ "script": script, "args": arguments }))
    }

    /// Returns the console messages logged since the last call. In WebKit and Firefox, returns only the current document's errors.
    ///
    /// # Errors
    /// See [`Driver::post`].
    pub fn console(&self) -> Result<Vec<ConsoleMessage>> {
        let log = match self.browser {
            Browser::Chromium => self.post("/se/log", &json!({ "type": "browser" }))?,
            Browser::WebKit | Browser::Firefox => self.execute(prelude::TAKE_ERRORS, &[])?,
        };
        let entries = log.as_array().cloned().unwrap_or_default();
        let text = |entry: &Value, key: &str| entry[key].as_str().unwrap_or_default().to_owned();
        Ok(entries
            .iter()
            .map(|e| ConsoleMessage { level: text(e, "level"), text: text(e, "message") })
            .collect())
    }
}

impl Drop for Driver {
    fn drop(&mut self) {
        // Closing the session ends the browser. The driver ends when its field is dropped.
        let _ = self.agent.delete(&self.session_url).call();
    }
}

/// A line the page wrote to the browser's console, or the browser wrote about the page.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ConsoleMessage {
    /// `SEVERE`, `WARNING`, `INFO` or `DEBUG`.
    pub level: String,
    /// The message with its source.
    pub text: String,
}

impl ConsoleMessage {
    /// Returns whether this message fails a test: an error, a failed request, an uncaught exception.
    #[must_use]
    pub fn is_severe(&self) -> bool {
        self.level == "SEVERE"
    }
}

/// Returns the `value` of a WebDriver response, or the error that the response reports.
fn unwrap_value(mut answer: Value) -> Result<Value> {
    let value = answer["value"].take();
    if let Some(kind) = value["error"].as_str() {
        let message = value["message"].as_str().unwrap_or_default();
        bail!("{kind}: {}", message.lines().next().unwrap_or_default());
    }
    Ok(value)
}

/// The workspace's `target/`, where logs and screenshots go.
#[must_use]
pub fn target_folder() -> PathBuf {
    let default = || PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("../target");
    env::var_os("CARGO_TARGET_DIR").map_or_else(default, PathBuf::from)
}
