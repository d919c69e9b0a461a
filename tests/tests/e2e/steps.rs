//! Steps that the tests share: selectors, and common user actions.

use anyhow::{Context, Result, bail, ensure};
use playground_tests::{Page, Visit};
use serde_json::{Value, json};

/// The button that plays and pauses.
pub(crate) const TOGGLE: &str = ".playback-buttons .primary";

/// A JavaScript expression for a promise that resolves after pending renders, which Yew may defer to a later event-loop task.
const RENDERED: &str = "new Promise(done => setTimeout(() => setTimeout(() => setTimeout(done))))";

/// Waits until the topology is drawn, or the figure that a narrow screen shows in its place.
pub(crate) fn ready(page: &Page) -> Result<()> {
    page.wait_for(".stage-svg .node, .stage-box:not(:has(.stage)) .drawing > *")
}

/// Sets the URL fragment to `name`, such as `raft/split-vote@7`, and waits until that run is shown.
///
/// The page is not reloaded. The run starts fresh, with nothing selected or focused, but the side panel stays on its current tab.
pub(crate) fn open_run(page: &Page, name: &str) -> Result<()> {
    // The page replaces the name by a link when it has opened the run.
    let is_open = format!(
        "return location.hash.startsWith('#v1') && {RENDERED}.then(() => !document.querySelector('.way')
            && document.querySelector('.layout').dataset.protocol === arguments[0].split(/[/@]/)[0])"
    );
    page.wait_for("[data-protocol]")?;
    page.eval_with("document.activeElement.blur(); location.hash = arguments[0]", &[json!(name)])?;
    page.wait_until_with(&is_open, &[json!(name)])?;
    if let Some((_, step)) = name.split_once('@') {
        at_step(page, step.parse()?)?;
    }
    settle(page)
}

/// Waits until the pictures are drawn at their final size, in the site's typeface. The page must not have a manual clock.
pub(crate) fn settle(page: &Page) -> Result<()> {
    page.eval(concat!(include_str!("settle.js"), "return settle()")).map(drop)
}

/// Applies the viewport size and preferences of `visit`, and waits for the new layout.
pub(crate) fn resize(page: &mut Page, visit: Visit) -> Result<()> {
    page.become_viewer(&visit)?;
    page.wait_until(&format!(
        "return innerWidth === {} && innerHeight === {}",
        visit.width_px, visit.height_px
    ))?;
    settle(page)
}

/// Waits until the text of the first element that matches `selector` contains `words`.
pub(crate) fn says(page: &Page, selector: &str, words: &str) -> Result<()> {
    let script = "return document.querySelector(arguments[0])?.textContent.includes(arguments[1])";
    page.wait_until_with(script, &[json!(selector), json!(words)])
}

/// Returns whether the first element that matches `selector` exists and has a layout box.
pub(crate) fn is_shown(page: &Page, selector: &str) -> Result<bool> {
    let script = "return !!document.querySelector(arguments[0])?.getClientRects().length";
    Ok(page.eval_with(script, &[json!(selector)])? == true)
}

/// Focuses the first element that matches `selector`.
pub(crate) fn focus(page: &Page, selector: &str) -> Result<()> {
    page.eval_with("document.querySelector(arguments[0]).focus()", &[json!(selector)]).map(drop)
}

/// Replaces the contents of the field that matches `selector` by typing `text`, and presses Enter.
pub(crate) fn enter(page: &Page, selector: &str, text: &str) -> Result<()> {
    page.eval_with(
        "const e = document.querySelector(arguments[0]); e.focus(); e.select()",
        &[json!(selector)],
    )?;
    page.type_text(text)?;
    page.key("Enter")
}

/// Sets the value of the form control that matches `selector`, fires `change`, and waits for the page to render.
pub(crate) fn set_value(page: &Page, selector: &str, value: &str) -> Result<()> {
    let script = "const e = document.querySelector(arguments[0]); e.value = arguments[1]; \
                  e.dispatchEvent(new Event('change', {bubbles: true}))";
    page.eval_with(&format!("{script}; return {RENDERED}"), &[json!(selector), json!(value)]).map(drop)
}

/// Waits until playback is running if `is_playing` is `true`, or paused otherwise.
pub(crate) fn until_playing(page: &Page, is_playing: bool) -> Result<()> {
    let word = if is_playing { "Pause" } else { "Play" };
    page.wait_until(&format!("return document.querySelector('{TOGGLE}').textContent === '{word}'"))
}

/// The step shown.
pub(crate) fn step(page: &Page) -> Result<u64> {
    Ok(page.text(".readout b")?.parse()?)
}

