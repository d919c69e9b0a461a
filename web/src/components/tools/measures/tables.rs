//! The tables of a run's measures and of the messages that it sent.

use crate::components::symbols::capsule_half_width;
use crate::worker::jobs::measure::{MeasureRow, SentRow};
use yew::prelude::*;

/// Renders the measures. Under each is a row with its definition and the formula that theory gives.
pub(super) fn measures_table(rows: &[MeasureRow]) -> Html {
    let has_theory = rows.iter().any(|row| !row.theory.is_empty());
    let columns: &[_] = if has_theory { &["measure", "here", "theory"] } else { &["measure", "here"] };
    html! {
        <table class="measured">
            { table_head(columns) }
            for row in rows {
                <tbody>
                    <tr>
                        <th scope="row">{ &row.title }</th>
                        if row.value.is_empty() {
                            <td class="fine">{ "none yet" }</td>
                        } else {
                            <td class="value">{ &row.value }</td>
                        }
                        if has_theory {
                            <td class="value">{ &row.theory }</td>
                        }
                    </tr>
                    <tr>
                        <td class="counted" colspan={columns.len().to_string()}>
                            <p>{ &row.text }</p>
                            if !row.theory.is_empty() {
                                <p>{ "Theory: " }<span class="formula">{ &row.formula }</span>{ "." }</p>
                            }
                        </td>
                    </tr>
                </tbody>
            }
        </table>
    }
}

/// Renders how many messages of each kind were sent.
pub(super) fn messages_table(rows: &[SentRow]) -> Html {
    html! {
        <table class="measured">
            { table_head(&["messages sent", "here"]) }
            <tbody>
                for row in rows {
                    <tr>
                        <th scope="row"><span class="kind">{ capsule(row) }{ &row.name }</span></th>
                        <td class="value">{ &row.count }</td>
                    </tr>
                }
            </tbody>
        </table>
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

/// Renders the symbol of a message kind, as in the stage's legend.
fn capsule(row: &SentRow) -> Html {
    let half_width = capsule_half_width(&row.code) as u64;
    let outer_width = half_width * 2 + 2;
    let direction = if row.is_reply { "is-reply" } else { "is-request" };
    html! {
        <svg
            class={classes!("legend-mark", format!("tone-{}", row.tone), direction)}
            width={outer_width.to_string()}
            height="24"
            viewBox={format!("-{} -12 {outer_width} 24", half_width + 1)}
            aria-hidden="true"
        >
            <rect class="body" x={format!("-{half_width}")} y="-11" rx="11"
                width={(half_width * 2).to_string()} height="22" />
            <text y="4.5">{ &row.code }</text>
        </svg>
    }
}
