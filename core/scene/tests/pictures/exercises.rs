//! The pictures of typed exercises.

use crate::support::{faults, texts};
use playground_exercise::diagram::{Spot, read};
use playground_exercise::generate::{self, Level};
use playground_exercise::question::Question;
use playground_exercise::{Evidence, Exercise, Kind};
use playground_scene::exercise::{DiagramLayout, draw};
use playground_scene::geometry::{Point, Rect};

/// Returns exercises of all levels, without their `ask:` lines. A diagram has a cut.
fn random_texts(kind: Kind, count: u64) -> impl Iterator<Item = String> {
    (0..count).map(move |seed| {
        let ask = if kind == Kind::Diagram { "ask: order, cuts" } else { "" };
        let text = generate::question(kind, Level::ALL[seed as usize % 3], ask, seed).unwrap();
        text.split("ask:").next().unwrap().into()
    })
}

/// Figures from textbooks, in which labels have little room.
const CROWDED: [&str; 4] = [
    "P1: e11 e12 e13\nP2: e21 e22 e23\nP3: e31 e32\nm1: e11 -> e22\nm2: e21 -> e32\nm3: e23 -> e13\nm4: e31 -> e12\ncut: e12, e21, e31\ncut: e11, e23, e32",
    "A: broadcast(m1) deliver(m2)\nB: deliver(m1) broadcast(m2)\nC: receive(m2) receive(m1) deliver(m1) deliver(m2)",
    "P->>A1: prepare(5)\nP->>A2: prepare(5)\nP->>A3: prepare(5)\nA1->>P: promise(5)\nA2->>P: promise(5, 3, x)\nP->>A1: accept(5, x)\nP->>A2: accept(5, x)\nA1->>P: accepted(5)\nA2->>P: accepted(5)",
    "P: a b crash\nQ: c d e\nR: f g h\nv: a -> c\nv: b -> R lost\nv: d -> g\nalign: crash, d\nalign: e, h\nclocks: none",
];

#[test]
fn no_arrow_or_cut_crosses_a_label() {
    let examples = Kind::Diagram.examples().iter().map(|(_, text)| *text).chain(CROWDED).map(String::from);
    let mut found = vec![];
    for (index, text) in examples.chain(random_texts(Kind::Diagram, 150)).enumerate() {
        let diagram = read(&text).unwrap();
        for (evidence, width) in
            [(Question::EVIDENCE, 720.0), (Evidence::Nothing, 720.0), (Evidence::Nothing, 350.0)]
        {
            let layout = DiagramLayout::new(&diagram, &evidence, width);
            let picture = layout.picture();
            found.extend(faults(&format!("labels {index} {width} {evidence:?}"), &picture));
            let arrows = diagram.messages.iter().map(|message| layout.arrow(message).points());
            let cuts = (0..diagram.cuts.len()).map(|cut| {
                Vec::from_iter((0..diagram.processes.len()).map(|own| layout.cut_point(cut, own)))
            });
            let lines = Vec::from_iter(arrows.chain(cuts));
            let points = lines
                .iter()
                .flat_map(|line| line.windows(2))
                .flat_map(|ends| (0..=100).map(|step| ends[0].lerp(ends[1], f64::from(step) / 100.0)));
            let is_crossed =
                |area: &Rect| points.clone().any(|point| area.overlaps(&Rect::around(point, 0.1, 0.1)));
            let crossed = texts(&picture).into_iter().filter(|(_, area)| is_crossed(&area.grown(-1.0)));
            found
                .extend(crossed.map(|(label, _)| format!("{index} {width} {evidence:?}: {}", label.content)));
        }
    }
    assert_eq!(found, [""; 0]);
}

#[test]
fn aligned_events_are_drawn_at_one_time() {
    let diagram = read("P: a b c d\nQ: e f\nR: g h\na -> e\nalign: c, e\nalign: f, g").unwrap();
    let layout = DiagramLayout::new(&diagram, &Evidence::Nothing, 720.0);
    let [c, e, f, g] = [2, 4, 5, 6].map(|event| layout.point(event).x);
    assert!(c == e && e < f && f == g, "{c} {e} {f} {g}");
}

#[test]
fn each_answer_of_each_example_is_readable_and_names_all_events_and_messages() {
    let mut found = vec![];
    for kind in Kind::ALL {
        for (index, text) in
            kind.examples().iter().map(|(_, text)| (*text).into()).chain(random_texts(kind, 12)).enumerate()
        {
            let exercise = Exercise::read(kind, &text).unwrap();
            let mut names = vec![];
            if let Exercise::Diagram(diagram) = &exercise {
                names.extend(
                    diagram
                        .events
                        .iter()
                        .map(|event| &event.name)
                        .chain(diagram.messages.iter().map(|own| &own.label)),
                );
            }
            for (row, width) in exercise.rows().iter().flat_map(|row| [(row, 350.0), (row, 720.0)]) {
                let (name, picture) = (
                    format!("{} {index} {} {width}", kind.id(), row.title),
                    draw(&exercise, &row.evidence, width),
                );
                found.extend(faults(&name, &picture));
                let is_missing = |own: &&&String| {
                    !own.is_empty()
                        && texts(&picture)
                            .iter()
                            .all(|(text, _)| text.content.split(": ").all(|part| part != **own))
                };
                found
                    .extend(names.iter().filter(is_missing).map(|own| format!("{name}: “{own}” is missing")));
            }
        }
    }
    assert_eq!(found, [""; 0]);
}

