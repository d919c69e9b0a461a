//! A small picture of a run's last step, with the nodes' roles in words.

use crate::protocols;
use crate::ui::dom;
use gloo_timers::callback::Interval;
use playground_engine::recipe::Recipe;
use playground_engine::session::Session;
use playground_engine::view::{Frame, Lens, MemberKind, NodeFrame, Rank, Status};
use playground_scene::geometry::Point;
use playground_scene::path::px;
use playground_scene::words::{capitalised, counted, grouped};
use std::f64::consts::{FRAC_PI_2, TAU};
use std::rc::Rc;
use yew::prelude::*;

/// Width of the picture, in SVG units.
const WIDTH: f64 = 128.0;
const HEIGHT: f64 = 80.0;
/// How long one replay may block the page at a time.
const SLICE_MS: f64 = 4.0;
/// The number of steps between two looks at the clock.
const SLICE_STEPS: u64 = 50;
/// A larger cluster is described by counts, and not drawn.
const DRAWN_NODES_MAX: usize = 12;
/// The longest name that fits in a node.
const NAME_CHARS_MAX: usize = 3;

#[derive(Properties, PartialEq)]
pub(super) struct SnapshotProps {
    pub(super) run: Recipe,
}

/// The system, the step, and the state of the cluster there.
#[component]
pub(super) fn Snapshot(SnapshotProps { run }: &SnapshotProps) -> Html {
    let frame = use_last_frame(run);
    let title = protocols::find(&run.protocol).map_or("", |entry| entry.meta.title);
    html! {
        <div class="snapshot">
            if let Some(frame) = frame.as_ref().filter(|frame| frame.nodes.len() <= DRAWN_NODES_MAX) {
                { picture(frame) }
            }
            <div>
                <p><b>{ format!("{title}, step {}", grouped(run.length)) }</b></p>
                for fact in frame.iter().flat_map(|frame| facts(frame)) {
                    <p>{ fact }</p>
                }
            </div>
        </div>
    }
}

/// Replays a run in slices. Returns the frame of its last step once that is reached.
#[hook]
fn use_last_frame(run: &Recipe) -> Option<Rc<Frame>> {
    let replayed = use_state(|| None::<(Recipe, Rc<Frame>)>);
    let frame = replayed.as_ref().filter(|(own, _)| own == run).map(|(_, frame)| frame.clone());
    let set_replayed = replayed.setter();
    use_effect_with(frame.is_none().then(|| run.clone()), move |wanted| {
        let timer = wanted.clone().and_then(|run| {
            let mut session = protocols::find(&run.protocol).ok()?.begin(&run).ok()?;
            Some(Interval::new(0, move || {
                if replay_slice(&mut *session, run.length) {
                    let mut frame = session.frame(&Lens::BARE);
                    // A program may name a node's role only in its inspector.
                    for node in &mut frame.nodes {
                        session.timeline_mut().inspect(node);
                    }
                    set_replayed.set(Some((run.clone(), Rc::new(frame))));
                }
            }))
        });
        move || drop(timer)
    });
    frame
}

/// Steps towards `last` for one slice, and returns whether the replay has ended.
fn replay_slice(session: &mut dyn Session, last: u64) -> bool {
    let deadline_ms = dom::wall_ms() + SLICE_MS;
    while dom::wall_ms() < deadline_ms {
        let before = session.present();
        if session.approach(last, SLICE_STEPS).is_err() || [before, last].contains(&session.present()) {
            return true;
        }
    }
    false
}

