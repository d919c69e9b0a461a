//! The why line: one short thought for the step just taken, at a fixed place and one size; under it the full reason, its
//! guards and its section. The stage lets a screen reader hear the thought too.

use crate::dom;
use crate::scene::{Intent, Scene, Selection};
use crate::stage::svg::{literal, svg};
use crate::tag::{asks, button, div};
use crate::terms::taught;
use playground_core::rule::Weight;
use playground_core::view::{Frame, GuardView, MemberKind, Sentence, Span, StepView, WhyView};
use yew::prelude::*;

/// The thought, the reason, its guards and its section. A story that opens here has a `premise`. Its first step and its last
/// say so in the place of a thought that is no news.
pub fn draw(scene: &Scene, premise: Option<&'static str>, is_end: bool) -> Html {
    let frame = &scene.told;
    let step = frame.last.as_ref();
    let why = step.and_then(main_why);
    let mut spans = Vec::new();
    if let Some(words) = twin_words(&frame.twins) {
        spans.push(svg!("span", "class" = "why-twin"; vec![literal(&words)]));
        // Read aloud, it is a sentence of its own.
        spans.push(svg!("span", "class" = "unseen"; vec![literal(". ")]));
    }
    if let Some(request) = first_request(frame) {
        spans.push(literal(request));
    } else if premise.is_some() && step.is_none_or(|step| step.marks.is_empty()) {
        spans.push(literal("The story begins here: press play, or take a step."));
    } else if scene.playing && step.is_none() {
        spans.push(literal("Time begins to run."));
    } else if is_end
        && step
            .is_some_and(|step| is_background(step) || step.marks.is_empty() && step.step < scene.frame.step)
    {
        spans.push(literal("The story ends here."));
    } else {
        spans.extend(thought_of(frame).0.iter().flat_map(|span| draw_span(scene, span)));
    }
    let premise =
        premise.map(|text| div("p", "premise").set("tabindex", "0").all(taught(scene, text)).done());
    let full = step.filter(|step| !step.whys.is_empty()).map(|step| {
        let text = in_full(step);
        let whole = asks(&scene.intent, Intent::Select(Selection::Step(step.step)));
        button("why-full", whole).set("title", text.clone()).text(text).done()
    });
    let guards = why.into_iter().flat_map(|why| &why.guards);
    let guards = guards.map(|guard| draw_guard(&guard.text, guard.holds)).collect();
    svg!("section", "class" = "why", "aria-label" = "What just happened, and why"; vec![
        svg!("div", "class" = "why-words"; vec![
            svg!("p", "class" = "why-sentence"; spans),
            full.unwrap_or_default(),
        ]),
        svg!("div", "class" = "why-grounds"; vec![
            svg!("ul", "class" = "why-guards"; guards),
            svg!("span", "class" = "why-section"; vec![literal(why.map_or("", |why| why.section))]),
        ]),
        premise.unwrap_or_default(),
    ])
}

