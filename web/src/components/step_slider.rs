//! A slider over the steps of a run or a recording, with its marks.

use crate::components::mark_shape::{anomaly_shape, mark_shape};
use crate::playback::marks::{is_anomaly, thinned};
use crate::ui::hooks::use_element_size;
use crate::ui::{dom, paint};
use playground_engine::trace::{Mark, MarkKind};
use playground_scene::geometry::Point;
use playground_scene::path::{PathData, px};
use playground_scene::{Anchor, Color, Font, Shape};
use std::rc::Rc;
use web_sys::Element;
use yew::prelude::*;

/// The space left and right of the track, in pixels.
const MARGIN: f64 = 14.0;
/// The y coordinate of the slider's track, in pixels. `NAMES_Y` is the baseline of the labels above it.
const TRACK_Y: f64 = 22.0;
const NAMES_Y: f64 = 11.0;
/// Minimum gap between the labels of two event markers, in pixels.
const NAME_GAP: f64 = 8.0;
/// The kinds of event that are marked on the slider. When labels would overlap, earlier kinds take priority.
const KINDS: [MarkKind; 3] = [MarkKind::Violation, MarkKind::Fault, MarkKind::Elected];
/// The kinds of event that are also marked, without a label, in a run that has no election.
const KEY_KINDS: [MarkKind; 2] = [MarkKind::Decided, MarkKind::Turn];
/// The width that one mark needs, in pixels.
const MARK_WIDTH: f64 = 14.0;
/// On a track shorter than this, in pixels, marks keep a gap so that they do not hide the track.
const SHORT_TRACK: f64 = 200.0;
/// The room after the last label, in pixels. WebKit draws small text wider than its measured width.
const NAME_MARGIN: f64 = 4.0;
/// A press within this distance of a mark goes to the mark, in pixels.
const SNAP_DISTANCE: f64 = 5.0;
/// The number of steps that Page Up and Page Down move.
const PAGE_STEPS: u64 = 10;

#[derive(Properties, PartialEq)]
pub(super) struct StepSliderProps {
    pub step: u64,
    /// The number of the run's last step.
    pub head: u64,
    /// The current step's time, for screen readers.
    pub time: AttrValue,
    pub marks: Rc<Vec<Mark>>,
    /// Returns the label for an event marker, in one or two words.
    pub name: Callback<Mark, String>,
    /// Returns a mark's tooltip.
    pub describe: Callback<Mark, String>,
    /// Renders what lies under the track, given the position of step 0 and the width of a step.
    #[prop_or_default]
    pub backdrop: Option<Callback<(Point, f64), Html>>,
    pub on_seek: Callback<u64>,
}

/// A slider from step 0 to the last step, for pointer and keyboard.
#[component]
pub(super) fn StepSlider(props: &StepSliderProps) -> Html {
    let node = use_node_ref();
    let width = use_element_size(&node).map_or(0.0, |(width, _)| width);
    let is_dragging = use_mut_ref(|| false);
    let (step, head) = (props.step, props.head);
    let track = Track::new(head, width);

    let seek_to_pointer = {
        let (node, marks, on_seek) = (node.clone(), props.marks.clone(), props.on_seek.clone());
        move |event: &PointerEvent, snaps: bool| {
            let Some(element) = node.cast::<Element>() else { return };
            let x = dom::pointer_position(&element, event).x;
            let target = track.step_at(x, if snaps { &marks } else { &[] });
            if target != step {
                on_seek.emit(target);
            }
        }
    };
    let onpointerdown = {
        let (node, is_dragging, seek_to_pointer) =
            (node.clone(), is_dragging.clone(), seek_to_pointer.clone());
        move |event: PointerEvent| {
            is_dragging.replace(true);
            if let Some(element) = node.cast::<Element>() {
                let _ = element.set_pointer_capture(event.pointer_id());
            }
            seek_to_pointer(&event, true);
        }
    };
    let onpointermove = {
        let is_dragging = is_dragging.clone();
        move |event: PointerEvent| {
            if *is_dragging.borrow() {
                seek_to_pointer(&event, false);
            }
        }
    };
    let end_drag = Callback::from(move |_| *is_dragging.borrow_mut() = false);
    let on_seek = props.on_seek.clone();
    let onkeydown = move |event: KeyboardEvent| {
        if let Some(target) = step_for_key(&event, step, head) {
            event.prevent_default();
            // The page's shortcuts use the same keys, and would move a second time.
            event.stop_propagation();
            on_seek.emit(target);
        }
    };
    html! {
        <div
            ref={node}
            class="scrubber"
            role="slider"
            tabindex="0"
            aria-label="Step of the run"
            aria-valuemin="0"
            aria-valuemax={head.to_string()}
            aria-valuenow={step.to_string()}
            aria-valuetext={format!("step {step} of {head}, {}", props.time)}
            {onkeydown}
            {onpointerdown}
            {onpointermove}
            onpointerup={&end_drag}
            onpointercancel={&end_drag}
        >
            { drawing(props, track, width) }
        </div>
    }
}

/// Maps steps to x coordinates, and back.
#[derive(Debug, Clone, Copy)]
struct Track {
    /// The step at the right end; at least 1.
    last_step: u64,
    /// The length, in pixels.
    length: f64,
}

impl Track {
    fn new(head: u64, width: f64) -> Self {
        Self { last_step: head.max(1), length: (width - 2.0 * MARGIN).max(1.0) }
    }

