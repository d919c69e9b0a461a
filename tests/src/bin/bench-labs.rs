//! Measures how long the page takes to test the reference solution of each built-in lab, in headless Chromium.
//!
//! `cargo run -p playground-tests --bin bench-labs -- FOLDER` prints one JSON object for each lab.

use anyhow::{Context, Result, ensure};
use playground_tests::{Host, Page, Server, Visit};
use serde_json::json;
use std::path::PathBuf;
use std::time::Instant;
use std::{env, fs};

const SOLUTIONS: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/labs");

/// A script that loads the source code in `arguments[0]` into the program editor.
const OPEN_SOURCE: &str = "const data = new DataTransfer(); data.items.add(new File([arguments[0]], 'a.js'));
    Object.assign(document.querySelector('#program-file'), { files: data.files }).dispatchEvent(new Event('change', { bubbles: true }))";

fn main() -> Result<()> {
    let folder = PathBuf::from(env::args_os().nth(1).context("usage: bench-labs FOLDER")?);
    let server = Server::start_as(&folder, "/", Host::default())?;
    let mut labs = fs::read_dir(SOLUTIONS)?.map(|entry| Ok(entry?.path())).collect::<Result<Vec<_>>>()?;
    labs.sort();
    for lab in labs {
        let name = lab.file_name().context("a lab has no name")?.display();
        let page = Page::open(&Visit::wide().still(), &server.url(&format!("?lesson=course/lab-{name}.md")))?;
        page.wait_for("[data-lab][data-program]")?;
        let starter = page.eval("return document.querySelector('.layout').dataset.protocol")?;
        page.eval_with(OPEN_SOURCE, &[json!(fs::read_to_string(lab.join("solution.js"))?)])?;
        page.wait_until_with(
            "return document.querySelector('.layout').dataset.protocol !== arguments[0]",
            &[starter],
        )?;
        let start = Instant::now();
        page.click(".program .primary")?;
        page.wait_for(".lab-score progress")?;
        page.wait_until("return !document.querySelector('.lab-score progress')")?;
        let (done_ms, score) = (start.elapsed().as_millis(), page.text(".lab-score p")?);
        ensure!(page.count(".lab-sign:not([title=passed])")? == 0, "lab {name}: {score}");
        page.close();
        println!("{}", json!({ "bench": format!("testing lab {name}"), "done_ms": done_ms, "score": score }));
    }
    Ok(())
}
