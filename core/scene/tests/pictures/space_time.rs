//! The space-time diagrams. The tests of figures also cover those that are a system's own figure.

use crate::support::{faults, texts};
use all_systems::find;
use playground_core::id::NodeId;
use playground_core::registry::catalogue;
use playground_core::session::Session;
use playground_core::time::Time;
use playground_core::view::{Lens, StrokeEnd};
use playground_scene::figures::{Canvas, draw};
use playground_scene::space_time::{
    Annotations, Columns, Note, Ordered, RunPage, Stamps, Still, Strip, still,
};
use playground_scene::{Color, Form, Picture, Shape, Story};

fn played(slug: &str, scenario: &str) -> Session {
    let mut session = find(slug).unwrap().scenario(scenario).unwrap().session;
    session.seek(session.length());
    session
}

fn handout(
    session: &mut Session,
    (since, until): (u64, u64),
    annotations: &Annotations,
    up_to: u64,
) -> Picture {
    let lanes: Vec<_> =
        session.frame(&Lens::BARE).nodes.into_iter().map(|node| (node.id, node.name)).collect();
    let excerpt = &session.excerpt(since, until);
    still(&Still { meta: session.meta(), excerpt, lanes: &lanes, width: 900.0, annotations }, up_to)
}

fn words(picture: &Picture) -> Vec<String> {
    texts(picture).iter().map(|(text, _)| text.content.clone()).collect()
}

fn crosses(shapes: &[Shape]) -> usize {
    let count = |shape: &Shape| match &shape.form {
        Form::Group(shapes) => crosses(shapes),
        _ => usize::from(shape.style.stroke == Some((Color::Ink, 2.0))),
    };
    shapes.iter().map(count).sum()
}

#[test]
fn the_diagrams_of_every_system_can_be_read_at_every_size() {
    let mut found = vec![];
    for entry in catalogue() {
        let mut session = played(entry.meta.slug, entry.scenarios[0].id);
        let step = session.seek(session.length().min(600) / 2);
        let (meta, mut frame) = (session.meta(), session.frame(&Lens::BARE));
        session.illustrate(&mut frame);
        let story = Story::of(&frame);
        for size in [(1000.0, 560.0), (660.0, 300.0), (340.0, 380.0)] {
            let clocks = if frame.nodes.len() <= 10 { Stamps::Vector } else { Stamps::Lamport };
            for stamps in [Stamps::None, clocks] {
                let ordered = Ordered::new(session.excerpt(0, 600), frame.nodes.len(), stamps);
                for is_to_scale in [false, true] {
                    let page = RunPage::new(
                        meta,
                        &frame,
                        &story,
                        &ordered,
                        Columns::around(&ordered, step, size.0),
                        size,
                        is_to_scale,
                    );
                    let mut picture = page.backdrop;
                    picture.shapes.extend(page.messages.into_iter().map(|(.., shape)| shape));
                    picture.shapes.extend(page.events.into_iter().map(|(.., shape)| shape));
                    found.extend(faults(
                        &format!("run {} {} {stamps:?} {is_to_scale}", meta.slug, size.0),
                        &picture,
                    ));
                }
            }
            let strip = Strip::new(&frame, (Time(0), frame.now), size.0, 80.0 / frame.nodes.len() as f64);
            let content = session.space_time(Time(0), frame.now, 100);
            let looks = session.stroke_looks(&content.strokes);
            let diagram = strip.diagram(meta, &frame, &story, &content, &looks, false);
            let names = words(&diagram.picture(size.0));
            assert!(frame.nodes.len() > 7 || frame.nodes.iter().all(|node| names.contains(&node.name)));
            found.extend(faults(&format!("strip {} {}", meta.slug, size.0), &diagram.picture(size.0)));
        }
        let picture = handout(&mut session, (0, 80), &Annotations::default(), 80);
        found.extend(faults(&format!("still {}", meta.slug), &picture));
    }
    assert!(found.is_empty(), "{}", found.join("\n"));
}

