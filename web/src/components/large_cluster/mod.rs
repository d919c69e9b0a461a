//! A crowd: more nodes than anybody can read one by one. Each is a dot, and neighbours of a kind are one path, so that a thousand
//! nodes and their messages move at the speed of a few. Who can't talk to each other stands apart.

mod places;
mod signs;

use crate::scene::{Intent, PaintGuard, Scene, Selection};
use crate::stage::kind_class;
use crate::stage::shape::Point;
use crate::stage::svg::tenths;
use crate::tag::{asks, button, div, number_field, said};
use places::Places;
use playground_core::action::{Command, CutFate, Ways};
use playground_core::id::NodeId;
use playground_core::protocol::Meta;
use playground_core::view::{CutLink, FlightFate, Frame, MemberKind, NodeFrame};
use signs::{InRole, LOOKS, RING, THIN, dot, look, roles, sample, sign, told};
use std::sync::Arc;
use web_sys::Element;
use yew::prelude::*;

/// Width and height of the drawing in its own units.
const SIZE: (f64, f64) = (1_000.0, 600.0);
/// The edge of a patch whose dots are drawn together.
const PATCH: f64 = 80.0;

/// A message, as far as it moves.
struct Flying {
    kind: usize,
    from: Point,
    to: Point,
    sent_us: f64,
    lands_us: f64,
    /// The part of its way that it gets.
    part: f64,
}

impl Flying {
    fn of(frame: &Frame, places: &Places) -> Vec<Self> {
        let flying = frame.flights.iter().map(|flight| {
            let (lands, part) = match flight.fate {
                FlightFate::Dies { at, .. } => (at, 0.5),
                FlightFate::HeldAtCut => (flight.arrives_at, 0.5),
                FlightFate::HeldAtDisk => (flight.arrives_at, 0.0),
                _ => (flight.arrives_at, 1.0),
            };
            Self {
                kind: flight.kind.into(),
                from: places.of_node(flight.from),
                to: places.of_node(flight.to),
                sent_us: flight.sent_at.us() as f64,
                lands_us: lands.us() as f64,
                part,
            }
        });
        flying.collect()
    }

    fn at(&self, now_us: f64) -> Point {
        let way_us = (self.lands_us - self.sent_us).max(1.0);
        self.from.mix(self.to, ((now_us - self.sent_us) / way_us).clamp(0.0, 1.0) * self.part)
    }
}

/// Draws a scene as a crowd.
pub fn draw(scene: Scene) -> Html {
    html! { <Crowd {scene} /> }
}

/// Properties of the [`Crowd`] component.
#[derive(Properties, PartialEq)]
pub struct Seen {
    scene: Scene,
}

/// The drawing.
#[derive(Default)]
pub struct Crowd {
    root: NodeRef,
    places: Arc<Places>,
    /// The input of the layout: the number of nodes, and the cuts.
    made_of: Option<(usize, Arc<[CutLink]>)>,
    guard: Option<PaintGuard>,
}

impl Component for Crowd {
    type Message = ();
    type Properties = Seen;

    fn create(ctx: &Context<Self>) -> Self {
        let mut crowd = Self::default();
        crowd.place(&ctx.props().scene.frame);
        crowd
    }

    fn changed(&mut self, ctx: &Context<Self>, _: &Seen) -> bool {
        self.place(&ctx.props().scene.frame);
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let scene = &ctx.props().scene;
        let (frame, places) = (&scene.frame, &self.places);
        let dots = dots(scene, places);
        let flights = (0..scene.meta.messages.len() as u8)
            .map(|kind| html! { <path class={classes!("crowd-flights", kind_class(scene, kind))} /> });
        let hubs = frame.nodes.iter().filter(|node| places.hubs > 0 && node.kind == MemberKind::Server);
        let hubs = hubs.map(|node| hub(scene.meta, node, places.of_node(node.id), places.pitch));
        let chosen = selected(scene).map(|id| mark(frame, id, places));
        let roles = roles(scene.meta, frame);
        let told = told(&roles);
        html! {
            <div class="stage crowd">
                <div class="stage-figure"><svg class="stage-svg" ref={self.root.clone()} viewBox="0 0 1000 600"
                    role="img" aria-label={[scene.meta.title, ": ", &told].concat()} onclick={self.select(scene)}>
                    <g>{for dots}</g> {for flights} {for hubs} {for chosen}
                </svg></div>
                {legend(scene, &roles, places.hubs > 0)}
            </div>
        }
    }

