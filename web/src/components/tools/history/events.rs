//! The tab with the space-time diagram of the whole run, in which the causes and effects of a selected event are highlighted.

use super::gestures::use_diagram_gestures;
use super::state::HistoryAction;
use crate::state::{Dispatcher, RunAction, use_dispatcher};
use crate::ui::{NumberField, paint};
use crate::worker::viewport::{DiagramDrawing, HighlightedEvent, Position, RELATIONS, SPAN_MIN_US, Viewport};
use playground_engine::time::Time;
use playground_scene::arrows::Arrow;
use playground_scene::geometry::{Point, Rect};
use playground_scene::path::px;
use playground_scene::space_time::{self, Diagram, End, Lane, Message, Sign, causality_legend, ring};
use playground_scene::words::grouped;
use playground_scene::{Color, Shape};
use std::rc::Rc;
use yew::prelude::*;

/// The colours of the messages of each of [`RELATIONS`].
const COLORS: [Color; 4] = [Color::Ink3, Color::Accent, Color::Ink, Color::Hairline];

#[derive(Properties, PartialEq)]
pub(super) struct EventsTabProps {
    pub(super) diagram: Rc<DiagramDrawing>,
    /// The viewport that the user chose last, which may not be drawn yet.
    pub(super) viewport: Viewport,
    pub(super) send: Callback<HistoryAction>,
}

/// The diagram with its controls, caption and legend.
#[component]
pub(super) fn EventsTab(EventsTabProps { diagram, viewport, send }: &EventsTabProps) -> Html {
    let dispatcher = use_dispatcher();
    let on_change = send.reform(HistoryAction::SetViewport);
    let frame = use_diagram_gestures(*viewport, diagram.end_us, on_change.clone());
    html! {
        <>
            { controls(diagram, &on_change, &dispatcher) }
            <p class="because" role="status">{ caption(diagram) }</p>
            <div class="diagram-frame" ref={frame} tabindex="0" role="group"
                aria-label="All events: the arrow keys pan, + and − zoom">
                { figure(diagram) }
            </div>
            <div class="diagram-key">
                if diagram.about.is_some() {
                    { paint::picture(&causality_legend(diagram.look.width.into())) }
                }
            </div>
        </>
    }
}

/// Renders the buttons that zoom and pan, and the step of the selected event.
fn controls(diagram: &DiagramDrawing, on_change: &Callback<Viewport>, dispatcher: &Dispatcher) -> Html {
    let viewport = diagram.look;
    let Viewport { from_us, span_us, about: selected_step, .. } = viewport;
    let button = |label: &'static str, title: &'static str, target: Viewport, is_enabled: bool| {
        let onclick = on_change.reform(move |_| target);
        html! {
            <button type="button" class="button" {title} aria-label={title} disabled={!is_enabled} {onclick}>
                { label }
            </button>
        }
    };
    // Zooming keeps the selected event in the middle.
    let middle_us = diagram.about.as_ref().map_or(from_us + span_us / 2, |event| event.at_us);
    let zoomed =
        |span_us: u64| Viewport { from_us: middle_us.saturating_sub(span_us / 2), span_us, ..viewport };
    let panned = |from_us: u64| Viewport { from_us, ..viewport };
    let on_step = on_change.reform(move |about| Viewport { about, other: selected_step, ..viewport });
    html! {
        <div class="button-row">
            { button("+", "Zoom in", zoomed((span_us / 4).max(1)), span_us > SPAN_MIN_US) }
            { button("−", "Zoom out", zoomed(span_us.saturating_mul(4)), span_us < diagram.end_us) }
            { button("◂", "Earlier", panned(from_us.saturating_sub(span_us / 2)), from_us > 0) }
            { button("▸", "Later", panned(from_us + span_us / 2), from_us + span_us < diagram.end_us) }
            <label class="event-step">
                { "Step " }
                <NumberField id="event-step" value={selected_step} range={0..=u64::MAX} on_change={on_step} />
            </label>
            if selected_step > 0 {
                <button type="button" class="button" onclick={dispatcher.callback(RunAction::Seek(selected_step))}>
                    { "Go there" }
                </button>
            }
        </div>
    }
}

/// Describes the selected event and how many of its causes and effects are out of view, or else how to use the diagram.
fn caption(diagram: &DiagramDrawing) -> String {
    let Some(HighlightedEvent { text, compared, earlier, later, .. }) = &diagram.about else {
        let note = if diagram.is_dense { ". Messages appear when you zoom in" } else { "" };
        return format!(
            "Select an event to highlight its causal past and future. Drag to pan and scroll to zoom{note}."
        );
    };
    let out_of_view = |count: usize, what: &str| match count {
        0 => String::new(),
        count => format!(" {} {what}.", grouped(count as u64)),
    };
    let causes = out_of_view(*earlier, "of its causes lie further left");
    let effects = out_of_view(*later, "of its effects lie further right");
    let comparison = if compared.is_empty() { "Select another event to compare the two." } else { compared };
    format!("{text} {comparison}{causes}{effects}")
}

fn figure(diagram: &DiagramDrawing) -> Html {
    let Viewport { from_us, span_us, width, .. } = diagram.look;
    let to_us = from_us + span_us;
    let (has_earlier, has_later) = match &diagram.about {
        Some(event) => (event.earlier > 0, event.later > 0),
        None => (from_us > 0, to_us < diagram.end_us),
    };
    let point = |(x, y): Position| Point::new(x.into(), y.into());
    let events = diagram.events.iter().zip(RELATIONS).flat_map(|(group, relation)| {
        group.iter().map(move |at| space_time::Event::new(point(*at), Sign::Dot(3.5, Some(relation))))
    });
    let messages = diagram.messages.iter().zip(COLORS).flat_map(|(group, color)| {
        let arrows = group.iter().map(|[from, to]| Arrow::straight(point(*from), point(*to)));
        arrows.map(move |arrow| Message { width: 1.0, ..Message::new(arrow, End::Bare, color) })
    });
    let lanes = Diagram {
        area: Rect {
            x: diagram.look.left(),
            y: 0.0,
            w: f64::from(width) - diagram.look.left(),
            h: diagram.height.into(),
        },
        lanes: diagram.rows.iter().map(|(name, y)| Lane::new(name, f64::from(*y))).collect(),
        spans: vec![],
        messages: messages.collect(),
        events: events.collect(),
        axis: vec![diagram.ticks.iter().map(|(text, x)| (f64::from(*x), text.clone())).collect()],
        is_dense: true,
    };
    let signs = [
        diagram.about.as_ref().and(diagram.events[0].first()).map(|at| ring(point(*at), 7.0)),
        diagram
            .other
            .map(|at| Shape::rect(Rect::around(point(at), 14.0, 14.0), 0.0).stroke(Color::Accent, 2.0)),
        has_earlier.then(|| Shape::path("M52 2l-8 6l8 6z").fill(Color::Ink)),
        has_later.then(|| Shape::path(format!("M{width} 8l-8-6v12z")).fill(Color::Ink)),
    ];
    let label = if diagram.ticks.is_empty() {
        "All events, in order".into()
    } else {
        format!("All events from {} to {}", Time(from_us), Time(to_us))
    };
    html! {
        <svg class="diagram" width={width.to_string()} height={px(lanes.bottom())} role="img" aria-label={label}>
            { for lanes.layers().iter().chain(signs.iter().flatten()).map(paint::shape) }
        </svg>
    }
}
