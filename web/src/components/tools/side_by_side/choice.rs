//! The choice of a run to compare the open run with.

use super::comparison::read_link;
use super::{RunPair, use_side_by_side};
use crate::components::lazy::use_placeholder;
use crate::navigation::Downloads;
use crate::playback::params::value_of;
use crate::playback::rerun::with_same_times;
use crate::state::{RunState, use_run};
use crate::ui::hooks::use_change;
use playground_engine::protocol::Twin;
use playground_scene::words::counted;
use web_sys::HtmlInputElement;
use yew::prelude::*;

const OPEN_RUN: &str = "The open run";

/// What the open run is compared with.
#[derive(Clone)]
enum Other {
    /// The open run's branch with this index.
    Branch(usize),
    /// The open run with this faulty variant (twin) enabled.
    Twin(&'static Twin),
    /// The open run with all faulty variants (twins) disabled.
    Correct,
    /// The run that this pasted text names.
    Link(String),
}

/// The tab for choosing what to compare the open run with: another branch, a faulty or correct variant, or a pasted link.
#[component]
pub fn CompareTab() -> Html {
    let (run, show, field) = (use_run(), use_side_by_side(), use_node_ref());
    // The error is about the run with this id.
    let error = use_state(|| None::<(u32, String)>);
    let compare = {
        let (run, set_error) = (run.clone(), error.setter());
        Callback::from(move |other: Other| match pair_with(&run, &other) {
            Ok(pair) => {
                set_error.set(None);
                show.emit(pair);
            }
            Err(message) => set_error.set(Some((run.id, message))),
        })
    };
    // A submitted link waits here until its system has been downloaded.
    let link = use_state(|| None::<String>);
    let onsubmit = {
        let (field, set_link) = (field.clone(), link.setter());
        move |event: SubmitEvent| {
            event.prevent_default();
            set_link.set(field.cast::<HtmlInputElement>().map(|field| field.value()));
        }
    };
    let placeholder = use_placeholder(link.as_deref().map(Downloads::of_run).unwrap_or_default());
    let on_link = compare.reform(Other::Link);
    use_change((*link).clone().filter(|_| placeholder.is_none()), move |ready| {
        if let Some(text) = ready.clone() {
            link.set(None);
            on_link.emit(text);
        }
    });
    let button = |(label, other): (String, Other)| {
        let onclick = compare.reform(move |_: MouseEvent| other.clone());
        html! { <li><button type="button" class="button" {onclick}>{ label }</button></li> }
    };
    let (branches, twins) = (branch_choices(&run), twin_choices(&run));
    html! {
        <div class="compare-tab">
            <p>{ "See the open run beside another, in step, with their first difference marked." }</p>
            <h3>{ "With another branch" }</h3>
            if branches.is_empty() {
                <p class="fine">{ "This run has one branch. To make another, step back and do something else." }</p>
            } else {
                <ul>{ for branches.into_iter().map(&button) }</ul>
            }
            if !twins.is_empty() {
                <h3>{ if enabled_twins(&run).is_empty() { "With a faulty variant" } else { "With the correct protocol" } }</h3>
                <p class="fine">{ "A faulty variant leaves out or changes one rule. Both runs get the same seed, and the same commands at the same times." }</p>
                <ul>{ for twins.into_iter().map(&button) }</ul>
            }
            <form {onsubmit}>
                <h3><label for="compare-link">{ "With a link" }</label></h3>
                <div class="field">
                    <input id="compare-link" ref={field} placeholder="Paste the link of a run" autocomplete="off" spellcheck="false" />
                    <button type="submit" class="button">{ "Compare" }</button>
                </div>
            </form>
            { placeholder }
            if let Some((_, message)) = error.as_ref().filter(|(id, _)| *id == run.id) {
                <p class="side-by-side-error" role="alert">{ message }</p>
            }
        </div>
    }
}

fn branch_titles(run: &RunState) -> Vec<String> {
    let branches = run.session.borrow().branches();
    let titles = branches.iter().enumerate().map(|(index, branch)| match branch.parent {
        None => "Original run".into(),
        Some(_) => format!("Branch {}: at step {}, {}", index + 1, branch.forked_at, branch.title),
    });
    titles.collect()
}

fn branch_choices(run: &RunState) -> Vec<(String, Other)> {
    let others = branch_titles(run).into_iter().enumerate().filter(|(index, _)| *index != run.branch);
    others.map(|(index, title)| (title, Other::Branch(index))).collect()
}

fn twin_choices(run: &RunState) -> Vec<(String, Other)> {
    if enabled_twins(run).is_empty() {
        run.entry.meta.twins.iter().map(|twin| (twin.title.to_owned(), Other::Twin(twin))).collect()
    } else {
        vec![("The correct protocol".into(), Other::Correct)]
    }
}

fn enabled_twins(run: &RunState) -> Vec<&'static Twin> {
    let meta = run.entry.meta;
    let is_set = |(id, value): &(&str, u64)| {
        meta.params.iter().any(|spec| spec.id == *id && value_of(spec, &run.recipe) == *value)
    };
    meta.twins.iter().filter(|twin| twin.params.iter().all(is_set)).collect()
}

/// Returns the open run and the other, or a sentence that says why there is no other.
fn pair_with(run: &RunState, other: &Other) -> Result<RunPair, String> {
    let (titles, link) = match other {
        Other::Branch(index) => {
            let (titles, branches) = (branch_titles(run), run.session.borrow().grafts());
            ([titles[run.branch].clone(), titles[*index].clone()], branches[*index].recipe.to_link())
        }
        Other::Twin(twin) => {
            let (note, link) = replayed(run, &[twin], Some(twin))?;
            ([OPEN_RUN.into(), format!("The same run under a faulty variant{note}")], link)
        }
        Other::Correct => {
            let (note, link) = replayed(run, &enabled_twins(run), None)?;
            ([OPEN_RUN.into(), format!("The same run under the correct protocol{note}")], link)
        }
        Other::Link(text) => {
            let recipe = read_link(text).map_err(|reason| format!("This link can't be opened: {reason}."))?;
            ([OPEN_RUN.into(), "The run of the link".into()], recipe.to_link())
        }
    };
    let [open_title, other_title] = titles;
    let open_link = run.session.borrow().recipe().to_link();
    Ok([(open_title, open_link), (other_title, link)])
}

/// Replays the open run without the parameters of some twins, and with those of `added`. Returns a note for its title, and its link.
fn replayed(run: &RunState, removed: &[&Twin], added: Option<&Twin>) -> Result<(String, String), String> {
    let recipe = run.session.borrow().recipe();
    let mut settings = recipe.start();
    for twin in removed {
        settings.params.retain(|(id, _)| twin.params.iter().all(|(twin_id, _)| id != twin_id));
        if !twin.node_numbers.is_empty() {
            settings.node_numbers.clear();
        }
    }
    if let Some(twin) = added {
        settings.params.extend(twin.params.iter().map(|(id, value)| ((*id).to_owned(), *value)));
        settings.node_numbers.extend(twin.node_numbers);
    }
    let (other, left_out) = with_same_times(run.entry, &recipe, &settings)
        .ok_or("This run is too long to replay under other rules, or its settings do not allow them. Try a shorter run.")?;
    let note = match left_out {
        0 => String::new(),
        count => format!(", without {} that it does not allow", counted(count as usize, "command")),
    };
    Ok((note, other.to_link()))
}
