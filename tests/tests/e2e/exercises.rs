//! The page of typed exercises.

use crate::element::{IDLE_PAGE, VISIT, host_folder, open_host};
use crate::lessons::go;
use crate::steps::{axe, click_text, fill, from_header, from_menu, ready, says, until_text};
use anyhow::Result;
use playground_tests::{Page, Visit};

const TEXT: &str = "#exercise-text";

fn until_typed(page: &Page, text: &str) -> Result<()> {
    page.wait_until_with(
        "return document.querySelector('#exercise-text')?.value === arguments[0]",
        &[text.into()],
    )
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_history_is_typed_corrected_and_found_again_by_its_address() {
    const HISTORY: &str = "A: W(x)1 W(x)2\nB: R(x)2 R(x)1";
    Visit::wide().still().run("typed-history", "#raft", |page| {
        ready(page)?;
        from_header(page, "Your exercise")?;
        until_text(page, ".exercise-reason h2", "Linearizable: no")?;
        fill(page, TEXT, "A: W(x)1 W(x")?;
        says(page, ".exercise-error", "Line 1, column ")?;
        assert_eq!(page.count(".exercise-answers li")?, 0);
        says(page, ".exercise-notation", "One row for each process")?;
        axe(page)?;
        fill(page, TEXT, HISTORY)?;
        click_text(page, ".exercise-answers button", "Monotonic reads")?;
        says(page, ".exercise-reason", "goes back to an older value")?;
        axe(page)?;

        page.wait_until("return location.hash.startsWith('#exercise/history/A:%20W%28x%291%20W%28x%292')")?;
        page.eval("sessionStorage.clear()")?;
        page.reload()?;
        until_typed(page, HISTORY)?;
        from_menu(page, "exercise-examples", "A queue")?;
        says(page, ".exercise-answers", "not defined")?;
        page.eval("history.back()")?;
        until_typed(page, HISTORY)?;
        from_header(page, "Simulator")?;
        page.wait_for(".layout[data-protocol=raft]")
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_diagram_is_drawn_and_its_events_are_related_by_pointer() {
    Visit::wide().still().run("drawn-diagram", "#exercise/diagram/P:%20a%0AQ:%20b/v1", |page| {
        let dot = |index: usize| page.center(&format!(".spacetime-dots > g:nth-child({index}) > circle"));
        page.wait_for(".exercise-picture svg")?;
        page.drag(&[dot(1)?, page.center(".exercise-picture svg")?, dot(2)?])?;
        until_typed(page, "P: a\nQ: b\na -> b\n")?;
        says(page, ".exercise-reason", "(1,1)")?;
        page.click(".spacetime-dots > g:nth-child(2) > circle")?;
        says(page, ".exercise-reason", "Before b: a.")?;
        page.click(".spacetime-dots > g:nth-child(1) > circle")?;
        says(page, ".exercise-reason", "a happened before b")?;
        page.eval("history.back()")?;
        until_typed(page, "P: a\nQ: b")
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_long_diagram_is_drawn_when_the_typing_pauses_and_a_short_one_at_once() {
    // Holds back the timers that wait for a pause. One ends the pause, and one, which is set after each render, writes the address.
    const HOLD_TIMERS: &str = "const set = setTimeout; self.held = [];
        self.setTimeout = (action, ms) => ms === 250 ? -held.push(action) : set(action, ms)";
    Visit::wide().still().run("long-diagram", "#exercise/diagram/P:%20a%0AQ:%20b/v1", |page| {
        let shows = |name| {
            format!("return document.querySelector('.exercise-picture svg').textContent.includes('{name}')")
        };
        page.wait_for(".exercise-picture svg")?;
        page.eval(HOLD_TIMERS)?;
        let long = format!("P:{}\nQ: b", String::from_iter((0..400).map(|index| format!(" e{index}"))));
        fill(page, TEXT, &long)?;
        page.wait_until(&format!("{} && held.length > 0", shows("e399")))?;
        page.eval("held.length = 0")?;
        fill(page, TEXT, &format!("{long} last"))?;
        page.wait_until("return held.length >= 2")?;
        assert_eq!(page.eval(&shows("last"))?, false);
        page.eval("held[0]()")?;
        page.wait_until(&shows("last"))
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_student_practises_on_a_phone_and_keeps_the_answers_through_a_reload() {
    const FIRST: &str = ".exercise-questions input";
    Visit::phone().still().run("practice", "#exercise/diagram", |page| {
        click_text(page, ".exercise-tools button", "Practise")?;
        fill(page, FIRST, "98")?;
        assert_eq!(
            page.eval("return /\\d/.test(document.querySelector('.exercise-picture svg').textContent)")?,
            false
        );
        page.reload()?;
        click_text(page, ".exercise-practice button", "Check")?;
        until_text(page, ".exercise-practice [role=status]", "Right: 0 of 8. Not answered: 7.")?;
        // Another frame of the same tab may replace the stored answers. The answers on the screen must stay.
        page.eval("sessionStorage.clear()")?;
        fill(page, ".exercise-questions label:nth-child(2) input", "99")?;
        click_text(page, ".exercise-practice button", "Check")?;
        until_text(page, ".exercise-practice [role=status]", "Right: 0 of 8. Not answered: 6.")?;
        axe(page)?;
        assert_eq!(page.eval("return document.documentElement.scrollWidth <= innerWidth")?, true);
        click_text(page, ".exercise-practice button", "Show the answers")?;
        says(page, ".exercise-answers", "Lamport time of a")
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn the_copied_tag_embeds_the_exercise_at_the_height_of_its_content() {
    let folder = host_folder("exercise").unwrap();
    VISIT.run("embedded-exercise", "#exercise/raft", |page| {
        page.wait_for(".exercise-picture svg")?;
        page.eval("navigator.clipboard.writeText = async (text) => { self.copied = text }")?;
        from_menu(page, "exercise-share", "Copy for a web page")?;
        page.wait_until("return !!self.copied")?;
        let tag = page.eval("return copied.slice(copied.indexOf('<quorum-playground'))")?;
        open_host(page, &folder, tag.as_str().unwrap())?;
        let height = "document.querySelector('quorum-playground').clientHeight";
        page.wait_until(&format!("return events.some(event => event.type === 'ready') && {height} !== 340"))?;
        page.eval(&format!("self.folded = {height}"))?;
        page.enter_frame("quorum-playground")?;
        click_text(page, ".exercise-figure button", "Answers")?;
        until_text(page, ".exercise-reason h2", "Safe if no election or message is pending: index 1")?;
        page.leave_frame()?;
        page.wait_until(&format!("return {height} > folded + 200"))
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn no_exercise_is_lost_to_an_example_a_tab_or_a_reload() {
    const LINKED: &str = "P: a\nQ: b";
    const OLD_DRAFT: &str = "S1: 1 7\nS2: 1 what";
    let type_last = |page: &Page, text: &str| {
        page.eval("const box = document.querySelector('#exercise-text'); box.focus(); box.selectionStart = box.value.length")?;
        page.type_text(text)
    };
    let visit_raft = |page: &Page| {
        click_text(page, ".exercise-tabs a", "Raft logs")?;
        until_typed(page, OLD_DRAFT)?;
        says(page, ".exercise-error", "Line 2, column ")?;
        click_text(page, ".exercise-tabs a", "Space-time diagram")
    };
    // The clock stands still, so the address never catches up with the typing by itself.
    Visit::wide().still().manual_clock().run(
        "kept-exercises",
        "#exercise/diagram/P:%20a%0AQ:%20b/v1",
        |page| {
            until_typed(page, LINKED)?;
            page.eval_with(
                "sessionStorage.setItem('quorum-playground.draft.exercise-raft', arguments[0])",
                &[OLD_DRAFT.into()],
            )?;
            visit_raft(page)?;
            until_typed(page, LINKED)?;

            page.eval("history.go(-2)")?;
            page.wait_until("return location.hash.endsWith('/v1')")?;
            type_last(page, " c")?;
            page.reload()?;
            until_typed(page, "P: a\nQ: b c")?;

            type_last(page, " d")?;
            from_menu(page, "exercise-examples", "Broadcast")?;
            says(page, "#exercise-notes", "count only sends")?;
            page.eval("history.back()")?;
            until_typed(page, "P: a\nQ: b c d")?;

            from_menu(page, "exercise-examples", "Broadcast")?;
            says(page, "#exercise-notes", "count only sends")?;
            type_last(page, "#mine")?;
            visit_raft(page)?;
            page.wait_until("return document.querySelector('#exercise-text').value.endsWith('#mine')")?;
            from_menu(page, "exercise-earlier", "P: a Q: b c d")?;
            until_typed(page, "P: a\nQ: b c d")?;
            from_menu(page, "exercise-earlier", "A: a b")?;
            page.wait_until("return document.querySelector('#exercise-text').value.endsWith('#mine')")
        },
    );
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_link_works_as_soon_as_it_is_on_the_screen() {
    // To Yew, every render now seems slow, so it returns to the browser before it runs any effect. Each link is pressed right then.
    const PRESS_AT_ONCE: &str = "{
        const realNow = Date.now, links = ['.switches a', '.exercise-tabs a[href$=raft]'];
        let skew = 0;
        Date.now = () => realNow() + (skew += links.length && 20);
        new MutationObserver(() => {
            const link = links.length && document.querySelector(links[0]);
            if (link) links.shift(), link.click();
        }).observe(document, { childList: true, subtree: true });
    }";
    Visit::wide().still().run("first-click", IDLE_PAGE, |page| {
        page.before_each_load(PRESS_AT_ONCE)?;
        go(page, "#clocks")?;
        until_text(page, ".exercise-tabs [aria-current]", "Raft logs")
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn an_embedded_exercise_shows_its_premises_or_else_its_text() {
    let open =
        |page: &Page, link: &str| page.eval_with("location.hash = arguments[0]", &[link.into()]).map(drop);
    let address = "?embed=1#exercise/diagram/P:%20a%0Astart:%20P%20=%204/v1/practise";
    Visit::phone().still().run("embedded-practice", address, |page| {
        says(page, ".exercise-premises", "the Lamport clock is 4 at P")?;
        open(page, "exercise/diagram/P:%20%7E1/v1/practise")?;
        says(page, ".exercise-practice [role=status]", "no question")?;
        assert_eq!(page.count(".exercise-practice button")?, 0);
        open(page, "exercise/raft/S1:%201%0AS1:%202/v1")?;
        until_text(page, ".exercise-source", "S1: 1\nS1: 2")?;
        says(page, ".exercise-error", "S1 has two logs")
    });
}
