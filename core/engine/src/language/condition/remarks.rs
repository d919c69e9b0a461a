//! Notes for the user about accepted words that may have been interpreted differently than intended.

use super::atom::Atom;
use super::comparison::Operand;
use super::literal::Quantity;
use super::{Condition, state};
use crate::language::selector::Cast;

/// Words that the parser ignores although the user may expect them to matter, each with the explanation shown in the warning.
const SKIPPED: [(&str, &str); 4] = [
    ("still", "this need not have been true before"),
    ("already", "to ask for an order, write “before”"),
    ("eventually", "one step of one run is enough"),
    ("finally", "this need not stay true"),
];

/// Returns warnings about words in `text` that may not mean what the user intended. `condition` is the result of parsing `text`.
pub(super) fn about(cast: &Cast, text: &str, condition: &Condition) -> Vec<String> {
    let has = |text: &str, word: &str| {
        text.split(|letter: char| !letter.is_alphanumeric()).any(|own| own.eq_ignore_ascii_case(word))
    };
    // No word is skipped in a phrase that the system itself declares.
    let uses = |part: &Condition, word: &str| match part {
        Condition::Explained(own) => own
            .situation
            .is_some_and(|at| cast.vocabulary.situations[at].names.iter().any(|name| has(name, word))),
        Condition::Atom(Atom::Value(own)) => own.labels().any(|value| has(&value.label.text, word)),
        _ => false,
    };
    let mut remarks = vec![];
    for (word, consequence) in SKIPPED {
        if has(text, word)
            && cast.meta.own_role(word).is_none()
            && !condition.contains(&|part| uses(part, word))
        {
            remarks.push(format!("“{word}” is not tested: {consequence}."));
        }
    }
    for word in state::built_in_words().filter(|word| cast.meta.own_role(word).is_some() && has(text, word)) {
        remarks.push(format!("“is {word}” means this program’s role, not the built-in state."));
    }
    if condition.contains(&lacks_unit) {
        remarks.push("A time without a unit is in milliseconds.".into());
    }
    remarks
}

/// Returns whether `condition` compares a time with a non-zero number that has no unit.
fn lacks_unit(condition: &Condition) -> bool {
    let Condition::Atom(Atom::Value(own)) = condition else { return false };
    let Operand::Literals(bounds) = &own.operand else { return false };
    own.value.label.is_time()
        && bounds
            .iter()
            .any(|bound| bound.quantity.is_some_and(|own| !own.is_time() && own != Quantity::Number(0)))
}
