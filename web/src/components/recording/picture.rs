//! The main column: the followed value, the picture, and the sentence about the current step.

use super::state::{Action, Picture, Selection, Tab, Viewer, ViewerHandle};
use super::verdict;
use crate::components::cycle::CycleFigure;
use crate::components::highlight::{Subject, subject_of};
use crate::ui::focus::{self, STAGE_ID};
use crate::ui::hooks::use_element_size;
use crate::ui::paint;
use playground_engine::id::{MessageId, NodeId};
use playground_maelstrom::check::Finding;
use playground_recording::follow::has_keyed_values;
use playground_recording::timeline::Item;
use playground_recording::{EndpointId, text};
use playground_scene::geometry::Point;
use playground_scene::path::px;
use playground_scene::recording::{
    LatencyPlot, Moment, Sample, space_time, space_time_legend, topology, topology_legend,
};
use std::rc::Rc;
use web_sys::{Element, HtmlInputElement};
use yew::prelude::*;

#[component]
pub(super) fn Figure(handle: &ViewerHandle) -> Html {
    let viewer = &handle.viewer;
    let cycle = viewer.finding().and_then(|finding| finding.cycle.as_ref());
    let choices =
        [(Picture::Topology, "Topology"), (Picture::SpaceTime, "Space-time"), (Picture::Latency, "Latency")]
            .into_iter()
            .chain(cycle.map(|_| (Picture::Cycle, "Cycle")));
    let faults: Vec<String> = viewer
        .timeline
        .faults(viewer.step)
        .iter()
        .map(|fault| text::fault(viewer.recording(), &fault.kind))
        .collect();
    html! {
        <main class="figure">
            { verdict::summary(handle) }
            <div class="overview-line">
                <FollowForm ..handle.clone() />
                <div class="picture-choice" role="group" aria-label="Main picture">
                    for (picture, label) in choices {
                        { handle.choice("quiet", label, picture == viewer.picture, Action::ShowPicture(picture)) }
                    }
                </div>
            </div>
            <div class="stage-box" id={STAGE_ID} tabindex="-1">
                if let Some(cycle) = cycle.filter(|_| viewer.picture == Picture::Cycle) {
                    <div class="recording-cycle" tabindex="0"><CycleFigure cycle={cycle.clone()} /></div>
                } else {
                    <Stage ..handle.clone() />
                }
            </div>
            <div class="why">
                <p class="why-sentence" aria-live={if viewer.is_playing { "off" } else { "polite" }}>{ viewer.sentence(viewer.event()) }</p>
                { handle.button("quiet why-more", "Details", Action::ShowTab(Tab::Details)) }
                if let Some(excerpt) = viewer.timeline.excerpt(viewer.event()) {
                    <p class="why-note">{ excerpt }</p>
                }
                // The sentence of a fault's beginning has the same words.
                if faults.len() > usize::from(matches!(viewer.event().item, Item::Fault(_)) && !viewer.event().is_end) {
                    <p class="why-note"><b>{ "Faults · " }</b>{ faults.join(" · ") }</p>
                }
            </div>
        </main>
    }
}

#[component]
fn FollowForm(handle: &ViewerHandle) -> Html {
    let (viewer, field) = (&handle.viewer, use_node_ref());
    let followed = viewer.followed.as_deref();
    // The field is set only when the value changes, so that playback does not undo typing.
    use_effect_with((field.clone(), followed.map(|(value, _)| value.clone())), |(field, value)| {
        if let Some(field) = field.cast::<HtmlInputElement>() {
            field.set_value(value.as_deref().unwrap_or_default());
        }
    });
    let input = field.clone();
    let onsubmit = handle.send.reform(move |event: SubmitEvent| {
        event.prevent_default();
        // The arrow keys then step through the value's events.
        focus::focus_id(STAGE_ID);
        Action::Follow(input.cast::<HtmlInputElement>().map(|input| input.value()).unwrap_or_default())
    });
    let show_all = handle.callback(Action::Follow(String::new())).reform(|event: MouseEvent| {
        // The element becomes the submit button before the click has ended.
        event.prevent_default();
        event
    });
    let placeholder =
        if has_keyed_values(viewer.recording().setup.workload) { "7 of key 9" } else { "A value" };
    let status = followed.map(|(_, trail)| {
        if trail.messages.is_empty() && trail.operations.is_empty() {
            return "No message or operation has this value.".into();
        }
        let (reached, nodes) = (reached(viewer), || viewer.recording().nodes());
        format!(
            "Seen so far at {} of {}",
            nodes().filter(|node| reached[node.index()]).count(),
            text::counted(nodes().count(), "node")
        )
    });
    html! {
        <form class="recording-follow" {onsubmit}>
            <input ref={field} id="follow" aria-label="A value to follow" {placeholder} autocomplete="off" autocapitalize="off" spellcheck="false" />
            if followed.is_some() {
                <button type="button" class="button" onclick={show_all}>{ "Show all" }</button>
            } else {
                <button type="submit" class="button">{ "Follow" }</button>
            }
            <output aria-live={viewer.is_playing.then_some("off")}>{ status.unwrap_or_default() }</output>
        </form>
    }
}

