//! The open exercise, which the address and a draft both hold.

use super::kept;
use crate::navigation::{Index, fragment, location};
use crate::state::{Drafts, use_drafts, use_query};
use crate::ui::dom;
use gloo_events::EventListener;
use gloo_timers::callback::Timeout;
use playground_exercise::generate::{self, Level};
use playground_exercise::{Kind, Link};
use std::sync::atomic::{AtomicBool, Ordering};
use yew::prelude::*;

/// The pause in typing after which the address is updated. Browsers limit how often a page may change its address.
const ADDRESS_DELAY_MS: u32 = 250;

/// Whether this document has shown an exercise. Only its first exercise can be the one from before a reload.
static HAS_SHOWN: AtomicBool = AtomicBool::new(false);

/// What the page shows under its tabs.
#[derive(Clone, PartialEq)]
pub(super) enum View {
    Typed(Sheet),
    /// The import of a history from a file.
    Import,
    /// A link that cannot be opened, with the reason as a clause.
    Damaged(String),
}

/// An exercise as the user has typed it.
#[derive(Clone, PartialEq)]
pub(super) struct Sheet {
    pub kind: Kind,
    pub text: String,
    /// Whether the answers are hidden, for the user to give.
    pub is_practice: bool,
}

impl Sheet {
    /// Returns a random question with the usual topics of its level.
    pub(super) fn random(kind: Kind, level: Level) -> Self {
        let text =
            generate::question(kind, level, "", getrandom::u64().unwrap_or(1)).expect("no topic is named");
        Self { kind, text, is_practice: true }
    }

    /// Returns the fragment of the exercise's link; `None` if its text is too long.
    pub(super) fn fragment(&self) -> Option<String> {
        Link::new(self.kind, Some(self.text.clone()), self.is_practice).fragment()
    }

    /// Puts the exercise into the address bar at once, unless the user has gone to another page.
    pub(super) fn write_address(&self) {
        let address = self.address();
        if Index::current() == Some(Index::Exercise) && location::fragment() != address {
            location::replace_fragment(&address);
        }
    }

    /// Opens another exercise in a new entry of the browser's history.
    pub(super) fn leave_for(&self, next: &Self) {
        self.write_address();
        location::go_to_fragment(&next.address());
    }

    /// Returns the fragment for the address bar. A text that is too long for it is found in its draft.
    fn address(&self) -> String {
        self.fragment().unwrap_or_else(|| href(self.kind, None).split_off(1))
    }
}

/// Returns the link to a short text, or to the exercise that a kind showed last.
pub(super) fn href(kind: Kind, text: Option<&str>) -> String {
    format!("#{}", Link::new(kind, text.map(Into::into), false).fragment().unwrap_or_default())
}

/// Returns what the address names. The address follows a typed exercise that is set through the handle.
#[hook]
pub(super) fn use_view() -> UseStateHandle<View> {
    let (drafts, is_embedded) = (use_drafts(), use_query().embed);
    let view = use_state(|| open_address(&drafts, is_embedded));
    let set_view = view.setter();
    // An effect would be too late. After a slow first render, Yew lets the user click a link before it runs the effects.
    use_memo(drafts, |drafts| {
        let drafts = drafts.clone();
        EventListener::new(&dom::window(), "popstate", move |_| {
            if Index::current() == Some(Index::Exercise) {
                set_view.set(open_address(&drafts, is_embedded));
            }
        })
    });
    use_effect_with(((*view).clone(), location::fragment()), |(view, before)| {
        let (before, address) =
            (before.clone(), if let View::Typed(sheet) = view { Some(sheet.address()) } else { None });
        let timer = address.filter(|address| *address != before).map(|address| {
            Timeout::new(ADDRESS_DELAY_MS, move || {
                // The user may have gone elsewhere meanwhile.
                if location::fragment() == before && Index::current() == Some(Index::Exercise) {
                    location::replace_fragment(&address);
                }
            })
        });
        move || drop(timer)
    });
    view
}

/// Returns what the address names. Outside a frame, an exercise is also recorded as the one that its kind showed last.
fn open_address(drafts: &Drafts, is_embedded: bool) -> View {
    let fragment = location::fragment();
    let is_reload = !HAS_SHOWN.swap(true, Ordering::Relaxed) && location::is_reload() && !is_embedded;
    if fragment == fragment::HISTORY_IMPORT {
        return View::Import;
    }
    // The menu shows the page before the address has changed.
    let fragment = if Index::current() == Some(Index::Exercise) { &fragment } else { "" };
    let Link { kind, text, is_practice, .. } = match Link::parse(fragment) {
        Ok(link) => link,
        Err(why) => return View::Damaged(why),
    };
    let sheet = kept::shown_at_address(drafts, kind)
        .filter(|_| is_reload)
        .or(text.map(|text| Sheet { kind, text, is_practice }))
        .unwrap_or_else(|| {
            if is_practice { Sheet::random(kind, Level::default()) } else { kept::latest(drafts, kind) }
        });
    if !is_embedded {
        kept::show(drafts, &sheet);
    }
    View::Typed(sheet)
}
