use super::cluster::Cluster;
use super::cuts::Cuts;
use super::*;
use crate::topology::Fences;
use crate::{Form, Shape};
use playground_recording::{Endpoint, Fault, FaultKind, Setup, Workload};
use std::rc::Rc;

/// Returns a recording in which n0 sends messages to n1 without latency, one in each microsecond.
fn recording(node_count: u32, message_count: u64) -> Recording {
    let mut recording =
        Recording::new(Setup::new(Workload::Broadcast), (0..node_count).map(|node| format!("n{node}")));
    let others =
        [("c1", EndpointKind::Client), ("lin-kv", EndpointKind::Service), ("c2", EndpointKind::Client)];
    recording.endpoints.extend(others.map(|(name, kind)| Endpoint { name: name.into(), kind }));
    recording.messages.extend((0..message_count).map(|time_us| playground_recording::Message {
        from: EndpointId(0),
        to: EndpointId(1),
        sent_us: time_us,
        body: r#"{"type":"gossip"}"#.into(),
        is_truncated: false,
        is_duplicate: false,
        delivery: Delivery::Delivered { time_us },
    }));
    recording.duration_us = message_count;
    recording
}

fn ending_with(kind: FaultKind, recording: Recording) -> Recording {
    Recording { faults: vec![Fault { kind, start_us: recording.duration_us, end_us: None }], ..recording }
}

fn pairs(pairs: impl IntoIterator<Item = (u32, u32)>) -> Vec<(EndpointId, EndpointId)> {
    pairs.into_iter().map(|(from, to)| (EndpointId(from), EndpointId(to))).collect()
}

