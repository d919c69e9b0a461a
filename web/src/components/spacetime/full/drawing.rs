//! Draws a page of the full diagram. Everything but the current step is laid out once for each page.

use crate::state::{Selection, use_run, use_scene};
use crate::ui::paint;
use playground_scene::Story;
use playground_scene::path::px;
use playground_scene::space_time::{Columns, Ordered, RunPage, Stamps, ring};
use yew::prelude::*;

/// Maximum number of steps that are laid out. A longer run shows this many steps around the current step.
const EXCERPT_STEPS: u64 = 600;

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
        let excerpt = run.session.borrow_mut().diagram_excerpt(since, until);
        let session = run.session.borrow();
        Ordered::new(excerpt, run.frame.nodes.len(), stamps).labelled(session.marks())
    });
    let columns = Columns::around(&ordered, step, size.0);
    let painted =
        use_memo((source, head, columns, size, is_to_scale, Story::of(&scene.frame)), |(.., story)| {
            let page = RunPage::new(scene.meta, &scene.frame, story, &ordered, columns, size, is_to_scale);
            let messages: Vec<_> = page.messages.iter().map(|(.., shape)| paint::shape(shape)).collect();
            let events: Vec<_> = page.events.iter().map(|(.., shape)| paint::shape(shape)).collect();
            (paint::shapes(&page.backdrop.shapes), messages, events, page)
        });
    let (backdrop, messages, events, page) = &*painted;
    let messages = page.messages.iter().zip(messages).map(|((id, flight, _), parts)| {
        let class = classes!(
            (flight.start > step).then_some("is-future"),
            flight.contains(&step).then_some("is-in-flight"),
            (scene.selection == Selection::Message(*id)).then_some("is-selected"),
        );
        html! { <g key={id.0} {class}>{ parts.clone() }</g> }
    });
    let events = page.events.iter().zip(events).map(|((own, ..), parts)| {
        let class = classes!("full-event", (*own > step).then_some("is-future"));
        html! { <g {class} data-step={own.to_string()}>{ parts.clone() }</g> }
    });
    let current =
        page.events.iter().filter(|(own, ..)| *own == step).map(|(_, at, _)| paint::shape(&ring(*at, 9.0)));
    let (width, height) = (px(size.0), px(page.backdrop.height));
    html! {
        <>
            <svg class="full-svg" translate="no" viewBox={format!("0 0 {width} {height}")} {width} {height} aria-hidden="true">
                { backdrop.clone() }
                <g>{ for messages }</g>
                <g>{ for events }</g>
                <g>{ for current }</g>
            </svg>
            if !scene.playing {
                <ul class="hidden">
                    for line in &page.description {
                        <li>{ line }</li>
                    }
                </ul>
            }
        </>
    }
}
