//! The list of properties with their verdicts, and the anomalies beside them.

use super::goals;
use super::lamp::Lamp;
use crate::scene::{Intent, Scene, Selection};
use crate::stage::counted;
use crate::tag::{asks, button, div, tag, words};
use playground_core::view::{AnomalyView, Findings, Frame, GoalView, PropertyView, Standing};
use std::cmp::Reverse;
use yew::prelude::*;

/// Draws the list: broken properties first, then anomalies, then the other properties and the goals.
pub fn draw(scene: &Scene, findings: &Findings, all_goals: &[GoalView]) -> Html {
    if findings.properties.is_empty() && findings.anomalies.is_empty() {
        return Html::default();
    }
    let mut properties: Vec<&PropertyView> = findings.properties.iter().collect();
    properties.sort_by_key(|property| Reverse((property.standing(), property.failure.is_some())));
    let (failed, rest) = properties.split_at(properties.iter().filter(|own| own.failure.is_some()).count());
    let rows = (failed.iter().map(|property| property_row(scene, property)))
        .chain(findings.anomalies.iter().map(|anomaly| anomaly_row(scene, anomaly)))
        .chain(rest.iter().map(|property| property_row(scene, property)));
    let lamp = Lamp::worst(findings);
    div("details", "properties")
        // A selected node needs the room, and the summary still says how things stand.
        .set_if(lamp != Lamp::Holds && scene.selection == Selection::Nothing, "open", "")
        .put(tag("summary").put(lamp.draw()).text(summary(findings)))
        .put(tag("ul").all(rows).all(all_goals.iter().map(goals::row)))
        .put(div("p", "fine").text(
            "A property is a guarantee of the system, checked after every step. An anomaly is harm that happened, \
             whether or not a property forbids it.",
        ))
        .done()
}

/// A property in prose; its id if there is no such property.
pub fn prose<'a>(frame: &'a Frame, id: &'a str) -> &'a str {
    frame.verdicts.iter().find(|verdict| verdict.id == id).map_or(id, |verdict| verdict.text)
}

/// Summarises the findings in a few words: `3 properties hold, 1 anomaly`.
pub fn summary(findings: &Findings) -> String {
    let all = findings.properties.len();
    let count = |standing| findings.properties.iter().filter(|own| own.standing() == standing).count();
    let of_all = |count: usize| format!("{count} of {}", counted(all, "property"));
    let properties = match (count(Standing::Broken), count(Standing::NotGuaranteed)) {
        (0, 0) if all == 1 => "1 property holds".into(),
        (0, 0) => format!("{all} properties hold"),
        // The header has no room for more.
        (0, count) => format!("{count} not guaranteed"),
        (1, _) => format!("{} is broken", of_all(1)),
        (count, _) => format!("{} are broken", of_all(count)),
    };
    match findings.anomalies.len() {
        0 => properties,
        1 => properties + ", 1 anomaly",
        count => format!("{properties}, {count} anomalies"),
    }
}

fn jump(scene: &Scene, what: &str, step: u64) -> Html {
    let on_press = asks(&scene.intent, Intent::Seek(step));
    button("press", on_press).text(format!("{what} at step {step}: go there")).done()
}

fn property_row(scene: &Scene, property: &PropertyView) -> Html {
    let lamp = Lamp::of(property);
    let state = match property.standing() {
        Standing::Holds => div("span", "hidden").text(" holds: "),
        Standing::NotGuaranteed => div("span", "goal-state").text("not guaranteed here"),
        Standing::Broken => div("span", "hidden").text(" is broken: "),
    };
    let assumptions = match property.caveat() {
        Some(caveat) => Some(div("p", "caveat").text(format!("{}.", capitalised(&caveat)))),
        None if property.assumptions.is_empty() => None,
        None => {
            let all: Vec<&str> = property.assumptions.iter().map(|assumption| assumption.text).collect();
            Some(words("p", format!("It assumes that {}.", all.join(", and that "))))
        }
    };
    let witness = property.failure.as_ref().map(|failure| match property.standing() {
        Standing::NotGuaranteed => format!("It did fail: {}", failure.text),
        Standing::Holds | Standing::Broken => failure.text.clone(),
    });
    // The frame also knows of a failure that lies ahead on this branch.
    let fails_at =
        scene.frame.verdicts.iter().find(|own| own.id == property.id).and_then(|own| own.broken_at);
    let verb = match (property.standing(), &property.failure) {
        (Standing::Broken, _) => "Broken",
        (_, Some(_)) => "Failed",
        (_, None) => "Fails",
    };
    let told = tag("div")
        .put(words("b", property.id))
        .put(state)
        .put(words("p", property.text))
        .put_if(assumptions)
        .put_if(witness.map(|witness| div("p", "witness").text(witness)))
        .put_if(fails_at.map(|step| jump(scene, verb, step)));
    div("li", lamp.class()).put(lamp.draw()).put(told).done()
}

fn anomaly_row(scene: &Scene, anomaly: &AnomalyView) -> Html {
    let AnomalyView { kind, note, first, latest, .. } = anomaly;
    let told = tag("div")
        .put(words("b", kind.title()))
        .put(div("span", "goal-state").text("anomaly"))
        .put(div("p", "witness").text(format!("{}.", latest.text)))
        .put(words("p", *note))
        .put_if((first.step < latest.step).then(|| jump(scene, "First", first.step)))
        .put(jump(scene, if first.step < latest.step { "Latest" } else { "Happened" }, latest.step));
    div("li", Lamp::Anomaly.class()).put(Lamp::Anomaly.draw()).put(told).done()
}

/// Returns a text with its first letter in upper case.
pub(crate) fn capitalised(text: &str) -> String {
    let mut letters = text.chars();
    letters.next().map(|first| first.to_uppercase().chain(letters).collect()).unwrap_or_default()
}
