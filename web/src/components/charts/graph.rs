//! A graph: a tree with its root at the top, a ring with arrows, or a request and its reply.

use super::{Drawing, WIDTH, horizontal_line, label, legend, polyline, rounded_rect, tint_class};
use playground_engine::view::{GraphForm, GraphView, Thing};
use playground_scene::geometry::{Point, Rect};
use playground_scene::words::estimated_width;
use std::f64::consts::{FRAC_PI_2, TAU};
use yew::prelude::*;

/// The distance between two levels of a tree. All lengths are in SVG units.
const LEVEL_HEIGHT: f64 = 34.0;
const VERTEX_HEIGHT: f64 = 20.0;
/// The width of a vertex whose label does not fit.
const UNLABELLED_WIDTH: f64 = 9.0;
const RING_HEIGHT: f64 = 190.0;
const EXCHANGE_HEIGHT: f64 = 112.0;
/// Where a request is sent and received, and where its reply is sent and received.
const EXCHANGE: [Point; 4] =
    [Point::new(24.0, 28.0), Point::new(116.0, 82.0), Point::new(164.0, 82.0), Point::new(256.0, 28.0)];

/// Draws the edges and the vertices.
pub(super) fn draw(graph: &GraphView) -> Drawing {
    let layout = match graph.form {
        GraphForm::Tree => tree_layout(graph),
        GraphForm::Ring => ring_layout(graph.things.len()),
        GraphForm::Exchange => {
            GraphLayout { centers: EXCHANGE.into(), height: EXCHANGE_HEIGHT, vertex_width_max: WIDTH }
        }
    };
    let center = |index: u16| layout.centers.get(usize::from(index)).copied();
    let edges = graph.joins.iter().filter_map(|&(from, to)| center(from).zip(center(to)));
    let shapes = html! {
        <>
            if graph.form == GraphForm::Exchange {
                { exchange_timelines(graph) }
            }
            for (from, to) in edges {
                { polyline("join", &[from, to]) }
                if graph.form != GraphForm::Tree {
                    { arrowhead(from, to) }
                }
            }
            for (thing, center) in graph.things.iter().zip(&layout.centers) {
                { vertex(thing, *center, layout.vertex_width_max) }
            }
        </>
    };
    Drawing { height: layout.height, shapes, legend: legend::tints(graph.key) }
}

/// The positions and sizes in a graph.
struct GraphLayout {
    /// The centre of each vertex.
    centers: Vec<Point>,
    /// The height of the chart.
    height: f64,
    /// The width up to which vertices do not touch.
    vertex_width_max: f64,
}

/// Renders the timelines of both sides of an exchange, and the details of its four events.
fn exchange_timelines(graph: &GraphView) -> Html {
    let positions =
        [(0.0, 12.0, "start"), (130.0, 107.0, "end"), (150.0, 107.0, "start"), (WIDTH, 12.0, "end")];
    html! {
        <>
            { horizontal_line("axis", 0.0, EXCHANGE[0].y) }
            { horizontal_line("axis", 0.0, EXCHANGE[1].y) }
            for (thing, (x, y, anchor)) in graph.things.iter().zip(positions) {
                { label("chart-label", Point::new(x, y), Some(anchor), &thing.detail) }
            }
        </>
    }
}

/// Renders an arrowhead two thirds along an edge, so that opposite edges show two heads.
fn arrowhead(from: Point, to: Point) -> Html {
    let (tip, angle) = (from.lerp(to, 0.66), to.angle_to(from));
    polyline("join-head", &[tip.towards(angle + 0.45, 8.0), tip, tip.towards(angle - 0.45, 8.0)])
}

fn vertex(thing: &Thing, center: Point, width_max: f64) -> Html {
    let label_width = estimated_width(&thing.text) + 4.0;
    let label_fits = label_width <= width_max;
    let width = if label_fits { label_width.max(VERTEX_HEIGHT) } else { UNLABELLED_WIDTH.min(width_max) };
    html! {
        <g class={classes!("thing", tint_class(thing.tint))}>
            <title>{ format!("{} {}", thing.text, thing.detail) }</title>
            { rounded_rect(classes!("body"), Rect::around(center, width, VERTEX_HEIGHT)) }
            if label_fits {
                { label("chart-inside", Point::new(center.x, center.y + 4.5), Some("middle"), &thing.text) }
            }
        </g>
    }
}

