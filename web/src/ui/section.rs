//! Titled sections and labelled values.

use yew::prelude::*;

/// Properties of [`Section`].
#[derive(Properties, PartialEq)]
pub struct SectionProps {
    /// The heading.
    pub title: AttrValue,
    /// The content.
    #[prop_or_default]
    pub children: Html,
}

/// A part of a panel, under a heading.
#[component]
pub fn Section(SectionProps { title, children }: &SectionProps) -> Html {
    html! {
        <section class="panel">
            <h3>{ title }</h3>
            { children.clone() }
        </section>
    }
}

/// Properties of [`Fact`].
#[derive(Properties, PartialEq)]
pub struct FactProps {
    /// The name of the value.
    pub label: AttrValue,
    /// The value.
    pub children: Html,
}

/// A label and its value, as an item of a `<dl>`.
#[component]
pub fn Fact(FactProps { label, children }: &FactProps) -> Html {
    html! {
        <div>
            <dt>{ label }</dt>
            <dd>{ children.clone() }</dd>
        </div>
    }
}
