//! Finds the page's visible controls by the start of their names, within the open dialog if there is one.

use anyhow::{Context, Result};
use playground_tests::Page;
use serde_json::json;

/// Begins each script. It defines `button` and `field`: the controls that `arguments[0]` names.
const FIND: &str = "
    const names = e => [e.ariaLabel, e.labels?.[0]?.textContent, e.matches('button, summary, a.button') && e.textContent];
    const find = selector => [...(document.querySelector('dialog[open]') ?? document).querySelectorAll(selector)]
        .find(e => e.checkVisibility() && names(e).some(name => name && name.trim().startsWith(arguments[0])));
    const [button, field] = ['button, summary, a.button', 'input, select, textarea, [role=slider]'].map(find);";

/// Waits until an expression of `button`, `field` and `wanted` is true.
pub(super) fn until(page: &Page, name: &str, expression: &str, wanted: &str) -> Result<()> {
    let script = format!("{FIND} const wanted = arguments[1]; return {expression}");
    page.wait_until_with(&script, &[json!(name), json!(wanted)])
        .with_context(|| format!("“{name}”: {wanted}"))
}

/// Presses a button, once there is one.
pub(super) fn press(page: &Page, name: &str) -> Result<()> {
    until(page, name, "button && (button.click(), true)", "")
}

/// Waits until a button says that its panel is open, or closed.
pub(super) fn until_expanded(page: &Page, name: &str, is_expanded: bool) -> Result<()> {
    until(page, name, "(button?.ariaExpanded ?? button?.ariaPressed) === wanted", &is_expanded.to_string())
}

/// Waits until each field shows its value. That of a list is its option's text, and that of a check box `true` or `false`.
pub(super) fn until_values(page: &Page, fields: &[(&str, &str)]) -> Result<()> {
    let shown = "field && wanted === (field.type === 'checkbox' ? String(field.checked) \
                 : field.selectedOptions?.[0]?.text ?? field.value ?? field.ariaValueNow)";
    fields.iter().try_for_each(|(name, value)| until(page, name, shown, value))
}

/// Waits until a list has an option whose text contains some words.
pub(super) fn until_option(page: &Page, name: &str, words: &str) -> Result<()> {
    until(page, name, "[...field?.options ?? []].some(option => option.text.includes(wanted))", words)
}

/// Waits until the page contains some words.
pub(super) fn says(page: &Page, words: &str) -> Result<()> {
    until(page, "the page", "document.body.textContent.includes(wanted)", words)
}

/// Waits until the editor of programs contains some words.
pub(super) fn edits(page: &Page, words: &str) -> Result<()> {
    let has_them = "document.querySelector('#program-editor')?.shadowRoot?.textContent.includes(wanted)";
    until(page, "the editor", has_them, words)
}
