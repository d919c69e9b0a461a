//! The chart: the share of bad continuations over the run's steps. It is also a slider over the sampled steps.

use super::plot::Scale;
use super::text;
use crate::components::mark_shape::mark_shape;
use crate::playback::marks::thinned;
use crate::ui::hooks::use_element_size;
use playground_analysis::search::{Curve, Jump, Point};
use playground_engine::measure::Unit;
use playground_engine::trace::{Mark, MarkKind};
use playground_scene::geometry::{Point as Position, clamp_or_low};
use playground_scene::path::{PathData, px};
use playground_scene::ticks;
use playground_scene::words::estimated_width;
use std::rc::Rc;
use web_sys::Element;
use yew::prelude::*;

/// The room around the plot, in pixels: for the jump's label above, and for the marks, ticks and axis title below.
const LEFT: f64 = 50.0;
const RIGHT: f64 = 14.0;
const TOP: f64 = 36.0;
const BOTTOM: f64 = 58.0;
/// The width that one mark needs, in pixels.
const MARK_WIDTH: f64 = 11.0;
/// The marks under the axis, with their names.
const MARKS: [(MarkKind, &str); 2] =
    [(MarkKind::Fault, "fault or repair"), (MarkKind::Operation, "operation")];

#[derive(Properties, PartialEq)]
pub(super) struct ChartProps {
    /// `None` draws the axes alone.
    pub(super) curve: Option<Rc<Curve>>,
    /// The step at the right end.
    pub(super) last_step: u64,
    /// The marks of the measured run.
    pub(super) marks: Rc<Vec<Mark>>,
    /// The step at which that run stands; `None` if another run is open.
    pub(super) present: Option<u64>,
    /// Called with the step that the user has chosen.
    pub(super) on_step: Callback<u64>,
}

/// The chart, the numbers of the point under the pointer or at the present step, and a legend.
#[component]
pub(super) fn Chart(props: &ChartProps) -> Html {
    let ChartProps { curve, last_step, present, on_step, .. } = props;
    let (node, hovered) = (use_node_ref(), use_state_eq(|| None::<u64>));
    let size = use_element_size(&node);
    let scale = size.map(|(width, height)| Scale {
        origin: Position::new(LEFT, height - BOTTOM),
        step_width: (width - LEFT - RIGHT).max(1.0) / (*last_step).max(1) as f64,
        height: (height - TOP - BOTTOM).max(1.0),
    });
    let step_under = {
        let (node, curve) = (node.clone(), curve.clone());
        move |event: &MouseEvent| {
            let bounds = node.cast::<Element>()?.get_bounding_client_rect();
            let (x, y) = (f64::from(event.client_x()), f64::from(event.client_y()));
            Some(scale?.point_at(curve.as_ref()?, Position::new(x - bounds.left(), y - bounds.top()))?.step)
        }
    };
    let onpointermove = {
        let (hovered, step_under) = (hovered.setter(), step_under.clone());
        move |event: PointerEvent| hovered.set(step_under(&event))
    };
    let onpointerleave = {
        let hovered = hovered.setter();
        move |_| hovered.set(None)
    };
    let onclick = {
        let on_step = on_step.clone();
        move |event: MouseEvent| step_under(&event).into_iter().for_each(|step| on_step.emit(step))
    };
    let onkeydown = {
        let (curve, present, hovered, on_step) = (curve.clone(), *present, hovered.setter(), on_step.clone());
        move |event: KeyboardEvent| {
            if let Some(step) =
                curve.as_ref().and_then(|curve| step_for_key(&event, curve, present.unwrap_or(0)))
            {
                event.prevent_default();
                // The page's shortcuts use the same keys, and would move a second time.
                event.stop_propagation();
                hovered.set(None);
                on_step.emit(step);
            }
        }
    };
    let point_of = |step: Option<u64>| curve.as_ref()?.points.iter().find(|point| Some(point.step) == step);
    let selected = point_of(hovered.or(*present));
    html! {
        <>
            <div
                ref={node}
                class="likelihood-chart"
                role="slider"
                tabindex="0"
                aria-label="Share of continuations that end badly, by step"
                aria-valuemin="0"
                aria-valuemax={last_step.to_string()}
                aria-valuenow={present.unwrap_or(0).min(*last_step).to_string()}
                aria-valuetext={point_of(*present).map(text::point)}
                {onclick}
                {onkeydown}
                {onpointermove}
                {onpointerleave}
            >
                if let Some(scale) = scale {
                    { drawing(props, scale, selected) }
                }
            </div>
            { legend() }
            <p class="likelihood-readout">
                { selected.map_or_else(|| "Choose a dot to go to its step.".into(), text::point) }
            </p>
        </>
    }
}

/// Returns the sampled step to which a key leads from `present`; `None` if it is no key of the chart.
fn step_for_key(event: &KeyboardEvent, curve: &Curve, present: u64) -> Option<u64> {
    if event.shift_key() || event.ctrl_key() || event.alt_key() || event.meta_key() {
        return None;
    }
    let mut steps = curve.points.iter().map(|point| point.step);
    match event.key().as_str() {
        "ArrowLeft" | "ArrowDown" => steps.rfind(|step| *step < present).or(Some(present)),
        "ArrowRight" | "ArrowUp" => steps.find(|step| *step > present).or(Some(present)),
        "Home" => steps.next(),
        "End" => steps.next_back(),
        "Enter" => curve.jump.map(|jump| jump.after.step),
        _ => None,
    }
}

