//! What a first visit downloads until the page is usable or a task is done, against the ceilings in `tests/budget.toml`.

use crate::element::{IDLE_PAGE, event, host_folder, open_host};
use crate::failures::tasks::{ECHO_LAB, FIND, QUESTIONS, TEST_LAB, enter_solution};
use crate::steps::{ready, settle};
use anyhow::{Context, Result, ensure};
use playground_tests::{Host, Page, Visit};

/// Leaves the site, and forgets what it has stored.
fn leave(page: &mut Page) -> Result<()> {
    page.goto(&page.server().url(IDLE_PAGE))?;
    page.eval("localStorage.clear(); sessionStorage.clear()")?;
    page.goto("about:blank")
}

/// Opens `address`, and waits until the page is usable.
fn open(page: &mut Page, address: &str) -> Result<()> {
    page.goto(&page.server().url(address))?;
    if address.starts_with(IDLE_PAGE) {
        page.wait_for(".first-picture")?;
    } else if address.contains("#exercise") {
        page.wait_for(".exercise-picture svg")?;
    } else {
        ready(page)?;
    }
    settle(page)
}

/// Returns the paths that the server is asked for during `work`.
fn requests_of(page: &mut Page, work: impl FnOnce(&mut Page) -> Result<()>) -> Result<Vec<String>> {
    let earlier = page.server().requests().len();
    work(page)?;
    Ok(page.server().requests().split_off(earlier))
}

/// Does a task of the table `tasks`, and returns its requests.
fn requests_of_task(page: &mut Page, name: &str) -> Result<Vec<String>> {
    let mut requests = match name {
        "moving_picture" => requests_of(page, |page| open(page, ""))?,
        "first_search" => {
            open(page, "#raft")?;
            requests_of(page, |page| QUESTIONS.run(page).and_then(|()| FIND.run(page)))?
        }
        "element_with_run_text" => requests_of(page, |page| {
            let body = "<quorum-playground id=a>protocol raft\nuntil there is a leader</quorum-playground>";
            open_host(page, &host_folder("journey")?, body)?;
            event(page, "a", "ready").map(drop)
        })?,
        _ => requests_of(page, |page| {
            page.goto(&page.server().url(ECHO_LAB))?;
            enter_solution(page)?;
            TEST_LAB.run(page)
        })?,
    };
    // The recording plays without the module. This server lets the browser cache nothing, so each worker asks for its scripts again.
    requests.retain(|path| name != "moving_picture" || !path.starts_with("/page-"));
    requests.sort_unstable();
    requests.dedup_by(|one, other| one == other && one.ends_with(".js"));
    Ok(requests)
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn no_journey_downloads_more_than_its_ceiling() -> Result<()> {
    let budget: toml::Table = include_str!("../../budget.toml").parse()?;
    let limit = |value: &toml::Value| value.as_integer().unwrap() as usize;
    let visit = Visit { host: Host { uses_gzip: true, ..Host::default() }, ..Visit::wide().new().still() };
    visit.run("journeys", IDLE_PAGE, |page| {
        let mut too_large = vec![];
        let mut check = |page: &Page, name: String, requests: Vec<String>, ceilings: [usize; 2]| {
            let kb = requests.iter().map(|path| page.server().body_bytes(path)).sum::<usize>().div_ceil(1000);
            let line = format!("{name}: {kb} KB in {} requests", requests.len());
            println!("{line}");
            too_large.extend((kb > ceilings[0] || requests.len() > ceilings[1]).then_some(line));
        };
        for (name, journey) in budget["journeys"].as_table().context("a table of journeys")? {
            for address in journey["addresses"].as_array().context("a list of addresses")? {
                let address = address.as_str().context("an address")?;
                leave(page)?;
                let requests = requests_of(page, |page| open(page, address))?;
                let ceilings = [&journey["kb_max"], &budget["journey_requests_max"]].map(limit);
                check(page, format!("{name} /{address}"), requests, ceilings);
            }
        }
        for (name, task) in budget["tasks"].as_table().context("a table of tasks")? {
            leave(page)?;
            let requests = requests_of_task(page, name)?;
            check(page, name.clone(), requests, [&task["kb_max"], &task["requests_max"]].map(limit));
        }
        ensure!(too_large.is_empty(), "more than tests/budget.toml allows: {too_large:#?}");
        Ok(())
    });
    Ok(())
}
