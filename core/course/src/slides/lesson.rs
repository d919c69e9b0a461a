//! The slides of a lesson.

use super::{Content, Deck, DeckPage, Slide, SlidePicture, text};
use crate::lesson::{Lesson, Next, Page, Prose, Tag, truncated};

impl Deck {
    /// Returns a lesson's slides, without playing any run. A lesson without a run has no slides.
    ///
    /// A page gives the answer to the previous page's prediction, its own prose, and then its own prediction or task.
    /// If the first slide has only text, it begins with the title.
    pub fn of_lesson(lesson: &Lesson) -> Self {
        let mut deck = Self { language: lesson.language.clone(), ..Self::new(&lesson.title) };
        let mut previous = None;
        for page in lesson.pages.iter().filter(|_| !lesson.is_sheet()) {
            deck.push_lesson_page(previous, page);
            previous = Some(page);
        }
        if let Some(Slide { content: Content::Text(prose), picture: None, .. }) = deck.slides.first_mut() {
            prose.insert(0, Prose::Element(Tag::Heading(1), vec![Prose::Text(lesson.title.clone())]));
        }
        deck
    }

    fn push_lesson_page(&mut self, previous: Option<&Page>, page: &Page) {
        let run = Page::span_to(previous, &page.run).run;
        let arrival = previous.map(|page| &page.next);
        let slides = text::slides_of(page);
        // An answer has the picture of the slide after it, and a question has that of the slide before it.
        let mut pictures =
            slides.iter().filter(|slide| slide.step.is_none()).filter_map(|slide| slide.picture);
        let first_picture = pictures.next();
        let last_picture = pictures.next_back().or(first_picture).unwrap_or(SlidePicture::FITTING);
        let first_picture = first_picture.unwrap_or(SlidePicture::FITTING);

        for point in &page.turning_points {
            self.push_turning_point(run, point);
        }
        if let Some(Next::Task(task)) = arrival
            && let Some(solution) = &task.solution
        {
            let picture = if solution.run == *run { first_picture } else { SlidePicture::FITTING };
            self.push_slide(&solution.run, Content::Solution(solution.description.clone()), Some(picture));
        }
        let label = label(page, arrival).unwrap_or_else(|| self.title.clone());
        self.pages.push(DeckPage { label, notes: page.prose.clone() });
        if let Some(Next::Predict(prediction)) = arrival {
            self.push_slide(run, Content::Answer(prediction.clone()), Some(first_picture));
        }
        for slide in &slides {
            let content = Content::Text(page.prose[slide.prose.clone()].to_vec());
            let run = truncated(run, slide.step.unwrap_or(run.length));
            self.push_slide(&run, content, slide.picture).tells_step = slide.step.is_some();
        }
        let (content, picture) = match &page.next {
            Next::Predict(prediction) => (Content::Question(prediction.clone()), last_picture),
            // A task acts on the nodes.
            Next::Task(task) if last_picture.shows_more => {
                (Content::Task(task.question.clone()), SlidePicture::WITH_TOPOLOGY)
            }
            Next::Task(task) => (Content::Task(task.question.clone()), last_picture),
            _ if self.slides.last().is_some_and(|slide| slide.page + 1 == self.pages.len()) => return,
            _ => (Content::plain(&self.title), last_picture),
        };
        if self.push_slide(&page.run, content, Some(picture)).is_question() {
            for slide in self.slides.iter_mut().rev().take_while(|slide| slide.run == page.run) {
                slide.precedes_vote = true;
            }
        }
    }
}

/// Returns a page's label for the list of pages; `None` if the page has no text.
/// A page after a question is labelled with that question, because its own text would reveal the answer.
fn label(page: &Page, arrival: Option<&Next>) -> Option<String> {
    let question = |next: &Next| match next {
        Next::Predict(prediction) => Some(prediction.question.clone()),
        Next::Task(task) => Some(task.question.clone()),
        Next::Play | Next::NewRun | Next::End => None,
    };
    question(&page.next)
        .or_else(|| Some(format!("After: {}", question(arrival?)?)))
        .or_else(|| page.prose.first().map(text::label))
}