fn drawing(props: &ChartProps, scale: Scale, selected: Option<&Point>) -> Html {
    let ChartProps { curve, last_step, marks, present, .. } = props;
    let dot = |class: &'static str, radius: &'static str, point: &Point| {
        let center = scale.dot(point);
        html! { <circle {class} cx={px(center.x)} cy={px(center.y)} r={radius} /> }
    };
    let jump = curve.as_ref().and_then(|curve| curve.jump);
    html! {
        <svg aria-hidden="true">
            { for jump.map(|jump| jump_highlight(&jump, scale, *last_step)) }
            { share_axis(scale, *last_step) }
            if let Some(curve) = curve {
                { step_axis(scale, *last_step) }
                { axis_marks(marks, scale, *last_step) }
                <path class="likelihood-band" d={scale.area(curve, Point::interval)} />
                if let Some(step) = present.filter(|step| step <= last_step) {
                    <path class="likelihood-present" d={segment(scale.at(step, 0.0), scale.at(step, 1.0))} />
                }
                <path class="likelihood-line" d={scale.line(curve)} />
                <g>{ for curve.points.iter().map(|point| dot("likelihood-dot", "3.2", point)) }</g>
                { for selected.map(|point| dot("likelihood-selected", "6.5", point)) }
            }
        </svg>
    }
}

fn segment(from: Position, to: Position) -> String {
    PathData::polyline(&[from, to]).0
}

/// Renders a grid line and a label for each quarter.
fn share_axis(scale: Scale, last_step: u64) -> Html {
    let quarter = |share: f64| {
        let (left, right) = (scale.at(0, share), scale.at(last_step.max(1), share));
        html! {
            <>
                <path class={if share == 0.0 { "likelihood-axis" } else { "likelihood-grid" }} d={segment(left, right)} />
                <text x={px(left.x - 9.0)} y={px(left.y + 4.0)} text-anchor="end">{ text::percent(share) }</text>
            </>
        }
    };
    [0.0, 0.25, 0.5, 0.75, 1.0].into_iter().map(quarter).collect()
}

fn step_axis(scale: Scale, last_step: u64) -> Html {
    let (left, right) = (scale.origin, scale.at(last_step, 0.0));
    // Ticks count in thousandths.
    let range = (0, last_step as i64 * 1_000);
    let ticks = ticks::within(Unit::Count, range, (right.x - left.x) / 48.0).into_iter().map(|tick| {
        let foot = scale.at(tick.value as u64 / 1_000, 0.0);
        html! {
            <>
                <path class="likelihood-axis" d={segment(foot, Position::new(foot.x, foot.y + 5.0))} />
                <text x={px(foot.x)} y={px(foot.y + 35.0)} text-anchor="middle">{ tick.label }</text>
            </>
        }
    });
    html! {
        <g>
            { for ticks }
            <text x={px(left.x.midpoint(right.x))} y={px(left.y + 53.0)} text-anchor="middle">
                { "step that the run is rewound to" }
            </text>
        </g>
    }
}

/// Renders the run's faults and operations under the axis.
fn axis_marks(marks: &[Mark], scale: Scale, last_step: u64) -> Html {
    let name = |mark: &Mark| MARKS.iter().find(|(kind, _)| *kind == mark.kind).map(|(_, name)| *name);
    let marks: Vec<Mark> =
        marks.iter().filter(|mark| mark.step <= last_step && name(mark).is_some()).cloned().collect();
    let shape = |(x, mark): (f64, Mark)| {
        let tooltip = format!("{}: step {}, {}", name(&mark).unwrap_or_default(), mark.step, mark.at);
        mark_shape(mark.kind, Position::new(x, scale.origin.y + 15.0), tooltip)
    };
    thinned(&marks, |mark| scale.at(mark.step, 0.0).x, MARK_WIDTH).into_iter().map(shape).collect()
}

/// Renders a column behind the jump, which hangs from its label.
fn jump_highlight(jump: &Jump, scale: Scale, last_step: u64) -> Html {
    const LABEL_HEIGHT: f64 = 24.0;
    let ((left, right), label) = (scale.jump_edges(jump), text::jump_label(jump));
    let width = estimated_width(&label) + 20.0;
    let x = clamp_or_low(left.midpoint(right) - width / 2.0, 0.0, scale.at(last_step, 0.0).x + RIGHT - width);
    html! {
        <g class="likelihood-jump">
            <rect class="column" x={px(left)} y={px(LABEL_HEIGHT / 2.0)} width={px(right - left)}
                height={px(scale.origin.y - LABEL_HEIGHT / 2.0)} />
            <rect class="label" x={px(x)} y="0" width={px(width)} height={px(LABEL_HEIGHT)} rx="4" />
            <text x={px(x + width / 2.0)} y="16.5" text-anchor="middle">{ label }</text>
        </g>
    }
}

fn legend() -> Html {
    let item =
        |shape: Html, name: &str| html! { <li><svg width="14" height="14">{ shape }</svg>{ name }</li> };
    let mark =
        |(kind, name): (MarkKind, &str)| item(mark_shape(kind, Position::new(7.0, 7.0), name.into()), name);
    html! {
        <ul class="likelihood-legend" aria-hidden="true">
            { item(html! { <path class="likelihood-band" d="M0 2h14v10H0Z" /> }, "95\u{a0}% interval") }
            { for MARKS.into_iter().map(mark) }
            { item(html! { <path class="likelihood-present" d="M7 0v14" /> }, "now") }
        </ul>
    }
}
