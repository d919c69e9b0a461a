//! Plays the blocks of a lesson in order, and collects its pages and its mistakes.

use super::block::Block;
use super::diagnostic::{Diagnostic, Position, Severity, quoted};
use super::document::{self, Braced, Document};
use super::fence::BlockKind;
use super::fields::Fields;
use super::prose::{Prose, Tag};
use super::question::{self, QuestionBlock};
use super::run::LessonRun;
use super::slide::{self, PageSlide, SlideSource};
use super::variant::Variant;
use super::{Checked, Lesson, NO_SYSTEM, Next, Page, StudentId, Task, lab};
use crate::slides::TurningPoint;
use playground_engine::internal::revisions::{self, UNSTATED};
use playground_engine::recipe::Recipe;
use playground_exercise::Kind;
use playground_program::Catalogue;

/// How far [`check`] has come.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Progress {
    /// The number of blocks played.
    pub done: usize,
    /// The number of blocks.
    pub total: usize,
}

/// Parses a lesson and validates it by simulating its blocks and sample solutions. Its protocols must be in `catalogue`.
///
/// After an error in a run, blocks are skipped up to the next `run` block. Each `vary:` variable takes its first value.
pub fn check(catalogue: Catalogue, markdown: &str, on_progress: &mut dyn FnMut(Progress)) -> Checked {
    check_for(catalogue, markdown, None, on_progress)
}

/// Like [`check`], for a student's variant of the lesson.
///
/// A sample solution that fails in that variant is left out, so that a lesson and its handout open for the same students.
pub fn check_for(
    catalogue: Catalogue,
    markdown: &str,
    student: Option<&StudentId>,
    on_progress: &mut dyn FnMut(Progress),
) -> Checked {
    let failed_solution = if student.is_some() { Severity::Warning } else { Severity::Error };
    let mut checked = compile(catalogue, markdown, Braced::Played, student, failed_solution, on_progress);
    if let Some(lesson) = checked.lesson.as_mut().filter(|own| own.has_corrected_system && !own.is_homework) {
        let uncorrected = catalogue.in_revision(UNSTATED);
        let earlier = compile(uncorrected, markdown, Braced::Played, student, Severity::Warning, &mut |_| ());
        // A lesson that does not play with the old rules was written later, and has no progress from that time.
        for (page, earlier) in
            lesson.pages.iter_mut().zip(earlier.lesson.into_iter().flat_map(|own| own.pages))
        {
            page.uncorrected_run = Some(earlier.run);
        }
    }
    let Some(error) = checked.first_error().filter(|_| document::has_braced_block(markdown)) else {
        return checked;
    };
    // A file that opened while such blocks were not played must keep opening.
    let Checked { lesson, mut diagnostics } =
        compile(catalogue, markdown, Braced::ShownAsCode, student, failed_solution, on_progress);
    let Some(lesson) = lesson else { return checked };
    let text = format!(
        "no block with its kind in braces is played or graded, because of this mistake: {}",
        error.text
    );
    let warning = Diagnostic { severity: Severity::Warning, text, ..*error };
    diagnostics.insert(diagnostics.partition_point(|own| own.line < warning.line), warning.clone());
    Checked { lesson: Some(Lesson { unplayed: Some(warning), ..lesson }), diagnostics }
}

