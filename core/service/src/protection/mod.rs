//! Searches for a play that wins a challenge with its protecting rule on.

use crate::{Status, Task};
use playground_analysis::search::FindProgress;
use playground_course::lesson::{self, ProtectionCheck, ProtectionVerdict};
use playground_engine::param::{ParamGroup, ParamSpec};
use playground_engine::protocol::Meta;
use playground_engine::recipe::Recipe;
use playground_program::Catalogue;
use serde::{Deserialize, Serialize};

/// The search. It has no report until it is finished.
pub struct CheckProtection {
    check: ProtectionCheck,
    verdict: Option<ProtectionVerdict>,
    /// The protocol's title, used to refer to its published safety proof.
    /// `None` unless it is a consensus protocol and the search runs it without any faulty variant.
    published: Option<&'static str>,
}

impl Task for CheckProtection {
    type Request = lesson::Task;
    type Error = String;
    type Progress = FindProgress;
    type Report = Option<Report>;

    fn start(catalogue: Catalogue, challenge: lesson::Task) -> Result<Self, String> {
        let check = ProtectionCheck::new(catalogue, &challenge)?;
        let meta = catalogue.entry_of(&challenge.start).map_err(|error| error.to_string())?.meta;
        let is_correct = challenge.protection.is_some_and(|own| !is_faulty(meta, &own.start));
        Ok(Self {
            check,
            verdict: None,
            published: (is_correct && meta.group == "Consensus").then_some(meta.title),
        })
    }

    fn advance(&mut self) -> Status {
        if self.verdict.is_none() {
            self.verdict = self.check.advance();
        }
        if self.verdict.is_some() { Status::Finished } else { Status::Running }
    }

    fn progress(&self) -> FindProgress {
        self.check.progress()
    }

    fn report(&self) -> Option<Report> {
        let verdict = self.verdict.clone()?;
        let (headline, sentence) = match &verdict {
            ProtectionVerdict::Proved(bounds) => ("No play within these bounds wins", bounds.clone()),
            ProtectionVerdict::Sampled(reason) => {
                ("No play that was tried wins", sampled_sentence(reason, self.published))
            }
            ProtectionVerdict::Wins(_) => ("A play still wins", WINNING_PLAY.into()),
        };
        Some(Report { verdict, headline: headline.into(), sentence })
    }
}

/// Returns the question that the search answers, such as “Can this challenge also be won against the correct protocol?”.
/// Returns `None` if `challenge` has no `protection`, or its protocol is not in `catalogue`.
pub fn question(catalogue: Catalogue, challenge: &lesson::Task) -> Option<String> {
    let meta = catalogue.entry_of(&challenge.start).ok()?.meta;
    let protected = &challenge.protection.as_ref()?.start;
    let changed = meta.params.iter().filter(|spec| value(spec, protected) != value(spec, &challenge.start));
    let describe = |spec: &ParamSpec| match value(spec, protected) {
        0 if spec.group == ParamGroup::Twin && !is_faulty(meta, protected) => {
            "against the correct protocol".into()
        }
        0 if spec.group == ParamGroup::Twin => format!("without the faulty variant “{}”", spec.title),
        value => format!("with “{}” set to “{}”", spec.title, spec.show(value)),
    };
    let mut changes: Vec<String> = changed.map(describe).collect();
    changes.dedup();
    Some(format!("Can this challenge also be won {}?", changes.join(" and ")))
}

fn value(spec: &ParamSpec, run: &Recipe) -> u64 {
    run.params.iter().rfind(|(id, _)| id == spec.id).map_or(spec.default_value(), |(_, value)| *value)
}

/// Returns whether a run uses a faulty variant of its protocol.
fn is_faulty(meta: &Meta, run: &Recipe) -> bool {
    meta.params.iter().any(|spec| spec.group == ParamGroup::Twin && value(spec, run) != spec.default_value())
}

/// Returns the text for a search that found no way to win the challenge but, because of `reason`, did not prove that none exists.
/// The wording avoids casting doubt on the protocol. `published` is the protocol's title, if it has a published safety proof.
fn sampled_sentence(reason: &str, published: Option<&str>) -> String {
    let proof = published
        .map(|title| format!(" The safety of {title} rests on its published proof, not on this search."));
    format!(
        "That is expected if the rule protects. This search alone does not prove it: {reason}.{}",
        proof.unwrap_or_default()
    )
}

const WINNING_PLAY: &str =
    "The rule does not protect against this goal. The play may need another seed or order of delivery.";

/// The result of a search.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Report {
    /// Whether the challenge can be won.
    pub verdict: ProtectionVerdict,
    /// The verdict in a few words, without a full stop.
    pub headline: String,
    /// What follows the headline: the bounds of the proof, why there is no proof, or what a winning play means.
    pub sentence: String,
}
