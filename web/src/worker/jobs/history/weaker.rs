//! The weaker consistency models of a history that is not linearizable.

use super::{STEPS_MAX, WeakerModel};
use playground_core::history::History;
use playground_core::linearizability::{Sequential, Spec, Verdict, guarantees};

/// Sequential consistency and the session guarantees of a history that is not linearizable.
pub(super) fn weaker(history: &History, spec: &Spec) -> Vec<WeakerModel> {
    let mut all = vec![];
    if let Ok(mut checker) = Sequential::new(history, spec) {
        checker.run(STEPS_MAX / 4);
        let holds = match checker.verdict() {
            Some(Verdict::Explained(_)) => Some(true),
            Some(Verdict::Unexplained(_)) => Some(false),
            Some(Verdict::CutShort) | None => None,
        };
        let text = match holds {
            Some(true) => {
                "Some order that respects each client’s program order explains every result. Only real-time order is \
                    violated: a result ignores an operation that had already returned."
            }
            Some(false) => "No order that respects each client’s program order explains the results.",
            None => "There are too many possible orders, so the search was stopped.",
        };
        all.push(WeakerModel { name: "Sequential consistency".into(), holds, text: text.into() });
    }
    let mut kept = vec![];
    let checked = guarantees(history, spec);
    if let Some(misfit) = checked.as_ref().err().filter(|_| spec.model.may_have_keys()) {
        let text = format!("Checking them requires knowing which write each read saw: {}.", misfit.wanted);
        all.push(WeakerModel { name: "The set of session guarantees".into(), holds: None, text });
    }
    for own in checked.into_iter().flatten() {
        let name = own.kind.id().replace('-', " ");
        match own.broken {
            None => kept.push(name),
            Some(broken) => {
                let name = name[..1].to_uppercase() + &name[1..];
                all.push(WeakerModel { name, holds: Some(false), text: broken.sentence });
            }
        }
    }
    if !kept.is_empty() {
        let text = format!(
            "They constrain only the order in which one client’s reads and writes take effect, and these are not violated: {}.",
            kept.join(", ")
        );
        let name = if kept.len() == 4 { "Every session guarantee" } else { "Every other session guarantee" };
        all.push(WeakerModel { name: name.into(), holds: Some(true), text });
    }
    all
}
