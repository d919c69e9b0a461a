//! The picture of an embedded run at each width, and the files in `static/element/posters/`, which the element shows and prints until
//! its frame has loaded. To regenerate those files, run `cargo xtask generate catalogue`.

use crate::markup::Markup;
use crate::support::faults;
use expect_test::expect_file;
use playground_core::registry::{Entry, catalogue};
use playground_core::session::Session;
use playground_course::pair::{Follower, titles};
use playground_engine::view::Lens;
use playground_scene::figures::Canvas;
use playground_scene::stage::compact::{self, BESIDE_WIDTH_MIN, GAP, TITLE_HEIGHT, TOPOLOGY_SHARE};
use playground_scene::stage::pair::{self, Side};
use playground_scene::topology::{self, Placement, Still};
use playground_scene::{Anchor, Color, Font, Picture, flow};
use std::collections::BTreeSet;

const FOLDER: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../static/element/posters");

/// The width of a frame, the height that its picture has, and the least zoom that a figure may get there.
const FRAMES: [(f64, f64, f64); 3] = [(360.0, 530.0, 0.5), (760.0, 400.0, 0.7), (1_000.0, 400.0, 0.7)];
/// The margin at each side of the picture.
const MARGIN: f64 = 8.0;

fn systems() -> impl Iterator<Item = &'static Entry> {
    catalogue().iter().chain(playground_quickjs::catalogue(&[]).all())
}

/// Returns what is cut off, covered or too small in a frame, at the session's current step.
fn frame_faults(
    name: &str,
    session: &mut Session,
    (frame_width, height, zoom_min): (f64, f64, f64),
) -> Vec<String> {
    let mut frame = session.frame(&Lens::default());
    let (meta, width) = (session.meta(), frame_width - 2.0 * MARGIN);
    let figures = session.illustrate(&mut frame);
    frame.annotations.topology_place = compact::topology_place(frame_width);
    let frame = &frame;
    let (topology_room, figure_room) = match (figures.is_empty(), frame_width < BESIDE_WIDTH_MIN) {
        (true, _) => ((width, height), (0.0, 0.0)),
        (false, true) => ((width, TOPOLOGY_SHARE * height), (width, (1.0 - TOPOLOGY_SHARE) * height)),
        (false, false) => ((TOPOLOGY_SHARE * width, height), ((1.0 - TOPOLOGY_SHARE) * width - GAP, height)),
    };
    let zoom = compact::topology_zoom_max(topology_room.0, topology_room.1).min(1.0);
    let options = Still {
        width: topology_room.0 / zoom,
        height: topology_room.1 / zoom,
        placement: Placement::default(),
        now_us: frame.now.us() as f64,
        marked: &[],
    };
    let name = format!("embed {name}@{} {frame_width}", frame.step);
    let mut found = faults(&name, &topology::still(meta, frame, &options));
    // Labels of messages may touch in a small topology.
    found.retain(|fault| fault.ends_with("leaves the picture"));
    let room = Canvas { width: figure_room.0, height: figure_room.1 - TITLE_HEIGHT, meta, frame };
    for (index, figure) in figures.iter().enumerate() {
        let drawn = compact::fit(figure, &room, f64::MAX);
        found.extend(faults(&format!("{name} {index}"), &drawn.picture));
        let (drawn_width, drawn_height) =
            (drawn.picture.width * drawn.zoom, drawn.picture.height * drawn.zoom);
        if drawn.zoom < zoom_min || drawn_width > room.width + 1.0 || drawn_height > room.height + 1.0 {
            found.push(format!("{name}: {drawn_width:.0} × {drawn_height:.0} at the zoom {:.2}", drawn.zoom));
        }
    }
    found
}

/// The width and height of a poster's picture.
const POSTER_SIZE: (f64, f64) = (FRAMES[1].0 - 2.0 * MARGIN, FRAMES[1].1);

/// Draws the session's current step: the topology beside a figure, or the two sides of a pair.
fn picture(session: &mut Session) -> Picture {
    let (width, height) = POSTER_SIZE;
    if let Some((mut follower, mut second)) = Follower::open(all_systems::catalogue(), session).unwrap() {
        let (time, [title, other_title]) = (session.now(), titles([session, &second]));
        follower.follow(session, &mut second, time);
        let sides = [Side::at(session, time, title), Side::at(&mut second, time, other_title)];
        return pair::still(&sides, width - 2.0 * MARGIN, height - TITLE_HEIGHT, false).padded(MARGIN, 0.0);
    }
    let frame = &mut session.frame(&Lens::default());
    let figures = session.illustrate(frame);
    let marked = topology::concerned_nodes(&session.findings(), frame);
    compact::still(&figures, &marked, &Canvas { width, height, meta: session.meta(), frame })
}

/// Returns an SVG file with a title, the picture of the session's current step, and a text.
fn poster(session: &mut Session, title: &str, text: &str) -> String {
    let (frame_width, width) = (FRAMES[1].0, POSTER_SIZE.0);
    let paragraph = |text, font, color| {
        flow::paragraph(text, font, color, width - 2.0 * MARGIN, Anchor::Start).padded(MARGIN, MARGIN)
    };
    let parts = [
        paragraph(title, Font::new(15.0).bold(), Color::Ink),
        picture(session),
        paragraph(text, Font::new(14.0), Color::Ink),
    ];
    let Markup { elements, height, .. } =
        Markup::in_color(flow::column(parts, 0.0, Anchor::Start).padded(MARGIN, 0.0));
    format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 {frame_width} {height:.0}\" font-family=\"Inter,Helvetica,Arial,sans-serif\" \
         stroke-linejoin=\"round\">{elements}</svg>\n"
    )
}

#[test]
fn each_scenario_has_a_current_poster_and_is_whole_in_a_frame_of_any_width() {
    let (mut names, mut found) = (BTreeSet::new(), vec![]);
    let mut check_poster = |name: String, poster: String| {
        expect_file![format!("{FOLDER}/{name}")].assert_eq(&poster);
        names.insert(name);
    };
    for entry in systems() {
        let (slug, system) = (entry.meta.slug, entry.meta.title);
        for (index, scenario) in entry.named_runs().enumerate() {
            let session = &mut entry.scenario(scenario.id).unwrap().without_empty_start().session;
            let has_begun = session.present() > 0 || !session.messages_in_flight().is_empty();
            assert!(has_begun, "{slug}/{} opens before anything has happened", scenario.id);
            let title = format!("{system} · {}", scenario.title);
            let story = compact::story(scenario.caption);
            check_poster(format!("{slug}.{}.svg", scenario.id), poster(session, &title, &story));
            for step in [session.present(), session.length()] {
                session.seek(step);
                for frame in FRAMES {
                    found.extend(frame_faults(&format!("{slug}/{}", scenario.id), session, frame));
                }
            }
            if index == 0 {
                let text = format!("The picture is an example, not this run. {}", entry.meta.summary);
                check_poster(format!("{slug}.svg"), poster(session, system, &text));
            }
        }
    }
    assert!(found.is_empty(), "{}", found.join("\n"));
    let files =
        std::fs::read_dir(FOLDER).unwrap().map(|file| file.unwrap().file_name().into_string().unwrap());
    assert_eq!(BTreeSet::from_iter(files), names);
}
