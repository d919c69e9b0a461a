//! A failure of ours is never the user's result. After a failed download, a dead worker or a fault of the interpreter, the user gets
//! the right result, or *Try again* with their work intact.

mod downloads;
mod interpreter;
mod parts;
mod stalls;
pub(crate) mod tasks;
mod workers;

use crate::element::IDLE_PAGE;
use crate::steps::click_text;
use anyhow::{Context, Result};
use playground_tests::{Page, Visit, site_folder};
use std::fs;

const VISIT: Visit = Visit::wide().still();
/// Returns whether a *Try again* button is visible inside an element that matches the first argument.
const OFFERS_RETRY: &str = "return [...document.querySelectorAll(`${arguments[0]} button`)] \
                            .some(button => button.textContent === 'Try again' && button.checkVisibility())";

/// Clears local and session storage, then loads the page at `address`.
fn open(page: &mut Page, address: &str) -> Result<()> {
    page.goto(&page.server().url(IDLE_PAGE))?;
    page.eval("localStorage.clear(); sessionStorage.clear()")?;
    page.goto(&page.server().url(address))
}

/// Waits until a *Try again* button is visible inside an element that matches `selector`.
fn wait_for_retry(page: &Page, selector: &str) -> Result<()> {
    page.wait_until_with(OFFERS_RETRY, &[selector.into()])
}

/// Clicks the *Try again* button inside an element that matches `selector`.
fn retry_in(page: &Page, selector: &str) -> Result<()> {
    click_text(page, &format!("{selector} button"), "Try again")
}

/// Returns `(name without hash suffix, full name)` for each top-level folder of the built site.
fn folders() -> Result<Vec<(String, String)>> {
    let entries = fs::read_dir(site_folder()?)?.flatten().filter(|entry| entry.path().is_dir());
    let names = entries.map(|entry| entry.file_name().display().to_string());
    Ok(names.map(|name| (name.split('-').next().unwrap().to_owned(), name)).collect())
}

/// Returns the URL path of `file`, including its folder's hash: `programs/quickjs.wasm` becomes `/programs-HASH/quickjs.wasm`.
fn path_of(file: &str) -> Result<String> {
    let (folder, name) = file.split_once('/').context("a folder and a name")?;
    let (_, hashed) = folders()?.into_iter().find(|(own, _)| own == folder).context("no such folder")?;
    Ok(format!("/{hashed}/{name}"))
}
