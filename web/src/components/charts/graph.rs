//! Things that are joined: a tree from its root downwards, or a ring with arrows.

use super::{Drawing, WIDTH, key, tinted};
use crate::stage::shape::{Point, Rect};
use crate::stage::svg::{Pen, path, svg, title, words as text};
use crate::stage::words::width;
use playground_core::view::{GraphForm, GraphView, Thing};
use yew::prelude::*;

/// From one row of a tree to the next.
const LEVEL: f64 = 34.0;
/// Height of a thing, and its width where its letters have no room.
const TALL: f64 = 20.0;
const BARE: f64 = 9.0;
const RING: f64 = 190.0;
/// Where a question leaves and arrives, and its answer.
const EXCHANGE: [(f64, f64); 4] = [(24.0, 28.0), (116.0, 82.0), (164.0, 82.0), (256.0, 28.0)];

pub(super) fn draw(graph: &GraphView) -> Drawing {
    let (places, height, room) = match graph.form {
        GraphForm::Tree => tree(graph),
        GraphForm::Ring => ring(graph.things.len()),
        GraphForm::Exchange => (EXCHANGE.map(|(x, y)| Point::new(x, y)).into(), 112.0, WIDTH),
    };
    let mut parts = if graph.form == GraphForm::Exchange { lines_of_time(graph) } else { Vec::new() };
    for (from, to) in &graph.joins {
        if let (Some(from), Some(to)) = (places.get(usize::from(*from)), places.get(usize::from(*to))) {
            parts.push(path("join", &Pen::line(&[*from, *to]).0));
            if graph.form != GraphForm::Tree {
                parts.push(arrow(*from, *to));
            }
        }
    }
    parts.extend(graph.things.iter().zip(&places).map(|(shown, at)| thing(shown, *at, room)));
    let below = key(graph.key);
    Drawing { height, parts, below }
}

/// The two lines of an exchange, and the details of its things over and under them.
fn lines_of_time(graph: &GraphView) -> Vec<Html> {
    let line =
        |(_, y): &(f64, f64)| path("axis", &Pen::line(&[Point::new(0.0, *y), Point::new(WIDTH, *y)]).0);
    let places = [(0.0, 12.0, "start"), (130.0, 107.0, "end"), (150.0, 107.0, "start"), (WIDTH, 12.0, "end")];
    let details =
        graph.things.iter().zip(places).map(|(shown, (x, y, anchor))| {
            text("chart-label", Point::new(x, y), Some(anchor), &shown.detail)
        });
    EXCHANGE[..2].iter().map(line).chain(details).collect()
}

/// Two thirds of the way along, so that two that wait for each other show two heads.
fn arrow(from: Point, to: Point) -> Html {
    let (tip, angle) = (from.mix(to, 0.66), to.angle_to(from));
    path("join-head", &Pen::line(&[tip.towards(angle + 0.45, 8.0), tip, tip.towards(angle - 0.45, 8.0)]).0)
}

fn thing(shown: &Thing, at: Point, room: f64) -> Html {
    let wide = width(&shown.text) + 4.0;
    let fits = wide <= room;
    let area =
        if fits { Rect::around(at, wide.max(TALL), TALL) } else { Rect::around(at, BARE.min(room), TALL) };
    let class = ["thing ", tinted(shown.tint)].concat();
    let body = svg!(
        "rect",
        "class" = "body",
        "x" = area.x,
        "y" = area.y,
        "width" = area.w,
        "height" = area.h,
        "rx" = 3.0
    );
    let told = fits.then(|| text("chart-inside", Point::new(at.x, at.y + 4.5), Some("middle"), &shown.text));
    let about = title(&[&shown.text, " ", &shown.detail].concat());
    svg!("g", "class" = &class; std::iter::once(about).chain([body]).chain(told).collect())
}

