//! Draws a page of the full diagram. Everything but the current step is laid out once for each page.

use super::backdrop::{self, AXIS_HEIGHT, BAND_HEIGHT};
use super::legend::legend;
use super::messages::{self, Styles};
use super::order::{Event, Ordered, Stamps, end_step};
use super::page::{Columns, Page};
use crate::components::highlight::Subject;
use crate::components::mark_shape::mark_shape;
use crate::state::{Scene, Selection, use_run, use_scene};
use playground_core::id::MessageId;
use playground_core::view::Status;
use playground_scene::arrows::{Labels, places_around};
use playground_scene::geometry::{Point, Rect};
use playground_scene::path::{px, translate};
use yew::prelude::*;

/// A run of up to this many steps is ordered as a whole, and of a longer one this many around the current step.
const EXCERPT_STEPS: u64 = 600;
/// The most messages, and the most stamps, that the text equivalent lists.
const LISTED_MAX: usize = 200;
/// A diagram lower than this many pixels has one line of phases, and a higher one up to three.
const TALL_HEIGHT: f64 = 320.0;

/// Properties of [`Drawing`].
#[derive(Properties, PartialEq)]
pub(super) struct DrawingProps {
    /// The width and the height to fill, in pixels.
    pub size: (f64, f64),
    /// The clock to write beside each event.
    #[prop_or_default]
    pub stamps: Stamps,
    /// Whether distances are proportional to time.
    #[prop_or_default]
    pub is_to_scale: bool,
}

/// A page, laid out.
struct Layout {
    height: f64,
    /// The area to which messages are clipped.
    area: Rect,
    backdrop: Html,
    messages: Vec<DrawnMessage>,
    /// The events, each with its step and position.
    events: Vec<(u64, Point, Html)>,
    description: Vec<String>,
}

struct DrawnMessage {
    id: MessageId,
    sent_step: u64,
    end_step: Option<u64>,
    class: String,
    parts: Html,
}

/// Returns the step after which the excerpt around `step` begins. Stamps count the events from there.
pub(super) const fn excerpt_start(step: u64, head: u64) -> u64 {
    let third = EXCERPT_STEPS / 3;
    if head <= EXCERPT_STEPS { 0 } else { (step / third * third).saturating_sub(third) }
}

/// The SVG of the full diagram, and its text equivalent.
#[component]
pub(super) fn Drawing(&DrawingProps { size, stamps, is_to_scale }: &DrawingProps) -> Html {
    let (run, scene) = (use_run(), use_scene());
    let (step, head) = (run.frame.step, run.frame.head);
    let since = excerpt_start(step, head);
    let source = (run.id, run.branch, since, head.min(since + EXCERPT_STEPS), stamps);
    let ordered = use_memo(source, |&(_, _, since, until, stamps)| {
        Ordered::new(run.session.borrow_mut().excerpt(since, until), run.frame.nodes.len(), stamps)
    });
    let columns = Columns::around(&ordered, step, size.0);
    let layout = use_memo((source, head, columns, size, is_to_scale), |_| {
        lay_out(&scene, &ordered, columns, size, is_to_scale)
    });
    let messages = layout.messages.iter().map(|message| {
        let state = if message.sent_step > step {
            Some("is-future")
        } else {
            message.end_step.is_none_or(|end| end > step).then_some("is-in-flight")
        };
        let selected = (scene.selection == Selection::Message(message.id)).then_some("is-selected");
        html! {
            <g key={message.id.0} class={classes!(&message.class, state, selected)} data-lit={Subject::Message(message.id).attribute()}>
                { message.parts.clone() }
            </g>
        }
    });
    let events = layout.events.iter().map(|(event_step, _, parts)| {
        html! { <g class={classes!("full-event", (*event_step > step).then_some("is-future"))} data-step={event_step.to_string()}>{ parts.clone() }</g> }
    });
    let current =
        layout.events.iter().filter(|(event_step, ..)| *event_step == step).map(|(_, center, _)| {
            html! { <circle class="spacetime-current" r="9" cx={px(center.x)} cy={px(center.y)} /> }
        });
    let (width, height, area) = (px(size.0), px(layout.height), layout.area);
    html! {
        <>
            <svg class="full-svg" viewBox={format!("0 0 {width} {height}")} {width} {height} aria-hidden="true">
                <clipPath id="full-clip"><rect x={px(area.x)} y={px(area.y)} width={px(area.w)} height={px(area.h)} /></clipPath>
                { layout.backdrop.clone() }
                <g clip-path="url(#full-clip)">{ for messages }</g>
                <g>{ for events }</g>
                <g>{ for current }</g>
            </svg>
            if !scene.playing {
                <ul class="hidden">
                    for line in &layout.description {
                        <li>{ line }</li>
                    }
                </ul>
            }
        </>
    }
}

