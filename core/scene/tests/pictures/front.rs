//! Writes the generated part of the front page: the recording of its cluster, and the pictures under the cluster.
//!
//! The markup around the recording equals that of `web/src/components/page/front.rs`, which takes its place.

use crate::animation::{animate, shown_during};
use crate::thumbnails::{course_file, symbol_line, system_picture};
use playground_course::lesson::{self, Lesson};
use playground_course::live::{Screen, front};
use playground_engine::protocol::MainAction;
use playground_scene::slide::{Room, Survey};
use playground_scene::stage::front::{NARROW_TOPOLOGY, WIDE_TOPOLOGY, logs};
use playground_scene::topology::{Placement, Still, without_legend};
use playground_scene::{Anchor, BoxStyle, Color, Font, Picture, flow, svg};

/// The width at which the pictures of the three entries are laid out.
const ENTRY_WIDTH: f64 = 360.0;

/// Returns the name and the content of the file for a wide window, and of the file for a phone.
pub(crate) fn files() -> [(&'static str, String); 2] {
    let entry = all_systems::find(front::SLUG).unwrap();
    let mut playback = front::open(entry, 0).unwrap();
    let screens = Vec::from_iter((0..=front::RECORDED_MS / front::TICK_MS).map(|_| {
        let screen = playback.screen();
        playback.advance(front::TICK_MS);
        screen
    }));
    let topology = |(width, height)| {
        recording("front-topology", &screens, |Screen { frame, .. }| {
            let now_us = frame.now.us() as f64;
            let options = Still { width, height, placement: Placement::Ring, now_us, marked: &[] };
            without_legend(entry.meta, frame, &options).0
        })
    };
    let logs =
        recording("front-logs", &screens, |screen| logs(&screen.figures[0], entry.meta, &screen.frame));
    let buttons = front::actions(entry).into_iter().enumerate().map(|(index, action)| {
        let class = if index == 0 {
            " primary"
        } else if action == MainAction::REPAIR {
            " is-absent"
        } else {
            ""
        };
        format!("<button type=\"button\" class=\"button{class}\">{}</button>", action.label)
    });
    let (sentence, buttons, symbols) = (sentences(&screens), String::from_iter(buttons), symbols());
    let file = |pictures: String| {
        format!(
            "<main class=\"front-run\" data-still-ms=\"{}\">\n<h2>Raft</h2>\n<div class=\"front-picture\" role=\"img\" aria-label=\"A Raft cluster elects a leader\">\n{pictures}</div>\n\
             <div class=\"front-sentence\" aria-hidden=\"true\">{sentence}</div>\n\
             <div class=\"front-buttons\">{buttons}<button type=\"button\" class=\"quiet\">Pause</button></div>\n</main>\n\
             <svg class=\"front-symbols\" aria-hidden=\"true\">\n{symbols}</svg>\n",
            front::STILL_MS
        )
    };
    [("front-wide", file(topology(WIDE_TOPOLOGY) + &logs)), ("front-narrow", file(topology(NARROW_TOPOLOGY)))]
}

fn recording(class: &str, screens: &[Screen], draw: impl Fn(&Screen) -> Picture) -> String {
    let Picture { width, height, .. } = draw(&screens[0]);
    let (pictures, steps): (Vec<_>, _) =
        screens.iter().map(|screen| (draw(screen).shapes, screen.frame.step)).unzip();
    let markup = animate(&pictures, steps, front::TICK_MS);
    format!(
        "<div class=\"{class}\"><svg viewBox=\"0 0 {width} {height}\" stroke-linejoin=\"round\" translate=\"no\">{markup}</svg></div>\n"
    )
}

/// Returns the sentences as paragraphs in an SVG element, whose clock shows each sentence at its time.
fn sentences(screens: &[Screen]) -> String {
    let all = Vec::from_iter(screens.iter().map(|screen| front::sentence(&screen.narration, &screen.frame)));
    let mut start = 0;
    let paragraphs = all.chunk_by(|one, next| one == next).map(|same| {
        let ticks = start..start + same.len();
        start = ticks.end;
        let timing = shown_during(&ticks, all.len(), front::TICK_MS);
        format!("<g display=\"none\">{timing}<foreignObject width=\"100%\" height=\"100%\"><p>{}</p></foreignObject></g>", svg::escape(&same[0]))
    });
    format!("<svg>{}</svg>", String::from_iter(paragraphs))
}

/// Returns the pictures that the template in `static/index.html` refers to.
fn symbols() -> String {
    let system = |slug| system_picture(all_systems::find(slug).unwrap());
    let lesson = |file| {
        lesson::check(
            playground_quickjs::catalogue(playground_core::registry::catalogue()),
            &course_file(file),
            &mut |_| (),
        )
        .lesson
        .unwrap()
    };
    let mut pictures = Vec::from(
        ["pbft", "quorum", "paxos", "hash-ring", "two-phase-commit"].map(|slug| (slug, system(slug))),
    );
    pictures
        .extend([("prediction", prediction(&lesson("raft.md"))), ("slide", slide(&lesson("quorums.md")))]);
    pictures.into_iter().map(|(name, picture)| symbol_line(&format!("front-{name}"), picture)).collect()
}

/// Draws the first prediction of a lesson.
fn prediction(lesson: &Lesson) -> Picture {
    let prediction = lesson.predictions().next().unwrap();
    let font = Font::new(15.0);
    let question = flow::paragraph(&prediction.question, font.bold(), Color::Ink, ENTRY_WIDTH, Anchor::Start);
    let options = prediction.options.iter().map(|option| {
        let text = flow::paragraph(option, font, Color::Ink, ENTRY_WIDTH - 24.0, Anchor::Start);
        text.padded(11.0, 8.0).boxed(BoxStyle::outlined(Color::Edge, 1.0), 6.0)
    });
    flow::column([question].into_iter().chain(options), 10.0, Anchor::Start).padded(2.0, 2.0)
}

/// Draws a lesson's title over the picture that a presentation shows for the lesson's second page.
fn slide(lesson: &Lesson) -> Picture {
    let run = &lesson.pages[1].run;
    let mut session = all_systems::find(&run.protocol).unwrap().open(run).unwrap();
    let (width, height) = (1.4 * ENTRY_WIDTH, 0.8 * ENTRY_WIDTH);
    let still = Survey::of(&mut session, None).still(&Room { zoom: 1.0, ..Room::new(width, height) });
    let title = flow::text(&lesson.title, Font::new(24.0).bold(), Color::Ink);
    flow::column([title, still.picture], 12.0, Anchor::Start)
}
