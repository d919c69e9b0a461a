//! Setup: the network, the scenario, faulty variants, parameters and the seed.

use crate::steps::{
    any_says, at_step, choose, click_text, enter, from_menu, open_panel, open_run, ready, says, set_value,
    text_of_all, titled, until_gone,
};
use anyhow::Result;
use playground_tests::{Page, Visit};

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_run_is_set_up_in_a_panel_that_stays_open() {
    Visit::wide().still().run("choosing", "#raft@174", |page| {
        ready(page)?;
        assert_eq!(page.count(".choice-body")?, 0);
        choose(page)?;
        page.reload()?;
        page.wait_for(".choice-body")?;
        at_step(page, 174)?;
        set_the_loss_and_step_back(page)?;
        choose_a_scenario_and_a_faulty_variant(page)?;
        set_the_number_of_servers(page)?;
        set_the_seed(page)?;
        set_a_negative_lease(page)?;
        open_panel(page, "Run")?;
        until_gone(page, ".choice-body")
    });
}

fn set_the_loss_and_step_back(page: &Page) -> Result<()> {
    let loss = "return document.querySelector('#network-loss').value";
    enter(page, "#network-loss", "30")?;
    at_step(page, 175)?;
    page.eval("document.activeElement.blur()")?;
    assert_eq!(page.eval(loss)?, "30");
    page.key("ArrowLeft")?;
    page.wait_until(&format!("{loss} === '0'"))
}

fn choose_a_scenario_and_a_faulty_variant(page: &Page) -> Result<()> {
    from_menu(page, "scenarios", "Leader crash")?;
    titled(page, "Leader crash")?;
    page.click(".top-title button")?;
    assert_eq!(page.text("[aria-pressed=true].item")?, "Leader crash");
    let groups = text_of_all(page, ".scenarios h2")?;
    assert_eq!(groups, ["Start here", "Faults", "Membership", "Faulty variants", "Side by side"]);
    page.key("Escape")?;
    click_text(page, ".twins li:nth-child(3) .quiet", "See it break")?;
    titled(page, "Faulty variant: forget")
}

fn set_the_number_of_servers(page: &Page) -> Result<()> {
    enter(page, ".params input[type=number]", "300")?;
    page.wait_until("return /Allowed: .* Using /.test(document.querySelector('.params .said').textContent)")?;
    enter(page, ".params input[type=number]", "7")?;
    page.wait_until("return document.querySelectorAll('.node[data-lit]').length >= 7")?;
    page.wait_until("return document.querySelector('.params .said').textContent === ''")?;
    page.wait_until("return document.querySelector('h1').textContent === 'Raft'")
}

fn set_the_seed(page: &Page) -> Result<()> {
    let seed = "return document.querySelector('#seed').value";
    let before = page.eval(seed)?;
    click_text(page, ".choice-body .quiet", "Random")?;
    page.wait_until(&format!("{seed} !== {before}"))?;
    enter(page, "#seed", "42")?;
    says(page, ".seed", "42")
}

fn set_a_negative_lease(page: &Page) -> Result<()> {
    open_run(page, "leader-election")?;
    set_value(page, "#param-lease-ms", "-5")?;
    any_says(page, ".said", "Allowed: 1 to 60000. Using 1.")?;
    any_says(page, ".advice", "no node ever becomes leader")
}
