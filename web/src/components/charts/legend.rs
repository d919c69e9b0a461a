//! The legends under charts. Screen readers skip them, and read the chart's text version.

use super::tint_class;
use playground_engine::view::Tint;
use yew::prelude::*;

/// Renders what each tint means; nothing if there are no entries.
pub(super) fn tints(entries: &[(Tint, &str)]) -> Html {
    if entries.is_empty() {
        return Html::default();
    }
    html! {
        <ul class="chart-key" aria-hidden="true">
            for (tint, label) in entries {
                <li>
                    <svg class={classes!("chart-sample", "thing", tint_class(*tint))} viewBox="0 0 22 12">
                        <rect class="body" x="4" y="1" width="14" height="10" rx="2" />
                    </svg>
                    { *label }
                </li>
            }
        </ul>
    }
}
