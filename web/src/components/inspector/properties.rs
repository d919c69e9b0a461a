//! The list of properties with their verdicts, together with anomalies and goals.

use super::buttons::seek_button;
use super::goals::{goal_icon, goal_row};
use crate::components::verdict_icon::{Verdict, VerdictIcon, property_title, summarise};
use crate::protocols::goal_state;
use crate::state::{LayoutAction, Scene, SidePanel, use_dispatcher, use_run, use_scene};
use crate::ui::side;
use playground_engine::entry::Entry;
use playground_engine::internal::{Guarantee, guarantees, needed_assumptions};
use playground_engine::recipe::Recipe;
use playground_engine::session::{MARKS_MAX, Session};
use playground_engine::view::{AnomalyView, PropertyView, Standing};
use playground_program::listing::{
    GoalState, cited_text, counted_findings, goal_name, listed_findings, lists_assumption, repeats_goal_name,
};
use playground_scene::words::{capitalised, grouped};
use playground_service::text::unpromised_properties;
use std::cmp::Reverse;
use yew::prelude::*;

/// The verdicts: failed properties first, then anomalies, the other properties and the goals.
#[component]
pub fn PropertyList() -> Html {
    let (scene, run) = (use_scene(), use_run());
    let settings = Recipe::of(scene.meta).with_params_of(&scene.session.borrow().recipe());
    let all = use_memo(settings, |settings| {
        crate::protocols::entry_of(settings).map(|entry| guarantees(entry, settings)).unwrap_or_default()
    });
    let findings = &listed_findings(scene.meta.slug, &run.findings);
    let (requests, has_later_requests) = scene.session.borrow().stored_unanswered_requests();
    let unanswered = requests.len();
    if findings.properties.is_empty() && findings.anomalies.is_empty() && unanswered == 0 {
        return html! { <p class="fine">{ "This system has no properties to check." }</p> };
    }
    let mut properties: Vec<&PropertyView> = findings.properties.iter().collect();
    properties.sort_by_key(|property| Reverse((property.standing(), property.failure.is_some())));
    let (failed, others): (Vec<_>, Vec<_>) =
        properties.into_iter().partition(|property| property.failure.is_some());
    let goals = scene.session.borrow().goals();
    let verdict = Verdict::worst(findings);
    let is_undecided = |property| goal_state(&scene.session.borrow(), property) == Some(GoalState::Undecided);
    let has_undecided_goal = findings.properties.iter().any(is_undecided);
    let summary = summarise(&counted_findings(scene.meta.slug, &run.findings), unanswered)
        + if has_undecided_goal { ", goal undecided" } else { "" };
    let oldest_request = scene.session.borrow().describe_unanswered_requests(&requests);
    let shared = shared_assumptions(&scene, run.entry, &findings.properties);
    let row = |property: &&PropertyView| {
        property_row(&scene, run.entry, property, all.iter().find(|own| own.id == property.id), &shared)
    };
    let absent = unpromised_properties(&scene.session.borrow(), &all);
    html! {
        <section class="properties">
            <h2>
                // A green disc would suggest that a run is healthy although it may be stuck.
                if verdict == Verdict::Holds && (unanswered > 0 || has_undecided_goal) {
                    { goal_icon(false) }
                } else {
                    <VerdictIcon {verdict} />
                }
                { summary }
            </h2>
            if let Some(request) = oldest_request {
                <p class="fine">{ format!("Unanswered: {request}.") }</p>
            }
            if has_later_requests {
                <p class="fine">{ format!("Only the first {} requests are checked for an answer here.", grouped(MARKS_MAX as u64)) }</p>
            }
            <ul>
                { for failed.iter().map(row) }
                { for findings.anomalies.iter().map(|anomaly| anomaly_row(&scene, anomaly)) }
                { for others.iter().map(row) }
                { for goals.iter().map(goal_row) }
            </ul>
            if !shared.is_empty() {
                <div class="fine">{ assumption_list("Every property", &shared) }</div>
            }
            for sentence in absent {
                <p class="fine">{ sentence }</p>
            }
            <p class="fine">
                { "A property is an invariant that the system guarantees, checked after every step. An anomaly is lost or \
                   wrong data, whether or not a property forbids it. A note does no harm by itself." }
            </p>
        </section>
    }
}

/// The list of property verdicts with a heading and a close button, for layouts in which the side panel has no tabs.
#[component]
pub fn ClosableVerdicts() -> Html {
    let on_close = use_dispatcher().callback(LayoutAction::ShowPanel(SidePanel::Closed));
    html! {
        <div class="inspected">
            { side::heading("Guarantees".into(), Some(("Close the guarantees", on_close))) }
            <PropertyList />
        </div>
    }
}

