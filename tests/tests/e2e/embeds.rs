//! In a frame: fewer controls, a poster that waits, a page around that leads.

use crate::steps::{TOGGLE, ready, step};
use playground_tests::Visit;

const FRAME: Visit = Visit::wide().sized(720, 560).still();

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn an_embed_shows_stage_why_line_and_a_short_transport() {
    FRAME.run("embed", "?embed=1&controls=min#raft@174", |page| {
        ready(page)?;
        page.wait_for(".why-sentence")?;
        page.wait_for(".full")?;
        for absent in [".top", ".side", ".more-controls"] {
            assert_eq!(page.count(absent)?, 0, "{absent}");
        }
        assert_eq!(page.count(".playback-buttons .button")?, 4);
        let address = page.attribute(".full", "href")?.unwrap_or_default();
        assert!(address.contains("/#v1.") && address.ends_with("@174"), "{address}");
        page.screenshot("embed")
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn pause_stays_even_without_controls() {
    FRAME.run("embed-none", "?embed=1&controls=none", |page| {
        ready(page)?;
        assert_eq!(page.count(".playback-buttons .button")?, 1);
        page.click(TOGGLE)?;
        page.wait_until(
            "return document.querySelector('.playback-buttons .primary').textContent === 'Pause'",
        )?;
        page.wait_for(".full")
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_poster_waits_for_a_click() {
    FRAME.run("embed-click", "?embed=1&load=click#raft@174", |page| {
        page.wait_for("#run")?;
        assert_eq!(page.eval("return document.body.dataset.state")?, "waiting");
        let modules =
            "return performance.getEntriesByType('resource').filter(e => e.name.endsWith('.wasm')).length";
        assert_eq!(page.eval(modules)?, 0);
        page.click("#run")?;
        ready(page)?;
        assert_eq!(step(page)?, 174);
        Ok(())
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn the_page_around_leads_and_is_told() {
    Visit::wide().still().run("embed-talks", "hosts/talking.html", |page| {
        page.wait_until("return document.querySelector('#said').textContent.includes('\"type\":')")?;
        page.eval("run.contentWindow.postMessage({type: 'seek', step: 174}, location.origin)")?;
        page.click("button[data-type=step]")?;
        page.wait_until("return document.querySelector('#said').textContent.includes('\"step\":175')")?;
        page.click("button[data-type=back]")?;
        page.wait_until("return document.querySelector('#said').textContent.includes('\"step\":174')")?;
        page.click("button[data-type=reset]")?;
        page.wait_until("return document.querySelector('#said').textContent.includes('\"step\":0')")?;
        page.click("button[data-type=play]")?;
        page.wait_until("return document.querySelector('#said').textContent.includes('\"playing\":true')")
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn the_page_around_is_told_what_was_wrong_with_its_command() {
    Visit::wide().still().run("embed-refuses", "hosts/talking.html", |page| {
        page.wait_until("return document.querySelector('#said').textContent.includes('\"type\":')")?;
        for (message, wanted) in [
            ("{type: 'explode'}", "type must be play, pause"),
            ("{type: 'seek', step: 'far'}", "step must be a number"),
            ("{type: 'load', link: 'v1.garbage'}", "This link can't be opened"),
        ] {
            page.eval(&format!("run.contentWindow.postMessage({message}, location.origin)"))?;
            page.wait_until(&format!(
                "return document.querySelector('#said').textContent.includes({wanted:?})"
            ))?;
        }
        page.eval("run.contentWindow.postMessage({type: 'seek', step: 3}, location.origin)")?;
        page.wait_until("return document.querySelector('#said').textContent.includes('\"step\":3')")
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn the_link_to_the_full_page_keeps_a_question_and_links_0_hides_it() {
    FRAME.run("embed-links", "?embed=1&question=Why&goal=violation#raft@20", |page| {
        page.wait_for(".full")?;
        let address = page.attribute(".full", "href")?.unwrap_or_default();
        assert!(address.contains("question=Why") && !address.contains("embed"), "{address}");
        page.goto(&page.server().url("?embed=1&controls=full&links=0#raft@20"))?;
        ready(page)?;
        assert_eq!(page.count("a[target=_blank]")?, 0);
        Ok(())
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_frame_suggests_no_other_scenario_at_its_end() {
    FRAME.run("embed-end", "?embed=1#raft@254", |page| {
        assert_eq!(page.text(".caption.over .button-row")?, "Replay");
        Ok(())
    });
}
