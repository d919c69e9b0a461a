//! What the debugger's picture and the editor share: the open run's trace, the breakpoints, and the place that the user has gone to.

use super::stage_tests::StageTests;
use crate::state::{RunAction, TaskHandle, has_debugger, use_dispatcher, use_layout, use_run, use_task_for};
use crate::ui::hooks::{use_change, use_latest};
use crate::worker::jobs::TraceRun;
use playground_engine::recipe::Recipe;
use playground_program::trace::{Origin, STEPS_MAX, Trace, TracedStep};
use std::rc::Rc;
use yew::prelude::*;

/// A trace extends past the run's last step by one to two times this many steps, so that stepping forward rarely needs a new trace.
const AHEAD_STEPS: u64 = 50;
/// Used instead of [`AHEAD_STEPS`] while breakpoints are set. Also the number of steps by which the traced window of a long run shifts.
const FAR_AHEAD_STEPS: u64 = 500;

/// A snapshot of the debugger's state for one render.
#[derive(Clone, PartialEq)]
pub(super) struct DebuggerState {
    pub(super) task: TaskHandle<TraceRun>,
    /// The trace of the open run; `None` until it has arrived, and while the run or the editor is hidden.
    pub(super) trace: Option<Rc<Trace>>,
    /// The node and source line that the user has navigated to within the current step, if any.
    pub(super) target: Option<Origin>,
    /// Pauses the run, and moves the debugger to the given step, node and source line.
    pub(super) go_to: Callback<Origin>,
    pub(super) has_breakpoints: bool,
    /// Sets the numbers of the source lines that have a breakpoint.
    pub(super) set_breakpoints: UseStateSetter<Vec<u32>>,
    /// The steps that hit a breakpoint; `None` unless there is a trace of the source that is currently in the editor.
    pub(super) stops: Option<Rc<[Origin]>>,
    pub(super) filter: ListFilter,
    pub(super) set_filter: UseStateSetter<ListFilter>,
}

impl DebuggerState {
    /// Returns the trace record for `step`. The first traced step has one record per node, and `self.target` selects which is returned.
    pub(super) fn traced_step(&self, step: u64) -> Option<&TracedStep> {
        let mut entries = self.trace.as_ref()?.steps.iter().filter(|entry| entry.step == step);
        let targeted = self.target.and_then(|target| entries.clone().find(|entry| entry.node == target.node));
        targeted.or_else(|| entries.next())
    }

    /// Returns the source lines that `step` executed, and the line to highlight: the line of `self.target`,
    /// or else the line that explains why a non-durable field lost its value.
    pub(super) fn marked_lines(&self, step: u64) -> (Vec<u32>, Option<u32>) {
        let traced = self.traced_step(step);
        let lines = traced.map(|traced| traced.lines.clone()).unwrap_or_default();
        let line_of_loss = || traced?.changes.iter().find(|change| change.is_lost)?.line;
        (lines, self.target.and_then(|target| target.line).or_else(line_of_loss))
    }
}

/// Selects which rows the debugger's list shows: steps or log lines, for all nodes or for one.
#[derive(Clone, Default, PartialEq)]
pub(super) struct ListFilter {
    /// Whether the list has log lines instead of steps.
    pub(super) is_console: bool,
    /// The name of the only node to list. If no node has this name, all nodes are listed.
    pub(super) node: String,
}

/// Returns the debugger's state. While the open run and the editor are both visible, a worker traces the run.
///
/// `is_open` is whether the caller's draft is the one in the editor, and `is_current` is whether the open run uses that draft.
#[hook]
pub(super) fn use_debugger(stages: Option<StageTests>, is_open: bool, is_current: bool) -> DebuggerState {
    let run = use_run();
    let layout = use_layout();
    let breakpoints = use_state_eq(Vec::new);
    let target = use_state_eq(|| None);
    let filter = use_state_eq(ListFilter::default);
    let has_breakpoints = !breakpoints.is_empty();

    let is_shown = is_open && has_debugger(&run, &layout) && (stages.is_none() || layout.shows_lab_run);
    // This length does not grow as the run plays, so one trace serves many steps.
    let length = run.recipe.commands.last().map_or(0, |(step, _)| step + 1);
    let recipe = is_shown.then(|| Recipe { length, ..(*run.recipe).clone() });
    let request = recipe.as_ref().filter(|_| !run.playing || has_breakpoints).map(|recipe| {
        let until = last_traced_step(run.frame.step, run.frame.head, has_breakpoints);
        (recipe.clone(), until, stages.and_then(|stages| stages.failure(recipe)))
    });
    let task = use_task_for::<TraceRun, _, _>(run.id, request, Clone::clone);
    let own_task = task.clone();
    use_change(is_open, move |_| own_task.end_idle_worker());
    let report = task.result().filter(|report| Some(&report.0) == recipe.as_ref());
    let trace = use_memo(report, |report| report.as_ref().map(|report| Rc::new(report.1.clone())));

    let trace_of_draft = (*trace).clone().filter(|_| is_current);
    let stops = use_memo((trace_of_draft, breakpoints.to_vec()), |(trace, breakpoints)| {
        trace.as_ref().map(|trace| stops_of(&trace.steps, breakpoints))
    });
    let go_to = use_go_to(target.setter());
    use_pause_at((*stops).clone(), go_to.clone());
    DebuggerState {
        task,
        trace: (*trace).clone(),
        target: target.filter(|target| target.step == run.frame.step),
        go_to,
        has_breakpoints,
        set_breakpoints: breakpoints.setter(),
        stops: (*stops).clone(),
        filter: (*filter).clone(),
        set_filter: filter.setter(),
    }
}

