//! Selects messages in flight: `n1 -> n2 AppendEntries`, `2nd n1 -> n2 AE`, `all leader -> others AE or HB`, `message 17`.

use super::resolve::Resolver;
use super::selector::{Cast, Selector};
use super::words::{ARROWS, Place, Words};
use super::{ConditionErrorKind, ParseError};
use crate::base::id::MessageId;
use crate::base::suggest::nearest;
use crate::kernel::Flight;
use crate::run::meta::Meta;

#[derive(Debug, Clone)]
pub(crate) struct Messages {
    pub(super) place: Place,
    /// Whether all matching messages are selected, rather than one.
    pub(super) is_all: bool,
    /// Index among the matching messages, oldest first.
    pub(super) nth: usize,
    pub(super) which: Which,
}

#[derive(Debug, Clone)]
pub(super) enum Which {
    Number(u64),
    On {
        from: Selector,
        to: Selector,
        /// Indices into the protocol's message kinds; empty for any.
        kinds: Vec<u8>,
        /// Text that the message's summary must contain.
        saying: String,
    },
}

impl Messages {
    /// Returns whether the next words select messages.
    pub(super) fn are_next(words: &Words<'_>) -> bool {
        words.is_next("message") || words.has_before(&ARROWS, &["is", "are"], 64)
    }

    pub(super) fn read(cast: &Cast, words: &mut Words<'_>) -> Result<Self, ParseError> {
        let place = words.place();
        if !words.is_at(1, &["from", "to"])
            && !words.has_before(&ARROWS, &["and"], 3)
            && words.takes("message")
        {
            let number = words.number("the number of a message", 1, u64::MAX)?;
            return Ok(Self { place, is_all: false, nth: 0, which: Which::Number(number) });
        }
        let is_all = words.takes("all");
        let nth = ordinal(&words.peek().to_ascii_lowercase());
        if nth.is_some() {
            words.take();
        }
        let nth = nth.unwrap_or(0);
        let mut wanted = vec![];
        let (from, to) = if words.has_before(&ARROWS, &["saying"], usize::MAX) {
            words.takes_any(&["messages from", "messages", "message from", "message"]);
            let from = cast.selector(words)?;
            if !words.takes_any(&ARROWS) {
                return Err(no_link(place));
            }
            (from, cast.last_selector(words)?)
        } else {
            // `the AppendEntries from n1 to n2`, `all messages to n2`, `n1 to n2`.
            // In `A to B`, the first word is a story name.
            if cast.node(words.peek()).is_none() || !words.is_at(1, &["", "to", ",", "and", "by", "saying"]) {
                words.takes_any(&["the next", "the", "a", "an"]);
            }
            wanted.extend(words.attempt(|words| {
                kind(cast.meta, words)
                    .ok()
                    .filter(|_| words.is_at(0, &["", "from", "to", "message", "messages"]))
            }));
            words.takes_any(&["messages", "message"]);
            let has_sender = words.takes("from") || !words.is_at(0, &["", "to", "by", "saying"]);
            let from = if has_sender { cast.selector(words)? } else { Selector::everybody(place) };
            let has_receiver = words.takes("to");
            if !has_receiver && !is_all && wanted.is_empty() {
                return Err(no_link(place));
            }
            (from, if has_receiver { cast.last_selector(words)? } else { Selector::everybody(place) })
        };
        if !words.is_at(0, &["", "by", "saying", "and"]) && !words.has_moment() {
            wanted.push(kind(cast.meta, words)?);
            while words.takes("or") {
                wanted.push(kind(cast.meta, words)?);
            }
        }
        // A final full stop may be part of the search text, as in ballot `1.`.
        let saying = if words.takes("saying") {
            words.take_until(&["by", "and"]) + words.closing()
        } else {
            String::new()
        };
        let (from, to) = (from.quantified().0, to.quantified().0);
        Ok(Self { place, is_all, nth, which: Which::On { from, to, kinds: wanted, saying } })
    }

