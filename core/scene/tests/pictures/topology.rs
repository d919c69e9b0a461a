//! The topology of every system, at the sizes that the page gives it.

use crate::support::{faults, texts};
use all_systems::{find, open};
use playground_core::id::NodeId;
use playground_core::recipe::Recipe;
use playground_core::registry::catalogue;
use playground_core::session::Session;
use playground_core::view::{Frame, Lens, StepKind, UnsimulatedPart};
use playground_scene::geometry::Rect;
use playground_scene::topology::{Placement, Still, concerned_nodes, large_cluster, still};
use playground_scene::{Color, Form, Picture, Shape};

const BESIDE_FIGURE: (f64, f64) = (480.0, 600.0);
const FULL: (f64, f64) = (1080.0, 640.0);
/// Beside a figure, in a frame, on a phone and alone.
const SIZES: [(f64, f64); 4] = [BESIDE_FIGURE, (680.0, 300.0), (366.0, 340.0), FULL];

fn options(frame: &Frame, (width, height): (f64, f64)) -> Still<'static> {
    Still { width, height, placement: Placement::Ring, now_us: frame.now.us() as f64, marked: &[] }
}

/// Draws the present step, a fraction of the way to the next.
fn draw(session: &mut Session, size: (f64, f64), placement: Placement, fraction: f64) -> Picture {
    let mut frame = session.frame(&Lens::default());
    session.illustrate(&mut frame);
    let [now, next] = [frame.now, frame.next_at.unwrap_or(frame.now)].map(|time| time.us() as f64);
    let marked = &concerned_nodes(&session.findings(), &frame);
    still(
        session.meta(),
        &frame,
        &Still { placement, now_us: now + (next - now) * fraction, marked, ..options(&frame, size) },
    )
}

fn scenario_at(slug: &str, id: Option<&str>, step: u64) -> Session {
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

/// Returns all strings drawn inside the shapes that have the CSS class `class`.
fn words(picture: &Picture, class: &str) -> Vec<String> {
    texts(&Picture::new(0.0, 0.0, with_class(&picture.shapes, class)))
        .iter()
        .map(|(text, _)| text.content.replace('\u{a0}', " "))
        .collect()
}

/// Returns an error message for each node box or label that is too close to the picture's edge or overlaps another.
fn shape_faults(name: &str, picture: &Picture, (width, height): (f64, f64)) -> Vec<String> {
    let (mut faults, mut seen) = (vec![], Vec::<(&str, Rect)>::new());
    for (class, margin) in [("node-card", 6.0), ("label-plate", 2.0)] {
        for shape in with_class(&picture.shapes, class) {
            let Form::Rect(Rect { w, h, .. }, _) = shape.form else { continue };
            let own = Rect::around(shape.offset, w, h);
            if !own.grown(margin).is_inside(width, height) {
                faults.push(format!("{name}: a {class} is at the edge"));
            }
            let touched = seen.iter().find(|(_, other)| own.overlaps(other));
            faults.extend(touched.map(|(other, _)| format!("{name}: a {class} touches a {other}")));
            seen.push((class, own));
        }
    }
    if is_a_label_struck_through(picture) {
        faults.push(format!("{name}: the line from an arrowhead to its label crosses another label"));
    }
    faults
}

fn is_a_label_struck_through(picture: &Picture) -> bool {
    let label_of = |flight: Shape| {
        let plate = with_class(std::slice::from_ref(&flight), "label-plate").pop()?;
        let Form::Rect(Rect { w, h, .. }, _) = plate.form else { return None };
        Some((flight.offset, Rect::around(plate.offset, w, h)))
    };
    let labels = Vec::from_iter(with_class(&picture.shapes, "flight").into_iter().filter_map(label_of));
    labels.iter().any(|(head, own)| {
        let mut line = (0..=50).map(|part| head.lerp(own.center(), f64::from(part) / 50.0));
        line.any(|point| labels.iter().any(|(_, other)| other != own && other.grown(-1.0).contains(point)))
    })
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
                    let picture = draw(&mut session, size, placement, fraction);
                    found.extend(faults(&name, &picture));
                    found.extend(shape_faults(&name, &picture, size));
                    let frame = session.frame(&Lens::BARE);
                    let kind = frame.last.as_ref().map(|last| last.kind);
                    if matches!(kind, Some(StepKind::Delivered | StepKind::Dropped))
                        && !large_cluster::is_needed(&frame)
                    {
                        assert_eq!(words(&picture, "step-label").len(), 1, "{name}");
                    }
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
        ("mapreduce", "both-attempts", 61, Placement::Ring),
    ] {
        let picture = draw(&mut scenario_at(slug, Some(id), step), SIZES[2], placement, 0.0);
        assert_eq!([faults(id, &picture), shape_faults(id, &picture, SIZES[2])].concat(), [""; 0]);
    }
}

