//! The current step, and the state of one node with the origin of each field.

use super::links::{link, on_go};
use crate::ui::Fact;
use playground_program::trace::{Origin, Sent, Trace, TracedStep};
use yew::prelude::*;

/// Maximum number of sent messages listed for one step.
const SENT_MAX: usize = 8;

/// Renders a step's input, the code that it ran, and what it sent and logged. `head` is the last step that the run has taken.
pub(super) fn step_facts(step: &TracedStep, head: u64, go_to: &Callback<Origin>) -> Html {
    let code = |text: &String| html! { <code translate="no">{ text }</code> };
    let at_line = |line: Option<u32>| {
        line.map(
            |line| html! { <>{ ", " }{ link(format!("line {line}"), step.origin(Some(line)), go_to) }</> },
        )
    };
    let message = |sent: &Sent| {
        html! {
            <>
                { code(&sent.text) }{ format!(" to {}", sent.to) }{ at_line(sent.line) }
                if let Some(end) = sent.end.filter(|end| *end <= head) {
                    { if sent.is_lost { ", lost at " } else { ", arrives at " } }
                    { link(format!("step {end}"), Origin::at(end), go_to) }
                }
            </>
        }
    };
    let more =
        (step.sent.len() > SENT_MAX).then(|| format!("and {} more", step.sent.len() - SENT_MAX).into());
    let is_timer = step.handler.as_ref().is_some_and(|(path, _)| !path.starts_with("on."));
    let cause = step.cause.map(|cause| html! {
        <button type="button" class="name" data-key="cause" onclick={on_go(cause, go_to)}>{ cause.to_string() }</button>
    });
    html! {
        <>
            <h2>{ format!("Step {}: {}", step.step, step.title) }</h2>
            <dl class="debug-facts">
                { fact("Gets", step.input.iter().map(code)) }
                { fact("Context", step.context.iter().map(code)) }
                { fact(if is_timer { "Set at" } else { "Sent at" }, cause) }
                { fact("Runs", handler_lines(step, go_to)) }
                { fact("Sends", step.sent.iter().take(SENT_MAX).map(message).chain(more)) }
                { fact("Timers", step.timer_changes.iter().map(|(text, line)| html! { <>{ text }{ at_line(*line) }</> })) }
                { fact("Logs", step.logs.iter().map(code)) }
            </dl>
        </>
    }
}

/// Renders `label` followed by one line per value. Returns an empty node if `values` is empty.
/// That node keeps the later rows in their places, so that a focused link stays the same link from step to step.
fn fact(label: &'static str, values: impl IntoIterator<Item = Html>) -> Html {
    let lines = Vec::from_iter(values.into_iter().map(|value| html! { <p>{ value }</p> }));
    if lines.is_empty() {
        Html::default()
    } else {
        html! { <Fact {label}>{ Html::from_iter(lines) }</Fact> }
    }
}

/// Renders links to a step's handler and to the lines that ran.
fn handler_lines(step: &TracedStep, go_to: &Callback<Origin>) -> Option<Html> {
    let (path, line) = step.handler.clone()?;
    let lead = if step.lines.len() == 1 { ": line " } else { ": lines " };
    let ranges = ranges_of(&step.lines).into_iter().enumerate().map(|(index, (first, last))| {
        let label = if first == last { first.to_string() } else { format!("{first}–{last}") };
        html! { <key={first}>{ if index == 0 { lead } else { ", " } }{ link(label, step.origin(Some(first)), go_to) }</> }
    });
    Some(html! { <>{ link(path, step.origin(Some(line)), go_to) }{ Html::from_iter(ranges) }</> })
}

/// Merges consecutive line numbers into inclusive ranges, in order of execution: `[7, 8, 3]` gives `[(7, 8), (3, 3)]`.
fn ranges_of(lines: &[u32]) -> Vec<(u32, u32)> {
    let mut ranges: Vec<(u32, u32)> = vec![];
    for &line in lines {
        match ranges.iter_mut().find(|(_, last)| last + 1 == line) {
            Some((_, last)) => *last = line,
            None => ranges.push((line, line)),
        }
    }
    ranges
}

/// Renders buttons for selecting a node, and the fields and timers of `node` after `step`.
pub(super) fn node_state(trace: &Trace, node: usize, step: u64, go_to: &Callback<Origin>) -> Html {
    let timers = match trace.steps_back_from(node, step).next().filter(|last| !last.timers.is_empty()) {
        Some(last) => format!("Running timers: {}", last.timers.join(", ")),
        None => "No timer is running.".into(),
    };
    html! {
        <>
            <div class="debug-nodes" role="group" aria-label="Node">
                <h2>{ "State of" }</h2>
                for (index, name) in trace.nodes.iter().enumerate() {
                    <button type="button" class="quiet" aria-pressed={(index == node).to_string()}
                        onclick={on_go(Origin { step, node: Some(index), line: None }, go_to)}>{ name }</button>
                }
            </div>
            <ul>{ for (0..trace.fields.len()).filter_map(|field| field_item(trace, node, field, step, go_to)) }</ul>
            <p class="debug-note">{ timers }</p>
        </>
    }
}

/// Renders a field's value at `step` and where it was last changed. If `step` itself changed the field, also shows the previous value.
fn field_item(trace: &Trace, node: usize, field: usize, step: u64, go_to: &Callback<Origin>) -> Option<Html> {
    let (name, is_durable) = &trace.fields[field];
    let (origin, change) = trace.last_change(node, field, step)?;
    let previous = origin.step.checked_sub(1).and_then(|before| trace.last_change(node, field, before));
    let replaced = previous.filter(|_| origin.step == step);
    let remark = match previous {
        None if origin.line.is_none() => "unchanged since ",
        _ if change.is_lost => "not durable: lost at ",
        _ => "",
    };
    Some(html! {
        <li key={field}>
            <button type="button" class={classes!("item", "debug-field", replaced.map(|_| "is-changed"))} onclick={on_go(origin, go_to)}>
                <span><b>{ name }</b>{ is_durable.then_some(" (durable)") }</span>
                <span class="debug-origin">{ format!("{remark}{origin}") }</span>
                <code translate="no">{ &change.value }</code>
            </button>
            if let Some((since, old)) = replaced {
                <p class="debug-note">{ "was " }<code translate="no">{ &old.value }</code>{ " since " }{ link(since.to_string(), since, go_to) }</p>
            }
        </li>
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_range_of_lines_continues_after_a_call_of_another_function() {
        assert_eq!(ranges_of(&[10, 11, 2, 3, 12, 14]), [(10, 12), (2, 3), (14, 14)]);
    }
}
