//! The stage: the figure of the run, where machines stand and messages fly.
//!
//! Mount it once, in a box that gives it its size (it fills its parent):
//! `<Stage scene={scene.clone()} layout={Layout::Ring} />`. Import `static/stage.css`.
//!
//! One component, and plain functions that draw. Each step is rendered once; what moves between steps is moved by
//! [`crate::scene::Painter`], by attributes of elements that stay ([`moving`]). Nothing here has a selection of its own:
//! what the hands do goes out as requests (`Intent`).

pub mod arrange;
pub mod bundle;
#[cfg(test)]
mod clear_tests;
pub mod draft;
pub mod ends;
pub mod fence;
#[cfg(test)]
mod fence_tests;
pub mod flight;
pub mod flights;
pub mod geometry;
pub mod gesture;
pub mod guide;
pub mod hands;
pub mod heal;
pub mod legend;
pub mod link_stops;
pub mod links;
pub mod lit;
pub mod measure;
pub mod moving;
pub mod node;
pub mod place;
pub mod post;
pub mod ring;
pub mod room;
#[cfg(test)]
mod room_tests;
pub mod rows;
pub mod settle;
pub mod shape;
pub mod sides;
pub mod svg;
pub mod timer;
pub mod torn_log;
pub mod verb_row;
pub mod verbs;
pub mod ways;
pub mod words;

pub use flights::kind_class;
pub use moving::shown_time;
pub use words::{counted, name};

use crate::dom;
use crate::scene::{PaintGuard, Scene, Selection};
use crate::why;
use bundle::Bundle;
use ends::{Ends, draw_endings};
use fence::Fences;
use flight::{Gaze, Route, routes, unfolded};
use flights::draw_flights;
use geometry::{Geometry, Roster};
use gloo_events::EventListener;
use guide::draw_guide;
use hands::{Hands, Pictured};
use heal::{draw_fence_stops, draw_fences, draw_grounds};
use legend::{Kinds, draw_legend};
use link_stops::draw_link_stops;
use links::links;
use lit::Lit;
use measure::{SizeWatch, text_scale};
use moving::Moving;
use node::draw_node;
use playground_core::id::NodeId;
use playground_core::view::{CutLink, Frame};
use std::cell::RefCell;
use std::rc::Rc;
use std::sync::Arc;
use svg::{group, path, rect, svg};
use verb_row::Row;
use verbs::draw_verbs;
use web_sys::Element;
use yew::prelude::*;

/// How the nodes are placed.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum Layout {
    /// Around a ring.
    #[default]
    Ring,
    /// Side by side.
    Line,
}

/// The props of the stage.
#[derive(Properties, PartialEq)]
pub struct StageProps {
    /// The picture, the selection and the clock.
    pub scene: Scene,
    /// How the nodes are placed.
    pub layout: Layout,
}

/// A stage narrower or lower than this is a phone's.
const COMPACT_BELOW: (f64, f64) = (560.0, 420.0);

/// The id of the element that takes the legend, on a page with a margin. Without it the legend stands under the drawing.
pub const LEGEND_PLACE: &str = "legend";

/// For so little more height nothing moves.
const MORE: f64 = 1.1;

/// Whether space is scarce on a stage of a size.
fn is_compact(w: f64, h: f64) -> bool {
    w < COMPACT_BELOW.0 || h < COMPACT_BELOW.1
}

/// The updates that the stage gets.
pub enum Told {
    /// It has another size.
    Size((f64, f64)),
    /// The hands changed what is to be seen.
    Hands,
}

/// The inputs of a figure's geometry: its members, their layout, the stage's size, and the cut links.
type Plan = (Roster, Layout, (f64, f64), Arc<[CutLink]>);

/// The figure of the run.
#[derive(Default)]
pub struct Stage {
    root: NodeRef,
    hands: Rc<RefCell<Hands>>,
    size: Option<(f64, f64)>,
    geometry: Option<Rc<Geometry>>,
    /// The inputs that the geometry was made from.
    plan: Option<Plan>,
    /// The room it was made for, and the page's size then.
    room: Option<((f64, f64), (i32, i32))>,
    drawn: Option<Drawn>,
    ends: Ends,
    kinds: Kinds,
    heard: why::Heard,
    /// Of which thing the row of verbs was last measured, and how large it is.
    row_size: Option<(Selection, (f64, f64))>,
    /// The node that gets the focus of a message which ended.
    heir: Option<NodeId>,
    watch: Option<SizeWatch>,
    ears: Vec<EventListener>,
    guard: Option<PaintGuard>,
}

/// The values computed once for each picture.
struct Drawn {
    frame: Rc<Frame>,
    geometry: Rc<Geometry>,
    fences: Rc<Fences>,
    routes: Rc<Vec<Route>>,
    bundles: Vec<Bundle>,
    unfolded: Vec<bool>,
}

impl Component for Stage {
    type Message = Told;
    type Properties = StageProps;

    fn create(ctx: &Context<Self>) -> Self {
        let mut stage = Self::default();
        stage.prepare(ctx.props());
        stage
    }

