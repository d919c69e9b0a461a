//! Measures the labels in the picture of each slide, on a screen of 1280 × 720 pixels.

use crate::catalogue;
use playground_course::lesson::Lesson;
use playground_course::slides::{Content, Deck, SlidePicture, TextPlace};
use playground_scene::slide::{LABEL_SIZE, Room, Survey};
use playground_scene::stage::Magnified;
use playground_scene::{Form, Palette, Shape, svg};

/// The room that the page leaves under a caption.
const UNDER_CAPTION: Room = Room::new(1248.0, 560.0);
/// The room that the page leaves under a question and its right option.
const UNDER_ANSWER: Room = Room::new(1248.0, 510.0);
/// The room that the page leaves beside a text.
const BESIDE_TEXT: Room = Room::new(810.0, 640.0);
/// The least room that the page leaves with a question or a task.
const WITH_QUESTION: Room = Room::new(920.0, 420.0);

/// Returns a line for each slide whose smallest label is too small. With `PICTURES=FOLDER`, also writes each picture as an SVG file.
pub(crate) fn small_labels(file: &str, lesson: &Lesson) -> Vec<String> {
    let mut lines = vec![];
    for (index, slide) in Deck::of_lesson(lesson).slides.into_iter().enumerate() {
        let Some(SlidePicture { needs_topology, needed_figure, shows_more }) = slide.picture else {
            continue;
        };
        let room = match slide.content {
            Content::Question(_) | Content::Task(_) => WITH_QUESTION,
            Content::Answer(_) => UNDER_ANSWER,
            _ if slide.text_place() == TextPlace::Beside => BESIDE_TEXT,
            _ => UNDER_CAPTION,
        };
        let room =
            Room { needs_topology, needed_figure, shows_more, is_question: slide.precedes_vote, ..room };
        let name = format!("{file} slide {}", index + 1);
        let mut session = catalogue().entry_of(&slide.run).unwrap().open(&slide.run).unwrap();
        let Magnified { picture, zoom } = Survey::of(&mut session, slide.plays_from).still(&room);
        if let Ok(folder) = std::env::var("PICTURES") {
            let path = format!("{folder}/{}.svg", name.replace(' ', "_"));
            std::fs::write(path, svg::document(&picture, Palette::Color)).unwrap();
        }
        assert!(!picture.shapes.is_empty(), "{name} has no picture");
        let size = smallest_font(&picture.shapes) * zoom;
        if size < LABEL_SIZE {
            lines.push(format!("{name}: {size:.1} px\n"));
        }
    }
    lines
}

fn smallest_font(shapes: &[Shape]) -> f64 {
    let sizes = shapes.iter().map(|shape| match &shape.form {
        Form::Group(children) => smallest_font(children),
        Form::Text(text) if !text.content.is_empty() => text.font.size,
        _ => f64::INFINITY,
    });
    sizes.fold(f64::INFINITY, f64::min)
}
