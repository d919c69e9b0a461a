//! Nothing of the reader's is lost: a run that is replaced comes back, and so does one whose page is loaded again.

use crate::steps::{at_step, choose, click_text, from_menu, labels, ready, step, until_gone, until_label};
use anyhow::{Context, Result};
use playground_tests::{Page, Visit};

/// A run that somebody has made something of: n2 crashes, five steps go by, n3 crashes, on a branch of its own.
fn own_run(page: &Page) -> Result<(u64, Vec<String>)> {
    ready(page)?;
    page.key("2")?;
    page.key("c")?;
    until_label(page, 1, "crashed")?;
    for _ in 0..5 {
        page.key("ArrowRight")?;
    }
    page.key("3")?;
    page.key("c")?;
    until_label(page, 2, "crashed")?;
    Ok((step(page)?, labels(page)?))
}

fn is_as_before(page: &Page, before: &(u64, Vec<String>)) -> Result<()> {
    at_step(page, before.0)?;
    page.wait_until("return document.querySelectorAll('.branch option').length === 2")
        .context("with its branches")?;
    assert_eq!(labels(page)?, before.1);
    Ok(())
}

fn titled(page: &Page, words: &str) -> Result<()> {
    page.wait_until(&format!("return document.querySelector('h1').textContent.includes('{words}')"))
}

