//! Notices: what the page has to say beside the run. A few short lines over the transport, in a live region.

use crate::ask::Ask;
use crate::dom;
use crate::tag::{button, div, words};
use std::sync::atomic::{AtomicBool, Ordering};
use yew::prelude::*;

/// How much it matters.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Weight {
    /// Good to know; goes away with the next thing one does.
    Hint,
    /// Something did not work; stays until it is closed.
    Trouble,
}

/// The action that a notice offers.
#[derive(Debug, Clone, PartialEq)]
pub struct Offer {
    /// On the button.
    pub word: &'static str,
    /// The request it sends.
    pub ask: Ask,
    /// The wall time until which it stays whatever else one does, in milliseconds.
    pub until_ms: f64,
}

/// Something to say.
#[derive(Debug, Clone, PartialEq)]
pub struct Notice {
    /// How much it matters.
    pub weight: Weight,
    /// A sentence or two.
    pub text: String,
    /// Something to copy into a report, such as a link that could not be opened.
    pub exhibit: Option<String>,
    /// Something to do about it.
    pub offer: Option<Offer>,
}

impl Notice {
    /// Good to know.
    pub fn hint(text: impl Into<String>) -> Self {
        Self { weight: Weight::Hint, text: text.into(), exhibit: None, offer: None }
    }

    /// Whether it is still to be there after the next thing one does.
    pub fn stays(&self, wall_ms: f64) -> bool {
        self.weight == Weight::Trouble || self.offer.as_ref().is_some_and(|offer| wall_ms < offer.until_ms)
    }

    /// Whether it offers just this.
    pub fn offers(&self, ask: &Ask) -> bool {
        self.offer.as_ref().is_some_and(|offer| offer.ask == *ask)
    }

    /// Something did not work.
    pub fn trouble(text: impl Into<String>) -> Self {
        Self { weight: Weight::Trouble, text: text.into(), exhibit: None, offer: None }
    }
}

/// A word to whoever has a browser that keeps nothing for the page. It is said once.
pub fn forgetful() -> Option<Notice> {
    static IS_SAID: AtomicBool = AtomicBool::new(false);
    let is_news = !dom::remembers() && !IS_SAID.swap(true, Ordering::Relaxed);
    is_news.then(|| {
        Notice::hint(
            "This browser lets the page remember nothing from one visit to the next. Links keep working.",
        )
    })
}

/// Notices that are shown at once.
const SHOWN_MAX: usize = 3;

/// The notices, newest last.
pub(crate) fn draw(notices: &[Notice], ask: &Callback<Ask>) -> Html {
    let first = notices.len().saturating_sub(SHOWN_MAX);
    let shown = notices.iter().enumerate().skip(first).map(|(at, notice)| {
        let class = match notice.weight {
            Weight::Hint => "notice",
            Weight::Trouble => "notice trouble",
        };
        let exhibit = notice.exhibit.as_ref().map(|exhibit| {
            let field = div("input", "exhibit").set("readonly", "").value(exhibit.clone().into());
            field.set("aria-label", "The link, for a report").done()
        });
        let offer = notice
            .offer
            .as_ref()
            .map(|offer| button("press", Ask::press(ask, offer.ask.clone())).text(offer.word).done());
        let close = button("quiet", Ask::press(ask, Ask::CloseNotice(at)));
        let close = close.set("aria-label", "Close this notice").text("Close").done();
        div("div", class).put(words("p", notice.text.clone())).put_if(exhibit).put_if(offer).put(close).done()
    });
    div("div", "notices").set("role", "status").set("aria-live", "polite").all(shown).done()
}
