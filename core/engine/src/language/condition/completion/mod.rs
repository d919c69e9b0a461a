//! Offers the words that can follow the beginning of a condition.
//!
//! Sentence `pattern`s propose the next words, and an ending for the sentence. A proposal is offered only if the parser accepts that
//! whole text. So the patterns need not repeat the grammar's rules, and no offer is a dead end.

mod pattern;
mod sentences;
mod values;

use super::Until;
use super::lexicon::Lexicon;
use crate::language::Aliases;
use crate::language::resolve::Resolver;
use crate::language::selector::Cast;
use crate::run::session::Session;
use pattern::{Pattern, Proposal, Typed};
use serde::{Deserialize, Serialize};

/// Maximum number of words in the input; a longer input gets no completions.
const WORDS_MAX: usize = 30;
/// Maximum number of completions of one text.
const OFFERED_MAX: usize = 150;
/// Maximum number of words in a phrase that extends a complete condition, such as `and` or `for 100 ms`.
const CONTINUATION_WORDS_MAX: usize = 3;
/// The words after which another part of a condition begins.
const CONNECTIVES: [&str; 10] =
    ["and", "or", "then", "before", "after", "while", "without", "but", "when", "not"];

/// A suggested continuation of a partly typed condition.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Completion {
    /// The whole input after accepting this completion, with a trailing space.
    pub text: String,
    /// The words that this completion inserts.
    pub words: String,
    /// Whether `text` is a complete condition that needs no further words.
    pub is_whole: bool,
    /// An explanation of the suggested words for the user; may be empty.
    pub meaning: String,
}

/// Provides autocompletion for conditions, using the vocabulary of one system.
pub struct Completer {
    cast: Cast,
    lexicon: Lexicon,
    sentences: Vec<Pattern>,
    /// The conditions that are fixed phrases, such as the names of anomalies and goals, each with its synonyms.
    names: Vec<sentences::Name>,
}

impl Completer {
    /// Creates a completer for the system of `session`. A program's nested fields are offered only if they exist at the current step.
    pub fn new(session: &Session, aliases: &Aliases) -> Self {
        let cast = aliases.cast(session);
        let lexicon = Lexicon::new(&cast);
        let mut sentences = sentences::about_nodes(&cast, &lexicon);
        sentences.extend(values::comparisons(&cast, &Resolver::of(session, aliases)));
        Self { names: sentences::names(&cast, session), cast, lexicon, sentences }
    }

    /// Returns the completions of `text`. `session` must have the same system and parameters as the one passed to `new`.
    pub fn complete(&self, session: &Session, text: &str) -> Vec<Completion> {
        let words: Vec<&str> = text.split_whitespace().collect();
        if words.len() > WORDS_MAX {
            return vec![];
        }
        let is_valid = |text: &str| {
            Until::of_statement(&self.cast, &self.lexicon, text).and_then(|own| own.check(session)).is_ok()
        };
        let mut all: Vec<Completion> = vec![];
        for Proposal { replaced, words: next, ending, meaning } in
            self.proposals(Typed { words: &words, is_open: !text.ends_with(' ') }, &is_valid)
        {
            let text = [&words[..words.len() - replaced], &[next.as_str(), ""]].concat().join(" ");
            if all.len() < OFFERED_MAX
                && all.iter().all(|own| own.text != text)
                && is_valid(&format!("{text}{ending}"))
            {
                all.push(Completion {
                    text,
                    words: next,
                    is_whole: ending.is_empty(),
                    meaning: meaning.into(),
                });
            }
        }
        all
    }

    /// Returns whether `words` end with a connective, and parse once a simple state or event follows.
    /// After an earlier mistake every proposal would be parsed in vain, which takes many seconds.
    fn expects_another_part(&self, words: &[&str]) -> bool {
        let parses = |part: &&str| {
            Until::of_statement(&self.cast, &self.lexicon, &format!("{} {part}", words.join(" "))).is_ok()
        };
        words.last().is_some_and(|last| CONNECTIVES.contains(last))
            && ["a node is paused", "a node restarts"].iter().any(parses)
    }

    fn proposals(&self, typed: Typed<'_>, is_valid: &dyn Fn(&str) -> bool) -> Vec<Proposal> {
        let (mut all, length) = (vec![], typed.words.len());
        let is_start = |at: &usize| *at == 0 || self.expects_another_part(&typed.words[..*at]);
        for part in (0..=length).rev().filter(is_start).map(|start| typed.skip(start)) {
            let mut names: Vec<_> = self.names.iter().filter_map(|name| name.propose(part)).collect();
            // Before anything is typed, the names say best what the system can do.
            if part.words.is_empty() {
                all.append(&mut names);
            }
            all.extend(self.sentences.iter().flat_map(|own| own.propose(part)));
            all.append(&mut names);
        }
        // A whole condition is continued only after a space.
        for end in length.saturating_sub(CONTINUATION_WORDS_MAX)..length + usize::from(!typed.is_open) {
            let proposals: Vec<_> =
                sentences::continuations().iter().flat_map(|own| own.propose(typed.skip(end))).collect();
            if !proposals.is_empty() && is_valid(&typed.words[..end].join(" ")) {
                all.extend(proposals);
            }
        }
        all
    }
}
