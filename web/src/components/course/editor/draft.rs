//! The drafts of lessons.

use crate::components::draft::DraftKind;
use yew::AttrValue;

/// The lesson that a new draft starts with.
pub(super) const STARTER: &str = include_str!("starter.md");
/// The name of the draft that holds the text.
pub(super) const TEXT_DRAFT: &str = "lesson-text";

pub(super) const LESSONS: DraftKind = DraftKind {
    text_key: AttrValue::Static(TEXT_DRAFT),
    earlier_key: AttrValue::Static("lesson-earlier"),
    starter: AttrValue::Static(STARTER),
    is_template: |_| false,
    title_of,
};

/// Returns the title of a text, which need not be a valid lesson.
pub(super) fn title_of(text: &str) -> &str {
    text.lines()
        .find_map(|line| line.strip_prefix("# ").or(line.strip_prefix("title:")))
        .map_or("Untitled lesson", str::trim)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::protocols;
    use playground_course::lesson::check;

    #[test]
    fn the_starter_has_no_error_or_warning() {
        assert_eq!(check(protocols::catalogue(), STARTER, &mut |_| ()).diagnostics, []);
    }
}
