//! The `<quorum-playground>` element, and frames in slides. The host pages are on another site than the playground.

use crate::hosts::copy_folder;
use anyhow::{Context, Result};
use playground_tests::{Page, Server, Visit, target_folder};
use serde_json::{Value, json};
use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

pub(crate) const VISIT: Visit = Visit::wide().sized(800, 800).still();

/// The page at which the tests start. It does not load the engine.
pub(crate) const IDLE_PAGE: &str = "?load=click";

/// Records the events of all elements in `events`, and the messages of all frames in `messages`.
const RECORDER: &str = "self.events = []; self.messages = []; \
    for (const type of ['ready', 'state', 'result', 'error']) \
      addEventListener(type, ({target, detail}) => events.push({id: target.id, type, ...detail}), {capture: true}); \
    addEventListener('message', ({data}) => messages.push(data));";

const LESSON: &str =
    "# One crash\n\nA leader is elected.\n\n```run\nprotocol raft\nuntil there is a leader\n```\n";

/// Returns the empty folder of a test's host page.
pub(crate) fn host_folder(name: &str) -> Result<PathBuf> {
    let folder = target_folder().join(format!("host-{name}"));
    let _ = fs::remove_dir_all(&folder);
    fs::create_dir_all(&folder)?;
    Ok(folder)
}

/// Opens a host page with a strict content policy. It includes the element's script twice. `SITE/` in `body` is the playground.
pub(crate) fn open_host(page: &mut Page, folder: &Path, body: &str) -> Result<()> {
    let html = format!(
        "<!doctype html><html lang=en><meta charset=utf-8><title>Host</title><link rel=icon href=data:,>\
         <meta http-equiv=Content-Security-Policy content=\"default-src 'self' data:; script-src 'self' SITE/; frame-src SITE/; img-src data: SITE/\">\
         <script src=recorder.js></script>\
         <script src=SITE/element/quorum-playground.js></script>\
         <script src=SITE/element/quorum-playground.js defer></script><body>{body}"
    );
    fs::write(folder.join("index.html"), html.replace("SITE/", &page.server().url("")))?;
    fs::write(folder.join("recorder.js"), RECORDER)?;
    page.goto(&Server::start(folder, "/")?.url("").replace("127.0.0.1", "localhost"))
}

