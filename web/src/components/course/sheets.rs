//! The problem sheets that come with the site. They have no address, so homework carries them in its link.

use crate::ui::SelectOption;

/// The topic and the Markdown of each sheet.
const SHEETS: [(&str, &str); 3] = [
    ("Time and order", include_str!("../../../../docs/examples/sheet-time.md")),
    ("Consistency", include_str!("../../../../docs/examples/sheet-consistency.md")),
    ("Consensus", include_str!("../../../../docs/examples/sheet-consensus.md")),
];

/// Returns the value and the label of each sheet in a list of lessons.
pub(super) fn options() -> impl Iterator<Item = SelectOption> {
    SHEETS.iter().enumerate().map(|(index, (topic, _))| {
        SelectOption::new(format!("sheet {index}"), format!("Problem sheet: {topic}"))
    })
}

/// Returns the Markdown of the sheet that has this value among the [`options`].
pub(super) fn markdown_of(value: &str) -> Option<&'static str> {
    Some(SHEETS.get(value.strip_prefix("sheet ")?.parse::<usize>().ok()?)?.1)
}
