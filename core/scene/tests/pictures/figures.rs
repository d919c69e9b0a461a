//! The systems' figures.

use crate::figure_nodes::target_faults;
use crate::stage::desktop_faults;
use crate::support::{faults, texts};
use all_systems::find;
use playground_core::registry::catalogue;
use playground_core::session::Session;
use playground_core::view::Lens;
use playground_scene::Picture;
use playground_scene::figures::{Canvas, with_captions};

/// The room for the figures on a desktop, in a frame and on a phone.
const ROOMS: [(f64, f64); 3] = [(680.0, 620.0), (660.0, 300.0), (350.0, 380.0)];

/// Returns the figures of the current step in each room, with its width.
fn pictures(session: &mut Session) -> Vec<(f64, Picture)> {
    let (figures, frame, meta) = (session.figures(), &session.frame(&Lens::default()), session.meta());
    let in_room = |(width, height)| {
        let canvas = Canvas { width, height, meta, frame };
        let count = figures.len();
        figures.iter().map(move |figure| (width, with_captions(figure, &canvas.for_figure(figure, count))))
    };
    ROOMS.into_iter().flat_map(in_room).collect()
}

#[test]
fn every_figure_of_every_scenario_fits_its_room_can_be_read_and_has_selectable_nodes() {
    let mut found = vec![];
    for entry in playground_quickjs::catalogue(catalogue()).all() {
        for scenario in entry.scenarios {
            let mut session = entry.scenario(scenario.id).unwrap().session;
            for third in 0..=3 {
                let step = session.seek(session.length() * third / 3);
                let frame = session.frame(&Lens::BARE);
                for (index, (width, picture)) in pictures(&mut session).into_iter().enumerate() {
                    let name = format!("figure {}/{}@{step} {width} {index}", entry.meta.slug, scenario.id);
                    let cut = texts(&picture).into_iter().filter(|(text, _)| text.content.ends_with('…'));
                    found.extend(cut.map(|(text, _)| format!("{name}: “{}” is cut", text.content)));
                    found.extend(target_faults(&name, &picture, &frame));
                    found.extend(faults(&name, &Picture { width, ..picture }));
                }
            }
            found.extend(desktop_faults(&format!("{}/{}", entry.meta.slug, scenario.id), &mut session));
        }
    }
    assert!(found.is_empty(), "{}", found.join("\n"));
}

#[test]
fn the_quorum_sets_keep_their_labels_in_every_room() {
    let mut session = find("quorum").unwrap().scenario("one-in-common").unwrap().session;
    session.seek(23);
    let pictures = pictures(&mut session);
    assert_eq!(pictures.len(), ROOMS.len());
    for (width, picture) in pictures {
        for label in ["R + W > N", "Write quorum", "Read quorum", "out of date"] {
            assert!(texts(&picture).iter().any(|(text, _)| text.content == label), "{label} at {width}");
        }
    }
}

#[test]
fn five_logs_fit_under_the_topology_on_a_phone() {
    let mut session = find("raft").unwrap().scenario("partitioned-leader").unwrap().session;
    session.seek(254);
    let (figure, frame) = (session.figures().remove(0), &session.frame(&Lens::BARE));
    let canvas = Canvas { width: 366.0, height: 170.0, meta: session.meta(), frame };
    let picture = playground_scene::figures::draw(&figure, &canvas);
    assert_eq!(
        (picture.width, picture.height),
        (366.0, 194.0),
        "five rows, the ruler and one line of legend"
    );
    assert_eq!(faults("five logs", &picture), [""; 0]);
}

#[test]
fn rafts_logs_keep_their_marks_under_the_topology_of_a_phone() {
    let mut session = find("raft").unwrap().scenario("figure-8").unwrap().session;
    session.seek(96);
    let (figures, frame, meta) = (session.figures(), &session.frame(&Lens::BARE), session.meta());
    let picture = with_captions(&figures[0], &Canvas { width: 350.0, height: 170.0, meta, frame });
    for mark in ["commit index", "leader’s nextIndex"] {
        assert!(texts(&picture).iter().any(|(text, _)| text.content == mark), "{mark}");
    }
}
