//! Keeps typing fluent in a long exercise, whose picture takes several frames to draw.

use gloo_timers::callback::Timeout;
use yew::prelude::*;

/// The length of a diagram of about 150 events, in bytes. A shorter text is drawn again at each key.
const LONG_TEXT_BYTES: usize = 1_500;
const PAUSE_MS: u32 = 250;

/// Returns the text to draw and to answer, and a callback for each key. While the user types in a long text, the text to draw
/// stays as it was at the last pause.
#[hook]
pub(super) fn use_text_at_pause(typed: &str) -> (String, Callback<()>) {
    let held = use_state(|| None::<(String, Timeout)>);
    let text = held.as_ref().map_or(typed, |(text, _)| text).to_owned();
    let (set_held, before) = (held.setter(), text.clone());
    let on_key = Callback::from(move |()| {
        if before.len() > LONG_TEXT_BYTES {
            let release = set_held.clone();
            // Replacing the state drops the last timeout, and so cancels it.
            set_held.set(Some((before.clone(), Timeout::new(PAUSE_MS, move || release.set(None)))));
        }
    });
    (text, on_key)
}
