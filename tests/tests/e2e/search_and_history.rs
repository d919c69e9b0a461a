//! The search for counterexamples, and the check of the clients' history.

use crate::steps::{axe, click_text, history_tab, open_check, ready, until_gone};
use anyhow::Result;
use playground_tests::{Page, Visit};

/// Raft with three servers and no clients that forgets its votes, and the same as it should be.
pub(crate) const FORGETFUL: &str = "#v1.BHJhZnQDAW4DB2NsaWVudHMAEHR3aW4tZm9yZ2V0LXZvdGUBAQAAf18";
const CORRECT: &str = "#v1.BHJhZnQCAW4DB2NsaWVudHMAAQAA898";
/// As in a frame that may start no worker.
const NO_WORKER: &str = "window.Worker = class { constructor() { throw new Error('forbidden') } }";

/// Sets a bound, once the panel has come.
pub(crate) fn bound(page: &Page, id: &str, value: &str) -> Result<()> {
    page.wait_for(&format!("#bound-{id}"))?;
    page.eval(&format!(
        "const e = document.getElementById('bound-{id}'); e.value = '{value}'; \
         e.dispatchEvent(new Event('change', {{bubbles: true}}))"
    ))?;
    Ok(())
}

fn finds_two_leaders(page: &mut Page) -> Result<()> {
    open_check(page)?;
    page.click(".explore .start")?;
    page.wait_for(".outcome.broken")?;
    let said = page.text(".outcome.broken")?;
    assert!(
        said.starts_with(
            "Counterexample: “election safety” is broken after 8 steps. At most one leader is elected in a term \
             (Raft Figure 3, §5.2). n1 and n2 were both elected in term 1."
        ),
        "{said}"
    );
    assert_eq!(page.text(".readout b")?, "0", "it is stepped through from where the search began");
    assert_eq!(page.count(".finding .verdict-icon.broken")?, 0);
    for _ in 0..8 {
        page.key("ArrowRight")?;
    }
    page.wait_for(".finding .verdict-icon.broken")
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn causes_are_lit_in_the_whole_run() {
    Visit::wide().still().run("events", "#raft/leader-crash", |page| {
        ready(page)?;
        page.key("h")?;
        history_tab(page, "All events")?;
        page.wait_for(".diagram .spacetime-dots path")?;
        page.eval("const e = document.querySelector('#event-step'); e.value = '40'; e.dispatchEvent(new Event('change', {bubbles: true}))")?;
        page.wait_for(".diagram .is-before")?;
        assert!(page.text(".history .because")?.starts_with("Step 40: "));
        page.screenshot("events")?;
        click_text(page, ".history .button", "+")?;
        page.wait_until("return document.querySelector('.history .because').textContent.includes('further left')")?;
        axe(page)?;
        click_text(page, ".history .button", "Go there")?;
        page.wait_until("return document.querySelector('.readout b').textContent === '40'")
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_counterexample_is_found_stepped_through_and_shared() {
    Visit::wide().still().run("counterexample", FORGETFUL, |page| {
        ready(page)?;
        finds_two_leaders(page)?;
        page.screenshot("counterexample")?;
        page.wait_until("return location.hash.endsWith('@8')")?;
        // Whoever opens the link sees the same step break the same property.
        page.reload()?;
        ready(page)?;
        page.click(".finding button")?;
        assert!(page.text(".properties li.broken")?.contains("n1 and n2 were both elected in term 1"));
        assert_eq!(page.text(".readout b")?, "8");
        Ok(())
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn without_workers_the_page_searches_in_slices() {
    Visit::wide().still().run("counterexample-slices", FORGETFUL, |page| {
        ready(page)?;
        page.eval(NO_WORKER)?;
        finds_two_leaders(page)
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_complete_search_of_the_correct_protocol_is_a_proof() {
    Visit::phone().still().run("no-counterexample", CORRECT, |page| {
        ready(page)?;
        open_check(page)?;
        bound(page, "timeouts", "1")?;
        bound(page, "crashes", "0")?;
        bound(page, "commands", "0")?;
        page.click(".explore .start")?;
        page.wait_for(".outcome.complete")?;
        let said = page.text(".outcome.complete")?;
        assert!(
            said.starts_with("No counterexample: every state within these bounds was checked."),
            "{said}"
        );
        assert!(said.contains("Clocks stand still in this search."), "{said}");
        assert!(
            said.contains("At most no command, 1 timeout, no crash, no loss, no duplicate, 500,000 states."),
            "{said}"
        );
        assert_eq!(page.eval("return document.documentElement.scrollWidth")?, 390);
        page.screenshot("no-counterexample-phone")
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn what_an_object_held_at_first_is_typed_and_counts() {
    Visit::wide().run("initial", "", |page| {
        ready(page)?;
        page.key("h")?;
        history_tab(page, "Import")?;
        page.wait_until("return document.activeElement.id === 'history-text'")?;
        page.type_text(
            "{:process 0, :type :invoke, :f :read, :value nil}\n{:process 0, :type :ok, :f :read, :value 0}",
        )?;
        page.click("#history-initial")?;
        page.type_text("0")?;
        assert_eq!(page.eval("return document.querySelector('#history-initial').value")?, "0");
        click_text(page, ".history button", "Check")?;
        page.wait_for(".verdict.explained")
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn random_runs_go_further_and_else_another_run_shows_the_broken_rule() {
    Visit::wide().still().run("random-run", "#lock/twin-no-fencing@0", |page| {
        ready(page)?;
        open_check(page)?;
        bound(page, "states", "5000")?;
        page.click(".explore .start")?;
        page.wait_for(".outcome.broken")?;
        let said = page.text(".outcome.broken")?;
        assert!(said.contains("was found in random run "), "{said}");
        click_text(page, ".explore .button", "Go to the violation")?;
        page.wait_for(".finding.broken")?;
        page.key("Escape")?;
        page.eval("location.hash = '#gossip/twin-claim-early@0'")?;
        page.wait_until(
            "return document.querySelector('h1')?.textContent.includes('record versions early')",
        )?;
        open_check(page)?;
        for (id, value) in [("states", "1000"), ("commands", "0"), ("timeouts", "0"), ("random-runs", "0")] {
            bound(page, id, value)?;
        }
        page.click(".explore .start")?;
        page.wait_for(".shown-by")?;
        click_text(page, ".shown-by .button", "Open “Faulty variant: record versions early”")
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_search_pauses_goes_on_and_ends_at_once() {
    Visit::wide().still().run("cancel", "", |page| {
        ready(page)?;
        open_check(page)?;
        bound(page, "states", "2000000")?;
        page.click(".explore .start")?;
        page.wait_until("return /[1-9]/.test(document.querySelector('.under-way dd')?.textContent)")?;
        click_text(page, ".explore .button", "Pause")?;
        page.wait_until("return document.querySelector('.under-way b').textContent === 'Paused'")?;
        click_text(page, ".explore .button", "Resume")?;
        click_text(page, ".explore .button", "Cancel")?;
        page.wait_for(".outcome.cut-short")?;
        let said = page.text(".outcome.cut-short")?;
        assert!(
            said.starts_with("No counterexample found, but this is no proof: the search did not finish.")
                && said.contains(" were not explored further."),
            "{said}"
        );
        Ok(())
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn closing_discards_an_unfinished_search_and_another_run_a_finished_one() {
    let reopen = |page: &mut Page| {
        page.click(".explore .heading button")?;
        until_gone(page, ".explore")?;
        open_check(page)?;
        page.wait_for(".explore .start")
    };
    Visit::wide().still().run("search-kept", CORRECT, |page| {
        ready(page)?;
        open_check(page)?;
        for (id, value) in [("commands", "0"), ("timeouts", "1"), ("crashes", "0"), ("random-runs", "0")] {
            bound(page, id, value)?;
        }
        page.click(".explore .start")?;
        page.wait_for(".outcome.complete")?;
        reopen(page)?;
        assert_eq!(page.count(".outcome.complete")?, 1);
        page.eval("location.hash = '#paxos'")?;
        page.wait_until("return document.querySelector('.explore .outcome:empty')")?;

        // A worker that never answers keeps the search unfinished.
        page.eval("window.Worker = class extends EventTarget { postMessage() {} terminate() {} }")?;
        reopen(page)?;
        page.click(".explore .start")?;
        page.wait_for(".under-way")?;
        reopen(page)?;
        assert_eq!((page.text(".explore .start")?.as_str(), page.count(".outcome:empty")?), ("Search", 1));
        Ok(())
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn what_clients_saw_is_drawn_and_checked_step_by_step() {
    Visit::wide().still().run("history", "", |page| {
        ready(page)?;
        page.eval("location.hash = 'raft/twin-local-read'")?;
        page.wait_until("return document.querySelector('h1').textContent.includes('read locally')")?;
        page.key("h")?;
        page.wait_for(".history .because")?;
        assert_eq!(
            (page.text(".verdict")?.as_str(), page.count(".verdict.explained")?),
            ("Nothing was checked", 0)
        );
        for _ in 0..30 {
            page.key("ArrowRight")?;
            if page.count(".verdict-icon.broken")? > 0 {
                break;
            }
        }
        page.wait_for(".verdict.unexplained")?;
        assert_eq!(page.text(".verdict")?, "Sequentially consistent, but not linearizable");
        assert_eq!(page.count(".op")?, 3);
        assert_eq!(page.count(".op.stuck .op-cross")?, 1);
        assert!(page.text(".history .because")?.starts_with("c1’s “get x → 1” can’t be linearized."));
        page.screenshot("history")?;
        let step = page.text(".readout b")?;
        page.click(".op .op-words")?;
        page.wait_until(&format!("return document.querySelector('.readout b').textContent !== '{step}'"))?;
        page.wait_until("return document.querySelectorAll('.op').length === 1")
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_history_goes_out_and_comes_in_and_a_bad_line_is_told() {
    Visit::wide().still().run("history-text", "", |page| {
        ready(page)?;
        page.key("h")?;
        history_tab(page, "Export")?;
        page.wait_until("return document.querySelector('#history-written')?.value.startsWith('{:process')")?;
        click_text(page, ".history .button", "JSON lines")?;
        page.wait_until("return document.querySelector('#history-written').value.startsWith('{\"process')")?;
        let text = page.eval("return document.querySelector('#history-written').value")?;
        history_tab(page, "Import")?;
        page.wait_for("#history-text")?;
        page.eval(
            "const e = document.querySelector('#history-model'); e.selectedIndex = 2; \
             e.dispatchEvent(new Event('change', {bubbles: true}))",
        )?;
        let paste = "document.querySelector('#history-text').value = arguments[0]";
        page.eval_with(paste, &[text])?;
        page.click(".history .check-history")?;
        page.wait_for(".op")?;
        assert_eq!(page.text(".history .verdict")?, "Nothing was checked", "the run has only written");
        // The verdict is of the text that was checked.
        page.eval(
            "document.querySelector('#history-text').dispatchEvent(new InputEvent('input', {bubbles: true}))",
        )?;
        page.wait_until("return document.querySelector('.history .verdict').textContent === ''")?;
        let bad = "{:process 0, :type :invoke, :f :put, :value [x 1]}\n{:process 0, :type :okay, :f :put}";
        page.eval_with(paste, &[bad.into()])?;
        page.click(".history .check-history")?;
        page.wait_for(".history-error")?;
        let said = page.text(".history-error")?;
        assert!(said.starts_with("line 2, column ") && said.contains("wanted "), "{said}");
        page.screenshot("history-import")
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_file_is_checked_as_what_is_chosen_now_and_stays_until_it_is_put_away() {
    const CHOOSE: &str = "const data = new DataTransfer(); data.items.add(new File([arguments[0]], 'swaps.edn')); \
                          const input = document.querySelector('#history-file'); input.files = data.files; \
                          input.dispatchEvent(new Event('change', {bubbles: true}))";
    let text =
        "{:process 0, :type :invoke, :f :cas, :value [0 1]}\n{:process 0, :type :ok, :f :cas, :value [0 1]}";
    Visit::wide().still().run("history-file", "", |page| {
        ready(page)?;
        page.key("h")?;
        // The panel grows when its verdict comes, and its buttons move.
        page.wait_for(".history .because")?;
        history_tab(page, "Import")?;
        page.wait_for("#history-text")?;
        page.eval("document.querySelector('#history-text').value = 'mine'")?;
        page.eval_with(CHOOSE, &[text.into()])?;
        page.wait_for(".history-error")?;
        assert_eq!(page.text(".history-error")?, "line 1: wanted read or write, found cas");
        assert!(page.text(".history-shown")?.starts_with("swaps.edn"));
        page.eval(
            "const e = document.querySelector('#history-model'); e.selectedIndex = 1; \
             e.dispatchEvent(new Event('change', {bubbles: true}))",
        )?;
        page.wait_for(".verdict.unexplained")?;
        assert!(page.text(".history .because")?.contains("Nobody wrote 0: was it there at first?"));
        page.eval(
            "const e = document.querySelector('#history-initial'); e.value = '0'; \
             e.dispatchEvent(new Event('change', {bubbles: true}))",
        )?;
        page.wait_for(".verdict.explained")?;
        page.click(".history .check-history")?;
        page.wait_for(".verdict.explained")?;
        assert!(
            page.text(".history .because")?
                .ends_with("Of 1 operation, 1 succeeded, 0 failed and 0 may still take effect.")
        );
        click_text(page, ".history .button", "Paste text instead")?;
        page.wait_until("return !document.querySelector('.history-shown')")?;
        assert_eq!(page.eval("return document.querySelector('#history-text').value")?, "mine");
        Ok(())
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_log_that_is_not_utf8_is_checked_with_what_was_skipped_and_ignored() {
    const CHOOSE: &str = "const data = new DataTransfer(); \
                          data.items.add(new File(['WARN ', new Uint8Array([0xb4, 0xed]), arguments[0]], 'jepsen.log')); \
                          const input = document.querySelector('#history-file'); input.files = data.files; \
                          input.dispatchEvent(new Event('change', {bubbles: true}))";
    let events = [
        ":invoke :write 1",
        ":ok :write 1",
        ":invoke :read nil",
        ":ok :read 1",
        ":invoke :read nil",
        ":ok :read nil",
    ];
    let log = events.map(|event| format!("\nINFO jepsen.util: 0 {event}")).concat();
    Visit::wide().still().run("history-log", "", |page| {
        ready(page)?;
        page.key("h")?;
        page.wait_for(".history .because")?;
        history_tab(page, "Import")?;
        page.wait_for("#history-text")?;
        page.eval_with(CHOOSE, &[log.as_str().into()])?;
        page.wait_for(".verdict.unexplained")?;
        let skipped = "Lines skipped: 1, at line 1. Lines that are not UTF-8, read as Latin-1: 1, at line 1.";
        assert_eq!(page.text("#history-notes")?, skipped);
        page.eval(
            "const e = document.querySelector('#history-nil-reads'); e.selectedIndex = 1; \
             e.dispatchEvent(new Event('change', {bubbles: true}))",
        )?;
        page.wait_for(".verdict.explained")?;
        assert_eq!(page.text("#history-notes")?, format!("{skipped} Reads of nil ignored: 1, at line 6."));
        axe(page)?;
        page.screenshot("history-log")
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_typed_history_outlasts_an_error_and_another_side_of_the_panel() {
    const TYPED: &str = "return document.querySelector('#history-text')?.value === '{:process 0'";
    Visit::wide().still().run("history-draft", "", |page| {
        ready(page)?;
        page.key("h")?;
        page.wait_for(".history .because")?;
        history_tab(page, "Import")?;
        page.wait_until("return document.activeElement.id === 'history-text'")?;
        page.type_text("{:process 0")?;
        page.click(".history .check-history")?;
        page.wait_for(".history-error")?;
        page.wait_until(TYPED)?;
        history_tab(page, "Export")?;
        page.wait_for("#history-written")?;
        history_tab(page, "Import")?;
        page.wait_until(TYPED)
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn the_history_of_a_retry_storm_says_that_it_leaves_the_requests_out() {
    Visit::wide().still().run("history-left-out", "#retry/storm@575", |page| {
        ready(page)?;
        page.key("h")?;
        page.wait_for("#history-notes")?;
        assert_eq!(page.text(".history .verdict")?, "Nothing was checked");
        assert_eq!(page.text(".history .because")?, "No operation is recorded up to this step.");
        assert!(page.text("#history-notes")?.contains("all its requests are left out"));
        Ok(())
    });
}