#[test]
fn pbft_shows_every_phase_and_threshold_in_a_frame_and_on_a_phone() {
    let mut session = played("pbft", "equivocating-primary");
    session.seek(124);
    let (figure, frame) = (session.figures().remove(0), &session.frame(&Lens::BARE));
    for (width, height) in [(900.0, 520.0), (620.0, 520.0), (660.0, 220.0), (420.0, 150.0), (340.0, 300.0)] {
        let picture = draw(&figure, &Canvas { width, height, meta: session.meta(), frame });
        let mut shown: Vec<_> = words(&picture).iter().map(|word| word.replace(' ', "")).collect();
        assert_eq!(shown.iter().filter(|word| *word == "primary").count(), 1, "n2 is no primary in view 0");
        shown.retain(|word| word.contains('=') || word == "request");
        let logs = shown.split_off(7);
        assert_eq!(logs, ["H=16", "x=11"].repeat(4), "{width}");
        assert_eq!(shown, ["request", "2f=2", "2f+1=3", "2f+1=3", "2f=2", "2f+1=3", "f+1=2"], "{width}");
        assert_eq!(faults(&format!("phases {width}"), &Picture { width, ..picture }), [""; 0]);
    }
}

#[test]
fn two_views_and_the_change_between_them_fit_the_page() {
    let mut session = played("pbft", "twin-no-certificates");
    session.seek(60);
    let (figure, frame) = (session.figures().remove(0), &session.frame(&Lens::BARE));
    for width in [600.0, 620.0] {
        let picture = draw(&figure, &Canvas { width, height: 484.0, meta: session.meta(), frame });
        assert!(picture.height <= 484.0, "{width}: {}", picture.height);
        assert!(words(&picture).contains(&"Not shown: request, relay.".into()), "{width}");
        assert_eq!(faults("two views", &picture), [""; 0]);
    }
}

#[test]
fn arrows_have_the_labels_of_the_topology_and_the_legend_has_no_codes() {
    let mut session = played("raft", "first-election");
    let shown = words(&handout(&mut session, (0, 9), &Annotations::default(), 9));
    session.seek(1);
    let mut frame = session.frame(&Lens::BARE);
    session.illustrate(&mut frame);
    assert!(shown.contains(frame.flights[0].label.as_ref().unwrap()), "{shown:?}");
    assert!(!shown.contains(&"RequestVote".into()), "the legend has the words of the arrows: {shown:?}");
    for word in shown.iter().flat_map(|text| text.split(' ')) {
        assert!(session.meta().messages.iter().all(|kind| kind.code != word), "{word}");
    }
}

#[test]
fn a_still_of_two_thousand_steps_numbers_each_once() {
    let mut session = played("raft", "first-election");
    session.seek(2_100);
    let picture = handout(&mut session, (100, 2_100), &Annotations::default(), 2_100);
    assert!(words(&picture).iter().filter_map(|word| word.parse::<u64>().ok()).eq(100..=2_100));
}

#[test]
fn a_still_names_a_phase_of_one_step_in_a_note() {
    let mut session = played("pbft", find("pbft").unwrap().scenarios[0].id);
    let picture = handout(&mut session, (0, 30), &Annotations::default(), 30);
    assert!(words(&picture).contains(&"Phase “pre-prepare” of request 1 from c1: x ← 5".into()));
}

