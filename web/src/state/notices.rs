//! Messages for the user: hints, errors, and offers to undo something.

use super::RunAction;
use std::rc::Rc;
use yew::Reducible;

/// The most notices that are kept.
const NOTICES_MAX: usize = 6;

/// The current notices.
#[derive(Debug, Clone, PartialEq, Default)]
pub struct Notices {
    /// The notices, oldest first. Only the last is shown; an error or an offer under it returns when it is gone.
    pub list: Vec<Notice>,
    /// How many notices have been shown so far. Each one restarts the timer after which hints expire.
    pub(super) shown_count: u32,
}

/// A message for the user.
#[derive(Debug, Clone, PartialEq)]
pub struct Notice {
    /// Whether the notice is a hint or an error.
    pub severity: Severity,
    /// A sentence or two.
    pub text: String,
    /// A link that could not be opened or copied.
    pub link: Option<String>,
    /// A button on the notice.
    pub offer: Option<Offer>,
}

/// How long a notice stays.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Severity {
    /// Until the user's next action, or for a few seconds.
    Hint,
    /// An error, which stays visible until the user closes it.
    Error,
}

/// A button on a notice.
#[derive(Debug, Clone, PartialEq)]
pub struct Offer {
    /// The label.
    pub label: &'static str,
    /// The action that the button sends.
    pub action: RunAction,
    /// The wall time until which the notice stays, whatever else the user does.
    pub until_ms: f64,
}

/// A change of the [`Notices`].
#[derive(Debug, Clone, PartialEq)]
pub enum NoticeAction {
    /// Shows a notice. It replaces plain hints and a notice with the same text, and its offer replaces earlier offers.
    Show(Notice),
    /// Removes the notice at this index.
    Dismiss(usize),
    /// Removes the hints whose time is over.
    Expire {
        /// The wall time.
        now_ms: f64,
        /// The action that the user has just sent. A notice that offered it is removed too.
        accepted_offer: Option<RunAction>,
    },
    /// Removes the offer to drop later commands, which no longer applies.
    WithdrawDropOffer,
    /// Removes all notices.
    Clear,
}

impl Notice {
    /// Creates a hint.
    pub fn hint(text: impl Into<String>) -> Self {
        Self { severity: Severity::Hint, text: text.into(), link: None, offer: None }
    }

    /// Creates an error message.
    pub fn error(text: impl Into<String>) -> Self {
        Self { severity: Severity::Error, ..Self::hint(text) }
    }

    /// Creates an error notice for a failed download or worker, with a "Try again" button that dispatches `action`.
    pub fn failure(text: impl Into<String>, action: RunAction) -> Self {
        Self {
            offer: Some(Offer { label: "Try again", action, until_ms: f64::INFINITY }),
            ..Self::error(text)
        }
    }
}

impl NoticeAction {
    /// Returns the action that shows a hint.
    pub fn hint(text: impl Into<String>) -> Self {
        Self::Show(Notice::hint(text))
    }
}

impl Reducible for Notices {
    type Action = NoticeAction;

    fn reduce(self: Rc<Self>, action: NoticeAction) -> Rc<Self> {
        let Self { mut list, mut shown_count } = Rc::unwrap_or_clone(self);
        match action {
            NoticeAction::Show(notice) if notice.text.is_empty() => {}
            NoticeAction::Show(notice) => {
                list.retain(|other| {
                    let outlasts =
                        other.severity == Severity::Error || other.offer.is_some() && notice.offer.is_none();
                    outlasts && other.text != notice.text
                });
                list.push(notice);
                list.drain(..list.len().saturating_sub(NOTICES_MAX));
                shown_count += 1;
            }
            NoticeAction::Dismiss(index) if index < list.len() => drop(list.remove(index)),
            NoticeAction::Dismiss(_) => {}
            NoticeAction::Expire { now_ms, accepted_offer } => list.retain(|notice| match &notice.offer {
                Some(offer) => now_ms < offer.until_ms && accepted_offer.as_ref() != Some(&offer.action),
                None => notice.severity == Severity::Error,
            }),
            NoticeAction::WithdrawDropOffer => list.retain(|notice| {
                !matches!(notice.offer, Some(Offer { action: RunAction::DropCommandsFrom(_), .. }))
            }),
            NoticeAction::Clear => list.clear(),
        }
        Rc::new(Self { list, shown_count })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn texts_after(actions: impl IntoIterator<Item = NoticeAction>) -> Vec<String> {
        let notices = actions.into_iter().fold(Rc::<Notices>::default(), Reducible::reduce);
        notices.list.iter().map(|notice| notice.text.clone()).collect()
    }

    #[test]
    fn a_repeated_notice_moves_to_the_end() {
        assert_eq!(texts_after(["a", "b", "a"].map(Notice::error).map(NoticeAction::Show)), ["b", "a"]);
    }

    #[test]
    fn a_hint_replaces_hints_and_an_offer_replaces_offers_too() {
        let offer = |text: &str| Notice {
            offer: Some(Offer { label: "Undo", action: RunAction::StepBack, until_ms: 100.0 }),
            ..Notice::hint(text)
        };
        let shown = [
            Notice::error("error"),
            offer("old"),
            Notice::hint("a"),
            offer("new"),
            Notice::hint("b"),
            Notice::hint("c"),
        ];
        assert_eq!(texts_after(shown.map(NoticeAction::Show)), ["error", "new", "c"]);
    }

    #[test]
    fn hints_expire_at_once_offers_at_their_time_and_errors_never() {
        let offer = Some(Offer { label: "Undo", action: RunAction::StepBack, until_ms: 100.0 });
        let shown = [Notice::hint("hint"), Notice { offer, ..Notice::hint("offer") }, Notice::error("error")];
        let after = |now_ms, accepted_offer| {
            let expire = NoticeAction::Expire { now_ms, accepted_offer };
            texts_after(shown.clone().map(NoticeAction::Show).into_iter().chain([expire]))
        };
        assert_eq!(after(50.0, None), ["offer", "error"]);
        assert_eq!(after(50.0, Some(RunAction::StepBack)), ["error"]);
        assert_eq!(after(100.0, None), ["error"]);
    }
}
