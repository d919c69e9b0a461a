//! The site on servers that redirect, have no folder indexes, fail or hang.

use crate::element::{IDLE_PAGE, VISIT, event, host_folder, open_host};
use crate::offline::{fetched, wait_until_stored};
use crate::steps::{at_step, ready};
use anyhow::Result;
use playground_tests::{Page, site_folder};
use serde_json::json;
use std::fs;

fn response(status: u16, header: &str, body: &str) -> String {
    let length = body.len();
    format!(
        "HTTP/1.1 {status} \r\n{header}\r\ncache-control: no-store\r\ncontent-length: {length}\r\n\r\n{body}"
    )
}

fn text_response(status: u16, body: &str) -> String {
    response(status, "content-type: text/plain", body)
}

/// Makes the server of `/site/` answer as npm's `serve` does: `index.html` loses its name, its query and the folder's slash.
fn use_clean_urls(page: &Page) -> Result<()> {
    let html = fs::read_to_string(site_folder()?.join("index.html"))?;
    page.server().answer_with("/site/index.html", &response(301, "location: /site", ""));
    page.server().answer_with("/site", &response(200, "content-type: text/html", &html));
    Ok(())
}

/// Opens a host page with two figures, and checks that they have their attributes and link to the site's page at `path`.
fn check_figures(page: &mut Page, name: &str, path: &str) -> Result<()> {
    let figure =
        |id| format!("<quorum-playground id={id} scenario=paxos step=4 height=300></quorum-playground>");
    open_host(page, &host_folder(name)?, &["a", "b"].map(figure).concat())?;
    for id in ["a", "b"] {
        event(page, id, "ready")?;
        let script =
            format!("return {id}.getState().then(state => [state.step, new URL(state.url).pathname])");
        assert_eq!(page.eval(&script)?, json!([4, path]));
    }
    Ok(())
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn figures_load_from_a_server_without_folder_indexes() {
    VISIT.run_under("/site/", "no-indexes", IDLE_PAGE, |page| {
        page.server().answer_with("/site/", &text_response(403, "Forbidden"));
        check_figures(page, "no-indexes", "/site/index.html")
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn figures_and_the_page_load_from_a_server_that_shortens_addresses() {
    VISIT.with_service_worker().run_under("/site/", "clean-urls", IDLE_PAGE, |page| {
        use_clean_urls(page)?;
        check_figures(page, "clean-urls", "/site/")?;

        page.goto(&page.server().url("?step=5#paxos").replace("/?", "?"))?;
        at_step(page, 5)?;
        wait_until_stored(page)?;
        page.goto(&page.server().url("index.html?step=6#paxos"))?;
        at_step(page, 6)?;
        assert_eq!(page.eval("return location.pathname")?, "/site/", "copied links must work on the server");
        // The page at `/site` has asked for its files in the wrong folder.
        page.expect_errors(&["404", "MIME type"])
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_stored_lesson_outlasts_every_failure_and_goes_only_with_its_file() {
    VISIT.with_service_worker().run("failing-server", "#raft", |page| {
        ready(page)?;
        wait_until_stored(page)?;
        let fetched_after = |answer: &str| {
            page.server().answer_with("/week1.md", answer);
            fetched(page, "week1.md")
        };
        let store = || {
            assert_eq!(fetched_after(&text_response(200, "# Week 1"))?, "# Week 1");
            page.wait_until("return caches.match('week1.md').then(Boolean)")
        };
        for status in [404, 410] {
            store()?;
            assert_eq!(fetched_after(&text_response(status, "Gone"))?, "Gone");
            assert_eq!(fetched_after(&text_response(503, "Busy"))?, "Busy");
        }
        store()?;
        let errors = [403, 429, 500, 503].map(|status| text_response(status, "Sorry"));
        let no_lessons = ["", "<!DOCTYPE html><p>Log in", "Down for maintenance", "{}"]
            .map(|body| text_response(200, body));
        let unfinished = [text_response(200, "# Week 2, whole").replace(", whole", ""), String::new()];
        for answer in errors.iter().chain(&no_lessons).chain(&unfinished) {
            assert_eq!(fetched_after(answer)?, "# Week 1", "{answer}");
        }
        page.server().answer_with("/service-worker.js", &text_response(404, "No site"));
        assert_eq!(fetched_after(&text_response(404, "No site"))?, "# Week 1");
        page.server().stop();
        assert_eq!(fetched(page, "week1.md")?, "# Week 1");
        page.expect_errors(&["week1.md", "404"])
    });
}