    fn update(&mut self, ctx: &Context<Self>, told: Told) -> bool {
        if let Told::Size(size) = told {
            self.size = Some(size);
        }
        self.prepare(ctx.props());
        true
    }

    fn changed(&mut self, ctx: &Context<Self>, _: &StageProps) -> bool {
        self.prepare(ctx.props());
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let scene = &ctx.props().scene;
        let place = dom::by_id(LEGEND_PLACE);
        let (geometry, folded, signs) = (self.geometry.as_deref(), self.folded(), self.has_signs());
        let legend = draw_legend(scene, geometry, &self.kinds, folded, signs, place.is_some());
        let legend = match place {
            Some(place) => create_portal(legend, place),
            None => legend,
        };
        html! {
            <div class="stage">
                <div class="stage-figure" ref={self.root.clone()}>
                    { self.figure(scene) }
                </div>
                { legend }
                { draw_verbs(scene) }
                { self.heard.draw() }
            </div>
        }
    }

    fn rendered(&mut self, ctx: &Context<Self>, first: bool) {
        let Some(root) = self.root.cast::<Element>() else { return };
        if first {
            self.watch = Some(SizeWatch::new(&root, ctx.link().callback(Told::Size)));
            self.ears = hands::listen(&root, &self.hands, &ctx.link().callback(|()| Told::Hands));
        }
        let (Some(drawn), scene) = (&self.drawn, &ctx.props().scene) else { return };
        ends::set_off(&root, &self.ends.endings);
        let row = Row::find(&root, scene, &drawn.geometry, &drawn.routes, &mut self.row_size);
        let flying = (&drawn.routes[..], &drawn.bundles[..]);
        let moving = Moving::collect(&root, scene, &drawn.geometry, flying, &drawn.unfolded, row);
        moving.paint(shown_time(scene));
        self.guard = Some(scene.painter.register(move |now_us| moving.paint(now_us)));
        let heir = self.hands.borrow_mut().heir.take();
        if let Some(heir) = heir.filter(|_| dom::is_focus_lost()) {
            hands::focus(&root, heir);
        }
        if let Some(heir) = self.heir.take() {
            hands::focus(&root, Lit::Node(heir));
        }
    }
}

impl Stage {
    /// Works out all that a picture needs and its elements don't.
    fn prepare(&mut self, props: &StageProps) {
        let scene = &props.scene;
        self.kinds.note(&scene.frame);
        self.heard.note(scene);
        self.measure(props);
        let Some(geometry) = self.geometry.clone() else { return };
        let unfolded = {
            let hands = self.hands.borrow();
            let gazes = [hands.pointed, hands.focused, selected(scene)];
            unfolded(&scene.frame.flights, scene.playing, &gazes)
        };
        let is_drawn = |drawn: &Drawn| {
            Rc::ptr_eq(&drawn.frame, &scene.frame)
                && Rc::ptr_eq(&drawn.geometry, &geometry)
                && drawn.unfolded == unfolded
        };
        if !self.drawn.as_ref().is_some_and(is_drawn) {
            self.inherit(&scene.frame);
            let fences = self.fences(&scene.frame, &geometry);
            let (routes, bundles) = routes(&scene.frame, &geometry, &fences, &unfolded);
            let routes = Rc::new(routes);
            self.ends.note(&scene.frame, scene.playing, &geometry, &routes);
            self.drawn =
                Some(Drawn { frame: scene.frame.clone(), geometry, fences, routes, bundles, unfolded });
        }
        let Some(drawn) = &self.drawn else { return };
        let (geometry, routes) = (drawn.geometry.clone(), drawn.routes.clone());
        self.hands.borrow_mut().held = Some(Pictured { scene: scene.clone(), geometry, routes });
    }

    /// The fences of a frame: those of the picture before, as long as nothing is cut or healed.
    fn fences(&self, frame: &Frame, geometry: &Rc<Geometry>) -> Rc<Fences> {
        let drawn = self.drawn.as_ref();
        let same =
            drawn.filter(|drawn| drawn.frame.cuts == frame.cuts && Rc::ptr_eq(&drawn.geometry, geometry));
        same.map_or_else(|| Rc::new(Fences::of(frame, geometry)), |drawn| drawn.fences.clone())
    }

    /// Places the nodes, if who there is or how much room has changed. They stay where they are when something opens beside the stage
    /// or under it, as long as all are still to be seen.
    fn measure(&mut self, props: &StageProps) {
        let (Some(size), Some(root)) = (self.size, self.root.cast::<Element>()) else { return };
        let frame = &props.scene.frame;
        let plan = (Roster::of(frame), props.layout, size, frame.cuts.clone());
        if self.plan.as_ref() == Some(&plan) {
            return;
        }
        let zoom = text_scale(&root);
        let (w, h) = (size.0 / zoom, size.1 / zoom);
        let page = dom::document().document_element().map(|page| (page.client_width(), page.client_height()));
        let page = page.unwrap_or_default();
        let placed =
            |w, h| Geometry::new(&plan.0, plan.1, w, h, is_compact(w, h)).zoomed(zoom).settled(frame);
        let is_same = self.plan.as_ref().is_some_and(|old| (&old.0, old.1) == (&plan.0, plan.1));
        let room = self.room.filter(|(room, of)| is_same && *of == page && w <= room.0 && h <= room.1 * MORE);
        let still = room.and_then(|((w, h), _)| placed(w, h).seen_through(size.0 / zoom, size.1 / zoom));
        let geometry = still.unwrap_or_else(|| {
            self.room = Some(((w, h), page));
            placed(w, h)
        });
        self.geometry = Some(Rc::new(geometry.with_ends_apart()));
        self.plan = Some(plan);
    }

