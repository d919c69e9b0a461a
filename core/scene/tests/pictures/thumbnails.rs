//! Checks that the catalogue's pictures, in `static/catalogue/thumbnails.svg`, are the systems' current figures.
//! The pictures of the real failures, in `docs/failures/figures.svg`, are checked in the same way.
//!
//! To regenerate them, run `cargo xtask generate catalogue`.

use crate::markup::Markup;
use expect_test::expect_file;
use playground_core::registry::{Entry, catalogue};
use playground_core::session::Session;
use playground_core::view::{Lens, Panel};
use playground_course::lesson;
use playground_scene::figures::{self, Canvas, plot};
use playground_scene::space_time::{Columns, Ordered, RunPage, Stamps};
use playground_scene::{Picture, Story};
use serde_json::Value;

const ROOT: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../..");
/// The width at which a figure is laid out before it is scaled down to a thumbnail, in pixels.
const WIDTH: f64 = 360.0;
const HEIGHT: f64 = 220.0;

/// For each system, the step of its first scenario to show in its thumbnail. Systems that are not listed use the last step.
const STEPS: &[(&str, u64)] = &[
    ("raft", 174),
    ("paxos", 26),
    ("multi-paxos", 46),
    ("two-phase-commit", 12),
    ("pbft", 28),
    ("primary-backup", 80),
    ("quorum", 23),
    ("partition", 87),
    ("anti-entropy", 17),
    ("crdt", 16),
    ("clocks", 8),
    ("clock-sync", 16),
    ("failure-detector", 712),
    ("leader-election", 19),
    ("lock", 29),
    ("retry", 330),
    ("circuit-breaker", 406),
    ("snapshot", 12),
    ("byzantine-generals", 10),
    ("hash-ring", 16),
    ("chain", 3),
    ("swim", 40),
    ("nakamoto", 16),
];

pub(crate) fn system_picture(entry: &Entry) -> Picture {
    let session = entry.scenario(entry.scenarios[0].id).unwrap().session;
    let chosen = STEPS.iter().find(|(slug, _)| *slug == entry.meta.slug);
    let step = chosen.map_or(session.length(), |(_, step)| *step);
    picture(session, step)
}

/// Draws a lesson's first page, and the step at which the sample solution of its task `cause` reaches the goal.
fn failure_pictures(file: &str) -> [Picture; 2] {
    let systems = playground_quickjs::catalogue(catalogue());
    let checked = lesson::check(systems, &course_file(file), &mut |_| ());
    let lesson = checked.lesson.unwrap_or_else(|| panic!("{file}: {:?}", checked.diagnostics));
    let solution = lesson.tasks().find(|task| task.id == "cause").and_then(|task| task.solution.as_ref());
    let run = &solution.unwrap_or_else(|| panic!("{file} needs a task `cause` with a solution")).run;
    [&lesson.pages[0].run, run]
        .map(|run| picture(systems.find(&run.protocol).unwrap().open(run).unwrap(), run.length))
}

pub(crate) fn course_file(name: &str) -> String {
    std::fs::read_to_string(format!("{ROOT}/static/course/{name}")).unwrap()
}

/// Draws a step of a run: its main figure if it has one, else its first chart, else its space-time diagram.
fn picture(mut session: Session, step: u64) -> Picture {
    let step = session.seek(step);
    let (meta, frame) = (session.meta(), &session.frame(&Lens::default()));
    if let Some(figure) = session.figures().first_mut() {
        figure.strip = None;
        let draw = |width| figures::draw(figure, &Canvas { width, height: HEIGHT, meta, frame });
        // A table that does not fit is folded, and becomes too tall for a card.
        return Some(draw(WIDTH))
            .filter(|own| own.height < 1.5 * HEIGHT)
            .unwrap_or_else(|| draw(1.5 * WIDTH));
    }
    for panel in &frame.overview {
        if let Panel::Series(series) = panel {
            return plot::draw_series(series, WIDTH);
        }
    }
    let ordered = Ordered::new(session.excerpt(0, step), frame.nodes.len(), Stamps::None);
    let columns = Columns::around(&ordered, 0, WIDTH);
    let mut page = RunPage::new(meta, frame, &Story::default(), &ordered, columns, (WIDTH, HEIGHT), false);
    page.backdrop.shapes.extend(page.messages.into_iter().map(|(.., shape)| shape));
    page.backdrop
}

/// Returns a `<symbol>` element and a line break.
pub(crate) fn symbol_line(id: &str, picture: Picture) -> String {
    let width = picture.width;
    let Markup { elements, height, .. } = Markup::without_legend(picture);
    assert!(!elements.is_empty(), "{id}");
    format!("<symbol id=\"{id}\" viewBox=\"0 0 {width:.0} {height:.0}\">{elements}</symbol>\n")
}

#[test]
fn the_catalogue_shows_each_system_by_its_current_figure() {
    let mut file = String::from("<svg xmlns=\"http://www.w3.org/2000/svg\" id=\"thumbnails\">\n");
    for entry in catalogue().iter().chain(playground_quickjs::catalogue(&[]).all()) {
        file += &symbol_line(&format!("thumbnail-{}", entry.meta.slug), system_picture(entry));
    }
    expect_file![format!("{ROOT}/static/catalogue/thumbnails.svg")].assert_eq(&(file + "</svg>\n"));
}

#[test]
fn the_manual_shows_each_real_failure_by_its_current_figure() {
    let index: Vec<Value> = serde_json::from_str(&course_file("index.json")).unwrap();
    let mut file = String::from("<svg xmlns=\"http://www.w3.org/2000/svg\">\n");
    for entry in index.iter().filter(|entry| entry["part"] == "Real failures") {
        let name = entry["file"].as_str().unwrap();
        let stem = name.trim_end_matches(".md");
        let [opening, failure] = failure_pictures(name);
        file += &symbol_line(stem, failure);
        // For the lesson's link preview.
        file += &symbol_line(&format!("opening-{stem}"), opening);
    }
    expect_file![format!("{ROOT}/docs/failures/figures.svg")].assert_eq(&(file + "</svg>\n"));
}
