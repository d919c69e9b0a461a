//! Words of the page that fit the run: buttons that can act, the protocol's own terms, nothing cut off.

use crate::steps::{
    axe, click_text, from_menu, open_check, open_panel, place, ready, texts, until_gone, until_label,
};
use anyhow::{Context, Result, ensure};
use playground_tests::{Page, Visit};

fn opened(page: &Page, protocol: &str) -> Result<()> {
    page.wait_until(&format!("return document.querySelector('h1')?.textContent.startsWith('{protocol}')"))?;
    ready(page)
}

/// The buttons beside what is selected.
fn buttons(page: &Page) -> Result<Vec<String>> {
    texts(page, "return [...document.querySelectorAll('.toolbar > button')].map(e => e.textContent)")
}

fn select(page: &Page, digit: &str) -> Result<Vec<String>> {
    page.key("Escape")?;
    until_gone(page, ".toolbar")?;
    page.key(digit)?;
    page.wait_for(".toolbar button")?;
    buttons(page)
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn buttons_that_would_be_refused_are_not_offered_beside_the_thing() {
    Visit::wide().still().run("fitting-buttons", "", |page| {
        ready(page)?;
        let hands_over = |buttons: &[String]| buttons.iter().any(|button| button.starts_with("Hand over"));
        let (leader, follower) = (select(page, "3")?, select(page, "4")?);
        assert_eq!(leader, ["Crash", "c2 asks: Put x 2", "Isolate", "More"]);
        assert!(!hands_over(&follower), "{follower:?}");
        page.click(".toolbar .menu-button")?;
        // Under More it stands with the reason, and of servers only those there are.
        let form = "return [...document.querySelectorAll('.operation')].find(e => e.textContent.startsWith('Hand over')).textContent";
        let said = page.eval(form)?;
        assert!(said.as_str().is_some_and(|said| said.contains("n4 refuses to transfer leadership to")), "{said}");
        let to = "return [...document.querySelector('.operation select[aria-label=\"transfer: to\"]').options].map(o => o.text)";
        assert_eq!(texts(page, to)?, ["n1", "n2", "n3", "n5"]);
        // A crashed node is asked for nothing.
        page.key("Escape")?;
        page.key("c")?;
        until_label(page, 3, "crashed")?;
        let crashed = buttons(page)?;
        assert!(crashed.iter().all(|button| ["Restart", "Rejoin", "More"].contains(&button.as_str())), "{crashed:?}");
        page.click(".toolbar .menu-button")?;
        page.wait_for(".node-actions")?;
        let enabled = "return document.querySelectorAll('.operation .button:not([aria-disabled=true])').length";
        assert_eq!(page.eval(enabled)?, 0);
        Ok(())
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn only_proposers_are_asked_to_propose() {
    Visit::wide().still().run("proposers", "?step=0#paxos", |page| {
        opened(page, "Paxos")?;
        let names =
            texts(page, "return [...document.querySelectorAll('.node-name')].map(e => e.textContent)")?;
        for (at, name) in names.iter().enumerate().take(9) {
            let buttons = select(page, &(at + 1).to_string())?;
            let proposes = buttons.iter().any(|button| button.starts_with("Propose"));
            ensure!(proposes == name.starts_with('p'), "{name}: {buttons:?}");
            let refusal = "return document.querySelector('.operation .button').title";
            page.click(".toolbar .menu-button")?;
            let why = page.eval(refusal)?;
            page.key("Escape")?;
            ensure!(
                proposes || why.as_str().is_some_and(|why| why.len() > "Propose: ".len()),
                "{name}: {why}"
            );
        }
        Ok(())
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn what_a_busy_client_is_asked_is_said_to_wait() {
    Visit::wide().still().run("busy-client", "#pbft", |page| {
        opened(page, "PBFT")?;
        let buttons = select(page, "2")?;
        assert!(buttons.iter().any(|button| button == "c1 asks: Put x 1 (queued)"), "{buttons:?}");
        from_menu(page, "more-actions", "Client requests")?;
        assert!(page.text(".operation p.fine")?.contains("queues"));
        page.screenshot("busy-client")?;
        // The form stands at the server: the client asks that one, whichever it is.
        click_text(page, ".operation .button", "c1 asks: Put")?;
        page.wait_until("return document.querySelector('.why').textContent.includes('queues')")?;
        open_panel(page, "Events")?;
        page.wait_until(
            "return [...document.querySelectorAll('.event .title')].some(e => e.textContent.includes('n2'))",
        )
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_replica_is_made_to_lie_beside_crash_without_covering_the_figure() {
    Visit::wide().still().run("lying", "#pbft", |page| {
        opened(page, "PBFT")?;
        page.key("2")?;
        page.click("[popovertarget=lies]")?;
        page.wait_for("#lies .item")?;
        page.screenshot("lies")?;
        let buttons = texts(
            page,
            "return [...document.querySelectorAll('.toolbar > button')].map(e => e.textContent)",
        )?;
        assert_eq!(buttons[..2], ["Crash", "Make it lie"]);
        let [left, _, width, _] = place(page, "#lies")?;
        assert!(left + width <= place(page, ".figures")?[0]);
        let told = texts(page, "return [...document.querySelectorAll('#lies .item')].map(e => e.innerText)")?;
        assert_eq!(told.len(), 10);
        assert!(told.iter().all(|told| told.trim().ends_with('.')), "{told:?}");
        page.click("#lies .item")?;
        until_label(page, 1, "Byzantine: equivocates")?;
        from_menu(page, "lies", "honest")?;
        page.wait_until("return !document.querySelector('.node.is-lying')")
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn the_end_of_a_story_is_told_in_the_words_of_its_protocol() {
    Visit::wide().still().run("ends", "?step=30#pbft", |page| {
        opened(page, "PBFT")?;
        let said = page.text(".caption.over")?;
        assert!(said.contains("executions by replicas") && !said.contains("commits"), "{said}");
        page.eval("location.hash = 'raft'")?;
        opened(page, "Raft")?;
        page.eval(
            "const e = document.querySelector('#stage'); \
             document.querySelector('[role=slider]').dispatchEvent(new KeyboardEvent('keydown', {key: 'End', bubbles: true}))",
        )?;
        page.wait_for(".caption.over")?;
        let said = page.text(".caption.over")?;
        assert!(said.contains("commit") && said.contains("The dropped 7"), "{said}");
        Ok(())
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_quorum_with_more_than_it_needs_says_how_many_it_needs() {
    Visit::wide().still().run("tally", "", |page| {
        ready(page)?;
        page.key("1")?;
        let tally = page.text(".tally")?;
        let numbers: Vec<usize> =
            tally.split(|c: char| !c.is_ascii_digit()).filter_map(|word| word.parse().ok()).collect();
        ensure!(numbers[1] == 5 && numbers[2] == 3 && tally.contains(" needed"), "{tally}");
        Ok(())
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_sign_of_the_legend_says_what_it_is_and_the_help_has_all_of_them() {
    for (name, visit) in [("signs", Visit::wide()), ("signs-phone", Visit::phone().dark())] {
        visit.still().run(name, "", |page| {
            ready(page)?;
            for key in ["1", "k", "Enter", "i", "Escape"] {
                page.key(key)?;
            }
            page.click(".legend li[title]")?;
            page.wait_for(".notice")?;
            let said = page.text(".notice")?;
            ensure!(said.contains("“cut link”: no message passes it."), "{said}");
            page.key("?")?;
            page.wait_for("dialog .signs li")?;
            let told = page.text("#tool-help")?;
            for word in ["Getting started", "A raised hand", "heartbeat", "faulty variant", "seed"] {
                ensure!(told.contains(word), "nothing is said of “{word}”");
            }
            // The glossary for newcomers stands above the keys.
            ensure!(told.find("Glossary") < told.find("Space"), "{told}");
            axe(page)?;
            page.screenshot(name)
        });
    }
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn titles_are_whole() {
    Visit::wide().still().sized(1024, 768).run("whole-titles", "", |page| {
        ready(page)?;
        page.click(".top-title button")?;
        let titles = texts(
            page,
            "return [...document.querySelectorAll('.scenarios [aria-pressed]')].map(e => e.textContent)",
        )?;
        page.key("Escape")?;
        for title in titles {
            from_menu(page, "scenarios", &title)?;
            let [left, own, right] =
                [place(page, ".top-left")?, place(page, ".top-title button")?, place(page, ".top-right")?];
            ensure!(
                left[0] + left[2] <= own[0] && own[0] + own[2] <= right[0] && right[0] + right[2] <= 1024.0,
                "{title}"
            );
        }
        Ok(())
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn the_choice_is_as_wide_as_a_phone() {
    Visit::phone().still().run("wide-choice", "", |page| {
        ready(page)?;
        page.become_viewer(&Visit::phone().still().sized(390, 664))?;
        page.tap(".tabs button:nth-child(4)")?;
        page.wait_for(".choice-body")?;
        let [.., width, height] = place(page, ".side")?;
        ensure!(width.round() as u32 == 390 && height > 400.0, "{width} wide, {height} high");
        page.screenshot("wide-choice")?;
        // Once a scenario is chosen, its picture is in view.
        click_text(page, ".twins .quiet", "See it break")?;
        page.wait_until("return scrollY === 0")
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn interchangeable_nodes_are_taken_for_one_where_there_are_any() {
    Visit::wide().still().run("symmetry", "?step=0#paxos", |page| {
        opened(page, "Paxos")?;
        open_check(page)?;
        page.wait_for(".explore .start")?;
        // This row comes with the worker's first reply, and moves the button.
        page.wait_for("#bound-symmetry")?;
        // One at a time: each change is made to the bounds that are shown.
        for (bound, value) in [("commands", 0), ("timeouts", 1), ("crashes", 0)] {
            page.eval(&format!(
                "const e = document.getElementById('bound-{bound}'); e.value = '{value}'; \
                 e.dispatchEvent(new Event('change', {{bubbles: true}}))"
            ))?;
        }
        let counted = |page: &Page, what: &str| -> Result<u64> {
            page.click(".explore .start")?;
            page.wait_until(&format!(
                "return document.querySelector('.outcome.complete .search-work')?.textContent.match('^Reached [0-9,]* {what}')"
            ))?;
            let said = page.text(".search-work")?;
            let number = said.split(' ').nth(1);
            let number = number.with_context(|| format!("no number in “{said}”"))?;
            Ok(number.replace(',', "").parse()?)
        };
        let orbits = counted(page, "orbits")?;
        page.click("#bound-symmetry input")?;
        page.wait_until("return !document.querySelector('#bound-symmetry input').checked")?;
        let states = counted(page, "states")?;
        assert!(orbits < states, "{orbits} orbits, {states} states");
        page.eval("location.hash = 'raft'")?;
        opened(page, "Raft")?;
        page.wait_for(".explore .start")?;
        until_gone(page, "#bound-symmetry")
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_poster_shows_no_picture_of_another_protocol() {
    Visit::wide().sized(720, 560).still().run("poster", "?embed=1&load=click#pbft", |page| {
        page.wait_for("#run")?;
        assert_eq!(page.text(".first-name")?, "PBFT");
        let shown = "return [...document.querySelectorAll('.first-node')].filter(e => e.getClientRects().length).length";
        assert_eq!(page.eval(shown)?, 0);
        page.screenshot("poster-pbft")?;
        page.click("#run")?;
        opened(page, "PBFT")
    });
}
