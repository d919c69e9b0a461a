//! Findings that show without opening the inspector: the banner of a failed property, and the margin's list of anomalies.

use crate::app::App;
use crate::inspect::lamp::Lamp;
use crate::inspect::properties::capitalised;
use crate::scene::Intent;
use crate::tag::{asks, button, div, tag, words};
use playground_core::view::{Occurrence, PropertyView};
use yew::prelude::*;

/// The banner of a property that has failed, if one has.
pub(crate) fn failure(app: &App) -> Html {
    let step = app.run.frame.step;
    let failed = app.run.findings.properties.iter().filter_map(|own| Some((own, own.failure.as_ref()?)));
    // A failure in this very step comes first, then a counterexample, then the protocol's order.
    let first = failed.rev().max_by_key(|(property, failure)| (failure.step == step, property.standing()));
    let Some((property, failure)) = first else {
        // Where one is going to fail its room is kept, so that the stage stays still.
        let will_fail = app.run.frame.verdicts.iter().any(|verdict| verdict.broken_at.is_some());
        return if will_fail { div("div", "banner-room").done() } else { Html::default() };
    };
    let jump = (failure.step != step).then(|| {
        let on_press = asks(&app.intent, Intent::Seek(failure.step));
        button("press danger", on_press).text(format!("Go to step {}", failure.step))
    });
    let said = sentence(property, failure, failure.step == step);
    div("div", "caption alarm").set("role", "alert").put(said).put_if(jump).done()
}

fn sentence(property: &PropertyView, failure: &Occurrence, is_now: bool) -> Html {
    let law = div("span", "law").text(property.text);
    let said = tag("p").put(Lamp::of(property).draw());
    let Some((assumption, _)) = property.violated_assumption() else {
        let head = if is_now { "This step breaks a property. " } else { "A property is broken. " };
        return said
            .put(words("b", head))
            .put(law)
            .put(div("span", "witness").text(format!(" {}", failure.text)))
            .done();
    };
    said.put(words("b", "Not guaranteed here: "))
        .put(div("span", "witness").text(format!("{}. ", failure.text)))
        .put(words("span", format!("The property {} assumes that {}.", property.id, assumption.text)))
        .done()
}

/// The anomalies so far, and the assumptions that a fault has violated. Empty if there are none.
pub(crate) fn caveats(app: &App) -> Html {
    let findings = &app.run.findings;
    let item = |lamp: Lamp, title: String, text: String, step: u64| {
        let jump = button("name", asks(&app.intent, Intent::Seek(step))).text(format!("step {step}"));
        let told = tag("p").put(words("b", title)).text(", ").put(jump);
        let told = told.put(div("span", "detail").text(format!(": {text}")));
        tag("li").set("title", text).put(lamp.draw()).put(told).done()
    };
    let anomalies = findings.anomalies.iter().map(|anomaly| {
        let text = format!("{}. {}", anomaly.latest.text, anomaly.note);
        item(Lamp::Anomaly, capitalised(anomaly.kind.title()), text, anomaly.latest.step)
    });
    // A property that has failed has the banner. One that the parameters never guaranteed is listed in the inspector.
    let intact = findings.properties.iter().filter(|property| property.failure.is_none());
    let violated =
        intact.filter_map(PropertyView::violated_assumption).find(|(_, violation)| violation.step > 0);
    let violated = violated.filter(|_| findings.properties.iter().all(|property| property.failure.is_none()));
    let violated = violated.map(|(assumption, violation)| {
        let text = format!("{}. Some properties assume that {}.", violation.text, assumption.text);
        item(Lamp::NotGuaranteed, "Not guaranteed here".into(), text, violation.step)
    });
    let items: Vec<Html> = anomalies.chain(violated).collect();
    if items.is_empty() {
        return Html::default();
    }
    div("ul", "caveats").set("aria-label", "Anomalies and violated assumptions").all(items).done()
}
