//! Reads `ask:` lines, such as `ask: vectors b e, cuts`.

use super::{Part, Topic};
use crate::text::{Place, is_among, setting};
use crate::{Kind, ReadError};
use std::borrow::Cow;

const KEY: &str = "ask";
/// Words that may stand between a topic and its names.
const LINKING_WORDS: &str = "and of from";

/// One topic of an `ask:` line.
pub(crate) struct Asked {
    pub topic: Topic,
    /// The topic's word, as the manual spells it.
    pub word: &'static str,
    /// The events, servers or acceptors that the topic is limited to, each with its place. Empty for no limit.
    pub names: Vec<(String, Place)>,
    pub place: Place,
}

/// Returns `text` with each `ask:` line left empty.
pub(crate) fn without_ask(text: &str) -> Cow<'_, str> {
    if text.lines().all(|line| setting(line, KEY).is_none()) {
        return text.into();
    }
    let kept = text.lines().map(|line| if setting(line, KEY).is_some() { "" } else { line });
    Vec::from_iter(kept).join("\n").into()
}

/// Returns the topics of all `ask:` lines in `text`, in their order.
pub(crate) fn read(kind: Kind, text: &str) -> Result<Vec<Asked>, ReadError> {
    let mut all: Vec<Asked> = vec![];
    for (number, line) in (1..).zip(text.lines()) {
        let Some(value) = setting(line, KEY) else { continue };
        let (mut offset, first) = (line.find(':').unwrap_or(0), all.len());
        let words = value.split(|letter: char| letter.is_whitespace() || ",;.".contains(letter));
        for word in words.filter(|word| !word.is_empty() && !is_among(word, LINKING_WORDS)) {
            offset += line[offset..].find(word).unwrap_or(0);
            let place = Place { line: number, column: line[..offset].chars().count() };
            offset += word.len();
            let singular = |word: &str| word.trim_end_matches('s').to_lowercase();
            let topic = kind.topics().iter().find(|(own, _)| singular(own) == singular(word));
            match (topic, all[first..].last_mut()) {
                (Some(&(word, topic)), _) => all.push(Asked { topic, word, names: vec![], place }),
                (None, Some(last)) => last.names.push((word.into(), place)),
                (None, None) => return Err(place.error(format!("wanted {}, not “{word}”", topics_of(kind)))),
            }
        }
        if all.len() == first {
            return Err(
                Place { line: number, column: offset + 1 }.error(format!("wanted {}", topics_of(kind)))
            );
        }
    }
    Ok(all)
}

impl Asked {
    /// Returns the parts that this topic selects, at least one.
    pub(super) fn select<'a>(&self, kind: Kind, parts: &'a [Part]) -> Result<Vec<&'a Part>, ReadError> {
        let mut own = Vec::from_iter(parts.iter().filter(|part| part.topic == self.topic));
        if own.is_empty() {
            return Err(self.place.error(format!("“{}” needs {}", self.word, self.topic.need())));
        }
        let is_known = |name: &String| own.iter().any(|part| part.names.contains(name));
        if let Some((name, place)) = self.names.iter().find(|(name, _)| !is_known(name)) {
            return Err(place.error(format!(
                "“{}” has no question about “{name}”: wanted a name from the exercise, or {}",
                self.word,
                topics_of(kind)
            )));
        }
        let is_named = |name: &String| self.names.is_empty() || self.names.iter().any(|(own, _)| own == name);
        own.retain(|part| part.names.iter().all(is_named));
        if own.is_empty() {
            let why = "needs more names: both events of a pair, or a whole majority";
            return Err(self.place.error(format!("“{}” {why}", self.word)));
        }
        Ok(own)
    }
}

/// Lists the topics of a kind for an error message.
pub(crate) fn topics_of(kind: Kind) -> String {
    format!("a topic ({})", Vec::from_iter(kind.topics().iter().map(|(word, _)| *word)).join(", "))
}
