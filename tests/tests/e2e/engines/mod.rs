//! The main uses of the page in WebKit and Firefox, judged by the pixels that they paint.

mod paint;

use crate::element::{IDLE_PAGE, event, host_folder, open_host};
use crate::figures::{key_steps, open};
use crate::front::the_front_page_plays_on_from_its_recording;
use crate::lesson_editor::choose_file;
use crate::modules::a_module_is_tested_or_the_page_says_why_not;
use crate::steps::{TOGGLE, at_step, click_text, open_run, press_until, says, step};
use crate::whole::parts_off_screen;
use anyhow::{Context, Result, ensure};
use paint::{FIGURE_TEXTS, FIGURES, MESSAGES, NODES, Part, painted, painted_in_frame};
use playground_tests::{Browser, Page, Visit};

/// Makes each function a test in WebKit and in Firefox. `cargo xtask test` selects these tests by their modules' names.
macro_rules! in_both_browsers {
    ($($test:ident),* $(,)?) => {
        in_both_browsers!(webkit: WebKit, $($test),*);
        in_both_browsers!(firefox: Firefox, $($test),*);
    };
    ($module:ident: $browser:ident, $($test:ident),*) => {
        mod $module {
            $(
                #[test]
                #[ignore = "needs a browser and a built site: cargo xtask test"]
                fn $test() {
                    let visit = super::Visit::wide().plain().in_browser(super::Browser::$browser);
                    super::$test(visit, concat!(stringify!($module), "-", stringify!($test)));
                }
            )*
        }
    };
}

in_both_browsers!(
    the_front_page_plays_on_from_its_recording,
    all_systems_are_painted,
    messages_are_painted_during_playback,
    lessons_are_painted_and_take_an_answer,
    labs_fail_a_wrong_program_and_pass_a_right_one,
    embedded_runs_are_painted_and_play,
    a_module_is_tested_or_the_page_says_why_not,
);

/// The address of a PBFT run at a step where nine commit messages are in flight.
const COMMITS: &str = "pbft/normal-request@17";

const TOPOLOGY: &[&[Part]] = &[&[MESSAGES], &[NODES]];
const TOPOLOGY_AND_FIGURES: &[&[Part]] = &[&[MESSAGES, FIGURE_TEXTS], &[NODES, FIGURES]];

/// Returns a script that tests whether the page shows any message in flight.
fn has_message() -> String {
    format!("return !!document.querySelector('{}')", MESSAGES.selector)
}

/// Checks that the system `slug` is visibly rendered at the latest step, up to `key_step`, that has a message in flight.
fn check_system(page: &Page, name: &str, slug: &str, key_step: u64) -> Result<()> {
    open(page, slug, key_step)?;
    press_until(page, "ArrowLeft", &has_message())?;
    let has_figures = page.count("[data-picture=figure]")? > 0;
    painted(page, if has_figures { TOPOLOGY_AND_FIGURES } else { TOPOLOGY })
        .or_else(|error| page.screenshot(&format!("failed-{name}-{slug}")).and(Err(error)))
}

fn all_systems_are_painted(visit: Visit, name: &str) {
    visit.run(name, "#gossip/thousand", |page| {
        painted(page, &[&[Part::of(".stage-svg .large-cluster-dots[d^=M]")]])?;
        let mut faults = Vec::new();
        for (slug, key_step) in key_steps() {
            if let Err(error) = check_system(page, name, slug, key_step) {
                faults.push(format!("{slug}: {error:#}"));
            }
        }
        ensure!(faults.is_empty(), "{} systems fail:\n{}", faults.len(), faults.join("\n"));
        hide_messages_and_log_an_error(page)
    });
}

fn messages_are_painted_during_playback(visit: Visit, name: &str) {
    let positions = format!(
        "[...document.querySelectorAll('{}')].map(e => e.getScreenCTM()).map(m => [m.e, m.f]).join()",
        MESSAGES.selector
    );
    visit.dark().manual_clock().run(name, "#pbft/normal-request@1", |page| {
        at_step(page, 1)?;
        page.click(TOGGLE)?;
        page.advance_until("return document.querySelector('.readout b').textContent >= 5")?;
        painted(page, TOPOLOGY)?;
        let (step_before, positions_before) = (step(page)?, page.eval(&format!("return {positions}"))?);
        page.advance_until(&format!("return {positions} !== {positions_before}"))?;
        assert_eq!(step(page)?, step_before, "messages move between steps");
        painted(page, TOPOLOGY).context("after moving")
    });
}