#[test]
fn a_narrow_stage_labels_few_of_the_older_messages() {
    let mut session = scenario_at("pbft", Some("equivocating-primary"), 0);
    let mut most = [0, 0];
    for step in 0..130 {
        session.seek(step);
        let frame = session.frame(&Lens::BARE);
        if frame.flights.iter().all(|flight| flight.sent_step < step) {
            for (most, size) in most.iter_mut().zip([SIZES[2], FULL]) {
                let flights = with_class(&draw(&mut session, size, Placement::Ring, 0.0).shapes, "flight");
                *most = with_class(&flights, "label-plate").len().max(*most);
            }
        }
    }
    assert!(most[0] == 4 && most[1] > 4, "{most:?}");
}

#[test]
fn beside_a_figure_every_card_keeps_its_rows() {
    for (slug, id, step) in [
        ("clock-sync", None, 16),
        ("quorum", None, 23),
        ("paxos", None, 26),
        ("pbft", Some("equivocating-primary"), 124),
    ] {
        let picture = draw(&mut scenario_at(slug, id, step), BESIDE_FIGURE, Placement::Ring, 0.0);
        assert_eq!(
            [faults(&format!("beside {slug}"), &picture), shape_faults(slug, &picture, BESIDE_FIGURE)]
                .concat(),
            [""; 0]
        );
        for node in with_class(&picture.shapes, "node") {
            assert!(texts(&Picture::new(0.0, 0.0, [node])).len() >= 2, "{slug}: a card has only its name");
        }
    }
}

#[test]
fn counts_are_named_and_a_broadcast_is_labelled_once() {
    let picture = draw(&mut scenario_at("pbft", Some("normal-request"), 17), FULL, Placement::Ring, 0.0);
    assert_eq!(
        words(&picture, "node-counter")[..4],
        ["commits 2 of 3", "commits 1 of 3", "commits 2 of 3", "commits 2 of 3"]
    );
    assert_eq!((with_class(&picture.shapes, "flight").len(), words(&picture, "flight").len()), (9, 1));
}

#[test]
fn a_timer_that_several_nodes_have_is_named_once() {
    let picture = draw(&mut scenario_at("raft", Some("first-election"), 0), FULL, Placement::Ring, 0.0);
    assert_eq!(with_class(&picture.shapes, "timer-bar").len(), 5);
    assert_eq!(words(&picture, "timer-name"), ["election timeout"]);
}

#[test]
fn only_the_leader_of_the_latest_term_is_dark() {
    let picture = draw(&mut scenario_at("raft", Some("twin-local-read"), 83), FULL, Placement::Ring, 0.0);
    let is_dark: Vec<bool> = with_class(&picture.shapes, "node-card")
        .iter()
        .map(|card| {
            card.style.fill.is_some_and(|(color, opacity)| Color::TONES.contains(&color) && opacity == 1.0)
        })
        .collect();
    assert_eq!((is_dark[0], is_dark.iter().filter(|is_dark| **is_dark).count()), (false, 1));
    assert_eq!(
        (with_class(&picture.shapes, "crown").len(), &*words(&picture, "epoch")[0]),
        (2, "old term 1")
    );
}

