//! Each protocol is a part of the program that comes when it is wanted.

use crate::steps::{axe, choose, ready, step, texts};
use anyhow::Result;
use playground_tests::{Page, Visit};

/// Waits until the title says something.
pub(crate) fn titled(page: &Page, words: &str) -> Result<()> {
    page.wait_until(&format!("return document.querySelector('h1').textContent.includes('{words}')"))
}

/// The protocols that were loaded, in their order.
pub(crate) fn loaded(page: &Page) -> Result<Vec<String>> {
    texts(
        page,
        "const others = ['page_bg', 'workshop', 'side', 'charts', 'crowd', 'desk']; \
         return performance.getEntriesByType('resource').map(e => new URL(e.name).pathname.split('/').pop()) \
         .filter(name => name.endsWith('.wasm')).map(name => name.slice(0, -5)).filter(name => !others.includes(name))",
    )
}

/// Chooses from a list.
pub(crate) fn pick(page: &Page, label: &str, value: &str) -> Result<()> {
    page.eval(&format!(
        "const e = document.querySelector('select[aria-label=\"{label}\"]'); e.value = '{value}'; \
         e.dispatchEvent(new Event('change', {{bubbles: true}}))"
    ))?;
    Ok(())
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_protocol_or_a_scenario_opens_by_its_name() {
    for (fragment, words, part) in [
        ("#pbft", "PBFT", "pbft"),
        ("#multi-paxos", "Multi-Paxos", "multi_paxos"),
        ("#quorum", "uorum", "quorum"),
        ("#clocks", "Logical clocks", "clocks"),
        ("#lock", "ock", "lock"),
        ("#retry", "etr", "retry"),
    ] {
        Visit::wide().still().run(&fragment[1..], fragment, |page| {
            ready(page)?;
            titled(page, words)?;
            assert_eq!(loaded(page)?, [part], "no other is needed");
            page.screenshot(&fragment[1..])?;
            axe(page)
        });
    }
    Visit::wide().still().run("by-name", "#raft/figure-8", |page| {
        ready(page)?;
        titled(page, "Figure 8")?;
        assert_eq!(loaded(page)?, ["raft"]);
        page.eval("location.hash = 'raft/no-such-story'")?;
        page.wait_for(".notice")?;
        assert!(page.text(".notice")?.contains("there is no scenario “no-such-story”"));
        Ok(())
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn another_protocol_comes_alone_and_only_once() {
    Visit::wide().still().dark().run("another-protocol", "", |page| {
        ready(page)?;
        choose(page)?;
        pick(page, "Protocol", "multi-paxos")?;
        titled(page, "Multi-Paxos")?;
        ready(page)?;
        let before = step(page)?;
        page.key("ArrowRight")?;
        page.wait_until(&format!(
            "return document.querySelector('.readout b').textContent === '{}'",
            before + 1
        ))?;
        // Back to the first protocol: it is still here, so nothing is loaded.
        pick(page, "Protocol", "raft")?;
        titled(page, "Raft")?;
        assert_eq!(loaded(page)?, ["raft", "multi_paxos"]);
        // A press in the desk is heard there only.
        page.key("x")?;
        page.click(".explore .start")?;
        page.wait_for(".explore :is(.under-way, .outcome)")?;
        assert_eq!(page.count("dialog")?, 0);
        Ok(())
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn without_a_network_the_first_protocol_stays() {
    Visit::wide().still().run("no-network", "", |page| {
        ready(page)?;
        choose(page)?;
        page.eval("window.fetch = () => Promise.reject(new TypeError('offline'))")?;
        pick(page, "Protocol", "pbft")?;
        page.wait_for(".notice")?;
        page.wait_until("return document.body.textContent.includes('That protocol could not be loaded')")?;
        titled(page, "Raft")?;
        page.key("ArrowRight")?;
        Ok(())
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn the_same_script_is_compared_on_several_protocols() {
    Visit::wide().still().run("compare", "?panel=measures", |page| {
        ready(page)?;
        page.wait_for(".compare .primary")?;
        page.click(".compare .primary")?;
        page.wait_until("return document.querySelectorAll('.compared thead th').length === 4")?;
        page.wait_until("return document.querySelector('.compare').textContent.includes('Done.')")?;
        let heads = texts(page, "return [...document.querySelectorAll('.compared thead th')].map(e => e.textContent)")?;
        assert_eq!(heads, ["Raft", "Multi-Paxos", "Paxos for each command", "PBFT"]);
        let answered = "return [...document.querySelectorAll('.compared tbody tr')][1].textContent";
        assert_eq!(page.eval(answered)?, "Answered20/2020/2020/2020/20");
        let fits = "const t = document.querySelector('.compared'); return t.scrollWidth <= t.parentElement.clientWidth";
        assert_eq!(page.eval(fits)?, true, "all four stand in the panel");
        page.screenshot("compare")?;
        axe(page)?;
        page.click(".compared thead th:last-child button")?;
        titled(page, "PBFT")
    });
}
