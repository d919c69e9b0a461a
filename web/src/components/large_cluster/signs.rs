//! The signs of a crowd: how a node looks by what it does, told apart by shape and shade, and the words for that.

use crate::stage::shape::Point;
use crate::tag::div;
use playground_core::protocol::{Activity, Meta};
use playground_core::view::{Frame, NodeFrame, Rank, Status};
use yew::Html;

/// Adds a dot to a path: a line of no length, of which round caps are drawn.
pub(super) fn dot(way: &mut String, at: Point) {
    *way += "M";
    *way += &((at.x + 0.5) as i32).to_string();
    *way += " ";
    *way += &((at.y + 0.5) as i32).to_string();
    *way += "h0";
}

/// How a node looks, by position in [`LOOKS`].
pub(super) fn look(meta: &Meta, node: &NodeFrame) -> usize {
    let activity = meta.activities.iter().find(|(role, _)| *role == node.view.role);
    match (node.status, activity, node.view.rank) {
        (Status::Crashed, ..) => 3,
        (Status::Paused, ..) => 2,
        (Status::Up, Some((_, Activity::Waits)), _) => 4,
        (Status::Up, Some((_, Activity::BacksOff)), _) => RING,
        (Status::Up, Some((_, Activity::GaveUp)), _) => CROSS,
        (Status::Up, None, Rank::Plain) => 0,
        (Status::Up, None, _) => 1,
    }
}

pub(super) const LOOKS: [&str; 7] = [
    "crowd-dots",
    "crowd-dots is-leading",
    "crowd-dots is-paused",
    "crowd-dots is-crashed",
    "crowd-dots is-waiting",
    "crowd-dots is-away",
    "crowd-dots is-lost",
];
/// Looks from here on have shapes of their own: those before are dots.
pub(super) const RING: usize = 5;
const CROSS: usize = 6;
/// The stroke of a shape that is no dot.
pub(super) const THIN: &str = "2.5";

/// Adds a node to the path of its look.
pub(super) fn sign(way: &mut String, look: usize, at: Point, size: f64) {
    let (x, y) = ((at.x + 0.5) as i32, (at.y + 0.5) as i32);
    let half = ((size * 0.4) as i32).max(2);
    let mut add = |letter: &str, numbers: &[i32]| {
        *way += letter;
        for number in numbers {
            *way += &number.to_string();
            *way += " ";
        }
    };
    match look {
        RING => {
            add("M", &[x - half, y]);
            add("a", &[half, half, 0, 1, 0, 2 * half, 0]);
            add("a", &[half, half, 0, 1, 0, -2 * half, 0]);
        }
        CROSS => {
            add("M", &[x - half, y - half]);
            add("l", &[2 * half, 2 * half]);
            add("m", &[0, -2 * half]);
            add("l", &[-2 * half, 2 * half]);
        }
        _ => dot(way, at),
    }
}

/// A role, its look, and how many are in it.
pub(super) type InRole = (&'static str, usize, usize);

/// The roles there are, in the order of their names.
pub(super) fn roles(meta: &Meta, frame: &Frame) -> Vec<InRole> {
    let mut roles: Vec<InRole> = vec![];
    for node in &frame.nodes {
        let role = match node.status {
            Status::Crashed => "crashed",
            Status::Paused => "paused",
            Status::Up => node.view.role,
        };
        match roles.iter_mut().find(|(own, ..)| *own == role) {
            Some((.., count)) => *count += 1,
            None => roles.push((role, look(meta, node), 1)),
        }
    }
    roles.sort_by_key(|(role, ..)| *role);
    roles
}

/// How many there are of each role: `612 infected, 388 susceptible`.
pub(super) fn told(roles: &[InRole]) -> String {
    let told: Vec<String> = roles.iter().map(|(role, _, count)| format!("{count} {role}")).collect();
    told.join(", ")
}

/// A node of a look, for the legend.
pub(super) fn sample(look: usize) -> Html {
    let mut way = String::new();
    sign(&mut way, look, Point::new(8.0, 8.0), 14.0);
    let path =
        div("path", LOOKS[look]).set("d", way).set("stroke-width", if look < RING { "12" } else { THIN });
    div("svg", "crowd-sample").set("viewBox", "0 0 16 16").set("aria-hidden", "true").put(path).done()
}