/// Leaves stand side by side, each parent over the middle of its children. Returns the places, the height, and how wide a
/// thing may be.
fn tree(graph: &GraphView) -> (Vec<Point>, f64, f64) {
    let count = graph.things.len();
    let children = |at: usize| {
        graph.joins.iter().filter(move |(from, _)| usize::from(*from) == at).map(|(_, to)| usize::from(*to))
    };
    let mut depth = vec![0_usize; count];
    for at in 0..count {
        for child in children(at).filter(|child| *child > at && *child < count) {
            depth[child] = depth[at] + 1;
        }
    }
    let leaves = (0..count).filter(|at| children(*at).next().is_none()).count().max(1);
    let room = WIDTH / leaves as f64;
    let mut places = vec![Point::default(); count];
    let mut next = room / 2.0;
    order(graph, &mut |at| {
        let below: Vec<f64> =
            children(at).filter(|child| *child > at && *child < count).map(|child| places[child].x).collect();
        let x = match (below.first(), below.last()) {
            (Some(first), Some(last)) => (first + last) / 2.0,
            _ => {
                next += room;
                next - room
            }
        };
        places[at] = Point::new(x, LEVEL * depth[at] as f64 + TALL / 2.0 + 2.0);
    });
    let deepest = depth.iter().max().copied().unwrap_or_default();
    (places, LEVEL * deepest as f64 + TALL + 6.0, room - 2.0)
}

/// Goes through a tree with the children of each thing before it, from left to right.
fn order(graph: &GraphView, visit: &mut impl FnMut(usize)) {
    let count = graph.things.len();
    let is_child = |at: usize| graph.joins.iter().any(|(_, to)| usize::from(*to) == at);
    let mut open: Vec<(usize, bool)> =
        (0..count).rev().filter(|at| !is_child(*at)).map(|at| (at, false)).collect();
    while let Some((at, is_seen)) = open.pop() {
        if is_seen {
            visit(at);
            continue;
        }
        open.push((at, true));
        let below = graph.joins.iter().rev().filter(|(from, _)| usize::from(*from) == at);
        open.extend(below.map(|(_, to)| (usize::from(*to), false)).filter(|(to, _)| *to > at && *to < count));
    }
}

fn ring(count: usize) -> (Vec<Point>, f64, f64) {
    let (center, turn) = (Point::new(WIDTH / 2.0, RING / 2.0), std::f64::consts::TAU / count.max(1) as f64);
    let at = |nth: usize| center.towards(turn * nth as f64 - std::f64::consts::FRAC_PI_2, RING / 2.0 - 16.0);
    let room = if count > 1 { at(0).distance(at(1)) - 4.0 } else { WIDTH };
    ((0..count).map(at).collect(), RING, room)
}

#[cfg(test)]
mod tests {
    use super::*;
    use playground_core::view::{Kept, Tint};

    fn graph(form: GraphForm, count: usize, joins: &[(u16, u16)]) -> GraphView {
        let thing = Thing { text: "a".into(), detail: String::new(), tint: Tint::Plain };
        GraphView {
            title: "t",
            kept: Kept::Volatile,
            form,
            things: vec![thing; count],
            joins: joins.into(),
            key: &[],
        }
    }

    #[test]
    fn a_parent_stands_over_its_children() {
        let (places, height, room) = tree(&graph(GraphForm::Tree, 5, &[(0, 1), (0, 2), (1, 3), (1, 4)]));
        let xs: Vec<i32> = places.iter().map(|at| at.x.round() as i32).collect();
        let third = WIDTH / 3.0;
        let expected = [third * 1.75, third, third * 2.5, third * 0.5, third * 1.5].map(|x| x.round() as i32);
        assert_eq!(xs, expected);
        assert!(places[0].y < places[1].y && places[1].y < places[3].y && places[1].y == places[2].y);
        assert!(places[3].y + TALL / 2.0 < height && room < third);
    }

    #[test]
    fn joins_that_make_no_tree_end() {
        let (places, ..) = tree(&graph(GraphForm::Tree, 3, &[(1, 0), (0, 1), (2, 9)]));
        assert_eq!(places.len(), 3);
    }
}
