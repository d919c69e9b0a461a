//! Chooses the signs of marks, and the words of the legend.

use crate::space_time::Sign;
use playground_engine::view::MarkLabel;
use std::collections::BTreeSet;

/// Maximum number of alternatives in one legend entry.
const ALTERNATIVES_MAX: usize = 3;
/// Words that need a value after them, and so cannot end an entry of the legend.
const PREPOSITIONS: [&str; 9] = ["as", "at", "by", "for", "from", "in", "of", "to", "with"];

/// Returns the sign of `label`. Of the sorted `labels` that share a shape, only the first keeps the shape.
pub(super) fn mark_sign(labels: &[MarkLabel], label: &MarkLabel, tooltip: String) -> Sign {
    let mut repeats = labels.windows(2).filter(|pair| pair[0].shape == pair[1].shape);
    match repeats.position(|pair| pair[1] == *label) {
        Some(rank) => Sign::Spare(label.shape, rank, tooltip),
        None => Sign::Mark(label.shape, tooltip),
    }
}

/// Returns the legend text for one kind of message: the opening words of its `labels`, or else the kind's `name`.
pub(super) fn kind_words(name: &str, labels: &[&str]) -> String {
    let mut openings: Vec<Vec<&str>> = vec![];
    for label in labels {
        let words = label.split_whitespace().map(|word| word.trim_end_matches([':', ',']));
        let words: Vec<_> = words
            .take_while(|word| word.starts_with(char::is_alphabetic) && !word.contains(char::is_numeric))
            .collect();
        match openings.iter_mut().find(|opening| opening.first() == words.first()) {
            Some(opening) => {
                let shared = opening.iter().zip(&words).take_while(|(left, right)| left == right).count();
                opening.truncate(shared);
            }
            None => openings.push(words),
        }
    }
    for opening in &mut openings {
        while opening.pop_if(|word| PREPOSITIONS.contains(word)).is_some() {}
    }
    if openings.is_empty() || openings.len() > ALTERNATIVES_MAX || openings.iter().any(Vec::is_empty) {
        return name.to_owned();
    }
    openings.iter().map(|opening| opening.join(" ")).collect::<Vec<_>>().join(" / ")
}

/// Returns the legend text for a colour that stands for `epochs`: `term 1 / term 6`. Returns `None` if there are none.
pub(super) fn epoch_words(epochs: &BTreeSet<(&str, u64)>) -> Option<String> {
    let mut names = Vec::from_iter(epochs.iter().map(|(noun, number)| format!("{noun} {number}")));
    if names.len() > ALTERNATIVES_MAX {
        names.splice(ALTERNATIVES_MAX - 1.., ["…".into()]);
    }
    (!names.is_empty()).then(|| names.join(" / "))
}

/// Returns the legend text for one colour: the word that occurs in all `labels` and in none of `others`. Unless there
/// is exactly one such word, quotes the first label as an example.
pub(super) fn color_words(labels: &[&str], others: &[&str]) -> String {
    let example = labels.first().copied().unwrap_or_default();
    let shared = example.split_whitespace().filter(|word| {
        let has_word = |label: &&str| label.split_whitespace().any(|own| own == *word);
        labels.iter().all(has_word) && !others.iter().any(has_word)
    });
    match shared.collect::<Vec<_>>()[..] {
        [word] => word.to_owned(),
        _ => format!("as in “{example}”"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::geometry::Point;
    use crate::space_time::Event;
    use playground_engine::view::MarkKind;

    #[test]
    fn a_colour_of_several_terms_names_the_first_terms() {
        let words = |terms: &[u64]| epoch_words(&terms.iter().map(|term| ("term", *term)).collect());
        assert_eq!(words(&[]), None);
        assert_eq!(words(&[6, 1]).unwrap(), "term 1 / term 6");
        assert_eq!(words(&[1, 6, 11, 16]).unwrap(), "term 1 / term 6 / …");
    }

    #[test]
    fn marks_with_different_names_never_look_alike() {
        let labels: Vec<_> = [MarkKind::Decided, MarkKind::Turn]
            .into_iter()
            .flat_map(|shape| {
                "a b c d e f g h i".split(' ').map(move |name| MarkLabel { shape, name: name.into() })
            })
            .collect();
        let looks = labels.iter().map(|label| {
            format!("{:?}", Event::new(Point::default(), mark_sign(&labels, label, String::new())).shape())
        });
        assert_eq!(looks.collect::<BTreeSet<_>>().len(), 18);
    }

    #[test]
    fn a_kind_has_the_words_of_its_arrows() {
        assert_eq!(kind_words("assign", &["run M1", "run R2"]), "run");
        assert_eq!(kind_words("reply", &["hit old", "miss", "hit new"]), "hit / miss");
        assert_eq!(kind_words("get", &["read as of 231"]), "read");
        assert_eq!(kind_words("value", &["25"]), "value");
    }

    #[test]
    fn a_colour_is_named_by_the_words_that_only_its_arrows_share() {
        assert_eq!(color_words(&["run M1", "M1 done"], &["run M2"]), "M1");
        assert_eq!(color_words(&["block 1 by m1", "block 2 by m2"], &[]), "as in “block 1 by m1”");
        assert_eq!(color_words(&["run M1", "done"], &["run M2"]), "as in “run M1”");
    }
}
