//! Tells the latest step in one sentence. Its reasons open on request.

use super::caption::{Caption, has_ended};
use super::findings::outcome;
use super::live_summary::LiveSummary;
use super::terms::with_terms;
use crate::playback::summary::{is_routine, sentence, start_hint};
use crate::state::{LayoutAction, RunState, Scene, Selection, use_layout, use_query, use_run, use_scene};
use playground_engine::action::Command;
use playground_engine::view::{Frame, Sentence, Span, StepView};
use playground_scene::stage::compact;
use std::rc::Rc;
use yew::prelude::*;

/// What the page says under the main picture.
#[component]
pub fn StepSummary() -> Html {
    if use_run().is_live() {
        html! { <LiveSummary /> }
    } else {
        html! { <StepSentence /> }
    }
}

/// The sentence about the narrated step, or about what went wrong in that step, with a button that opens all of its reasons.
///
/// A frame has no side panel, so at the start and the end of a run the caption is here.
#[component]
fn StepSentence() -> Html {
    let (run, scene, query) = (use_run(), use_scene(), use_query());
    let (frame, is_narrow) = (&scene.narrated_frame, use_layout().is_narrow);
    let (is_at_start, is_lesson) = (is_at_scenario_start(&run), run.shown_lesson().is_some());
    let status = before_wait(&run).or_else(|| status_text(&run, is_at_start, is_narrow));
    let step = frame.last.as_ref().filter(|step| status.is_none() && !step.whys.is_empty());
    // A tour reports no findings, and the findings belong to the main run.
    let has_findings = run.tour.is_none() && Rc::ptr_eq(&run.frame, &scene.frame);
    let outcome = has_findings.then(|| outcome(&run.findings, frame.step)).flatten();
    let class = classes!(
        "why-sentence",
        status.is_some().then_some("is-status"),
        (status.is_none() && outcome.is_some()).then_some("is-outcome")
    );
    let sentence =
        outcome.map_or_else(|| summary_sentence(frame), |text| Sentence(vec![Span::Text(text + ".")]));
    // The last step of a task's setup could be mistaken for progress towards the goal.
    let task = run.shown_lesson().and_then(|state| state.active_task());
    let is_setup = task.is_some_and(|task| (1..=task.start.length).contains(&run.frame.step));
    let has_caption = query.embed && !is_lesson && (is_at_start || has_ended(&run));
    // An embedded scenario opens with its story alone, which says what will happen.
    let has_sentence = !has_caption || !is_at_start && status.is_none();
    html! {
        <section class="why" aria-label="What just happened, and why">
            <p {class} hidden={!has_sentence}>
                if let Some(status) = status {
                    { status }
                } else if is_lesson {
                    if is_setup {
                        { "Before your turn: " }
                    }
                    { with_terms(&scene, &sentence.plain()) }
                } else {
                    { for sentence.0.iter().map(|span| sentence_part(&scene, span)) }
                }
            </p>
            { why_button(&scene, step.is_some() && has_sentence) }
            if has_caption {
                <Caption />
            }
        </section>
    }
}

/// Renders the button that opens the reasons of the displayed step, if `is_shown`.
pub(super) fn why_button(scene: &Scene, is_shown: bool) -> Html {
    html! {
        if is_shown {
            <button type="button" class="quiet why-more" title="The rules that fired in this step, and their conditions"
                onclick={scene.dispatcher.callback(LayoutAction::Select(Selection::Step))}>
                { "Why?" }
            </button>
        }
    }
}

/// Returns the text under a still picture of the run: a scenario's story where it opens, or else the step's outcome or sentence.
pub fn plain_summary(run: &RunState) -> String {
    match run.scenario.filter(|_| is_at_scenario_start(run) && run.shown_lesson().is_none()) {
        Some(scenario) => compact::story(scenario.caption),
        None if let Some(live) = run.live.as_ref().filter(|live| !live.narration.present.is_empty()) => {
            live.narration.present.clone()
        }
        None if run.frame.last.is_none() => "Nothing has happened yet.".into(),
        None => outcome(&run.findings, run.frame.step)
            .map_or_else(|| summary_sentence(&run.frame).plain(), |text| text + "."),
    }
}

