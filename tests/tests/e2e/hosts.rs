//! The page on other people's hosts: web servers with stock file types, slide decks, and pages that size their frames.

use crate::element::IDLE_PAGE;
use crate::steps::ready;
use anyhow::{Context, Result};
use playground_tests::{Page, Visit, site_folder, target_folder};
use serde_json::json;
use std::fs;
use std::path::{Path, PathBuf};

/// Returns the paths of all files of a site, relative to its folder.
pub(crate) fn files_of(site: &Path, folder: &str) -> Result<Vec<String>> {
    let mut files = Vec::new();
    for entry in fs::read_dir(site.join(folder))? {
        let path = format!("{folder}{}", entry?.file_name().to_string_lossy());
        if site.join(&path).is_dir() {
            files.extend(files_of(site, &format!("{path}/"))?);
        } else {
            files.push(path);
        }
    }
    Ok(files)
}

/// Copies a folder's content into another, replacing files of the same name.
pub(crate) fn copy_folder(from: &Path, to: &Path) -> Result<()> {
    for file in files_of(from, "")? {
        let copy = to.join(&file);
        fs::create_dir_all(copy.parent().context("a file has a folder")?)?;
        fs::copy(from.join(file), copy)?;
    }
    Ok(())
}

/// Returns a fresh copy of the site, for a test that damages it.
pub(crate) fn copy_of_site(name: &str) -> Result<PathBuf> {
    let folder = target_folder().join(name);
    let _ = fs::remove_dir_all(&folder);
    copy_folder(&site_folder()?, &folder)?;
    Ok(folder)
}

/// Returns the path of the base of the page's module, relative to the site.
pub(crate) fn base_module() -> Result<String> {
    Ok(find_entry(&site_folder()?, "page-", "")? + "/base_bg.wasm")
}

/// Returns the name of the site's file or folder that has a hash between `prefix` and `suffix`.
pub(crate) fn find_entry(site: &Path, prefix: &str, suffix: &str) -> Result<String> {
    let mut names =
        fs::read_dir(site)?.flatten().map(|entry| entry.file_name().to_string_lossy().into_owned());
    names
        .find(|name| name.starts_with(prefix) && name.ends_with(suffix))
        .with_context(|| format!("no {prefix}*{suffix}"))
}

