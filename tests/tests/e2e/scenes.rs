//! Scenarios that are played by hand.

use crate::protocols::titled;
use crate::steps::{at_step, axe, click_text, figure_lines, open_run, ready, says, set_value, texts};
use anyhow::Result;
use playground_tests::{Page, Visit};

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_scenario_is_read_event_by_event_to_its_conclusion() {
    Visit::wide().still().run("next-to-end", "#raft", |page| {
        ready(page)?;
        press_next_until_the_end(page)?;
        read_the_marks_on_the_timeline(page)?;
        read_what_two_servers_do_in_one_sentence(page)
    });
}

fn press_next_until_the_end(page: &Page) -> Result<()> {
    let height = "return document.querySelector('.stage-figure').clientHeight";
    let before = page.eval(height)?;
    for _ in 0..254 {
        if page.count(".scenario-conclusion")? > 0 {
            break;
        }
        page.key("Shift+ArrowRight")?;
        assert_eq!(page.eval(height)?, before, "the stage keeps its size");
    }
    assert!(page.text(".scenario-conclusion")?.starts_with("The dropped 7"));
    assert!(page.text(".caption.over")?.contains("commit"));
    Ok(())
}

fn read_the_marks_on_the_timeline(page: &Page) -> Result<()> {
    at_step(page, 254)?;
    page.wait_for(".scrubber text")?;
    let names =
        texts(page, "return [...document.querySelectorAll('.scrubber text')].map(e => e.textContent)")?;
    assert_eq!(names, ["partition", "heal", "election", "election"]);
    Ok(())
}

fn read_what_two_servers_do_in_one_sentence(page: &Page) -> Result<()> {
    open_run(page, "raft@174")?;
    assert!(figure_lines(page)?[0].contains("x ← 7 (term 1, conflicts"));
    page.click(".playback-buttons .next")?;
    at_step(page, 176)?;
    assert!(page.text(".why-sentence")?.ends_with("Similarly for n2."));
    Ok(())
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn one_switch_plays_the_same_cut_under_another_design_and_gives_the_run_back() {
    Visit::wide().still().run("switch", "#partition@152", |page| {
        let switch = "select[aria-label='Who may write in a partition']";
        page.wait_for(".switches select")?;
        says(page, ".notes > dl", "accepted2refused0lost1")?;
        axe(page)?;
        set_value(page, switch, "1")?;
        says(page, ".notes > dl", "accepted0refused2lost0")?;
        set_value(page, switch, "0")?;
        titled(page, "Split brain: both sides accept writes")?;
        click_text(page, ".notes summary", "Tables and charts")?;
        click_text(page, ".notes .fold button", "sushi")?;
        says(page, ".why-sentence", "sushi is lost")
    });
}