/// Returns a frame's step in one sentence.
pub(super) fn summary_sentence(frame: &Frame) -> Sentence {
    let Some(step) = &frame.last else {
        let text = start_hint(frame).unwrap_or("Nothing has happened yet. Press Play or Step.");
        return Sentence(vec![Span::Text(text.into())]);
    };
    let mut spans = sentence(step).0.clone();
    spans.push(Span::Text(".".into()));
    Sentence(spans)
}

/// Returns whether a scenario is paused at its first step.
fn is_at_scenario_start(run: &RunState) -> bool {
    let is_at_start =
        run.scenario_steps.is_some_and(|steps| steps.start == run.frame.step && steps.start < steps.end);
    is_at_start && run.scenario.is_some() && !run.playing && run.branch == 0
}

/// Returns the text that replaces the summary of an uninteresting step at the start or the end of a run.
fn status_text(run: &RunState, is_at_start: bool, is_narrow: bool) -> Option<String> {
    let step = run.narrated_frame.last.as_ref();
    let is_uninteresting =
        |step: &StepView| is_routine(step) || step.marks.is_empty() && step.step < run.frame.step;
    if run.shown_lesson().is_some_and(|state| state.active_task().is_none()) {
        // On a lesson's page without a task, the user can neither act nor play on.
        step.is_none().then(|| "Nothing has happened yet.".into())
    } else if let Some(hint) = start_hint(&run.narrated_frame) {
        Some(hint.into())
    } else if is_at_start && step.is_none_or(|step| step.marks.is_empty()) {
        Some("The scenario starts here. Press Play or Step.".into())
    } else if run.playing && step.is_none() {
        Some("The simulation is starting.".into())
    } else if run.is_at_end && step.is_some_and(is_uninteresting) {
        // The figure's conclusion tells what went wrong, but on a phone it may be out of sight.
        let example = run.findings.example.as_ref().filter(|_| is_narrow && run.tour.is_none());
        Some(example.map_or_else(|| "The run ends here.".into(), |example| example.sentence()))
    } else {
        None
    }
}

/// Returns the last marked step in a sentence, if a lesson stands at a wait.
///
/// A page that ends at a given time ends with a wait, whose length means nothing to the student.
fn before_wait(run: &RunState) -> Option<String> {
    let is_paused_lesson = run.shown_lesson().is_some() && !run.playing;
    let wait = run.narrated_frame.last.as_ref().filter(|step| is_paused_lesson && is_wait(run, step))?;
    let mut session = run.session.borrow_mut();
    let marked = session.marks().iter().map(|mark| mark.step).rfind(|step| *step < wait.step);
    Some(match marked.and_then(|step| session.steps(step..step + 1).pop()) {
        Some(step) => format!("Earlier, at step {}: {}.", step.step, sentence(&step).plain()),
        None => "Some time has passed.".into(),
    })
}

/// Returns whether a step only lets time pass.
fn is_wait(run: &RunState, step: &StepView) -> bool {
    let mut commands = run.recipe.commands.iter();
    commands.any(|(after, command)| after + 1 == step.step && matches!(command, Command::Wait { .. }))
}

