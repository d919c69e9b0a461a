//! The size of the viewport, and screenshots.

use std::fs;
use std::path::Path;

use anyhow::{Context, Result, ensure};
use base64::Engine;
use serde_json::json;

use crate::browser::Browser;
use crate::page::Page;
use crate::visit::Visit;

/// The smallest window width that all tested browsers support, in pixels.
const WINDOW_WIDTH_PX_MIN: u32 = 500;

impl Page {
    /// Applies the viewport size and the preferences of `visit`, such as dark mode, to the browser.
    ///
    /// Chromium emulates the viewport, because a phone is 390 px wide and a window cannot be narrower than 500 px.
    /// Other browsers only resize their window.
    ///
    /// # Errors
    /// If the browser rejects the settings.
    pub fn become_viewer(&mut self, visit: &Visit) -> Result<()> {
        if self.driver.browser != Browser::Chromium {
            return self.resize_window(visit);
        }
        let metrics = json!({
            "width": visit.width_px, "height": visit.height_px,
            "deviceScaleFactor": visit.scale, "mobile": visit.is_touch,
        });
        self.driver.devtools("Emulation.setDeviceMetricsOverride", &metrics)?;
        let touch = json!({ "enabled": visit.is_touch, "maxTouchPoints": 5 });
        self.driver.devtools("Emulation.setTouchEmulationEnabled", &touch)?;
        let scheme = if visit.is_dark { "dark" } else { "light" };
        let motion = if visit.is_still { "reduce" } else { "no-preference" };
        let media = json!({ "features": [
            { "name": "prefers-color-scheme", "value": scheme },
            { "name": "prefers-reduced-motion", "value": motion },
        ]});
        self.driver.devtools("Emulation.setEmulatedMedia", &media)?;
        Ok(())
    }

    /// Saves a PNG screenshot of the viewport to `path`, or of the whole page if `is_full` is set.
    ///
    /// # Errors
    /// If the file cannot be written.
    pub fn save_picture(&self, path: &Path, is_full: bool) -> Result<()> {
        let png = base64::engine::general_purpose::STANDARD.decode(self.capture(is_full)?)?;
        if let Some(folder) = path.parent() {
            fs::create_dir_all(folder)?;
        }
        fs::write(path, png).with_context(|| format!("cannot write {}", path.display()))
    }

    /// Takes a screenshot like [`Page::save_picture`], and returns it as a Base64-encoded PNG.
    ///
    /// # Errors
    /// If the browser cannot take the screenshot. Only Chromium supports `is_full`.
    pub fn capture(&self, is_full: bool) -> Result<String> {
        let picture = if is_full || self.driver.browser == Browser::Chromium {
            let params =
                json!({ "format": "png", "optimizeForSpeed": true, "captureBeyondViewport": is_full });
            self.driver.devtools("Page.captureScreenshot", &params)?["data"].take()
        } else {
            self.driver.get("/screenshot")?
        };
        serde_json::from_value(picture).context("no picture")
    }

    /// Resizes the window so that its viewport has the size of `visit`.
    fn resize_window(&self, visit: &Visit) -> Result<()> {
        ensure!(!visit.is_touch && visit.scale == 1.0, "only Chromium emulates touch and device pixels");
        ensure!(
            visit.width_px >= WINDOW_WIDTH_PX_MIN,
            "only Chromium can be narrower than {WINDOW_WIDTH_PX_MIN} px"
        );
        let size = [json!(visit.width_px), json!(visit.height_px)];
        self.wait_until("return innerHeight > 1 && outerHeight > innerHeight")?;
        let outer = "return { width: arguments[0] + outerWidth - innerWidth, height: arguments[1] + outerHeight - innerHeight }";
        let window = self.driver.post("/window/rect", &self.eval_with(outer, &size)?)?;
        self.wait_until_with("return innerWidth === arguments[0] && innerHeight === arguments[1]", &size)
            .with_context(|| format!("the window is {window}"))
    }
}
