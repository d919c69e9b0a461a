//! Loading the page and its worker: offline, in a frame without an origin, in a sub-folder, and during an update.
//!
//! These visitors have no service worker, as on an insecure origin. `offline.rs` tests the site with one.

use crate::element::IDLE_PAGE;
use crate::errors::enter_sandbox;
use crate::hosts::{copy_folder, copy_of_site, find_entry};
use crate::lessons::go;
use crate::search_and_history::bound;
use crate::steps::{at_step, from_header, open_check, ready, says, step, titled, until_gone};
use anyhow::Result;
use playground_tests::{Page, Server, Visit, site_folder};
use serde_json::json;
use std::collections::BTreeSet;
use std::fs;

/// Has the worker search so many thousand states, without random runs.
pub(crate) fn search(page: &mut Page, thousands: u32) -> Result<()> {
    for (id, value) in [("states", format!("{thousands}000")), ("random-runs", "0".into())] {
        bound(page, id, &value)?;
    }
    page.click(".explore .start")?;
    page.wait_until(&format!(
        "return /{thousands},000 states\\./.test(document.querySelector('.explore .outcome:is(.complete, .cut-short)')?.textContent)"
    ))
}

/// Switches to a run of another system without reloading the page. `address` must begin with the system's slug.
pub(crate) fn switch_to(page: &Page, address: &str) -> Result<()> {
    page.eval_with("location.hash = arguments[0]", &[json!(address)])?;
    let slug = address.split(['/', '@']).next().unwrap_or_default();
    page.wait_for(&format!("[data-protocol={slug}]"))?;
    ready(page)
}

