//! The recent steps that explain the state of a live cluster.

use crate::stops::{StepSummary, sentence};
use playground_engine::protocol::Member;
use playground_engine::session::Session;
use playground_engine::view::{MemberKind, Span, StepKind, StepView};
use std::collections::BTreeMap;

/// The number of causes that are shown.
pub const CAUSES_MAX: usize = 3;
/// The number of recent steps among which any explained step can be a cause. Before them, only a marked step can.
const RECENT_STEPS: u64 = 80;
/// The number of marks before those steps that are considered.
const EARLIER_MARKS: usize = 8;

/// A step that has led to the current state.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Cause {
    /// The step's number.
    pub step: u64,
    /// The step in one sentence, without a full stop.
    pub sentence: String,
    /// The step's main rule. Of several steps with the same rule, only the latest is shown. `None` for a request, which is never left out.
    rule: Option<String>,
    /// Whether the step only passes a message between servers, such as one vote among several.
    pub(super) is_detail: bool,
}

impl Cause {
    /// Returns `None` for a routine step, such as a heartbeat.
    fn of(step: &StepView, members: &[Member]) -> Option<Self> {
        let StepSummary { rule, is_turning_point, is_background, .. } = StepSummary::of(step, None);
        let sentence = sentence(step);
        let is_client =
            |span: &Span| matches!(span, Span::Node(id, _) if members[id.index()].kind == MemberKind::Client);
        let is_detail =
            !is_turning_point && step.kind == StepKind::Delivered && !sentence.0.iter().any(is_client);
        let rule = (step.kind != StepKind::Operated).then_some(rule);
        let is_explained = !is_background && !step.whys.is_empty();
        (is_turning_point || is_explained).then(|| Self {
            step: step.step,
            sentence: sentence.plain(),
            rule,
            is_detail,
        })
    }
}

/// Finds the causes at the steps of one run. It remembers the steps that it has read, which changes no result.
#[derive(Debug, Default)]
pub struct CauseFinder {
    branch: usize,
    read: BTreeMap<u64, Option<Cause>>,
}

impl CauseFinder {
    /// Returns the last [`CAUSES_MAX`] causes up to the session's current step, the latest first.
    ///
    /// Only the first can be a detail, so that requests, redirects and timeouts stay long enough to be read.
    pub fn causes(&mut self, session: &mut Session) -> Vec<Cause> {
        let present = session.present();
        let recent = present.saturating_sub(RECENT_STEPS) + 1..present + 1;
        let marks = &session.marks()[..session.marks().partition_point(|mark| mark.step < recent.start)];
        let marked = Vec::from_iter(marks.iter().rev().take(EARLIER_MARKS).map(|mark| mark.step));
        let is_same_branch = std::mem::replace(&mut self.branch, session.branch()) == self.branch;
        self.read.retain(|step, _| is_same_branch && (recent.contains(step) || marked.contains(step)));
        let mut causes: Vec<Cause> = vec![];
        for step in recent.rev().chain(marked) {
            let read = || Cause::of(&session.steps(step..step + 1).pop()?, session.members());
            let Some(cause) = self.read.entry(step).or_insert_with(read) else { continue };
            let is_repeated = cause.rule.is_some() && causes.iter().any(|later| later.rule == cause.rule);
            if causes.is_empty() || !cause.is_detail && !is_repeated {
                causes.push(cause.clone());
            }
            if causes.len() == CAUSES_MAX {
                break;
            }
        }
        causes
    }
}
