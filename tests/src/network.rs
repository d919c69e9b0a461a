//! The page's network, and the browser's counters.

use anyhow::{Context, Result};
use serde_json::json;

use crate::page::Page;
use crate::server::Server;

impl Page {
    /// Returns the server of the site.
    ///
    /// # Panics
    /// If the page was not opened by [`crate::Visit::run`] or one of its variants.
    #[must_use]
    pub fn server(&self) -> &Server {
        self.server.as_ref().expect("`Visit::run` has started a server")
    }

    /// Connects or disconnects the network. This does not affect workers that already run.
    ///
    /// # Errors
    /// If the browser refuses.
    pub fn allow_network(&self, is_allowed: bool) -> Result<()> {
        self.emulate_network(!is_allowed, None, 0)
    }

    /// Limits the bandwidth, and delays each response.
    ///
    /// # Errors
    /// If the browser refuses.
    pub fn throttle_network(&self, bits_per_second: u32, latency_ms: u32) -> Result<()> {
        self.emulate_network(false, Some(bits_per_second / 8), latency_ms)
    }

    /// Makes the page's processor `factor` times slower.
    ///
    /// # Errors
    /// If the browser refuses.
    pub fn throttle_processor(&self, factor: u32) -> Result<()> {
        self.driver.devtools("Emulation.setCPUThrottlingRate", &json!({ "rate": factor })).map(drop)
    }

    /// Returns the address of everything that the document has requested, in order. A worker's requests are not included.
    ///
    /// # Errors
    /// If the browser is gone.
    pub fn requests(&self) -> Result<Vec<String>> {
        Ok(serde_json::from_value(
            self.eval("return performance.getEntriesByType('resource').map(e => e.name)")?,
        )?)
    }

    /// Returns how long the page's scripts have run since the first call, in milliseconds.
    ///
    /// # Errors
    /// If the browser refuses.
    pub fn script_time_ms(&self) -> Result<f64> {
        self.driver.devtools("Performance.enable", &json!({}))?;
        let answer = self.driver.devtools("Performance.getMetrics", &json!({}))?;
        let metric =
            answer["metrics"].as_array().into_iter().flatten().find(|m| m["name"] == "ScriptDuration");
        Ok(1000.0 * metric.and_then(|metric| metric["value"].as_f64()).context("no script duration")?)
    }

    fn emulate_network(
        &self,
        is_offline: bool,
        bytes_per_second: Option<u32>,
        latency_ms: u32,
    ) -> Result<()> {
        let throughput = bytes_per_second.map_or(-1, i64::from);
        let conditions = json!({
            "offline": is_offline, "latency": latency_ms, "downloadThroughput": throughput, "uploadThroughput": throughput,
        });
        self.driver.devtools("Network.enable", &json!({}))?;
        self.driver.devtools("Network.emulateNetworkConditions", &conditions)?;
        Ok(())
    }
}
