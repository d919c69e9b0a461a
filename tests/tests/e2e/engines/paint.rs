//! Checks that elements are painted: hiding an element must change its region of a screenshot.
//!
//! The first screenshot is taken before any element is touched, because a new style can repair what the browser had failed to paint.

use anyhow::{Result, ensure};
use playground_tests::Page;
use serde_json::{Value, json};

/// A group of elements, given by a CSS selector. At least one must exist, and each must be visible in a screenshot.
#[derive(Clone, Copy)]
pub(super) struct Part {
    pub(super) selector: &'static str,
    /// Minimum number of pixels that each element must contribute to the screenshot.
    pixels_min: u64,
}

pub(super) const MESSAGES: Part = Part { selector: ".stage .flight[data-lit]", pixels_min: 12 };
pub(super) const NODES: Part = Part { selector: ".stage .node[data-lit]", pixels_min: 50 };
pub(super) const FIGURE_TEXTS: Part = Part::of(".figures .drawing text");
pub(super) const FIGURES: Part = Part { selector: ".figures .drawing", pixels_min: 50 };

impl Part {
    /// Creates a `Part` that requires each element matching `selector` to paint at least one pixel.
    pub(super) const fn of(selector: &'static str) -> Self {
        Self { selector, pixels_min: 1 }
    }
}

/// Checks that every `Part` is visible, by hiding one layer after another and comparing screenshots.
/// Parts that overlap must be in different layers.
pub(super) fn painted(page: &Page, layers: &[&[Part]]) -> Result<()> {
    compare(page, layers, &json!([0, 0]), || page.capture(false))
}

/// Like [`painted`], but first switches into the iframe of the `<quorum-playground>` that matches the selector `element`.
pub(super) fn painted_in_frame(page: &Page, element: &str, layers: &[&[Part]]) -> Result<()> {
    let find_origin = "const frame = document.querySelector(arguments[0]).shadowRoot.querySelector('iframe');
                       const { x, y } = frame.getBoundingClientRect();
                       return [x + frame.clientLeft, y + frame.clientTop]";
    let origin = page.eval_with(find_origin, &[json!(element)])?;
    page.enter_frame(element)?;
    compare(page, layers, &origin, || {
        // Firefox takes no screenshot from inside a frame of another site.
        page.leave_frame()?;
        let screenshot = page.capture(false)?;
        page.enter_frame(element)?;
        Ok(screenshot)
    })
}

/// Compares screenshots with and without each layer. `origin` is the document's top left corner in the screenshots.
fn compare(
    page: &Page,
    layers: &[&[Part]],
    origin: &Value,
    capture: impl Fn() -> Result<String>,
) -> Result<()> {
    let call = |name: &str, arguments: &[Value]| {
        page.eval_with(&format!("return paintCheck.{name}(...arguments)"), arguments)
    };
    let set_hidden = |parts: &[Part], is_hidden: bool| {
        let selectors: Vec<_> = parts.iter().map(|part| part.selector).collect();
        call("setHidden", &[json!(selectors.join(",")), json!(is_hidden)])
    };
    let parts = layers.concat();
    for part in &parts {
        page.wait_until_with("return !!document.querySelector(arguments[0])", &[json!(part.selector)])?;
    }
    page.eval(include_str!("paint.js"))?;
    call("settle", &[])?;
    let mut faults = Vec::new();
    let add_screenshot = || call("addScreenshot", &[json!(capture()?), origin.clone()]);
    add_screenshot()?;
    for layer in layers {
        set_hidden(layer, true)?;
        add_screenshot()?;
        for Part { selector, pixels_min } in *layer {
            let regions = call("locate", &[json!(selector)])?;
            let counts = call("countChanges", std::slice::from_ref(&regions))?;
            let counts: Vec<u64> = serde_json::from_value(counts)?;
            ensure!(!counts.is_empty(), "no `{selector}` is in view");
            for (index, count) in counts.iter().enumerate().filter(|(_, count)| *count < pixels_min) {
                faults.push(format!("`{selector}` {} paints {count} pixels", regions[index]["name"]));
            }
        }
    }
    set_hidden(&parts, false)?;
    ensure!(faults.is_empty(), "{}", faults.join("; "));
    Ok(())
}
