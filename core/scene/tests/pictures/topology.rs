//! The topology of every system, at the sizes that the page gives it.

use crate::support::{faults, texts};
use playground_core::id::NodeId;
use playground_core::recipe::Recipe;
use playground_core::registry::{catalogue, find, open};
use playground_core::session::Session;
use playground_core::view::{Frame, Lens};
use playground_scene::geometry::{Point, Rect};
use playground_scene::topology::{Placement, Still, concerned_nodes, still};
use playground_scene::{Font, Form, Picture, Shape};

const BESIDE_FIGURE: (f64, f64) = (400.0, 600.0);
const FULL: (f64, f64) = (1080.0, 640.0);
/// Beside a figure, in a frame, on a phone and alone.
const SIZES: [(f64, f64); 4] = [BESIDE_FIGURE, (680.0, 300.0), (366.0, 340.0), FULL];

fn options(frame: &Frame, (width, height): (f64, f64)) -> Still<'static> {
    Still {
        width,
        height,
        placement: Placement::Ring,
        now_us: frame.now.us() as f64,
        marked: &[],
        before: None,
    }
}

/// Draws the present step, a fraction of the way to the next.
fn draw(session: &dyn Session, size: (f64, f64), placement: Placement, fraction: f64) -> Picture {
    let frame = session.frame(&Lens::default());
    let [now, next] = [frame.now, frame.next_at.unwrap_or(frame.now)].map(|time| time.us() as f64);
    let marked = &concerned_nodes(&session.findings(), &frame);
    still(
        session.meta(),
        &frame,
        &Still { placement, now_us: now + (next - now) * fraction, marked, ..options(&frame, size) },
    )
}

fn scenario_at(slug: &str, id: Option<&str>, step: u64) -> Box<dyn Session> {
    let entry = find(slug).unwrap();
    let mut session = entry.scenario(id.unwrap_or(entry.scenarios[0].id)).unwrap().session;
    session.seek(step);
    session
}

/// Returns the shapes that have a class, moved into the picture's coordinates.
fn with_class(shapes: &[Shape], class: &str) -> Vec<Shape> {
    let mut found = vec![];
    for shape in shapes {
        if shape
            .attributes
            .iter()
            .any(|(name, value)| *name == "class" && value.split(' ').any(|word| word == class))
        {
            found.push(shape.clone());
        } else if let Form::Group(children) = &shape.form {
            found.extend(with_class(children, class).into_iter().map(|child| child.translate(shape.offset)));
        }
    }
    found
}

/// Returns a round shape around its origin as a rectangle and the radius by which that is grown.
///
/// A quorum ring or a jagged outline counts as the circle through its first point.
fn extent(shape: &Shape) -> (Rect, f64) {
    let (w, h, radius) = match &shape.form {
        Form::Rect(area, radius) => (area.w - 2.0 * radius, area.h - 2.0 * radius, *radius),
        Form::Circle(_, radius) => (0.0, 0.0, *radius),
        Form::Group(children) => (0.0, 0.0, extent(&children[0]).1),
        Form::Path(data) => {
            let numbers: Vec<f64> =
                data[1..].split([' ', 'A', 'L']).take(2).map(|number| number.parse().unwrap()).collect();
            (0.0, 0.0, numbers[0].hypot(numbers[1]))
        }
        other => panic!("{other:?} has no outline"),
    };
    (Rect::around(shape.offset, w, h), radius)
}

fn gap((a, a_radius): (Rect, f64), (b, b_radius): (Rect, f64)) -> f64 {
    let both = a.union(&b);
    (both.w - a.w - b.w).max(0.0).hypot((both.h - a.h - b.h).max(0.0)) - a_radius - b_radius
}