#[test]
fn an_arrow_points_forward_and_passes_no_other_event() {
    for text in random_texts(Kind::Diagram, 30) {
        let diagram = read(&text).unwrap();
        let layout = DiagramLayout::new(&diagram, &Evidence::Nothing, 720.0);
        for message in &diagram.messages {
            let ends = [message.sent, message.received().unwrap()];
            let arrow = ends.map(|event| layout.point(event));
            let others = (0..diagram.events.len()).filter(|event| !ends.contains(event));
            let nearest =
                others.map(|event| layout.point(event).distance_to_polyline(&arrow)).fold(f64::MAX, f64::min);
            assert!(arrow[0].x < arrow[1].x && nearest > 10.0, "{nearest}\n{text}");
        }
    }
}

#[test]
fn the_pointer_means_an_event_a_gap_or_nothing() {
    let diagram = read("P: a b\nQ: c").unwrap();
    let layout = DiagramLayout::new(&diagram, &Evidence::Nothing, 720.0);
    let [a, b, c] = [0, 1, 2].map(|event| layout.point(event));
    assert_eq!(
        [Point::new(b.x + 5.0, b.y - 5.0), a.lerp(b, 0.5), a.lerp(c, 0.5)].map(|at| layout.spot_at(at)),
        [Some(Spot::Event(1)), Some(Spot::Gap { process: 0, position: 1 }), None]
    );
}

#[test]
fn an_arrow_crosses_a_consistent_cut_only_if_its_ends_are_on_both_sides() {
    for text in random_texts(Kind::Diagram, 300) {
        let diagram = read(&text).unwrap();
        let layout = DiagramLayout::new(&diagram, &Evidence::Nothing, 720.0);
        for message in diagram.messages.iter().filter(|_| diagram.cut(&diagram.cuts[0]).orphans.is_empty()) {
            let ends = [message.sent, message.received().unwrap()];
            let ([from, to], [start, end]) =
                (ends.map(|own| layout.point(own)), ends.map(|own| diagram.events[own].process));
            let is_left = |process| {
                let cut = layout.cut_point(0, process);
                from.lerp(to, (cut.y - from.y) / (to.y - from.y)).x < cut.x
            };
            let sides = Vec::from_iter((start.min(end)..=start.max(end)).map(is_left));
            let is_before = |own: usize| {
                diagram.events[own].vector[diagram.events[own].process]
                    <= diagram.cuts[0][diagram.events[own].process]
            };
            let crossings = sides.windows(2).filter(|pair| pair[0] != pair[1]).count();
            assert_eq!(crossings, usize::from(is_before(ends[0]) != is_before(ends[1])), "{text}");
        }
    }
}

#[test]
fn a_send_waits_for_its_receiver_and_a_cut_slants_little() {
    let diagram = read("P: a b\nQ: c d e f g\nR: h\nb -> g\ncut: (2, 4, 0)").unwrap();
    let layout = DiagramLayout::new(&diagram, &Evidence::Nothing, 720.0);
    let [b, c, d, e] = [1, 2, 3, 4].map(|event| layout.point(event).x);
    assert!(b > d, "{b} {d}");
    let cut = [0, 1, 2].map(|process| layout.cut_point(0, process).x);
    assert!(cut.windows(2).all(|pair| (pair[0] - pair[1]).abs() < e - c), "{cut:?}");
}

#[test]
fn a_long_label_takes_room_only_at_its_own_arrow() {
    // A diagram with this many events does not grow as a whole.
    let further = String::from_iter((1..=30).map(|number| format!(" x{number}")));
    let width = |label: &str| {
        let text = format!("P: a b c d e f{further}\nQ: g h i j k l\n\"{label}\": a -> g; b -> h; l -> f");
        DiagramLayout::new(&read(&text).unwrap(), &Evidence::Nothing, 300.0).picture().width
    };
    let [long, longer] = [20, 40].map(|count| width(&"n".repeat(count)));
    assert!((100.0..200.0).contains(&(longer - long)), "{long} {longer}");
}

#[test]
fn a_message_in_flight_crosses_the_cut() {
    let diagram = read("P: a b c\nQ: d e f\na -> Q\ncut: c, f").unwrap();
    let layout = DiagramLayout::new(&diagram, &Evidence::Nothing, 720.0);
    assert!(layout.arrow(&diagram.messages[0]).to.x > layout.cut_point(0, 1).x + 10.0);
}
