//! The folded options of a measurement.

use super::state::Options;
use crate::state::use_run;
use crate::ui::{Select, SelectProps, edit};
use playground_analysis::search::LaterActions;
use playground_scene::words::grouped;
use playground_service::shorten::describe_outcome;
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// The choices for the run's later actions, with their labels.
const LATER_ACTIONS: [(Option<LaterActions>, &str); 4] = [
    (None, "choose automatically"),
    (Some(LaterActions::All), "repeat all"),
    (Some(LaterActions::NoFaults), "repeat all but faults"),
    (Some(LaterActions::None), "repeat none"),
];
/// The choices for the number of continuations.
const SAMPLES: [u32; 4] = [500, 2_000, 10_000, 50_000];

#[derive(Properties, PartialEq)]
pub(super) struct OptionsFormProps {
    pub(super) options: Options,
    /// The conditions that the field offers.
    pub(super) completions: Vec<String>,
    pub(super) on_change: Callback<Options>,
    /// Called on Enter in the condition's field.
    pub(super) on_submit: Callback<()>,
}

/// The form. While it is folded, its summary still names the condition.
#[component]
pub(super) fn OptionsForm(
    OptionsFormProps { options, completions, on_change, on_submit }: &OptionsFormProps,
) -> Html {
    let meta = use_run().entry.meta;
    let input = |event: &Event| event.target_unchecked_into::<HtmlInputElement>();
    let on_condition =
        edit(options, on_change, move |own, event: InputEvent| own.condition = input(&event).value());
    let on_at_end = edit(options, on_change, move |own, event: Event| own.at_end = input(&event).checked());
    let on_later = edit(options, on_change, |own, later| own.later = later);
    let on_samples = edit(options, on_change, |own, samples| own.samples = samples);
    let onsubmit = on_submit.reform(|event: SubmitEvent| event.prevent_default());
    let later = SelectProps::of("The run's later actions", LATER_ACTIONS, options.later, on_later);
    let sample_counts = SAMPLES.map(|count| (count, grouped(count.into())));
    let samples = SelectProps::of("Continuations", sample_counts, options.samples, on_samples);
    let outcome = options.outcome();
    html! {
        <details class="likelihood-options">
            <summary>
                <span>{ outcome.as_ref().map_or("Options".into(), |own| format!("Options: {}", describe_outcome(meta, own))) }</span>
            </summary>
            <form {onsubmit}>
                <label for="likelihood-condition">{ "A continuation ends badly if" }</label>
                <input id="likelihood-condition" type="text" autocomplete="off" autocapitalize="off" spellcheck="false"
                    placeholder="the worst thing in this run happens" value={options.condition.clone()} oninput={on_condition}
                    list="likelihood-completions" />
                <datalist id="likelihood-completions">
                    for text in completions {
                        <option value={text.clone()} />
                    }
                </datalist>
                <label class="check">
                    <input type="checkbox" checked={options.at_end} disabled={outcome.is_none()} onchange={on_at_end} />
                    { "The condition must hold at the end" }
                </label>
                <label class="likelihood-choice">
                    { "The run's later actions" }
                    <Select ..later />
                </label>
                <label class="likelihood-choice">
                    { "Continuations" }
                    <Select ..samples />
                </label>
            </form>
        </details>
    }
}
