//! Figures with intervals on a time axis.

use crate::support::texts;
use all_systems::find;
use playground_core::view::Lens;
use playground_scene::figures::{Canvas, draw};

#[test]
fn the_legend_explains_a_crash_that_is_too_short_for_its_label() {
    let mut session = find("failure-detector").unwrap().scenario("short-crash").unwrap().session;
    let labels = [0, 145].map(|step| {
        session.seek(step);
        let (figure, frame) = (session.figures().remove(0), &session.frame(&Lens::BARE));
        let picture = draw(&figure, &Canvas { width: 560.0, height: 400.0, meta: session.meta(), frame });
        texts(&picture).iter().filter(|(text, _)| text.content == "crashed").count()
    });
    assert_eq!(labels, [0, 1]);
}

#[test]
fn a_request_in_flight_leaves_the_room_under_a_mark_to_the_request_that_arrived() {
    let mut session = find("lock").unwrap().scenario("slow-write").unwrap().session;
    session.seek(25);
    let figure = session.figures().remove(0);
    let frame = &session.frame(&Lens::BARE);
    let picture = draw(&figure, &Canvas { width: 610.0, height: 560.0, meta: session.meta(), frame });
    let texts = texts(&picture);
    let left = |label: &str| texts.iter().rfind(|(text, _)| text.content == label).unwrap().1.x;
    assert!(left("cat, token 1") < left("dog, token 2"));
}
