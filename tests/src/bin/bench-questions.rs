//! Measures how long the page takes to answer each listed question, in headless Chromium.
//!
//! `cargo run -p playground-tests --bin bench-questions -- FOLDER [SLUG…]` prints one JSON object for each question. Without slugs,
//! it takes every system of the catalogue.

use anyhow::{Context, Result};
use playground_tests::{Host, Page, Server, Visit};
use serde_json::json;
use std::env;
use std::path::{Path, PathBuf};

/// A script that clicks the question at index `arguments[0]`, and returns its id, its answer and the time to answer in milliseconds.
const ASK: &str = "const row = document.querySelectorAll('[data-question]')[arguments[0]]; return (async () => {
    const id = row.dataset.question, start = performance.now(), answer = () => document.querySelector('.find-verdict h3, .find-refused');
    row.click();
    while (!answer()) await new Promise(requestAnimationFrame);
    return { id, done_ms: Math.round(performance.now() - start), answer: answer().lastChild.textContent };
})()";

fn main() -> Result<()> {
    let folder = PathBuf::from(env::args_os().nth(1).context("usage: bench-questions FOLDER [SLUG…]")?);
    let server = Server::start_as(&folder, "/", Host::default())?;
    let given: Vec<String> = env::args().skip(2).collect();
    for slug in if given.is_empty() { all_slugs(&folder)? } else { given } {
        let page = Page::open(&Visit::wide().still(), &server.url(&format!("#{slug}@0")))?;
        page.wait_for(&format!(".layout[data-protocol={slug}] .playback-buttons"))?;
        page.key("x")?;
        page.wait_for("[data-question]")?;
        for index in 0..page.count("[data-question]")? {
            let mut result = page.eval_with(ASK, &[json!(index)])?;
            result["system"] = json!(slug);
            println!("{result}");
            page.click(".questions-back")?;
            page.wait_for("[data-question]")?;
        }
        page.close();
    }
    Ok(())
}

/// Returns the slugs of the systems that have a thumbnail in a site's catalogue.
fn all_slugs(site: &Path) -> Result<Vec<String>> {
    let thumbnails = std::fs::read_to_string(site.join("catalogue/thumbnails.svg"))?;
    let symbols = thumbnails.split("<symbol id=\"thumbnail-").skip(1);
    Ok(symbols.filter_map(|symbol| symbol.split('"').next()).map(String::from).collect())
}
