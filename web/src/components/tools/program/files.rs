//! Templates, drafts and files of programs.

use super::state::use_program;
use crate::components::draft::{Draft, DraftAction, DraftKind};
use crate::playback::lesson::lab::LabState;
use crate::playback::lesson::lab_work::{EARLIER_PREFIX, TEXT_PREFIX};
use crate::protocols::{self, Listing, has_built_in_programs, load_built_in_programs};
use crate::state::{Dispatcher, Drafts, Notice, NoticeAction, use_dispatcher};
use crate::ui::file::{TextFileButton, file_stem, save_text};
use crate::ui::storage::Storage;
use crate::ui::{Button, Menu, menu_item};
use playground_program::{SOURCE_BYTES_MAX, TEMPLATES, spec};
use playground_scene::words::counted;
use std::rc::Rc;
use yew::platform::spawn_local;
use yew::prelude::*;

/// The session storage key of the open program, if it has specs.
pub(super) const WITH_SPECS_KEY: &str = "program-with-specs";

const PROGRAMS: DraftKind = DraftKind {
    text_key: AttrValue::Static("program-text"),
    earlier_key: AttrValue::Static("program-earlier"),
    starter: AttrValue::Static(TEMPLATES[0].0),
    is_template: |text| {
        TEMPLATES.into_iter().chain(systems()).any(|(own, _)| own.trim_end() == text.trim_end())
    },
    title_of,
};

/// Returns the source and a short description of each built-in program. Empty until they have loaded.
fn systems() -> impl Iterator<Item = (&'static str, &'static str)> {
    Listing::all()
        .iter()
        .filter_map(|listing| Some((protocols::PROGRAMS.source(listing.slug)?.text(), "A built-in system")))
}

/// Returns the kind of a lab's drafts, or of those outside any lab.
pub(super) fn draft_kind(lab: Option<&LabState>) -> DraftKind {
    lab.map_or(PROGRAMS, |state| DraftKind {
        text_key: format!("{TEXT_PREFIX}{}", state.name()).into(),
        earlier_key: format!("{EARLIER_PREFIX}{}", state.name()).into(),
        starter: state.lab.starter.clone().into(),
        is_template: |_| false,
        title_of,
    })
}

/// Registers the drafts in browser storage, so that links that identify a program only by its hash can be opened.
pub fn add_stored_sources() {
    let drafts = [Drafts::stored(&PROGRAMS.text_key), Storage::Local.get(&PROGRAMS.text_key)];
    for text in drafts.iter().flatten().chain(&Storage::Session.get(WITH_SPECS_KEY)) {
        protocols::PROGRAMS.add_user_source(text);
    }
}

/// The buttons that replace the draft and that save it.
#[component]
pub(super) fn FileButtons() -> Html {
    let (state, dispatcher) = (use_program(), use_dispatcher());
    let update = use_force_update();
    // Outside a lab, the menu offers the built-in programs as templates.
    use_effect_with(state.stages.is_none() && !has_built_in_programs(), |must_load| {
        if *must_load {
            spawn_local(async move {
                load_built_in_programs().await;
                update.force_update();
            });
        }
    });
    let item = |text: &str, detail: &str, is_built_in| {
        let own = text.to_owned();
        menu_item(
            title_of(text),
            detail,
            state.on_change.reform(move |_| DraftAction::Replace { text: own.clone(), is_built_in }),
        )
    };
    let on_read = {
        let (on_change, dispatcher) = (state.on_change.clone(), dispatcher.clone());
        move |read: Result<String, String>| match read {
            Ok(text) => {
                // A link without room for its source may name this file's source, with its specs.
                let with_specs = protocols::PROGRAMS
                    .add_user_source(&text)
                    .map(|own| spec::split(own.text()))
                    .filter(|(_, specs)| !specs.is_empty());
                let text = with_specs.map_or(text, |(program, _)| program.into());
                on_change.emit(DraftAction::Open(text));
            }
            Err(sentence) => dispatcher.send_background(NoticeAction::Show(Notice::error(sentence))),
        }
    };
    let lab = state.stages.as_ref().map(|stages| &stages.lab);
    let best = state.stages.as_ref().and_then(|tests| {
        let best = (*tests.best).as_ref().filter(|best| best.text != *state.draft.text)?;
        let detail = format!("Passed {} of {}", best.passed, counted(tests.lab.stages.len(), "stage"));
        Some(item(&best.text, &detail, false))
    });
    let (label, description) = if lab.is_some() {
        ("Drafts", "Save the file to hand in")
    } else {
        ("Templates and drafts", "Save as a file")
    };
    html! {
        <>
            <Menu id="program-templates" label={html! { label }} title="Start from another program. This one is kept">
                <div class="scenarios">
                    if let Some(lab) = lab {
                        <h2>{ "Start again" }</h2>
                        { item(&lab.starter, "The starter. Your code is kept as a draft", true) }
                    } else {
                        <h2>{ "Templates" }</h2>
                        { for TEMPLATES.into_iter().chain(systems()).map(|(text, detail)| item(text, detail, true)) }
                    }
                    if let Some(best) = best {
                        <h2>{ "Your best version" }</h2>
                        { best }
                    }
                    if !state.draft.earlier.is_empty() {
                        <h2>{ "Your drafts, latest first" }</h2>
                    }
                    { for state.draft.earlier.iter().map(|text| item(text, &describe(text, &state.draft), false)) }
                </div>
            </Menu>
            <TextFileButton id="program-file" label="Open" accept=".js,.mjs,.txt" bytes_max={SOURCE_BYTES_MAX} {on_read} />
            <Button label="Save" {description} onclick={on_save(state.draft.text.clone(), &dispatcher)} />
        </>
    }
}

/// Describes the earlier draft `text` by its line count and, if other drafts have the same title, by a line that none of them contains.
fn describe(text: &str, draft: &Draft) -> String {
    let all = draft.earlier.iter().map(String::as_str).chain([&*draft.text]);
    let namesakes = Vec::from_iter(all.filter(|own| *own != text && title_of(own) == title_of(text)));
    let unique =
        text.lines().find(|line| !namesakes.is_empty() && namesakes.iter().all(|own| !own.contains(line)));
    counted(text.lines().count(), "line")
        + &unique.map(|line| format!(", with “{:.60}”", line.trim())).unwrap_or_default()
}

/// Returns a callback that saves a source as a file.
pub(in crate::components::tools) fn on_save(
    source: Rc<str>,
    dispatcher: &Dispatcher,
) -> Callback<MouseEvent> {
    let dispatcher = dispatcher.clone();
    Callback::from(move |_| {
        if save_text(&source, &(file_stem(title_of(&source), "program") + ".js")).is_err() {
            dispatcher.send(NoticeAction::Show(Notice::error(
                "The browser blocked the download. Copy the text instead.",
            )));
        }
    })
}

/// Returns the title of a source, which need not be valid.
pub(super) fn title_of(source: &str) -> &str {
    let title = source.lines().find_map(|line| {
        let quoted = line.split_once("title:")?.1.trim_start();
        quoted.split(quoted.chars().next().filter(|quote| "\"'`".contains(*quote))?).nth(1)
    });
    title.filter(|title| !title.is_empty()).unwrap_or("Program")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_title_is_found_without_running_the_source() {
        let sources = ["{\n  title: \"Lamport's\",", "{ title:'a b", "{ title: name }", ""];
        assert_eq!(sources.map(title_of), ["Lamport's", "a b", "Program", "Program"]);
    }
}
