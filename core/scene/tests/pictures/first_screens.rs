//! Checks the files in `static/first-screens/`, which the page shows while its module loads. Each has a run's title, a sentence, and
//! the pictures of the run's opening step for three sizes of window. To regenerate them, run `cargo xtask generate catalogue`.
//!
//! The rooms below are those that the page's style sheets give the pictures. An end-to-end test checks that the two still agree.

use crate::markup::Markup;
use expect_test::expect_file;
use playground_core::registry::{Entry, catalogue};
use playground_core::session::Session;
use playground_engine::view::figure::{Figure, FigureBody};
use playground_engine::view::{Frame, Lens, Panel};
use playground_scene::figures::{self, Canvas};
use playground_scene::geometry::Rect;
use playground_scene::stage::{Arrangement, Division, Magnified, compact};
use playground_scene::topology::{Placement, Still, still};
use playground_scene::{Anchor, Color, Font, Picture, flow, svg};
use std::collections::BTreeSet;

const FOLDER: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../static/first-screens");

/// The stage of a run in a window of 1440 × 900 pixels.
const DESKTOP: (f64, f64) = (1424.0, 590.0);
/// The width of the side panel. While the panel is folded, only the figures get that width.
const SIDE_WIDTH: f64 = 286.0;
/// The stage of a frame of 700 × 560 pixels.
const FRAME: (f64, f64) = (684.0, 400.0);
/// The width of the stage on a phone of 390 pixels, and the height that a figure aims at there.
const PHONE: (f64, f64) = (374.0, 380.0);
/// The height of a topology without a figure, on a phone of 390 × 664 pixels.
const PHONE_TOPOLOGY_HEIGHT: f64 = 424.0;
/// The height of a topology that stands over logs, and the height that those logs aim at.
const STACKED_HEIGHT: f64 = 240.0;
/// The height of the topology's legend.
const LEGEND_HEIGHT: f64 = 22.0;
/// The margin at each side of the figures.
const MARGIN: f64 = 8.0;

/// A run at the step at which the page opens it.
struct Opening {
    session: Session,
    frame: Frame,
    figures: Vec<Figure>,
    /// The figures at the end of the run, for which the page divides its stage.
    typical: Vec<Figure>,
}

impl Opening {
    fn new(mut session: Session) -> Self {
        let step = session.present();
        session.seek(session.length());
        let typical = session.figures();
        session.seek(step);
        let mut frame = session.frame(&Lens::default());
        let figures = session.illustrate(&mut frame);
        Self { session, frame, figures, typical }
    }

    fn canvas(&self, width: f64, height: f64) -> Canvas<'_> {
        Canvas { width, height, meta: self.session.meta(), frame: &self.frame }
    }

    /// Also returns true if the system has no figure. The page then shows the topology at every size.
    fn has_only_logs(&self) -> bool {
        self.figures.iter().all(|figure| matches!(figure.body, FigureBody::Logs(_)))
    }

    fn topology(&self, frame: &Frame, width: f64, height: f64) -> String {
        let now_us = frame.now.us() as f64;
        let options = Still { width, height, placement: Placement::default(), now_us, marked: &[] };
        placed(still(self.session.meta(), frame, &options), 1.0, 0.0, 0.0)
    }

    /// Draws the topology with the figures beside or under it. `side` is the width that the topology leaves for the side panel.
    fn side_by_side(&self, (width, height): (f64, f64), side: f64) -> String {
        let width = width - side;
        if self.figures.is_empty() {
            // The page puts the run's tables and charts beside the topology.
            let has_charts = self.frame.overview.iter().any(|panel| !matches!(panel, Panel::Facts { .. }));
            let share = if has_charts { 0.66 } else { 1.0 };
            return self.topology(&self.frame, share * width, height - LEGEND_HEIGHT);
        }
        let division =
            Division::choose(self.frame.annotations.topology_place, self.frame.nodes.len(), &self.typical);
        let mut frame = self.frame.clone();
        frame.annotations.topology_place = division.place();
        let beside = |share: f64, gap: f64| {
            let x = (1.0 - share) * width - MARGIN;
            ((x - gap, height), Rect { x, y: 0.0, w: share * width + side, h: height })
        };
        let (topology, room) = match division {
            Division::Beside if self.has_only_logs() => beside(0.45, MARGIN),
            Division::Beside => beside(0.55, 2.0 * MARGIN),
            Division::Narrow => beside(0.7, 2.0 * MARGIN),
            Division::Above => (
                (width, 205.0),
                Rect { x: 2.0 * MARGIN, y: 205.0, w: width + side - 3.0 * MARGIN, h: height - 205.0 },
            ),
        };
        self.topology(&frame, topology.0, topology.1 - LEGEND_HEIGHT) + &self.arranged(room, usize::MAX)
    }

    /// Draws at most `count` figures in the middle of `room`, with the magnification that they keep throughout the run.
    fn arranged(&self, room: Rect, count: usize) -> String {
        let [shown, typical] = [&self.figures, &self.typical].map(|all| &all[..all.len().min(count)]);
        let canvas = self.canvas(room.w, room.h);
        let mut arrangement = Arrangement::new(typical, &canvas);
        let drawn = match arrangement.draw_if_fitting(shown, &canvas) {
            Some(drawn) => drawn,
            None if shown.len() > 1 => return self.arranged(room, 1),
            None => arrangement.draw(shown, &canvas),
        };
        let font = Font::new(if arrangement.has_large_captions { 18.0 } else { 15.0 });
        let (mut x, mut y) = (room.x, room.y + (room.h - arrangement.height(shown, &drawn)).max(0.0) / 2.0);
        let mut markup = String::new();
        for (figure, drawing) in shown.iter().zip(drawn) {
            let width = drawing.picture.width * drawing.zoom;
            let (own, height) = captioned(figure, drawing, font, x, y);
            markup += &own;
            if arrangement.is_side_by_side { x += width + 3.0 * MARGIN } else { y += height }
        }
        markup
    }

    /// Draws the picture of an embed. It has no labels on arrows, because their places depend on the frame's exact size.
    fn in_frame(&self) -> String {
        let mut frame = self.frame.clone();
        frame.flights.iter_mut().for_each(|flight| flight.label = Some(String::new()));
        (frame.annotations.step_message, frame.annotations.step_cause) = (None, None);
        let canvas = Canvas { frame: &frame, ..self.canvas(FRAME.0, FRAME.1) };
        let picture = compact::still(&self.figures, &[], &canvas);
        let zoom = (100.0 * FRAME.1 / picture.height).floor().min(100.0) / 100.0;
        placed(picture, zoom, 0.0, 0.0)
    }

    /// Draws the stage of a phone, which takes its height from its pictures. Returns its markup and that height.
    fn on_phone(&self) -> (String, f64) {
        let (width, height) = PHONE;
        let Some(first) = self.figures.first() else {
            return (self.topology(&self.frame, width, PHONE_TOPOLOGY_HEIGHT), PHONE_TOPOLOGY_HEIGHT);
        };
        let draw =
            |height| figures::draw(first, &self.canvas(width - 2.0 * MARGIN, height).for_figure(first, 1));
        if self.has_only_logs() {
            let logs = draw(STACKED_HEIGHT);
            let height = STACKED_HEIGHT + logs.height;
            let topology = self.topology(&self.frame, width, STACKED_HEIGHT);
            return (topology + &placed(logs, 1.0, MARGIN, STACKED_HEIGHT), height);
        }
        captioned(first, Magnified { picture: draw(height), zoom: 1.0 }, Font::new(13.0), MARGIN, 0.0)
    }

    /// Returns the three pictures. The style sheet shows the one that suits the window.
    fn pictures(&self) -> String {
        let (phone, phone_height) = self.on_phone();
        let sizes = [
            ("desktop", self.side_by_side(DESKTOP, SIDE_WIDTH), DESKTOP),
            ("frame", self.in_frame(), FRAME),
            ("phone", phone, (PHONE.0, phone_height)),
        ];
        let elements = sizes.map(|(name, markup, (width, height))| {
            format!("<svg data-size=\"{name}\" viewBox=\"0 0 {width:.0} {height:.0}\" preserveAspectRatio=\"xMidYMin\">{markup}</svg>\n")
        });
        format!("<div class=\"first-picture\" aria-hidden=\"true\">\n{}</div>\n", elements.concat())
    }
}