    /// How many messages are dots or in bundles, and how many are in how many bundles.
    fn folded(&self) -> [usize; 3] {
        let Some(drawn) = &self.drawn else { return [0; 3] };
        let dots = drawn.unfolded.iter().filter(|shown| !**shown).count();
        [dots, drawn.bundles.iter().map(|bundle| bundle.count).sum(), drawn.bundles.len()]
    }

    /// Whether a client stands in a gate of the fence, and whether single links are cut.
    fn has_signs(&self) -> [bool; 2] {
        self.drawn.as_ref().map_or([false; 2], |Drawn { fences, .. }| {
            [fences.enclaves.iter().any(|enclave| enclave.side.is_none()), !fences.ticks.is_empty()]
        })
    }

    /// Notes who gets the focus if the message that has it is gone from a new picture.
    fn inherit(&mut self, frame: &Frame) {
        let focused = self.hands.borrow().focused.message;
        let flight = |frame: &Frame| {
            let mut flights = frame.flights.iter();
            flights.find(|flight| Some(flight.id) == focused).map(|flight| flight.to)
        };
        if let Some(drawn) = self.drawn.as_ref().filter(|_| focused.is_some() && flight(frame).is_none()) {
            self.heir = flight(&drawn.frame);
        }
    }

    /// The drawing, once the size is known.
    fn figure(&self, scene: &Scene) -> Html {
        let Some(drawn) = &self.drawn else {
            return Html::default();
        };
        let geometry = &drawn.geometry;
        let hands = self.hands.borrow();
        // Whoever was pointed at last may not be there any more, in another run.
        let tab_stop = selected(scene).node.unwrap_or(hands.rover);
        let tab_stop = if tab_stop.index() < geometry.spots.len() { tab_stop } else { NodeId(0) };
        let nodes = scene.frame.nodes.iter();
        let nodes = nodes.map(|node| draw_node(scene, node, geometry, tab_stop == node.id)).collect();
        let area = shape::Rect { w: geometry.w, h: geometry.h, ..Default::default() };
        let mut parts = vec![hatch(), rect("ground", area, 0.0)];
        draw_grounds(&drawn.fences, &mut parts);
        parts.extend([
            links(scene, geometry),
            draw_guide(scene, geometry),
            draw_fences(&drawn.fences, &scene.frame),
            // Under the nodes: many dots would hide names. They are filled in by script.
            svg!("g", "class" = "dots", "aria-hidden" = "true"),
            group("nodes", nodes),
            draw_link_stops(scene, geometry, tab_stop),
            draw_endings(scene, geometry, &self.ends.endings),
            draw_fence_stops(&drawn.fences, &scene.frame),
            draw_flights(scene, &drawn.routes, &drawn.unfolded),
            gesture::preview(hands.stroke.as_ref(), &scene.frame, geometry),
        ]);
        let view = ["0 0 ", &svg::tenths(geometry.w), " ", &svg::tenths(geometry.h)].concat();
        let class = match (geometry.compact, hands.stroke.is_some()) {
            (false, false) => "stage-svg",
            (true, false) => "stage-svg is-compact",
            (false, true) => "stage-svg is-drawing",
            (true, true) => "stage-svg is-compact is-drawing",
        };
        let (label, zoom) = (label(scene), geometry.zoom);
        svg!("svg", "class" = class, "viewBox" = &view, "width" = geometry.w * zoom,
            "height" = geometry.h * zoom, "role" = "group", "aria-label" = &label; parts)
    }
}

/// The selected node or message, as a gaze.
fn selected(scene: &Scene) -> Gaze {
    match scene.selection {
        Selection::Node(id) => Gaze { node: Some(id), message: None },
        Selection::Message(id) => Gaze { node: None, message: Some(id) },
        _ => Gaze::default(),
    }
}

/// The pattern of what has crashed.
fn hatch() -> Html {
    let parts = vec![
        rect("hatch-ground", shape::Rect { w: 7.0, h: 7.0, ..Default::default() }, 0.0),
        path("hatch-line", "M0 0V7"),
    ];
    let pattern = svg!("pattern", "id" = "hatch", "width" = "7", "height" = "7",
        "patternUnits" = "userSpaceOnUse", "patternTransform" = "rotate(45)"; parts);
    svg!("defs"; vec![pattern])
}

/// The label of the whole figure for screen readers.
fn label(scene: &Scene) -> String {
    let frame = &scene.frame;
    let messages = match frame.flights.len() {
        0 => "no message".into(),
        count => counted(count, "message"),
    };
    format!("{}: {}, {messages} in flight", scene.meta.title, counted(frame.nodes.len(), "node"))
}
