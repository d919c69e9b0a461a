//! The format and the options of the embed code.

use super::snippet::{Format, Snippet};
use crate::ui::{Checkbox, Select, SelectOption, SelectProps, edit};
use yew::prelude::*;

/// The values of a query parameter, each with its label. The first is the default.
type Choices = &'static [(&'static str, &'static str)];

const CONTROLS: Choices = &[("", "Main controls"), ("full", "All controls"), ("none", "Play only")];
const PANELS: Choices = &[
    ("", "Stage"),
    ("topology,timeline", "Topology only"),
    ("figure,timeline", "Protocol view only"),
    ("stage,spacetime", "Stage and diagram"),
    ("stage,timeline,state", "Stage and state"),
    ("stage,timeline,properties", "Stage and properties"),
    ("spacetime", "Diagram only"),
];
const THEMES: Choices = &[
    ("", "Automatic theme"),
    ("light", "Light"),
    ("dark", "Dark"),
    ("projector", "Projector"),
    ("contrast", "High contrast"),
];

/// Properties of [`SnippetForm`].
#[derive(Properties, PartialEq)]
pub(super) struct SnippetFormProps {
    /// The current choices.
    pub snippet: Snippet,
    /// Called with the choices after a change.
    pub on_change: Callback<Snippet>,
}

/// The format and the options, in one wrapping row.
#[component]
pub(super) fn SnippetForm(props: &SnippetFormProps) -> Html {
    let snippet = &props.snippet;
    let select = |label: &'static str, choices: Choices, value: &str, set: fn(&mut Snippet, String)| {
        let options: Vec<_> = choices.iter().map(|&(value, label)| SelectOption::new(value, label)).collect();
        html! { <Select {label} {options} value={value.to_owned()} on_change={props.setter(set)} /> }
    };
    let on_format = props.setter::<Format>(|snippet, format| snippet.format = format);
    let formats = SelectProps::of("Format", Format::ALL, snippet.format, on_format);
    html! {
        <div class="snippet-form" role="group" aria-label="Options of the embed code">
            <Select class="snippet-format" ..formats />
            { select("Controls", CONTROLS, &snippet.controls, |snippet, value| snippet.controls = value) }
            { select("Panels", PANELS, &snippet.panel, |snippet, value| snippet.panel = value) }
            { select("Theme", THEMES, &snippet.theme, |snippet, value| snippet.theme = value) }
            <Checkbox
                label="Autoplay"
                checked={snippet.autoplay}
                on_change={props.setter::<bool>(|snippet, is_on| snippet.autoplay = is_on)}
            />
            <Checkbox
                label="Load on click"
                checked={snippet.loads_on_click}
                on_change={props.setter::<bool>(|snippet, is_on| snippet.loads_on_click = is_on)}
            />
            if snippet.format.has_element() {
                <Checkbox
                    label="Still picture"
                    checked={snippet.has_still}
                    on_change={props.setter::<bool>(|snippet, is_on| snippet.has_still = is_on)}
                />
            }
        </div>
    }
}

impl SnippetFormProps {
    /// Returns a callback that changes one choice.
    fn setter<T: 'static>(&self, set: fn(&mut Snippet, T)) -> Callback<T> {
        edit(&self.snippet, &self.on_change, set)
    }
}
