//! The weaker consistency models of a history that is not linearizable.

use super::Check;
use playground_engine::linearizability::{Sequential, Verdict, guarantees};
use serde::{Deserialize, Serialize};

/// Whether a history has a weaker kind of consistency.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct WeakerModel {
    /// The model's name.
    pub name: String,
    /// Whether it holds; `None` if that is unknown.
    pub holds: Option<bool>,
    /// The reason, as a sentence.
    pub text: String,
}

impl Check {
    /// Returns a short title for the verdict and, if the history is not linearizable, the results for weaker consistency models.
    /// Checking sequential consistency takes a separate search, which gets a quarter of the step limit.
    pub fn title_and_weaker_models(&self) -> (&'static str, Vec<WeakerModel>) {
        let verdict = self.verdict();
        if verdict.violation().is_none() {
            return (verdict.title(), vec![]);
        }
        let sequential = self.sequential_consistency();
        let is_sequential = sequential.as_ref().is_some_and(|model| model.holds == Some(true));
        let title =
            if is_sequential { "Sequentially consistent, but not linearizable" } else { verdict.title() };
        (title, sequential.into_iter().chain(self.session_guarantees()).collect())
    }

    fn sequential_consistency(&self) -> Option<WeakerModel> {
        let mut checker = Sequential::new(self.history(), self.spec()).ok()?;
        checker.run(self.steps_max / 4);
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
        Some(WeakerModel { name: "Sequential consistency".into(), holds, text: text.into() })
    }

    fn session_guarantees(&self) -> Vec<WeakerModel> {
        let (mut all, mut kept) = (vec![], vec![]);
        let checked = guarantees(self.history(), self.spec());
        if let Some(misfit) = checked.as_ref().err().filter(|_| self.spec().model.may_have_keys()) {
            let text =
                format!("Checking them requires knowing which write each read saw: {}.", misfit.wanted);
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
            let name =
                if kept.len() == 4 { "Every session guarantee" } else { "Every other session guarantee" };
            all.push(WeakerModel { name: name.into(), holds: Some(true), text });
        }
        all
    }
}
