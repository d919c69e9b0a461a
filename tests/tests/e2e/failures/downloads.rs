//! The server answers 503 for each file that loads on demand.

use super::tasks::*;
use super::{VISIT, folders, open, path_of, retry_in, wait_for_retry};
use crate::element::{IDLE_PAGE, event, host_folder, open_host};
use crate::steps::says;
use anyhow::{Context, Result, ensure};
use playground_tests::{Page, site_folder};
use std::collections::BTreeSet;
use std::fs;

/// A test case: a file that loads on demand, the page address to open, and the user action that triggers the download.
type Download = (&'static str, &'static str, Task);

/// Required files: if one fails to download, the page must offer *Try again*.
const NEEDED: &[Download] = &[
    ("course/quorums.md", "?lesson=course/quorums.md", OPEN_LESSON),
    ("modules/example.wasm", "#recording", CHOOSE_EXAMPLE_MODULE),
    ("page/catalogue.wasm", "#systems", OPEN_CATALOGUE),
    ("page/editor.wasm", ECHO_LAB, OPEN_EDITOR.failing_in(".lesson-loading")),
    ("page/lessons.wasm", "?lesson=course/quorums.md", OPEN_LESSON),
    ("page/measure-jobs.wasm", "#raft@174", MEASURES),
    ("page/measures.wasm", "#raft@174", MEASURES.failing_in(".side")),
    ("page/multi-paxos.wasm", "?lesson=course/raft-and-paxos.md#raft", OPEN_LESSON),
    ("page/quorum.wasm", "#raft", COMPARE_WITH_QUORUMS),
    ("page/pbft.wasm", "#pbft", OPEN_PBFT_LINK),
    ("page/programs.wasm", "#raft", SWITCH_TO_PROGRAM),
    ("page/raft-checker.wasm", "#raft", QUESTIONS),
    ("page/server.wasm", "#raft", QUESTIONS),
    ("page/slides.wasm", "#raft", PRESENT),
    ("programs/editor.js", "#program", OPEN_EDITOR),
    ("programs/interpreter.js", "#program", PLAY_PROGRAM),
    ("programs/quickjs.wasm", "#chain", OPEN_PROGRAM_LINK),
    ("programs/quickjs.wasm", "?lesson=course/challenge-chain.md", OPEN_LESSON),
    ("programs/systems.js", "#raft", SWITCH_TO_PROGRAM),
    ("search/search.js", "#raft", SEARCH_SITE),
    ("search/texts.json", "#raft", SEARCH_SITE),
    ("standalone/inline.js", "#raft", SAVE_AS_HTML),
    ("standalone/save.js", "#raft", SAVE_AS_HTML),
    ("standalone/start.js", "#raft", SAVE_AS_HTML),
];

/// Optional files: if one fails to download, the action that requested it must still succeed.
const DISPENSABLE: &[Download] = &[
    ("catalogue/thumbnails.svg", "#systems", OPEN_CATALOGUE),
    ("prechecked/quorums.bin", "?lesson=course/quorums.md", OPEN_LESSON),
    ("worker/start-worker.js", "#raft@174", MEASURES),
];

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn every_file_that_loads_on_demand_is_refused_by_some_test() -> Result<()> {
    // Skip these folders: one lesson is tested in place of all lessons, and one part for each way of loading parts.
    // `element`, `first-screens` and `vote` have their own tests, and the page loads nothing from `hosts`, `manual` or `share`.
    let is_listed = |folder: &str| {
        !["course", "prechecked", "page", "element", "first", "vote", "hosts", "manual", "share"]
            .contains(&folder)
    };
    let mut files = BTreeSet::new();
    for (folder, hashed) in folders()?.into_iter().filter(|(folder, _)| is_listed(folder)) {
        for entry in fs::read_dir(site_folder()?.join(hashed))? {
            files.insert(format!("{folder}/{}", entry?.file_name().display()));
        }
    }
    NEEDED.iter().chain(DISPENSABLE).for_each(|(file, ..)| _ = files.remove(*file));
    assert_eq!(files, BTreeSet::new());
    Ok(())
}

