//! A lesson's language and formulas on the page, and the copy that its last page saves.

use crate::steps::{axe, click_text, from_header, upload};
use anyhow::Result;
use playground_tests::{Page, Visit};
use serde_json::json;

const RUN: &str = "```run\nprotocol raft\nuntil there is a leader\n```\n";

fn open(page: &Page, markdown: &str) -> Result<()> {
    from_header(page, "Course")?;
    page.wait_for("#lesson-file")?;
    upload(page, "#lesson-file", "week1.md", markdown)?;
    page.wait_for(".lesson-card")
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_lesson_file_keeps_its_direction_and_is_saved_without_its_comments() {
    Visit::wide().still().run("lesson-text", "#raft", |page| {
        read_hebrew_around_code_and_formulas(page)?;
        save_the_students_copy_from_the_last_page(page)
    });
}

fn read_hebrew_around_code_and_formulas(page: &Page) -> Result<()> {
    let prediction = "```predict\nquestion: מי הראשי?\noption: n1 או אחר => there is a leader\noption: אין => otherwise\nstep\n```";
    open(
        page,
        &format!("---\ntitle: בחירות\nlang: he\n---\nRaft צריך $\\frac n2$ של `votes()`.\n{RUN}{prediction}"),
    )?;
    page.wait_for(".prediction")?;
    let script = "return ['h1 span', '.prose p', '.asked span', '.option span', '.prose code', '.prose math', '.guide-buttons']
        .map(own => document.querySelector(own)).map(own => own.closest('[lang]').lang + ' ' + getComputedStyle(own).direction)";
    assert_eq!(
        page.eval(script)?,
        json!(["he rtl", "he rtl", "he rtl", "he rtl", "he ltr", "he ltr", "en ltr"])
    );
    assert_eq!(page.eval("return document.querySelector('.prose mfrac') instanceof MathMLElement")?, true);
    axe(page)
}

fn save_the_students_copy_from_the_last_page(page: &Page) -> Result<()> {
    open(page, &format!("# T\n<!-- The answer. -->\n{RUN}"))?;
    page.eval("playgroundLoader.saveAsHtml = async ({ lesson }) => { window.saved = lesson; return { name: 't.html', bytes: 1 } }")?;
    click_text(page, ".lesson-summary button", "Save as one HTML file")?;
    page.wait_until("return !!window.saved")?;
    assert_eq!(page.eval("return saved")?, format!("# T\n\n{RUN}"));
    Ok(())
}