/// Waits until a step is shown.
pub(crate) fn at_step(page: &Page, step: u64) -> Result<()> {
    let shown = format!("return document.querySelector('.readout b')?.textContent === '{step}'");
    page.wait_until(&shown).with_context(|| format!("step {step}"))
}

/// The accessible name of each node, in order. It waits for the nodes, which are drawn a frame later than the rest of the page.
pub(crate) fn labels(page: &Page) -> Result<Vec<String>> {
    page.wait_for(".node")?;
    texts(
        page,
        "return [...document.querySelectorAll('.node > [role=button]')].map(e => e.getAttribute('aria-label'))",
    )
}

/// The numbers of the messages in flight.
pub(crate) fn flights(page: &Page) -> Result<Vec<String>> {
    texts(page, "return [...document.querySelectorAll('.flight')].map(e => e.dataset.lit.slice(1))")
}

/// Runs a script that returns an array of strings.
pub(crate) fn texts(page: &Page, script: &str) -> Result<Vec<String>> {
    let list = page.eval(script)?;
    let list = list.as_array().context("a list")?;
    Ok(list.iter().map(|text| text.as_str().unwrap_or_default().to_owned()).collect())
}

/// Waits until the `aria-label` of the node with the zero-based index `at` contains `words`.
pub(crate) fn until_label(page: &Page, at: usize, words: &str) -> Result<()> {
    let script = format!(
        "return document.querySelectorAll('.node > [role=button]')[{at}].getAttribute('aria-label').includes('{words}')"
    );
    page.wait_until(&script)
}

/// Waits until nothing matches.
pub(crate) fn until_gone(page: &Page, selector: &str) -> Result<()> {
    page.wait_until(&format!("return !document.querySelector(\"{selector}\")"))
}

/// The place of the first match: left, top, width, height.
pub(crate) fn place(page: &Page, selector: &str) -> Result<[f64; 4]> {
    let script = "const r = document.querySelector(arguments[0]).getBoundingClientRect(); \
                  return [r.x, r.y, r.width, r.height]";
    let place = page.eval_with(script, &[json!(selector)])?;
    let at = |at: usize| place[at].as_f64().context("a place");
    Ok([at(0)?, at(1)?, at(2)?, at(3)?])
}

/// Opens a tab of the side panel.
pub(crate) fn open_panel(page: &Page, name: &str) -> Result<()> {
    page.wait_for(".layout")?;
    if page.count("[data-side-folded]")? > 0 {
        page.click(".details-button")?;
    }
    click_text(page, ".tabs button", name)
}

/// Chooses the main picture by its id, after unfolding the choice if it is under More.
pub(crate) fn show_picture(page: &Page, id: &str) -> Result<()> {
    page.wait_for(".unfold")?;
    if page.count(".picture-choice")? == 0 {
        page.click(".unfold")?;
    }
    page.click(&format!("[data-picture={id}]"))
}

/// Opens Setup.
pub(crate) fn choose(page: &Page) -> Result<()> {
    open_panel(page, "Setup")?;
    page.wait_for(".choice-body")
}

/// Opens the menu with this id, and clicks one of its buttons, links or folds.
pub(crate) fn from_menu(page: &Page, id: &str, words: &str) -> Result<()> {
    page.click(&format!("[popovertarget={id}]"))?;
    click_text(page, &format!("#{id} :is(button, summary, a)"), words)
}

/// Presses a button of the header, which may be in its menu.
pub(crate) fn from_header(page: &Page, label: &str) -> Result<()> {
    page.wait_for(".top")?;
    let shown = text_of_all(page, ".top .quiet")?;
    if shown.iter().any(|own| own == label) {
        click_text(page, ".top .quiet", label)
    } else {
        from_menu(page, "main-menu", label)
    }
}

/// Clicks the first of the matching elements whose text or name begins with some words, once there is one: what a step
/// before asked for may take a frame or two to be drawn.
pub(crate) fn click_text(page: &Page, selector: &str, words: &str) -> Result<()> {
    let mark = "document.querySelectorAll('[data-story]').forEach(e => delete e.dataset.story); \
                const e = [...document.querySelectorAll(arguments[0])].find(e => e.textContent.startsWith(arguments[1]) \
                || (e.getAttribute('aria-label') ?? '').startsWith(arguments[1])); \
                if (e) e.dataset.story = ''; return !!e";
    page.wait_until_with(mark, &[json!(selector), json!(words)])
        .with_context(|| format!("no `{selector}` says “{words}”"))?;
    page.click("[data-story]")
}

