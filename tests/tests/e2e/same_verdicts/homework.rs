//! Marks the answers to a built-in lesson's homework link in `quorum` and in the page.

use super::cli::quorum;
use crate::marking::{grade, open_marking};
use crate::steps::{axe, click_text, ready, says, texts, upload};
use anyhow::{Context, Result, ensure};
use playground_tests::Visit;
use serde_json::json;

const LINK: &str = "https://example.org/?homework=build-a-vector&lesson=course/time.md";
/// A run that solves the task.
const SOLVED: &str = "v1.BmNsb2NrcwEHd2hpbS1tcwACBAARAgAAARECAAACEQIBAQEEEQEBAQAG5-Y";
/// The start of the task.
const UNSOLVED: &str = "v1.BmNsb2NrcwEHd2hpbS1tcwACAABe0w";
const OTHER_LESSON: &str = "https://example.org/?lesson=course/raft.md#v1.BHJhZnQBAW4DBwIEEQMAAgADEwUAGtnh";

fn answers() -> String {
    format!(
        "Name,ID number,Answer\nA,1001,{LINK}&student=1001#{SOLVED}\nB,1002,{LINK}&student=1002#{UNSOLVED}\n\
         C,1003,{OTHER_LESSON}\nD,1004,\n"
    )
}

fn class_from_quorum() -> Result<String> {
    let output = quorum(["grade", LINK, "-", "--marks", "class"].into_iter(), Some(&answers()))?;
    ensure!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    Ok(String::from_utf8(output.stdout)?.trim_start_matches('\u{feff}').into())
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn the_page_and_quorum_give_a_class_the_same_marks_for_a_homework_link() {
    Visit::wide().still().run("same-marks", "#raft", |page| {
        ready(page)?;
        open_marking(page)?;
        let paste = "const field = document.querySelector('#marking-link'); field.value = arguments[0]; \
                     field.dispatchEvent(new Event('input', { bubbles: true }))";
        page.eval_with(paste, &[json!(LINK)])?;
        upload(page, "#marking-answers", "answers.csv", answers())?;
        grade(page)?;
        says(page, ".marking-class", "The link is for another lesson, “course/raft.md”.")?;
        let statuses = texts(
            page,
            "return [...document.querySelectorAll('.marking-status')].map(e => e.textContent.slice(2))",
        )?;
        assert_eq!(statuses, ["Passed", "Failed", "Not attempted", "Not attempted"]);
        axe(page)?;
        click_text(page, ".marking-task-totals button", "2 not attempted")?;
        page.wait_until("return document.querySelectorAll('.marking-class tbody tr').length === 2")?;
        page.eval(
            "URL.createObjectURL = blob => { blob.text().then(text => window.saved = text); return '' }; \
             HTMLAnchorElement.prototype.click = () => {}",
        )?;
        click_text(page, ".marking button", "Download CSV")?;
        page.wait_until("return !!window.saved")?;
        // The page puts its own address before each run, and `quorum` the homework link's.
        let saved = page.eval("return window.saved.replace(/http:[^#]*#/g, 'https://example.org/#')")?;
        assert_eq!(saved.as_str().context("no CSV was saved")?, class_from_quorum()?);
        Ok(())
    });
}
