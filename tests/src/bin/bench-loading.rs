//! Measures how long a first visit waits for a picture and for a usable page, on a desktop and on a slow phone.
//!
//! `cargo run -p playground-tests --bin bench-loading -- FOLDER…` prints one JSON object for each result. With the sites of
//! several commits, it loads them in turn, so that their times can be compared.

use std::env;
use std::path::Path;

use anyhow::{Result, ensure};
use playground_tests::{Host, Page, Server, Visit};
use serde_json::json;

/// A device and its network.
struct Profile {
    name: &'static str,
    visit: Visit,
    bits_per_second: u32,
    latency_ms: u32,
    processor_slowdown: u32,
}

/// The phone has the limits of Lighthouse's profile for phones.
const PROFILES: [Profile; 2] = [
    Profile {
        name: "desktop",
        visit: Visit::wide().new(),
        bits_per_second: 10_000_000,
        latency_ms: 40,
        processor_slowdown: 1,
    },
    Profile {
        name: "phone",
        visit: Visit::phone().new(),
        bits_per_second: 1_600_000,
        latency_ms: 150,
        processor_slowdown: 4,
    },
];
/// The home page, the largest system in Rust, its lesson, and a system in JavaScript.
const ADDRESSES: [&str; 4] = ["", "#pbft", "?lesson=course/byzantine.md", "#spanner"];
/// Number of loads of which the median counts.
const LOADS: usize = 3;

/// Sets `pictureMs` and `usableMs` to the times of the first frames that have any picture, and the live picture.
const RECORD_TIMES: &str = "new MutationObserver((_, observer) => {
    const isUsable = document.querySelector('.stage-svg .node, .stage-box .drawing > *');
    if (isUsable || document.querySelector('.first-picture, .front-picture')) requestAnimationFrame(() => { self.pictureMs ??= performance.now(); });
    if (!isUsable) return;
    observer.disconnect();
    requestAnimationFrame(() => { self.usableMs = performance.now(); });
}).observe(document, { childList: true, subtree: true })";

fn main() -> Result<()> {
    let folders = Vec::from_iter(env::args().skip(1));
    ensure!(!folders.is_empty(), "usage: bench-loading FOLDER…");
    let serve =
        |folder| Server::start_as(Path::new(folder), "/", Host { uses_gzip: true, ..Host::default() });
    let servers = folders.iter().map(serve).collect::<Result<Vec<_>>>()?;
    for address in ADDRESSES {
        for (folder, server) in folders.iter().zip(&servers) {
            let url = server.url(address);
            // The server compresses each file at its first request.
            load_times(&PROFILES[0], &url)?;
            for profile in &PROFILES {
                let mut loads = (0..LOADS).map(|_| load_times(profile, &url)).collect::<Result<Vec<_>>>()?;
                loads.sort_unstable_by_key(|&(_, usable_ms)| usable_ms);
                let (picture_ms, usable_ms) = loads[LOADS / 2];
                let bench = format!("loading /{address} on a {}", profile.name);
                println!(
                    "{}",
                    json!({ "bench": bench, "site": folder, "picture_ms": picture_ms, "usable_ms": usable_ms })
                );
            }
        }
    }
    Ok(())
}

/// Opens `url` with an empty cache. Returns the milliseconds until the first picture, and until the page is usable.
fn load_times(profile: &Profile, url: &str) -> Result<(u64, u64)> {
    let mut page = Page::open(&profile.visit, "about:blank")?;
    page.throttle_network(profile.bits_per_second, profile.latency_ms)?;
    page.throttle_processor(profile.processor_slowdown)?;
    page.before_each_load(RECORD_TIMES)?;
    page.goto(url)?;
    page.wait_until("return self.usableMs")?;
    let times = page.eval("return [pictureMs, usableMs].map(Math.round)")?;
    page.close();
    Ok(serde_json::from_value(times)?)
}