/// Plays a lesson. `failed_solution` is the severity of a varied task's sample solution that does not pass.
pub(super) fn compile(
    catalogue: Catalogue,
    markdown: &str,
    braced: Braced,
    student: Option<&StudentId>,
    failed_solution: Severity,
    on_progress: &mut dyn FnMut(Progress),
) -> Checked {
    let Document { mut blocks, last_prose, last_slides, warnings, source, language, .. } =
        match document::split(markdown, braced) {
            Ok(document) => document,
            Err(error) => return Checked { lesson: None, diagnostics: vec![error] },
        };
    let is_homework = source.front_matter.is_homework;
    let revision = source.front_matter.revision.unwrap_or(UNSTATED).max(UNSTATED);
    let catalogue = if is_homework { catalogue.in_revision(revision) } else { catalogue };
    let mut compiler = Compiler {
        is_homework,
        title: String::new(),
        question_ids: vec![],
        catalogue,
        student: student.cloned(),
        failed_solution,
        variant: Variant::default(),
        pages: vec![],
        prose: vec![],
        slides: vec![],
        line: 1,
        run: None,
        diagnostics: warnings,
        vacuous_goals: vec![],
    };
    let title = take_title(&mut blocks, source.front_matter.plain_title())
        .map_err(|error| compiler.diagnostics.push(error));
    compiler.title = title.clone().unwrap_or_default();
    let lab = lab::read(&mut blocks, &last_prose, &mut compiler.diagnostics);
    let total = blocks.len();
    for (done, block) in blocks.into_iter().enumerate() {
        on_progress(Progress { done, total });
        compiler.add(block);
    }
    match &lab {
        Some(lab) => compiler.add_prose(lab.prose.clone(), vec![]),
        None => compiler.add_prose(last_prose, last_slides),
    }
    compiler.end_page(Next::End);
    let Compiler { pages, mut diagnostics, vacuous_goals, .. } = compiler;
    diagnostics.extend_from_slice(&vacuous_goals);
    diagnostics.sort_by_key(|diagnostic| (diagnostic.line, diagnostic.column));
    let is_sound = diagnostics.iter().all(|diagnostic| diagnostic.severity == Severity::Warning);
    let lesson = title.ok().filter(|_| is_sound).map(|title| {
        let title = if is_homework { homework_title(&title) } else { title };
        let mut systems = pages.iter().filter_map(|page| catalogue.entry_of(&page.run).ok());
        let has_corrected_system = systems.any(|entry| revisions::of_system(entry.meta) > UNSTATED);
        let lesson = Lesson {
            title,
            language,
            is_homework,
            has_corrected_system,
            student: None,
            unplayed: None,
            vacuous_goals,
            pages,
            lab,
        };
        Lesson { student: student.filter(|_| lesson.is_varied()).cloned(), ..lesson }
    });
    Checked { lesson, diagnostics }
}

/// Checks that a lesson begins with a run, a question or a lab, and returns its title: the first heading, which is removed, or else `declared`.
pub(super) fn take_title(blocks: &mut [Block], declared: Option<String>) -> Result<String, Diagnostic> {
    let is_shown = |block: &Block| !matches!(block.kind, BlockKind::Spec | BlockKind::Solution);
    let has_question = blocks.iter().any(|block| block.kind.is_question());
    let may_begin = |block: &Block| block.kind == BlockKind::Run || block.kind.is_of_lab() && !has_question;
    if let Some(first) =
        blocks.iter().find(|own| is_shown(own) && !own.kind.is_question()).filter(|own| !may_begin(own))
    {
        return Err(first.position.error("a “run” block must come before this one"));
    }
    let Some(first) = blocks.iter_mut().find(|own| is_shown(own)) else {
        return Err(Position::START.error(
            "a lesson needs a “run” block: a line “```run”, a run text, and a line “```”. For a problem sheet, add a line “ask: …” to each exercise",
        ));
    };
    // The first heading of a sheet with a declared title may be that of its first question.
    let sheet_title = declared.as_ref().filter(|_| first.kind.is_question());
    let is_title = |part: &Prose| {
        matches!(part, Prose::Element(Tag::Heading(_), content) if !content.is_empty())
            && sheet_title.is_none_or(|title| *title == part.plain_text())
    };
    let index = first.prose.iter().position(is_title);
    for slide in &mut first.slides {
        let shifted = |own: usize| own - usize::from(index.is_some_and(|title| title < own));
        slide.prose = shifted(slide.prose.start)..shifted(slide.prose.end);
    }
    let title = index.map(|index| first.prose.remove(index).plain_text()).or(declared);
    title.ok_or_else(|| Position::START.error("a lesson begins with its title: “# Title”"))
}

