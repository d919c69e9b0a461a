//! The server sends the start of a file, and then nothing. `tests/download/` tests how long the page waits.

use super::tasks::*;
use super::{OFFERS_RETRY, VISIT, open, path_of, retry_in};
use crate::element::IDLE_PAGE;
use crate::offline::wait_until_stored;
use crate::steps::ready;
use anyhow::{Context, Result, ensure};
use playground_tests::{DOWNLOAD_CLOCK, Page, site_folder};
use std::fs;
use std::thread::sleep;
use std::time::Duration;

const BASE: &str = "page/base_bg.wasm";
/// How often, and how many times, a test looks for a request in the server's log.
const POLLS: (Duration, usize) = (Duration::from_millis(20), 4_500);

/// Gives a script of the site the manual clock for downloads.
fn add_clock(page: &Page, path: &str) -> Result<()> {
    let script = DOWNLOAD_CLOCK.to_owned() + &fs::read_to_string(site_folder()?.join(&path[1..]))?;
    let head = "HTTP/1.1 200 OK\r\ncontent-type: text/javascript\r\ncache-control: no-store";
    page.server().answer_with(path, &format!("{head}\r\ncontent-length: {}\r\n\r\n{script}", script.len()));
    Ok(())
}

fn requests_for(page: &Page, path: &str) -> usize {
    page.server().requests().iter().filter(|target| target.starts_with(path)).count()
}

/// Stalls the file at `path` while `start` begins a task. Checks that *Try again* appears, makes a new request and gets the result.
fn stall(
    page: &mut Page,
    path: &str,
    task: &Task,
    start: impl FnOnce(&mut Page) -> Result<()>,
) -> Result<()> {
    let earlier = requests_for(page, path);
    page.server().stall(path);
    start(page)?;
    let is_requested = (0..POLLS.1).any(|_| {
        sleep(POLLS.0);
        requests_for(page, path) > earlier
    });
    ensure!(is_requested, "the task does not load this file");
    page.let_downloads_wait(OFFERS_RETRY, &[task.panel.into()])?;
    let stalled = requests_for(page, path);
    page.server().restore(path);
    retry_in(page, task.panel)?;
    task.wait_for_result(page)?;
    ensure!(requests_for(page, path) > stalled, "the result has come without the file");
    Ok(())
}

/// Opens each address with its file stalled. The harness's own input would wait for a part, so a script presses the key.
fn stall_each(name: &str, downloads: &[(&'static str, &str, Option<&str>, Task)]) {
    VISIT.run(name, IDLE_PAGE, |page| {
        page.before_each_load(DOWNLOAD_CLOCK)?;
        for (file, address, key, task) in downloads {
            let start = |page: &mut Page| {
                open(page, address)?;
                let Some(key) = key else { return Ok(()) };
                ready(page)?;
                let press = "document.body.dispatchEvent(new KeyboardEvent('keydown', {key: arguments[0], bubbles: true}))";
                page.eval_with(press, &[(*key).into()]).map(drop)
            };
            stall(page, &path_of(file)?, task, start).context(*file)?;
        }
        // The loader logs why the base has failed.
        let has_base = downloads.iter().any(|(file, ..)| *file == BASE);
        if has_base { page.expect_errors(&["stopped answering", "compilation aborted"]) } else { Ok(()) }
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_stalled_base_or_part_is_tried_again() {
    stall_each(
        "stalled-parts",
        &[
            (BASE, "#pbft", None, OPEN_PBFT_LINK),
            ("page/pbft.wasm", "#pbft", None, OPEN_PBFT_LINK),
            ("page/catalogue.wasm", "#systems", None, OPEN_CATALOGUE),
        ],
    );
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_stalled_lesson_script_interpreter_or_worker_is_tried_again() {
    stall_each(
        "stalled-files",
        &[
            ("course/quorums.md", "?lesson=course/quorums.md", None, OPEN_LESSON),
            ("programs/quickjs.wasm", "#chain", None, OPEN_PROGRAM_LINK),
            ("search/search.js", "#raft", Some("/"), SEARCH_SITE),
            ("page/measure-jobs.wasm", "#raft@174", Some("m"), MEASURES),
        ],
    );
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_download_that_stalls_behind_the_service_worker_is_tried_again() {
    VISIT.with_service_worker().run("stalled-service-worker", IDLE_PAGE, |page| {
        page.before_each_load(DOWNLOAD_CLOCK)?;
        add_clock(page, "/service-worker.js")?;
        open(page, "#raft")?;
        wait_until_stored(page)?;
        page.server().mount("/own/", &site_folder()?.join("course"));
        stall(page, "/own/quorums.md", &OPEN_LESSON, |page| open(page, "?lesson=own/quorums.md"))
    });
}
