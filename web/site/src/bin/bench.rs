//! Measures the simulation's throughput in a browser, for `cargo xtask bench-page`. Its page is `static/bench/index.html`.

use gloo_timers::callback::Timeout;
use playground_core::workload::{LOADS, load};
use serde_json::json;
use web_sys::{Element, Performance};

/// How long each workload is measured, in milliseconds.
const MEASURED_MS: f64 = 1_000.0;
/// The pause between two workloads, in which the browser can answer its driver, in milliseconds.
const PAUSE_MS: u32 = 50;

fn main() {
    let window = web_sys::window().expect("a window");
    let results = window.document().and_then(|document| document.get_element_by_id("bench-results"));
    measure_from(0, window.performance().expect("a clock"), results.expect("an element for the results"));
}

/// Measures the workloads from `index` on, each with the trace off and on. Appends a line of JSON to `results` for each, and
/// sets its attribute `data-done` at the end.
fn measure_from(index: usize, clock: Performance, results: Element) {
    let Some((name, unit)) = LOADS.get(index) else {
        return results.set_attribute("data-done", "").expect("a valid attribute name");
    };
    let batch = batch_size(unit);
    for (is_traced, trace) in [(false, "off"), (true, "on")] {
        let Some(mut work) = load(name, is_traced) else { continue };
        work(batch);
        let start_ms = clock.now();
        let mut done = 0;
        while clock.now() - start_ms < MEASURED_MS {
            done += work(batch);
        }
        let per_second = (done as f64 * 1_000.0 / (clock.now() - start_ms)) as u64;
        let line = json!({ "bench": name, "unit": unit, "trace": trace, "per_second": per_second });
        results.append_with_str_1(&format!("{line}\n")).expect("an element takes text");
    }
    Timeout::new(PAUSE_MS, move || measure_from(index + 1, clock, results)).forget();
}

/// Returns how many units of work are done between two readings of the clock.
fn batch_size(unit: &str) -> u64 {
    match unit {
        "simulated seconds" | "seeks" => 20,
        "commands" => 100,
        _ if unit.starts_with("histories") => 1,
        _ => 5_000,
    }
}
