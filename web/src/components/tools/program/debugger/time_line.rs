//! The time line of a failure's evidence.

use super::links::on_go;
use playground_program::trace::{Origin, Row, Span};
use std::collections::BTreeSet;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(super) struct TimeLineProps {
    pub(super) rows: Vec<Row>,
    pub(super) failed_at: u64,
    pub(super) go_to: Callback<Origin>,
}

/// A timeline of the spans, such as client calls, that lead up to a failure. It has one column per step at which a span begins or ends,
/// so order and overlap are accurate but lengths are not to scale.
#[component]
pub(super) fn TimeLine(TimeLineProps { rows, failed_at, go_to }: &TimeLineProps) -> Html {
    let frame = use_node_ref();
    let own_frame = frame.clone();
    // The failure is at the right end.
    use_effect(move || {
        if let Some(frame) = own_frame.cast::<Element>() {
            frame.set_scroll_left(frame.scroll_width());
        }
    });
    let mut steps = BTreeSet::from([*failed_at]);
    steps.extend(rows.iter().flat_map(|row| &row.spans).flat_map(|span| [span.from, target_step(span)]));
    // The first column has the rows' names.
    let column_of = |step: u64| 1 + steps.range(..=step).count();
    html! {
        <div ref={frame} class="scroll">
            <div class="debug-time-line">
                <span class="debug-tick">{ "step" }</span>
                for step in steps.iter().copied() {
                    <GridCell row=1 first_column={column_of(step)} last_column={column_of(step)}>
                        <button type="button" class="item debug-tick" aria-label={format!("Step {step}")}
                            onclick={on_go(Origin::at(step), go_to)}>{ step }</button>
                    </GridCell>
                }
                for (lane, row) in rows.iter().zip(2_usize..) {
                    <GridCell {row} first_column=1 last_column={1 + steps.len()}>
                        <span class="debug-lane"><span>{ &lane.name }</span></span>
                    </GridCell>
                    for span in &lane.spans {
                        <GridCell {row} first_column={column_of(span.from)} last_column={column_of(span.to.unwrap_or(*failed_at))}>
                            { bar(span, go_to) }
                        </GridCell>
                    }
                }
            </div>
        </div>
    }
}

/// Returns the step to jump to when `span` is clicked: the step of the reply for an answered call, otherwise the span's first step.
fn target_step(span: &Span) -> u64 {
    span.to.filter(|_| span.is_call).unwrap_or(span.from)
}

fn bar(span: &Span, go_to: &Callback<Origin>) -> Html {
    let class = classes!(
        "debug-span",
        if span.is_call { "is-call" } else { "is-state" },
        span.has_value.then_some("has-value"),
        span.is_wrong.then_some("is-wrong"),
        (span.is_call && span.to.is_none()).then_some("is-open"),
    );
    let label = format!("{}, {}", span.text, span.describe_steps());
    let onclick = on_go(Origin::at(target_step(span)), go_to);
    html! { <button type="button" {class} title={label.clone()} aria-label={label} {onclick}>{ &span.text }</button> }
}

/// Properties of `GridCell`. Rows and columns are numbered from 1.
#[derive(Properties, PartialEq)]
struct GridCellProps {
    row: usize,
    first_column: usize,
    last_column: usize,
    children: Html,
}

/// A cell of the timeline's CSS grid. Its position is set in an effect, because the Content Security Policy forbids `style` attributes.
#[component]
fn GridCell(GridCellProps { row, first_column, last_column, children }: &GridCellProps) -> Html {
    let cell = use_node_ref();
    let area = format!("{row} / {first_column} / auto / {}", last_column + 1);
    use_effect_with((cell.clone(), area), |(cell, area)| {
        if let Some(cell) = cell.cast::<HtmlElement>() {
            _ = cell.style().set_property("grid-area", area);
        }
    });
    html! { <div ref={cell}>{ children.clone() }</div> }
}
