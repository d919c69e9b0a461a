//! The picture of an exercise. In a diagram, the pointer selects events and draws new ones.

use crate::ui::hooks::use_element_size;
use crate::ui::{dom, paint};
use playground_exercise::diagram::Spot;
use playground_exercise::{Evidence, Exercise};
use playground_scene::arrows::Arrow;
use playground_scene::exercise::{self, DiagramLayout};
use playground_scene::geometry::Point;
use playground_scene::{Color, Picture, Shape};
use std::rc::Rc;
use web_sys::Element;
use yew::prelude::*;

/// The minimum zoom. A picture that is still too wide scrolls.
const ZOOM_MIN: f64 = 0.8;
/// The width for which a picture is laid out if it has more room. It is then magnified.
const LAYOUT_WIDTH_MAX: f64 = 720.0;
const ZOOM_MAX: f64 = 1.25;
/// The distance that the pointer may move during a click, in pixels of the picture.
const CLICK_DISTANCE_MAX: f64 = 8.0;

#[derive(Properties, PartialEq)]
pub(crate) struct ExercisePictureProps {
    pub exercise: Rc<Exercise>,
    pub evidence: Evidence,
    /// The picture in words, for screen readers.
    pub description: AttrValue,
    /// Called with an event that is clicked.
    #[prop_or_default]
    pub on_event: Callback<usize>,
    /// Called with the place of a new event, or with the ends of a new message. Without it, nothing can be drawn.
    #[prop_or_default]
    pub on_draw: Option<Callback<(Spot, Option<Spot>)>>,
}

/// The picture of an exercise, scaled to the width of its container.
#[component]
pub(crate) fn ExercisePicture(props: &ExercisePictureProps) -> Html {
    let (frame, canvas) = (use_node_ref(), use_node_ref());
    // Where the pointer was pressed and where it is now, in the picture's coordinates.
    let drag = use_state_eq(|| None::<(Point, Point)>);
    let pressed_at = use_mut_ref(|| None::<Point>);
    let room = use_element_size(&frame).map(|(width, _)| width);
    let width = room.map(|room| room.min(LAYOUT_WIDTH_MAX.max(room / ZOOM_MAX)));
    let drawn =
        use_memo((props.exercise.clone(), props.evidence.clone(), width), |(own, evidence, width)| {
            width.map(|width| Rc::new(exercise::draw(own, evidence, width)))
        });
    let (Some(room), Some(width), Some(mut picture)) = (room, width, (*drawn).clone()) else {
        return html! { <div ref={frame} class="exercise-picture" /> };
    };
    let zoom = (room / picture.width.max(width)).max(ZOOM_MIN);
    let can_draw = props.on_draw.is_some() && matches!(*props.exercise, Exercise::Diagram(_));
    if let Some((from, to)) = drag.filter(|(from, to)| can_draw && from.distance(*to) > CLICK_DISTANCE_MAX) {
        let arrow = Arrow::straight(from, to);
        Rc::make_mut(&mut picture)
            .shapes
            .push(Shape::path(arrow.shaft() + &arrow.head(9.0)).stroke(Color::Accent, 2.0));
    }
    let point = {
        let canvas = canvas.clone();
        move |event: &PointerEvent| {
            let at = dom::pointer_position(&canvas.cast::<Element>()?, event);
            Some(Point::new(at.x / zoom, at.y / zoom))
        }
    };
    let onpointerdown = {
        let (pressed_at, point) = (pressed_at.clone(), point.clone());
        move |event: PointerEvent| _ = pressed_at.replace(point(&event).filter(|_| event.button() == 0))
    };
    let onpointermove = {
        let (pressed_at, point, drag) = (pressed_at.clone(), point.clone(), drag.setter());
        move |event: PointerEvent| drag.set(pressed_at.borrow().zip(point(&event)))
    };
    let on_cancel = {
        let (pressed_at, drag) = (pressed_at.clone(), drag.setter());
        Callback::from(move |_| {
            pressed_at.take();
            drag.set(None);
        })
    };
    let onpointerup = {
        let (own, evidence) = (props.exercise.clone(), props.evidence.clone());
        let (on_event, on_draw) = (props.on_event.clone(), props.on_draw.clone().unwrap_or_default());
        move |event: PointerEvent| {
            drag.set(None);
            let (Exercise::Diagram(diagram), Some(from), Some(to)) =
                (&*own, pressed_at.take(), point(&event))
            else {
                return;
            };
            let layout = DiagramLayout::new(diagram, &evidence, width);
            match (layout.spot_at(from), layout.spot_at(to), from.distance(to) <= CLICK_DISTANCE_MAX) {
                (Some(Spot::Event(event)), _, true) => on_event.emit(event),
                (Some(gap), _, true) => on_draw.emit((gap, None)),
                (Some(from), Some(to), false) => on_draw.emit((from, Some(to))),
                _ => {}
            }
        }
    };
    let is_scrolling = picture.width * zoom > room + 1.0;
    html! {
        <div ref={frame} class="exercise-picture" role="img" aria-label={&props.description} tabindex={is_scrolling.then_some("0")}>
            <div ref={canvas} class={classes!(can_draw.then_some("can-draw"), is_scrolling.then_some("is-scrolling"))}
                {onpointerdown} {onpointermove} {onpointerup} onpointercancel={&on_cancel} onpointerleave={on_cancel}>
                <Painted {picture} {zoom} />
            </div>
        </div>
    }
}

#[derive(Properties, PartialEq)]
struct PaintedProps {
    picture: Rc<Picture>,
    zoom: f64,
}

/// The elements of a picture, which may be thousands. As a component, they are left alone while only the callbacks around them change.
#[component]
fn Painted(PaintedProps { picture, zoom }: &PaintedProps) -> Html {
    paint::magnified(picture, *zoom)
}
