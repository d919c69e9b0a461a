//! Measures how smoothly the live clusters of a built site play and step, in headless Chromium.
//!
//! `cargo run -p playground-tests --bin bench-live -- FOLDER` prints one JSON object for each system.

use std::env;
use std::path::PathBuf;

use anyhow::{Context, Result};
use playground_tests::{Page, Server, Visit};
use serde_json::{Value, json};

/// The systems that are also stepped, and played with a slow processor. The others play one request.
const SYSTEMS: [&str; 4] = ["raft", "pbft", "quorum", "paxos"];
/// The slowdown of the processor in Lighthouse's profile for phones.
const PHONE_SLOWDOWN: u32 = 4;
const PLAY_BUTTON: &str = ".playback-buttons .primary";
const STEP_BUTTON: &str = ".playback-buttons .step";
const REQUEST_BUTTON: &str = ".main-actions button";

/// Clicks `arguments[0]` every `arguments[1]` ms, `arguments[2]` times. The browser reports only tasks of over 50 ms.
const MEASURE: &str = "const [button, intervalMs, clicks] = arguments; return (async () => {
    const tasks = [], start = performance.now();
    const observer = new PerformanceObserver(list => tasks.push(...list.getEntries().map(task => Math.round(task.duration))));
    observer.observe({ type: 'longtask' });
    let frames = 0;
    for (let click = 1; click <= clicks; click++) {
        setTimeout(() => document.querySelector(button).click());
        for (; performance.now() < start + click * intervalMs; frames++) await new Promise(requestAnimationFrame);
    }
    observer.disconnect();
    const frames_per_second = Math.round(1000 * frames / (performance.now() - start));
    return { frames_per_second, tasks_over_50_ms: tasks.length, longest_ms: Math.max(0, ...tasks) };
})()";

fn main() -> Result<()> {
    let folder = PathBuf::from(env::args_os().nth(1).context("usage: bench-live FOLDER")?);
    let server = Server::start(&folder, "/")?;
    for slug in SYSTEMS {
        println!("{}", measure(&server, slug)?);
    }
    let page = Page::open(&Visit::wide(), &server.url("?load=click"))?;
    let names = page.attribute("meta[name=first-screens]", "content")?.unwrap_or_default();
    page.close();
    for slug in names.split(',').filter(|name| !name.starts_with("front-") && !SYSTEMS.contains(name)) {
        let page = open(&server, slug)?;
        let playing = page.eval_with(MEASURE, &[json!(REQUEST_BUTTON), json!(3_000), json!(1)])?;
        page.close();
        println!("{}", json!({ "bench": format!("live {slug}"), "playing": playing }));
    }
    Ok(())
}

fn open(server: &Server, slug: &str) -> Result<Page> {
    let page = Page::open(&Visit::wide().plain(), &server.url(&format!("#{slug}/live")))?;
    page.wait_for(REQUEST_BUTTON)?;
    Ok(page)
}

/// Plays three requests, steps through a fourth, and plays three more with a slow processor.
fn measure(server: &Server, slug: &str) -> Result<Value> {
    let page = open(server, slug)?;
    let play = || page.eval_with(MEASURE, &[json!(REQUEST_BUTTON), json!(4_000), json!(3)]);
    let playing = play()?;
    page.click(REQUEST_BUTTON)?;
    let stepping = page.eval_with(MEASURE, &[json!(STEP_BUTTON), json!(400), json!(20)])?;
    page.click(PLAY_BUTTON)?;
    page.throttle_processor(PHONE_SLOWDOWN)?;
    let slowed = play()?;
    page.close();
    Ok(json!({ "bench": format!("live {slug}"), "playing": playing, "stepping": stepping, "slowed": slowed }))
}