    fn rendered(&mut self, ctx: &Context<Self>, _: bool) {
        let scene = &ctx.props().scene;
        let Some(root) = self.root.cast::<Element>() else { return };
        let found = root.query_selector_all(".crowd-flights").ok();
        let paths: Vec<Element> = found
            .iter()
            .flat_map(|list| (0..list.length()).filter_map(|at| list.item(at)))
            .filter_map(|path| wasm_bindgen::JsCast::dyn_into(path).ok())
            .collect();
        let flying = Flying::of(&scene.frame, &self.places);
        let paint = move |now_us: f64| {
            let mut ways = vec![String::new(); paths.len()];
            for message in &flying {
                if let Some(way) = ways.get_mut(message.kind) {
                    dot(way, message.at(now_us));
                }
            }
            for (path, way) in paths.iter().zip(ways) {
                let _ = path.set_attribute("d", &way);
            }
        };
        paint(scene.painter.now_us());
        self.guard = Some(scene.painter.register(paint));
    }
}

impl Crowd {
    fn place(&mut self, frame: &Frame) {
        let made_of = Some((frame.nodes.len(), frame.cuts.clone()));
        if self.made_of != made_of {
            self.places = Arc::new(Places::of(frame));
            self.made_of = made_of;
        }
    }

    /// A press selects the nearest node, or nothing.
    fn select(&self, scene: &Scene) -> Callback<MouseEvent> {
        let (root, places) = (self.root.clone(), self.places.clone());
        scene.intent.reform(move |event: MouseEvent| {
            let near = root.cast::<Element>().and_then(|root| {
                let area = root.get_bounding_client_rect();
                // The drawing is as large as fits, in the middle.
                let zoom = (area.width() / SIZE.0).min(area.height() / SIZE.1).max(0.01);
                let x = f64::from(event.client_x()) - area.left() - area.width() / 2.0;
                let y = f64::from(event.client_y()) - area.top() - area.height() / 2.0;
                places.near(Point::new(x / zoom + SIZE.0 / 2.0, y / zoom + SIZE.1 / 2.0))
            });
            Intent::Select(near.map_or(Selection::Nothing, Selection::Node))
        })
    }
}

/// The nodes: a path for each look in each patch of the drawing. A browser paints a path anew in every tile of the screen that it
/// touches, so one path of a thousand dots would cost several frames.
fn dots(scene: &Scene, places: &Places) -> Vec<Html> {
    let size = (places.pitch * 1.35).max(3.0);
    let [columns, rows] = [SIZE.0, SIZE.1].map(|length| (length / PATCH) as usize + 1);
    let mut ways = vec![String::new(); columns * rows * LOOKS.len()];
    for (node, at) in scene.frame.nodes.iter().zip(&places.spots) {
        if places.hubs == 0 || node.kind == MemberKind::Client {
            let look = look(scene.meta, node);
            let patch = (at.y / PATCH) as usize * columns + (at.x / PATCH) as usize;
            sign(&mut ways[patch * LOOKS.len() + look], look, *at, size);
        }
    }
    let size = AttrValue::from(tenths(size));
    let path = |(key, way): (usize, String)| {
        let look = key % LOOKS.len();
        let stroke = if look < RING { size.clone() } else { THIN.into() };
        html! { <path {key} class={LOOKS[look]} d={way} stroke-width={stroke} /> }
    };
    ways.into_iter().enumerate().filter(|(_, way)| !way.is_empty()).map(path).collect()
}

fn selected(scene: &Scene) -> Option<NodeId> {
    match scene.selection {
        Selection::Node(id) => Some(id),
        _ => None,
    }
}

/// A server in the middle of its clients.
fn hub(meta: &Meta, node: &NodeFrame, at: Point, pitch: f64) -> Html {
    let (x, y) = (tenths(at.x), tenths(at.y));
    let class = LOOKS[look(meta, node)].replace("dots", "hub");
    let value = node.headline();
    html! {
        <g {class} font-size={tenths(pitch * 1.7)}>
            <circle cx={x.clone()} cy={y.clone()} r={tenths(pitch * 3.4)} />
            <text x={x.clone()} y={tenths(at.y - 2.0)}>{node.name.clone()}</text>
            <text class="small" {x} y={tenths(at.y + pitch * 1.8)}>{value}</text>
        </g>
    }
}

/// The ring and the name of the selected node.
fn mark(frame: &Frame, id: NodeId, places: &Places) -> Html {
    let at = places.of_node(id);
    let name = frame.nodes.get(id.index()).map_or_else(String::new, |node| node.name.clone());
    let (x, y) = (tenths(at.x), tenths(at.y));
    html! {
        <g class="crowd-selected">
            <circle cx={x.clone()} cy={y} r={tenths(places.pitch + 5.0)} />
            <text {x} y={tenths(at.y - places.pitch - 10.0)}>{name}</text>
        </g>
    }
}

