//! The speaker's notes, in a second window.
//!
//! That window is an empty document into which the presenting window renders. It loads no page and shares no channel or storage,
//! so it works offline and for a local file, and belongs to exactly one presentation.

mod view;
mod window;

use crate::state::{Notice, NoticeAction, use_dispatcher, use_query, use_settings};
use crate::ui::dom;
use crate::ui::hooks::use_latest;
use gloo_events::EventListener;
use playground_course::slides::Deck;
use std::rc::Rc;
use view::NotesProps;
use window::NotesWindow;
use yew::prelude::*;

const BLOCKED: &str =
    "The browser blocked the window for the notes. Allow pop-ups for this site, and open the notes again.";

/// Returns a callback that opens the notes of a slide, or brings their window to the front. Call it during a click or a key press.
///
/// `on_key` receives the `KeyboardEvent.key` of the keys pressed in that window. Its buttons send `PageUp` and `PageDown`.
#[hook]
pub fn use_speaker_notes(deck: Rc<Deck>, slide: usize, on_key: Callback<String>) -> Callback<()> {
    let dispatcher = use_dispatcher();
    let settings = use_settings();
    let query = use_query();
    let on_key = use_latest(on_key);
    let notes = use_mut_ref(|| None::<NotesWindow>);
    let props = NotesProps { deck, slide: Some(slide), theme: settings.theme, query };

    let shown = notes.clone();
    use_effect_with(props.clone(), move |props| {
        if let Some(window) = shown.borrow_mut().as_mut() {
            window.show(props.clone());
        }
    });
    let ending = notes.clone();
    use_effect_with((), move |_| {
        let leaving = ending.clone();
        let listener = EventListener::new(&dom::window(), "pagehide", move |_| drop(leaving.take()));
        move || {
            drop(listener);
            drop(ending.take());
        }
    });

    let props = use_latest(props);
    Callback::from(move |()| {
        let on_key = on_key.clone();
        let forward = Callback::from(move |key: String| {
            let latest = on_key.borrow().clone();
            latest.emit(key);
        });
        let props = props.borrow().clone();
        let window = notes.take().filter(NotesWindow::is_open).or_else(|| NotesWindow::open(props, forward));
        match &window {
            Some(window) => window.focus(),
            None => dispatcher.send(NoticeAction::Show(Notice::error(BLOCKED))),
        }
        notes.replace(window);
    })
}