/// Returns a line for each node, ring or message that is at the edge or touches another, and for each shortened text.
fn shape_faults(name: &str, picture: &Picture, (width, height): (f64, f64)) -> Vec<String> {
    let (mut faults, mut seen) = (vec![], Vec::<(&str, Point, (Rect, f64))>::new());
    for class in ["disc", "quorum", "body", "folded"] {
        let is_message = matches!(class, "body" | "folded");
        for shape in with_class(&picture.shapes, class) {
            let is_forged = is_message && matches!(shape.form, Form::Path(_));
            let own = if is_forged { (Rect::around(shape.offset, 0.0, 0.0), 5.0) } else { extent(&shape) };
            if !own.0.grown(own.1 + 6.0).is_inside(width, height) {
                faults.push(format!("{name}: a {class} is at the edge"));
            }
            let touched = seen
                .iter()
                .find(|(_, at, other)| (is_message || *at != shape.offset) && gap(own, *other) < 1.0);
            faults.extend(touched.map(|(other, ..)| format!("{name}: a {class} touches a {other}")));
            seen.push((class, shape.offset, own));
        }
    }
    for (text, area) in texts(picture) {
        // A label is shortened only in the smallest font. Any other ellipsis is the protocol's own.
        let is_shortened =
            text.font.size == Font::SMALL.size && text.content.ends_with('…') && text.content != "…";
        if is_shortened || !area.grown(6.0).is_inside(width, picture.height) {
            faults.push(format!("{name}: “{}” has no room", text.content));
        }
    }
    faults
}

#[test]
fn nothing_touches_the_edge_or_covers_anything_else() {
    let mut found = vec![];
    for entry in catalogue() {
        for scenario in entry.scenarios.iter().step_by(5).map(|scenario| scenario.id) {
            let mut session = entry.scenario(scenario).unwrap().session;
            let last = session.frame(&Lens::BARE).head.min(300);
            for (step, placement, fraction) in [
                (last / 3, Placement::Ring, 0.5),
                (last / 2, Placement::Line, 0.0),
                (last * 2 / 3, Placement::Ring, 1.0),
                (last, Placement::Ring, 0.0),
            ] {
                session.seek(step);
                for size in SIZES {
                    let name =
                        format!("topology {} {placement:?} {}/{scenario}@{step}", size.0, entry.meta.slug);
                    let picture = draw(&*session, size, placement, fraction);
                    found.extend(faults(&name, &picture));
                    found.extend(shape_faults(&name, &picture, size));
                }
            }
        }
    }
    assert!(found.is_empty(), "{}", found.join("\n"));
}

#[test]
fn crowded_labels_and_messages_find_room_on_a_phone() {
    for (slug, id, step, placement) in [
        ("pbft", "twin-2f-plus-1", 85, Placement::Ring),
        ("partition", "three-sides", 150, Placement::Line),
        ("circuit-breaker", "errors", 115, Placement::Line),
    ] {
        let picture = draw(&*scenario_at(slug, Some(id), step), SIZES[2], placement, 0.0);
        assert_eq!([faults(id, &picture), shape_faults(id, &picture, SIZES[2])].concat(), [""; 0]);
    }
}

#[test]
fn beside_a_figure_the_nodes_stay_together_with_a_margin() {
    for (slug, id, step) in [
        ("clock-sync", None, 16),
        ("quorum", None, 23),
        ("paxos", None, 26),
        ("pbft", Some("equivocating-primary"), 124),
    ] {
        let picture = draw(&*scenario_at(slug, id, step), BESIDE_FIGURE, Placement::Ring, 0.0);
        assert_eq!(
            [faults(&format!("beside {slug}"), &picture), shape_faults(slug, &picture, BESIDE_FIGURE)]
                .concat(),
            [""; 0]
        );
        let discs = with_class(&picture.shapes, "disc");
        let all = discs
            .iter()
            .map(extent)
            .map(|(core, radius)| core.grown(radius))
            .reduce(|a, b| a.union(&b))
            .unwrap();
        assert!(all.h <= 450.0 && all.grown(20.0).is_inside(400.0, 600.0), "{slug}: {all:?}");
        assert!(with_class(&picture.shapes, "role").len() >= discs.len(), "{slug}: a label is missing");
    }
}