/// Replaces the host page's content by a frame of the page. The host sends `on_load` to it when it has loaded, and records what the
/// frame sends in `received`. The frame is `box`.
fn embed(page: &Page, suffix: &str, height_px: u32, on_load: &[&str]) -> Result<()> {
    page.eval_with(
        "const [suffix, height, onLoad] = arguments; \
         const frame = Object.assign(document.createElement('iframe'), {id: 'box', width: 700, height, src: '../index.html' + suffix}); \
         frame.onload = () => onLoad.forEach(message => frame.contentWindow.postMessage(message, '*')); \
         self.received = []; \
         addEventListener('message', ({source, data}) => { \
           if (source === frame.contentWindow) received.push(typeof data === 'string' ? JSON.parse(data) : data) }); \
         document.body.replaceChildren(frame)",
        &[json!(suffix), json!(height_px), json!(on_load)],
    )?;
    Ok(())
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_slide_that_starts_before_the_program_runs_plays() {
    Visit::wide().run("early-slide", "hosts/plain.html", |page| {
        for (messages, plays) in [(&["slide:start"][..], true), (&["slide:start", "slide:stop"], false)] {
            // With `load=click` the program cannot run before the messages have arrived.
            embed(page, "?embed=1&load=click#raft@20", 560, messages)?;
            let last = messages[messages.len() - 1];
            page.wait_until(&format!(
                "return box.contentDocument.getElementById('loader')?.dataset.slide === '{last}'"
            ))?;
            page.eval("box.contentDocument.getElementById('run').click()")?;
            page.wait_until("return received.some(message => message.type === 'resize')")?;
            if plays {
                page.wait_until("return received.some(message => message.playing)")?;
            } else {
                assert_eq!(
                    page.eval(
                        "return box.contentDocument.querySelector('.playback-buttons .primary').textContent"
                    )?,
                    "Play"
                );
            }
        }
        Ok(())
    });
}

const LAST_HEIGHT: &str = "received.findLast(message => message.type === 'resize')?.height";

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn the_height_is_that_of_the_content_whatever_the_frames_is() {
    Visit::wide().sized(900, 1600).still().run("frame-height", "hosts/plain.html", |page| {
        let mut heights = Vec::new();
        for frame_px in [300, 1500] {
            // The page removes `step` from its address at once; the host still knows the frame by its `src`.
            embed(page, "?embed=1&step=174#raft", frame_px, &[])?;
            compare_the_three_resize_messages(page)?;
            page.wait_until(&format!("return {LAST_HEIGHT}"))?;
            heights.push(page.eval(&format!("return {LAST_HEIGHT}"))?.as_u64().context("a height")?);
        }
        let height = heights[0];
        assert_eq!(heights[1], height);
        assert!(300 < height && height < 1500, "{height}");
        // At that height nothing needs scrolling.
        page.eval(&format!("box.height = {height}"))?;
        page.wait_until(&format!("return box.contentDocument.documentElement.scrollHeight === {height}"))?;
        // Another width changes it, without a step of the run.
        page.eval("box.width = 400")?;
        page.wait_until(&format!("return {LAST_HEIGHT} !== {height}"))?;
        page.eval("box.width = 700")?;
        page.wait_until(&format!("return {LAST_HEIGHT} === {height}"))
    });
}

fn compare_the_three_resize_messages(page: &Page) -> Result<()> {
    page.wait_until("return received.some(message => message.context)")?;
    let (source, height) =
        (page.eval("return box.src")?, page.eval("return received.find(m => m.height).height")?);
    let expected = json!([
        {"source": "quorum-playground", "v": 1, "type": "resize", "height": height},
        {"subject": "lti.frameResize", "height": height},
        {"src": source, "context": "iframe.resize", "height": height},
    ]);
    assert_eq!(page.eval("return received.filter(message => message.height).slice(0, 3)")?, expected);
    Ok(())
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn published_files_have_a_type_on_stock_nginx_and_a_hash_in_their_path() {
    Visit::wide().still().run("file-types", IDLE_PAGE, |page| {
        check_the_types_on_stock_nginx(page)?;
        check_the_hashes_in_paths()
    });
}

fn check_the_types_on_stock_nginx(page: &Page) -> Result<()> {
    let mut files = files_of(&site_folder()?, "")?;
    // A lesson and the result of its check are read as bytes, whatever their type. The manual's examples are downloads.
    files.retain(|file| {
        !file.ends_with(".md") && !file.ends_with(".bin") && !file.starts_with("manual/examples/")
    });
    assert!(files.iter().any(|file| file.ends_with("/start-worker.js")), "{files:?}");
    let types = page.eval_with(
        "return Promise.all(arguments[0].map(file => fetch(file, {method: 'HEAD'}) \
         .then(response => response.ok && response.headers.get('content-type'))))",
        &[json!(files)],
    )?;
    for (at, file) in files.iter().enumerate() {
        assert_ne!(types[at].as_str().context(file.clone())?, "application/octet-stream", "{file}");
    }
    Ok(())
}

/// Checks that the site's paths contain hashes, so that a browser's cache never supplies a file of another build.
fn check_the_hashes_in_paths() -> Result<()> {
    // Trunk drops a hash's leading zeros.
    let is_hash = |word: &str| word.len() >= 10 && word.chars().all(|c| c.is_ascii_hexdigit());
    let mut unhashed = files_of(&site_folder()?, "")?;
    // Lecturers, host pages and readers refer to these files by name.
    let is_public = |file: &str| {
        ["course/", "element/", "hosts/", "manual/", "share/"].iter().any(|folder| file.starts_with(folder))
    };
    unhashed.retain(|file| !is_public(file) && !file.split(['-', '_', '.', '/']).any(is_hash));
    unhashed.sort();
    assert_eq!(
        unhashed,
        ["LICENSE-Inter.txt", "catalogue/thumbnails.svg", "index.html", "service-worker.js", "vote.html"]
    );
    Ok(())
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn each_mistake_in_hosting_the_site_is_named_as_the_cause() -> Result<()> {
    let site = copy_of_site("badly-hosted-site")?;
    Visit::wide().run_of(&site, "/", "badly-hosted", IDLE_PAGE, |page| {
        page.open_file(&site.join("index.html"))?;
        assert_cause(page, "Start a web server")?;
        serve_a_script_with_the_wrong_type(page, &site)?;
        // The local file can report errors until the browser has left it.
        page.expect_errors(&["file://"])?;
        for file in [find_entry(&site, "loader-", ".js")?, base_module()?] {
            restore_a_missing_file_and_try_again(page, &site.join(file))?;
        }
        Ok(())
    });
    Ok(())
}

/// Checks that the page names the cause of a load failure, and does not blame the connection.
fn assert_cause(page: &Page, cause: &str) -> Result<()> {
    page.wait_for("#no-load")?;
    let text = page.text("#no-load")?;
    assert!(text.contains(cause) && !text.contains("Check the connection"), "{text}");
    Ok(())
}

fn serve_a_script_with_the_wrong_type(page: &mut Page, site: &Path) -> Result<()> {
    let loader = find_entry(site, "loader-", ".js")?;
    fs::copy(site.join(&loader), site.join("loader.mjs"))?;
    let html = fs::read_to_string(site.join("index.html"))?;
    fs::write(site.join("wrong-type.html"), html.replace(&loader, "loader.mjs"))?;
    page.goto(&page.server().url("wrong-type.html"))?;
    assert_cause(page, "wrong file type")?;
    page.expect_errors(&["MIME type"])
}

fn restore_a_missing_file_and_try_again(page: &mut Page, file: &Path) -> Result<()> {
    // A change of only the fragment would load nothing.
    page.goto("about:blank")?;
    let content = fs::read(file)?;
    fs::remove_file(file)?;
    page.goto(&page.server().url("#pbft"))?;
    assert_cause(page, "The server answered with an error")?;
    fs::write(file, content)?;
    page.click("#load-again")?;
    ready(page)?;
    page.wait_until("return document.title.includes('PBFT')")?;
    page.expect_errors(&["404"])
}