/// Renders a property with its verdict. The assumptions in `shared` are left out, because they follow the list.
fn property_row(
    scene: &Scene,
    entry: &Entry,
    property: &PropertyView,
    guarantee: Option<&Guarantee>,
    shared: &[&'static str],
) -> Html {
    let modes = guarantee.and_then(|own| own.modes.as_ref());
    let mut assumed = listed_assumptions(&scene.session.borrow(), entry, property);
    assumed.retain(|text| !shared.contains(text));
    let undecided = scene.session.borrow().why_undecided(property);
    let goal = goal_state(&scene.session.borrow(), property);
    let name = goal_name(&scene.session.borrow(), property);
    let is_repeated = name.as_ref().is_some_and(|name| repeats_goal_name(property.text, name));
    let text = if is_repeated { "This must be true in the end, not at every step." } else { property.text };
    let title = match name {
        Some(name) if goal.is_some() => capitalised(&name),
        // The narration reports a failure or a violated assumption under the name “Liveness”.
        Some(name) => format!("Liveness: {name}"),
        None => property_title(scene.meta.slug, property.id),
    };
    let is_reached = goal == Some(GoalState::Reached);
    let verdict = Verdict::of(property);
    let class = if goal.is_some() { "goal" } else { verdict.class() };
    let (standing_class, standing) = match property.standing() {
        Standing::Holds => goal.map_or(("hidden", " holds: "), |state| ("goal-state", state.label())),
        Standing::NotGuaranteed => ("goal-state", "not guaranteed here"),
        Standing::Broken => ("hidden", " is violated: "),
    };
    let witness = property.failure.as_ref().map(|failure| match property.standing() {
        Standing::NotGuaranteed => format!("It did fail: {}", failure.text),
        // The text may begin with a name such as `n1`, which must keep its case.
        Standing::Holds | Standing::Broken => format!("What happened: {}", failure.text),
    });
    // Unlike the findings, the frame also knows of a failure that lies ahead on this branch.
    let failure_step =
        scene.frame.verdicts.iter().find(|other| other.id == property.id).and_then(|other| other.broken_at);
    let verb = match (property.standing(), &property.failure) {
        (Standing::Broken, _) => "Violated",
        (_, Some(_)) => "Failed",
        (_, None) => "Fails",
    };
    html! {
        <li class={classes!(class, is_reached.then_some("reached"))}>
            if goal.is_some() {
                { goal_icon(is_reached) }
            } else {
                <VerdictIcon {verdict} />
            }
            <div>
                <b>{ title }</b>
                <span class={standing_class}>{ standing }</span>
                <p>{ cited_text(entry, property.id, text) }</p>
                if let Some(modes) = modes {
                    <p>{ format!("It is guaranteed with {modes}.") }</p>
                }
                if let Some(why) = undecided {
                    <p class="caveat">{ format!("{}.", capitalised(&why)) }</p>
                }
                if let Some(caveat) = property.caveat() {
                    <p class="caveat">{ format!("{}.", capitalised(&caveat)) }</p>
                } else {
                    { assumption_list("It", &assumed) }
                }
                if let Some(witness) = witness {
                    <p class="witness">{ witness }</p>
                }
                if let Some(step) = failure_step {
                    { finding_button(scene, verb, step) }
                }
            </div>
        </li>
    }
}

/// Returns the listed assumptions of `property` that apply with the run's parameters.
pub fn listed_assumptions(session: &Session, entry: &Entry, property: &PropertyView) -> Vec<&'static str> {
    let needed = needed_assumptions(session);
    let all = property.assumptions.iter();
    all.filter(|own| needed.contains(&own.id) && lists_assumption(entry, own)).map(|own| own.text).collect()
}

/// Returns the assumptions that all `properties` have in common. A single property shares none.
fn shared_assumptions(scene: &Scene, entry: &Entry, properties: &[PropertyView]) -> Vec<&'static str> {
    let [first, _, ..] = properties else { return vec![] };
    let mut shared = listed_assumptions(&scene.session.borrow(), entry, first);
    shared.retain(|text| {
        properties.iter().all(|property| property.assumptions.iter().any(|own| own.text == *text))
    });
    shared
}

/// Renders what `subject` assumes: one assumption as a sentence, and several with a line for each.
fn assumption_list(subject: &str, texts: &[&str]) -> Html {
    match texts {
        [] => Html::default(),
        [text] => html! { <p>{ format!("{subject} assumes that {text}.") }</p> },
        _ => {
            let lines = texts.iter().map(|text| format!("• {text}"));
            let heading = std::iter::once(format!("{subject} assumes that:"));
            heading.chain(lines).map(|line| html! { <p>{ line }</p> }).collect()
        }
    }
}

fn anomaly_row(scene: &Scene, anomaly: &AnomalyView) -> Html {
    let AnomalyView { spec, note, first, latest, .. } = anomaly;
    let is_repeated = first.step < latest.step;
    let verdict = Verdict::of_anomaly(*spec);
    html! {
        <li class={verdict.class()}>
            <VerdictIcon {verdict} />
            <div>
                <b>{ capitalised(spec.title()) }</b>
                <span class="goal-state">{ if spec.is_harmful() { "anomaly" } else { "note" } }</span>
                <p class={spec.is_harmful().then_some("witness")}>{ format!("{latest}.") }</p>
                <p>{ *note }</p>
                if is_repeated {
                    { finding_button(scene, "First", first.step) }
                }
                { finding_button(scene, if is_repeated { "Latest" } else { "Happened" }, latest.step) }
            </div>
        </li>
    }
}

/// Renders a button that goes to the step of a failure or an anomaly.
fn finding_button(scene: &Scene, prefix: &str, step: u64) -> Html {
    seek_button(&scene.dispatcher, step, format!("{prefix} at step {step}: go there"))
}
