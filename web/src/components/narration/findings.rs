//! The findings that are shown outside the inspector: a failed property, anomalies and violated assumptions.

use crate::components::verdict_icon::{Verdict, VerdictIcon};
use crate::state::{
    Dispatcher, LayoutAction, RunAction, SearchTab, Tool, use_dispatcher, use_layout, use_run,
};
use playground_core::view::{Findings, Occurrence, PropertyView};
use playground_scene::words::capitalised;
use yew::prelude::*;

/// An alert about a property that has failed, if one has.
#[component]
pub fn FailureBanner() -> Html {
    let (run, dispatcher) = (use_run(), use_dispatcher());
    let step = run.frame.step;
    let failures =
        run.findings.properties.iter().filter_map(|property| Some((property, property.failure.as_ref()?)));
    // A failure in the current step comes first, then a guaranteed property, then the protocol's order.
    let first = failures.rev().max_by_key(|(property, failure)| (failure.step == step, property.standing()));
    let Some((property, failure)) = first else {
        // Space is reserved for a later failure, so that the stage does not move when the banner appears.
        let will_fail = run.frame.verdicts.iter().any(|verdict| verdict.broken_at.is_some());
        return if will_fail {
            html! { <div class="banner-room" /> }
        } else {
            Html::default()
        };
    };
    html! {
        <div class="caption alarm" role="alert">
            { failure_text(property, failure, failure.step == step) }
            if failure.step != step {
                <button type="button" class="button danger" onclick={dispatcher.callback(RunAction::Seek(failure.step))}>
                    { format!("Go to step {}", failure.step) }
                </button>
            }
            <OutcomeOffers />
        </div>
    }
}

/// The buttons that lead from a violation or an anomaly to the search. Only the main view's margin has room for them.
#[component]
fn OutcomeOffers() -> Html {
    let (run, layout, dispatcher) = (use_run(), use_layout(), use_dispatcher());
    let is_guided = run.tour.is_some() || run.shown_lesson().is_some();
    let offers = [(SearchTab::Shorten, "Shorten"), (SearchTab::Likelihood, "When did it go wrong?")];
    html! {
        if layout.has_margin() && !is_guided && !layout.shows(Tool::Search) {
            <div class="button-row outcome-offers">
                for (tab, label) in offers {
                    <button type="button" class="button" onclick={dispatcher.callback(LayoutAction::OpenSearch(tab))}>
                        { label }
                    </button>
                }
            </div>
        }
    }
}

/// A list of the anomalies so far, and of an assumption that a fault has violated. Renders nothing if there are none.
#[component]
pub fn Caveats() -> Html {
    let (run, dispatcher) = (use_run(), use_dispatcher());
    let anomalies = run.findings.anomalies.iter().map(|anomaly| Caveat {
        verdict: Verdict::Anomaly,
        title: capitalised(anomaly.kind.title()),
        detail: format!("{}. {}", anomaly.latest.text, anomaly.note),
        step: anomaly.latest.step,
    });
    let caveats: Vec<Caveat> = anomalies.chain(violated_assumption(&run.findings)).collect();
    // The banner of a failed property has the same offers.
    let has_banner = run.findings.properties.iter().any(|property| property.failure.is_some());
    html! {
        if !caveats.is_empty() {
            <ul class="caveats" aria-label="Anomalies and violated assumptions">
                { for caveats.iter().map(|caveat| caveat_item(caveat, &dispatcher)) }
            </ul>
            if !run.findings.anomalies.is_empty() && !has_banner {
                <OutcomeOffers />
            }
        }
    }
}

/// An item of [`Caveats`].
struct Caveat {
    verdict: Verdict,
    title: String,
    detail: String,
    /// The step at which it happened.
    step: u64,
}

fn failure_text(property: &PropertyView, failure: &Occurrence, is_current_step: bool) -> Html {
    html! {
        <p>
            <VerdictIcon verdict={Verdict::of(property)} />
            if let Some((assumption, _)) = property.violated_assumption() {
                <b>{ "Not guaranteed here: " }</b>
                <span class="witness">{ format!("{}. ", failure.text) }</span>
                <span>{ format!("The property {} assumes that {}.", property.id, assumption.text) }</span>
            } else {
                <b>{ if is_current_step { "This step violates a property. " } else { "A property was violated. " } }</b>
                <span class="law">{ property.text }</span>
                <span class="witness">{ format!(" {}", failure.text) }</span>
            }
        </p>
    }
}

/// Returns the first assumption that a fault has violated, unless a property has failed: that has the banner.
fn violated_assumption(findings: &Findings) -> Option<Caveat> {
    if findings.properties.iter().any(|property| property.failure.is_some()) {
        return None;
    }
    // A violation at step 0 comes from the parameters, and only the inspector lists it.
    let mut violations = findings.properties.iter().filter_map(PropertyView::violated_assumption);
    let (assumption, violation) = violations.find(|(_, violation)| violation.step > 0)?;
    Some(Caveat {
        verdict: Verdict::NotGuaranteed,
        title: "Not guaranteed here".into(),
        detail: format!("{}. Some properties assume that {}.", violation.text, assumption.text),
        step: violation.step,
    })
}

fn caveat_item(Caveat { verdict, title, detail, step }: &Caveat, dispatcher: &Dispatcher) -> Html {
    html! {
        <li title={detail.clone()}>
            <VerdictIcon verdict={*verdict} />
            <p>
                <b>{ title }</b>
                { ", " }
                <button type="button" class="name" onclick={dispatcher.callback(RunAction::Seek(*step))}>
                    { format!("step {step}") }
                </button>
                <span class="detail">{ format!(": {detail}") }</span>
            </p>
        </li>
    }
}
