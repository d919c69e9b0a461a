//! The manual in the site.

use crate::lesson_editor::says;
use crate::offline::wait_until_stored;
use crate::steps::{click_text, ready, texts};
use playground_tests::Visit;

/// Follows every link and picture of the manual that stays in the site. Returns those that lead nowhere, and sets `visited`.
const CRAWL: &str = "return (async () => {
    const [pages, broken] = [new Map(), []];
    const load = async (path) => {
        const response = await fetch(path);
        return response.ok && new DOMParser().parseFromString(path.endsWith('.html') ? await response.text() : '', 'text/html');
    };
    const links = new Set([new URL('toc.html', location).href]);
    for (const link of links) {
        const { origin, pathname, hash } = new URL(link);
        if (origin !== location.origin) continue;
        const isNew = !pages.has(pathname);
        if (isNew) pages.set(pathname, await load(pathname));
        const [page, isManual] = [pages.get(pathname), pathname.includes('/manual/')];
        if (!page || isManual && hash && !page.getElementById(decodeURIComponent(hash.slice(1)))) broken.push(link);
        for (const element of page && isManual && isNew ? page.querySelectorAll('[href], [src]') : []) {
            links.add(new URL(element.getAttribute('href') ?? element.getAttribute('src'), link).href);
        }
    }
    window.visited = [...pages.keys()];
    return broken;
})()";

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn every_link_of_the_book_resolves_under_a_sub_path() {
    Visit::wide().still().run_under("/courses/7/", "manual-links", "manual/introduction.html", |page| {
        assert_eq!(texts(page, CRAWL)?, [""; 0]);
        let visited = texts(page, "return visited")?;
        for file in [
            "manual/systems/swim.html",
            "manual/examples/lost-write.md",
            "manual/CHANGELOG.html",
            "index.html",
        ] {
            assert!(visited.contains(&format!("/courses/7/{file}")), "{file}");
        }
        Ok(())
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_systems_page_loads_the_engine_only_for_a_scenario() {
    Visit::wide().dark().still().run("manual-system", "manual/systems/pbft.html", |page| {
        page.wait_until("return document.querySelector('.system-figure use').getBBox().width > 50")?;
        let description = page.attribute("meta[property='og:description']", "content")?;
        assert_eq!(description, Some(page.text("main p")?.replace('\n', " ")));
        page.eval("document.querySelector('.scenario').scrollIntoView({ block: 'center' })")?;
        page.screenshot("manual-system")?;
        assert_eq!(page.server().requests().iter().find(|path| path.contains(".wasm")), None);
        page.click(".scenario summary")?;
        page.wait_until(
            "const frame = document.querySelector('quorum-playground').shadowRoot.querySelector('iframe');
             return !!frame?.contentDocument?.querySelector('[data-protocol=pbft] .figures svg')",
        )
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn once_it_has_been_opened_the_manual_and_its_search_work_offline() {
    Visit::wide().still().with_service_worker().run_under("/courses/7/", "manual-offline", "#raft", |page| {
        ready(page)?;
        wait_until_stored(page)?;
        assert_eq!(page.server().requests().iter().find(|path| path.contains("manual/")), None);
        page.goto(&page.server().url("manual/introduction.html"))?;
        // Files are stored in the order of their names, and this is the manual's last.
        page.wait_until("return caches.match('writing-a-protocol.html').then(Boolean)")?;
        page.server().stop();
        page.goto(&page.server().url("manual/?search=gradebook"))?;
        page.wait_for("#mdbook-searchresults a[href*=homework]")?;
        page.click("#mdbook-searchresults a[href*=homework]")?;
        says(page, "main h1", "Homework")
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn the_editor_shows_the_api_beside_the_code() {
    Visit::wide().still().run("manual-editor", "#program", |page| {
        click_text(page, ".program button", "API")?;
        page.wait_until(
            "const [frame, editor] = document.querySelectorAll('.program-reference, #program-editor');
             return !!editor && frame.contentDocument.body?.textContent.includes('setTimer(name')
                 && frame.getBoundingClientRect().right <= editor.getBoundingClientRect().left",
        )?;
        page.screenshot("manual-editor")
    });
}