fn pick(page: &Page, list: &str, value: &str) -> Result<()> {
    page.eval(&format!(
        "const e = document.querySelector(\"{list}\"); e.value = '{value}'; \
         e.dispatchEvent(new Event('change', {{bubbles: true}}))"
    ))?;
    Ok(())
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_run_that_is_replaced_comes_back_by_a_notice_and_by_the_browser() {
    Visit::wide().still().run("kept", "", |page| {
        let own = own_run(page)?;
        from_menu(page, "scenarios", "First election")?;
        titled(page, "First election")?;
        page.screenshot("replaced")?;
        click_text(page, ".notice button", "Restore previous run")?;
        is_as_before(page, &own)?;
        // A run that nobody has made anything of goes without a word.
        page.back()?;
        titled(page, "First election")?;
        from_menu(page, "scenarios", "Leader crash")?;
        titled(page, "Leader crash")?;
        assert_eq!(page.count(".notice")?, 0);
        for title in ["First election", "A cut-off leader"] {
            page.back()?;
            titled(page, title)?;
        }
        is_as_before(page, &own)?;
        page.forward()?;
        titled(page, "First election")?;
        page.back()?;
        is_as_before(page, &own)?;
        page.click(".seed")?;
        at_step(page, 0)?;
        page.back()?;
        is_as_before(page, &own)
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_link_typed_behind_an_open_run_opens_at_its_own_step() {
    Visit::wide().still().run("typed", "?step=94#raft/leader-crash", |page| {
        ready(page)?;
        at_step(page, 94)?;
        page.eval("location.hash = 'raft/split-vote'")?;
        titled(page, "Split vote")?;
        let opened = step(page)?;
        page.eval("location.hash = 'raft/split-vote@7'")?;
        at_step(page, 7).context("typed")?;
        page.goto("about:blank")?;
        page.back()?;
        ready(page)?;
        at_step(page, 7).context("after coming back")?;
        titled(page, "Split vote")?;
        page.eval("location.hash = 'raft/first-election'")?;
        titled(page, "First election")?;
        page.eval("location.hash = 'raft/split-vote'")?;
        titled(page, "Split vote")?;
        at_step(page, opened)?;
        assert_eq!(page.count(".notice.is-failure")?, 0);
        // One that can't be opened changes nothing.
        page.eval("location.hash = 'v1.AAAA'")?;
        page.wait_until(
            "return document.querySelector('.notice.is-failure')?.textContent.includes('Your run is unchanged')",
        )?;
        at_step(page, opened)?;
        page.wait_until("return location.hash.startsWith('#v1.') && location.hash !== '#v1.AAAA'")?;
        // Nor does it stand in the way of whoever goes back.
        page.back()?;
        titled(page, "First election")
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_reload_comes_back_to_the_same_step_while_it_plays_and_right_after_a_hand() {
    Visit::wide().run("reloaded", "?speed=0.02", |page| {
        ready(page)?;
        // The steps in the picture and in the address when the page was left. The picture may lag one frame.
        let note = "addEventListener('pagehide', () => localStorage.setItem('stood', \
                    document.querySelector('.readout b').textContent + location.hash.replace(/.*@/, ' ')))";
        for _ in 0..4 {
            page.eval(note)?;
            page.key("Space")?;
            let at = step(page)?;
            page.wait_until(&format!("return document.querySelector('.readout b').textContent > {at}"))?;
            page.reload()?;
            ready(page)?;
            let stood = page.eval("return localStorage.getItem('stood').split(' ').map(Number)")?;
            let (shown, kept) =
                (stood[0].as_u64().context("a step")?, stood[1].as_u64().context("an address")?);
            assert_eq!(step(page)?, kept, "the step of the address");
            assert!(at < shown && shown <= kept, "{shown} was shown, and {kept} kept");
            assert_eq!(page.count(".notice.is-failure")?, 0);
        }
        page.key("1")?;
        page.key("c")?;
        page.reload()?;
        ready(page)?;
        until_label(page, 0, "crashed")
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn an_address_that_was_typed_survives_a_reload_before_its_page_is_there() {
    Visit::wide().still().run("typed-reload", "?theme=light#raft", |page| {
        ready(page)?;
        let address = page.eval("return location.pathname + '#raft/leader-crash@30'")?;
        // The query goes, so this is another page, and it is loaded again at once.
        page.eval_with("location.href = arguments[0]", &[address])?;
        page.reload()?;
        ready(page)?;
        at_step(page, 30)?;
        titled(page, "Leader crash")
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_selected_node_may_be_gone_in_the_next_run() {
    Visit::wide().still().run("gone", "#raft/first-election", |page| {
        ready(page)?;
        page.key("5")?;
        page.wait_for(".node.is-selected")?;
        page.eval("location.hash = 'ping-pong'")?;
        page.wait_until("return document.querySelectorAll('.stage-svg .node').length < 5")?;
        page.key("ArrowRight")?;
        assert_eq!(page.eval("return document.body.dataset.state")?, "ready");
        Ok(())
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn all_branches_of_a_run_survive_a_reload() {
    Visit::wide().still().run("branches-reloaded", "", |page| {
        let own = own_run(page)?;
        page.reload()?;
        is_as_before(page, &own)?;
        titled(page, "A cut-off leader")?;
        pick(page, ".branch", "0")?;
        page.reload()?;
        ready(page)?;
        page.wait_until("return document.querySelector('.branch')?.value === '0'")?;
        pick(page, ".branch", "1")?;
        page.wait_until("return document.querySelector('.branch').value === '1'")
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn branches_that_do_not_come_back_are_told_of() {
    Visit::wide().still().run("branches-lost", "", |page| {
        let (own, _) = own_run(page)?;
        // The saved branches are corrupted: the other one was forked from a branch that does not exist.
        page.eval(
            "const set = Storage.prototype.setItem; Storage.prototype.setItem = function (key, text) { \
             set.call(this, key, key.endsWith('branches') ? text.replace(/\\t\\d+ /g, '\\t9 ') : text) }",
        )?;
        page.reload()?;
        at_step(page, own)?;
        page.wait_until(
            "return document.querySelector('.notice')?.textContent.includes('could not be restored')",
        )
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn another_rule_is_for_this_run_as_far_as_its_hands_go() {
    Visit::wide().still().run("rule", "#raft/leader-crash", |page| {
        let own = own_run(page)?;
        choose(page)?;
        click_text(page, ".twins .check", "Forget")?;
        page.wait_until(
            "return document.querySelector('.notice')?.textContent.includes('The seed and the commands are the same')",
        )?;
        at_step(page, own.0)?;
        assert_eq!(labels(page)?, own.1, "the rule has not been used yet");
        page.wait_until("return /Faulty variant/.test(document.querySelector('.overview-line').textContent)")?;
        click_text(page, ".notice button", "Restore previous run")?;
        is_as_before(page, &own)?;
        // n3 is not there in a cluster of two: the run ends before it was crashed, and says so.
        page.eval("const e = document.querySelector('#param-n'); e.focus(); e.select()")?;
        page.type_text("2")?;
        page.key("Enter")?;
        page.wait_until(
            "return /up to step .* since there is no n/.test(document.querySelector('.notice')?.textContent)",
        )?;
        page.screenshot("other-rule")?;
        page.back()?;
        is_as_before(page, &own)
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn later_hands_are_done_again_unless_the_reader_leaves_them_out() {
    Visit::wide().still().run("alone", "", |page| {
        let (last, _) = own_run(page)?;
        page.key("ArrowLeft")?;
        click_text(page, ".notice button", "Discard commands from here")?;
        at_step(page, last - 1)?;
        page.key("ArrowRight")?;
        at_step(page, last)?;
        assert!(!labels(page)?[2].contains("crashed"), "nobody crashes n3 now");
        assert_eq!(page.eval("return document.querySelectorAll('.branch option').length")?, 3);
        // The branch before does it again, and says so.
        pick(page, ".branch", "1")?;
        page.key("ArrowRight")?;
        until_label(page, 2, "crashed")?;
        page.wait_until(
            "return document.querySelector('.notice')?.textContent.includes('replayed a command')",
        )
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_run_can_be_brought_back_after_a_change_of_protocol() {
    Visit::wide().still().run("again", "", |page| {
        let own = own_run(page)?;
        page.eval("location.hash = 'pbft'")?;
        titled(page, "PBFT")?;
        ready(page)?;
        click_text(page, ".notice button", "Restore previous run")?;
        titled(page, "Raft")?;
        is_as_before(page, &own)?;
        page.back()?;
        titled(page, "PBFT")?;
        page.back()?;
        titled(page, "Raft")?;
        at_step(page, own.0)?;
        until_gone(page, ".notice.is-failure")
    });
}
