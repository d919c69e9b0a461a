//! The text in the editor, and the texts that it has replaced.
//!
//! The text is a draft of the tab, so two tabs can edit two lessons. Local storage has the text that was edited last, for a tab
//! that has none yet, and the earlier texts of all tabs. Before a tab overwrites a text that it has not written, it adds it to those.

use crate::state::{Drafts, use_drafts};
use crate::ui::storage::Storage;
use std::rc::Rc;
use yew::prelude::*;

/// The lesson that a new draft starts with.
pub(super) const STARTER: &str = include_str!("starter.md");

/// The name of the draft that holds the text.
pub(super) const TEXT_DRAFT: &str = "lesson-text";
/// The name of the draft that holds the replaced texts, as a JSON array.
const EARLIER_DRAFT: &str = "lesson-earlier";
/// The most replaced texts that are kept with one title.
const EARLIER_MAX: usize = 10;

/// The editor's draft, as of one render.
#[derive(Clone, PartialEq)]
pub(super) struct Draft {
    /// The text, with `\n` as its line end.
    pub(super) text: Rc<str>,
    /// The replaced texts, latest first.
    pub(super) earlier: Rc<[String]>,
    /// Whether the text is an unchanged built-in lesson, which need not be kept.
    is_built_in: bool,
    /// Whether the text outlasts the tab.
    pub(super) is_stored: bool,
    store: Drafts,
}

/// A change of the [`Draft`].
pub(super) enum DraftAction {
    /// The user has changed the text.
    Edit(String),
    /// Replaces the text, and keeps the old one.
    Replace { text: String, is_built_in: bool },
}

impl Reducible for Draft {
    type Action = DraftAction;

    fn reduce(self: Rc<Self>, action: DraftAction) -> Rc<Self> {
        let (text, is_built_in, is_edit) = match action {
            DraftAction::Edit(text) => (text, false, true),
            // A text area would convert the line ends too.
            DraftAction::Replace { text, is_built_in } => {
                (text.replace("\r\r\n", "\n").replace("\r\n", "\n").replace('\r', "\n"), is_built_in, false)
            }
        };
        let store = self.store.clone();
        let is_superseded = self.is_built_in || (is_edit && store.get(TEXT_DRAFT) == *self.text);
        let mut texts = vec![self.text.to_string()];
        texts.extend(Storage::Local.get(TEXT_DRAFT).into_iter().chain(earlier_texts(&store)));
        texts.retain(|own| !is_superseded || *own != *self.text);
        store.set(TEXT_DRAFT, &text);
        // The stored list keeps a restored text until it is edited, since the second write may fail.
        let mut earlier = worth_keeping(texts, "");
        let is_stored = save_earlier(&store, &earlier) && Storage::Local.set(TEXT_DRAFT, &text);
        earlier.retain(|own| *own != text);
        Rc::new(Self { text: text.into(), earlier: earlier.into(), is_built_in, is_stored, store })
    }
}

/// Returns the stored draft, or else the starter lesson.
#[hook]
pub(super) fn use_draft() -> UseReducerHandle<Draft> {
    let store = use_drafts();
    use_reducer(move || {
        let latest = Storage::Local.get(TEXT_DRAFT).unwrap_or_default();
        let text = [store.get(TEXT_DRAFT), latest.clone()].into_iter().find(|text| !text.is_empty());
        let text = text.unwrap_or_else(|| STARTER.into());
        Draft {
            is_built_in: text == STARTER,
            is_stored: text == STARTER || text == latest || shared_texts().contains(&text),
            earlier: worth_keeping([vec![latest], earlier_texts(&store)].concat(), &text).into(),
            text: text.into(),
            store,
        }
    })
}

/// Returns the earlier texts in local storage.
fn shared_texts() -> Vec<String> {
    Storage::Local.get(EARLIER_DRAFT).and_then(|json| serde_json::from_str(&json).ok()).unwrap_or_default()
}

fn earlier_texts(store: &Drafts) -> Vec<String> {
    [store.load(EARLIER_DRAFT).unwrap_or_default(), shared_texts()].concat()
}

/// Stores the earlier texts, and returns whether local storage has taken them. If not, the tab keeps them.
fn save_earlier(store: &Drafts, earlier: &[String]) -> bool {
    let json = serde_json::to_string(earlier).expect("texts are plain data");
    let is_stored = Storage::Local.set(EARLIER_DRAFT, &json);
    store.set(EARLIER_DRAFT, if is_stored { "" } else { &json });
    is_stored
}

/// Returns the texts that are not blank, repeated, the starter or `current`. A text gives way only to later ones with its title.
fn worth_keeping(texts: Vec<String>, current: &str) -> Vec<String> {
    let mut kept: Vec<String> = vec![];
    for text in texts {
        let versions = kept.iter().filter(|own| title_of(own) == title_of(&text)).count();
        let is_known = text == current || text == STARTER || kept.contains(&text);
        if !is_known && !text.trim().is_empty() && versions < EARLIER_MAX {
            kept.push(text);
        }
    }
    kept
}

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
        assert_eq!(check(protocols::all(), STARTER, &mut |_| ()).diagnostics, []);
    }

    #[test]
    fn a_replaced_text_comes_first_and_a_restored_one_leaves_the_list() {
        let after_replacing = |old, new| worth_keeping([old, "b", "a"].map(String::from).into(), new);
        assert_eq!(after_replacing("c", "d"), ["c", "b", "a"]);
        assert_eq!(after_replacing("c", "b"), ["c", "a"]);
        assert_eq!(after_replacing(" \n", "d"), ["b", "a"]);
    }

    #[test]
    fn versions_of_one_lesson_do_not_push_out_another() {
        let texts = (0..20).map(|version| format!("# A\n{version}")).chain(["# B".into()]);
        assert_eq!(worth_keeping(texts.collect(), "")[EARLIER_MAX - 1..], ["# A\n9", "# B"]);
    }
}
