//! A protocol's figures and annotations at the current step. The steps that they need are replayed on a second world, and cached.

use super::Session;
use super::sentence::command_label;
use crate::run::any_world::{AnyWorld, FigureRecorder};
use crate::view::figure::Figure;
use crate::view::{Findings, Frame, NodeFrame, Rename as _, StepView, main_reason};

/// Maximum number of steps by which the cached step history for figures may lag and still be extended.
/// Up to this lag, extending it is faster than rebuilding it from a snapshot.
const CATCH_UP_STEPS_MAX: u64 = 32;

/// Consecutive recorded steps of one branch.
pub(super) struct Recording {
    branch: usize,
    /// The steps after this one are recorded.
    since: u64,
    /// The world after the last recorded step.
    world: Box<dyn AnyWorld>,
    recorder: Box<dyn FigureRecorder>,
}

impl Session {
    /// Returns the system's own pictures at the current step, the main one first. Empty if the topology is its only picture.
    pub fn figures(&mut self) -> Vec<Figure> {
        let step = self.world.step();
        let last = self.steps(step..step + 1).pop();
        self.draw(main_reason_index(last.as_ref()), None)
    }

    /// Returns the current step's figures, and annotates `frame`, which must be the current frame: fills in the cards of its nodes,
    /// the labels and looks of its messages, and [`Frame::annotations`]. All of these show the frame's time.
    pub fn illustrate(&mut self, frame: &mut Frame) -> Vec<Figure> {
        self.read_at(frame.now, |session| session.illustrate_now(frame))
    }

    fn illustrate_now(&mut self, frame: &mut Frame) -> Vec<Figure> {
        frame.annotate_with_defaults();
        let command =
            frame.step.checked_sub(1).and_then(|before| self.current_branch().command_after(before));
        frame.annotations.step_cause =
            command.and_then(|(_, command)| command_label(command, self.meta().operations));
        let reason = main_reason_index(frame.last.as_ref());
        let has_cards = frame.cards().next().is_some();
        let figures = if has_cards { self.annotate_and_draw(reason, frame) } else { self.draw(reason, None) };
        if !self.names.is_empty() {
            frame.annotations.rename(&self.names);
            frame.cards_mut().for_each(|card| card.rename(&self.names));
            frame.flights.iter_mut().for_each(|flight| flight.label.rename(&self.names));
        }
        figures
    }

    fn annotate_and_draw(&mut self, reason: Option<usize>, frame: &mut Frame) -> Vec<Figure> {
        for (flight, slot) in frame.flights.iter_mut().zip(self.world.kernel().slots_by_message()) {
            flight.look = self.world.message_look(slot);
            flight.label = Some(self.world.message_label(slot));
        }
        let figures = self.draw(reason, Some(frame));
        let label = frame.annotations.step_message.as_ref().map(|message| message.label.as_str());
        frame.annotations.step_title = label
            .filter(|label| !label.is_empty())
            .zip(self.store.get(frame.step))
            .map(|(label, (record, _))| self.step_title(frame.step, record, Some((label, &*self.world))))
            .or_else(|| self.title_with_label(frame.step, &*self.world));
        // A story name from the run replaces the nickname from the program.
        for (index, card) in frame.cards_mut().enumerate() {
            if self.names.roster[index] != self.members()[index] {
                card.nickname.clear();
            }
        }
        figures
    }

    fn draw(&mut self, reason: Option<usize>, frame: Option<&mut Frame>) -> Vec<Figure> {
        let findings = self.findings_with_original_names();
        let mut figures = self.protocol_figures(reason, &findings, frame);
        // A program's conclusion is shown as its author wrote it.
        if let Some(example) = findings.example.filter(|_| !self.world.meta().is_program()) {
            for figure in &mut figures {
                example.introduce(figure, self.world.step(), self.world.roster());
            }
        }
        self.names.with_story_names(figures)
    }

    fn protocol_figures(
        &mut self,
        reason: Option<usize>,
        findings: &Findings,
        frame: Option<&mut Frame>,
    ) -> Vec<Figure> {
        let (step, window) = (self.world.step(), self.world.figure_steps());
        if window == 0 {
            return self.world.figure_recorder().figures(&*self.world, step, reason, findings, frame);
        }
        let since = step.saturating_sub(window);
        let recording = self.take_recording(window);
        let figures = recording.recorder.figures(&*self.world, since, reason, findings, frame);
        self.recording = Some(recording);
        figures
    }

    /// Replaces the raw fields of `node`, a node at the current step, with the panels of the program's `show.inspect`.
    /// Returns whether the fields were replaced, which they never are for a protocol in Rust.
    #[doc(hidden)]
    pub fn inspect(&mut self, node: &mut NodeFrame) -> bool {
        if !self.world.meta().is_program() {
            return false;
        }
        let findings = self.findings_with_original_names();
        let since = self.world.step().saturating_sub(1);
        let recording = self.take_recording(self.world.figure_steps());
        let is_replaced = recording.recorder.inspect(&*self.world, since, &findings, node);
        self.recording = Some(recording);
        node.rename(&self.names);
        is_replaced
    }

    /// Returns a recording that covers the last `window` steps. Takes the cached recording if that is usable.
    fn take_recording(&mut self, window: u64) -> Recording {
        let step = self.world.step();
        let since = step.saturating_sub(window);
        let is_usable = |cached: &Recording| {
            cached.branch == self.branch
                && (cached.since..=cached.world.step() + CATCH_UP_STEPS_MAX).contains(&since)
        };
        // Starting a little earlier lets the next steps back use the same recording.
        let mut recording = self
            .recording
            .take()
            .filter(is_usable)
            .unwrap_or_else(|| self.start_recording(since.saturating_sub(window / 4)));
        while recording.world.step() < step {
            let command =
                self.current_branch().command_after(recording.world.step()).map(|(_, command)| command);
            if !self.replay_step(&mut *recording.world) {
                break;
            }
            recording.recorder.record(&*recording.world, command);
        }
        if since - recording.since > 2 * window {
            recording.since = since - window;
            recording.recorder.forget_until(recording.since);
        }
        recording
    }

    fn start_recording(&self, since: u64) -> Recording {
        let mut world = self.world_at(since, false);
        world.set_recording(true);
        Recording { branch: self.branch, since, recorder: world.figure_recorder(), world }
    }
}

/// Returns the index of the main reason among the rules that fired in `step`.
fn main_reason_index(step: Option<&StepView>) -> Option<usize> {
    let step = step?;
    let main = main_reason(step)?;
    step.whys.iter().position(|why| std::ptr::eq(why, main))
}
