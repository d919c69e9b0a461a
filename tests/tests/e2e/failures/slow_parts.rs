//! A part of the page arrives late.

use super::{VISIT, path_of};
use crate::steps::{at_step, ready, titled};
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
        at_step(page, 20)
    });
}
