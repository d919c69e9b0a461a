//! Checks relative links, images and anchors. Links to other sites are not followed, so the tests need no network.

use percent_encoding::percent_decode_str;

use crate::page::{Page, SUBFOLDERS, check_manual, docs_paths, pages_in, root};
use crate::systems::SITE;

/// Returns a message for each link of the page that leads nowhere.
fn broken_links(page: &Page) -> Vec<String> {
    // The end-to-end tests follow the links from these folders to the site.
    let may_link_to_site = page.path.rsplit_once('/').is_some_and(|(folder, _)| SUBFOLDERS.contains(&folder));
    let is_in_site = |target: &str| may_link_to_site && target.starts_with(SITE);
    let broken =
        page.links.iter().filter(|link| !is_external(&link.target) && !is_in_site(&link.target)).filter_map(
            |link| {
                let why = check_target(page, &link.target).err()?;
                Some(page.problem(link.line, &format!("link to {}: {why}", link.target)))
            },
        );
    let undefined = page.undefined_references.iter();
    broken
        .chain(undefined.map(|(line, label)| page.problem(*line, &format!("[{label}] is not defined"))))
        .collect()
}

fn is_external(target: &str) -> bool {
    // A URL has a scheme if its first separator is a colon.
    target.starts_with("//") || target.matches([':', '/', '#']).next() == Some(":")
}

fn check_target(page: &Page, target: &str) -> Result<(), String> {
    if target.is_empty() {
        return Err("the target is empty".into());
    }
    let (path, anchor) = resolve(&page.path, target).ok_or("it leaves the repository")?;
    let anchors = if path == page.path {
        page.anchors.clone()
    } else if !root().join(&path).exists() {
        return Err(format!("{path} does not exist"));
    } else if path.ends_with(".md") {
        Page::read(&path).anchors
    } else {
        return Ok(());
    };
    if anchor.is_empty() || anchors.contains(&anchor) {
        Ok(())
    } else {
        Err(format!("{path} has no such heading; it has {}", anchors.join(", ")))
    }
}

/// Returns the path from the repository's root and the anchor (empty if there is none) of a link on the page at `from`.
/// Returns `None` if the path leaves the repository.
fn resolve(from: &str, target: &str) -> Option<(String, String)> {
    let (path, anchor) = target.split_once('#').unwrap_or((target, ""));
    let [path, anchor] = [path, anchor].map(|part| percent_decode_str(part).decode_utf8_lossy().into_owned());
    if path.is_empty() {
        return Some((from.to_owned(), anchor));
    }
    let mut segments: Vec<&str> = if path.starts_with('/') { Vec::new() } else { from.split('/').collect() };
    segments.pop();
    for segment in path.split('/') {
        match segment {
            "" | "." => {}
            ".." => _ = segments.pop()?,
            name => segments.push(name),
        }
    }
    Some((segments.join("/"), anchor))
}

#[test]
fn every_link_of_the_manual_resolves() {
    check_manual(broken_links);
}

#[test]
fn every_page_of_the_docs_is_a_chapter_of_the_book() {
    let summary = Page::read("docs/SUMMARY.md");
    let mut missing = [docs_paths(), SUBFOLDERS.map(pages_in).concat()].concat();
    missing.retain(|path| !summary.links.iter().any(|link| format!("docs/{}", link.target) == *path));
    assert_eq!(missing, [summary.path]);
}

#[test]
fn valid_and_external_links_are_accepted() {
    let text = "# Größe\n[a](#gr%C3%B6%C3%9Fe) [b](building.md#building) [c](../core/) [d](/Cargo.toml) [e][f] [text]\n\
                [g](https://example.org/none.md) <a@example.org> `[h](none.md)`\n\n[f]: ./building.md\n";
    assert_eq!(broken_links(&Page::parse("docs/a.md", text)), [""; 0]);
}

#[test]
fn each_kind_of_broken_link_is_reported_with_its_line() {
    let text = "# One\n[a](none.md)\n![b](../none.png)\n[c](#two)\n[d](../../up.md)\n<img src=\"none.svg\">\n[e]()\n[f][g]\n";
    let expected = [
        "docs/a.md:2: link to none.md: docs/none.md does not exist",
        "docs/a.md:3: link to ../none.png: none.png does not exist",
        "docs/a.md:4: link to #two: docs/a.md has no such heading; it has one",
        "docs/a.md:5: link to ../../up.md: it leaves the repository",
        "docs/a.md:6: link to none.svg: docs/none.svg does not exist",
        "docs/a.md:7: link to : the target is empty",
        "docs/a.md:8: [g] is not defined",
    ];
    assert_eq!(broken_links(&Page::parse("docs/a.md", text)), expected);
}

#[test]
fn a_missing_heading_of_another_page_is_reported() {
    let error = check_target(&Page::parse("a.md", "# None"), "docs/building.md#none").unwrap_err();
    assert!(error.starts_with("docs/building.md has no such heading; it has building, "), "{error}");
}
