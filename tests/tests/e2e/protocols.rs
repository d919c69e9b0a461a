//! Opening protocols by name, and switching between them.

use crate::steps::{axe, open_check, ready, step, texts};
use anyhow::Result;
use playground_tests::{Page, Visit};

/// Waits until the title says something.
pub(crate) fn titled(page: &Page, words: &str) -> Result<()> {
    page.wait_until(&format!("return document.querySelector('h1').textContent.includes('{words}')"))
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
    for (fragment, words) in [
        ("#pbft", "PBFT"),
        ("#multi-paxos", "Multi-Paxos"),
        ("#quorum", "uorum"),
        ("#clocks", "Logical clocks"),
        ("#lock", "ock"),
        ("#retry", "etr"),
    ] {
        Visit::wide().still().run(&fragment[1..], fragment, |page| {
            ready(page)?;
            titled(page, words)?;
            page.screenshot(&fragment[1..])?;
            axe(page)
        });
    }
    Visit::wide().still().run("by-name", "#raft/figure-8", |page| {
        ready(page)?;
        titled(page, "Figure 8")?;
        page.eval("location.hash = 'raft/no-such-story'")?;
        page.wait_for(".notice")?;
        assert!(page.text(".notice")?.contains("there is no scenario “no-such-story”"));
        Ok(())
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn stepping_and_searching_work_after_a_change_of_protocol() {
    Visit::wide().still().dark().run("another-protocol", "", |page| {
        ready(page)?;
        page.eval("location.hash = 'multi-paxos'")?;
        titled(page, "Multi-Paxos")?;
        ready(page)?;
        let before = step(page)?;
        page.key("ArrowRight")?;
        page.wait_until(&format!(
            "return document.querySelector('.readout b').textContent === '{}'",
            before + 1
        ))?;
        page.eval("location.hash = 'raft'")?;
        titled(page, "Raft")?;
        open_check(page)?;
        page.click(".explore .start")?;
        page.wait_for(".explore :is(.under-way, .outcome)")?;
        assert_eq!(page.count("dialog")?, 0);
        Ok(())
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn the_same_script_is_compared_on_several_protocols() {
    Visit::wide().still().run("compare", "?panel=measures", |page| {
        ready(page)?;
        // The run's own measures arrive from the worker, and push the button down.
        page.wait_for(".measured")?;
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
