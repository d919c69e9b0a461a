//! Typing a schedule of transactions, and continuing the schedule from a client's toolbar.

use crate::steps::{any_says, axe, click_text, fill, ready, says, set_value, text_of_all};
use playground_tests::Visit;

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_typed_schedule_is_played_and_continued_by_hand() {
    Visit::wide().still().run("schedules", "#transactions/write-skew", |page| {
        ready(page)?;
        click_text(page, ".switches .button", "Type a schedule")?;
        fill(page, "#schedule", "R1(A) W7(A)")?;
        page.click(".schedule-form .button")?;
        says(
            page,
            "#schedule-message",
            "At character 7: there is no T7: number the transactions from 1 to 4.",
        )?;
        axe(page)?;

        // Option 4 is the mode “none”. The open run has no client for the third transaction.
        set_value(page, ".schedule-form select", "4")?;
        fill(page, "#schedule", "S1: R₃(A); W₁(A); W₃(B); C₃")?;
        page.click(".schedule-form .button")?;
        any_says(page, ".stage-box", "T1a is running. T3a has committed.")?;

        page.click(".node > [aria-label^='c1']")?;
        page.wait_for(".toolbar")?;
        assert_eq!(
            text_of_all(page, ".toolbar > button")?,
            ["Read A", "Read B", "Write A 40", "Write B 40", "Commit", "Abort", "More"]
        );
        click_text(page, ".toolbar > button", "Commit")?;
        any_says(page, ".stage-box", "T1a has committed. T3a has committed.")?;

        // The list follows the next run, whose mode is option 0.
        page.eval("location.hash = 'transactions/locking@0'")?;
        page.wait_until("return document.querySelector('.schedule-form select')?.value === '0'")?;

        page.click(".node > [aria-label^='c1']")?;
        any_says(page, ".toolbar > button", "Sign off Alice")?;
        any_says(page, ".toolbar > button", "Sign off Bob")
    });
}