    fn x(&self, step: u64) -> f64 {
        MARGIN + self.length * step as f64 / self.last_step as f64
    }

    /// Returns the marks that fit on the track, with their x coordinates.
    fn visible_marks(&self, marks: &[Mark]) -> Vec<(f64, Mark)> {
        let is_key = |mark: &&Mark| KEY_KINDS.contains(&mark.kind) || mark.shape() == MarkKind::Decided;
        // Key events that fill more than half of the track would single out nothing.
        let shows_key_events = marks.iter().all(|mark| mark.kind != MarkKind::Elected)
            && marks.iter().filter(is_key).count() as f64 * MARK_WIDTH <= self.length / 2.0;
        let shown: Vec<Mark> = marks
            .iter()
            .filter(|mark| KINDS.contains(&mark.shape()) || shows_key_events && is_key(mark))
            .cloned()
            .collect();
        let pitch = if self.length < SHORT_TRACK { 1.6 * MARK_WIDTH } else { MARK_WIDTH };
        thinned(&shown, |mark| self.x(mark.step), pitch)
    }

    /// Returns the step at an x coordinate, or the step of one of `snap_to` if that mark is close.
    fn step_at(&self, x: f64, snap_to: &[Mark]) -> u64 {
        let marks = self.visible_marks(snap_to);
        if let Some((_, mark)) = marks.iter().find(|(mark_x, _)| (mark_x - x).abs() <= SNAP_DISTANCE) {
            return mark.step;
        }
        let fraction = ((x - MARGIN) / self.length).clamp(0.0, 1.0);
        (fraction * self.last_step as f64).round() as u64
    }
}

/// Renders the track, the marks and the thumb.
fn drawing(props: &StepSliderProps, track: Track, width: f64) -> Html {
    let line_to =
        |step| PathData::polyline(&[Point::new(MARGIN, TRACK_Y), Point::new(track.x(step), TRACK_Y)]).0;
    let visible = track.visible_marks(&props.marks);
    let marks = visible.iter().map(|(x, mark)| {
        let center = Point::new(*x, TRACK_Y);
        let tooltip = props.describe.emit(mark.clone());
        if is_anomaly(mark) {
            anomaly_shape(center, &tooltip)
        } else {
            mark_shape(mark.shape(), center, tooltip)
        }
    });
    html! {
        <svg width={px(width)} height="32" viewBox={format!("0 0 {} 32", px(width))} aria-hidden="true">
            { for props.backdrop.iter().map(|backdrop| backdrop.emit((Point::new(MARGIN, TRACK_Y), track.x(1) - MARGIN))) }
            <path class="scrubber-line" d={line_to(props.head)} />
            <path class="scrubber-past" d={line_to(props.step)} />
            <circle class="scrubber-thumb" cx={px(track.x(props.step))} cy={px(TRACK_Y)} r="8.5" />
            { for marks }
            { paint::shapes(&names(&visible, props, width)) }
        </svg>
    }
}

/// Returns the text labels to draw above `marks`, omitting any that would overlap another label or exceed `width`.
fn names(marks: &[(f64, Mark)], props: &StepSliderProps, width: f64) -> Vec<Shape> {
    let (mut shapes, mut taken) = (vec![], Vec::<(f64, f64)>::new());
    for kind in KINDS {
        let color = if kind == MarkKind::Violation { Color::Danger } else { Color::Ink2 };
        for (x, mark) in marks.iter().filter(|(_, mark)| mark.shape() == kind) {
            let text = props.name.emit(mark.clone());
            let length = Font::SMALL.width(&text);
            let left = (x - length / 2.0).min(width - length - NAME_MARGIN).max(0.0);
            let right = left + length + NAME_GAP;
            if length <= width && taken.iter().all(|&(from, to)| right <= from || to <= left) {
                taken.push((left, right));
                shapes.push(
                    Shape::text(Point::new(left, NAMES_Y), Anchor::Start, Font::SMALL, &text).fill(color),
                );
            }
        }
    }
    shapes
}

/// Returns the step to which a key moves the slider; `None` if it is no slider key.
fn step_for_key(event: &KeyboardEvent, step: u64, head: u64) -> Option<u64> {
    if event.shift_key() || event.ctrl_key() || event.alt_key() || event.meta_key() {
        return None;
    }
    match event.key().as_str() {
        "ArrowLeft" | "ArrowDown" => Some(step.saturating_sub(1)),
        "ArrowRight" | "ArrowUp" => Some(step + 1),
        "PageUp" => Some(step.saturating_add(PAGE_STEPS).min(head.max(step))),
        "PageDown" => Some(step.saturating_sub(PAGE_STEPS)),
        "Home" => Some(0),
        "End" => Some(head),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use playground_engine::time::Time;

    #[test]
    fn key_events_are_marked_if_they_are_few_and_the_run_has_no_election() {
        let mark = |step, kind| Mark { step, at: Time(step), node: None, kind, number: 0, label: None };
        let track = Track::new(100, 400.0);
        let shown =
            |marks: &[Mark]| Vec::from_iter(track.visible_marks(marks).iter().map(|(_, mark)| mark.step));
        assert_eq!(shown(&[mark(10, MarkKind::Turn), mark(50, MarkKind::Fault)]), [10, 50]);
        assert_eq!(shown(&[mark(10, MarkKind::Turn), mark(50, MarkKind::Elected)]), [50]);
        assert!(shown(&Vec::from_iter((0..14).map(|step| mark(step, MarkKind::Turn)))).is_empty());
    }
}
