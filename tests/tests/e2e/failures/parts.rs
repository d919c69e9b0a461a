//! A part of the page arrives late, damaged or not at all.

use super::{VISIT, path_of, retry_in, wait_for_retry};
use crate::steps::{at_step, click_text, from_header, ready, says, titled, until_gone};
use anyhow::Result;
use playground_tests::Page;

/// Runs `script`, and waits until `container` shows that a part is loading. The harness's own waits would outlast that.
fn start_download(page: &Page, script: &str, container: &str) -> Result<()> {
    let wait = "while (!document.querySelector(selector)?.checkVisibility({opacityProperty: true})) await new Promise(requestAnimationFrame)";
    page.eval(&format!("{script}; return (async selector => {{ {wait} }})('{container} .downloading')"))
        .map(drop)
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_late_tool_gets_the_focus_and_a_late_system_does_not_replace_a_later_choice() {
    VISIT.run("slow-parts", "#raft@20", |page| {
        ready(page)?;
        let delay = page.server().delay(&path_of("page/search.wasm")?);
        let press = "self.node = document.querySelector('.stage-box'); \
                     document.body.dispatchEvent(new KeyboardEvent('keydown', {key: 'x', bubbles: true}))";
        start_download(page, press, ".side")?;
        drop(delay);
        page.wait_until("return document.activeElement.matches('.explore input')")?;
        assert_eq!(page.eval("return node.isConnected")?, true, "the page has been mounted anew");

        let delay = page.server().delay(&path_of("page/pbft.wasm")?);
        start_download(page, "location.hash = 'pbft'", ".notices")?;
        page.eval("location.hash = 'paxos'")?;
        titled(page, "Paxos")?;
        drop(delay);
        page.wait_until(
            "return performance.getEntriesByType('resource').some(own => own.name.endsWith('pbft.wasm'))",
        )?;
        page.key("Escape")?;
        titled(page, "Paxos")?;

        page.back()?;
        titled(page, "PBFT")?;
        page.back()?;
        titled(page, "Raft")?;
        at_step(page, 20)?;

        let _delay = page.server().delay(&path_of("page/lock.wasm")?);
        start_download(page, "location.hash = 'lock'", ".notices")?;
        page.eval(
            "const { x, y } = document.querySelector('.download-sign button').getBoundingClientRect();
             document.elementFromPoint(x + 10, y + 10).click()",
        )?;
        page.wait_until("return location.hash.endsWith('@20') && !document.querySelector('.download-sign')")?;

        let _delay = page.server().delay(&path_of("page/slides.wasm")?);
        start_download(page, "document.querySelector('.present-button').click()", ".notices")?;
        page.eval(
            "[...document.querySelectorAll('.top .quiet')].find(own => own.textContent === 'Course').click()",
        )?;
        // This wait ends only if the page has stopped waiting for the slides.
        page.wait_for(".course")
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn an_address_that_is_typed_while_the_first_system_loads_is_the_one_that_opens() {
    VISIT.run("changed-address", "?load=click#pbft", |page| {
        let delay = page.server().delay(&path_of("page/pbft.wasm")?);
        // The page asks for its first part only after it has read the address.
        page.eval(
            "const { fetchFile } = playgroundLoader;
             const asked = new Promise(resolve => playgroundLoader.fetchFile = name => (resolve(), fetchFile(name)));
             document.querySelector('#run').click();
             return asked.then(() => { location.hash = 'paxos' })",
        )?;
        drop(delay);
        titled(page, "Paxos")?;
        page.wait_for("[data-protocol=paxos]")
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn after_a_failed_download_the_open_run_keeps_its_address_and_there_is_a_way_back() {
    VISIT.run("failed-parts", "#raft@20", |page| {
        ready(page)?;
        let step_and_reload = |page: &mut Page, step| {
            says(page, ".notice", "Paxos could not be loaded")?;
            page.click(".playback-buttons .step")?;
            page.wait_until(&format!("return location.hash.endsWith('@{step}')"))?;
            page.reload()?;
            at_step(page, step)
        };
        page.server().refuse(&path_of("page/paxos.wasm")?, 0);
        from_header(page, "Systems")?;
        page.click(".cards li:nth-child(2) .card")?;
        step_and_reload(page, 21)?;
        page.eval("location.hash = 'paxos'")?;
        step_and_reload(page, 22)?;

        page.server().refuse(&path_of("page/recording.wasm")?, 0);
        page.eval("location.hash = 'recording'")?;
        wait_for_retry(page, ".placeholder")?;
        click_text(page, ".placeholder button", "Close")?;
        at_step(page, 22)?;

        let history = path_of("page/history.wasm")?;
        let cut_off = "HTTP/1.1 200 OK\r\ncache-control: max-age=600\r\ncontent-length: 4\r\n\r\n\0asm";
        page.server().answer_with(&history, cut_off);
        page.key("h")?;
        click_text(page, ".placeholder button", "Close")?;
        until_gone(page, ".placeholder")?;
        page.key("h")?;
        wait_for_retry(page, ".side")?;
        page.server().restore(&history);
        retry_in(page, ".side")?;
        page.wait_for(".history")?;
        page.expect_errors(&["503"])
    });
}
