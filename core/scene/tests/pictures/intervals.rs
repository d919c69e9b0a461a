//! Figures with intervals on a time axis.

use crate::support::texts;
use playground_core::registry::find;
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
