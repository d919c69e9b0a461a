//! Pictures of runs whose nodes have long names.

use crate::support::{faults, texts};
use all_systems::{find, open};
use playground_core::time::Time;
use playground_core::view::Lens;
use playground_scene::Story;
use playground_scene::figures::{Canvas, draw};
use playground_scene::space_time::Strip;
use playground_scene::topology::{Placement, Still, still};

const NAMES: [&str; 3] = ["Metadata", "Manchester", "East"];

#[test]
fn long_names_are_whole_in_the_topology_the_strip_and_the_logs() {
    let mut recipe = find("raft").unwrap().scenario("partitioned-leader").unwrap().session.recipe();
    recipe.names.extend((1..).zip(NAMES).map(|(number, name)| (format!("n{number}"), name.into())));
    let mut session = open(&recipe).unwrap();
    session.seek(254);
    let (meta, frame) = (session.meta(), &mut session.frame(&Lens::default()));
    let figures = session.illustrate(frame);
    let (story, content) = (Story::of(frame), session.space_time(Time(0), frame.now, 100));
    for (width, height) in [(366.0, 200.0), (366.0, 340.0), (1_080.0, 640.0)] {
        let now_us = frame.now.us() as f64;
        let options = Still { width, height, placement: Placement::Ring, now_us, marked: &[] };
        let strip = Strip::new(frame, (Time(0), frame.now), width, 16.0);
        for (kind, picture) in [
            ("topology", still(meta, frame, &options)),
            ("strip", strip.diagram(meta, frame, &story, &content, &[], false).picture(width)),
            ("logs", draw(&figures[0], &Canvas { width, height, meta, frame })),
        ] {
            let title = format!("named {kind} {width} {height}");
            let found = faults(&title, &picture);
            for name in NAMES {
                assert!(texts(&picture).iter().any(|(text, _)| text.content == name), "{title}: {name}");
                assert!(!found.iter().any(|fault| fault.contains(name)), "{found:?}");
            }
        }
    }
}