/// Puts the leaves side by side, and each parent over the middle of its children.
fn tree_layout(graph: &GraphView) -> GraphLayout {
    let count = graph.things.len();
    let mut depths = vec![0_usize; count];
    for parent in 0..count {
        for child in children(graph, parent) {
            depths[child] = depths[parent] + 1;
        }
    }
    let is_leaf = |index: &usize| graph.joins.iter().all(|(from, _)| usize::from(*from) != *index);
    let column_width = WIDTH / (0..count).filter(is_leaf).count().max(1) as f64;
    let mut centers = vec![Point::default(); count];
    let mut next_leaf_x = column_width / 2.0;
    for index in post_order(graph) {
        let x = match (children(graph, index).next(), children(graph, index).next_back()) {
            (Some(first), Some(last)) => (centers[first].x + centers[last].x) / 2.0,
            _ => {
                let x = next_leaf_x;
                next_leaf_x += column_width;
                x
            }
        };
        centers[index] = Point::new(x, LEVEL_HEIGHT * depths[index] as f64 + VERTEX_HEIGHT / 2.0 + 2.0);
    }
    let depth_max = depths.into_iter().max().unwrap_or_default();
    let height = LEVEL_HEIGHT * depth_max as f64 + VERTEX_HEIGHT + 6.0;
    GraphLayout { centers, height, vertex_width_max: column_width - 2.0 }
}

/// Returns the children of a vertex. Only edges to later vertices count, so a cycle cannot cause an endless walk.
fn children(graph: &GraphView, parent: usize) -> impl DoubleEndedIterator<Item = usize> {
    let edges = graph.joins.iter().filter(move |(from, _)| usize::from(*from) == parent);
    edges
        .map(|(_, to)| usize::from(*to))
        .filter(move |child| (parent + 1..graph.things.len()).contains(child))
}

/// Returns the vertices from left to right, with children before their parent.
fn post_order(graph: &GraphView) -> Vec<usize> {
    let is_root = |index: &usize| graph.joins.iter().all(|(_, to)| usize::from(*to) != *index);
    let mut stack: Vec<usize> = (0..graph.things.len()).filter(is_root).collect();
    // This is a pre-order from right to left, whose reverse is the post-order.
    let mut order = Vec::new();
    while let Some(index) = stack.pop() {
        order.push(index);
        stack.extend(children(graph, index));
    }
    order.reverse();
    order
}

/// Puts the vertices on a circle, clockwise from the top.
fn ring_layout(count: usize) -> GraphLayout {
    let (middle, angle) = (Point::new(WIDTH / 2.0, RING_HEIGHT / 2.0), TAU / count.max(1) as f64);
    let center = |index: usize| middle.towards(angle * index as f64 - FRAC_PI_2, RING_HEIGHT / 2.0 - 16.0);
    let vertex_width_max = if count > 1 { center(0).distance(center(1)) - 4.0 } else { WIDTH };
    GraphLayout { centers: (0..count).map(center).collect(), height: RING_HEIGHT, vertex_width_max }
}

#[cfg(test)]
mod tests {
    use super::*;
    use playground_engine::view::{Kept, Tint};

    fn tree(count: usize, joins: &[(u16, u16)]) -> GraphView {
        let thing = Thing { text: "a".into(), detail: String::new(), tint: Tint::Plain };
        GraphView {
            title: "t",
            kept: Kept::Volatile,
            form: GraphForm::Tree,
            things: vec![thing; count],
            joins: joins.into(),
            key: &[],
        }
    }

    #[test]
    fn a_parent_is_centred_over_its_children() {
        let GraphLayout { centers, height, vertex_width_max } =
            tree_layout(&tree(5, &[(0, 1), (0, 2), (1, 3), (1, 4)]));
        let xs: Vec<i32> = centers.iter().map(|center| center.x.round() as i32).collect();
        let third = WIDTH / 3.0;
        let expected = [third * 1.75, third, third * 2.5, third * 0.5, third * 1.5].map(|x| x.round() as i32);
        assert_eq!(xs, expected);
        assert_eq!(centers.iter().map(|center| center.y).collect::<Vec<_>>(), [12.0, 46.0, 46.0, 80.0, 80.0]);
        assert_eq!((height, vertex_width_max), (94.0, third - 2.0));
    }

    #[test]
    fn the_layout_terminates_for_edges_that_form_no_tree() {
        assert_eq!(tree_layout(&tree(3, &[(1, 0), (0, 1), (2, 9)])).centers.len(), 3);
    }
}