/// Chooses a tab of the history panel. The panel grows when the worker's verdict arrives, so a mouse click at the tab's position
/// could miss: the tab is found and activated in one script.
pub(crate) fn history_tab(page: &Page, name: &str) -> Result<()> {
    let activate = "const tab = [...document.querySelectorAll('.history-head .button')].find(e => e.textContent === arguments[0]); \
                    tab?.click(); return !!tab";
    page.wait_until_with(activate, &[json!(name)])?;
    page.wait_until_with(
        "return document.querySelector('.history-head [aria-pressed=true]')?.textContent === arguments[0]",
        &[json!(name)],
    )
}

/// Goes from the history panel to the import of a history, which is on the page of exercises.
pub(crate) fn go_to_import(page: &Page) -> Result<()> {
    page.wait_until(
        "return document.querySelector('.history-head a')?.dispatchEvent(new MouseEvent('click'))",
    )?;
    page.wait_for("#history-text")
}

/// Presses a key until a script returns true.
pub(crate) fn press_until(page: &Page, key: &str, script: &str) -> Result<()> {
    const PRESSES_MAX: u32 = 300;
    for _ in 0..PRESSES_MAX {
        if page.eval(script)? == true {
            return Ok(());
        }
        page.key(key)?;
    }
    bail!("{PRESSES_MAX} presses of {key} did not lead to `{script}`")
}

/// Runs the axe accessibility checker on the page, and fails if it reports a violation.
pub(crate) fn axe(page: &Page) -> Result<()> {
    let broken = page.axe_violations()?;
    ensure!(broken.is_empty(), "accessibility: {broken:#?}");
    Ok(())
}

/// Returns the lines of the figures' text description for screen readers.
pub(crate) fn figure_lines(page: &Page) -> Result<Vec<String>> {
    page.wait_for(".figures .drawing > *")?;
    text_of_all(page, ".figures .hidden li")
}

/// In the open search panel, goes to the view for a typed `condition`, or to that for all `properties`.
pub(crate) fn ask(page: &Page, kind: &str) -> Result<()> {
    page.click("#search-tab-ask")?;
    page.click(&format!("#ask-{kind}"))
}

/// Opens the search panel at the model checker.
pub(crate) fn open_check(page: &Page) -> Result<()> {
    page.key("x")?;
    ask(page, "properties")
}

/// Waits for a field to be shown, sets its value, and fires `input` and `change`.
pub(crate) fn fill(page: &Page, selector: &str, text: &str) -> Result<()> {
    page.wait_for(selector)?;
    page.eval_with(
        "const field = document.querySelector(arguments[0]); field.value = arguments[1]; \
         for (const kind of ['input', 'change']) field.dispatchEvent(new Event(kind, {bubbles: true}))",
        &[json!(selector), json!(text)],
    )?;
    Ok(())
}

/// Waits until the text of any element that matches `selector` contains `words`.
pub(crate) fn any_says(page: &Page, selector: &str, words: &str) -> Result<()> {
    let script =
        "return [...document.querySelectorAll(arguments[0])].some(e => e.textContent.includes(arguments[1]))";
    page.wait_until_with(script, &[selector.into(), words.into()])
}

/// Waits until the heading of the page contains `words`.
pub(crate) fn titled(page: &Page, words: &str) -> Result<()> {
    says(page, "h1", words)
}

/// Waits until the text of the first element that matches `selector` equals `text`.
pub(crate) fn until_text(page: &Page, selector: &str, text: &str) -> Result<()> {
    let script = "return document.querySelector(arguments[0])?.textContent === arguments[1]";
    page.wait_until_with(script, &[selector.into(), text.into()])
}

/// Returns the text of every element that matches `selector`.
pub(crate) fn text_of_all(page: &Page, selector: &str) -> Result<Vec<String>> {
    texts(
        page,
        &format!("return [...document.querySelectorAll({})].map(e => e.textContent)", json!(selector)),
    )
}

/// Simulates choosing a file in the file input that matches `input`, which must already exist. `content` is a string or an array of bytes.
pub(crate) fn upload(page: &Page, input: &str, name: &str, content: impl Into<Value>) -> Result<()> {
    let script = "const [selector, name, content] = arguments; const data = new DataTransfer(); \
                  data.items.add(new File([Array.isArray(content) ? new Uint8Array(content) : content], name)); \
                  const input = document.querySelector(selector); input.files = data.files; \
                  input.dispatchEvent(new Event('change', {bubbles: true}))";
    page.eval_with(script, &[json!(input), json!(name), content.into()]).map(drop)
}

/// Opens the course's tools for lecturers, and clicks the button whose text begins with `button`.
pub(crate) fn for_lecturers(page: &Page, button: &str) -> Result<()> {
    from_header(page, "Course")?;
    click_text(page, ".course button", "For lecturers")?;
    click_text(page, ".course button", button)
}
