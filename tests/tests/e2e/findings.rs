//! The three verdicts, anomalies and simplifications, as the page shows them.

use crate::steps::{at_step, axe, click_text, ready, texts};
use playground_tests::Visit;

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_lost_write_is_shown_beside_the_properties_and_goes_when_stepping_back() {
    Visit::wide().still().run("anomaly", "#primary-backup@97", |page| {
        ready(page)?;
        page.wait_for(".finding .verdict-icon.anomaly")?;
        assert_eq!(page.count(".verdict-icon")?, 1, "it is told once");
        page.click(".finding button")?;
        assert!(page.text(".properties h2")?.contains("not guaranteed here, "));
        assert!(page.text(".properties li.anomaly")?.contains("Lost acknowledged write"));
        assert!(page.text(".properties li.not-guaranteed")?.contains("It assumes that"));
        axe(page)?;
        page.key("Home")?;
        at_step(page, 0)?;
        assert_eq!(page.count(".verdict-icon.anomaly")?, 0);
        Ok(())
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_failure_with_too_many_liars_is_not_called_a_broken_property() {
    Visit::wide().still().run("not-guaranteed", "#pbft/too-many-traitors@54", |page| {
        ready(page)?;
        assert!(page.text(".finding")?.starts_with("Not guaranteed here"));
        assert_eq!(
            (page.count(".finding .verdict-icon.failed")?, page.count(".verdict-icon.broken")?),
            (1, 0)
        );
        page.click(".finding button")?;
        assert!(page.text(".properties li.failed")?.contains("It did fail: "));
        axe(page)
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_frame_and_a_phone_show_that_there_is_an_anomaly() {
    Visit::wide().sized(700, 560).still().run("anomaly-frame", "?embed=1#primary-backup@70", |page| {
        assert!(page.text(".finding")?.contains("stale read"));
        page.click(".finding button")?;
        page.wait_for(".properties li.anomaly")?;
        page.screenshot("anomaly-frame")?;
        axe(page)
    });
    Visit::phone().sized(390, 664).dark().still().run("anomaly-phone", "#primary-backup@70", |page| {
        page.tap(".finding .verdict-icon.anomaly")?;
        page.wait_for(".properties li.anomaly")?;
        page.screenshot("anomaly-phone")
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn an_anomaly_of_an_earlier_step_is_not_told_as_the_present_state() {
    Visit::wide().still().run("earlier-anomaly", "#primary-backup@97", |page| {
        ready(page)?;
        assert!(page.text(".finding")?.starts_with("Anomalies so far: "));
        Ok(())
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_view_change_gets_a_neutral_note_while_it_has_two_primaries() {
    Visit::wide().still().run("note", "#pbft/silent-primary@25", |page| {
        assert!(page.text(".finding.harmless")?.starts_with("Two leaders: safe as long as"));
        page.click(".finding button")?;
        assert!(page.text(".properties li.harmless")?.contains("PBFT allows this"));
        assert_eq!(page.count(".finding-mark, .verdict-icon.anomaly, .witness")?, 0);
        axe(page)?;
        page.eval("location.hash = 'pbft/silent-primary@45'")?;
        at_step(page, 45)?;
        assert_eq!(page.count(".finding")?, 0);
        Ok(())
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn simplifications_and_sources_stand_in_the_side_panel() {
    Visit::wide().plain().still().run("about", "#raft", |page| {
        ready(page)?;
        click_text(page, ".notes summary", "Simplifications and sources")?;
        page.wait_for(".notes .simplifications li")?;
        assert!(page.text(".notes .sources")?.contains("Ongaro"));
        axe(page)
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn the_marks_on_the_time_line_have_names_and_do_not_overlap() {
    let overlaps = "return ['.scrubber text', '.scrubber .mark'].some(selector => {
        const boxes = [...document.querySelectorAll(selector)].map(e => e.getBoundingClientRect());
        return boxes.some(a => boxes.some(b => a !== b && a.left < b.right && b.left < a.right));
    })";
    Visit::wide().still().run("marks", "#raft@254", |page| {
        at_step(page, 254)?;
        page.wait_for(".scrubber text")?;
        let names =
            texts(page, "return [...document.querySelectorAll('.scrubber text')].map(e => e.textContent)")?;
        assert_eq!(names, ["partition", "heal", "election", "election"]);
        Ok(())
    });
    Visit::phone().still().run("marks-phone", "#raft/figure-8@96", |page| {
        page.wait_for(".scrubber text")?;
        assert_eq!(page.eval(overlaps)?, false);
        Ok(())
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn two_leaders_are_not_called_safe_where_the_parameters_let_both_commit() {
    Visit::wide().still().run("unsafe-note", "#partition@68", |page| {
        assert!(page.text(".finding.harmless b")?.ends_with("both act as leader"));
        Ok(())
    });
}