/// For each of `downloads`, makes the server answer 503 for the file, starts the `Task` that loads it, and calls `go_on` with its URL path.
fn refuse_each(name: &str, downloads: &[Download], go_on: fn(&Page, &Task, &str) -> Result<()>) {
    VISIT.run(name, IDLE_PAGE, |page| {
        // Some tasks save a file.
        page.before_each_load("HTMLAnchorElement.prototype.click = () => {}")?;
        for (file, address, task) in downloads {
            let path = path_of(file)?;
            page.server().refuse(&path, 0);
            open(page, address)?;
            (task.start)(page).and_then(|()| go_on(page, task, &path)).context(*file)?;
        }
        page.expect_errors(&["503", "Failed to fetch"])
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_task_that_needs_the_file_is_tried_again() {
    refuse_each("refused-needed", NEEDED, |page, task, path| {
        wait_for_retry(page, task.panel)?;
        page.server().restore(path);
        retry_in(page, task.panel)?;
        task.wait_for_result(page)
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_task_that_can_do_without_the_file_gets_its_result() {
    refuse_each("refused-dispensable", DISPENSABLE, |page, task, _| {
        task.wait_for_result(page)?;
        ensure!(page.server().refused_count() > 0, "the task does not load this file");
        Ok(())
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_lab_gets_no_mark_without_an_interpreter_and_passes_if_only_its_helper_has_none() {
    VISIT.run("refused-interpreter", IDLE_PAGE, |page| {
        page.before_each_load(include_str!("end-workers.js"))?;
        open(page, ECHO_LAB)?;
        enter_solution(page)?;
        let path = path_of("programs/interpreter.js")?;
        page.server().refuse(&path, 0);
        (TEST_LAB.start)(page)?;
        says(page, TEST_LAB.panel, "the JavaScript interpreter could not be loaded")?;
        assert_eq!(stored_marks(page)?, "[]");

        // This makes the first worker wait until the helper has tried to load.
        page.eval("faults.helper = true")?;
        page.server().refuse(&path, 1);
        retry_in(page, TEST_LAB.panel)?;
        TEST_LAB.wait_for_result(page)?;
        assert!(page.server().refused_count() > 0);
        Ok(())
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_login_page_that_is_cached_as_the_interpreter_is_replaced() {
    const HEAD: &str = "HTTP/1.1 200 OK\r\ncontent-type: text/html\r\ncache-control: max-age=600";
    VISIT.run("cached-login-page", IDLE_PAGE, |page| {
        let path = path_of("programs/quickjs.wasm")?;
        for (address, task) in [("#chain", OPEN_PROGRAM_LINK), ("#program", PLAY_PROGRAM)] {
            page.server().answer_with(&path, &format!("{HEAD}\r\ncontent-length: 6\r\n\r\nLog in"));
            open(page, address)?;
            wait_for_retry(page, task.panel)?;
            page.server().restore(&path);
            retry_in(page, task.panel)?;
            task.wait_for_result(page)?;
        }
        Ok(())
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn an_element_is_tried_again_and_does_without_shared_downloads() {
    VISIT.run("refused-element", IDLE_PAGE, |page| {
        let retry = "const button = a.shadowRoot?.querySelector('button'); button?.click(); return button?.textContent === 'Try again'";
        page.server().refuse("/element/source.js", 0);
        open_host(page, &host_folder("refused")?, "<quorum-playground id=a>protocol paxos\nrun 1 s</quorum-playground>")?;
        event(page, "a", "error")?;
        page.server().refuse(&path_of("page/text-jobs.wasm")?, 0);
        page.wait_until(retry)?;
        page.wait_until("return a.shadowRoot.textContent.includes('simulator could not be loaded')")?;
        page.server().refuse("/element/fetch-once.js", 0);
        page.wait_until(retry)?;
        event(page, "a", "ready")?;
        assert!(page.server().refused_count() > 0);

        page.server().refuse(&path_of("page/pbft.wasm")?, 0);
        open_host(page, &host_folder("refused")?, "<quorum-playground id=a scenario=pbft></quorum-playground>")?;
        event(page, "a", "error")?;
        assert_eq!(page.eval("return a.shadowRoot.querySelector('iframe').inert")?, false, "Try again is covered");
        page.expect_errors(&["503"])
    });
}
