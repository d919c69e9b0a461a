//! The course's page, *Break it*, *Real failures* and *Continue*.

use crate::steps::{axe, click_text, from_header, open_panel, says, titled};
use playground_tests::Visit;

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn break_it_returns_to_the_tour_and_its_first_challenge_is_continued_from_the_home_page() {
    Visit::phone().still().run("break-it", "#raft/first-minute", |page| {
        says(page, ".tour p", "elect a leader")?;
        from_header(page, "Break it")?;
        titled(page, "Break it")?;
        axe(page)?;
        page.back()?;
        says(page, ".tour p", "elect a leader")?;
        page.forward()?;
        click_text(page, ".course button", "Start: Move a key")?;
        says(page, "[data-lesson] h1", "Move a key")?;
        page.click("[popovertarget=main-menu]")?;
        click_text(page, "#main-menu a", "Home")?;
        says(page, ".welcome-back", "Continue")?;
        click_text(page, ".welcome-back button", "Continue: Move a key")?;
        says(page, "[data-lesson] h1", "Move a key")?;
        from_header(page, "Course")?;
        click_text(page, ".course-parts button", "Consensus")?;
        page.key("Tab")?;
        says(page, ".course-lesson:focus", "The two generals")
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_system_leads_to_its_real_failure_which_the_course_lists_in_its_topic_and_its_part() {
    Visit::wide().still().run("real-failure", "#primary-backup@1", |page| {
        open_panel(page, "Run")?;
        click_text(page, "summary", "In the course")?;
        click_text(page, ".related button", "Real failure: GitHub")?;
        says(page, "[data-lesson] h1", "GitHub")?;
        says(page, ".prose", "modelled on")?;
        from_header(page, "Course")?;
        says(page, ".course-topics > li:has([href$='/replication.md']) [data-kind^=Real]", "GitHub")?;
        says(page, ".course-lessons .course-lesson", "GitHub")
    });
}
