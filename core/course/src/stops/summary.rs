//! Summarises a step, and tells whether another step repeats it.

use crate::values::listed;
use playground_engine::rule::Weight;
use playground_engine::tour::reading_ms;
use playground_engine::view::{Sentence, Span, StepKind, StepView, breaks_rule, main_reason};

/// The facts about a step that stops and pacing depend on.
#[derive(Debug, Clone, PartialEq)]
pub struct StepSummary {
    /// The simulated time of the step, in microseconds.
    pub at_us: f64,
    /// When the message delivered or lost in this step was sent, in microseconds. Equals `at_us` if there is no known send time.
    pub sent_us: f64,
    /// The id of the main rule; without one, the step's title without node names.
    pub rule: String,
    /// The number of words in its sentence.
    words: usize,
    /// Whether it is a marked step, a lie, or a rule that fired although a guard failed.
    pub is_turning_point: bool,
    /// Whether a rule had something to decide.
    pub is_decision: bool,
    /// Whether it is routine and gets no sentence, such as a heartbeat, its answer or its loss.
    pub is_background: bool,
    /// The name of the node that acts.
    pub node: String,
    /// The step's one-sentence narration without the acting node's name at its start. Empty if it does not start with that name.
    pub action: String,
    /// Whether the sentence names another node.
    pub names_another: bool,
}

impl StepSummary {
    /// Summarises a step. `sent_us` is when its message was sent, if that is known.
    pub fn of(step: &StepView, sent_us: Option<f64>) -> Self {
        let at_us = step.at.us() as f64;
        let main = main_reason(step);
        let count = |sentence: String| sentence.split(' ').count();
        // Names are left out, so that the same action towards another node counts as a repetition.
        let text = |span: &Span| if let Span::Text(text) = span { text.clone() } else { String::new() };
        let (node, action) = match main.map(|why| &why.summary.0[..]) {
            // A sentence always starts with a text span, which may be empty.
            Some([Span::Text(text), Span::Node(id, name), rest @ ..])
                if text.is_empty() && step.node == Some(*id) =>
            {
                (name.clone(), Sentence(rest.to_vec()).plain())
            }
            _ => Default::default(),
        };
        Self {
            at_us,
            sent_us: sent_us.unwrap_or(at_us),
            rule: match main {
                Some(why) => why.rule.into(),
                // All lost messages count as one rule.
                None if step.kind == StepKind::Dropped => "lost".into(),
                None => step.title.0.iter().map(text).collect(),
            },
            words: count(sentence(step).plain()),
            is_turning_point: !step.marks.is_empty()
                || step.whys.iter().any(|why| why.weight == Weight::TurningPoint || breaks_rule(why)),
            is_decision: step.whys.iter().any(|why| why.is_main || !why.guards.is_empty()),
            // A step in which only time passes is routine too.
            is_background: is_routine(step)
                || step.kind == StepKind::Fired && step.whys.is_empty()
                || step.kind == StepKind::Hand && step.node.is_none(),
            names_another: main.is_none_or(|why| {
                why.summary.0.iter().any(|span| matches!(span, Span::Node(id, _) if Some(*id) != step.node))
            }),
            node,
            action,
        }
    }

    /// Returns how long its sentence takes to read.
    pub fn reading_ms(&self) -> f64 {
        f64::from(reading_ms(self.words))
    }
}

/// Maximum distance, in steps, at which the same action by different nodes is still narrated in one sentence.
pub const GROUP_STEPS_MAX: u64 = 48;
/// Maximum simulated time, in microseconds, within which the same action by different nodes is narrated in one sentence.
const GROUP_US_MAX: f64 = 100_000.0;

/// Returns whether `later` is the same action as `first`, by another node and soon after.
pub fn is_repeated_by(first: &StepSummary, later: &StepSummary) -> bool {
    later.action == first.action && later.node != first.node && later.at_us < first.at_us + GROUP_US_MAX
}

/// Returns whether `later` may be narrated while `first` waits.
///
/// A step that names another node may be an effect of `first`, and must not be narrated before its cause.
pub fn may_overtake(first: &StepSummary, later: &StepSummary) -> bool {
    later.rule == first.rule && (later.action == first.action || !later.names_another)
}

/// Returns a step in one sentence, without a full stop: its main reason, or its title if no rule fired.
pub fn sentence(step: &StepView) -> &Sentence {
    main_reason(step).map_or(&step.title, |why| &why.summary)
}

/// Returns whether a step is routine, such as a heartbeat, and gets no sentence while the run plays.
pub fn is_routine(step: &StepView) -> bool {
    !step.whys.is_empty() && step.whys.iter().all(|why| why.weight == Weight::Background && !breaks_rule(why))
}

/// Appends to a step's summary the nodes that did the same just before: `n4 gives up on n1. Similarly for n2 and n3`.
pub fn append_other_nodes(step: &mut StepView, names: &[String]) {
    let main = main_reason(step).and_then(|main| step.whys.iter().position(|why| std::ptr::eq(why, main)));
    if let Some(index) = main.filter(|_| !names.is_empty()) {
        step.whys[index].summary.0.push(Span::Text(format!(". Similarly for {}", listed(names))));
    }
}
