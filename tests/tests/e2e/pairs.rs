//! Two clusters side by side.

use crate::steps::{axe, click_text, from_header, from_menu, place, ready, says, text_of_all, until_gone};
use anyhow::ensure;
use playground_tests::Visit;

const FIRST: &str = ".pair-side:first-child";
const SECOND: &str = ".pair-side:last-child";

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_lecturer_shows_why_pre_vote_exists() {
    Visit::wide().plain().manual_clock().run("pair-pre-vote", "#raft", |page| {
        ready(page)?;
        from_menu(page, "scenarios", "Raft with and without pre-vote")?;
        says(page, SECOND, "With pre-vote")?;
        click_text(page, ".pair button", "First difference")?;
        says(page, ".notice", "Only on the side “Without pre-vote”")?;
        click_text(page, ".transport button", "Play")?;
        page.advance_until("return document.querySelector('.story').textContent.startsWith('Outcome')")?;
        assert_eq!(text_of_all(page, ".pair-outcome dl > :first-child dd")?, ["2", "1"], "elections");
        axe(page)?;
        page.reload()?;
        says(page, SECOND, "With pre-vote")
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn one_press_acts_on_two_systems_that_both_fit_a_phone() {
    Visit::wide().sized(390, 664).plain().still().run("pair-phone", "#raft/live", |page| {
        ready(page)?;
        from_header(page, "Compare with…")?;
        click_text(page, ".compare-choices button", "Quorum replication")?;
        says(page, FIRST, "Linearizable")?;
        says(page, SECOND, "not linearizable")?;
        click_text(page, ".main-actions button", "Crash the leader")?;
        says(page, &format!("{FIRST} .stage-svg"), "crashed")?;
        says(page, &format!("{SECOND} .stage-svg"), "crashed")?;
        let [first, second, foot] = [place(page, FIRST)?, place(page, SECOND)?, place(page, ".foot")?];
        ensure!(
            first[1] + first[3] <= second[1] && second[1] + second[3] <= foot[1],
            "{first:?} {second:?} {foot:?}"
        );
        axe(page)?;
        click_text(page, ".pair button", "Stop comparing")?;
        until_gone(page, ".pair")
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_prepared_pair_of_two_systems_opens_in_a_frame_and_on_a_slide() {
    Visit::wide().sized(720, 560).still().run("pair-frame", "?embed=1#raft/beside-quorum", |page| {
        says(page, &format!("{SECOND} .regions"), "West")
    });
    Visit::wide().still().run("pair-slide", "?present#raft/beside-quorum", |page| {
        says(page, &format!(".present-picture {SECOND}"), "Quorum replication")
    });
}
