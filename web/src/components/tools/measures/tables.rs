//! The tables of a run's measures and of the messages that it sent.

use crate::components::tools::share::copy_with_notice;
use crate::state::use_dispatcher;
use crate::ui::{Fold, NumberField, focus};
use crate::worker::jobs::measure::SentRow;
use playground_service::metrics::{ALL, Row, Table};
use std::rc::Rc;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(super) struct MetricsTableProps {
    pub(super) table: Rc<Table>,
    /// What stands between the common measures and the system's own.
    #[prop_or_default]
    pub(super) children: Html,
}

/// The common measures with a column for each group of clients, the system's own beside their theory, and the definitions on request.
#[component]
pub(super) fn MetricsTable(MetricsTableProps { table, children }: &MetricsTableProps) -> Html {
    let dispatcher = use_dispatcher();
    let copy = |format_name: &'static str, write: fn(&Table) -> String| {
        let (table, dispatcher) = (table.clone(), dispatcher.clone());
        let onclick = move |_| {
            focus::release_after_click();
            copy_with_notice(&dispatcher, &write(&table), format_name);
        };
        html! { <button type="button" class="button" {onclick}>{ format!("Copy as {format_name}") }</button> }
    };
    let (common, own): (Vec<_>, Vec<_>) = table.rows.iter().partition(|row| row.is_common);
    let groups = Vec::from_iter(table.groups.iter().map(String::as_str));
    let theory: &[_] = if own.iter().any(|row| row.theory.is_some()) { &["theory"] } else { &[] };
    html! {
        <div class="metrics">
            <p class="fine">{ &table.caption }</p>
            { values_table(&common, &[&["service", ALL], &groups[..]].concat(), |row| row.values(groups.len()).collect()) }
            { children.clone() }
            { values_table(&own, &[&["protocol", "here"], theory].concat(), |row| vec![row.value, row.theory]) }
            if !table.rows.is_empty() {
                <div class="button-row">{ copy("Markdown", Table::to_markdown) }{ copy("CSV", Table::to_csv) }</div>
                <Fold title="Definitions and formulas">
                    <dl>{ for table.rows.iter().map(definition) }</dl>
                </Fold>
            }
        </div>
    }
}

/// Renders a measure's title and as many of its `values` as there are `columns` for them. Renders nothing without rows.
fn values_table(rows: &[&Row], columns: &[&str], values: impl Fn(&Row) -> Vec<Option<f64>>) -> Html {
    let is_wide = columns.len() > 3;
    html! {
        if !rows.is_empty() {
            // A keyboard can scroll the frame only if the frame takes the focus.
            <div class="compared-frame" tabindex={is_wide.then_some("0")}>
                <table class={classes!("measured", is_wide.then_some("compared"))}>
                    { table_head(columns) }
                    <tbody>
                        for row in rows {
                            <tr>
                                <th scope="row">{ &row.title }</th>
                                for (column, value) in values(row).into_iter().take(columns.len() - 1).enumerate() {
                                    if column == 0 && value.is_none() {
                                        <td class="value fine">{ "none yet" }</td>
                                    } else {
                                        <td class="value">{ row.show(value) }</td>
                                    }
                                }
                            </tr>
                        }
                    </tbody>
                </table>
            </div>
        }
    }
}

fn definition(row: &Row) -> Html {
    html! {
        <>
            <dt>{ &row.title }</dt>
            <dd>{ &row.text }</dd>
            if !row.formula.is_empty() {
                <dd>
                    { "Theory: " }<span class="formula">{ &row.formula }</span>{ ". " }
                    { row.why_no_theory.clone().unwrap_or_default() }
                </dd>
            }
        </>
    }
}

/// Renders how many messages of each kind were sent up to `last_step`: in all, and after the step `since`, which the user can change.
pub(super) fn messages_table(rows: &[SentRow], since: u64, last_step: u64, on_change: Callback<u64>) -> Html {
    html! {
        <>
            <div class="row">
                <label for="count-since">{ "Count messages since step" }</label>
                <NumberField id="count-since" value={since} range={0..=last_step} {on_change} />
            </div>
            <table class="measured">
                { table_head(&["messages sent", "in all", &format!("since step {since}")]) }
                <tbody>
                    for row in rows {
                        <tr>
                            <th scope="row">{ &row.name }</th>
                            <td class="value">{ &row.count }</td>
                            <td class="value">{ &row.count_since }</td>
                        </tr>
                    }
                </tbody>
            </table>
        </>
    }
}

/// Renders a `<thead>` with these column titles.
pub(super) fn table_head(titles: &[&str]) -> Html {
    html! {
        <thead>
            <tr>
                for title in titles {
                    <th scope="col">{ *title }</th>
                }
            </tr>
        </thead>
    }
}
