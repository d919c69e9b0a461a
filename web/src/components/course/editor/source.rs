//! The text area, with line numbers.
//!
//! Long lines wrap, so the numbers belong to an invisible copy of the text that lies under the text area and wraps alike. The copy
//! also gives the text area its height, and marks the lines that have a mistake.

use super::draft::TEXT_DRAFT;
use crate::ui::{dom, focus};
use playground_course::lesson::{Diagnostic, Severity};
use std::rc::Rc;
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

/// The id of the element that scrolls.
const SCROLLER_ID: &str = "editor-scroller";
/// A longer text has no line numbers, since the copy would slow typing down.
const NUMBERED_LINES_MAX: usize = 3_000;

#[derive(Properties, PartialEq)]
pub(super) struct SourceProps {
    /// Is set to the text area.
    pub(super) area: NodeRef,
    pub(super) text: Rc<str>,
    pub(super) diagnostics: Rc<[Diagnostic]>,
    /// Called with the new text.
    pub(super) on_edit: Callback<String>,
}

/// The Markdown of the lesson.
#[component]
pub(super) fn Source(SourceProps { area, text, diagnostics, on_edit }: &SourceProps) -> Html {
    // Setting the value clears the browser's undo history, so it is set only when the draft has been replaced.
    use_effect_with((area.clone(), text.clone()), |(area, text)| {
        if let Some(area) = area.cast::<HtmlTextAreaElement>().filter(|area| area.value() != **text) {
            area.set_value(text);
        }
    });
    let oninput =
        on_edit.reform(|event: InputEvent| event.target_unchecked_into::<HtmlTextAreaElement>().value());
    let line = |(number, line): (u32, &str)| {
        let has = |severity| diagnostics.iter().any(|own| own.line == number && own.severity == severity);
        let class = if has(Severity::Error) {
            Some("is-error")
        } else {
            has(Severity::Warning).then_some("is-warning")
        };
        html! { <div {class}><span>{ line }</span></div> }
    };
    let is_numbered = text.split('\n').nth(NUMBERED_LINES_MAX).is_none();
    html! {
        <div id={SCROLLER_ID} class="editor-scroller">
            <div class="editor-text">
                <div class="editor-lines" aria-hidden="true">
                    if is_numbered {
                        { for (1..).zip(text.split('\n')).map(line) }
                    }
                </div>
                <textarea ref={area} id={TEXT_DRAFT} data-draft={TEXT_DRAFT} aria-label="The lesson in Markdown"
                    spellcheck="false" autocapitalize="off" {oninput} />
            </div>
        </div>
    }
}

/// Focuses the text area with the caret at a line and a column, which count from 1.
pub(super) fn move_caret(area: &HtmlTextAreaElement, line: u32, column: u32) {
    let offset = utf16_offset(&area.value(), line, column);
    let _ = area.set_selection_range(offset, offset);
    focus::focus(area);
    reveal_line(line);
}

/// Scrolls a line, counted from 1, to the upper third of the editor.
pub(super) fn reveal_line(line: u32) {
    let Some(scroller) = dom::by_id(SCROLLER_ID) else { return };
    if let Ok(Some(line)) = scroller.query_selector(&format!(".editor-lines > :nth-child({line})")) {
        let distance = line.get_bounding_client_rect().top() - scroller.get_bounding_client_rect().top();
        scroller.scroll_by_with_x_and_y(0.0, distance - f64::from(scroller.client_height()) / 3.0);
    }
}

/// Converts a line and a column in characters to the offset that a text area uses. A column past the line's end is its end.
fn utf16_offset(text: &str, line: u32, column: u32) -> u32 {
    let mut lines = text.split('\n');
    let above: usize = lines
        .by_ref()
        .take(line.saturating_sub(1) as usize)
        .map(|line| line.encode_utf16().count() + 1)
        .sum();
    let before = lines.next().unwrap_or_default().chars().take(column.saturating_sub(1) as usize);
    (above + before.map(char::len_utf16).sum::<usize>()) as u32
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_position_counts_characters_and_an_offset_utf16_units() {
        let offsets = [(1, 1), (2, 1), (2, 3), (2, 99)]
            .map(|(line, column)| utf16_offset("a🙂\n🙂éx\nz", line, column));
        assert_eq!(offsets, [0, 4, 7, 8]);
    }
}
