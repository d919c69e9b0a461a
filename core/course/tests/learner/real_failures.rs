//! The form that every lesson of the part *Real failures* has.

use crate::catalogue;
use crate::slides::words;
use playground_course::lesson::{Lesson, Next};
use playground_course::slides::Deck;
use playground_engine::view::Lens;

/// Checks the lesson's prediction and tasks, its link to the report, its section on omissions, and its story names.
pub(crate) fn check_real_failure(file: &str, markdown: &str, lesson: &Lesson) {
    check_deck(file, &Deck::of_lesson(lesson));
    let predictions = lesson.pages.iter().filter(|page| matches!(page.next, Next::Predict(_)));
    assert_eq!(predictions.count(), 1, "{file}: the number of predictions");
    assert_eq!(Vec::from_iter(lesson.tasks().map(|task| task.id.as_str())), ["cause", "repair"], "{file}");

    let lines = Vec::from_iter(markdown.lines());
    let repair = &lines[lesson.tasks().last().unwrap().line as usize..];
    assert!(
        repair.iter().take_while(|line| !line.starts_with("```")).any(|line| line.starts_with("expect:")),
        "{file}: the task `repair` needs an `expect:` line that shows what the repair prevents"
    );

    let start_of = |page: usize| lesson.pages[page].line as usize - 1;
    let mut paragraphs = lines[..start_of(1)].split(|line| line.is_empty()).map(|lines| lines.join(" "));
    assert!(
        paragraphs.any(|text| text.contains("modelled on") && text.contains("](http")),
        "{file}: no paragraph of the first page says “modelled on” with a link"
    );
    let last_page = &lines[start_of(lesson.pages.len() - 1)..];
    assert!(last_page.contains(&"## What the model leaves out"), "{file}: the last page lists no omissions");

    let pairs =
        markdown.lines().filter_map(|line| line.strip_prefix("name ")).flat_map(|list| list.split(','));
    let names = Vec::from_iter(pairs.filter_map(|pair| pair.split_whitespace().nth(1)));
    for page in &lesson.pages {
        let session = catalogue().entry_of(&page.run).unwrap().open(&page.run).unwrap();
        for node in session.frame(&Lens::default()).nodes {
            assert!(
                names.contains(&&*node.name),
                "{file}, line {}: {} has no story name",
                page.line,
                node.name
            );
        }
    }
}

/// Checks that the slides date the event, name its report, list the omissions, and name no control of the lesson's page.
fn check_deck(file: &str, deck: &Deck) {
    let texts = Vec::from_iter(deck.slides.iter().map(words));
    let source = texts.iter().position(|text| text.contains("modelled on")).expect(file);
    let year = deck.title.split([' ', ':']).find(|word| word.parse::<u16>().is_ok()).expect(file);
    assert!(texts[..=source].concat().contains(year), "{file}: the opening slides give no date");
    assert!(texts.iter().any(|text| text.starts_with("What the model leaves out")), "{file}");
    for text in texts {
        let lower = text.to_lowercase();
        let mut words = lower.split(|letter: char| !letter.is_alphabetic());
        assert!(
            !words.any(|word| matches!(word, "press" | "select" | "play")),
            "{file}: a slide names a control: {text}"
        );
    }
}
