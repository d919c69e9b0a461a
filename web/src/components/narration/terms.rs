//! The terms of a subject, taught where they stand: whoever touches one reads a sentence that says what it is.

use crate::scene::{Intent, Scene};
use crate::stage::svg::literal;
use crate::tag::{asks, div};
use playground_core::protocol::Term;
use yew::Html;

/// A text in which the first mention of each term can be touched. For the keyboard, the help lists them all.
pub(crate) fn taught(scene: &Scene, text: &str) -> Vec<Html> {
    let draw = |(words, meaning): (&str, Option<&'static str>)| match meaning {
        Some(meaning) => {
            let say = asks(&scene.intent, Intent::Say(meaning.into()));
            div("span", "term").set("title", meaning).on_press(say).put(literal(words)).done()
        }
        None => literal(words),
    };
    pieces(scene.meta.terms, text).into_iter().map(draw).collect()
}

/// A text in pieces, of which terms have their meanings.
fn pieces<'a>(terms: &[Term], text: &'a str) -> Vec<(&'a str, Option<&'static str>)> {
    let is_letter =
        |at: usize| text.as_bytes().get(at).is_some_and(|own| own.is_ascii_alphanumeric() || *own == b'-');
    let (mut pieces, mut done) = (vec![], 0);
    for at in (0..text.len()).filter(|at| !is_letter(at.wrapping_sub(1))) {
        for (forms, meaning) in terms {
            let stands = |form: &&str| {
                let end = at + form.len();
                text.get(at..end).is_some_and(|own| own.eq_ignore_ascii_case(form)) && !is_letter(end)
            };
            let Some(form) = forms.split('|').find(stands) else { continue };
            if at >= done && pieces.iter().all(|(_, known)| *known != Some(*meaning)) {
                pieces.extend([(&text[done..at], None), (&text[at..at + form.len()], Some(*meaning))]);
                done = at + form.len();
            }
        }
    }
    pieces.push((&text[done..], None));
    pieces
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_term_is_a_whole_word_and_is_taught_once() {
        let terms = [("entry|entries", "One command."), ("vote", "A yes.")];
        let text = "A sentry’s pre-vote ← Entries, an entry, a vote";
        let all = pieces(&terms, text);
        assert_eq!(all.iter().map(|(words, _)| *words).collect::<String>(), text);
        let taught: Vec<_> = all.into_iter().filter_map(|(words, meaning)| Some((words, meaning?))).collect();
        assert_eq!(taught, [("Entries", "One command."), ("vote", "A yes.")]);
    }
}
