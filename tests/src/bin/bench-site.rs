//! Measures a built site from outside, in headless Chromium: requests when switching systems, frame rates and searches.
//!
//! `cargo run -p playground-tests --bin bench-site -- FOLDER` prints one JSON object for each result. It relies only on
//! addresses and on a few selectors, so it can compare sites of different commits.

use std::env;
use std::path::PathBuf;

use anyhow::{Context, Result, ensure};
use playground_tests::{Host, Page, Server, Visit};
use serde_json::{Value, json};

/// Raft with 15 servers whose links take ten seconds, at a step with about 500 messages in flight.
const BUSY_SERVERS: &str = "?speed=0.01#v1.BHJhZnQBAW4PAQH3AgwAAAEBAICt4gQAAAAAnANvtA@412";
const GOSSIP_NODES: &str = "#gossip/thousand";
/// Runs with a figure, at speeds that make them last longer than the measurement.
const FIGURES: [(&str, &str); 3] = [
    ("PBFT's phase diagram", "?speed=0.03#pbft/equivocating-primary@0"),
    ("a retry storm", "?speed=0.3#retry/storm@0"),
    ("heartbeats on a time line", "?speed=0.3#failure-detector/slow-or-dead@0"),
];
/// Number of frames before the measured ones.
const WARM_UP_FRAMES: u32 = 30;
const MEASURED_FRAMES: u32 = 400;

/// A write lost under asynchronous replication, among 98 other actions: the run of `core/tests/all/shorten.rs`.
const HUNDRED_ACTIONS: &str = "#v1.DnByaW1hcnktYmFja3VwAgRtb2RlAgdzaGlwLW1zhAcBxQEABwIBFLgXAggCAxSgHwQJAQEBAgAABRTQDwYLCRT6DQoHAgsUu\
    BcMCAIOFOAVDwkBAQECAAAQFNAPEQsUFJAOFQcCFhS4FxcIAhkUhBcaCQEBAQIAABsU0A8cCx0UiCceBwIfFLgXIAgCIRSgHyIJA\
    QEBAgAAIxTQDyQLJhTGHycHAikU_QIqCAIrFKAfLAkBAQECAAAtFNAPLgsxFKIVMgcCNBTWFjUIAjcUng84CQEBAQIAADsUPTwLP\
    RSIJz4HAkAUihRBCAJCFKAfQwkBAQECAABFFNUCRgtIFI4SSQcCShS4F0sIAkwUoB9NCQEBAQIAAE8U8AhQC1MUrgpUBwJWFMEHV\
    wgCWBSgH1kJAQEBAgAAWhTQD1sLXBSIJ10HAl4UuBdfCAJhFNYHYgkBAQECAABjFNAPZAtlFIgnZgcCZxS4F2gIAmkUoB9qCQEBA\
    QIAAGsU0A9sC20UiCduBwJvFLgXcAgCchTNEnMJAQEBAgAAdBTQD3ULdhSIJ3cRAwACAAd9BwJ-FLgXfwgCgQEUoB-CAQkBAQECA\
    ACDARTQD4QBC4UBFIgnhgEHAogBFJYCiQEIAooBFKAfiwEJAQEBAgAAjAEU0A-NAQuOARSIJ48BBwKQARS4F5EBCAKSARSgH5MBC\
    QEBAQIAAJQBFNAPlQELlgEUiCeXAQcCmAEUuBeZAQgCmgEUoB-bAQkBAQECAACcARTQD50BC54BFIgnnwEHAqABFLgXoQEIAqIBF\
    KAfowEJAQEBAgAApAEU0A-lAQunARS1IqgBBwKpARS4F6oBCAKrARSgH6wBCQEBAQIAAK4BFIYPrwELsAEUiCexAQcCswEUhg60A\
    QgCtgEU2Qa3AQkBAQECAAC4ARTQD7kBC7oBFIgnuwEHArwBFLgXvQEIAr8BFNAPwAEJAQEBAgAAwQEU0A_CAQvDARSIJ8QBBwLFA\
    RS4F8YBCALHARSgH8gBCQEBAQIAAMkBFNAPygELzAEUhCfNAQcCzgEUuBfPAQgC0AEUoB_RAQkBAQECAADSARTQD9MBC9QBFIgn1\
    QEHAtYBFLgX1wEIAtgBFKAf2QEJAQEBAgAA2gEU0A_bAQvdARSNIt4BBwLfARS4F-ABCALhARSgH-IBCQEBAQIAAOMBFNAP5AEL5\
    gEU5RLnAQUAygIU5RLLAgYAzAILzQIFYw";

