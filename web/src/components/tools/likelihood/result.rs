//! A measurement's result: the chart, the answer, the method, and the table of the points.

use super::chart::Chart;
use super::jump::JumpDetails;
use super::state::Measurement;
use super::text;
use crate::state::{use_dispatcher, use_run};
use playground_analysis::search::Curve;
use playground_engine::time::Time;
use playground_scene::words::grouped;
use playground_service::shorten::describe_outcome;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(super) struct CurveResultProps {
    pub(super) measurement: Measurement,
}

/// Shows the likelihood curve measured so far, with a note if it was measured for a run other than the open one.
#[component]
pub(super) fn CurveResult(CurveResultProps { measurement }: &CurveResultProps) -> Html {
    let (run, dispatcher) = (use_run(), use_dispatcher());
    let Measurement { subject, experiment, curve, .. } = measurement;
    let is_open = subject.is_start_of(&run.recipe);
    let on_step = {
        let (subject, open) = (subject.clone(), run.recipe.clone());
        dispatcher.reform(move |step: u64| subject.show_step(step, &open))
    };
    let (jump, explanation) =
        (curve.as_ref().and_then(|curve| curve.jump), measurement.explanation.as_deref());
    let jump_step = jump.map_or(0, |jump| jump.after.step);
    html! {
        <div class="likelihood-result">
            if !is_open {
                <div class="likelihood-other-run">
                    <p>{ format!("This curve is not of the open run, but of “{}”.", subject.title) }</p>
                    <button type="button" class="button" onclick={on_step.reform(move |_| jump_step)}>
                        { "Go back to that run" }
                    </button>
                </div>
            }
            <h3>
                if let Some(experiment) = experiment {
                    { "Share of continuations with " }
                    <b>{ describe_outcome(run.entry.meta, explanation.map_or(&experiment.outcome, |own| &own.report.reading)) }</b>
                } else {
                    { "Replaying the run…" }
                }
            </h3>
            <Chart
                curve={curve.clone()}
                last_step={experiment.as_ref().map_or(1, |experiment| experiment.step)}
                marks={subject.marks.clone()}
                present={is_open.then_some(run.frame.step)}
                on_step={&on_step}
            />
            <div class={classes!("likelihood-answer", explanation.and(jump).map(|_| "has-jump"))}>
                <p class="likelihood-verdict" role="status">{ verdict(measurement) }</p>
                if let Some(explanation) = explanation.filter(|_| jump.is_some()) {
                    <JumpDetails explanation={explanation.clone()} step={jump_step} on_step={&on_step} />
                }
            </div>
            if let Some((experiment, curve)) = experiment.as_ref().zip(curve.as_ref()) {
                <p class="fine likelihood-method">{ text::method(experiment) }</p>
                if let Some(undecided) = explanation.and_then(|own| own.report.caveat.clone()) {
                    <p class="likelihood-undecided">{ undecided }</p>
                }
                if !measurement.phase.is_busy() {
                    { table(curve, explanation.map(|own| own.report.times.as_slice()), &on_step) }
                }
            }
        </div>
    }
}

fn verdict(measurement: &Measurement) -> String {
    match (&measurement.explanation, measurement.curve.as_ref().filter(|_| !measurement.phase.is_busy())) {
        (Some(explanation), _) => text::unbroken(&explanation.report.sentence),
        (None, None) => String::new(),
        (None, Some(curve)) => format!(
            "Stopped after {} of {} continuations, so the curve is unfinished.",
            grouped(curve.samples().into()),
            grouped(measurement.samples.into())
        ),
    }
}

/// Renders the points as a folded table. Only a finished curve has `times`.
fn table(curve: &Curve, times: Option<&[Time]>, on_step: &Callback<u64>) -> Html {
    let rows = curve.points.iter().enumerate().map(|(index, point)| {
        let step = point.step;
        html! {
            <tr>
                <th scope="row">
                    <button type="button" class="name" aria-label={format!("Go to step {step}")}
                        onclick={on_step.reform(move |_| step)}>{ step }</button>
                </th>
                if let Some(times) = times {
                    <td>{ times[index].to_string() }</td>
                }
                <td>{ text::bad_count(point) }</td>
                <td>{ text::percent(point.share()) }</td>
                <td>{ text::interval(point) }</td>
            </tr>
        }
    });
    html! {
        <details class="likelihood-table">
            <summary>{ format!("Table of the {} continuations", grouped(curve.samples().into())) }</summary>
            <table class="measured">
                <thead>
                    <tr>
                        <th scope="col">{ "step" }</th>
                        if times.is_some() {
                            <th scope="col">{ "time" }</th>
                        }
                        <th scope="col">{ "end badly" }</th>
                        <th scope="col">{ "share" }</th>
                        <th scope="col">{ "95\u{a0}% interval" }</th>
                    </tr>
                </thead>
                <tbody>{ for rows }</tbody>
            </table>
            if let Some(note) = playground_service::likelihood::describe_exact(curve) {
                <p class="fine">{ note }</p>
            }
        </details>
    }
}
