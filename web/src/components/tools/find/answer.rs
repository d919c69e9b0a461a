//! The parts that the answers of finding and shortening share.

use super::Subject;
use crate::navigation::fragment::with_step;
use crate::navigation::location;
use crate::state::{Dispatcher, RunAction, RunState};
use playground_engine::recipe::Recipe;
use yew::prelude::*;

/// What a verdict says, which decides its sign and frame.
#[derive(Clone, Copy)]
pub(super) enum VerdictKind {
    /// There is a run to show.
    Found,
    /// The search proved that no run within its bounds satisfies the condition.
    Impossible,
    /// None was found, which proves nothing.
    Unknown,
    /// It is proved, within bounds, that no play wins against a protecting rule.
    Protected,
    /// A play wins in spite of the rule.
    Unprotected,
}

/// Renders a verdict in its frame.
pub(super) fn verdict_box(kind: VerdictKind, headline: &str, details: Html) -> Html {
    let (class, sign) = match kind {
        VerdictKind::Found => ("is-found", "✓"),
        VerdictKind::Impossible => ("is-impossible", "✗"),
        VerdictKind::Unknown => ("is-unknown", "?"),
        VerdictKind::Protected => ("is-impossible", "✓"),
        VerdictKind::Unprotected => ("is-unprotected", "✗"),
    };
    html! {
        <div class={classes!("find-verdict", class)}>
            <h3><span class="find-sign" aria-hidden="true">{ sign }</span>{ headline }</h3>
            { details }
        </div>
    }
}

/// Renders "Open this run" and "Copy link" buttons for `recipe` at its last step, followed by `more_buttons`.
pub(super) fn run_buttons(recipe: &Recipe, dispatcher: &Dispatcher, more_buttons: Html) -> Html {
    let (to_open, to_copy, copier) = (recipe.clone(), recipe.clone(), dispatcher.clone());
    let on_open = dispatcher.reform(move |_: MouseEvent| RunAction::OpenAnswer(fragment_at_end(&to_open)));
    let on_copy = move |_| {
        copier.copy_link(&format!("{}#{}", location::base_url(), fragment_at_end(&to_copy)), to_copy.length);
    };
    html! {
        <div class="button-row">
            <button type="button" class="button primary find-open" onclick={on_open}>{ "Open this run" }</button>
            <button type="button" class="button" onclick={on_copy}>{ "Copy link" }</button>
            { more_buttons }
        </div>
    }
}

/// Renders `text`, written in the run language, as a preformatted block.
pub(super) fn run_text(text: &str) -> Html {
    html! { <pre translate="no" tabindex="0" role="group" aria-label="The run as text">{ text.trim() }</pre> }
}

/// Renders a warning if the open run is neither the run that the search was started for (`subject`) nor one of the runs in `answers`.
pub(super) fn other_run_note<'a>(
    subject: &'a Subject,
    answers: impl IntoIterator<Item = &'a Recipe>,
    run: &RunState,
) -> Html {
    // Playing on only makes a run longer.
    let is_open = |recipe: &Recipe| {
        let open = &run.recipe;
        recipe.has_params_of(open) && (recipe.seed, &recipe.commands) == (open.seed, &open.commands)
    };
    let is_current = is_open(&subject.run) || answers.into_iter().any(is_open);
    html! {
        if !is_current {
            <p class="find-other-run">
                { format!("This is about an earlier run ({}), not the one that is open now.", subject.title) }
            </p>
        }
    }
}

/// Renders a note that a search starting at `step` ignores the open run's later commands, if there are any.
pub(crate) fn later_actions_note(run: &RunState, step: u64) -> Html {
    html! {
        if run.recipe.commands.last().is_some_and(|(last, _)| *last >= step) {
            <p class="fine">{ format!("The search leaves out this run’s actions after step {step}.") }</p>
        }
    }
}

/// Returns the fragment that opens a run at its last step.
pub(super) fn fragment_at_end(recipe: &Recipe) -> String {
    with_step(&recipe.to_link(), recipe.length)
}

/// Returns a readable phrase for a condition that only says that a property fails, and `None` for any other condition.
///
/// `sentence_of` maps a property's id to the sentence that states the property.
pub(super) fn worded_failure(
    reading: &str,
    sentence_of: impl Fn(&str) -> Option<&'static str>,
) -> Option<String> {
    let (id, verb) = reading.split_once(' ')?;
    let ending = match verb {
        "has failed" => "",
        "is broken" => " although its assumptions hold",
        _ => return None,
    };
    Some(format!("whether the property “{}” can fail{ending}", sentence_of(id)?.trim_end_matches('.')))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_failure_is_worded_with_the_sentence_of_its_property() {
        let worded = |reading| worded_failure(reading, |id| (id == "safe").then_some("All agree."));
        assert_eq!(worded("safe has failed").unwrap(), "whether the property “All agree” can fail");
        assert_eq!(worded("safe has failed and n1 is leader"), None);
        assert_eq!(worded("n1 has failed"), None);
    }
}
