//! The slides of lessons, tours and scenarios.

use crate::checked;
use expect_test::expect;
use playground_core::recipe::Recipe;
use playground_core::registry;
use playground_course::lesson::{Lesson, Prose, text_runs, without_solutions};
use playground_course::slides::{Content, Deck, Slide, TextPlace, omitted_prose, option_letter};
use std::fmt::Write;

const RAFT: &str = "```run\nprotocol raft\nwith n 3\n```\n";
const ELECTION: &str = "```stop\nuntil there is a leader\n```\n";

/// Checks the slides of a built-in lesson. A lecture states all its slides, and ends with its rule.
pub(crate) fn check_slides(file: &str, lesson: &Lesson, is_lecture: bool) {
    let deck = Deck::of_lesson(lesson);
    assert!((0..lesson.pages.len()).all(|page| deck.slides.iter().any(|slide| slide.page == page)), "{file}");
    for pair in deck.slides.windows(2) {
        assert_ne!(pair[0].content, pair[1].content, "{file}");
    }
    if is_lecture {
        for page in &lesson.pages {
            assert!(!page.slides.is_empty(), "{file}, line {}: the page states no slide", page.line);
        }
        let last = words(deck.slides.last().unwrap());
        assert!(last.starts_with("The rule"), "{file} ends with “{last}”");
    }
}

