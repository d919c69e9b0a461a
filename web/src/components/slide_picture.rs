//! The picture of a slide: the live run, divided and magnified as [`playground_scene::slide`] decides.

use super::actions::Toolbar;
use super::large_cluster::{self, LargeCluster};
use super::narration::Announcer;
use super::stage::Stage;
use crate::playback::Seek;
use crate::protocols;
use crate::state::{RunState, use_run, use_scene, use_settings};
use crate::ui::focus::STAGE_ID;
use crate::ui::hooks::use_element_size;
use crate::ui::{dom, paint};
use playground_course::slides::{Slide, SlidePicture};
use playground_scene::slide::{Layout, Room, Survey, figures_or_charts, zoom_for_screen};
use std::rc::Rc;
use yew::prelude::*;

/// Properties of [`LiveSlidePicture`].
#[derive(Properties, PartialEq)]
pub struct LiveSlidePictureProps {
    /// The slide for which the picture is laid out. The content comes from the open run.
    pub slide: Rc<Slide>,
    /// Whether the presenter is changing the run, which needs the topology.
    pub is_what_if: bool,
    /// Whether to show what the slide normally leaves out.
    pub is_swapped: bool,
}

/// The open run, with labels for the back row. It fills its parent, which must give it a size.
#[component]
pub fn LiveSlidePicture(props: &LiveSlidePictureProps) -> Html {
    let LiveSlidePictureProps { slide, is_what_if, is_swapped } = props;
    let run = use_run();
    let mut scene = use_scene();
    scene.tells_step = slide.tells_step || *is_what_if || scene.playing;
    let placement = use_settings().placement;
    let root = use_node_ref();
    let size = use_element_size(&root);
    // Reading the window's size forces a browser layout, so it is not done at each step.
    let wanted_zoom = use_memo(size, |_| {
        let width = dom::document().document_element().map_or(0, |page| page.client_width());
        zoom_for_screen(width.into(), dom::window_height())
    });
    let room = size.map(|(width, height)| {
        let room =
            Room { zoom: *wanted_zoom, placement, is_swapped: *is_swapped, ..Room::new(width, height) };
        if *is_what_if { Room { needs_topology: true, ..room } } else { room_of(slide, room) }
    });
    // A survey plays the run in one task. So it waits for the opening seek, which works in slices and caches the calls of a program.
    let is_opening = run.pending_seek.as_ref().is_some_and(Seek::is_initial);
    let survey = use_memo((slide.clone(), is_opening), |_| (!is_opening).then(|| survey_of(slide, &run))?);
    let layout = use_memo((slide.clone(), is_opening, room), |_| Some((*survey).as_ref()?.layout(&room?)));
    let layout = (*layout).as_ref();

    let figure = layout.and_then(|layout| render_figure(layout, &run));
    let has_topology = room.is_some() && (figure.is_none() || layout.is_some_and(Layout::has_topology));
    let zoom = layout.map_or(*wanted_zoom, |layout| layout.zoom);
    html! {
        <div class="picture slide-picture" id={STAGE_ID} tabindex="-1" ref={root}>
            if !has_topology {
                // The stage has its own announcer.
                <Announcer scene={scene.clone()} />
            } else if large_cluster::is_needed(&scene.frame) {
                <LargeCluster scene={scene.clone()} {zoom} />
            } else {
                <Stage scene={scene.clone()} {placement} slide_zoom={Some(zoom)} />
            }
            { figure.unwrap_or_default() }
            <Toolbar />
        </div>
    }
}

/// Returns `room` with the parts that a slide asks for.
pub fn room_of(slide: &Slide, room: Room) -> Room {
    let SlidePicture { needs_topology, needed_figure, shows_more } =
        slide.picture.unwrap_or(SlidePicture::FITTING);
    let (tells_step, is_question) = (slide.tells_step, slide.precedes_vote);
    Room { needs_topology, needed_figure, shows_more, tells_step, is_question, ..room }
}

/// Surveys a slide. Plays the slide's run, unless the open run already shows the slide's only step.
fn survey_of(slide: &Slide, run: &RunState) -> Option<Survey> {
    if slide.plays_from.is_none() && run.pending_seek.is_none() {
        let mut session = run.session.borrow_mut();
        if session.recipe_here() == slide.run {
            return Some(Survey::of(&mut session, None));
        }
    }
    let mut session = protocols::entry_of(&slide.run).ok()?.open(&slide.run).ok()?;
    Some(Survey::of(&mut session, slide.plays_from))
}

/// Renders the layout's figure with its text for screen readers; `None` if the topology should take the whole room.
fn render_figure(layout: &Layout, run: &RunState) -> Option<Html> {
    let all = figures_or_charts(&run.figures, &run.frame);
    let shown = layout.shown(&run.frame, &all);
    // Beside the topology, the room stays free for a figure that appears later in the slide.
    if shown.is_none() && !layout.has_topology() {
        return None;
    }
    let drawing = layout.draw_figure(run.entry.meta, &run.frame, &all);
    let mut lines = vec![];
    if let Some(figure) = shown {
        lines.push(figure.title.clone());
        lines.extend(figure.describe());
        lines.extend(figure.is_harmful.then(|| figure.conclusion.clone()));
    }
    (drawing.picture.width > 0.0).then(|| {
        html! {
            <figure class="slide-figures">
                <div aria-hidden="true">{ paint::magnified(&drawing.picture, drawing.zoom) }</div>
                <ul class="hidden">
                    for line in lines {
                        <li>{ line }</li>
                    }
                </ul>
            </figure>
        }
    })
}