    /// Returns the ids of the selected messages in flight, oldest first: at most one unless `is_all` is set.
    pub(super) fn find(&self, resolver: &Resolver<'_>) -> Result<Vec<MessageId>, ParseError> {
        let flights = resolver.world.kernel().flights();
        let mut found: Vec<MessageId> = match &self.which {
            Which::Number(number) => {
                flights.map(|(_, flight)| flight.id).filter(|id| id.0 == *number).collect()
            }
            Which::On { from, to, kinds, saying } => {
                let [from, to] = resolver.all([from, to])?;
                let with_original_names = resolver
                    .session
                    .map(|own| own.names.with_original_names(saying))
                    .filter(|own| own != saying);
                let fits = |(slot, flight): &(u32, &Flight)| {
                    from.contains(&flight.from)
                        && to.contains(&flight.to)
                        && (kinds.is_empty() || kinds.contains(&flight.kind))
                        && (saying.is_empty()
                            || resolver.world.message_says(*slot, saying)
                            || with_original_names
                                .as_ref()
                                .is_some_and(|text| resolver.world.message_says(*slot, text)))
                };
                flights.filter(fits).map(|(_, flight)| flight.id).collect()
            }
        };
        found.sort_unstable_by_key(|id| id.0);
        if !self.is_all {
            found = found.into_iter().skip(self.nth).take(1).collect();
        }
        Ok(found)
    }
}

/// Parses an ordinal as an index from 0: `2nd` is 1.
fn ordinal(word: &str) -> Option<usize> {
    let digits = ["st", "nd", "rd", "th"].iter().find_map(|ending| word.strip_suffix(ending))?;
    digits.parse::<usize>().ok()?.checked_sub(1)
}

/// Formats an index from 0 as an ordinal: 1 is `2nd`.
pub(super) fn ordinal_text(nth: usize) -> String {
    let number = nth + 1;
    let ending = match (number % 10, number % 100) {
        (_, 11..=13) => "th",
        (1, _) => "st",
        (2, _) => "nd",
        (3, _) => "rd",
        _ => "th",
    };
    format!("{number}{ending}")
}

fn no_link(place: Place) -> ParseError {
    place.error("wanted a link, such as n1 -> n2, or message and a number")
}

/// Parses a message kind by its code, its name or its shown name. The word `request` at the end of a name may be left out.
fn kind(meta: &Meta, words: &mut Words<'_>) -> Result<u8, ParseError> {
    let kinds = meta.messages;
    let shown = Vec::from_iter(kinds.iter().map(|kind| meta.shown_name(kind.name)));
    let known =
        || Vec::from_iter(kinds.iter().map(|kind| format!("{} or {}", kind.code, kind.name))).join(", ");
    let whole = (0..)
        .zip(kinds.iter().zip(&shown))
        .flat_map(|(at, (kind, shown))| [kind.code, kind.name, shown.as_str()].map(|name| (name, at)));
    // These come last, so that another kind's whole name wins.
    let short = (0..).zip(kinds).filter_map(|(at, kind)| Some((kind.name.strip_suffix(" request")?, at)));
    let (names, indices): (Vec<&str>, Vec<u8>) = whole.chain(short).unzip();
    let names = names.into_iter();
    let found = words.take_longest(names.clone()).map(|at| indices[at]);
    found.ok_or_else(|| {
        words
            .wanted(&format!("a kind of message ({})", known()))
            .of_kind(ConditionErrorKind::UnknownName)
            .suggesting(words.peek(), nearest(words.peek(), names))
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_ordinal_is_read_as_it_is_written() {
        assert_eq!(
            [0, 1, 2, 3, 10, 11, 20, 111].map(ordinal_text).join(" "),
            "1st 2nd 3rd 4th 11th 12th 21st 112th"
        );
        assert!((0..200).all(|nth| ordinal(&ordinal_text(nth)) == Some(nth)));
        assert_eq!(["0th", "n1", "nd", "first", "2"].map(ordinal), [None; 5]);
    }
}