/// Clicks `arguments[0]`, and returns the milliseconds until each selector of `arguments[1]` matches.
const TIMES_AFTER_CLICK: &str = "const [button, selectors] = arguments; return (async () => {
    const times = [], start = performance.now();
    document.querySelector(button).click();
    for (const selector of selectors) {
        while (!document.querySelector(selector)) await new Promise(requestAnimationFrame);
        times.push(Math.round(performance.now() - start));
    }
    return times;
})()";

/// Puts the source `arguments[0]` into the editor, and returns the milliseconds until its run has loaded.
const TIME_OF_EDIT: &str = "const data = new DataTransfer(); data.items.add(new File([arguments[0]], 'a.js')); return (async () => {
    const slug = () => document.querySelector('.layout').dataset.protocol, before = slug(), start = performance.now();
    Object.assign(document.querySelector('#program-file'), { files: data.files }).dispatchEvent(new Event('change', { bubbles: true }));
    while (slug() === before || document.querySelector('.layout progress')) await new Promise(requestAnimationFrame);
    return Math.round(performance.now() - start);
})()";

/// The button that plays and pauses.
const PLAY_BUTTON: &str = ".playback-buttons .primary";

/// Returns the milliseconds between the next `arguments[0]` animation frames.
const FRAME_GAPS: &str = "const count = arguments[0]; return (async () => {
    const gaps = [];
    for (let last = await new Promise(requestAnimationFrame); gaps.length < count;) {
        const now = await new Promise(requestAnimationFrame);
        gaps.push(now - last);
        last = now;
    }
    return gaps;
})()";

fn main() -> Result<()> {
    let folder = PathBuf::from(env::args_os().nth(1).context("usage: bench-site FOLDER")?);
    let server = Server::start_as(&folder, "/", Host { uses_gzip: true, ..Host::default() })?;
    println!("{}", switching(&server)?);
    println!("{}", frame_rate(&server, "15 busy servers", BUSY_SERVERS)?);
    println!("{}", frame_rate(&server, "1,000 gossip nodes", GOSSIP_NODES)?);
    for (name, address) in FIGURES {
        println!("{}", frame_rate(&server, name, address)?);
    }
    println!("{}", likelihood(&server)?);
    println!("{}", shortening(&server)?);
    println!("{}", editing(&server)?);
    Ok(())
}

/// Measures the tests of the first template and of Raft, and the replay of 500 steps of Raft after an edit, with the wait for a pause in typing.
fn editing(server: &Server) -> Result<Value> {
    const RAFT: &str = include_str!("../../../core/program/quickjs/tests/programs/raft.js");
    let page = Page::open(&Visit::wide(), &server.url("#program"))?;
    page.wait_for(".program-status[aria-busy=false]")?;
    let test_ms =
        page.eval_with(TIMES_AFTER_CLICK, &[json!(".program .primary"), json!([".debug-evidence h2"])])?;
    let scenario =
        format!("until there is a leader\n{}run 400 steps", "leader writes 0 1\nrun 9 steps\n".repeat(10));
    let source = RAFT.replace("  on: {", &format!("scenarios: {{ writes: {scenario:?} }}, on: {{"));
    let edits = (0..5).map(|edit| page.eval_with(TIME_OF_EDIT, &[json!(format!("{source}// {edit}"))]));
    let (edit_ms, status) = (edits.collect::<Result<Vec<_>>>()?, page.text(".program-status")?);
    let pass_ms = page.eval_with(TIMES_AFTER_CLICK, &[json!(".program .primary"), json!([".passed"])])?;
    let verdict = page.text(".program-status")?;
    page.close();
    Ok(json!({
        "bench": "editing a program", "test_ms": test_ms[0], "edit_ms": edit_ms, "status": status,
        "raft_test_ms": pass_ms[0], "raft_verdict": verdict,
    }))
}

