//! Problem sheets as homework and as practice.

use crate::element::{VISIT, host_folder, open_host};
use crate::homework_link::{enter_id, text_of};
use crate::marking::{grade, open_marking};
use crate::steps::{axe, click_text, fill, for_lecturers, ready, says, upload};
use playground_tests::Visit;

const SHEET: &str = "# Week 3\n## Vectors\n```exercise-diagram\nP: a\nQ: b\na -> b\nask: vectors\npoints: 3\n```\n\
    ## Logs\n```exercise-raft\nrandom: easy\n```\n";
const FIELDS: [&str; 2] =
    [".exercise-questions label:nth-child(1) input", ".exercise-questions label:nth-child(2) input"];

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_sheet_is_set_answered_without_verdicts_and_marked_with_partial_credit() {
    Visit::phone().still().run("sheet-homework", "#raft", |page| {
        ready(page)?;
        for_lecturers(page, "Set as homework")?;
        page.wait_for("#picked-lesson")?;
        upload(page, "#picked-lesson", "week3.md", SHEET)?;
        says(page, ".set-homework", "Questions as homework are practice")?;
        let homework = text_of(page, "document.querySelector('#homework-link').value")?;

        page.goto(&homework)?;
        enter_id(page, "1001")?;
        page.wait_for(FIELDS[0])?;
        fill(page, FIELDS[0], "[1 0]")?;
        fill(page, FIELDS[1], "1 1 1")?;
        page.reload()?;
        says(page, ".exercise-questions small", "Write only 2 numbers")?;
        assert_eq!(page.count(".lesson-question :is(button, .explained, .unexplained)")?, 0);
        axe(page)?;
        assert_eq!(page.eval("return document.documentElement.scrollWidth <= innerWidth")?, true);
        page.eval("navigator.clipboard.writeText = async text => { window.copied = text }")?;
        page.click(".lesson-summary .hand-in")?;
        page.wait_until("return !!window.copied")?;
        let answers = text_of(page, "copied")?;

        open_marking(page)?;
        fill(page, "#marking-link", &homework)?;
        fill(page, "#marking-pasted", &format!("1001 {answers}"))?;
        grade(page)?;
        says(page, ".marking-class tbody [data-task=q1]", "Partly right: 1.50 of 3")?;
        says(page, ".marking-missed tr", "100 %Logs")?;
        axe(page)
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn an_embedded_question_reports_its_result_and_prints_on_one_page() {
    const TAG: &str = "<quorum-playground exercise=\"diagram\" practise><pre>\nP: a\nQ: b\na -> b\nask: vectors\n</pre></quorum-playground>";
    let folder = host_folder("question").unwrap();
    VISIT.run("embedded-question", "#exercise/raft", |page| {
        page.wait_for(".exercise-picture svg")?;
        assert!(String::from_utf8_lossy(&page.print("portrait")?).contains("/Count 1\n"));
        open_host(page, &folder, TAG)?;
        page.wait_until("return events.some(event => event.type === 'ready')")?;
        page.enter_frame("quorum-playground")?;
        page.wait_for(FIELDS[1])?;
        fill(page, FIELDS[1], "1, 1")?;
        click_text(page, ".exercise-practice button", "Check")?;
        page.leave_frame()?;
        page.wait_until(
            "return events.some(event => event.kind === 'question' && event.right === 1 && event.total === 2)",
        )
    });
}