/// Returns a line for each role or status, as `Follower: n1, n2`, and one for the network.
fn facts(frame: &Frame) -> Vec<String> {
    let mut groups: Vec<(&str, Vec<&str>)> = vec![];
    for node in &frame.nodes {
        let state = match node.status {
            Status::Up => node.view.role,
            Status::Paused => "paused",
            Status::Crashed => "crashed",
        };
        match groups.iter_mut().find(|(own, _)| *own == state) {
            Some((_, names)) => names.push(&node.name),
            None => groups.push((state, vec![&node.name])),
        }
    }
    let group = |(state, names): (&str, Vec<&str>)| {
        let names =
            if names.len() > DRAWN_NODES_MAX { counted(names.len(), "node") } else { names.join(", ") };
        if state.is_empty() { names } else { format!("{}: {names}", capitalised(state)) }
    };
    let mut facts: Vec<_> = groups.into_iter().map(group).collect();
    facts.extend(
        (!frame.flights.is_empty()).then(|| format!("{} in flight", counted(frame.flights.len(), "message"))),
    );
    facts.extend((!frame.cuts.is_empty()).then(|| "Some links are cut".to_owned()));
    facts
}

fn picture(frame: &Frame) -> Html {
    let kinds = frame.nodes.iter().map(|node| if node.kind == MemberKind::Server { 's' } else { 'c' });
    let positions = node_positions(&kinds.collect::<String>());
    html! {
        <svg viewBox="0 0 128 80" aria-hidden="true">
            for (from, to) in frame.cuts.iter().map(|cut| (cut.from.min(cut.to), cut.from.max(cut.to))) {
                <line x1={px(positions[from.index()].x)} y1={px(positions[from.index()].y)}
                    x2={px(positions[to.index()].x)} y2={px(positions[to.index()].y)} />
            }
            { for frame.nodes.iter().zip(&positions).map(|(node, center)| node_html(node, *center)) }
        </svg>
    }
}

fn node_html(node: &NodeFrame, center: Point) -> Html {
    let class = match node.status {
        Status::Up => (node.view.rank == Rank::Leads).then_some("is-leader"),
        Status::Paused | Status::Crashed => Some("is-down"),
    };
    let corner = if node.kind == MemberKind::Server { "8" } else { "2" };
    html! {
        <g {class}>
            <rect x={px(center.x - 8.0)} y={px(center.y - 8.0)} width="16" height="16" rx={corner} />
            if node.name.chars().count() <= NAME_CHARS_MAX {
                <text x={px(center.x)} y={px(center.y)}>{ &node.name }</text>
            }
        </g>
    }
}

/// Returns the centre of each node in a 128 × 80 picture. `members` has one character per node: `s` for a server, `c` for a client.
///
/// Servers form a ring. Up to three clients form a column on its left; four or more are split between a left and a right column.
fn node_positions(members: &str) -> Vec<Point> {
    let clients = members.matches('c').count();
    let servers = members.len() - clients;
    let center = Point::new(if (1..4).contains(&clients) { 74.0 } else { 64.0 }, HEIGHT / 2.0);
    let server_position = |index: usize| {
        if servers == 1 {
            return center;
        }
        let angle = TAU * index as f64 / servers as f64 - if servers == 2 { 0.0 } else { FRAC_PI_2 };
        Point::new(center.x + 34.0 * angle.cos(), center.y + 27.0 * angle.sin())
    };
    let client_position = |index: usize| {
        let (x, row, rows) = match clients {
            0..4 => (14.0, index, clients),
            _ if index.is_multiple_of(2) => (14.0, index / 2, clients.div_ceil(2)),
            _ => (WIDTH - 14.0, index / 2, clients / 2),
        };
        Point::new(x, HEIGHT * (row as f64 + 0.5) / rows as f64)
    };
    let position = |(offset, kind): (usize, char)| {
        let index = members[..offset].matches(kind).count();
        if kind == 's' { server_position(index) } else { client_position(index) }
    };
    members.char_indices().map(position).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use playground_core::registry::cards;

    #[test]
    fn nodes_are_inside_the_picture_and_do_not_overlap() {
        for card in cards() {
            let (slug, positions) = (card.title.slug, node_positions(card.thumbnail().members));
            for (index, position) in positions.iter().enumerate() {
                assert!((10.0..=118.0).contains(&position.x) && (5.0..=75.0).contains(&position.y), "{slug}");
                let is_apart = |other: &Point| other.distance(*position) > 9.0;
                assert!(positions[..index].iter().all(is_apart), "{slug}: two nodes overlap");
            }
        }
    }
}