/// Counts the requests for going from Raft to three other systems.
fn switching(server: &Server) -> Result<Value> {
    let page = Page::open(&Visit::wide(), &server.url("#raft"))?;
    page.wait_for(PLAY_BUTTON)?;
    let requests_before = page.requests()?.len();
    let systems = [("pbft", "PBFT"), ("multi-paxos", "Multi-Paxos"), ("clocks", "Logical clocks")];
    for (slug, title) in systems {
        page.eval_with("location.hash = arguments[0]", &[json!(slug)])?;
        page.wait_until_with("return document.title.includes(arguments[0])", &[json!(title)])?;
    }
    let requests = page.requests()?.len() - requests_before;
    page.close();
    Ok(json!({ "bench": "switching systems", "switches": systems.len(), "requests": requests }))
}

/// Plays a run and measures its animation frames.
fn frame_rate(server: &Server, name: &str, address: &str) -> Result<Value> {
    let page = Page::open(&Visit::wide(), &server.url(address))?;
    page.click(PLAY_BUTTON)?;
    page.eval_with(FRAME_GAPS, &[json!(WARM_UP_FRAMES)])?;
    let script_before_ms = page.script_time_ms()?;
    let gaps_ms: Vec<f64> = serde_json::from_value(page.eval_with(FRAME_GAPS, &[json!(MEASURED_FRAMES)])?)?;
    let script_ms = page.script_time_ms()? - script_before_ms;
    ensure!(
        page.text(PLAY_BUTTON)? == "Pause",
        "{name}: the run was not playing at the end of the measurement"
    );
    let step = page.text(".readout b")?;
    page.close();

    let frames = f64::from(MEASURED_FRAMES);
    let to_tenths = |value: f64| (value * 10.0).round() / 10.0;
    Ok(json!({
        "bench": name,
        "frames_per_second": to_tenths(1000.0 * frames / gaps_ms.iter().sum::<f64>()),
        "gap_ms_p95": to_tenths(percentile(&gaps_ms, 95)),
        "script_ms_per_frame": to_tenths(script_ms / frames),
        "last_step": step,
    }))
}

/// Opens the search panel, and presses the button with this id.
fn open_search(server: &Server, address: &str, id: &str) -> Result<Page> {
    let page = Page::open(&Visit::wide(), &server.url(address))?;
    page.wait_for(PLAY_BUTTON)?;
    page.key("x")?;
    page.click(&format!("#{id}"))?;
    Ok(page)
}

/// Measures the first and the last result of 2,000 continuations, including the start of the workers that is left.
fn likelihood(server: &Server) -> Result<Value> {
    let page = open_search(server, "#raft/figure-8-twin", "search-tab-likelihood")?;
    let results = json!([".likelihood[data-samples]:not([data-samples='0'])", ".likelihood[data-done=true]"]);
    page.wait_for(".likelihood .measure")?;
    let times_ms = page.eval_with(TIMES_AFTER_CLICK, &[json!(".likelihood .measure"), results])?;
    page.close();
    Ok(json!({ "bench": "likelihood, Figure 8", "first_curve_ms": times_ms[0], "done_ms": times_ms[1] }))
}

/// Measures the shortening of a run of 100 actions, including the start of the worker that is left.
fn shortening(server: &Server) -> Result<Value> {
    let page = open_search(server, HUNDRED_ACTIONS, "search-tab-shorten")?;
    page.wait_for(".condition-line .button")?;
    let times_ms =
        page.eval_with(TIMES_AFTER_CLICK, &[json!(".condition-line .button"), json!([".is-found"])])?;
    page.close();
    Ok(json!({ "bench": "shortening 100 actions", "done_ms": times_ms[0] }))
}

/// Returns a percentile of a list that is not empty.
fn percentile(values: &[f64], percent: usize) -> f64 {
    let mut sorted = values.to_vec();
    sorted.sort_by(f64::total_cmp);
    sorted[sorted.len() * percent / 100]
}
