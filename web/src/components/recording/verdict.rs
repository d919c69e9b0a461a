//! The verdict with its findings, warnings and figures.

use super::details::{facts, follow_button, note};
use super::lists::operation_title;
use super::state::{Action, Tab, ViewerHandle};
use crate::components::verdict_icon::{self, VerdictIcon, readable_id};
use crate::ui::focus::SIDE_ID;
use crate::ui::{Button, Section, Select, SelectOption, dom};
use playground_maelstrom::check::{Finding, Verdict};
use playground_maelstrom::store::Overrides;
use playground_recording::timeline::{Event, Item};
use playground_recording::{Ending, Evidence, Workload, text};
use playground_transactions::Model;
use yew::prelude::*;

/// The most events that are listed for a finding: half from the start, and half from the end.
const EVIDENCE_MAX: usize = 12;

pub(super) fn verdict(handle: &ViewerHandle) -> Html {
    let (opened, recording) = (&handle.viewer.opened, handle.viewer.recording());
    let report = &opened.report;
    // A line breaks only after a comma, and never between a number and its unit.
    let figures = report
        .statistics
        .rows()
        .into_iter()
        .map(|(label, value)| (label, value.replace(' ', "\u{a0}").replace(",\u{a0}", ", ").into()));
    html! {
        <div class="inspected recording-verdict">
            <div class="recording-headline">
                <h2><VerdictIcon verdict={icon(report.verdict)} />{ report.verdict.title() }</h2>
                if let Some(onclick) = opened.test_new_build.clone() {
                    <Button label="Test a new build" {onclick} />
                }
            </div>
            <p>{ prose(&report.sentence) }</p>
            if matches!(recording.setup.workload, Workload::TxnListAppend | Workload::TxnRwRegister) {
                { model_choice(handle) }
            }
            if let Ending::NodeError { node, .. } = recording.ending {
                { for opened.failure_line.map(|index| note(&format!("It printed “{}”.", text::excerpt(&recording.logs[index].text)))) }
                { handle.button("button", "Show its standard error", Action::ShowCrash(node)) }
            }
            if let Some(own) = opened.maelstrom_verdict {
                <p class="recording-theirs">{ "Maelstrom's verdict, with the test's options: " }<b>{ own.title() }</b></p>
            }
            // The findings are one child, so that a change in their number does not recreate the list of models.
            { report.findings.iter().enumerate().map(|(index, own)| finding(handle, index, own)).collect::<Html>() }
            if !report.warnings.is_empty() {
                <Section title="Warnings">
                    for warning in &report.warnings {
                        <p class="recording-warning">{ prose(warning) }</p>
                    }
                </Section>
            }
            <Section title="Figures">{ facts(figures.collect()) }</Section>
            <Section title="Source">
                <p class="fine">{ &opened.name }</p>
                if !recording.setup.command.is_empty() {
                    <pre translate="no" class="recording-text">{ prose(&recording.setup.command) }</pre>
                }
                if let Some(seed) = recording.setup.seed {
                    <p class="fine">{ format!("Seed {seed} repeats the plan, and in virtual time also the run.") }</p>
                }
            </Section>
        </div>
    }
}

/// Renders the verdict in one line, for the top of a page in one column.
pub(super) fn summary(handle: &ViewerHandle) -> Html {
    let verdict = handle.viewer.opened.report.verdict;
    let onclick = handle.send.reform(|_| {
        if let Some(panel) = dom::by_id(SIDE_ID).and_then(|body| body.parent_element()) {
            panel.scroll_into_view();
        }
        Action::ShowTab(Tab::Verdict)
    });
    html! {
        <p class={classes!("finding", icon(verdict).class())}>
            <button type="button" {onclick}><VerdictIcon verdict={icon(verdict)} /><b>{ verdict.title() }</b><u>{ "Explain" }</u></button>
            if let Some(onclick) = handle.viewer.opened.test_new_build.clone() {
                <Button label="Test a new build" {onclick} />
            }
        </p>
    }
}