/// The label of a run without one of the rules, before its every thought: the reasons cite that rule all the same.
fn twin_words(twins: &[&'static str]) -> Option<String> {
    match twins {
        [] => None,
        [only] => Some(["Broken twin: ", only].concat()),
        more => Some(format!("{} broken twins", more.len())),
    }
}

/// Text for screen readers: at rest every step; while time runs turning points, and now and then another step.
#[derive(Default)]
pub struct Heard {
    words: String,
    step: u64,
    at_ms: f64,
}

impl Heard {
    /// Notes the step that is told.
    pub fn note(&mut self, scene: &Scene) {
        let (now_ms, told) = (dom::wall_ms(), &scene.told);
        let is_turn = told.step != self.step && told.last.as_ref().is_some_and(|step| !step.marks.is_empty());
        let every_ms = if is_turn { TURN_HEARD_EVERY_MS } else { HEARD_EVERY_MS };
        if !scene.playing || told.step != self.step && now_ms - self.at_ms >= every_ms {
            // The first thought after a rest waits for no other.
            (self.step, self.at_ms) = (told.step, if scene.playing { now_ms } else { f64::MIN });
            self.words = thought_of(told).plain();
        }
    }

    /// The live region.
    pub fn draw(&self) -> Html {
        svg!("p", "class" = "unseen", "aria-live" = "polite"; vec![literal(&self.words)])
    }
}

/// While time runs a reader hears no more than one thought in so many milliseconds.
const HEARD_EVERY_MS: f64 = 4_000.0;
/// The same for a turning point.
const TURN_HEARD_EVERY_MS: f64 = 1_500.0;

fn draw_guard(text: &str, holds: bool) -> Html {
    // The text says what is the case, so the sign alone would deny it.
    let (class, sign, word_class, word) =
        if holds { ("guard holds", "✓", "unseen", "holds: ") } else { ("guard fails", "✗", "", "but ") };
    svg!("li", "class" = class; vec![
        svg!("span", "aria-hidden" = "true"; vec![literal(sign)]),
        svg!("span", "class" = word_class; vec![literal(word)]),
        literal(text),
    ])
}

/// The reason that tells the step: a rule that fired although it should not have, else the weightiest; of equal ones that with
/// something to decide, and the first, which set off the others. Of two that make the step worth finding it is the last: a
/// leader steps down, and so an entry is lost.
pub fn main_why(step: &StepView) -> Option<&WhyView> {
    let matters = |(at, why): &(isize, &WhyView)| {
        let place = if why.is_main { *at } else { -at };
        (is_unheeded(why), why.weight, why.is_main, !why.guards.is_empty(), place)
    };
    (0..).zip(&step.whys).max_by_key(matters).map(|(_, why)| why)
}

/// Adds to the thought of a step who else did the same before: `n4 gives up on n1. The same goes for n2 and n3`.
pub fn add_others(step: &mut StepView, others: &[String]) {
    let Some((last, rest)) = others.split_last() else { return };
    let rest = if rest.is_empty() { String::new() } else { rest.join(", ") + " and " };
    let place = main_why(step).and_then(|main| step.whys.iter().position(|why| std::ptr::eq(why, main)));
    if let Some(place) = place {
        step.whys[place].thought.0.push(Span::Text([". The same goes for ", &rest, last].concat()));
    }
}

/// Whether a rule fired although a guard failed, or somebody lies.
pub fn is_unheeded(why: &WhyView) -> bool {
    let is_unheeded = |guard: &GuardView| !guard.holds && guard.text.ends_with("not checked");
    why.rule.starts_with("lie-") || why.guards.iter().any(is_unheeded)
}

/// Whether nothing of a step is worth a sentence while time runs.
pub fn is_background(step: &StepView) -> bool {
    !step.whys.is_empty() && step.whys.iter().all(|why| why.weight == Weight::Background && !is_unheeded(why))
}

/// Returns what the reader must do at step 0 of a run in which nothing happens by itself; `None` in any other state.
pub fn first_request(frame: &Frame) -> Option<&'static str> {
    (frame.step == 0 && frame.next_at.is_none()).then(|| {
        if frame.nodes.iter().any(|node| node.kind == MemberKind::Client) {
            "Nothing happens until a client sends a request: select a client and choose an operation."
        } else {
            "Nothing happens by itself here: select a node and choose an operation."
        }
    })
}

/// The step in one thought; without a rule, what happened.
fn thought_of(frame: &Frame) -> Sentence {
    let Some(step) = &frame.last else {
        let text = first_request(frame).unwrap_or("Nothing has happened yet: take a step, or press play.");
        return Sentence(vec![Span::Text(text.into())]);
    };
    let mut spans = main_why(step).map_or(&step.title, |why| &why.thought).0.clone();
    spans.push(Span::Text(".".into()));
    Sentence(spans)
}

/// All that fired, in the words of the source.
fn in_full(step: &StepView) -> String {
    let told: Vec<String> = step.whys.iter().map(|why| why.sentence.plain()).collect();
    told.join(". ") + "."
}

