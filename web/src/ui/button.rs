//! Buttons with an icon and a label.

use super::{Icon, IconImage};
use yew::prelude::*;

/// Properties of [`Button`].
#[derive(Properties, PartialEq)]
pub struct ButtonProps {
    /// The text on the button.
    pub label: AttrValue,
    /// A fuller description, for the tooltip and for screen readers.
    #[prop_or_default]
    pub description: AttrValue,
    /// An icon before the label.
    #[prop_or_default]
    pub icon: Option<Icon>,
    /// Classes beside `button`.
    #[prop_or_default]
    pub class: Classes,
    /// Called on a click while the button is enabled.
    pub onclick: Callback<MouseEvent>,
    /// Why the button is disabled, if it is.
    #[prop_or_default]
    pub disabled_reason: Option<AttrValue>,
    /// Called with the reason on a click while the button is disabled.
    #[prop_or_default]
    pub on_disabled_click: Callback<String>,
}

/// A button that stays focusable while it is disabled, so that everybody can find out why it is.
#[component]
pub fn Button(props: &ButtonProps) -> Html {
    // The accessible name starts with the visible label, so that voice control can address the button by it.
    let name = match props.description.as_str() {
        "" => props.label.clone(),
        description if description.starts_with(props.label.as_str()) => props.description.clone(),
        description => format!("{}: {description}", props.label).into(),
    };
    let (onclick, title) = match props.disabled_reason.clone() {
        None => (props.onclick.clone(), name.clone()),
        Some(reason) => {
            let title = format!("{name}: {reason}").into();
            (props.on_disabled_click.reform(move |_| reason.to_string()), title)
        }
    };
    html! {
        <button
            type="button"
            class={classes!("button", props.class.clone())}
            {title}
            aria-label={(name != props.label || props.icon.is_some()).then_some(name)}
            aria-disabled={props.disabled_reason.is_some().then_some("true")}
            {onclick}
        >
            if let Some(icon) = props.icon {
                <IconImage {icon} />
            }
            <span class="word">{ &props.label }</span>
        </button>
    }
}

/// Properties of [`IconButton`].
#[derive(Properties, PartialEq)]
pub struct IconButtonProps {
    /// The icon.
    pub icon: Icon,
    /// The tooltip and the accessible name.
    pub title: AttrValue,
    /// Called on a click.
    pub onclick: Callback<MouseEvent>,
}

/// A borderless button with an icon.
#[component]
pub fn IconButton(props: &IconButtonProps) -> Html {
    html! {
        <button
            type="button"
            class="quiet"
            title={&props.title}
            aria-label={&props.title}
            onclick={&props.onclick}
        >
            <IconImage icon={props.icon} />
        </button>
    }
}
