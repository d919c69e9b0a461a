//! Checks the story names of a `name` line or a link, and gives them to a run.

use super::operations::is_reserved_verb;
use super::parse::is_command_word;
use super::regions::check_region_names;
use super::{Cast, ParseError, Words, quoted};
use crate::base::id::NodeId;
use crate::run::open::OpenError;
use crate::run::recipe::Recipe;
use crate::run::session::Session;
use crate::spec::value::{Fit, fit};

/// Maximum length of a story name.
const LETTERS_MAX: usize = 10;
/// Words that can stand in the place of a node or next to a node, besides commands, roles and the words that `call` refuses.
const KEYWORDS: &str = "protocol with set seed name reseed then quietly an any all each both some no not none nothing never \
                        one two three four five second third rest node nodes server replica replicas client majority \
                        there it its or to from via in on off for between before after while within without saying has have";

/// Gives a run the names in its recipe. The name of a node that does not exist under the recipe's parameters is dropped.
pub(crate) fn named(mut session: Session, recipe: &Recipe) -> Result<Session, OpenError> {
    for (original, name) in &recipe.names {
        let mut cast = Cast::new(&session);
        if let Some(node) = cast.node_with_original_name(original) {
            cast.add_name(node, name).map_err(|why| OpenError::Unexplorable { why })?;
        } else if is_label(original) {
            cast.add_label(original, name).map_err(|why| OpenError::Unexplorable { why })?;
        }
        session.names = cast.story;
    }
    check_region_names(&session).map_err(|why| OpenError::Unexplorable { why })?;
    Ok(session)
}

/// Returns whether a word can be a label of a system's story, such as `flight`. The digit in a node's name tells the two apart.
fn is_label(word: &str) -> bool {
    word.len() > 1 && word.bytes().all(|letter| letter.is_ascii_alphabetic())
}

impl Cast {
    /// Returns whether a line gives names. A line may instead begin with a node, an alias or a role that is called `name`.
    pub(crate) fn is_name_line(&self, words: &Words<'_>) -> bool {
        words.is_next("name")
            && !self.knows(words.peek())
            && !self.meta.roles.iter().any(|role| words.is_next(role))
    }

    /// Reads `name n1 East, n2 West, "flight" Savings`.
    pub(crate) fn read_names(&mut self, words: &mut Words<'_>) -> Result<(), ParseError> {
        words.take();
        loop {
            let node = self.node(words.peek());
            if node.is_none() && !(words.is_quoted() && is_label(words.peek())) {
                return Err(words.wanted(&format!("a node: {}", self.names())));
            }
            let original = words.take();
            let place = words.place();
            let added = match node {
                Some(node) => self.add_name(node, words.take()),
                None => self.add_label(original, words.take()),
            };
            added.map_err(|why| place.error(why))?;
            if !words.takes_any(&[", and", ",", "and"]) {
                return words.end();
            }
        }
    }

    /// Returns how well `text` fits the declared `forms` of a value, where a node may be given by its original name or its story name.
    pub(super) fn fit(&self, forms: &str, text: &str) -> Fit {
        fit(forms, text, &self.members).max(fit(forms, &self.story.with_original_names(text), &self.members))
    }

    /// Gives `node` a story name.
    pub(crate) fn add_name(&mut self, node: NodeId, name: &str) -> Result<(), String> {
        let original = &self.members[node.index()].name;
        let taken = (self.name(node) != original).then_some("the node has a name already");
        if let Some(why) = taken.or_else(|| self.objection(name)) {
            return Err(format!("{original} can't be named {}: {why}", quoted(name)));
        }
        self.story.add(node, name);
        Ok(())
    }

    /// Replaces a word of the system's story by `name`.
    fn add_label(&mut self, label: &str, name: &str) -> Result<(), String> {
        let taken = (self.story.has_word(label) || label == name).then_some("that word is in a name already");
        let reserved =
            self.is_keyword_or_role(label).then_some("only a word of the system's story can be replaced");
        if let Some(why) = taken.or(reserved).or_else(|| self.objection(name)) {
            return Err(format!("{} can't be named {}: {why}", quoted(label), quoted(name)));
        }
        self.story.pairs.push([label.into(), name.into()]);
        Ok(())
    }

    /// Returns why a word cannot be a story name, if it cannot.
    fn objection(&self, name: &str) -> Option<&'static str> {
        let is_word = name.starts_with(|first: char| first.is_ascii_alphabetic())
            && name.bytes().all(|letter| letter.is_ascii_alphanumeric());
        if !is_word || name.len() > LETTERS_MAX {
            return Some("wanted 1 to 10 ASCII letters and digits, beginning with a letter");
        }
        self.conflict(name)
    }

    /// Returns what else a word means in this run, if it has a meaning.
    pub(super) fn conflict(&self, name: &str) -> Option<&'static str> {
        Some(if self.node(name).is_some() {
            "a node has that name already"
        } else if self.is_role(name) {
            "that is a role"
        } else if self.nodes_in(name).is_some() {
            "a region has that name"
        } else if self.story.has_word(name) {
            "that word is in a name already"
        } else if self.knows(name) || self.is_keyword_or_role(name) {
            "that is a word of the run language"
        } else {
            return None;
        })
    }

    fn is_keyword_or_role(&self, word: &str) -> bool {
        self.is_role(word)
            || is_command_word(word)
            || is_reserved_verb(word)
            || KEYWORDS.split(' ').any(|own| own.eq_ignore_ascii_case(word))
    }
}