#[test]
fn nodes_have_the_same_colour_only_if_they_hold_the_same_value() {
    let mut fills = [vec![], vec![]];
    let entry = find("paxos").unwrap();
    for scenario in entry.scenarios {
        let mut session = entry.scenario(scenario.id).unwrap().session;
        session.seek(session.frame(&Lens::BARE).head);
        let cards = with_class(&draw(&mut session, FULL, Placement::Ring, 0.0).shapes, "node-card");
        let mut frame = session.frame(&Lens::BARE);
        session.illustrate(&mut frame);
        for ((node, content), card) in frame.nodes.iter().zip(frame.cards()).zip(cards) {
            let value = ["apple", "banana"].iter().position(|value| content.value.contains(value));
            if let Some(value) = value.filter(|_| node.view.role != "crashed") {
                fills[value].push(card.style.fill);
                fills[value].dedup();
            }
        }
    }
    assert_eq!((fills[0].len(), fills[1].len()), (1, 1));
    assert_ne!(fills[0], fills[1]);
}

#[test]
fn a_finding_marks_its_node_from_its_step_on() {
    for (step, expected) in [(61, &[][..]), (62, &["n1", "n2", "c1"]), (69, &["n1", "n2", "c1"])] {
        let mut session = scenario_at("primary-backup", None, step);
        let nodes = with_class(&draw(&mut session, FULL, Placement::Ring, 0.0).shapes, "node");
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
        let shapes = draw(&mut session, FULL, Placement::Ring, fraction).shapes;
        with_class(&shapes, "flight")[0]
            .offset
            .distance(with_class(&shapes, "node-card")[before.flights[0].to.index()].offset)
    });
    assert!(distances[0] > distances[1] && distances[1] > distances[2], "{distances:?}");
    session.command(playground_core::action::Command::Drop(before.flights[0].id)).unwrap();
    let picture = draw(&mut session, FULL, Placement::Ring, 0.0);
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
            assert_eq!(faults(&name, &draw(&mut session, size, Placement::Ring, 0.5)), [""; 0]);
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

#[test]
fn a_step_without_a_message_names_its_cause() {
    for (id, step, cause) in
        [("partitioned-leader", 174, "timer: heartbeat"), ("twin-early-change", 83, "restarted")]
    {
        let picture = draw(&mut scenario_at("raft", Some(id), step), BESIDE_FIGURE, Placement::Ring, 0.0);
        assert_eq!(words(&picture, "step-label"), [cause]);
    }
}

#[test]
fn both_counters_of_a_joint_majority_fit_a_card() {
    let picture =
        draw(&mut scenario_at("raft", Some("joint-consensus"), 29), BESIDE_FIGURE, Placement::Ring, 0.0);
    assert_eq!(words(&picture, "node-counter"), ["old acks 2 of 2", "new acks 2 of 2"]);
}

#[test]
fn an_earlier_duplicate_marks_no_node() {
    let session = scenario_at("circuit-breaker", Some("defences"), 551);
    assert_eq!(session.findings().harms().count(), 1);
    assert_eq!(concerned_nodes(&session.findings(), &session.frame(&Lens::BARE)), []);
}

#[test]
fn the_cause_of_a_step_is_not_labelled_behind_another_node() {
    // On a slide, the nearest free place for the label of p1 is under a1.
    let mut session = scenario_at("paxos", Some("normal-case"), 1);
    assert_eq!(words(&draw(&mut session, FULL, Placement::Ring, 0.0), "step-label"), ["user: propose apple"]);
    for width in [300.0, 340.0, 374.0, 416.0] {
        let picture = draw(&mut session, (width, 400.0), Placement::Ring, 0.0);
        let top = |start: &str| {
            texts(&picture).iter().find(|(text, _)| text.content.starts_with(start)).map(|(_, area)| area.y)
        };
        assert!(top("user: ").is_none_or(|label| label < top("a1").unwrap()), "{width}");
    }
}

