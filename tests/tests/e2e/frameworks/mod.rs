//! The `<quorum-playground>` element in pages that Vue and React render.

use crate::element::{IDLE_PAGE, VISIT, event, host_folder, open_host};
use anyhow::{Result, ensure};
use playground_tests::Page;
use serde_json::json;
use std::path::Path;
use std::process::Command;

/// Writes `app.js`, with both frameworks, into a folder.
fn bundle_into(folder: &Path) -> Result<()> {
    let tests = Path::new(env!("CARGO_MANIFEST_DIR"));
    let output = Command::new("node")
        .arg(tests.join("../node_modules/vite/bin/vite.js"))
        .args(["build", "--outDir"])
        .arg(std::path::absolute(folder)?)
        .current_dir(tests.join("tests/e2e/frameworks"))
        .output()?;
    ensure!(output.status.success(), "Vite failed: {}", String::from_utf8_lossy(&output.stderr));
    Ok(())
}

fn check_framework(page: &Page, name: &str) -> Result<()> {
    let render = |props: &str| {
        page.eval(&format!("render.{name}({{id: 'a', scenario: 'raft/figure-8@7', links: true, {props}}})"))
    };
    let step = || page.eval("return a.getState().then(state => state.step)");
    render("load: 'click', step: 40")?;
    page.wait_until("return Boolean(a.shadowRoot.querySelector('button'))")?;
    page.eval("a.shadowRoot.querySelector('button').click()")?;
    event(page, "a", "ready")?;
    assert_eq!(step()?, 40, "{name}");
    let links = "return new URL(a.shadowRoot.querySelector('iframe').src).searchParams.get('links')";
    assert_eq!(page.eval(links)?, "1", "{name}");

    render("load: 'click', step: 0")?;
    page.eval("return a.step()")?;
    assert_eq!(step()?, 1, "{name}");
    page.eval("return a.load('paxos@3')")?;
    assert_eq!(step()?, 3, "{name}");

    render("")?;
    assert_eq!(page.eval("return a.getAttributeNames()")?, json!(["id", "scenario", "links"]), "{name}");
    assert_eq!(step()?, 7, "{name}");
    Ok(())
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn step_and_load_are_attributes_for_vue_and_react_and_stay_methods() {
    VISIT.run("frameworks", IDLE_PAGE, |page| {
        let folder = host_folder("frameworks")?;
        bundle_into(&folder)?;
        for name in ["vue", "react"] {
            open_host(page, &folder, "<script type=module src=app.js></script>")?;
            check_framework(page, name)?;
        }
        assert_eq!(page.eval("a.step = () => 'replaced'; return a.step()")?, "replaced");
        Ok(())
    });
}