#[test]
fn nodes_have_the_same_colour_only_if_they_hold_the_same_value() {
    let mut fills = [vec![], vec![]];
    let entry = find("paxos").unwrap();
    for scenario in entry.scenarios {
        let mut session = entry.scenario(scenario.id).unwrap().session;
        session.seek(session.frame(&Lens::BARE).head);
        let discs = with_class(&draw(&*session, FULL, Placement::Ring, 0.0).shapes, "disc");
        for (node, disc) in session.frame(&Lens::default()).nodes.iter().zip(discs) {
            let value = ["apple", "banana"].iter().position(|value| node.headline().contains(value));
            if let Some(value) = value.filter(|_| node.view.role != "crashed") {
                fills[value].push(disc.style.fill);
                fills[value].dedup();
            }
        }
    }
    assert_eq!((fills[0].len(), fills[1].len()), (1, 1));
    assert_ne!(fills[0], fills[1]);
}

#[test]
fn a_finding_marks_its_node_from_its_step_on() {
    for (step, expected) in [(61, &[][..]), (62, &["n2", "c1"]), (69, &["n2", "c1"])] {
        let session = scenario_at("primary-backup", None, step);
        let nodes = with_class(&draw(&*session, FULL, Placement::Ring, 0.0).shapes, "node");
        let frame = session.frame(&Lens::default());
        let marked = frame
            .nodes
            .iter()
            .zip(nodes.chunks(1))
            .filter(|(_, shape)| !with_class(shape, "finding-mark").is_empty());
        assert_eq!(marked.map(|(node, _)| node.name.as_str()).collect::<Vec<_>>(), expected, "step {step}");
    }
}

#[test]
fn a_message_moves_between_steps_and_leaves_a_cross_where_it_is_lost() {
    let mut session = scenario_at("clock-sync", None, 0);
    while session.frame(&Lens::BARE).flights.is_empty() {
        assert!(session.present() < 10 && session.step());
    }
    let before = session.frame(&Lens::default());
    let distances = [0.0, 0.5, 1.0].map(|fraction| {
        let shapes = draw(&*session, FULL, Placement::Ring, fraction).shapes;
        with_class(&shapes, "flight")[0]
            .offset
            .distance(with_class(&shapes, "disc")[before.flights[0].to.index()].offset)
    });
    assert!(distances[0] > distances[1] && distances[1] > distances[2], "{distances:?}");
    session.command(playground_core::action::Command::Drop(before.flights[0].id)).unwrap();
    let frame = session.frame(&Lens::default());
    let picture = still(session.meta(), &frame, &Still { before: Some(&before), ..options(&frame, FULL) });
    assert_eq!(with_class(&picture.shapes, "lost").len(), 1);
}

#[test]
fn clusters_of_any_size_can_be_read() {
    for (slug, count) in [("raft", 15), ("pbft", 40), ("gossip", 150), ("gossip", 1_000), ("retry", 200)] {
        let mut session = open(&Recipe { params: vec![("n".into(), count)], ..Recipe::new(slug) }).unwrap();
        for _ in 0..60 {
            session.step();
        }
        for size in SIZES {
            let name = format!("large {} {slug} {count}", size.0);
            assert_eq!(faults(&name, &draw(&*session, size, Placement::Ring, 0.5)), [""; 0]);
        }
    }
}

#[test]
fn the_legend_of_a_large_cluster_counts_the_nodes_by_role() {
    let session = open(&Recipe { params: vec![("n".into(), 1_000)], ..Recipe::new("gossip") }).unwrap();
    let frame = session.frame(&Lens::BARE);
    let picture = still(session.meta(), &frame, &Still { marked: &[NodeId(7)], ..options(&frame, FULL) });
    let labels: Vec<&str> = texts(&picture).iter().map(|(text, _)| text.content.as_str()).collect();
    assert_eq!(labels, ["1 infected", "999 susceptible", "involved in what went wrong"]);
}
