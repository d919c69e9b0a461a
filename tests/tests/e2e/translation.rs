//! The page under a browser's translator, which these tests imitate.

use crate::element::IDLE_PAGE;
use crate::lessons::{LESSON, go, open, reach_task};
use crate::steps::{at_step, click_text, fill, ready, says, step};
use anyhow::{Result, ensure};
use playground_tests::{Page, Visit};

/// Puts each text that may be translated into two `font` elements, as Chrome does, but keeps its words. Returns the number of texts.
const TRANSLATE: &str = "
    const texts = document.evaluate('//body//text()[normalize-space()]', document, null, XPathResult.ORDERED_NODE_SNAPSHOT_TYPE);
    const wanted = Array.from({ length: texts.snapshotLength }, (_, index) => texts.snapshotItem(index))
        .filter(text => !text.parentElement.closest('font, script, textarea, option, svg, [translate=no]'));
    for (const text of wanted) {
        const [outer, inner] = [0, 1].map(() => document.createElement('font'));
        inner.append(text.data);
        outer.append(inner);
        text.replaceWith(outer);
    }
    return wanted.length";

/// Translates the text that is new since the last call.
fn translate(page: &Page) -> Result<()> {
    ensure!(page.eval(TRANSLATE)? != 0, "there is new text");
    Ok(())
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn no_text_goes_stale_and_nothing_stops_under_a_translator() {
    Visit::wide().still().run("translation", IDLE_PAGE, |page| {
        step_through_a_run(page)?;
        follow_the_tour(page)?;
        read_and_present_a_lesson(page)?;
        type_an_exercise(page)?;
        test_a_lab(page)
    });
}

/// Compares the whole text of the page at ten steps with the text that it has without a translator.
fn step_through_a_run(page: &mut Page) -> Result<()> {
    let mut readings = vec![];
    // Another query makes the browser load the page again.
    for (is_translated, query) in [(false, "?autoplay=0"), (true, "?")] {
        go(page, &format!("{query}#raft/leader-crash"))?;
        ready(page)?;
        let (first, mut texts) = (step(page)?, vec![]);
        for next in first + 1..=first + 10 {
            if is_translated {
                translate(page)?;
            }
            page.key("ArrowRight")?;
            at_step(page, next)?;
            texts.push(page.eval("return document.querySelector('main').textContent")?);
        }
        readings.push(texts);
    }
    assert_eq!(readings[1], readings[0]);
    assert_eq!(page.count(".why-link font")?, 0, "node names are not translated");
    Ok(())
}

fn follow_the_tour(page: &mut Page) -> Result<()> {
    go(page, "?theme=light#raft/first-minute")?;
    says(page, ".guide-place", "1 of")?;
    let first_text = page.text(".tour p")?;
    translate(page)?;
    page.click(".guide-buttons .primary")?;
    says(page, ".guide-place", "2 of")?;
    assert_ne!(page.text(".tour p")?, first_text);
    Ok(())
}

fn read_and_present_a_lesson(page: &mut Page) -> Result<()> {
    open(page, LESSON)?;
    says(page, ".guide-place", "1 of 3")?;
    translate(page)?;
    page.click(".present-button")?;
    says(page, ".present-place", "Page 1 of 3")?;
    translate(page)?;
    page.key("PageDown")?;
    says(page, ".present-caption", "Predict")?;
    translate(page)?;
    click_text(page, ".present-bar button", "Exit")?;
    says(page, ".guide-place", "1 of 3")?;
    translate(page)?;
    reach_task(page)?;
    says(page, ".guide-place", "2 of 3")
}

fn type_an_exercise(page: &mut Page) -> Result<()> {
    go(page, "?#exercise")?;
    says(page, ".exercise-reason h2", "Linearizable: no")?;
    translate(page)?;
    fill(page, "#exercise-text", "A: W(x)1\nB:        R(x)1")?;
    says(page, ".exercise-reason h2", "Linearizable: yes")
}

fn test_a_lab(page: &mut Page) -> Result<()> {
    go(page, "?lesson=course/lab-echo.md")?;
    page.wait_for("[data-lab][data-program]")?;
    translate(page)?;
    page.click(".program .primary")?;
    says(page, ".lab-score", "Passed 0 of")
}