/// The legend below the drawing: counts, a way to a node by its number, and the cut that parts all in two. Servers that stand large
/// in the middle are no dots, and have none here.
fn legend(scene: &Scene, roles: &[InRole], has_hubs: bool) -> Html {
    let frame = &scene.frame;
    let is_hub = |role: &str| {
        let mut servers = frame.nodes.iter().filter(|node| node.kind == MemberKind::Server);
        has_hubs && servers.any(|node| node.view.role == role)
    };
    let number = selected(scene).map_or(1, |id| id.index() as u64 + 1);
    let find = scene.intent.reform(|at: u64| Intent::Select(Selection::Node(NodeId::at(at as usize - 1))));
    let field = number_field("crowd-node".into(), number, (1, frame.nodes.len() as u64), find);
    let cut = if frame.cuts.is_empty() {
        let (from, to) =
            (0..frame.nodes.len()).map(NodeId::at).partition(|id| id.index() < frame.nodes.len() / 2);
        let halves = Command::Cut { from, to, ways: Ways::Both, fate: CutFate::Lose };
        button("press", asks(&scene.intent, Intent::Command(halves))).text("Cut in halves")
    } else {
        button("press", asks(&scene.intent, Intent::Command(Command::HealAll))).text("Heal the cut")
    };
    let flying = match frame.flights.len() {
        1 => "1 message".to_owned(),
        count => format!("{count} messages"),
    };
    let mut told = div("p", "crowd-told");
    for (nth, (role, look, count)) in roles.iter().enumerate() {
        let end = if nth + 1 < roles.len() { ", " } else { "; " };
        told = told
            .put_if((!is_hub(role)).then(|| sample(*look)))
            .text([&count.to_string(), " ", *role, end].concat());
    }
    div("div", "crowd-legend")
        .put(told.text([&flying, " in flight"].concat()))
        .put(div("label", "asked").text("Node").put(field))
        .put(said())
        .put(cut)
        .done()
}

#[cfg(test)]
mod tests {
    use super::places::{AIR, sides};
    use super::*;
    use playground_core::recipe::Recipe;
    use playground_core::registry;
    use playground_core::view::Lens;

    fn frame(slug: &str, nodes: u64, cut_at: Option<usize>) -> Frame {
        let recipe = Recipe { params: vec![("n".into(), nodes)], ..Recipe::new(slug) };
        let mut session = registry::open(&recipe).unwrap();
        if let Some(cut_at) = cut_at {
            let count = session.frame(&Lens::default()).nodes.len();
            let (from, to) = (0..count).map(NodeId::at).partition(|id| id.index() < cut_at);
            session.command(Command::Cut { from, to, ways: Ways::Both, fate: CutFate::Lose }).unwrap();
        }
        session.frame(&Lens::default())
    }

    #[test]
    fn a_thousand_stand_apart_from_each_other_and_inside() {
        for (slug, nodes, cut_at) in
            [("gossip", 1_000, None), ("gossip", 1_000, Some(500)), ("retry", 200, None)]
        {
            let places = Places::of(&frame(slug, nodes, cut_at));
            for (at, spot) in places.spots.iter().enumerate() {
                assert!(
                    (0.0..SIZE.0).contains(&spot.x) && (0.0..SIZE.1).contains(&spot.y),
                    "{slug}: {spot:?}"
                );
                let near = places.spots[..at].iter().map(|other| other.distance(*spot));
                assert!(near.fold(f64::MAX, f64::min) > places.pitch, "{slug}: {at} is hidden");
                assert_eq!(places.near(*spot), Some(NodeId::at(at)));
            }
        }
    }

    #[test]
    fn who_is_cut_off_stands_apart() {
        let frame = frame("gossip", 1_000, Some(300));
        let places = Places::of(&frame);
        let right =
            |range: std::ops::Range<usize>| places.spots[range].iter().map(|spot| spot.x).fold(0.0, f64::max);
        let left = places.spots[300..].iter().map(|spot| spot.x).fold(f64::MAX, f64::min);
        assert!(left > right(0..300) + AIR / 2.0);
        assert_eq!(sides(4, &[]), [0; 4]);
        let one = CutLink { from: NodeId(0), to: NodeId(1), holds: false };
        assert_eq!(sides(3, &[one]), [0, 1, 2], "a single link of three parts two from each other");
    }

    #[test]
    fn counts_say_who_there_is() {
        let meta = registry::find("gossip").unwrap().meta;
        assert_eq!(told(&roles(meta, &frame("gossip", 1_000, None))), "1 infected, 999 susceptible");
    }
}