/// Returns the label of a run with faulty variants. It must stay in sight, because reasons still cite the disabled rules.
pub fn variant_label(twins: &[&'static str]) -> Option<String> {
    match twins {
        [] => None,
        [only] => Some(format!("Faulty variant: {only}")),
        several => Some(format!("{} faulty variants", several.len())),
    }
}

/// Renders a part of a sentence. A node or a message is a button that selects it.
fn sentence_part(scene: &Scene, span: &Span) -> Html {
    let (text, selection) = match span {
        Span::Text(text) => return with_terms(scene, text),
        Span::Node(id, name) => (name.clone(), Selection::Node(*id)),
        Span::Message(id) => (id.to_string(), Selection::Message(*id)),
    };
    let onclick = scene.dispatcher.callback(LayoutAction::Select(selection));
    html! { <button type="button" class="why-link" translate="no" {onclick}>{ text }</button> }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::playback::summary::append_other_nodes;
    use playground_engine::rule::Weight;
    use playground_engine::time::Time;
    use playground_engine::view::{GuardView, StepKind, WhyView};

    fn text(content: &str) -> Sentence {
        Sentence(vec![Span::Text(content.into())])
    }

    fn frame(whys: &[&str]) -> Frame {
        let why = |content: &&str| WhyView {
            rule: "r",
            weight: Weight::Ordinary,
            summary: text(content),
            sentence: text(content),
            guards: vec![],
            section: "§1".into(),
            is_main: false,
        };
        let last = StepView {
            step: 1,
            at: Time(0),
            node: None,
            kind: StepKind::Delivered,
            title: text("n1 receives Vote from n2"),
            whys: whys.iter().map(why).collect(),
            cause: None,
            message: None,
            sent: vec![],
            marks: vec![],
        };
        Frame { step: 1, head: 1, last: Some(last), ..Frame::default() }
    }

    fn guard(text: &str, holds: bool) -> GuardView {
        GuardView { text: text.into(), holds }
    }

    #[test]
    fn a_step_without_a_rule_is_summarised_by_its_title() {
        assert_eq!(summary_sentence(&frame(&[])).plain(), "n1 receives Vote from n2.");
    }

    #[test]
    fn the_most_important_reason_is_the_summary_and_the_first_wins_a_tie() {
        let mut frame = frame(&["n1 joins the move", "n1 sends its view-change", "n1 waits"]);
        let summary = |frame: &Frame| summary_sentence(frame).plain();
        assert_eq!(summary(&frame), "n1 joins the move.");
        let whys = |frame: &mut Frame, change: &dyn Fn(&mut Vec<WhyView>)| {
            change(&mut frame.last.as_mut().expect("a step").whys);
        };
        whys(&mut frame, &|whys| whys[1].guards.push(guard("2 others, 2 needed", true)));
        assert_eq!(summary(&frame), "n1 sends its view-change.", "it has a guard");
        whys(&mut frame, &|whys| whys[0].weight = Weight::TurningPoint);
        assert_eq!(summary(&frame), "n1 joins the move.");
        whys(&mut frame, &|whys| {
            (whys[0].is_main, whys[1].is_main) = (true, true);
            whys[1].weight = Weight::TurningPoint;
            whys[0].guards.push(guard("a later view", true));
        });
        assert_eq!(summary(&frame), "n1 sends its view-change.", "the last of two main reasons");
        whys(&mut frame, &|whys| whys[2].guards.push(guard("it should wait for 4, not checked", false)));
        assert_eq!(summary(&frame), "n1 waits.", "it ignored a failed guard");
    }

    #[test]
    fn nodes_that_did_the_same_are_appended() {
        let summary = |others: &[&str]| {
            let mut frame = frame(&["n4 gives up on n1"]);
            let others: Vec<String> = others.iter().map(|name| (*name).into()).collect();
            append_other_nodes(frame.last.as_mut().expect("a step"), &others);
            summary_sentence(&frame).plain()
        };
        assert_eq!(summary(&[]), "n4 gives up on n1.");
        assert_eq!(summary(&["n2"]), "n4 gives up on n1. Similarly for n2.");
        assert_eq!(summary(&["n2", "n3", "n5"]), "n4 gives up on n1. Similarly for n2, n3 and n5.");
    }

    #[test]
    fn one_twin_is_named_and_several_are_counted() {
        assert_eq!(variant_label(&["No pre-vote"]), Some("Faulty variant: No pre-vote".into()));
        assert_eq!(
            (variant_label(&["a", "b"]), variant_label(&[])),
            (Some("2 faulty variants".into()), None)
        );
    }
}