#[test]
fn an_operation_is_named_in_a_cluster_of_any_size() {
    for (slug, id, step, label) in
        [("pbft", "normal-request", 1, "user: write x 5"), ("retry", "crowd", 146, "s1, user: slow 1")]
    {
        let picture = draw(&mut scenario_at(slug, Some(id), step), FULL, Placement::Ring, 0.0);
        assert_eq!(words(&picture, "step-label"), [label]);
    }
}

#[test]
fn roles_with_one_marker_share_an_entry_of_the_legend() {
    let picture = draw(&mut scenario_at("retry", Some("crowd"), 146), FULL, Placement::Ring, 0.0);
    assert!(texts(&picture).iter().any(|(text, _)| text.content == "161 idle and 32 served"));
}

#[test]
fn a_label_stays_on_its_side_of_a_partition() {
    let mut session = scenario_at("partition", Some("every-side"), 86);
    let picture = draw(&mut session, BESIDE_FIGURE, Placement::Ring, 0.0);
    let cards = with_class(&picture.shapes, "node-card");
    let labels = with_class(&with_class(&picture.shapes, "flights"), "label-plate");
    let distance = |index: &usize| cards[*index].offset.distance(labels[0].offset) as u32;
    let nearest = (0..cards.len()).min_by_key(distance).unwrap();
    assert!(["n1", "c1"].contains(&&*session.name(NodeId::at(nearest))));
}

#[test]
fn only_nodes_with_the_latest_update_are_filled() {
    let mut session = scenario_at("gossip", Some("twin-take-older"), 14);
    let shapes = with_class(&draw(&mut session, FULL, Placement::Ring, 0.0).shapes, "node-card");
    let mut frame = session.frame(&Lens::BARE);
    session.illustrate(&mut frame);
    let cards = Vec::from_iter(frame.cards());
    assert!(cards.iter().any(|card| card.role == "out of date"));
    for (card, shape) in cards.iter().zip(shapes) {
        assert_eq!(shape.style.fill == Some((Color::ToneA, 1.0)), card.role == "infected", "{}", card.role);
    }
}

#[test]
fn the_narrowest_card_has_room_for_a_vote() {
    let picture =
        draw(&mut scenario_at("raft", Some("split-vote"), 17), (300.0, 215.0), Placement::Ring, 0.0);
    assert!(matches!(with_class(&picture.shapes, "node-card")[0].form, Form::Rect(Rect { w: 78.0, .. }, _)));
    assert_eq!(words(&picture, "node-value"), ["voted for n1", "voted for n2"]);
}

#[test]
fn a_message_has_the_colour_of_its_value_or_a_neutral_colour() {
    let mut session = scenario_at("paxos", Some("twin-forget-promise"), 0);
    let mut seen = [false; 3];
    for step in 1..=34 {
        session.seek(step);
        for label in with_class(&draw(&mut session, FULL, Placement::Ring, 0.5).shapes, "message-label") {
            let picture = Picture::new(0.0, 0.0, [label]);
            let text = words(&picture, "message-label").concat();
            if !text.starts_with("user") {
                let index = ["apple", "banana"].iter().position(|value| text.contains(value)).unwrap_or(2);
                let expected = [Color::ToneB, Color::ToneC, Color::Ink2][index];
                let plate = with_class(&picture.shapes, "label-plate").remove(0);
                assert_eq!(plate.style.stroke, Some((expected, 1.5)), "{text}");
                seen[index] = true;
            }
        }
    }
    assert_eq!(seen, [true; 3]);
}