/// Returns whether the page's own thread has requested a file whose address contains this text.
fn has_requested(page: &Page, text: &str) -> Result<bool> {
    Ok(page.requests()?.iter().any(|address| address.contains(text)))
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn in_a_frame_without_an_origin_the_worker_runs_in_the_pages_thread() {
    Visit::wide().still().shared().run("sandboxed-worker", "hosts/talking.html", |page| {
        enter_sandbox(page, "#raft")?;
        ready(page)?;
        page.eval("location.hash = 'pbft'")?;
        page.wait_until("return document.title.includes('PBFT')")?;
        page.click(".playback-buttons .step")?;
        // Keys reach the frame only once the click has given it the focus.
        page.wait_until("return document.hasFocus()")?;
        open_check(page)?;
        search(page, 1)?;
        assert!(has_requested(page, "base.js?attempt=")?, "the page has started a second instance");
        Ok(())
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_page_that_is_open_during_an_update_uses_no_part_and_no_worker_of_the_new_build() -> Result<()> {
    // The site of an older build: its folders have other hashes.
    let site = copy_of_site("updated-site")?;
    let old_folders = ["page-01d01d01d01d01d0", "worker-01d01d01d01d01d0"];
    let new_folders = [find_entry(&site, "page-", "")?, find_entry(&site, "worker-", "")?];
    for (old, new) in old_folders.iter().zip(&new_folders) {
        fs::rename(site.join(new), site.join(old))?;
        let index = site.join("index.html");
        fs::write(&index, fs::read_to_string(&index)?.replace(new, old))?;
    }

    Visit::wide().still().kept().run_of(&site, "/", "updated", "#gossip", |page| {
        ready(page)?;
        copy_folder(&site_folder()?, &site)?;
        fs::remove_dir_all(site.join(old_folders[1]))?;
        fs::remove_file(site.join(old_folders[0]).join("search-jobs.wasm"))?;
        open_check(page)?;
        says(page, ".explore", "reload the page")?;
        fs::remove_dir_all(site.join(old_folders[0]))?;
        from_header(page, "Share")?;
        says(page, "dialog .placeholder", "reload the page")?;
        let requests = page.server().requests();
        assert!(
            !requests.iter().any(|path| new_folders.iter().any(|new| path.contains(new))),
            "{requests:?}"
        );
        titled(page, "ossip")?;

        page.reload()?;
        ready(page)?;
        if page.count(".explore")? == 0 {
            open_check(page)?;
        }
        search(page, 1)?;
        page.expect_errors(&["404"])
    });
    Ok(())
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn in_a_sub_folder_the_page_loads_only_its_own_files_and_only_when_it_needs_them() {
    Visit::wide().still().run_under("/courses/7/files/", "requests", "#raft", |page| {
        ready(page)?;
        switch_systems_and_load_only_those(page)?;
        open_the_help_without_a_network(page)?;
        load_the_worker_on_first_use_into_its_own_thread(page)?;
        check_that_the_content_policy_forbids_other_sources(page)
    });
}

fn switch_systems_and_load_only_those(page: &Page) -> Result<()> {
    for (slug, title) in [("pbft", "PBFT"), ("gossip", "ossip"), ("lock", "ock"), ("raft", "Raft")] {
        page.eval(&format!("location.hash = '{slug}'"))?;
        titled(page, title)?;
        ready(page)?;
    }
    let requests = page.server().requests();
    let mut modules =
        Vec::from_iter(requests.iter().filter_map(|path| path.strip_suffix(".wasm")?.rsplit('/').next()));
    // A chunk is code that several parts share.
    modules.retain(|name| !name.starts_with("chunk_"));
    modules.sort_unstable();
    assert_eq!(modules, ["base_bg", "gossip", "lock", "pbft", "raft"]);
    Ok(())
}

fn open_the_help_without_a_network(page: &Page) -> Result<()> {
    page.allow_network(false)?;
    page.key("?")?;
    page.wait_for(".help kbd")?;
    page.key("Escape")?;
    until_gone(page, "dialog")?;
    page.allow_network(true)
}

fn load_the_worker_on_first_use_into_its_own_thread(page: &mut Page) -> Result<()> {
    assert!(!has_requested(page, "/worker-")?);
    open_check(page)?;
    search(page, 1)?;
    assert!(!has_requested(page, "?attempt=")?, "the page's thread does the worker's job");
    let modules = Vec::from_iter(page.server().requests().into_iter().filter(|path| path.ends_with(".wasm")));
    assert_eq!(modules.len(), BTreeSet::from_iter(&modules).len(), "each is downloaded once: {modules:?}");
    Ok(())
}

fn check_that_the_content_policy_forbids_other_sources(page: &mut Page) -> Result<()> {
    let other_origin = Server::start(&site_folder()?, "/")?;
    page.eval_with(
        "const other = arguments[0]; self.seen = new Set(); \
         addEventListener('securitypolicyviolation', event => seen.add(event.effectiveDirective)); \
         const put = (name, set) => document.body.append(Object.assign(document.createElement(name), set)); \
         put('script', {textContent: 'self.ran = true'}); \
         put('script', {src: other + 'hosts/talking.js'}); \
         put('style', {textContent: 'body { color: red }'}); \
         put('img', {src: other + 'a.png'}); \
         put('iframe', {src: other}); \
         fetch(other).catch(() => {}); \
         setTimeout(() => { try { (0, eval)('self.ran = true') } catch {} })",
        &[other_origin.url("").into()],
    )?;
    page.wait_until("return self.ran || seen.size >= 6")?;
    let forbidden = page.eval("return [self.ran ?? 'nothing ran', ...[...seen].sort()]")?;
    let wanted = [
        "nothing ran",
        "connect-src",
        "frame-src",
        "img-src",
        "script-src",
        "script-src-elem",
        "style-src-elem",
    ];
    assert_eq!(forbidden, json!(wanted));
    page.expect_errors(&["Content Security Policy", "Refused to"])
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_page_waits_for_a_click_in_its_theme_and_then_needs_no_network() {
    Visit::wide().still().kept().run("load-click", IDLE_PAGE, |page| {
        check_that_the_theme_is_set_before_the_first_paint(page)?;
        load_the_module_by_a_click(page)?;
        switch_to(page, "raft")?;
        search_again_without_a_network(page)
    });
}

fn check_that_the_theme_is_set_before_the_first_paint(page: &mut Page) -> Result<()> {
    page.eval("localStorage.setItem('quorum-playground.theme', 'dark')")?;
    page.before_each_load(
        "new MutationObserver(() => { if (document.body) self.firstTheme ??= document.documentElement.dataset.theme }) \
         .observe(document, {childList: true, subtree: true})",
    )?;
    for (query, theme) in [("?load=click", "dark"), ("?load=click&theme=projector", "projector")] {
        go(page, query)?;
        assert_eq!(page.eval("return firstTheme")?, json!(theme));
    }
    Ok(())
}

fn load_the_module_by_a_click(page: &mut Page) -> Result<()> {
    go(page, "?load=click#pbft")?;
    page.wait_for("#run")?;
    assert!(!has_requested(page, "/page-")? && !has_requested(page, "worker")?);
    page.eval("self.bar = document.getElementById('progress')")?;
    assert_eq!(page.eval("return bar.position")?, -1, "the bar is indeterminate");
    page.click("#run")?;
    ready(page)?;
    assert!(has_requested(page, "/page-")?);
    assert_eq!(page.eval("return bar.value")?, 100);
    Ok(())
}

fn search_again_without_a_network(page: &mut Page) -> Result<()> {
    open_check(page)?;
    search(page, 1)?;
    page.allow_network(false)?;
    page.eval("location.hash = 'raft/leader-crash'")?;
    titled(page, "Leader crash")?;
    let opened = step(page)?;
    page.key("ArrowRight")?;
    at_step(page, opened + 1)?;
    search(page, 2)?;
    page.eval("location.hash = 'pbft'")?;
    titled(page, "PBFT")?;
    page.allow_network(true)
}