#[test]
fn overlays_line_up_and_tell_nothing_early() {
    let mut session = played("raft", find("raft").unwrap().scenarios[0].id);
    let losses = session.excerpt(0, 600).messages.into_iter().filter_map(|message| match message.end {
        StrokeEnd::Lost { step, .. } => Some(step),
        _ => None,
    });
    let step = losses.min().unwrap();
    let note = Note { step, text: "It is lost".into(), is_key: true, is_harmful: false };
    let annotations =
        Annotations { notes: vec![note], partitions: vec![(step - 3, None)], ..Annotations::default() };
    let [before, after, whole] = [step - 1, step, step + 20]
        .map(|up_to| handout(&mut session, (step - 15, step + 20), &annotations, up_to));
    // The legend has one cross.
    assert_eq!([&before, &after].map(|it| crosses(&it.shapes)), [1, 2]);
    assert_eq!([&before, &after].map(|it| words(it).contains(&"It is lost".into())), [false, true]);
    let bold = |picture| texts(picture).into_iter().filter(|(text, _)| text.font.is_bold).collect::<Vec<_>>();
    for (name, picture) in [("before", &before), ("after", &after)] {
        assert_eq!((picture.width, picture.height), (whole.width, whole.height));
        assert!(bold(picture).iter().all(|text| bold(&whole).contains(text)));
        assert_eq!(faults(&format!("overlay {name}"), picture), [""; 0]);
    }
}

fn has_stroke(shape: &Shape, color: Color) -> bool {
    shape.style.stroke.is_some_and(|(own, _)| own == color)
        || matches!(&shape.form, Form::Group(shapes) if shapes.iter().any(|shape| has_stroke(shape, color)))
}

#[test]
fn a_message_has_the_colour_of_its_value_in_the_page_and_in_the_strip() {
    let mut session = played("paxos", "twin-forget-promise");
    let meta = session.meta();
    let ordered = Ordered::new(session.excerpt(0, 34), session.frame(&Lens::BARE).nodes.len(), Stamps::None);
    let mut colors = vec![];
    for step in 1..=34 {
        session.seek(step);
        let mut frame = session.frame(&Lens::BARE);
        session.illustrate(&mut frame);
        let story = Story::of(&frame);
        let columns = Columns::around(&ordered, step, 900.0);
        let page = RunPage::new(meta, &frame, &story, &ordered, columns, (900.0, 500.0), false);
        let content = session.space_time(Time(0), frame.now, 100);
        let looks = session.stroke_looks(&content.strokes);
        let strip = Strip::new(&frame, (Time(0), Time(1_000_000)), 900.0, 12.0)
            .diagram(meta, &frame, &story, &content, &looks, false);
        for (flight, look) in frame
            .flights
            .iter()
            .map(|flight| (flight, &flight.look))
            .filter(|(flight, _)| flight.sent_step == step)
        {
            let color = look.unwrap().tone.map_or(Color::Ink2, Color::from);
            assert!(
                page.messages.iter().any(|(id, _, shape)| *id == flight.id && has_stroke(shape, color)),
                "{step}"
            );
            assert!(
                strip.messages.iter().any(|own| own.id == Some(flight.id) && own.color == color),
                "{step}"
            );
            if !colors.contains(&color) {
                colors.push(color);
            }
        }
    }
    assert_eq!(colors.len(), 3, "no value, apple and banana");
}

#[test]
fn a_lane_has_the_nickname_and_the_legend_explains_the_colours() {
    let mut session = played("paxos", "twin-forget-promise");
    let mut frame = session.frame(&Lens::BARE);
    session.illustrate(&mut frame);
    frame.card_mut(NodeId(0)).nickname = "Alice".into();
    let annotations = Annotations { story: Story::of(&frame), ..Annotations::default() };
    let shown = words(&handout(&mut session, (0, 34), &annotations, 34));
    assert!(shown.contains(&format!("{} Alice", frame.nodes[0].name)), "{shown:?}");
    let ordered = Ordered::new(session.excerpt(0, 34), frame.nodes.len(), Stamps::None);
    let columns = Columns::around(&ordered, 34, 350.0);
    let story = &annotations.story;
    let phone = RunPage::new(session.meta(), &frame, story, &ordered, columns, (350.0, 400.0), false);
    let shown = words(&phone.backdrop);
    assert!(phone.backdrop.height <= 400.0, "the whole legend is in view");
    for word in ["Alice", "apple", "banana"] {
        assert!(shown.iter().any(|text| text.contains(word)), "{word}: {shown:?}");
    }
}
