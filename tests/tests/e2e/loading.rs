//! Loading the page and its worker: offline, in a frame without an origin, in a sub-folder, and during an update.
//!
//! These visitors have no service worker, as on an insecure origin. `offline.rs` tests the site with one.

use crate::errors::enter_sandbox;
use crate::hosts::{copy_folder, copy_of_site, files_of, find_entry};
use crate::protocols::titled;
use crate::search_and_history::bound;
use crate::steps::{at_step, open_check, ready, step};
use anyhow::{Context, Result};
use playground_tests::{Page, Server, Visit, site_folder};
use serde_json::json;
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

/// Returns whether the page's own thread has requested a file whose address contains this text.
fn has_requested(page: &Page, text: &str) -> Result<bool> {
    Ok(page.requests()?.iter().any(|address| address.contains(text)))
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn switching_to_another_system_makes_no_request() {
    Visit::wide().still().run("switching", "#raft", |page| {
        ready(page)?;
        let requests = page.requests()?;
        for (slug, title) in [("pbft", "PBFT"), ("gossip", "ossip"), ("lock", "ock"), ("raft", "Raft")] {
            page.eval(&format!("location.hash = '{slug}'"))?;
            titled(page, title)?;
            ready(page)?;
        }
        assert_eq!(page.requests()?, requests);
        let modules = requests.iter().filter(|address| address.ends_with(".wasm"));
        assert_eq!(modules.count(), 1, "the preloaded module is not requested again");
        Ok(())
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn the_worker_is_loaded_on_first_use_and_runs_in_a_thread_of_its_own() {
    Visit::wide().still().run("worker-thread", "#raft", |page| {
        ready(page)?;
        assert!(!has_requested(page, "/worker-")?);
        open_check(page)?;
        search(page, 1)?;
        assert!(!has_requested(page, "worker_bg.wasm")?, "the page's thread does the worker's job");
        Ok(())
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_loaded_page_and_a_cached_worker_need_no_network() {
    Visit::wide().still().kept().run("offline", "#raft", |page| {
        ready(page)?;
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
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn the_help_opens_without_a_network() {
    Visit::wide().still().run("offline-help", "#raft", |page| {
        ready(page)?;
        page.allow_network(false)?;
        page.key("?")?;
        page.wait_for(".help kbd")?;
        page.allow_network(true)
    });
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
        assert!(has_requested(page, "worker_bg.wasm")?);
        Ok(())
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn in_a_sub_folder_each_file_is_found_beside_the_page() {
    Visit::wide().still().run_under("/courses/7/files/", "sub-path-more", "#lock", |page| {
        ready(page)?;
        open_check(page)?;
        search(page, 1)
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn before_a_click_the_first_picture_is_shown_and_no_module_is_requested() {
    Visit::wide().still().run("load-click", "?load=click#pbft", |page| {
        page.wait_for("#run")?;
        assert_eq!(page.text(".first-name")?, "PBFT");
        assert!(!has_requested(page, "playground-web")? && !has_requested(page, "worker")?);
        page.eval("self.bar = document.getElementById('progress')")?;
        assert_eq!(page.eval("return bar.position")?, -1, "the bar is indeterminate");
        page.click("#run")?;
        ready(page)?;
        assert!(has_requested(page, "playground-web")?);
        assert_eq!(page.eval("return bar.value")?, 100);
        Ok(())
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn the_theme_is_set_before_there_is_anything_to_paint() {
    Visit::wide().still().run("early-theme", "hosts/plain.html", |page| {
        let home = page.eval("return location.href.split('hosts/')[0]")?;
        let home = home.as_str().context("an address")?;
        page.eval("localStorage.setItem('quorum-playground.theme', 'dark')")?;
        page.before_each_load(
            "new MutationObserver(() => { if (document.body) self.firstTheme ??= document.documentElement.dataset.theme }) \
             .observe(document, {childList: true, subtree: true})",
        )?;
        for (query, theme) in [("?load=click", "dark"), ("?load=click&theme=projector", "projector")] {
            page.goto(&format!("{home}{query}"))?;
            assert_eq!(page.eval("return firstTheme")?, json!(theme));
        }
        Ok(())
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn the_content_policy_forbids_what_is_not_the_sites_own() {
    Visit::wide().still().run("policy", "#raft", |page| {
        ready(page)?;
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
        let wanted = ["nothing ran", "connect-src", "frame-src", "img-src", "script-src", "script-src-elem", "style-src-elem"];
        assert_eq!(forbidden, json!(wanted));
        page.expect_errors(&["Content Security Policy", "Refused to"])
    });
}

/// A browser's cache can then never supply a file of another build.
#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn every_script_style_and_module_of_the_page_has_a_hash_in_its_path() -> Result<()> {
    // Trunk drops a hash's leading zeros.
    let is_hash = |word: &str| word.len() >= 10 && word.chars().all(|c| c.is_ascii_hexdigit());
    let mut unhashed = files_of(&site_folder()?, "")?;
    // Lecturers, host pages and readers refer to these by name.
    let is_public = |file: &str| {
        ["course/", "element/", "hosts/", "manual/"].iter().any(|folder| file.starts_with(folder))
    };
    unhashed.retain(|file| !is_public(file) && !file.split(['-', '_', '.', '/']).any(is_hash));
    unhashed.sort();
    assert_eq!(
        unhashed,
        [
            "LICENSE-Inter.txt",
            "catalogue/programs.json",
            "catalogue/thumbnails.svg",
            "index.html",
            "service-worker.js"
        ]
    );
    Ok(())
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_page_that_is_open_during_an_update_does_not_use_the_new_worker() -> Result<()> {
    // The site of an older build: its worker has another hash.
    const OLD_WORKER: &str = "worker-01d01d01d01d01d0";
    let site = copy_of_site("updated-site")?;
    let new_worker = find_entry(&site, "worker-", "")?;
    fs::rename(site.join(&new_worker), site.join(OLD_WORKER))?;
    let index = site.join("index.html");
    fs::write(&index, fs::read_to_string(&index)?.replace(&new_worker, OLD_WORKER))?;

    Visit::wide().still().kept().run_of(&site, "/", "updated", "#gossip", |page| {
        ready(page)?;
        fs::remove_dir_all(site.join(OLD_WORKER))?;
        copy_folder(&site_folder()?, &site)?;
        open_check(page)?;
        page.wait_until(
            "return document.querySelector('.explore')?.textContent.includes('reload the page')",
        )?;
        assert!(!has_requested(page, &new_worker)?);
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
fn a_worker_that_could_not_be_loaded_is_fetched_again_on_request() -> Result<()> {
    for missing in ["worker.js", "worker_bg.wasm"] {
        let site = copy_of_site("site-with-missing-worker")?;
        let file = site.join(find_entry(&site, "worker-", "")?).join(missing);
        let content = fs::read(&file)?;
        fs::remove_file(&file)?;
        Visit::wide().still().run_of(&site, "/", "missing-worker", "#raft", |page| {
            ready(page)?;
            open_check(page)?;
            page.wait_until(
                "return document.querySelector('.explore')?.textContent.includes('could not be loaded')",
            )?;
            fs::write(&file, &content)?;
            assert_eq!(page.text(".explore .start")?, "Try again");
            search(page, 1)?;
            page.expect_errors(&["404", "worker"])
        });
    }
    Ok(())
}