/// Renders the consistency models of the verdict. Choosing another judges the run again.
fn model_choice(handle: &ViewerHandle) -> Html {
    let setup = &handle.viewer.recording().setup;
    let value = match &setup.consistency_models[..] {
        [] => Model::default().name().into(),
        models => models.join(", "),
    };
    let mut names = Model::ALL.map(|model| model.name().to_owned()).to_vec();
    if !names.contains(&value) {
        names.push(value.clone());
    }
    let options = Vec::from_iter(names.into_iter().map(|name| SelectOption::new(name.clone(), name)));
    let workload = Some(setup.workload);
    let on_change = handle.viewer.opened.reopen.reform(move |model| Overrides {
        workload,
        consistency_models: Some(vec![model]),
        ..Overrides::default()
    });
    html! { <label>{ "Consistency model " }<Select label="Consistency model" {options} {value} {on_change} /></label> }
}

/// Renders `whole` so that no line break falls inside a command-line option, or between a number and its unit.
fn prose(whole: &str) -> Html {
    let part = |part: String| match part.contains(' ') || part.trim_start_matches(['“', '(']).starts_with('-')
    {
        true => html! { <span class="unbroken">{ part }</span> },
        false => part.into(),
    };
    html! {
        for (index, own) in text::unbreakable_parts(whole).into_iter().enumerate() {
            { if index > 0 { " " } else { "" } }{ part(own) }
        }
    }
}

const fn icon(verdict: Verdict) -> verdict_icon::Verdict {
    match verdict {
        Verdict::Valid => verdict_icon::Verdict::Holds,
        Verdict::Invalid => verdict_icon::Verdict::Broken,
        Verdict::Unknown => verdict_icon::Verdict::NotGuaranteed,
        Verdict::Error => verdict_icon::Verdict::Anomaly,
    }
}

fn finding(handle: &ViewerHandle, index: usize, finding: &Finding) -> Html {
    let title = match &finding.meaning {
        Some(meaning) => format!("{}: {meaning}", finding.kind),
        None => readable_id(&finding.kind),
    };
    let goroutines = &handle.viewer.opened.goroutines;
    let label = if finding.cycle.is_some() { "Show the cycle" } else { "Show the evidence" };
    html! {
        <section class="recording-finding">
            <h3>{ format!("{} · {}", title, text::counted(finding.count, "case")) }</h3>
            <p>{ prose(&finding.sentence) }</p>
            if let Some(evidence) = &finding.evidence {
                <div class="button-row">
                    { handle.button(if index == 0 { "button primary" } else { "button" }, label, Action::ShowEvidence(index)) }
                    { for evidence.value.iter().map(|value| follow_button(handle, value)) }
                </div>
                if handle.viewer.marked == Some(index) {
                    { evidence_list(handle, evidence) }
                }
            }
            if index == 0 && !goroutines.is_empty() {
                <h4>{ "Blocked goroutines" }</h4>
                for sentence in goroutines {
                    <pre class="recording-text">{ sentence }</pre>
                }
            }
        </section>
    }
}

fn evidence_list(handle: &ViewerHandle, evidence: &Evidence) -> Html {
    let viewer = &handle.viewer;
    let events = Event::of_evidence(viewer.recording(), evidence);
    let row = |event: &Event| {
        // The sentence leaves out long values, without which all transactions would look alike.
        let title = match event.item {
            Item::Operation(index) if event.is_end && evidence.value.is_none() => {
                operation_title(viewer.recording(), index)
            }
            _ => viewer.sentence(*event),
        };
        let label = format!("{} · {title}", text::time(event.time_us));
        handle.choice("item", &label, *event == viewer.event(), Action::ShowEvent(*event))
    };
    let (first, rest) = events.split_at(events.len().min(EVIDENCE_MAX / 2));
    let (skipped, last) = rest.split_at(rest.len().saturating_sub(EVIDENCE_MAX / 2));
    html! {
        <div class="recording-evidence">
            { for first.iter().map(row) }
            if !skipped.is_empty() {
                <p class="note">{ format!("{} more: Next event goes to each.", skipped.len()) }</p>
            }
            { for last.iter().map(row) }
        </div>
    }
}