#[test]
fn a_nickname_a_stack_and_an_unsimulated_part_are_drawn_and_byzantine_displaces_nothing() {
    let mut session = scenario_at("ping-pong", None, 0);
    let mut frame = session.frame(&Lens::BARE);
    session.illustrate(&mut frame);
    frame.annotations.unsimulated = Some(UnsimulatedPart::new("time masters".into(), vec![NodeId(0)]));
    let card = frame.card_mut(NodeId(0));
    card.nickname = "Alice".into();
    card.replicas = 3;
    card.is_byzantine = true;
    card.role = "attacker".into();
    card.value = "a share of the mining power that needs two rows".into();
    let picture = still(session.meta(), &frame, &options(&frame, FULL));
    assert_eq!(words(&picture, "node-name")[0], format!("{} Alice", frame.nodes[0].name));
    assert_eq!(with_class(&picture.shapes, "replica").len(), 2);
    assert_eq!(words(&picture, "unsimulated"), ["time masters"]);
    assert_eq!(words(&picture, "node-failure"), [""; 0]);
}

#[test]
fn each_running_server_of_raft_shows_its_timer_and_a_heartbeat_refills_it() {
    let mut session = scenario_at("raft", Some("first-election"), 0);
    let mut bars = |line: &str| {
        playground_engine::script::play_on(&mut session, line).unwrap();
        let mut frame = session.frame(&Lens::default());
        session.illustrate(&mut frame);
        let picture = still(session.meta(), &frame, &options(&frame, FULL));
        let width = |bar: Shape| if let Form::Rect(area, _) = bar.form { area.w } else { panic!("{bar:?}") };
        Vec::from_iter(with_class(&picture.shapes, "timer-bar").into_iter().map(width))
    };
    let full = bars("");
    assert_eq!(full, [full[0]; 5]);
    let racing = bars("wait 100 ms");
    assert!(racing.iter().all(|width| *width < full[0]) && racing[0] != racing[1], "{racing:?}");
    assert_eq!(bars("until there is a leader\nrun 100 ms\nuntil n1 receives a heartbeat")[0], full[0]);
    assert_eq!(bars("crash n1").len(), 4);
}

#[test]
fn no_miner_has_a_countdown_to_its_next_block() {
    let mut session = scenario_at("nakamoto", Some("fork"), 20);
    let mut frame = session.frame(&Lens::default());
    session.illustrate(&mut frame);
    let has_countdown = [true, false].map(|keeps_hiding| {
        frame.cards_mut().for_each(|card| card.hides_timers &= keeps_hiding);
        let picture = still(session.meta(), &frame, &options(&frame, FULL));
        format!("{picture:?}").contains("\"mine\"")
    });
    assert_eq!(has_countdown, [false, true]);
}

#[test]
fn the_accessible_name_of_a_built_in_program_has_the_words_of_its_card() {
    let mut session = scenario_at("cache-leases", None, 0);
    let mut frame = session.frame(&Lens::default());
    session.illustrate(&mut frame);
    *frame.card_mut(NodeId(0)) = playground_core::view::NodeCard::new("store");
    frame.card_mut(NodeId(0)).value = "value 1".into();
    let node = &frame.nodes[0];
    let label = playground_scene::topology::describe_node(session.meta(), node, &frame.annotations);
    assert_eq!(label, format!("{}, store, value 1", node.name));
}

#[test]
fn a_pile_of_messages_on_one_link_has_one_label() {
    let picture =
        draw(&mut scenario_at("anti-entropy", Some("more-and-more"), 13), FULL, Placement::Ring, 0.0);
    let labels = words(&picture, "flight");
    assert!(labels.len() == 1 && labels[0].ends_with(" and 12 more"), "{labels:?}");
}

#[test]
fn a_crowded_stage_labels_only_what_the_step_has_sent() {
    let picture =
        draw(&mut scenario_at("pbft", Some("too-many-traitors"), 27), BESIDE_FIGURE, Placement::Ring, 0.0);
    assert_eq!(words(&picture, "flight"), ["commit #2"]);
}

#[test]
fn messages_of_a_node_to_itself_share_a_label() {
    let picture = draw(&mut scenario_at("mapreduce", Some("keep-maps"), 251), FULL, Placement::Ring, 0.0);
    assert_eq!(words(&picture, "flight"), ["fetch M1 and 2 more", "fetch M2"]);
}