fn reached(viewer: &Viewer) -> Vec<bool> {
    viewer.followed.as_deref().map_or(vec![], |(_, trail)| viewer.timeline.reached(trail, viewer.step))
}

#[component]
fn Stage(handle: &ViewerHandle) -> Html {
    let (viewer, node) = (&handle.viewer, use_node_ref());
    let size = use_element_size(&node);
    let moment = Moment {
        timeline: &viewer.timeline,
        places: &viewer.opened.places,
        step: viewer.step,
        now_us: viewer.now_us,
        selected: viewer.selection.map(|selection| match selection {
            Selection::Node(id) => Subject::Node(NodeId::at(id.index())),
            Selection::Message(index) => Subject::Message(MessageId(index.into())),
        }),
        evidence: viewer.evidence(),
        marks_unresponsive: viewer.finding().is_some_and(Finding::is_unresponsive),
        reached: &reached(viewer),
    };
    // The plot can have many points, so the plot is cached. The memo holds the recording, so that no other recording gets its address.
    let plot_size = size.filter(|_| viewer.picture == Picture::Latency);
    let memo = use_memo((Rc::as_ptr(&viewer.opened), plot_size), |_| {
        let plot = |(w, h)| LatencyPlot::new(viewer.recording(), &viewer.opened.stable_latencies, w, h);
        (plot_size.map(plot), viewer.opened.clone())
    });
    let (label, shapes, legend) = match (viewer.picture, &memo.0) {
        (_, Some(plot)) => {
            let mut shapes = plot.shapes.clone();
            shapes.push(plot.cursor(viewer.now_us));
            ("Plot of latencies", Some(shapes), plot.legend.clone())
        }
        (Picture::Topology, _) => {
            ("Topology", size.map(|(w, h)| topology(&moment, w, h).shapes), topology_legend(&moment))
        }
        _ => (
            "Space-time diagram",
            size.map(|(w, h)| space_time(&moment, w, h).shapes),
            space_time_legend(&moment),
        ),
    };
    let onclick = handle.send.reform(move |event: MouseEvent| {
        let at = Point::new(event.offset_x().into(), event.offset_y().into());
        match memo.0.as_ref().and_then(|plot| plot.sample_at(at)) {
            Some(Sample::Value(value)) => Action::Follow(value.to_string()),
            Some(Sample::Operation(index)) => Action::ShowOperation(index),
            None => activate(&event),
        }
    });
    let send = handle.send.clone();
    let onkeydown = move |event: KeyboardEvent| {
        if event.key() == "Enter" {
            send.emit(activate(&event));
        }
    };
    html! {
        <div class="stage">
            <div ref={node} class="stage-figure">
                if let Some(((width, height), shapes)) = size.zip(shapes) {
                    <svg class="stage-svg" translate="no" viewBox={format!("0 0 {} {}", px(width), px(height))} width={px(width)} height={px(height)} stroke-linejoin="round" role="group"
                        aria-label={label} {onclick} {onkeydown}>
                        { for shapes.into_iter().map(paint::memoised) }
                    </svg>
                }
            </div>
            <ul class="legend" data-rows="2" aria-label="Legend">
                for (symbol, meaning) in legend {
                    <li><span class="legend-mark" aria-hidden="true">{ paint::picture(&symbol) }</span>{ meaning }</li>
                }
            </ul>
        </div>
    }
}

/// Returns what a click in the picture does: it selects a node or a message, goes to a step, or clears the selection.
fn activate(event: &Event) -> Action {
    match subject_of(event) {
        Some(Subject::Node(id)) => Action::Select(Some(Selection::Node(EndpointId(id.0.into())))),
        Some(Subject::Message(id)) => Action::Select(Some(Selection::Message(id.0 as u32))),
        _ => {
            let step = event.target_unchecked_into::<Element>().get_attribute("data-step");
            step.and_then(|step| step.parse().ok()).map_or(Action::Select(None), Action::Seek)
        }
    }
}