fn lay_out(
    scene: &Scene,
    ordered: &Ordered,
    columns: Columns,
    (width, height): (f64, f64),
    is_to_scale: bool,
) -> Layout {
    let (rows, styles) = (scene.frame.nodes.len(), Styles::new(&ordered.excerpt));
    let (legend, legend_height) = legend(scene.meta, ordered, &styles, width);
    let phase_lines = backdrop::phase_lines(&ordered.excerpt, if height < TALL_HEIGHT { 1 } else { 3 });
    let top = BAND_HEIGHT * phase_lines.len() as f64;
    // On a small screen the legend gives way: it is reached by scrolling.
    let room =
        Rect { x: 0.0, y: top, w: width, h: height - top - AXIS_HEIGHT - legend_height.min(height / 5.0) };
    let page = Page::new(ordered, columns, is_to_scale, rows, room);
    let arrows = messages::arrows(&page);
    let shown: Vec<&Event> =
        ordered.events.iter().filter(|event| page.shows(event.step, Some(event.step))).collect();

    let mut labels = Labels::new(page.area);
    (0..rows).for_each(|row| labels.avoid_line(&backdrop::row_line(&page, row)));
    arrows.iter().for_each(|(_, arrow)| labels.avoid_line(&arrow.points()));
    shown
        .iter()
        .for_each(|event| labels.avoid(Rect::around(page.position(event.step, event.row), 12.0, 12.0)));
    let events = shown.iter().map(|event| draw_event(scene, &page, event, &mut labels)).collect();
    let messages =
        arrows.iter().zip(messages::parts(scene, &arrows, &mut labels)).map(|((message, _), parts)| {
            let class = styles.class(scene.meta, message.kind);
            DrawnMessage {
                id: message.id,
                sent_step: message.sent_step,
                end_step: end_step(message),
                class,
                parts,
            }
        });

    let legend_y = top + page.area.h + AXIS_HEIGHT;
    let backdrop = html! {
        <g>
            { backdrop::phases(&page, &phase_lines) }
            { backdrop::rows(&page, &scene.frame) }
            { backdrop::axis(&page, scene.frame.head) }
            <g class="full-legend" transform={translate(Point::new(0.0, legend_y))}>{ legend }</g>
        </g>
    };
    let mut description = describe(scene, &page, &shown);
    description.extend(arrows.iter().take(LISTED_MAX).map(|(message, _)| messages::describe(scene, message)));
    if arrows.len() > LISTED_MAX {
        description.push(format!("{} more messages", arrows.len() - LISTED_MAX));
    }
    let height = (legend_y + legend_height).floor();
    Layout { height, area: page.area, backdrop, messages: messages.collect(), events, description }
}

fn draw_event(scene: &Scene, page: &Page<'_>, event: &Event, labels: &mut Labels) -> (u64, Point, Html) {
    let center = page.position(event.step, event.row);
    let size = (event.stamp_width() + 2.0, 14.0);
    let has_stamp = !event.stamp.is_empty();
    let place = has_stamp.then(|| labels.place_best(&places_around(center, 6.0, size, true))).flatten();
    let parts = html! {
        <>
            <title>{ format!("Go to step {}", event.step) }</title>
            <circle class="full-event-hit" r="9" cx={px(center.x)} cy={px(center.y)} />
            if let Some(kind) = event.mark {
                { mark_shape(kind, center, format!("Go to step {}: {}", event.step, scene.meta.mark_words(kind)[0])) }
            } else {
                <circle class="full-dot" r="3" cx={px(center.x)} cy={px(center.y)} />
            }
            if let Some(place) = place {
                <rect class="full-stamp-back" x={px(place.x)} y={px(place.y)} width={px(place.w)} height={px(place.h)} rx="3" />
                <text class="full-stamp" x={px(place.x + place.w / 2.0)} y={px(place.y + 11.0)}>{ &event.stamp }</text>
            }
        </>
    };
    (event.step, center, parts)
}

/// Returns the text equivalent of the page's range, phases, downtimes and stamps.
fn describe(scene: &Scene, page: &Page<'_>, events: &[&Event]) -> Vec<String> {
    let excerpt = &page.ordered.excerpt;
    let steps = |from: u64, until: Option<u64>| match until {
        Some(until) => format!("from step {from} to step {until}"),
        None => format!("from step {from} on"),
    };
    let phases = excerpt.phases.iter().filter(|phase| page.shows(phase.from, phase.until));
    let phases = phases.map(|it| format!("{}: {} {}", it.instance, it.phase, steps(it.from, it.until)));
    let downtimes = excerpt.downtimes.iter().filter(|down| page.shows(down.from, down.until)).map(|down| {
        let status = if down.status == Status::Crashed { "crashed" } else { "paused" };
        format!("{} is {status} {}", scene.node_name(down.node), steps(down.from, down.until))
    });
    let stamps = events.iter().filter(|event| !event.stamp.is_empty()).take(LISTED_MAX);
    let stamps =
        stamps.map(|it| format!("step {} at {}: {}", it.step, scene.frame.nodes[it.row].name, it.stamp));
    let range = format!("Steps {} to {} of {}", page.steps.0, page.steps.1, scene.frame.head);
    [range].into_iter().chain(phases).chain(downtimes).chain(stamps).collect()
}