fn draw_span(scene: &Scene, span: &Span) -> Vec<Html> {
    let link = |text: String, selection: Selection| {
        vec![button("why-link", asks(&scene.intent, Intent::Select(selection))).text(text).done()]
    };
    match span {
        Span::Text(text) => taught(scene, text),
        Span::Node(id, name) => link(name.clone(), Selection::Node(*id)),
        Span::Message(id) => link(id.to_string(), Selection::Message(*id)),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use playground_core::time::Time;
    use playground_core::view::StepKind;

    fn text(words: &str) -> Sentence {
        Sentence(vec![Span::Text(words.into())])
    }

    fn frame(whys: &[&str]) -> Frame {
        let why = |words: &&str| WhyView {
            rule: "r",
            weight: Weight::Ordinary,
            thought: text(words),
            sentence: text(words),
            guards: vec![],
            section: "§1",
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
        Frame {
            step: 1,
            head: 1,
            now: Time(0),
            next_at: None,
            idle: None,
            manual: false,
            twins: vec![],
            nodes: vec![],
            flights: vec![],
            cuts: vec![].into(),
            phases: vec![],
            overview: vec![],
            last: Some(last),
            verdicts: vec![],
        }
    }

    fn guard(text: &str, holds: bool) -> GuardView {
        GuardView { text: text.into(), holds }
    }

    #[test]
    fn without_a_rule_the_line_says_what_happened() {
        assert_eq!(thought_of(&frame(&[])).plain(), "n1 receives Vote from n2.");
    }

    #[test]
    fn the_weightiest_thought_is_told_and_of_equal_ones_the_first() {
        let mut frame = frame(&["n1 joins the move", "n1 sends its view-change", "n1 waits"]);
        let told = |frame: &Frame| thought_of(frame).plain();
        assert_eq!(told(&frame), "n1 joins the move.");
        let whys = |frame: &mut Frame, change: &dyn Fn(&mut Vec<WhyView>)| {
            change(&mut frame.last.as_mut().expect("a step").whys);
        };
        whys(&mut frame, &|whys| whys[1].guards.push(guard("2 others, 2 needed", true)));
        assert_eq!(told(&frame), "n1 sends its view-change.", "it had something to decide");
        whys(&mut frame, &|whys| whys[0].weight = Weight::TurningPoint);
        assert_eq!(told(&frame), "n1 joins the move.");
        whys(&mut frame, &|whys| {
            (whys[0].is_main, whys[1].is_main) = (true, true);
            whys[1].weight = Weight::TurningPoint;
            whys[0].guards.push(guard("a later view", true));
        });
        assert_eq!(told(&frame), "n1 sends its view-change.", "what the first led to");
        whys(&mut frame, &|whys| whys[2].guards.push(guard("it should wait for 4, not checked", false)));
        assert_eq!(told(&frame), "n1 waits.", "a rule that fired all the same");
        assert_eq!(
            in_full(frame.last.as_ref().expect("a step")),
            "n1 joins the move. n1 sends its view-change. n1 waits."
        );
    }

    #[test]
    fn who_did_the_same_before_is_told_with_the_last_of_them() {
        let told = |others: &[&str]| {
            let mut frame = frame(&["n4 gives up on n1"]);
            let others: Vec<String> = others.iter().map(|name| (*name).into()).collect();
            add_others(frame.last.as_mut().expect("a step"), &others);
            thought_of(&frame).plain()
        };
        assert_eq!(told(&[]), "n4 gives up on n1.");
        assert_eq!(told(&["n2"]), "n4 gives up on n1. The same goes for n2.");
        assert_eq!(told(&["n2", "n3", "n5"]), "n4 gives up on n1. The same goes for n2, n3 and n5.");
    }

    #[test]
    fn a_missing_rule_is_said_before_every_thought() {
        assert_eq!(twin_words(&["No pre-vote"]), Some("Broken twin: No pre-vote".into()));
        assert_eq!((twin_words(&["a", "b"]), twin_words(&[])), (Some("2 broken twins".into()), None));
    }
}