/// Creates the [`DebuggerState::go_to`] callback. It is memoised, so passing it as a property never causes a re-render.
#[hook]
fn use_go_to(set_target: UseStateSetter<Option<Origin>>) -> Callback<Origin> {
    let run = use_run();
    let dispatcher = use_dispatcher();
    let paused_at = use_latest((!run.playing).then_some(run.frame.step));
    use_callback((), move |target: Origin, ()| {
        set_target.set(Some(target));
        if *paused_at.borrow() != Some(target.step) {
            dispatcher.send(RunAction::Seek(target.step));
        }
    })
}

/// Pauses playback at the first breakpoint hit in `stops`. Seeks back if necessary, since playback may take several steps between renders.
#[hook]
fn use_pause_at(stops: Option<Rc<[Origin]>>, go_to: Callback<Origin>) {
    let run = use_run();
    let checked_step = use_mut_ref(|| 0);
    let was_playing = use_mut_ref(|| false);
    use_effect_with((run.frame.step, run.playing), move |&(step, is_playing)| {
        let has_played = was_playing.replace(is_playing) || is_playing;
        let next = stops.and_then(|stops| next_stop(&stops, *checked_step.borrow()));
        checked_step.replace(step);
        if let Some(stop) = next.filter(|stop| has_played && stop.step <= step) {
            checked_step.replace(stop.step);
            go_to.emit(stop);
        }
    });
}

/// Returns the first breakpoint hit in `stops` that comes after `step`.
pub(super) fn next_stop(stops: &[Origin], step: u64) -> Option<Origin> {
    stops.iter().copied().find(|stop| stop.step > step)
}

/// Returns the steps that hit a breakpoint, each with the first line hit. A breakpoint on a handler's first line is hit whenever it runs.
fn stops_of(steps: &[TracedStep], breakpoints: &[u32]) -> Rc<[Origin]> {
    let stops = steps.iter().filter_map(|step| {
        let mut lines = step.handler.iter().map(|(_, line)| line).chain(&step.lines);
        lines.find(|line| breakpoints.contains(line)).map(|line| step.origin(Some(*line)))
    });
    stops.collect()
}

/// Returns the last step to trace: slightly past `head`, the run's last step.
/// A trace has a limited length, so in a long run it ends earlier if that is needed to include the current `step`.
fn last_traced_step(step: u64, head: u64, has_breakpoints: bool) -> u64 {
    let beyond = |step: u64, ahead: u64| (step / ahead + 2) * ahead;
    let end = beyond(head, if has_breakpoints { FAR_AHEAD_STEPS } else { AHEAD_STEPS });
    end.min(beyond(step, FAR_AHEAD_STEPS).max(STEPS_MAX))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_trace_has_the_current_step_and_a_short_run_whole() {
        let cases =
            [(0, 32, false), (0, 32, true), (10, 9_000, false), (5_100, 9_000, false), (9_000, 9_000, false)];
        let ends = cases.map(|(step, head, has_breakpoints)| last_traced_step(step, head, has_breakpoints));
        assert_eq!(ends, [100, 1_000, 2_000, 6_000, 9_100]);
    }

    #[test]
    fn a_step_stops_once_at_the_first_breakpoint_that_it_reaches() {
        let handler = Some(("start".into(), 3));
        let steps = [TracedStep { handler, lines: vec![9, 4], ..TracedStep::default() }];
        assert_eq!(*stops_of(&steps, &[4, 9]), [steps[0].origin(Some(9))]);
        assert_eq!(*stops_of(&steps, &[3, 9]), [steps[0].origin(Some(3))]);
        assert_eq!(*stops_of(&steps, &[5]), []);
    }
}