struct Compiler {
    is_homework: bool,
    /// The lesson's title, as its author wrote it.
    title: String,
    /// The ids of the questions so far.
    question_ids: Vec<String>,
    catalogue: Catalogue,
    student: Option<StudentId>,
    failed_solution: Severity,
    /// The student's values in the current run.
    variant: Variant,
    pages: Vec<Page>,
    /// The prose of the page that is not yet finished.
    prose: Vec<Prose>,
    /// The slides among `prose`.
    slides: Vec<SlideSource>,
    /// The line of the Markdown file at which the lesson page currently being built begins.
    line: u32,
    /// The current run; `None` before the first `run` block, and after a mistake in the run.
    run: Option<LessonRun>,
    diagnostics: Vec<Diagnostic>,
    vacuous_goals: Vec<Diagnostic>,
}

impl Compiler {
    fn add(&mut self, mut block: Block) {
        if let BlockKind::Question(kind) = block.kind {
            match self.read_question(&block, kind) {
                Ok(question) => block.prose.push(Prose::Element(Tag::Question(Box::new(question)), vec![])),
                Err(error) => self.diagnostics.push(error),
            }
            return self.add_prose(block.prose, block.slides);
        }
        self.add_prose(std::mem::take(&mut block.prose), std::mem::take(&mut block.slides));
        if let Err(error) = self.read(&mut block).and_then(|fields| self.play(&block, &fields)) {
            self.diagnostics.push(error);
            // A task leaves the run as it is, so the later blocks can still be played.
            if block.kind != BlockKind::Task {
                self.run = None;
            }
        }
        // Tell the reader that the run has stopped, so the following prose no longer matches the picture.
        let stopped = self.run.as_ref().and_then(|run| run.stopped.as_ref());
        if let Some(warning) = stopped.filter(|own| own.line >= block.position.line) {
            let text = format!("The lesson has a mistake in {warning}.");
            self.prose.push(Prose::Element(Tag::Quote, vec![Prose::Text(text)]));
        }
    }

    fn read_question(&mut self, block: &Block, kind: Kind) -> Result<QuestionBlock, Diagnostic> {
        let id = question::read_id(block, self.question_ids.len() + 1)?;
        let is_taken = self.question_ids.contains(&id)
            || self.pages.iter().filter_map(Page::task).any(|task| task.id == id);
        self.question_ids.push(id.clone());
        if is_taken {
            return Err(block.position.error(format!("another task or question has the id {}", quoted(&id))));
        }
        let question = QuestionBlock::read(block, kind, id, &block.prose, &self.title)?;
        Ok(self.student.as_ref().map(|student| question.for_student(student)).unwrap_or(question))
    }

    fn add_prose(&mut self, prose: Vec<Prose>, slides: Vec<SlideSource>) {
        let offset = self.prose.len();
        for slide in slides {
            self.slides
                .push(SlideSource { prose: offset + slide.prose.start..offset + slide.prose.end, ..slide });
        }
        self.prose.extend(prose);
    }

    /// Fills in a block's placeholders, and reads its fields.
    fn read(&mut self, block: &mut Block) -> Result<Fields, Diagnostic> {
        if block.kind == BlockKind::Run {
            self.end_run(block);
            self.variant = Variant::choose(block, self.student.as_ref())?;
        }
        self.variant.fill(block);
        Fields::read(block)
    }

