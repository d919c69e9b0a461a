//! The main view with nothing unfolded: a large stage, and one side panel.

use crate::steps::{
    at_step, axe, choose, click_text, figure_lines, from_header, open_panel, place, ready, step,
};
use anyhow::Result;
use playground_tests::{Page, Visit};

fn is_shown(page: &Page, selector: &str) -> Result<bool> {
    Ok(page.eval(&format!("return !!document.querySelector('{selector}')?.getClientRects().length"))? == true)
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn the_nodes_fill_a_large_stage_but_for_a_margin_and_move_only_for_a_tool() {
    for (width, height, share) in [(1366, 657, 0.45), (1440, 900, 0.6)] {
        Visit::wide().plain().still().sized(width, height).run("side-panel", "#raft", |page| {
            ready(page)?;
            assert_eq!(step(page)?, 0);
            let [.., w, h] = place(page, ".picture")?;
            assert!(w * h >= f64::from(width * height) * share, "{w}×{h} of {width}×{height}");
            let [x, y, w, h] = place(page, ".stage-figure")?;
            let [left, top, across, down] = place(page, ".nodes")?;
            let margins = [left - x, top - y, x + w - left - across, y + h - top - down];
            assert!(margins.iter().all(|margin| (12.0..64.0).contains(margin)), "{margins:?}");
            axe(page)?;
            let before = place(page, "[data-lit=n3] .node-card")?;
            choose(page)?;
            assert_eq!(place(page, "[data-lit=n3] .node-card")?, before);
            page.key("4")?;
            page.wait_for(".inspected .heading")?;
            assert_eq!(place(page, "[data-lit=n3] .node-card")?, before);
            page.key("Escape")?;
            let side_width = |page: &Page| anyhow::Ok(place(page, ".side")?[2].round());
            assert_eq!(side_width(page)?, 286.0);
            for (key, opens) in [("m", ".measures"), ("x", ".explore .questions")] {
                page.key(key)?;
                page.wait_for(opens)?;
                assert_eq!(side_width(page)?, (f64::from(width) * 0.34).round(), "{opens}");
            }
            axe(page)?;
            Ok(())
        });
    }
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn what_an_expert_unfolds_stays_open() {
    Visit::wide().plain().still().run("unfolded", "#raft", |page| {
        let shown =
            |page: &Page| anyhow::Ok([is_shown(page, ".seed")?, is_shown(page, ".spacetime-figure")?]);
        ready(page)?;
        assert_eq!(shown(page)?, [false; 2]);
        page.click(".unfold")?;
        page.click(".spacetime-fold")?;
        page.reload()?;
        ready(page)?;
        assert_eq!(shown(page)?, [true; 2]);
        Ok(())
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_phone_has_the_caption_under_the_picture_and_its_terms_explain_themselves() {
    Visit::phone().plain().still().sized(390, 664).run("premise", "#raft", |page| {
        ready(page)?;
        let before = place(page, "[data-lit=n3] .node-card")?;
        axe(page)?;
        click_text(page, ".story .term", "majority")?;
        assert!(page.text(".notice")?.contains("more than half"));
        page.tap(".playback-buttons .step")?;
        at_step(page, 1)?;
        page.eval("scrollTo(0, 0)")?;
        assert_eq!(place(page, "[data-lit=n3] .node-card")?, before);
        Ok(())
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn next_tells_once_what_two_servers_do() {
    Visit::wide().plain().still().run("next-once", "", |page| {
        ready(page)?;
        assert!(figure_lines(page)?[0].contains("x ← 7 (term 1, conflicts"));
        page.click(".playback-buttons .next")?;
        at_step(page, 176)?;
        assert!(page.text(".why-sentence")?.ends_with("Similarly for n2."));
        Ok(())
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_drag_that_begins_on_a_card_cuts_nothing() {
    Visit::wide().plain().still().run("cut-from-words", "#raft", |page| {
        ready(page)?;
        let (left, right) = (page.center("[data-lit=n4] .role")?, page.center("[data-lit=n1] .role")?);
        page.drag(&[left, (left.0, left.1 + 110.0), (right.0, right.1 + 110.0)])?;
        assert_eq!((step(page)?, page.count(".fence, .tick")?), (0, 0));
        Ok(())
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_finished_request_has_no_counter_and_replay_keeps_the_focus() {
    Visit::wide().plain().still().run("replies", "#pbft@30", |page| {
        ready(page)?;
        assert_eq!(page.count("[data-lit=n4] .node-counter")?, 0);
        page.eval("document.querySelector('.caption.over .next').focus()")?;
        page.key("Shift+Tab")?;
        page.key("Enter")?;
        page.wait_until("return document.activeElement.id === 'stage'")
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_frame_shows_the_diagram_alone() {
    Visit::wide().still().sized(700, 500).run(
        "spacetime-alone",
        "?embed=1&panel=spacetime#paxos/duel@40",
        |page| {
            page.wait_for(".spacetime-figure .stroke")?;
            assert!(place(page, ".spacetime-figure")?[3] > 250.0 && !is_shown(page, ".stage-figure")?);
            axe(page)
        },
    );
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_question_has_the_same_answer_after_a_reload() {
    Visit::wide().still().run("since", "?question=Who%3F&goal=n1%20is%20leader#raft", |page| {
        let says = |page: &Page, words: &str| {
            page.wait_until(&format!(
                "return document.querySelector('.question .verdict')?.textContent === '{words}'"
            ))
        };
        says(page, "Not yet.")?;
        (0..6).try_for_each(|_| page.key("Shift+ArrowRight"))?;
        at_step(page, 25)?;
        page.reload()?;
        says(page, "Yes, at step 7.")
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn panels_leave_the_finding_in_sight() {
    Visit::wide().plain().still().run("in-sight", "#pbft/too-many-traitors@54", |page| {
        ready(page)?;
        open_panel(page, "Events")?;
        page.wait_for(".events")?;
        choose(page)?;
        assert!(is_shown(page, ".finding")?);
        page.screenshot("in-sight")
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn why_opens_the_guards_and_on_a_phone_scrolls_to_them() {
    Visit::phone().plain().still().sized(390, 664).run("why", "#raft@60", |page| {
        ready(page)?;
        page.tap(".why-more")?;
        assert!(page.text(".reason .guard")?.contains("no leader heard"));
        assert!(place(page, ".reason .guard")?[1] < place(page, ".foot")?[1]);
        page.tap(".inspected .heading button")?;
        page.wait_until("return scrollY === 0")?;
        from_header(page, "Search")?;
        page.wait_until("return document.querySelector('.explore')?.getBoundingClientRect().top < 100")
    });
}
