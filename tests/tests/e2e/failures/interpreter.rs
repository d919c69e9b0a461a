//! The browser fails while the interpreter runs a right program.

use super::tasks::{ECHO_LAB, TEST_LAB, enter_solution, stored_marks};
use super::{VISIT, open, path_of, retry_in};
use crate::element::IDLE_PAGE;
use crate::steps::says;
use anyhow::Result;
use playground_tests::{Page, site_folder};
use std::fs;

/// A script that makes each QuickJS instance created afterwards fail on its 50th call, with an error from outside the interpreted program.
const FAILING_HOST: &str = "WebAssembly.Instance = class extends WebAssembly.Instance {
    get exports() {
        const exports = super.exports;
        let calls = 0;
        const qjs_call = (...values) => {
            if (++calls === 50) throw new RangeError('no room');
            return exports.qjs_call(...values);
        };
        return { ...exports, qjs_call };
    }
};";

/// Runs a lab's tests, and checks that the page reports the worker's panic without storing a failed or inconclusive result.
fn test_has_no_verdict(page: &Page) -> Result<()> {
    (TEST_LAB.start)(page)?;
    says(
        page,
        TEST_LAB.panel,
        "This could not be computed: the JavaScript interpreter has stopped: no room (core/",
    )?;
    let marks = stored_marks(page)?;
    assert!(!marks.contains("failed") && !marks.contains("inconclusive"), "{marks}");
    Ok(())
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_fault_of_the_host_is_reported_and_gives_no_mark() {
    VISIT.run("host-fault", IDLE_PAGE, |page| {
        open(page, ECHO_LAB)?;
        enter_solution(page)?;
        let path = path_of("programs/interpreter.js")?;
        let script = fs::read_to_string(site_folder()?.join(&path[1..]))? + FAILING_HOST;
        let head =
            format!("HTTP/1.1 200 OK\r\ncontent-type: text/javascript\r\ncontent-length: {}", script.len());
        page.server().answer_with(&path, &format!("{head}\r\n\r\n{script}"));
        test_has_no_verdict(page)?;
        page.server().restore(&path);

        // The worker now runs in the page's thread, and needs a new instance after its panic.
        page.eval(&format!(
            "window.Worker = undefined; window.RealInstance = WebAssembly.Instance; {FAILING_HOST}"
        ))?;
        test_has_no_verdict(page)?;
        page.eval("WebAssembly.Instance = RealInstance")?;
        retry_in(page, TEST_LAB.panel)?;
        TEST_LAB.wait_for_result(page)?;
        page.expect_errors(&["no room", "unreachable"])
    });
}
