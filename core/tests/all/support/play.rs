//! Reads the frames and explanations of a consensus protocol's scenario.

use super::measure_of;
use all_systems::find;
use playground_core::registry::Opened;
use playground_core::session::Session;
use playground_core::trace::MarkKind;
use playground_core::view::{Frame, Lens, LogView, Panel, StepView, WhyView};
use std::collections::BTreeSet;

/// A scenario's session under test, with the `Lens` that selects which details its frames include.
pub(crate) struct Play {
    pub session: Session,
    pub opens_at: u64,
    pub length: u64,
    lens: Lens,
}

impl Play {
    pub(crate) fn new(slug: &str, id: &str, lens: Lens) -> Self {
        let Opened { session, opens_at } = find(slug).unwrap().scenario(id).unwrap();
        let length = session.recipe().length;
        Self { session, opens_at, length, lens }
    }

    /// Seeks to a step, and returns its frame.
    pub(crate) fn at(&mut self, step: u64) -> Frame {
        assert_eq!(self.session.seek(step), step);
        self.session.frame(&self.lens)
    }

    pub(crate) fn opening(&mut self) -> Frame {
        self.at(self.opens_at)
    }

    pub(crate) fn end(&mut self) -> Frame {
        self.at(self.length)
    }

    /// Returns the sentences that explain the run's steps.
    pub(crate) fn told(&mut self) -> Vec<String> {
        self.told_after(0)
    }

    pub(crate) fn told_since_opening(&mut self) -> Vec<String> {
        self.told_after(self.opens_at)
    }

    fn told_after(&mut self, start: u64) -> Vec<String> {
        let steps = self.session.steps(start + 1..self.length + 1);
        steps.iter().flat_map(|step| step.whys.iter().map(|why| why.sentence.plain())).collect()
    }

    /// Asserts that `line` is one of the sentences that explain the run's steps.
    pub(crate) fn is_told(&mut self, line: &str) {
        let told = self.told();
        assert!(told.iter().any(|told| told == line), "“{line}” is not among {told:#?}");
    }

    /// Returns how many of the sentences that explain the run's steps contain `words`.
    pub(crate) fn count(&mut self, words: &str) -> usize {
        self.told().iter().filter(|line| line.contains(words)).count()
    }

    /// Seeks to the first step after `opens_at` that is explained by the sentence `said`, and returns its frame.
    pub(crate) fn when(&mut self, said: &str) -> Frame {
        let steps = self.session.steps(self.opens_at + 1..self.length + 1);
        let says = |step: &&StepView| step.whys.iter().any(|why| why.sentence.plain() == said);
        let step = steps.iter().find(says).unwrap_or_else(|| panic!("nobody says “{said}”")).step;
        self.at(step)
    }

    /// Returns the sorted ids of the rules that fired despite a failed precondition, as happens when a twin skips a check.
    pub(crate) fn rules_that_ignore_a_guard(&mut self) -> Vec<&'static str> {
        let whys = self.session.steps(1..self.length + 1).into_iter().flat_map(|step| step.whys);
        let ignores_guard = |why: &WhyView| {
            why.guards.iter().any(|guard| !guard.holds && guard.text.ends_with("; the node acts anyway"))
        };
        let rules: BTreeSet<_> = whys.filter(ignores_guard).map(|why| why.rule).collect();
        rules.into_iter().collect()
    }

    /// Returns how many events of the given `kind`, such as elections, are marked on the run's timeline.
    pub(crate) fn marks(&self, kind: MarkKind) -> usize {
        self.session.marks().iter().filter(|mark| mark.kind == kind).count()
    }

    /// Returns the result of the client operation with the zero-based index `operation`, or `None` if it has not returned.
    pub(crate) fn answer(&self, operation: usize) -> Option<String> {
        self.session.operations()[operation].returned.clone().map(|(_, _, answer)| answer)
    }

    /// Returns the measured and the theoretically predicted value of the measure `id` at the current step.
    pub(crate) fn measure(&self, id: &str) -> (Option<f64>, Option<f64>) {
        let found = measure_of(&self.session, id);
        (found.value, found.theory)
    }
}

/// Returns the value displayed under `label` in the state panels of the node with the zero-based index `node`.
pub(crate) fn fact(frame: &Frame, node: usize, label: &str) -> String {
    let panels = frame.nodes[node].view.panels.iter();
    let facts =
        panels.filter_map(|panel| if let Panel::Facts { facts, .. } = panel { Some(facts) } else { None });
    frame.nodes[node].say(&facts.flatten().find(|fact| fact.label == label).unwrap().value)
}

/// Returns a server's log. `number` is 1 for n1.
pub(crate) fn log(frame: &Frame, number: usize) -> &LogView {
    let panels = &frame.nodes[number - 1].view.panels;
    panels.iter().find_map(|panel| if let Panel::Log(log) = panel { Some(log) } else { None }).unwrap()
}

/// Returns a server's role. `number` is 1 for n1.
pub(crate) fn role(frame: &Frame, number: usize) -> &str {
    &frame.nodes[number - 1].view.role
}

/// Returns the ids of the broken properties, in the order in which they broke.
pub(crate) fn broken(frame: &Frame) -> Vec<&'static str> {
    let mut broken: Vec<_> =
        frame.verdicts.iter().filter_map(|v| v.broken_at.map(|step| (step, v.id))).collect();
    broken.sort_unstable();
    broken.into_iter().map(|(_, id)| id).collect()
}