#[test]
fn a_page_without_stated_slides_shows_all_its_prose_before_its_question() {
    let prose = "## Clocks\n\nClocks differ.\n\nThe reasons:\n\n- drift\n- steps\n\n| a | b |\n|---|---|\n| 1 | 2 |\n\nc1 is ahead.\n";
    let question = "```predict\nquestion: Who?\noption: n1 => there is a leader\noption: Nobody => otherwise\nrun 1 ms\n```\n";
    expect![[r#"
        1 @0 [any picture beside] Clocks Clocks differ.
        1 @0 [no picture] The reasons: drift steps a b 1 2
        1 @0 [any picture] c1 is ahead.
        1 @0 [any picture] Question: Who?
        2 @1 [any picture] Answer: B
    "#]]
    .assert_eq(&outline(&format!("{RAFT}{prose}{question}")));
}

#[test]
fn a_page_without_stated_slides_stops_at_turning_points_and_an_empty_page_shows_the_title() {
    expect![[r#"
        1 @0 [any picture] Title
        1 @1 [any picture] n2 becomes a candidate and asks for votes.
        1 @3 [any picture] n3 votes for n2. n1 does the same.
        2 @4 [any picture] Elected.
    "#]]
    .assert_eq(&outline(&format!("{RAFT}{ELECTION}Elected.")));
}

#[test]
fn stated_slides_choose_their_text_picture_and_step_and_stay_prose() {
    let slides = "::: slide topology until a server is candidate\nA timeout.\n:::\nAn aside.\n\n\
        ::: slide figure\nA leader.\n:::\n::: slide text\n## Why\n- one vote\n:::\n\
        ::: slide topology and figure until step 2\nAgain.\n:::\n";
    let text = format!("{RAFT}Start.\n{ELECTION}{slides}");
    expect![[r#"
        1 @0 [any picture] Start.
        2 @1 [topology] A timeout.
        2 @4 [figure] A leader.
        2 @4 [no picture] Why one vote
        2 @2 [both] Again.
    "#]]
    .assert_eq(&outline(&text));

    let page = &lesson(&text).pages[1];
    let unmarked: String =
        slides.lines().flat_map(|line| [if line.starts_with(":::") { "" } else { line }, "\n"]).collect();
    assert_eq!(page.prose, lesson(&format!("{RAFT}Start.\n{ELECTION}{unmarked}")).pages[1].prose);
    assert_eq!(Vec::from_iter(omitted_prose(page).into_iter().map(Prose::plain_text)), ["An aside."]);

    let handout = without_solutions(&format!("# Title\n{text}")).unwrap();
    assert_eq!(checked(&handout).lesson.unwrap().pages[1].slides, page.slides);
}

#[test]
fn a_slide_may_hold_the_title_another_div_or_windows_line_ends() {
    let text = format!("::: {{.slide}}\n# Title\n::: note\nFirst.\n:::\n\nSecond.\n:::\n\nThird.\n{RAFT}");
    for text in [text.clone(), text.replace('\n', "\r\n")] {
        let checked = checked(&text);
        assert_eq!(checked.diagnostics, []);
        let deck = Deck::of_lesson(&checked.lesson.unwrap());
        assert_eq!(Vec::from_iter(deck.slides.iter().map(words)), ["First. Second."]);
    }
}

#[test]
fn a_mistake_in_a_slide_is_a_warning_that_names_its_line() {
    let long = "word ".repeat(150);
    let mistakes = [
        "::: slide figur\nText.\n:::",
        "::: slide figure 9\nText.\n:::",
        "::: slide until n9 is leader\nText.\n:::",
        "::: slide until entry 1 committed everywhere\nText.\n:::",
        "::: slide until 1 ms\nText.\n:::",
        "::: slide\n:::",
        "::: slide\nText.",
        &format!("::: slide\n{long}\n:::"),
    ];
    let mut text = String::new();
    for mistake in mistakes {
        let checked = checked(&format!("# Title\n{RAFT}{ELECTION}{mistake}\n"));
        assert!(checked.lesson.is_some(), "{mistake}");
        checked.diagnostics.iter().for_each(|warning| writeln!(text, "{warning}").unwrap());
    }
    expect![[r#"
        line 9, column 1: after “slide”, wanted “text”, “topology”, “figure”, “figure 2” or “topology and figure”, and then perhaps “until CONDITION”, not “figur”
        line 9, column 1: there is no figure 9: this system has 1
        line 9, column 1: this slide shows the end of its block: wanted somebody: n1 to n3, c1, or a role such as leader, not “n9”
        line 9, column 1: this slide shows the end of its block: it would stop at step 16, but the block ends at step 4
        line 9, column 1: this slide shows the end of its block: no step is at that time. Write “until at most” before the time
        line 9, column 1: this slide has no text, and is left out
        line 9, column 1: this slide is not closed: end it with a line “:::”, before the next slide or block
        line 9, column 1: this slide has too much text for a projector: split it into several slides
    "#]].assert_eq(&text);
}

#[test]
fn a_block_that_is_too_long_for_any_slide_is_reported_as_omitted() {
    let lesson = lesson(&format!("{RAFT}Short.\n\n{}", "word ".repeat(1_000)));
    assert_eq!(Deck::of_lesson(&lesson).slides.len(), 1);
    assert_eq!(omitted_prose(&lesson.pages[0]), [&lesson.pages[0].prose[1]]);
}

#[test]
fn a_solution_is_told_in_words_with_the_waits_between_its_actions() {
    let task = "```task\nquestion: Block.\ngoal: t1 is crashed\nsolution:\n  until a participant is in doubt\n  crash t1\n  run 1 s\n```\n";
    let lesson = lesson(&format!("```run\nprotocol two-phase-commit\nseed 7\nt1 begins\n```\n{task}"));
    expect!["Wait until r2 prepares and votes yes. t1 crashes."]
        .assert_eq(&lesson.tasks().next().unwrap().solution.as_ref().unwrap().description);
}

#[test]
fn a_solution_counts_a_repeated_action_and_its_caption_is_not_in_the_handout() {
    let task = |caption: &str| {
        let solution = "solution:\n  p3 works\n  p3 works\n";
        format!(
            "# T\n```run\nprotocol clocks\nwith whim-ms 0\n```\n```task\nquestion: Q\ngoal: Lamport time of p3 is 2\n{caption}{solution}```\n"
        )
    };
    let description = |text: &str| {
        checked(text).lesson.unwrap().tasks().next().unwrap().solution.clone().unwrap().description
    };
    expect!["p3 has a local event (2 times)."].assert_eq(&description(&task("")));

    let stated = task("caption: Let p3\n  work twice.\n");
    assert_eq!(description(&stated), "Let p3 work twice.");
    assert_eq!(without_solutions(&stated), without_solutions(&task("")));
}

#[test]
fn a_partition_is_one_sentence_about_its_result() {
    let stop = "```stop\ncut n1 | n2 | n3 | c1\nheal\ncut n1, c1 | others\ncrash n3\nrun 1 ms\n```\n";
    let lesson = lesson(&format!("{RAFT}{stop}"));
    let sentences =
        Vec::from_iter(lesson.pages[1].turning_points.iter().map(|point| point.sentence.as_str()));
    assert_eq!(sentences, ["The network splits into n1, c1 | n2, n3. n3 crashes."]);
}

#[test]
fn a_withheld_message_is_told_once_and_highlights_no_other_message() {
    let deck = Deck::of_lesson(&lesson(
        "```run\nprotocol pbft\nn3 is now silent\n```\n```stop\nc1 puts x 5\nrun 200 ms\n```\n",
    ));
    let withheld = Vec::from_iter(
        deck.slides.iter().filter(|slide| words(slide).starts_with("n3 withholds a message meant for n1")),
    );
    assert!(matches!(withheld[..], [slide] if !slide.tells_step), "{withheld:?}");
}

#[test]
fn a_formula_is_written_on_one_line_or_else_as_tex() {
    assert_eq!(line(r"It needs $\frac{n+1}{2}$ of $2^k$."), "It needs ((n+1)/2) of 2^k.");
    assert_eq!(line(r"Take $\binom{n}{2}$ or $\sqrt{n+1}$."), "Take (n choose 2) or √(n+1).");
    assert_eq!(line(r"Take $n \log n$ or $\log_2 n$."), "Take n log n or log_2 n.");
    assert_eq!(line(r"$\sum_{i=1}^n v_i$"), "∑_(i=1)^n v_i");
    assert_eq!(line(r"There are $\overline{Q}$."), r"There are \overline{Q}.");
    assert_eq!(line("It is ~~safe~~ lost."), "It is ~~safe~~ lost.");
}

#[test]
fn a_negation_is_drawn_or_its_formula_stays_text() {
    for (tex, text) in [
        (r"$a \not\to b$", "a↛b"),
        (r"$a \not = b$", "a≠b"),
        (r"$a \not< b$", "a≮b"),
        (r"$a \not\cong b$", "a≇b"),
        (r"$a \not\in b \notin c$", "a∉b∉c"),
        (r"$a \not\mapsto b$", "a↦\u{338}b"),
        (r"$a \not\neq b$", r"$a \not\neq b$"),
        (r"$a \not\sqrt b$", r"$a \not\sqrt b$"),
    ] {
        assert_eq!(line(tex), text);
    }
}

#[test]
fn every_tour_reaches_its_last_step() {
    for entry in registry::catalogue() {
        let Some(tour) = entry.meta.tour else { continue };
        let actions = tour.steps.iter().filter_map(|step| step.turn.as_ref());
        let count = tour.steps.len() + actions.filter(|turn| !turn.then.is_empty()).count();
        assert_eq!(Deck::of_tour(entry).unwrap().slides.len(), count, "{}", entry.meta.slug);
    }
}

#[test]
fn a_changed_run_does_not_claim_the_outcome_of_its_scenario() {
    let entry = all_systems::find("raft").unwrap();
    let scenario = entry.scenarios.iter().find(|scenario| scenario.id == "figure-8").unwrap();
    let run = entry.scenario(scenario.id).unwrap().session.recipe();
    let deck = Deck::of_run(entry, &run, Some(scenario)).unwrap();
    assert_eq!(deck.title, scenario.title);
    assert_eq!(deck.slides.last().unwrap().run, run);
    assert!(deck.slides[1..].iter().all(|slide| slide.plays_from.is_some()));

    let changed = Recipe { commands: vec![], ..run };
    assert_eq!(
        Deck::of_run(entry, &changed, Some(scenario)).unwrap(),
        Deck::of_run(entry, &changed, None).unwrap()
    );
}

fn lesson(text: &str) -> Lesson {
    let checked = checked(&format!("# Title\n{text}"));
    checked.lesson.unwrap_or_else(|| panic!("{:?}", checked.diagnostics))
}

fn line(prose: &str) -> String {
    words(&Deck::of_lesson(&lesson(&format!("{RAFT}{prose}"))).slides[0])
}

/// Returns a slide's text on one line.
pub(crate) fn words(slide: &Slide) -> String {
    let block =
        |block| String::from_iter(text_runs(std::slice::from_ref(block)).into_iter().map(|run| run.text));
    match &slide.content {
        Content::Text(prose) => {
            Vec::from_iter(prose.iter().map(block).map(|text| text.trim_end().to_owned())).join(" ")
        }
        Content::TurningPoint(text) | Content::Task(text) | Content::Solution(text) => text.clone(),
        Content::Question(prediction) => format!("Question: {}", prediction.question),
        Content::Answer(prediction) => format!("Answer: {}", option_letter(prediction.correct)),
    }
}

/// Returns one line for each slide of a lesson: its page, its step, its picture and its text.
fn outline(text: &str) -> String {
    let mut outline = String::new();
    for slide in &Deck::of_lesson(&lesson(text)).slides {
        let picture = match slide.picture.map(|own| (own.needs_topology, own.needed_figure.is_some())) {
            None => "no picture",
            Some((false, false)) => "any picture",
            Some((true, false)) => "topology",
            Some((false, true)) => "figure",
            Some((true, true)) => "both",
        };
        let beside = if slide.text_place() == TextPlace::Beside { " beside" } else { "" };
        writeln!(outline, "{} @{} [{picture}{beside}] {}", slide.page + 1, slide.run.length, words(slide))
            .unwrap();
    }
    outline
}
