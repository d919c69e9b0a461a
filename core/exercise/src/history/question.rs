//! What a student can be asked about a history.

use super::{History, Model};
use crate::Exercise;
use crate::question::{Part, Question, Topic};

/// The models that can be asked about, from the strongest.
pub(crate) const ASKED_MODELS: [(Topic, Model); 4] = [
    (Topic::Linearizable, Model::Linearizable),
    (Topic::Sequential, Model::Sequential),
    (Topic::Causal, Model::Causal),
    (Topic::Pram, Model::Pram),
];

impl History {
    /// Returns the question with all topics. A history that needs a long search has no parts.
    pub(crate) fn question(self) -> Question {
        let findings = self.quick_answer().into_iter().flat_map(|answer| answer.findings);
        let parts = findings.filter_map(|finding| {
            let (topic, _) = ASKED_MODELS.iter().find(|(_, model)| *model == finding.model)?;
            Part::yes_or_no(*topic, finding.row())
        });
        Question { parts: parts.collect(), premises: self.notes.clone(), exercise: Exercise::History(self) }
    }
}
