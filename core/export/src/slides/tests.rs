//! Tests of the slides of a small lesson.

use super::*;
use playground_course::lesson::{self, OPTIONS_MAX};
use playground_course::slides::Content;
use playground_scene::geometry::{Point, Rect};
use playground_scene::{Form, Shape};

const LESSON: &str = "# Elections
~~~run
protocol raft
with n 3, twin-forget-vote on
until there is a leader
~~~
~~~predict
question: Is there a new leader?
option: No => there is no leader
option: Yes => otherwise
crash leader
run 2 s
~~~";

fn catalogue() -> Catalogue {
    Catalogue::without_programs(playground_core::registry::catalogue())
}

/// Returns a deck of two slides: a question and its answer.
fn deck() -> Deck {
    let mut deck = Deck::of_lesson(&lesson::check(catalogue(), LESSON, &mut |_| ()).lesson.unwrap());
    deck.slides.retain(|slide| matches!(slide.content, Content::Question(_) | Content::Answer(_)));
    deck
}

fn export(deck: Deck) -> Result<Exported, Error> {
    let mut task = ExportSlides::start(catalogue(), deck)?;
    task.advance_until(|_| false);
    task.report()
}

/// Returns each line of text with its area.
fn lines(shapes: &[Shape], origin: Point) -> Vec<(String, Rect)> {
    let of_shape = |shape: &Shape| {
        let at = Point::new(origin.x + shape.offset.x, origin.y + shape.offset.y);
        match &shape.form {
            Form::Group(shapes) => lines(shapes, at),
            Form::Text(text) => {
                let area = text.bounds();
                vec![(text.content.clone(), Rect { x: area.x + at.x, y: area.y + at.y, ..area })]
            }
            _ => vec![],
        }
    };
    shapes.iter().flat_map(of_shape).collect()
}

fn wording(deck: &Deck, index: usize) -> String {
    let layout = text::lay_out(deck, &deck.slides[index], &[]).unwrap();
    Vec::from_iter(lines(&layout.words.shapes, Point::default()).into_iter().map(|(text, _)| text)).join("|")
}

#[test]
fn each_slide_is_a_page_of_sixteen_by_nine() {
    let exported = export(deck()).unwrap();
    assert_eq!(String::from_utf8_lossy(&exported.files[0]).matches("/MediaBox [0 0 960 540]").count(), 2);
    assert_eq!(exported.warning, None);
}

#[test]
fn prose_keeps_its_words_and_covers_nothing_beside_a_picture_or_alone() {
    let prose = "## Why\n\nTwo **quorums** meet:\n\n3. in $n - 2f$\n   - replicas\n\n| n | f |\n|---|---|\n| 4 | 1 |\n\n    let f = 1";
    for picture in ["", "text"] {
        let text = format!(
            "# T\n~~~run\nprotocol raft\n~~~\n::: slide\nFirst.\n:::\n::: slide {picture}\n{prose}\n:::\n"
        );
        let deck = Deck::of_lesson(&lesson::check(catalogue(), &text, &mut |_| ()).lesson.unwrap());
        assert_eq!(
            wording(&deck, 1),
            "Why|Two |quorums |meet:|3.|in n−2f|•|replicas|n|f|4|1|let f = 1|T|Page 1 of 1"
        );
        assert_apart(&text::lay_out(&deck, &deck.slides[1], &[]).unwrap());
    }
}

fn assert_apart(layout: &text::Layout) {
    let mut taken = vec![layout.room];
    for (line, area) in lines(&layout.words.shapes, Point::default()) {
        assert!(area.is_inside(text::WIDTH, text::HEIGHT), "{line}");
        assert!(!taken.iter().any(|other| other.overlaps(&area.grown(-0.01))), "{line}");
        taken.push(area);
    }
}

#[test]
fn only_the_answers_page_marks_the_answer() {
    let deck = deck();
    assert_eq!(
        wording(&deck, 0),
        "Is there a new leader?|A|No|B|Yes|Elections|Pictured before these events · Page 1 of 2"
    );
    assert_eq!(wording(&deck, 1), "Is there a new leader?|A|No|B|Yes|✓|Elections|Answer: B · Page 2 of 2");
}

#[test]
fn a_questions_page_is_the_same_whichever_option_is_correct() {
    let [first, second] = [0, 1].map(|correct| {
        let mut deck = deck();
        deck.slides.truncate(1);
        let Content::Question(prediction) = &mut deck.slides[0].content else { panic!("not a question") };
        prediction.correct = correct;
        export(deck).unwrap()
    });
    assert!(first == second);
}

#[test]
fn long_texts_and_eight_options_are_whole_and_cover_nothing() {
    let mut deck = Deck { title: "title ".repeat(100), ..deck() };
    let Content::Answer(prediction) = &mut deck.slides[1].content else { panic!("not an answer") };
    prediction.question = "word ".repeat(100);
    prediction.options = vec!["word ".repeat(40); OPTIONS_MAX];
    assert_eq!(wording(&deck, 1).matches("word").count(), 420);

    assert_apart(&text::lay_out(&deck, &deck.slides[1], &["warning ".repeat(30)]).unwrap());
}

#[test]
fn a_faulty_variant_is_named() {
    let deck = deck();
    let page = paint(catalogue(), &deck, &deck.slides[0], &mut Glyphs::new()).unwrap();
    assert!(String::from_utf8_lossy(&crate::paint::svg::write(&page)).contains("Faulty variant: "));
}

#[test]
fn slides_in_a_script_that_the_font_lacks_are_a_web_page_with_every_slide() {
    let mut deck = deck();
    let Content::Answer(prediction) = &mut deck.slides[1].content else { panic!("not an answer") };
    prediction.question = "法".into();
    let exported = export(deck).unwrap();
    let page = String::from_utf8_lossy(&exported.files[0]);
    assert_eq!(
        (exported.is_web_page, page.matches("<svg ").count(), page.matches(">法</text>").count()),
        (true, 2, 1)
    );
}

#[test]
fn the_symbols_of_formulas_need_no_other_font() {
    let exported = export(Deck { title: "⌊n/2⌋ ∈ A ∩ B".into(), ..deck() }).unwrap();
    assert_eq!((exported.is_web_page, exported.warning), (false, None));
}

#[test]
fn a_text_that_cannot_fit_is_refused_with_its_page() {
    let mut deck = deck();
    deck.slides[1].content = Content::plain(&"word ".repeat(2_000));
    assert_eq!(export(deck).unwrap_err().0, "page 2: the text is too long for a slide: shorten it");
}

#[test]
fn an_empty_deck_and_a_program_that_is_not_loaded_are_refused_at_the_start() {
    let mut deck = deck();
    assert!(ExportSlides::start(catalogue(), Deck { slides: vec![], ..deck.clone() }).is_err());
    deck.slides[1].run.protocol = "chain".into();
    assert!(ExportSlides::start(catalogue(), deck).is_err());
}
