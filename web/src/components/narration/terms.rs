//! Marks a protocol's technical terms in a text, so that a click shows their definitions, and the nodes' names, so that a translator leaves them.

use crate::state::{NoticeAction, Scene};
use playground_engine::protocol::Term;
use yew::prelude::*;

/// Renders a text in which the first mention of each term is clickable. Keyboard users find the terms in the help.
pub(super) fn with_terms(scene: &Scene, text: &str) -> Html {
    let parts =
        split_at_terms(scene.meta.terms, text).into_iter().map(|(part, definition)| match definition {
            Some(definition) => {
                let onclick = scene.dispatcher.callback(NoticeAction::hint(definition));
                html! { <span class="term" title={definition} {onclick}>{ part }</span> }
            }
            None => with_names(scene, part),
        });
    parts.collect()
}

/// Renders a text in which the names of the run's nodes are not to be translated.
pub(super) fn with_names(scene: &Scene, text: &str) -> Html {
    let (mut parts, mut plain) = (Vec::new(), String::new());
    let is_boundary = |letter: char| !letter.is_alphanumeric();
    for piece in text.split_inclusive(is_boundary) {
        let word = piece.trim_end_matches(is_boundary);
        if scene.frame.nodes.iter().any(|node| node.name == word) {
            let before = std::mem::replace(&mut plain, piece[word.len()..].to_owned());
            parts.extend([Html::from(before), html! { <span translate="no">{ word }</span> }]);
        } else {
            plain += piece;
        }
    }
    parts.into_iter().chain([Html::from(plain)]).collect()
}

/// Splits a text into parts. A part that is the first mention of a term, as a whole word, comes with its definition.
fn split_at_terms<'a>(terms: &[Term], text: &'a str) -> Vec<(&'a str, Option<&'static str>)> {
    let is_in_word = |index: usize| {
        text.as_bytes().get(index).is_some_and(|byte| byte.is_ascii_alphanumeric() || *byte == b'-')
    };
    let (mut parts, mut consumed) = (Vec::new(), 0);
    for start in (0..text.len()).filter(|&start| start == 0 || !is_in_word(start - 1)) {
        for (forms, definition) in terms {
            let starts_here = |form: &&str| {
                let end = start + form.len();
                text.get(start..end).is_some_and(|word| word.eq_ignore_ascii_case(form)) && !is_in_word(end)
            };
            let Some(form) = forms.split('|').find(starts_here) else { continue };
            if start >= consumed && parts.iter().all(|(_, earlier)| *earlier != Some(*definition)) {
                let end = start + form.len();
                parts.extend([(&text[consumed..start], None), (&text[start..end], Some(*definition))]);
                consumed = end;
            }
        }
    }
    parts.push((&text[consumed..], None));
    parts
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_first_whole_word_mention_of_a_term_is_marked() {
        let terms = [("entry|entries", "One command."), ("vote", "A yes.")];
        let text = "A sentry’s pre-vote ← Entries, an entry, a vote";
        let parts = split_at_terms(&terms, text);
        assert_eq!(parts.iter().map(|(part, _)| *part).collect::<String>(), text);
        let marked: Vec<_> =
            parts.into_iter().filter_map(|(part, definition)| Some((part, definition?))).collect();
        assert_eq!(marked, [("Entries", "One command."), ("vote", "A yes.")]);
    }
}
