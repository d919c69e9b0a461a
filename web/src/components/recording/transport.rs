//! Connects the playback row, its clock and the keyboard shortcuts to the viewer.

use super::details::exact_time;
use super::help::{NO_FORK, NO_LINK};
use super::state::{Action, SPEEDS, Viewer, ViewerHandle};
use crate::components::controls::{PlaybackButton, PlaybackRow, ThemeButton, rewind_buttons};
use crate::components::keyboard::{Shortcut, use_shortcuts};
use crate::components::step_slider::StepSlider;
use crate::playback::FrameClock;
use crate::state::{NoticeAction, RunAction, Tool, use_dispatcher, use_layout};
use crate::ui::{Icon, Select, SelectOption, focus};
use playground_engine::time::Time;
use playground_engine::trace::{Mark, MarkKind};
use playground_recording::timeline::{Event, Item};
use std::rc::Rc;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(super) struct TransportProps {
    pub handle: ViewerHandle,
    pub on_help: Callback<()>,
}

#[component]
pub(super) fn Transport(TransportProps { handle, on_help }: &TransportProps) -> Html {
    let is_unfolded = use_layout().shows_all_controls;
    let (viewer, dispatcher) = (&handle.viewer, use_dispatcher());
    let (step, last_step) = (viewer.step, viewer.timeline.last_step());
    // The memo holds the timeline, so that no other timeline gets its address.
    let memo = use_memo((Rc::as_ptr(&viewer.timeline), viewer.marked), |_| {
        (Rc::new(marks(viewer)), viewer.timeline.clone())
    });
    let (marks, timeline) = (*memo).clone();
    let name = {
        let timeline = timeline.clone();
        Callback::from(move |mark: Mark| match mark.kind {
            MarkKind::Fault if timeline.events()[mark.step as usize].is_end => "repair".to_owned(),
            MarkKind::Fault => "fault".to_owned(),
            _ => "evidence".to_owned(),
        })
    };
    let marked_steps = || marks.iter().map(|mark| mark.step as usize);
    let previous = marked_steps().rfind(|marked| *marked < step).unwrap_or(0);
    let next = marked_steps().find(|marked| *marked > step).unwrap_or(last_step);
    use_clock(handle);
    use_keys(handle, previous, next, on_help.clone());

    let button = |description, action| {
        let disabled_reason = match action {
            Action::TogglePlay => None,
            Action::Move(-1) => (step == 0).then_some("already at the beginning"),
            _ => (step == last_step).then_some("the recording ends here"),
        };
        PlaybackButton {
            description,
            onclick: handle.callback(action),
            disabled_reason: disabled_reason.map(Into::into),
        }
    };
    let (icon, label, description) = match viewer.is_playing {
        true => (Icon::Pause, "Pause", "Pause (Space)"),
        false if step == last_step => (Icon::Play, "Replay", "Replay (Space)"),
        false => (Icon::Play, "Play", "Play (Space)"),
    };
    let time = exact_time(viewer.now_us);
    let (step, head) = (step as u64, last_step as u64);
    let describe = Callback::from(move |mark: Mark| timeline.sentence(timeline.events()[mark.step as usize]));
    let on_seek = handle.send.reform(|step| Action::Seek(step as usize));
    let row = PlaybackRow {
        play: (icon, label, button(description, Action::TogglePlay)),
        moves: [
            button("Back one step (←)", Action::Move(-1)),
            button("Step: take one step (→)", Action::Move(1)),
            button("Next event: skip to a fault or to evidence (Shift →)", Action::Seek(next)),
        ]
        .map(Some),
        settings: Html::default(),
        track: html! { <StepSlider {step} {head} time={time.clone()} {marks} {name} {describe} {on_seek} /> },
        step,
        head,
        time: html! { <span class="when">{ time }</span> },
        end: Html::default(),
        more: Some(more_controls(handle, previous)),
        is_unfolded,
    };
    row.render(&dispatcher)
}

fn more_controls(handle: &ViewerHandle, previous_mark: usize) -> Html {
    let options = SelectOption::numbered(SPEEDS.map(|(_, label)| label));
    let on_change = handle.send.reform(|value: String| {
        focus::release_after_click();
        Action::SetSpeed(value.parse().unwrap_or_default())
    });
    html! {
        <>
            <Select label="Speed" {options} value={handle.viewer.speed.to_string()} {on_change} />
            { rewind_buttons(handle.callback(Action::Seek(0)), handle.callback(Action::Seek(previous_mark))) }
            <ThemeButton />
        </>
    }
}

/// Returns the markers for the step slider, sorted by time: the faults, one event per finding, and all evidence for the selected finding.
fn marks(viewer: &Viewer) -> Vec<Mark> {
    let (recording, whole) = (viewer.recording(), &viewer.opened.whole);
    let faults =
        (0..recording.faults.len() as u32).flat_map(|index| Item::Fault(index).events(recording)).flatten();
    let findings = viewer.opened.report.findings.iter().filter_map(|finding| finding.evidence.as_ref());
    let mut events: Vec<Event> =
        faults.chain(findings.map(|evidence| whole.events()[whole.step_of_evidence(evidence)])).collect();
    events.extend(viewer.evidence().map_or(vec![], |evidence| Event::of_evidence(recording, evidence)));
    events.sort();
    let mark = |event: Event| {
        let step = viewer.timeline.events().binary_search(&event).ok()? as u64;
        let kind = if matches!(event.item, Item::Fault(_)) { MarkKind::Fault } else { MarkKind::Violation };
        Some(Mark { step, at: Time(event.time_us), node: None, kind, number: 0, label: None })
    };
    events.into_iter().filter_map(mark).collect()
}

/// During playback, requests an animation frame after each render.
#[hook]
fn use_clock(handle: &ViewerHandle) {
    let clock = use_mut_ref(|| FrameClock::new(handle.send.reform(Action::Frame)));
    if handle.viewer.is_playing {
        clock.borrow_mut().request();
    }
}

/// Handles keyboard shortcuts in the recording viewer. Those that would change, search or link to a run only show why they are unavailable.
#[hook]
fn use_keys(handle: &ViewerHandle, previous_mark: usize, next_mark: usize, on_help: Callback<()>) {
    let (send, dispatcher) = (handle.send.clone(), use_dispatcher());
    use_shortcuts(Callback::from(move |shortcut| match shortcut {
        Shortcut::Playback(RunAction::TogglePlay) => send.emit(Action::TogglePlay),
        Shortcut::Playback(RunAction::Step) => send.emit(Action::Move(1)),
        Shortcut::Playback(RunAction::StepBack) => send.emit(Action::Move(-1)),
        Shortcut::Playback(RunAction::NextEvent) => send.emit(Action::Seek(next_mark)),
        Shortcut::Playback(RunAction::PreviousEvent) => send.emit(Action::Seek(previous_mark)),
        Shortcut::Playback(RunAction::Seek(step)) => send.emit(Action::Seek(step as usize)),
        Shortcut::CloseTopmost => send.emit(Action::CloseTopmost),
        Shortcut::OpenHelp => on_help.emit(()),
        Shortcut::CopyLink => dispatcher.send(NoticeAction::hint(NO_LINK)),
        Shortcut::Command(_) | Shortcut::ExplainPartition | Shortcut::ToggleTool(Tool::Search) => {
            dispatcher.send(NoticeAction::hint(NO_FORK))
        }
        _ => {}
    }));
}
