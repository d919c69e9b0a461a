//! The form in which the user types a schedule of transactions.

use crate::playback::params::{choice_labels, value_of, with_value};
use crate::state::{RunAction, use_dispatcher, use_drafts, use_run, use_task};
use crate::ui::hooks::use_change;
use crate::ui::{Select, SelectOption};
use crate::worker::jobs::PlaySchedule;
use playground_engine::entry::Entry;
use playground_engine::internal::schedule_operations;
use playground_engine::param::ParamKind;
use playground_engine::recipe::Recipe;
use playground_scene::words::capitalised;
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// The DOM id of the text field, which is also the key under which the typed text is kept.
const FIELD_ID: &str = "schedule";
/// The placeholder, which is played if the field is empty.
const EXAMPLE: &str = "r1(x) r2(x) w1(x) w2(x) c1 c2";
const HELP: &str = "r1(x) means that transaction 1 reads x. w writes, c commits, and a aborts";

/// Renders the form, if the system accepts schedules.
pub fn schedule_form(entry: &Entry) -> Html {
    html! {
        if schedule_operations(entry.meta.operations).is_some() {
            <ScheduleForm key={entry.meta.slug} />
        }
    }
}

/// A field whose schedule is played as a new run, and a list for the system's first choice parameter, such as its mode.
#[component]
fn ScheduleForm() -> Html {
    let run = use_run();
    let dispatcher = use_dispatcher();
    let drafts = use_drafts();
    let task = use_task::<PlaySchedule>();
    // The option that the user has chosen; `None` follows the open run.
    let chosen = use_state(|| None::<u64>);
    let reset_chosen = chosen.setter();
    use_change(run.id, move |_| reset_chosen.set(None));
    let mut start =
        Recipe { names: run.recipe.names.clone(), ..Recipe::of(run.entry.meta) }.with_params_of(&run.recipe);
    let choice = run.entry.meta.params.iter().find_map(|spec| {
        let ParamKind::Choice { .. } = spec.kind else { return None };
        let value = chosen.unwrap_or_else(|| value_of(spec, &start));
        start = with_value(&start, spec, value);
        let options = SelectOption::numbered(choice_labels(spec));
        let set_chosen = chosen.setter();
        let on_change = Callback::from(move |value: String| set_chosen.set(value.parse().ok()));
        Some(html! {
            <>
                <label>{ spec.title }<Select label={spec.title} {options} value={value.to_string()} {on_change} /></label>
                <p class="fine">{ spec.help }</p>
            </>
        })
    });
    let (class, message) = match (task.result().as_deref(), task.phase().error()) {
        (Some(Err(error)), _) => ("lost", capitalised(error)),
        (_, Some(error)) => ("lost", capitalised(&error)),
        (Some(Ok(played)), _) => ("fine", played.note.as_deref().map_or_else(|| HELP.into(), capitalised)),
        (None, None) => ("fine", HELP.into()),
    };
    let label = if task.phase().is_busy() {
        "Running…"
    } else if task.phase().error().is_some() {
        "Try again"
    } else {
        "Run the schedule"
    };
    let value = drafts.get(FIELD_ID);
    let oninput = {
        let drafts = drafts.clone();
        move |event: InputEvent| {
            drafts.set(FIELD_ID, &event.target_unchecked_into::<HtmlInputElement>().value())
        }
    };
    let onsubmit = move |event: SubmitEvent| {
        event.prevent_default();
        let typed = drafts.get(FIELD_ID);
        let schedule = if typed.trim().is_empty() { EXAMPLE.into() } else { typed };
        let dispatcher = dispatcher.clone();
        task.start_then((start.clone(), schedule), move |report| {
            if let Ok(Ok(played)) = report.as_deref() {
                dispatcher.send_background(RunAction::OpenFragment(played.address.clone()));
            }
        });
    };
    html! {
        <form class="schedule-form" {onsubmit}>
            <label for={FIELD_ID}><b>{ "Your own schedule" }</b></label>
            <input type="text" id={FIELD_ID} placeholder={EXAMPLE} spellcheck="false" autocapitalize="off"
                aria-describedby="schedule-message" {value} {oninput} />
            <p id="schedule-message" {class} aria-live="polite">{ format!("{message}.") }</p>
            { choice.unwrap_or_default() }
            <button type="submit" class="button">{ label }</button>
        </form>
    }
}