/// Waits for an event of the element with this id, and returns the first.
pub(crate) fn event(page: &Page, id: &str, kind: &str) -> Result<Value> {
    let script = format!("return events.find(event => event.id === '{id}' && event.type === '{kind}')");
    page.wait_until(&script)?;
    page.eval(&script)
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_placeholder_waits_for_a_click_and_calls_wait_for_the_frame() {
    VISIT.run("element-placeholder", IDLE_PAGE, |page| {
        let body = "<quorum-playground id=a scenario=pbft/silent-primary load=click></quorum-playground>";
        open_host(page, &host_folder("placeholder")?, body)?;
        page.wait_until("return Boolean(a.shadowRoot.querySelector('button'))")?;
        let title = page.eval("return a.shadowRoot.querySelector('.title').textContent")?;
        assert_eq!(title, "Quorum Playground: pbft, silent primary");
        assert!(!page.server().requests().iter().any(|target| target.contains(".wasm")));
        page.eval("self.asked = a.seek(5).then(a.step).then(a.getState)")?;
        page.eval("a.shadowRoot.querySelector('button').click()")?;
        event(page, "a", "ready")?;
        assert_eq!(
            page.eval("return asked.then(state => [state.protocol, state.step])")?,
            json!(["pbft", 6])
        );

        page.eval("events.length = 0; a.setAttribute('scenario', 'paxos'); self.asked = a.getState()")?;
        event(page, "a", "ready")?;
        assert_eq!(page.eval("return asked.then(state => state.protocol)")?, "paxos");
        page.eval("return a.load('https://example.org/playground/?embed=1#raft/figure-8@40')")?;
        assert_eq!(
            page.eval("return a.getState().then(state => [state.protocol, state.step])")?,
            json!(["raft", 40])
        );
        let refusal = page.eval("return a.load('v1.garbage').catch(error => error.message)")?;
        assert!(
            refusal.as_str().is_some_and(|text| text.starts_with("This link can't be opened")),
            "{refusal}"
        );
        Ok(())
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_run_text_takes_commands_and_a_mistake_is_shown_with_its_place() {
    VISIT.run("element-text", IDLE_PAGE, |page| {
        let body = "<quorum-playground id=a height=380>\n    protocol raft\n    until there is a leader\n    open here\n</quorum-playground>\
             <quorum-playground id=b height=300><script type=text/plain>\n  protocol raft\n  crash <b>\n</script></quorum-playground>\
             <quorum-playground id=c height=100 scenario=raft/nothing></quorum-playground>";
        open_host(page, &host_folder("text")?, body)?;
        event(page, "a", "ready")?;
        let roles = "return a.getState().then(({nodes}) => ['up', 'crashed'].map(status => \
                     nodes.filter(node => node.status === status && (status !== 'up' || node.role === 'leader')).length))";
        assert_eq!(page.eval(roles)?, json!([1, 0]));
        let mistake = "return a.command('crash leader\\ncrash').catch(error => [error.line, error.column])";
        assert_eq!(page.eval(mistake)?, json!([2, 6]));
        assert_eq!(page.eval(roles)?, json!([1, 0]));
        page.eval("return a.command('crash leader\\nuntil there is a leader')")?;
        assert_eq!(page.eval(roles)?, json!([1, 1]));
        let state = page.eval("return a.getState()")?;
        assert_eq!(state["verdicts"][0]["verdict"], "holds");
        assert_eq!(state["messages"][0]["kind"].as_str().map(str::is_empty), Some(false));
        assert_eq!(page.eval("return a.getState().then(({nodes}) => nodes.find(node => node.role === 'leader').log[0].index)")?, 1);

        let error = event(page, "b", "error")?;
        assert_eq!([&error["line"], &error["column"]], [2, 7]);
        page.wait_until("return b.shadowRoot.querySelector('pre')?.textContent === 'crash <b>\\n      ^'")?;
        assert!(event(page, "c", "error")?["text"].as_str().is_some_and(|text| text.contains("nothing")));
        page.wait_until("return performance.getEntriesByType('resource').some(({name}) => name.endsWith('raft.nothing.svg'))")?;
        page.expect_errors(&["raft.nothing.svg"])
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_lesson_comes_from_the_hosts_server_or_from_the_element() {
    VISIT.run("element-lesson", IDLE_PAGE, |page| {
        let folder = host_folder("lesson")?;
        let saved_on_windows = format!("\u{feff}{}", LESSON.replace('\n', "\r\n"));
        fs::write(
            folder.join("week1.md"),
            saved_on_windows.encode_utf16().flat_map(u16::to_le_bytes).collect::<Vec<_>>(),
        )?;
        fs::write(folder.join("long.md"), "x".repeat(256 * 1024 + 1))?;
        fs::write(folder.join("western.md"), b"# Gr\xf6\xdfe \x80\r\n")?;
        let body = format!(
            "<quorum-playground id=a lesson=week1.md></quorum-playground>\
             <quorum-playground id=b><script type=text/plain>{}</script></quorum-playground>\
             <quorum-playground id=c lesson=long.md></quorum-playground>\
             <quorum-playground id=western load=click lesson=western.md></quorum-playground>\
             <quorum-playground id=pandoc load=click>---\ntitle: 'Week 1'\n---\n\n``` {{.run}}\nprotocol raft\n```</quorum-playground>\
             <quorum-playground id=column load=click lesson=SITE/course/raft.md></quorum-playground>",
            LESSON.replace("until there is a leader", "crash n99")
        );
        open_host(page, &folder, &body)?;
        event(page, "a", "ready")?;
        let has_leader = "return a.getState().then(({nodes}) => nodes.some(node => node.role === 'leader'))";
        assert_eq!(page.eval(has_leader)?, true);
        assert_eq!(event(page, "c", "error")?["text"], "The lesson long.md is larger than 256 KiB.");
        page.eval("b.scrollIntoView()")?;
        assert_eq!(event(page, "b", "error")?["line"], 7);
        read_the_placeholders_of_other_dialects(page)?;
        fit_a_lesson_in_a_text_column_on_a_laptop(page)
    });
}

fn read_the_placeholders_of_other_dialects(page: &Page) -> Result<()> {
    page.wait_until("return pandoc.shadowRoot.querySelector('button')")?;
    assert_eq!(page.eval("return pandoc.shadowRoot.querySelector('.title').textContent")?, "Week 1");
    assert_eq!(
        event(page, "western", "error")?["text"],
        "The lesson western.md is not in UTF-8: save it as UTF-8."
    );
    Ok(())
}

fn fit_a_lesson_in_a_text_column_on_a_laptop(page: &Page) -> Result<()> {
    page.eval("column.style.width = '760px'; column.scrollIntoView(); column.removeAttribute('load')")?;
    event(page, "column", "ready")?;
    page.wait_until("return column.offsetHeight === 660")
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn ten_figures_download_the_engine_once_and_rest_off_screen() {
    VISIT.run("element-ten", IDLE_PAGE, |page| {
        let figure = |index| {
            let text = if index % 4 == 1 { "protocol raft\nstep" } else { "" };
            format!("<quorum-playground id=f{index} height=600 speed=0.001>{text}</quorum-playground>")
        };
        open_host(page, &host_folder("ten")?, &(0..10).map(figure).collect::<String>())?;
        event(page, "f0", "ready")?;
        assert_eq!(page.eval("return f9.shadowRoot.querySelector('iframe')")?, Value::Null);
        page.eval("return f0.play()")?;
        for index in 1..10 {
            page.eval(&format!("f{index}.scrollIntoView()"))?;
            event(page, &format!("f{index}"), "ready")?;
        }
        let mut modules = page.server().requests();
        modules.retain(|target| target.contains(".wasm"));
        assert!(modules.iter().any(|target| target.ends_with("text-jobs.wasm")), "{modules:?}");
        assert_eq!(
            modules.len(),
            BTreeSet::from_iter(&modules).len(),
            "each is downloaded once: {modules:?}"
        );

        // The page requests no animation frames while it is paused.
        let playing = "events.findLast(event => event.id === 'f0' && event.type === 'state').playing";
        page.wait_until(&format!("return !{playing}"))?;
        page.eval("f0.scrollIntoView()")?;
        page.wait_until(&format!("return {playing}"))?;

        // Outside slides, the paging keys scroll the host.
        page.eval("f0.pause(); f0.shadowRoot.querySelector('iframe').focus()")?;
        page.key("PageDown")?;
        page.wait_until("return scrollY > 300")?;
        page.key("Escape")?;
        page.wait_until("return f0.shadowRoot.activeElement?.className === 'box'")
    });
}

/// Opens a deck of reveal.js with `figure` on the second of its three slides, and goes to that slide.
fn open_deck(page: &mut Page, name: &str, figure: &str) -> Result<()> {
    let folder = host_folder(name)?;
    let reveal = Path::new(env!("CARGO_MANIFEST_DIR")).join("../node_modules/reveal.js/dist");
    copy_folder(&reveal, &folder).context("reveal.js is missing: run `npm ci`")?;
    fs::write(folder.join("deck.js"), "Reveal.initialize({transition: 'none'})")?;
    let body = format!(
        "<link rel=stylesheet href=reveal.css><div class=reveal><div class=slides>\
         <section>Before</section><section>{figure}</section><section>After</section></div></div>\
         <script src=reveal.js></script><script src=deck.js></script>"
    );
    open_host(page, &folder, &body)?;
    page.wait_until("return Reveal.isReady()")?;
    page.key("PageDown")?;
    page.wait_until(&format!("return Reveal.getIndices().h === 1 && {LAST_STATE}"))
}

const LAST_STATE: &str = "messages.findLast(message => message.type === 'state')";

/// Presses a key, and waits until the run or the deck has moved. Returns the slide's index and the run's step.
fn press(page: &Page, key: &str) -> Result<(u64, u64)> {
    let position = format!("[Reveal.getIndices().h, {LAST_STATE}.step]");
    let before = page.eval(&format!("return {position}.join()"))?;
    page.key(key)?;
    page.wait_until(&format!("return {position}.join() !== {before}"))?;
    Ok(serde_json::from_value(page.eval(&format!("return {position}"))?)?)
}

/// Clicks through the figure of the current slide to the next slide, and checks that it has never played.
fn click_through(page: &Page) -> Result<()> {
    let head = page.eval(&format!("return {LAST_STATE}.head"))?.as_u64().context("a step")?;
    let (slide, first) = press(page, "PageDown")?;
    assert_eq!(slide, 1);
    assert!(press(page, "PageUp")?.1 < first);
    for _ in 0..head {
        if press(page, "PageDown")? == (1, head) {
            break;
        }
    }
    assert_eq!(press(page, "PageDown")?, (2, head));
    assert_eq!(page.eval("return messages.some(message => message.playing)")?, false);
    Ok(())
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_clicker_steps_an_element_and_then_moves_on() {
    VISIT.run("element-slides", IDLE_PAGE, |page| {
        open_deck(
            page,
            "slides",
            "<quorum-playground id=a scenario=raft/first-election autoplay=0></quorum-playground>",
        )?;
        event(page, "a", "ready")?;
        click_through(page)?;

        // The same with the focus in the frame.
        assert_eq!(press(page, "PageUp")?.0, 1);
        page.eval("return a.seek(1)")?;
        page.click("#a")?;
        click_through(page)?;

        assert_eq!(press(page, "ArrowLeft")?.0, 1);
        page.eval("a.shadowRoot.querySelector('iframe').focus(); return a.play()")?;
        page.key("Escape")?;
        page.wait_until("return a.shadowRoot.activeElement?.className === 'box'")?;
        page.key("ArrowRight")?;
        page.wait_until(&format!("return Reveal.getIndices().h === 2 && !{LAST_STATE}.playing"))?;

        assert_eq!(press(page, "ArrowLeft")?.0, 1);
        check_that_ready_reaches_every_ancestor_but_the_deck(page)
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_clicker_steps_a_plain_frame_and_other_keys_stay_the_decks() {
    VISIT.run("frame-slides", IDLE_PAGE, |page| {
        let frame = "<iframe id=a title=Run width=900 height=600 data-src='SITE/?embed=1&autoplay=0#raft/first-election'></iframe>";
        open_deck(page, "frame-slides", frame)?;
        page.wait_until("return document.activeElement === a")?;
        click_through(page)?;

        page.wait_until("return document.activeElement !== a")?;
        page.eval("messages.length = 0")?;
        page.key("PageUp")?;
        page.wait_until(&format!("return document.activeElement === a && {LAST_STATE}"))?;
        assert_eq!(press(page, "ArrowLeft")?.0, 0);
        Ok(())
    });
}

fn check_that_ready_reaches_every_ancestor_but_the_deck(page: &Page) -> Result<()> {
    let heard = page.eval(
        "const heard = []; Reveal.on('ready', () => heard.push('deck')); \
         for (const node of [a, a.parentNode, document]) \
           node.addEventListener('ready', ({target}) => heard.push(`${node.nodeName} ${target.id}`)); \
         a.setAttribute('scenario', 'paxos'); return a.getState().then(() => heard)",
    )?;
    assert_eq!(heard, json!(["QUORUM-PLAYGROUND a", "SECTION a", "#document a"]));
    Ok(())
}
