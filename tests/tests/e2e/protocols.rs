//! Opening protocols by name, and switching between them.

use crate::steps::{at_step, axe, open_check, open_run, ready, says, set_value, step, titled, until_gone};
use anyhow::{Context, Result};
use playground_tests::{Page, Visit};

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn systems_and_scenarios_open_by_name_and_can_be_stepped_and_checked() {
    Visit::wide().still().run("by-name", "#raft/figure-8", |page| {
        ready(page)?;
        titled(page, "Figure 8")?;
        page.eval("location.hash = 'raft/no-such-story'")?;
        says(page, ".notice", "there is no scenario “no-such-story”")?;
        // Wait until the page has gone back from the invalid address, or going back would undo the next navigation.
        page.wait_until("return location.hash.startsWith('#v1.')")?;
        open_and_step_other_systems(page)?;
        open_run(page, "paxos@0")?;
        open_check(page)?;
        count_orbits_and_states(page)?;
        check_raft_without_symmetry(page)
    });
}

fn open_and_step_other_systems(page: &Page) -> Result<()> {
    for (slug, title) in [
        ("pbft", "PBFT"),
        ("multi-paxos", "Multi-Paxos"),
        ("quorum", "Quorum"),
        ("clocks", "Logical clocks"),
        ("lock", "ock"),
        ("retry", "etr"),
    ] {
        open_run(page, slug)?;
        ready(page)?;
        titled(page, title)?;
        axe(page).context(slug)?;
        let before = step(page)?;
        page.key("ArrowRight")?;
        at_step(page, before + 1)?;
    }
    Ok(())
}

fn count_orbits_and_states(page: &Page) -> Result<()> {
    page.wait_for(".explore .start")?;
    // The symmetry row appears with the worker's first reply, and moves the start button.
    page.wait_for("#bound-symmetry")?;
    // Set one bound at a time, because each change starts from the bounds that are shown.
    for (bound, value) in [("commands", 0), ("timeouts", 1), ("crashes", 0)] {
        set_value(page, &format!("#bound-{bound}"), &value.to_string())?;
    }
    let counted = |page: &Page, what: &str| -> Result<u64> {
        page.click(".explore .start")?;
        page.wait_until(&format!(
            "return document.querySelector('.outcome.complete .search-work')?.textContent.match('^Reached [0-9,]* {what}')"
        ))?;
        let said = page.text(".search-work")?;
        let number = said.split(' ').nth(1);
        let number = number.with_context(|| format!("no number in “{said}”"))?;
        Ok(number.replace(',', "").parse()?)
    };
    let orbits = counted(page, "orbits")?;
    page.click("#bound-symmetry input")?;
    page.wait_until("return !document.querySelector('#bound-symmetry input').checked")?;
    let states = counted(page, "states")?;
    assert!(orbits < states, "{orbits} orbits, {states} states");
    Ok(())
}

fn check_raft_without_symmetry(page: &Page) -> Result<()> {
    open_run(page, "raft")?;
    titled(page, "Raft")?;
    page.wait_for(".explore .start")?;
    until_gone(page, "#bound-symmetry")?;
    until_gone(page, ".explore .outcome > *")?;
    page.click(".explore .start")?;
    page.wait_for(".explore :is(.under-way, .outcome > *)")?;
    assert_eq!(page.count("dialog")?, 0);
    Ok(())
}
