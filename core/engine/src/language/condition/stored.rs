//! Conditions in run texts and lessons, which must keep opening although a search would refuse them.
//!
//! A part that is never true has a well-defined meaning, so it is used with a warning. An ambiguous word and the size of a list have
//! no such meaning.

use super::size::Placeholders;
use super::{Condition, ConditionErrorKind, Predicate, Until};
use crate::language::{Aliases, ParseError, ScriptError};
use crate::run::session::Session;

/// Problems found in the conditions of a saved script or lesson. A search would reject these conditions, but saved texts must still open.
#[doc(hidden)]
#[derive(Debug, Default)]
pub struct Doubts {
    /// Warnings about conditions that were still evaluated, such as one with a part that is never true.
    pub warnings: Vec<ScriptError>,
    /// The error for the unusable condition that stopped the script, if any. No later line was played.
    pub refusal: Option<ScriptError>,
}

impl ParseError {
    /// Returns whether the condition is grammatical but has no exact meaning: a word is ambiguous, or a compared value has no order.
    pub(in crate::language) const fn is_inexact(&self) -> bool {
        matches!(self.kind, ConditionErrorKind::NoOrder | ConditionErrorKind::Ambiguous)
    }
}

impl Predicate {
    /// Like [`Predicate::parse_with`], but lenient, for saved scripts and lessons. Returns `None` and sets `Doubts::refusal` if the
    /// condition is ambiguous or applies an ordering comparison to an unordered value.
    ///
    /// A part that is never true normally gives only a warning. Goals decide grades, so with `is_goal` such a part is refused unless it
    /// is just an alternative, like `B` in `A or B`.
    #[doc(hidden)]
    pub fn parse_stored(
        session: &Session,
        text: &str,
        aliases: &Aliases,
        is_goal: bool,
    ) -> Result<(Option<Self>, Doubts), ScriptError> {
        let refused =
            |error: ParseError| Ok((None, Doubts { warnings: vec![], refusal: Some(error.into()) }));
        let predicate = match Self::parse_unchecked(session, text, aliases) {
            Err(error) if error.is_inexact() => return refused(error),
            parsed => parsed?,
        };
        let until = &predicate.until;
        until.check_anomalies(session)?;
        if let Err(error) = until.check_stored_order(session) {
            return refused(error);
        }
        match until.check(session).err() {
            Some(error) if is_goal && until.rests_on_lack(&until.condition, session) => refused(error),
            doubt => Ok((
                Some(predicate),
                Doubts { warnings: Vec::from_iter(doubt.map(Into::into)), refusal: None },
            )),
        }
    }
}

impl Until {
    /// Like `check_order`, but lenient, for saved scripts: a program's field that holds a word such as `none` may still become a number.
    pub(in crate::language) fn check_stored_order(&self, session: &Session) -> Result<(), ParseError> {
        self.check_order(session, Placeholders::Words)
    }

    /// Returns whether `part` depends on something that is impossible in this system.
    /// An impossible simple condition in an `or` is tolerated if another alternative is possible.
    fn rests_on_lack(&self, part: &Condition, session: &Session) -> bool {
        let rests = |own: &Condition| self.rests_on_lack(own, session);
        let is_compound =
            |own: &Condition| !own.parts().is_empty() && !matches!(own, Condition::Explained(_));
        match part {
            Condition::Atom(_) | Condition::Change(_) => self.check_possible(part, session).is_err(),
            Condition::Any(parts) => {
                let lacking = Vec::from_iter(parts.iter().filter(|own| rests(own)));
                lacking.len() == parts.len() || lacking.iter().any(|own| own.contains(&is_compound))
            }
            _ => part.parts().iter().any(rests),
        }
    }
}
