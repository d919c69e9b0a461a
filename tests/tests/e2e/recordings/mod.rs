//! The viewer of recordings.

use crate::steps::{
    TOGGLE, at_step, axe, click_text, from_header, labels, open_panel, press_until, ready, text_of_all,
    until_gone, until_label, until_text, upload,
};
use anyhow::{Result, ensure};
use playground_tests::{Page, Visit};
use serde_json::json;
use std::path::Path;

/// n0 passes 16 and 17 on, and a partition keeps 17 from n2.
const LOST: &str = include_str!("lost.jsonl");
/// n1 answers one read, and then waits for a mutex forever.
const HUNG: &str = include_str!("hung.jsonl");
/// A store's history of two transactions that each miss the other's write.
const WRITE_SKEW: &str = include_str!("write-skew.edn");

fn open(page: &Page, recording: &str) -> Result<()> {
    page.wait_for(".recording-drop")?;
    upload(page, "#recording-file", "run.jsonl", recording)?;
    page.wait_for(".recording .node")
}

fn drop_file(page: &Page, name: &str, text: &str) -> Result<()> {
    let script = "const dataTransfer = new DataTransfer(); dataTransfer.items.add(new File([arguments[1]], arguments[0])); \
                  document.querySelector('.figure').dispatchEvent(new DragEvent('drop', { bubbles: true, dataTransfer }))";
    page.eval_with(script, &[json!(name), json!(text)]).map(drop)
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn on_a_phone_the_picture_stays_in_view_and_a_lost_value_is_followed() {
    Visit::phone().dark().still().run("recording-phone", "#raft@20", |page| {
        ready(page)?;
        move_the_focus_in_the_footer_without_scrolling(page)?;
        page.eval("location.hash = 'recording'")?;
        page.wait_for(".recording-drop")?;
        axe(page)?;
        open(page, LOST)?;
        move_the_focus_in_the_footer_without_scrolling(page)?;
        follow_the_lost_value_to_the_partition(page)
    });
}

fn move_the_focus_in_the_footer_without_scrolling(page: &Page) -> Result<()> {
    page.eval_with("document.querySelector(arguments[0]).focus(); scrollTo(0, 0)", &[json!(TOGGLE)])?;
    page.key("Tab")?;
    page.key("Tab")?;
    assert_eq!(page.eval("return [!!document.activeElement.closest('.foot'), scrollY]")?, json!([true, 0]));
    page.eval("document.activeElement.blur()").map(drop)
}

fn follow_the_lost_value_to_the_partition(page: &Page) -> Result<()> {
    click_text(page, ".recording-finding button", "Show the evidence")?;
    page.wait_for(".recording-evidence")?;
    until_label(page, 2, "n2, in the evidence")?;
    axe(page)?;

    click_text(page, ".recording-finding button", "Follow 17")?;
    until_text(page, ".why-sentence", "n0 receives broadcast from c1.")?;
    until_text(page, ".recording-follow output", "Seen so far at 1 of 3 nodes")?;
    (0..4).try_for_each(|_| page.key("ArrowRight"))?;
    until_text(page, ".why-sentence", "The gossip from n0 to n2 is lost in a partition.")?;
    until_text(page, ".recording-follow output", "Seen so far at 2 of 3 nodes")?;
    assert_eq!((page.count(".stage-svg .fence")?, labels(page)?[1].as_str()), (1, "n1, has had the value"));
    click_text(page, ".picture-choice button", "Space-time")?;
    page.wait_for(".lane-name")?;
    assert_eq!(page.count(".stage-svg .stroke")?, 3);
    axe(page)?;
    click_text(page, ".recording-follow button", "Show all")?;
    at_step(page, 12)?;

    click_text(page, ".picture-choice button", "Latency")?;
    page.wait_for(".latencies")?;
    page.center(".stage-svg")?;
    let first_point = "const e = document.querySelector('.latencies'), [x, y] = e.getAttribute('d').match(/[\\d.]+/g); \
                       const box = e.closest('svg').getBoundingClientRect(); return [box.x + +x, box.y + +y]";
    page.drag(&[serde_json::from_value(page.eval(first_point)?)?])?;
    until_text(page, ".side .heading h2", "broadcast")
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_recording_opens_beside_a_run_and_a_lost_value_is_followed() {
    Visit::wide().still().run("recording-back", "#raft@20", |page| {
        ready(page)?;
        from_header(page, "Maelstrom")?;
        page.wait_for(".recording-drop")?;
        axe(page)?;
        open(page, LOST)?;
        at_step(page, 12)?;
        until_label(page, 2, "n2, in the evidence")?;
        assert_eq!(page.count(".recording-headline button")?, 0, "only a module has a new build to test");
        keep_both_steps_through_switching_and_a_failed_drop(page)?;
        from_header(page, "Maelstrom")?;
        follow_the_lost_value_to_the_partition(page)?;
        page.click(".more-controls .start")?;
        at_step(page, 0)?;
        page.click(".more-controls .theme")?;
        until_text(page, ".more-controls .theme", "Theme: light")
    });
}

/// Checks that the recording viewer and the simulator each keep their step when switching between them and after dropping a truncated file.
/// Must start at step 12 of a recording, with the simulator at step 20. Ends in the simulator.
fn keep_both_steps_through_switching_and_a_failed_drop(page: &Page) -> Result<()> {
    page.key("ArrowRight")?;
    page.back()?;
    at_step(page, 20)?;
    page.key("ArrowRight")?;
    at_step(page, 21)?;
    page.forward()?;
    at_step(page, 13)?;

    drop_file(page, "cut.jsonl", &LOST[..LOST.len() / 2])?;
    ensure!(page.text("dialog .recording-error")?.contains("cut.jsonl"));
    axe(page)?;
    page.key("Escape")?;
    until_gone(page, "dialog")?;
    at_step(page, 13)?;
    from_header(page, "Simulator")?;
    at_step(page, 21)
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn an_address_opens_only_a_file_of_the_site_and_a_chosen_file_is_read_by_keyboard() {
    Visit::wide().still().run("recording-address", "?recording=data:,text#recording", |page| {
        open_addresses_and_cancel_a_slow_one(page)?;
        open(page, LOST)?;
        reach_a_value_a_body_and_standard_error_by_keyboard(page)
    });
}

fn open_addresses_and_cancel_a_slow_one(page: &mut Page) -> Result<()> {
    ensure!(page.text(".recording-error")?.contains("is not on this site"));
    page.server().mount("/runs/", &Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/e2e/recordings"));
    page.goto(&page.server().url("?recording=runs/lost.jsonl&maelstrom-verdict=unknown"))?;
    until_text(page, ".recording-theirs b", "Unknown")?;
    until_text(page, "h1", "Recording · broadcast")?;

    page.server().answer_with("/slow", "");
    page.goto(&page.server().url("?recording=slow#recording"))?;
    click_text(page, ".way button", "Cancel")?;
    until_gone(page, ".way")
}

fn reach_a_value_a_body_and_standard_error_by_keyboard(page: &Page) -> Result<()> {
    page.key("Escape")?;
    page.key("Home")?;
    at_step(page, 0)?;
    press_until(page, "Tab", "return document.activeElement.ariaLabel === 'n0'")?;
    page.key("Enter")?;
    page.key("Shift+ArrowRight")?;
    until_text(page, ".why-sentence", "A partition: n2 is cut off from n0 and n1.")?;
    until_text(page, ".recording-log .now pre", "got 16")?;
    until_text(page, ".recording-log .ahead pre", "got <b>17</b>")?;
    axe(page)?;
    page.key("c")?;
    ensure!(page.text(".notice p")?.starts_with("A recording can't be changed, forked or searched"));
    page.key("l")?;
    until_text(page, ".notice p", "A recording can't be shared as a link. Send its file.")?;
    page.key("?")?;
    ensure!(page.text("dialog .keys")?.contains("stop following a value"));
    axe(page)?;
    page.key("Escape")?;
    until_gone(page, "dialog")?;

    let follow = |value| {
        press_until(page, "Shift+Tab", "return document.activeElement.id === 'follow'")?;
        page.type_text(value)?;
        page.key("Enter")
    };
    follow("99")?;
    until_text(page, ".recording-follow output", "No message or operation has this value.")?;
    at_step(page, 7)?;
    follow("16")?;
    at_step(page, 1)?;
    press_until(page, "Tab", "return document.activeElement.textContent === 'Details'")?;
    page.key("Enter")?;
    until_text(page, ".side pre", "{\n  \"type\": \"broadcast\",\n  \"message\": 16\n}")?;
    axe(page)?;
    page.key("Escape")?;
    page.key(" ")?;
    at_step(page, 18)?;
    until_text(page, TOGGLE, "Replay")
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_crash_a_store_a_bare_history_and_a_long_recording_open_in_turn() {
    Visit::wide().still().run("recording-kinds", "#raft@20", |page| {
        ready(page)?;
        drop_a_crash_and_search_its_log(page)?;
        see_where_a_node_hangs(page)?;
        open_a_store_with_both_verdicts_and_a_cycle(page)?;
        name_a_workload_that_the_history_does_not_reveal(page)?;
        render_only_a_few_of_200_000_events(page)
    });
}

fn open_file_dialog(page: &Page) -> Result<()> {
    click_text(page, ".top button", "Open")?;
    page.wait_for(".recording-drop")
}

fn drop_a_crash_and_search_its_log(page: &Page) -> Result<()> {
    let stack = (0..500).map(|number| format!("goroutine {number} [running]"));
    let lines = ["fatal error: concurrent map writes".into()].into_iter().chain(stack);
    let logs =
        lines.map(|text: String| json!({ "log": { "node": "n0", "time_us": 4_000_000, "text": text } }));
    let end = json!({ "end": { "reason": "node-error", "node": "n0", "sentence": "n0 exited." } });
    let mut file = LOST[..LOST.find("{\"end\"").expect("it has an end")].to_owned();
    file.extend(logs.chain([end]).map(|record| format!("{record}\n")));
    drop_file(page, "crash.recording.gz", &file)?;
    click_text(page, ".side button", "Show its standard error")?;
    until_text(page, ".recording-log .now pre", "fatal error: concurrent map writes")?;
    page.click(".recording-search input")?;
    page.type_text("NE 400")?;
    until_text(page, ".recording-search + .fine", "Found in 1 of 503 lines.")?;
    axe(page)?;
    page.click(".recording-log button")?;
    until_text(page, ".recording-log .now + li pre", "goroutine 401 [running]")
}

fn see_where_a_node_hangs(page: &Page) -> Result<()> {
    drop_file(page, "hung.jsonl", HUNG)?;
    until_label(page, 1, "n1, stops answering")?;
    assert_eq!((labels(page)?[0].as_str(), page.count(".stage-svg .unresponsive")?), ("n0", 1));
    let blocked = "n1: 3 goroutines wait in sync.Mutex.Lock at main.go:36 (main.read).";
    until_text(page, ".recording-finding pre", blocked)?;
    axe(page)
}

fn open_a_store_with_both_verdicts_and_a_cycle(page: &Page) -> Result<()> {
    open_file_dialog(page)?;
    let runs = ["store/txn-list-append/20250102T100000.000Z", "store/txn-list-append/20250101T100000.000Z"];
    let choose = "const [runs, files] = arguments, input = document.getElementById('recording-folder'), data = new DataTransfer(); \
                  for (const run of runs) for (const name in files) data.items.add(new File([files[name]], `${run}/${name}`)); \
                  input.files = data.files; input.dispatchEvent(new Event('change', { bubbles: true }))";
    let files = json!({
        "history.edn": WRITE_SKEW,
        "jepsen.log": "INFO jepsen.core: Running test:\n{:nodes [\"n0\" \"n1\"]}\n",
        "node-logs/n0.log": "started\n",
        "results.edn": "{:valid? true}",
    });
    page.eval_with(choose, &[json!(runs), files])?;
    page.wait_for(".recording-runs")?;
    assert_eq!(text_of_all(page, ".recording-runs button")?, runs);
    click_text(page, ".recording-runs button", runs[1])?;
    until_gone(page, "dialog")?;
    assert_eq!(
        [page.text(".recording-verdict h2")?, page.text(".recording-theirs b")?],
        ["Invalid", "Valid"]
    );
    page.wait_for(".cycle-drawing")?;
    click_text(page, ".picture-choice button", "Topology")?;
    page.click(".node .node-card")?;
    until_text(page, ".recording-log", "started")?;
    page.key("Escape")?;
    click_text(page, ".recording-finding button", "Show the cycle")?;
    page.wait_for(".cycle-drawing")?;
    assert_eq!(page.count(".cycle-reasons li")?, 2);
    until_text(page, ".recording-evidence button", "0.003 s · n0: read key 1 as [], append 7 to key 2 → ok")?;
    axe(page)?;
    press_until(page, "Tab", "return document.activeElement.ariaLabel === 'Consistency model'")?;
    page.key("ArrowUp")?;
    until_text(page, ".recording-verdict h2", "Valid")?;
    page.wait_until("return document.activeElement.value === 'strong-snapshot-isolation'")
}

fn name_a_workload_that_the_history_does_not_reveal(page: &Page) -> Result<()> {
    let history = "{:time 1000, :type :invoke, :process 0, :f :read, :value nil}\n\
                   {:time 2000, :type :ok, :process 0, :f :read, :value 0}";
    open_file_dialog(page)?;
    upload(page, "#recording-file", "history.edn", history)?;
    click_text(page, ".recording-runs button", "pn-counter")?;
    until_text(page, "h1", "Recording · pn-counter")
}

fn render_only_a_few_of_200_000_events(page: &Page) -> Result<()> {
    let (start, end) = LOST.split_at(LOST.find("{\"log\"").expect("it has a log"));
    let message = json!({ "message": { "sent_us": 5_500_000, "arrival_us": 5_600_000, "src": "n0", "dest": "n1", "body": { "type": "ping" } } });
    open_file_dialog(page)?;
    open(page, &[start, &format!("{message}\n").repeat(100_000), end].concat())?;
    until_gone(page, "dialog")?;
    open_panel(page, "Events")?;
    page.click(".scrubber")?;
    until_text(page, ".legend li", "in flight (the latest 100)")?;
    page.key("End")?;
    until_text(page, ".readout b", "200018")?;
    until_text(page, ".event.now .title", "The test ends.")?;
    ensure!(page.count(".event")? < 30, "only the visible rows and a few more are rendered");
    Ok(())
}