fn lessons_are_painted_and_take_an_answer(visit: Visit, name: &str) {
    visit.still().run(name, "?lesson=course/quorums.md", |page| {
        page.click(".guide-buttons .button")?;
        painted(page, &[&[NODES, FIGURE_TEXTS, Part::of(".prediction .option")]])?;
        let visibility = "return getComputedStyle(document.querySelector('.conclusion')).visibility";
        assert_eq!(page.eval(visibility)?, "hidden", "the figure's conclusion could give away the answer");
        click_text(page, ".prediction .option", "20")?;
        page.click(".guide-buttons .button")?;
        says(page, ".revealed dl > :last-child dd", "25")?;
        assert_eq!(page.eval(visibility)?, "visible");
        painted(page, &[&[NODES, FIGURE_TEXTS, Part::of(".revealed dd")]])?;
        present_and_crash_a_node(page)?;
        open_a_task_on_one_screen_of_a_narrow_window(page, visit)?;
        open_long_pages_at_their_top(page)
    });
}

/// Checks that a page which focuses its long text keeps its header in view.
fn open_long_pages_at_their_top(page: &mut Page) -> Result<()> {
    for (address, text) in [("#course", ".course"), ("?lesson=course/lab-echo.md", ".lab-text")] {
        page.console()?;
        page.goto(&page.server().url(address))?;
        // In WebKit `activeElement` can still be null just after a navigation.
        page.wait_until(&format!("return document.activeElement?.matches('{text}')"))?;
        // WebKit scrolls to a focused element only in a later frame.
        page.eval("requestAnimationFrame(() => requestAnimationFrame(() => { document.body.dataset.painted = 'yes' }))")?;
        page.wait_for("body[data-painted]")?;
        assert_eq!(page.eval("return scrollY")?.as_f64(), Some(0.0), "{address}");
    }
    Ok(())
}

fn present_and_crash_a_node(page: &Page) -> Result<()> {
    page.click(".present-button")?;
    click_text(page, ".present-bar button", "What if?")?;
    says(page, ".present-caption", "What if?")?;
    painted(page, &[&[NODES]])?;
    // WebKit's driver does not click an SVG element, so the mouse goes to the node's position.
    page.drag(&[page.center(".stage-svg .node [role=button]")?])?;
    click_text(page, ".present-picture button", "Crash")?;
    says(page, ".present-caption", "n1 crashes")
}

fn open_a_task_on_one_screen_of_a_narrow_window(page: &mut Page, visit: Visit) -> Result<()> {
    // Collects the errors of this document before it is left.
    page.console()?;
    page.become_viewer(&visit.sized(500, 664))?;
    page.goto(&page.server().url("?lesson=course/challenge-retry.md"))?;
    page.click(".try-it")?;
    page.wait_for(".to-text")?;
    assert_eq!(parts_off_screen(page)?, [""; 0]);
    Ok(())
}

fn labs_fail_a_wrong_program_and_pass_a_right_one(visit: Visit, name: &str) {
    visit.still().run(name, "?lesson=course/lab-echo.md", |page| {
        // One wait covers all runs of a correct program, while other tests share the cores.
        page.set_patience(std::time::Duration::from_secs(240));
        page.wait_for("[data-lab][data-program]")?;
        page.click(".program .primary")?;
        says(page, ".lab-score", "Passed 0 of 3 stages")?;
        page.wait_for("[data-lab=run] .debug-evidence h2")?;
        painted(page, &[&[Part::of(".debug-evidence"), Part::of("#program-editor")]])?;
        choose_file(page, "#program-file", include_bytes!("../../../labs/echo/solution.js"))?;
        says(page, ".program-status[aria-busy=false]", "Nothing fails")?;
        page.click(".program .primary")?;
        says(page, ".lab-score", "Passed 3 of 3 stages")?;
        painted(page, &[&[Part::of(".lab-sign")]])
    });
}

/// Checks that a run embedded in a page of another site is rendered and plays, using the browser's real clock.
fn embedded_runs_are_painted_and_play(visit: Visit, name: &str) {
    visit.run(name, IDLE_PAGE, |page| {
        let body = format!("<quorum-playground id=a height=800 scenario={COMMITS}></quorum-playground>");
        open_host(page, &host_folder(name)?, &body)?;
        event(page, "a", "ready")?;
        painted_in_frame(page, "#a", TOPOLOGY_AND_FIGURES)?;
        at_step(page, 17)?;
        page.click(TOGGLE)?;
        page.leave_frame()?;
        page.wait_until("return events.some(event => event.type === 'state' && event.step > 18)")?;
        // The errors that count are those of the document in which the test ends.
        page.enter_frame("#a")
    });
}

/// Hides the messages and logs an error on purpose, to verify that the pixel check and the console check detect them.
fn hide_messages_and_log_an_error(page: &mut Page) -> Result<()> {
    open_run(page, COMMITS)?;
    page.eval("document.styleSheets[0].insertRule('.flight { visibility: hidden !important }')")?;
    let faults = painted(page, TOPOLOGY).unwrap_err().to_string();
    assert_eq!(faults.matches("paints 0 pixels").count(), 9, "{faults}");
    page.eval("window.console.error('on purpose')")?;
    page.expect_errors(&["on purpose"])
}
