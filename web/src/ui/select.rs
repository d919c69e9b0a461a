//! A drop-down list.

use web_sys::HtmlSelectElement;
use yew::prelude::*;

/// An option of a [`Select`].
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SelectOption {
    /// The value that identifies the option.
    pub value: AttrValue,
    /// The text that the user sees.
    pub label: AttrValue,
}

impl SelectOption {
    /// Creates an option.
    pub fn new(value: impl Into<AttrValue>, label: impl Into<AttrValue>) -> Self {
        Self { value: value.into(), label: label.into() }
    }

    /// Creates options whose values are their positions, from 0.
    pub fn numbered(labels: impl IntoIterator<Item = impl Into<AttrValue>>) -> Vec<Self> {
        labels.into_iter().enumerate().map(|(index, label)| Self::new(index.to_string(), label)).collect()
    }
}

/// Properties of [`Select`].
#[derive(Properties, PartialEq)]
pub struct SelectProps {
    /// The accessible name and the tooltip.
    pub label: AttrValue,
    /// The element's id.
    #[prop_or_default]
    pub id: Option<AttrValue>,
    /// Classes of the element.
    #[prop_or_default]
    pub class: Classes,
    /// The options.
    pub options: Vec<SelectOption>,
    /// The value of the selected option.
    pub value: AttrValue,
    /// Called with the value that the user chose.
    pub on_change: Callback<String>,
}

impl SelectProps {
    /// Builds the properties for `<Select ..props />` from `(value, text)` pairs. The texts must be unique, because they identify the options.
    pub fn of<T: Copy + PartialEq + 'static, Text: Into<AttrValue>>(
        label: &'static str,
        offered: impl IntoIterator<Item = (T, Text)>,
        chosen: T,
        on_change: Callback<T>,
    ) -> Self {
        let offered: Vec<(T, AttrValue)> =
            offered.into_iter().map(|(value, text)| (value, text.into())).collect();
        let options = offered.iter().map(|(_, text)| SelectOption::new(text.clone(), text.clone())).collect();
        let value = offered.iter().find(|(value, _)| *value == chosen).map(|(_, text)| text.clone());
        let on_change = on_change.reform(move |given: String| {
            offered.iter().find(|(_, text)| text.as_str() == given).map_or(chosen, |(value, _)| *value)
        });
        Self {
            label: label.into(),
            id: None,
            class: Classes::new(),
            options,
            value: value.unwrap_or_default(),
            on_change,
        }
    }
}

/// A drop-down list that always shows its `value`: a choice that the parent rejects is undone.
#[component]
pub fn Select(SelectProps { label, id, class, options, value, on_change }: &SelectProps) -> Html {
    let node = use_node_ref();
    // The `selected` attribute counts only until the user has chosen, so the element's value is set directly.
    use_effect_with((node.clone(), value.clone(), options.clone()), |(node, value, _)| {
        if let Some(select) = node.cast::<HtmlSelectElement>() {
            select.set_value(value);
        }
    });
    let onchange = {
        let value = value.clone();
        on_change.reform(move |event: Event| {
            let select: HtmlSelectElement = event.target_unchecked_into();
            let chosen = select.value();
            select.set_value(&value);
            chosen
        })
    };
    html! {
        <select ref={node} id={id.clone()} class={class.clone()} aria-label={label} title={label} {onchange}>
            for option in options {
                <option value={&option.value} selected={option.value == *value}>{ &option.label }</option>
            }
        </select>
    }
}
