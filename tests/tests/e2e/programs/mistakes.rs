//! Bad programs, in the browser's interpreter. `core/program/quickjs/tests/` has many more for the native one.

use super::{FLOOD, VISIT, find_lost_value, in_editor, open_source, status};
use crate::steps::{at_step, says};
use anyhow::Result;
use playground_tests::Page;

/// Returns a program whose first step runs `body`, in line 3.
fn with_handler(body: &str) -> String {
    format!(
        "let hidden = 0;\nexport default {{ nodes: 1, state: {{ x: 0 }}, start: (node) => node.setTimer('tick', 5),\n\
         timers: {{ tick(node) {{ {body} }} }},\non: {{ ping() {{}} }} }}"
    )
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn mistakes_and_markup_are_shown_as_text_and_the_page_goes_on() {
    VISIT.run("program-mistakes", "#program", |page| {
        show_each_mistake_at_its_line_and_step(page)?;
        // A program without a title of its own would replay the last mistake's run.
        open_source(page, FLOOD)?;
        says(page, "h1", "Flooding broadcast")?;
        show_markup_as_text(page)?;
        open_source(page, FLOOD)?;
        says(page, "h1", "Flooding broadcast")?;
        find_lost_value(page)
    });
}

fn show_each_mistake_at_its_line_and_step(page: &Page) -> Result<()> {
    for (body, words) in [
        ("throw new Error('<img src=x>')", "<img src=x>"),
        ("for (;;);", "A loop may be endless"),
        ("const down = () => 1 + down(); down()", "A recursion may be endless"),
        ("for (const all = [];;) all.push([0, 1, 2, 3, 4, 5, 6, 7, 8, 9], {}, {})", "64 MiB of memory"),
        ("for (;;) node.send('n1', { type: 'ping' })", "more than 1000 messages"),
        ("node.state.x = /a/", "state.x is a RegExp"),
        ("hidden++", "“hidden”, which is outside the node"),
        ("document.title = ''", "document is not defined"),
        ("localStorage.clear()", "localStorage is not defined"),
        ("require('fs')", "require is not defined"),
        ("fetch('index.html')", "a program has no fetch"),
        ("Date.now()", "a program has no Date"),
    ] {
        open_source(page, &with_handler(body))?;
        status(page, words)?;
        status(page, "Error at line 3: timers.tick fails")?;
        in_editor(page, ".cm-line:has(.cm-lintRange-error)", body)?;
        at_step(page, 1)?;
    }
    Ok(())
}

fn show_markup_as_text(page: &Page) -> Result<()> {
    let source = "const tag = '<img id=x>'; export default { title: tag, state: { x: { [tag]: tag } }, always: { [tag]: () => tag } }";
    open_source(page, source)?;
    for selector in ["h1", ".figures .drawing", ".program-status"] {
        says(page, selector, "<img id=x>")?;
    }
    assert_eq!(page.count("img")?, 0);
    Ok(())
}
