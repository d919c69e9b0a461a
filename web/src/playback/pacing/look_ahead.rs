//! The thoughts of a run's steps, and the scout that looks ahead for them.

use crate::playback::summary::{breaks_rule, is_routine as is_background, main_reason};
use playground_core::rule::Weight;
use playground_core::session::Session;
use playground_core::tale::reading_ms;
use playground_core::view::{Sentence, Span, StepKind, StepView};

/// So many turning points are the finale of a story.
const FINALE: usize = 2;
/// Steps looked at together.
const CHUNK: u64 = 64;

/// The facts about a step that the pace depends on.
#[derive(Debug, Clone, PartialEq)]
pub(crate) struct StepSummary {
    /// When it happens.
    pub(crate) at_us: f64,
    /// When the message left that it delivers or loses; else when it happens.
    pub(super) sent_us: f64,
    /// The rule that it tells of; without a rule, what happened.
    pub(crate) about: String,
    /// Words of its sentences.
    words: usize,
    /// Whether it is a turning point: a step that *Next* stops at, a lie, or a rule that fired although a guard failed.
    pub(crate) is_turn: bool,
    /// Whether something had to be decided.
    pub(super) is_choice: bool,
    /// Whether it passes without a word: heartbeats, their answers, and those that are lost.
    pub(super) is_background: bool,
    /// The node that acts, and the sentence without its name: others may do the same.
    pub(crate) who: String,
    pub(crate) deed: String,
    /// Whether the sentence names another node.
    pub(crate) names_another: bool,
}

impl StepSummary {
    /// Of a step, and of the time at which its message was sent.
    pub(crate) fn of(step: &StepView, sent_us: Option<f64>) -> Self {
        let at_us = step.at.us() as f64;
        let main = main_reason(step);
        let count = |sentence: String| sentence.split(' ').count();
        // Without the names: the same thing done to another node is the same thought.
        let text = |span: &Span| if let Span::Text(text) = span { text.clone() } else { String::new() };
        let (who, deed) = match main.map(|why| &why.thought.0[..]) {
            // A sentence begins with a text, if only with an empty one.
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
            about: match main {
                Some(why) => why.rule.into(),
                // Messages that are lost are one thought, whatever their kinds.
                None if step.kind == StepKind::Dropped => "lost".into(),
                None => step.title.0.iter().map(text).collect(),
            },
            words: count(main.map_or(&step.title, |why| &why.thought).plain()),
            is_turn: !step.marks.is_empty()
                || step.whys.iter().any(|why| why.weight == Weight::TurningPoint || breaks_rule(why)),
            is_choice: step.whys.iter().any(|why| why.is_main || !why.guards.is_empty()),
            // Time that only passes is no news either.
            is_background: is_background(step)
                || step.kind == StepKind::Fired && step.whys.is_empty()
                || step.kind == StepKind::Hand && step.node.is_none(),
            names_another: main.is_none_or(|why| {
                why.thought.0.iter().any(|span| matches!(span, Span::Node(id, _) if Some(*id) != step.node))
            }),
            who,
            deed,
        }
    }

    /// How long its sentences take to read, in milliseconds of wall time.
    pub(crate) fn reading_ms(&self) -> f64 {
        f64::from(reading_ms(self.words))
    }
}

/// The same run, opened a second time: it goes ahead and says what is coming.
pub(crate) struct LookAhead {
    session: Box<dyn Session>,
    first: u64,
    seen: Vec<StepSummary>,
}

impl LookAhead {
    /// Sends out a session of the same recipe.
    pub(crate) fn new(session: Box<dyn Session>) -> Self {
        Self { session, first: 0, seen: Vec::new() }
    }

    /// The session, to be led to where the run is.
    pub(crate) fn session(&mut self) -> &mut dyn Session {
        &mut *self.session
    }

    /// Whether a step is one of the last turning points of a story: they tell how it comes out.
    pub(crate) fn is_finale(&mut self, thought: &StepSummary, step: u64, end: Option<u64>) -> bool {
        let Some(end) = end.filter(|end| thought.is_turn && *end <= step + CHUNK) else { return false };
        (step + 1..=end).filter(|later| self.look(*later).is_some_and(|later| later.is_turn)).count() < FINALE
    }

    /// The thought of a step; `None` if the run never gets there.
    pub(crate) fn look(&mut self, step: u64) -> Option<&StepSummary> {
        if step < self.first || step >= self.first + self.seen.len() as u64 {
            self.session.seek(self.session.present().max(step + CHUNK - 1));
            let steps = self.session.steps(step..step + CHUNK);
            let is_sent = |step: &&StepView| matches!(step.kind, StepKind::Delivered | StepKind::Dropped);
            let sent = |step: &StepView| Some(step).filter(is_sent).and_then(|step| step.cause);
            let is_routine = |session: &mut dyn Session, cause: u64| {
                session.steps(cause..cause + 1).first().is_some_and(is_background)
            };
            self.first = step;
            self.seen = steps
                .iter()
                .map(|step| {
                    let sent_us = sent(step).map(|cause| self.session.time_of(cause).us() as f64);
                    let mut thought = StepSummary::of(step, sent_us);
                    // Routine that is lost is no news.
                    thought.is_background |= step.kind == StepKind::Dropped
                        && sent(step).is_some_and(|cause| is_routine(&mut *self.session, cause));
                    thought
                })
                .collect();
        }
        self.seen.get((step - self.first) as usize)
    }
}
