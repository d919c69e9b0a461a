//! The addresses of a lesson's pages, and voting on a phone.

use crate::element::IDLE_PAGE;
use crate::lessons::{LESSON, go, open, reach_task, select};
use crate::steps::{axe, click_text, from_header, says};
use playground_tests::Visit;

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn each_page_has_an_address_and_a_history_entry_and_keeps_its_work() {
    Visit::wide().still().run("lesson-pages", IDLE_PAGE, |page| {
        open(page, LESSON)?;
        reach_task(page)?;
        assert_eq!(page.eval("return location.search")?, "?lesson=week1.md&page=2");
        select(page, "follower")?;
        page.key("c")?;
        says(page, ".task-faults", "1 of 1 used")?;
        page.back()?;
        says(page, ".guide-place", "1 of 3")?;
        page.forward()?;
        says(page, ".task-faults", "1 of 1 used")?;
        from_header(page, "Share")?;
        page.wait_until(
            "return document.querySelector('#share-page')?.value.endsWith('/?lesson=week1.md&page=2')",
        )?;

        go(page, "?lesson=week1.md&page=9")?;
        says(page, ".notice", "This lesson has no page 9: it has 3 pages.")?;
        says(page, ".task-faults", "1 of 1 used")?;
        go(page, "?lesson=week1.md&page=1")?;
        says(page, ".option[aria-pressed=true]", "Nobody")?;

        go(page, "?embed=1&lesson=week1.md&page=1")?;
        let entries = page.eval("return history.length")?;
        click_text(page, ".guide-buttons .button", "Next")?;
        says(page, ".guide-place", "2 of 3")?;
        assert_eq!(page.eval("return history.length")?, entries);
        Ok(())
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_vote_needs_no_id_stores_nothing_and_shows_the_answer_only_on_request() {
    let second = "```predict\nquestion: And later?\noption: A leader => there is a leader\noption: None => otherwise\nrun 1 s\n```";
    let varied = LESSON.replace("protocol raft", "vary: seed from 1 to 1000000\nprotocol raft\nseed {seed}");
    Visit::phone().still().run("lesson-vote", IDLE_PAGE, |page| {
        open(page, &varied.replace("That is all.", second))?;
        page.wait_for("#student-id")?;
        go(page, "?lesson=week1.md&page=1&vote")?;
        click_text(page, ".vote .option", "Nobody")?;
        says(page, ".vote-letter", "B")?;
        assert!(!page.text(".vote")?.contains("Another server"));
        click_text(page, ".vote button", "Show the answer")?;
        says(page, ".vote-answer", "Another server")?;
        axe(page)?;
        click_text(page, ".vote button", "Next question")?;
        says(page, ".vote h1", "And later?")?;
        click_text(page, ".vote .option", "A leader")?;
        says(page, ".vote-letter", "A")?;
        assert_eq!(page.count(".vote-answer")?, 0);
        click_text(page, ".vote button", "Change")?;
        says(page, ".vote h1", "And later?")?;
        page.back()?;
        says(page, ".vote h1", "Who leads")?;
        page.reload()?;
        says(page, ".vote h1", "Who leads")?;
        assert_eq!(page.eval("return Object.keys(localStorage).some(key => key.includes('lesson'))")?, false);
        Ok(())
    });
}