fn at<T>(recording: Recording, step: usize, look: impl FnOnce(&Moment<'_>) -> T) -> T {
    let (places, timeline) = (&Places::new(&recording), &Timeline::new(Rc::new(recording)));
    look(&Moment {
        timeline,
        places,
        step,
        now_us: timeline.events()[step].time_us,
        selected: None,
        evidence: None,
        marks_unresponsive: false,
        reached: &[],
    })
}

/// Counts the shapes of a class.
fn count(shapes: &[Shape], class: &str) -> usize {
    let within = |shape: &Shape| {
        let own =
            usize::from(shape.attributes.iter().any(|(name, value)| *name == "class" && value == class));
        own + if let Form::Group(children) = &shape.form { count(children, class) } else { 0 }
    };
    shapes.iter().map(within).sum()
}

#[test]
fn clients_share_the_last_place() {
    let places = Places::new(&recording(2, 0));
    assert_eq!(places.names, ["n0", "n1", "lin-kv", "clients"]);
    assert_eq!([0, 1, 2, 3, 4].map(|id| places.of(EndpointId(id))), [0, 1, 3, 2, 3]);
}

#[test]
fn places_lie_apart_and_on_the_stage() {
    for (width, height) in [(1_050.0, 620.0), (700.0, 520.0), (390.0, 340.0)] {
        for node_count in 1..=60 {
            let Cluster { places, .. } = at(recording(node_count, 0), 0, |moment| {
                Cluster::new(moment.places, &Cuts::at(moment).sides, width, height)
            });
            let areas: Vec<_> = places.spots.iter().map(|spot| spot.card()).collect();
            for (index, area) in areas.iter().enumerate() {
                let is_apart = areas[..index].iter().all(|other| !other.overlaps(area));
                assert!(
                    is_apart && area.is_inside(width, height),
                    "place {index} of {node_count} at {width}"
                );
            }
        }
    }
}

#[test]
fn only_a_complete_partition_has_sides() {
    let drawn = |kind| {
        let shapes =
            at(ending_with(kind, recording(3, 0)), 1, |moment| topology(moment, 900.0, 600.0).shapes);
        ["ground", "tick"].map(|class| count(&shapes, class))
    };
    assert_eq!(drawn(FaultKind::Partition(pairs([(0, 1), (2, 0)]))), [2, 0]);
    assert_eq!(drawn(FaultKind::Partition(pairs([(0, 1)]))), [0, 1]);
    assert_eq!(drawn(FaultKind::OneWay(pairs([(1, 0), (2, 0)]))), [0, 2]);
}

#[test]
fn each_side_is_one_area_whichever_nodes_it_has() {
    let alternating = FaultKind::Partition(pairs([(0, 1), (0, 3), (2, 1), (2, 3)]));
    at(ending_with(alternating, recording(4, 0)), 1, |moment| {
        assert_eq!(count(&topology(moment, 900.0, 600.0).shapes, "ground"), 2);
    });
}

#[test]
fn a_cut_stops_a_message_on_its_senders_side() {
    at(ending_with(FaultKind::Partition(pairs([(0, 1), (0, 2)])), recording(3, 0)), 1, |moment| {
        let cluster = Cluster::new(moment.places, &Cuts::at(moment).sides, 900.0, 600.0);
        let (fences, way) = (Fences::between(Cuts::at(moment).sides, &cluster.nodes), cluster.arrow(0, 1));
        let stop = fences.stop(NodeId(0), NodeId(1), &way);
        assert_eq!(
            [stop, stop + 0.08].map(|fraction| fences.voronoi.side_at(way.at(fraction))),
            [Some(0), Some(1)]
        );
    });
}

/// Returns nine nodes, of which the lower and the higher of a pair are neighbours if `is_link` says so.
fn offering(is_link: fn(u32, u32) -> bool) -> Recording {
    let mut recording = recording(9, 0);
    recording.setup.topology = (0..9)
        .map(|a: u32| (0..9).filter(|b| a != *b && is_link(a.min(*b), a.max(*b))).map(EndpointId).collect())
        .collect();
    recording
}

#[test]
fn a_grid_and_a_tree_are_laid_out_by_their_links() {
    let root = |recording: &Recording| {
        Places::new(recording).offered.map(|offered| (offered.positions[0].x, offered.positions[0].y))
    };
    let grid = offering(|a, b| b == a + 3 || b == a + 1 && b % 3 > 0);
    let [tree, line, total] =
        [offering(|a, b| a == (b - 1) / 2), offering(|a, b| b == a + 1), offering(|_, _| true)];
    assert_eq!([&grid, &tree, &line, &total].map(root), [Some((-1.0, -1.0)), Some((0.0, 0.0)), None, None]);

    let isolated_corner = FaultKind::Partition(pairs((1..9).map(|node| (0, node))));
    let shapes = at(ending_with(isolated_corner, grid), 1, |moment| topology(moment, 900.0, 600.0).shapes);
    assert_eq!(["tick", "ground", "side-name"].map(|class| count(&shapes, class)), [2, 0, 9]);
}

#[test]
fn of_many_cuts_those_of_the_selected_node_are_drawn_and_the_legend_says_so() {
    let ring = FaultKind::OneWay(pairs((0..25).map(|node| (node, (node + 12) % 25))));
    at(ending_with(ring, recording(25, 0)), 1, |moment| {
        let moment = Moment { selected: Some(Subject::Node(NodeId(3))), ..*moment };
        assert_eq!(Cuts::at(&moment).single, [(NodeId(3), NodeId(15), true), (NodeId(16), NodeId(3), true)]);
        assert_eq!(topology_legend(&moment).pop().unwrap().1, "cut in this direction (only those of n3)");
    });
}

#[test]
fn messages_without_latency_stay_for_some_steps_but_not_into_a_fault() {
    let arrows = |step| {
        let recording = ending_with(FaultKind::Crash(EndpointId(1)), recording(2, 20));
        at(recording, step, |moment| count(&topology(moment, 900.0, 600.0).shapes, "stroke"))
    };
    assert_eq!([0, 1, 2, 3, 40, 41].map(arrows), [0, 1, 1, 2, 5, 0]);
}

#[test]
fn the_space_time_diagram_has_the_current_step_and_does_not_grow_with_the_recording() {
    let drawn = |message_count, step| {
        at(recording(2, message_count), step, |moment| space_time(moment, 800.0, 400.0))
    };
    for step in 0..=81 {
        let Form::Group(columns) = &drawn(40, step).shapes[0].form else { panic!("no columns") };
        assert_eq!(columns.iter().filter(|column| column.style.fill.is_some()).count(), 1, "step {step}");
    }
    assert_eq!(drawn(40, 30), drawn(10_000, 30));
}

#[test]
fn an_arrow_across_a_grid_stays_on_the_stage() {
    let mut grid = recording(25, 0);
    let is_link = |a: u32, b: u32| (a / 5).abs_diff(b / 5) + (a % 5).abs_diff(b % 5) == 1;
    grid.setup.topology =
        (0..25).map(|a| (0..25).filter(|b| is_link(a, *b)).map(EndpointId).collect()).collect();
    let cluster = at(grid, 0, |moment| Cluster::new(moment.places, &Cuts::at(moment).sides, 1_050.0, 640.0));
    for (from, to) in (0..25).flat_map(|from| (0..25).map(move |to| (from, to))) {
        for point in cluster.arrow(from, to).points() {
            assert!((0.0..1_050.0).contains(&point.x) && (0.0..640.0).contains(&point.y), "n{from} to n{to}");
        }
    }
}

/// Returns a run of 10 s with a reply after 1 ms, an error after 100 ms and a timeout after 5 s.
fn three_operations() -> Recording {
    let error = Outcome::Error { code: 11, text: String::new() };
    let ends = [(Outcome::Ok("1".into()), 1_000), (error, 100_000), (Outcome::NoReply, 5_000_000)];
    let operations =
        ends.into_iter().zip([0, 2_000_000, 4_000_000]).map(|((outcome, length_us), invoked_us)| {
            playground_recording::Operation {
                process: 0,
                node: EndpointId(0),
                function: "read".into(),
                input: "null".into(),
                invoked_us,
                completed_us: Some(invoked_us + length_us),
                outcome,
                is_final: false,
            }
        });
    Recording { operations: operations.collect(), duration_us: 10_000_000, ..recording(2, 0) }
}

#[test]
fn the_arrow_of_a_reply_names_the_outcome() {
    let name = |step| at(three_operations(), step, |own| own.transfer(own.event()).unwrap().name.to_owned());
    assert_eq!([1, 2, 3, 4].map(name), ["read", "ok", "read", "error"]);
}

#[test]
fn a_latency_lies_where_the_labels_of_both_axes_say() {
    let value = playground_recording::StableLatency {
        start_us: 6_000_000,
        length_us: 400_000,
        value: 7,
        operations: None,
    };
    let plot = LatencyPlot::new(&three_operations(), &[value], 900.0, 600.0);
    let label = |wanted: &str| {
        let place = |shape: &Shape| match &shape.form {
            Form::Text(text) if text.content == wanted => Some(text.at),
            _ => None,
        };
        plot.shapes.iter().find_map(place).expect(wanted)
    };
    let sample = |time, latency| plot.sample_at(crate::geometry::Point::new(label(time).x, label(latency).y));
    assert_eq!(sample("2 s", "100 ms"), Some(Sample::Operation(1)));
    assert_eq!(sample("6 s", "400 ms"), Some(Sample::Value(7)));
    assert_eq!(sample("2 s", "10 ms"), None);
    assert_eq!(Vec::from_iter(plot.legend.iter().map(|own| &own.1))[..3], ["ok", "error", "timed out"]);
}

/// Counts the texts with this content.
fn count_texts(shapes: &[Shape], content: &str) -> usize {
    let within = |shape: &Shape| match &shape.form {
        Form::Text(text) => usize::from(text.content == content),
        Form::Group(children) => count_texts(children, content),
        _ => 0,
    };
    shapes.iter().map(within).sum()
}

#[test]
fn both_pictures_say_which_nodes_stop_answering() {
    let evidence = Evidence { nodes: vec![EndpointId(1), EndpointId(3)], ..Evidence::default() };
    for (marks_unresponsive, expected) in [(true, 2), (false, 0)] {
        at(recording(5, 1), 2, |moment| {
            let moment = Moment { evidence: Some(&evidence), marks_unresponsive, ..*moment };
            for (width, height) in [(1_050.0, 620.0), (390.0, 340.0)] {
                for picture in [topology(&moment, width, height), space_time(&moment, width, height)] {
                    assert_eq!(count_texts(&picture.shapes, UNRESPONSIVE), expected);
                }
            }
        });
    }
}

#[test]
fn a_fading_arrow_keeps_its_name_and_arrows_on_one_link_have_one_label() {
    let mut recording = recording(3, 3);
    recording.messages[2].to = EndpointId(2);
    let shapes = at(recording, 6, |moment| topology(moment, 900.0, 600.0).shapes);
    assert_eq!(count_texts(&shapes, "gossip"), 2);
}

#[test]
fn a_node_whose_error_ends_the_test_is_marked_only_at_the_end() {
    let ending = Ending::NodeError { node: EndpointId(1), sentence: String::new() };
    let failed = Recording { ending, ..recording(2, 0) };
    let last = at(failed.clone(), 0, |moment| moment.timeline.events().len() - 1);
    let marks = [0, last].map(|step| {
        at(failed.clone(), step, |moment| {
            (moment.failed_place(), topology_legend(moment).iter().any(|(_, label)| label == FAILED))
        })
    });
    assert_eq!(marks, [(None, false), (Some(1), true)]);
}