    fn play(&mut self, block: &Block, fields: &Fields) -> Result<(), Diagnostic> {
        if block.kind == BlockKind::Run {
            self.run = Some(LessonRun::start(self.catalogue, block, fields, &mut self.diagnostics)?);
            return Ok(());
        }
        let Some(run) = &mut self.run else { return Ok(()) };
        let before = run.recipe();
        let next = match block.kind {
            BlockKind::Predict => {
                run.predict(block, fields, &mut self.diagnostics)?.map_or(Next::Play, Next::Predict)
            }
            BlockKind::Task => {
                let ids =
                    Vec::from_iter(self.pages.iter().filter_map(Page::task).map(|task| task.id.as_str()));
                let is_varied = self.variant.is_varied();
                let failed_solution = if is_varied { self.failed_solution } else { Severity::Error };
                let task = run.task(block, fields, &ids, failed_solution, &mut self.diagnostics)?;
                if self.question_ids.contains(&task.id) {
                    return Err(block.position.error(format!("a question has the id {}", quoted(&task.id))));
                }
                // Only the example variant is checked for vacuous goals, not each student's variant.
                if self.student.is_none() && task.ungraded.is_none() {
                    self.vacuous_goals.extend(run.vacuous_goal(&task, fields.required("goal")?));
                }
                Next::Task(Box::new(Task { is_varied, ..task }))
            }
            _ => run.play_on(block, fields, &mut self.diagnostics).map(|()| Next::Play)?,
        };
        // Do not end the page if the run has not advanced, or in homework, which opens directly at its tasks.
        if matches!(next, Next::Play) && (self.is_homework || run.recipe().length == before.length) {
            return Ok(());
        }
        self.push_page(before, next);
        self.line = block.line_after();
        Ok(())
    }

    /// Ends the current run at a `run` block. The prose before a lesson's first run is shown with that run.
    fn end_run(&mut self, block: &Block) {
        // After a task there is no step to look at, so a page without prose would be empty.
        let is_empty =
            self.prose.is_empty() && self.pages.last().is_some_and(|page| matches!(page.next, Next::Task(_)));
        if self.run.is_some() && !is_empty {
            self.end_page(Next::NewRun);
            self.line = block.position.line;
        }
    }

    fn end_page(&mut self, next: Next) {
        if let Some(run) = &self.run {
            self.push_page(run.recipe(), next);
        } else if !self.question_ids.is_empty() {
            self.push_page(Recipe::new(NO_SYSTEM), next);
        }
    }

    fn push_page(&mut self, run: Recipe, next: Next) {
        let prose = std::mem::take(&mut self.prose);
        let text: String = prose.iter().map(Prose::plain_text).collect();
        self.diagnostics.extend(self.variant.check_prose(&text, Position { line: self.line, column: 1 }));
        let (slides, turning_points) = self.take_slides(&prose, &run);
        self.pages.push(Page {
            line: self.line,
            prose,
            run,
            uncorrected_run: None,
            next,
            slides,
            turning_points,
        });
    }

    /// Returns the stated slides of the page that is being finished, or else its turning points.
    fn take_slides(&mut self, prose: &[Prose], run: &Recipe) -> (Vec<PageSlide>, Vec<TurningPoint>) {
        let sources = std::mem::take(&mut self.slides);
        if self.is_homework {
            return Default::default();
        }
        let span = Page::span_to(self.pages.last(), run);
        // A class is shown the example variant. After a task, the students' copy has no solution to stop in.
        let is_students_variant = self.student.is_some() && self.variant.is_varied();
        let lacks_solution = self.pages.last().is_some_and(
            |page| matches!(&page.next, Next::Task(task) if task.solution.is_none() && task.start == *run),
        );
        let played =
            self.run.as_ref().filter(|own| !is_students_variant && !lacks_solution && own.stopped.is_none());
        let slides = slide::read(&sources, prose, played.map(|own| (own, span)), &mut self.diagnostics);
        let is_continued =
            self.pages.last().is_some_and(|page| crate::slides::continues(&page.run, span.run));
        let points = played.filter(|_| slides.is_empty() && is_continued).map(|own| own.turning_points(span));
        (slides, points.unwrap_or_default())
    }
}

/// Returns the title of the homework that is made from the lesson `title`.
pub(crate) fn homework_title(title: &str) -> String {
    if title.to_ascii_lowercase().contains("homework") { title.into() } else { format!("Homework: {title}") }
}
