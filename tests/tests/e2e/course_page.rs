//! Runs as figures in a course page: their height, their theme, their still pictures, and small frames.

use crate::element::{IDLE_PAGE, VISIT, event, host_folder, open_host};
use crate::steps::{click_text, from_header, is_shown, place, ready, settle};
use anyhow::Context;
use playground_tests::{Page, Visit};
use serde_json::json;

/// The attributes of the figures of a page.
const FIGURES: [&str; 5] = [
    "scenario=raft/live",
    "scenario=quorum/old-read panel=topology,timeline",
    "scenario=paxos/duel@40 controls=full panel=stage,spacetime",
    "scenario=pbft/silent-primary",
    "scenario=two-phase-commit/one-no panel=stage,timeline,state",
];
const HEIGHTS: &str =
    "return [...document.querySelectorAll('quorum-playground')].map(figure => figure.offsetHeight)";

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn figures_keep_the_height_that_they_have_reserved_and_follow_the_theme_of_their_page() {
    VISIT.run("course-page", IDLE_PAGE, |page| {
        let tag =
            |(index, own)| format!("<quorum-playground id=f{index} load=click {own}></quorum-playground>");
        let body: String = FIGURES.into_iter().enumerate().map(tag).collect();
        open_host(page, &host_folder("course-page")?, &body)?;
        let posters = "[f2, f3].map(figure => figure.shadowRoot.querySelector('img')?.src.split('/').pop())";
        page.wait_until(&format!("return {posters}.join() === 'paxos.svg,pbft.silent-primary.svg'"))?;
        let set_width =
            |page: &Page, width: u32| page.eval(&format!("document.body.style.width = '{width}px'"));
        set_width(page, 360)?;
        let narrow = page.eval(HEIGHTS)?;
        set_width(page, 760)?;
        let wide = page.eval(HEIGHTS)?;
        assert_eq!([&narrow[3], &wide[3]], [720, 560]);

        for index in 0..FIGURES.len() {
            page.eval(&format!(
                "f{index}.scrollIntoView(); f{index}.shadowRoot.querySelector('button').click()"
            ))?;
            event(page, &format!("f{index}"), "ready")?;
        }
        page.wait_until("return messages.filter(message => message.type === 'resize').length >= 5")?;
        page.eval("return f4.seek(9)")?;
        assert_eq!(page.eval(HEIGHTS)?, wide);
        set_width(page, 360)?;
        page.eval("f4.scrollIntoView()")?;
        page.wait_until("return messages.some(message => message.height === 1000)")?;
        assert_eq!(page.eval(HEIGHTS)?, narrow);

        page.eval("document.body.style.color = 'oklch(0.9 0 0)'")?;
        page.wait_until("return f4.shadowRoot.querySelector('.box').classList.contains('dark')")?;
        // A driver cannot enter a frame in a shadow root, so a copy of the frame gets the same message.
        page.eval(
            "const {src} = f4.shadowRoot.querySelector('iframe'); \
             document.body.prepend(Object.assign(document.createElement('iframe'), {id: 'plain', height: 700, src}))",
        )?;
        page.enter_frame("#plain")?;
        ready(page)?;
        page.leave_frame()?;
        page.eval("plain.contentWindow.postMessage('theme:dark', '*')")?;
        page.enter_frame("#plain")?;
        page.wait_until("return document.documentElement.dataset.theme === 'dark'")
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_small_frame_has_its_cluster_its_figure_and_a_usable_timeline() {
    VISIT.run("small-frames", IDLE_PAGE, |page| {
        for (visit, run) in [
            (Visit::phone().still().sized(320, 720), "pbft/silent-primary@30"),
            (Visit::phone().still().sized(320, 720), "raft/live"),
            (Visit::wide().still().sized(640, 400), "raft/figure-8@40"),
        ] {
            page.become_viewer(&visit)?;
            page.goto(&page.server().url(&format!("?embed=1#{run}")))?;
            ready(page)?;
            page.wait_for(".figure-room svg")?;
            settle(page)?;
            assert!(is_shown(page, ".title-row h1")? && is_shown(page, ".stage-svg")?, "{run}");
            assert!(place(page, ".transport-track")?[2] >= 100.0, "{run}");
            let outside = page.eval(
                "const parts = document.querySelectorAll('.node-card, .figure-room svg, .why, .foot'); \
                 const isOutside = ({left, top, right, bottom}) => Math.min(left, top, innerWidth - right, innerHeight - bottom) < -1; \
                 return [...parts].filter(part => isOutside(part.getBoundingClientRect())).length",
            )?;
            assert_eq!(outside, 0, "{run}");
        }
        page.eval("dispatchEvent(new Event('beforeprint'))")?;
        page.wait_until("return document.querySelector('.printed')?.textContent.startsWith('Raft · Figure 8')")?;
        assert_eq!(page.count(".printed .node-card")?, 5);
        Ok(())
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn the_share_dialog_writes_a_tag_whose_still_picture_shows_before_it_loads() {
    Visit::wide().still().run("still-picture", "#paxos/duel@40", |page| {
        ready(page)?;
        from_header(page, "Share")?;
        click_text(page, ".share-tabs button", "Embed")?;
        click_text(page, ".snippet-form label", "Load on click")?;
        click_text(page, ".snippet-form label", "Still picture")?;
        page.wait_until("return document.querySelector('#share-code').value.includes('<img')")?;
        let code = page.eval("return document.querySelector('#share-code').value")?;
        // The host's policy forbids inline styles.
        let code = code.as_str().context("a text")?.replace(" style=\"max-width:100%;height:auto\"", "");
        open_host(page, &host_folder("still-picture")?, &code)?;
        let picture = "document.querySelector('quorum-playground').shadowRoot.querySelector('img')";
        page.wait_until(&format!("return {picture}?.naturalWidth > 0"))?;
        let shown =
            page.eval(&format!("return [{picture}.src.slice(0, 18), {picture}.alt.split('. ')[0]]"))?;
        assert_eq!(shown, json!(["data:image/svg+xml", "Paxos · Duelling proposers, without back-off"]));
        Ok(())
    });
}
