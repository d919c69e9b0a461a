//! Writing, testing and keeping a program.

use super::{
    EDITOR, ELECTION, FLOOD, VISIT, find_lost_value, in_editor, no_handler_is_blamed, open_source, status,
    type_at,
};
use crate::lesson_editor::{choose_file, utf16_with_crlf};
use crate::loading::search;
use crate::steps::{ask, at_step, axe, click_text, from_header, from_menu, ready, says, until_gone};
use crate::whole::flaws;
use anyhow::Result;
use playground_tests::{Page, Visit};

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn the_tutorial_breaks_a_broadcast_and_an_edit_repairs_the_same_run() {
    VISIT.plain().run("program-tutorial", "#raft", |page| {
        // One wait covers all runs of a correct program, while other tests share the cores.
        page.set_patience(std::time::Duration::from_secs(240));
        ready(page)?;
        from_header(page, "Your program")?;
        page.wait_until("return document.activeElement.id === 'program-editor'")?;
        status(page, "Nothing fails in this run")?;
        find_lost_value(page)?;
        at_step(page, 10)?;
        no_handler_is_blamed(page)?;
        assert_eq!(flaws(page)?, [""; 0]);
        axe(page)?;

        click_text(page, ".picture-choice button", "Protocol view")?;
        click_text(page, ".program-step button", "on.read, line 13")?;
        page.wait_until(&format!("return {EDITOR}.activeElement !== null"))?;
        page.key("End")?;
        page.type_text(" node.lo")?;
        in_editor(page, ".cm-tooltip-autocomplete", "log(...values")?;
        page.type_text("g('<b>has', node.state.messages.length);")?;
        says(page, ".program-step", "n1 logs “<b>has 0”")?;
        status(page, "is violated at step 10")?;

        let manual = include_str!("../../../../docs/first-program.md");
        let repair = manual.split("```js\n").nth(2).and_then(|rest| rest.split("```").next()).unwrap();
        open_source(page, &FLOOD.replace("  on: {", &format!("{repair}  on: {{")))?;
        status(page, "Nothing fails in this run")?;
        says(page, ".program-step", r#""messages":[2]"#)?;
        page.key("Control+Enter")?;
        status(page, "runs. Random runs are no proof")?;

        open_source(page, &FLOOD.replace("  on: {", "faults: [], on: {"))?;
        status(page, "n1 lacks 2")?;
        page.key("Control+Enter")?;
        status(page, "Test has not tried this run. Passed ")?;
        unfold_regions_by_keyboard_and_by_an_error(page)
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn typed_drafts_are_kept_and_a_file_is_opened_saved_and_model_checked() {
    VISIT.run("program-drafts", "#program", |page| {
        status(page, "Nothing fails")?;
        keep_a_typed_draft_through_a_reload_a_template_and_a_link(page)?;
        keep_a_typed_draft_while_many_files_are_opened(page)?;
        open_and_save_the_election(page)?;
        model_check_the_election_and_leave_the_editor(page)
    });
}

fn keep_a_typed_draft_through_a_reload_a_template_and_a_link(page: &mut Page) -> Result<()> {
    type_at(page, 3, "my mistake")?;
    for _ in ["typed", "reloaded"] {
        status(page, "Error at line 3")?;
        in_editor(page, ".cm-content", "my mistake")?;
        page.reload()?;
    }
    status(page, "Error at line 3")?;
    from_menu(page, "program-templates", "Atomic commit")?;
    says(page, "h1", "Atomic commit")?;
    page.back()?;
    in_editor(page, ".cm-content", "Flooding broadcast")?;
    from_menu(page, "program-templates", "Flooding broadcast 23 lines, with “my mistake")?;
    in_editor(page, ".cm-content", "my mistake")?;

    type_at(page, 2, "another ")?;
    page.key("Control+a")?;
    page.type_text("x")?;
    from_menu(page, "program-templates", "Flooding broadcast 23 lines")?;
    in_editor(page, ".cm-content", "another")
}

fn keep_a_typed_draft_while_many_files_are_opened(page: &Page) -> Result<()> {
    type_at(page, 3, "not lost ")?;
    in_editor(page, ".cm-content", "not lost")?;
    status(page, "Error at line")?;
    for number in 10..22 {
        open_source(page, &format!("// student {number}\n{FLOOD}"))?;
        in_editor(page, ".cm-content", &format!("student {number}"))?;
    }
    from_menu(page, "program-templates", "Flooding broadcast 23 lines")?;
    in_editor(page, ".cm-content", "not lost")
}

fn open_and_save_the_election(page: &Page) -> Result<()> {
    choose_file(page, "#program-file", &utf16_with_crlf(ELECTION))?;
    says(page, "h1", "Raft election")?;
    let file = page.download(|page| click_text(page, ".program button", "Save"))?;
    assert!(file.ends_with("raft-election.js"));
    assert_eq!(std::fs::read_to_string(file)?, ELECTION);
    Ok(())
}

fn model_check_the_election_and_leave_the_editor(page: &mut Page) -> Result<()> {
    from_header(page, "Search runs")?;
    ask(page, "properties")?;
    search(page, 1)?;
    from_header(page, "Edit the source")?;
    in_editor(page, ".cm-content", "Raft election")?;
    page.eval("location.hash = 'paxos'")?;
    until_gone(page, "#tool-program")
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn on_a_phone_the_editor_and_its_pictures_are_whole() {
    Visit::phone().plain().still().sized(390, 664).run("program-phone", "#program", |page| {
        status(page, "Nothing fails")?;
        find_lost_value(page)?;
        assert_eq!(flaws(page)?, [""; 0]);
        Ok(())
    });
}

fn unfold_regions_by_keyboard_and_by_an_error(page: &Page) -> Result<()> {
    let regions = "// #region Types\n// hidden\n// #endregion\n// #region Pictures\noops();\n// #endregion\n";
    open_source(page, &format!("{regions}{FLOOD}"))?;
    in_editor(page, ".cm-lintRange-error", "oops")?;
    in_editor(page, "button[aria-label='Unfold Types, 1 line']", "Types, 1 line")?;
    page.eval(&format!("{EDITOR}.querySelector('.cm-content').focus()"))?;
    page.key("Tab")?;
    page.key("Enter")?;
    in_editor(page, ".cm-content", "// hidden")
}