/// Returns the markup of a picture that is magnified by `zoom`, with its corner at `x` and `y`.
fn placed(picture: Picture, zoom: f64, x: f64, y: f64) -> String {
    format!("<g transform=\"translate({x:.0} {y:.0}) scale({zoom})\">{}</g>", Markup::of(picture).elements)
}

/// Returns the markup of a figure between its title and its conclusion, and the height of all three.
fn captioned(
    figure: &Figure,
    Magnified { picture, zoom }: Magnified,
    font: Font,
    x: f64,
    y: f64,
) -> (String, f64) {
    let paragraph =
        |text, font, color| flow::paragraph(text, font, color, picture.width * zoom, Anchor::Start);
    let title = paragraph(&figure.title, font.bold(), Color::Ink);
    let conclusion = paragraph(&figure.conclusion, font, Color::Ink2);
    let drawing_top = title.height + 10.0;
    let conclusion_top = drawing_top + picture.height * zoom + 4.0;
    let height = conclusion_top + conclusion.height.max(2.0 * font.line_height());
    let parts = [(title, 1.0, 5.0), (picture, zoom, drawing_top), (conclusion, 1.0, conclusion_top)];
    (parts.map(|(part, zoom, top)| placed(part, zoom, x, y + top)).concat(), height)
}

/// Returns the first screen of a system. Elements of the class `first-scenario` are true only of the system's first scenario, and those
/// of the class `first-system` stand in for them if the address names another run.
fn system_screen(entry: &Entry) -> String {
    let scenario = &entry.scenarios[0];
    let pictures =
        Opening::new(entry.scenario(scenario.id).unwrap().without_empty_start().session).pictures();
    let [system, summary, title, caption] =
        [entry.meta.title, entry.meta.summary, scenario.title, scenario.caption].map(svg::escape);
    format!(
        "<h1>{system}<span class=\"first-scenario\"> · {title}</span></h1>\n{pictures}\
         <p class=\"first-words\"><span class=\"first-scenario\">{caption}</span><span class=\"first-system\"><b>The picture is an example, not this run.</b> {summary}</span></p>\n"
    )
}

#[test]
fn the_page_begins_with_the_current_first_screen_of_each_system() {
    let mut screens = Vec::from(crate::front::files());
    let entries = catalogue().iter().chain(playground_quickjs::catalogue(&[]).all());
    screens.extend(entries.map(|entry| (entry.meta.slug, system_screen(entry))));
    for (name, screen) in &screens {
        expect_file![format!("{FOLDER}/{name}.html")].assert_eq(screen);
    }
    let files =
        std::fs::read_dir(FOLDER).unwrap().map(|file| file.unwrap().file_name().into_string().unwrap());
    assert_eq!(BTreeSet::from_iter(files), screens.iter().map(|(name, _)| format!("{name}.html")).collect());
}
