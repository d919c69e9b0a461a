//! Draws a lesson's prose as elements. Its text never passes through an HTML parser.

use super::exercise::{ExerciseFigure, LessonQuestion};
use super::lazy::Lazy;
use crate::state::{Dispatcher, use_query};
use playground_course::lesson::{MATH_ATTRIBUTES, MATH_ELEMENTS, Prose, Tag, is_right_to_left};
use playground_course::slides::option_letter;
use std::rc::Rc;
use web_sys::Url;
use yew::prelude::*;
use yew::virtual_dom::VTag;

/// Returns the elements of some prose. Relative links and images start from `base`, the lesson's absolute address; a lesson
/// without one shows their text instead. `language` is the lesson's.
pub fn prose_html(prose: &[Prose], base: Option<&str>, language: Option<&str>) -> Html {
    let block = |part: &Prose| {
        let is_left_to_right = matches!(
            part,
            Prose::Element(Tag::CodeBlock | Tag::Math(..) | Tag::Exercise(_) | Tag::Question(_), _)
        );
        let text = if is_left_to_right { String::new() } else { part.plain_text() };
        with_language(part_html(part, base), &text, language)
    };
    prose.iter().map(block).collect()
}

/// Returns a lesson's title, question, option or hint, with its language and direction.
pub fn lesson_line(text: &str, language: Option<&str>) -> Html {
    with_language(html! { <span class="lesson-line">{ text }</span> }, text, language)
}

/// Renders the letter of a prediction's option in the letter's colour. The badge scales with the font size.
pub fn option_badge(index: usize) -> Html {
    html! { <b class="option-badge" data-letter={option_letter(index).to_string()} /> }
}

/// Gives an element the lesson's language, and the direction of its text.
fn with_language(mut html: Html, text: &str, language: Option<&str>) -> Html {
    if let Html::VTag(element) = &mut html {
        let element = Rc::make_mut(element);
        element.add_attribute("dir", if is_right_to_left(text, language) { "rtl" } else { "ltr" });
        if let Some(language) = language {
            element.add_attribute("lang", language.to_owned());
        }
    }
    html
}

fn parts_html(prose: &[Prose], base: Option<&str>) -> Html {
    prose.iter().map(|part| part_html(part, base)).collect()
}

fn part_html(part: &Prose, base: Option<&str>) -> Html {
    let (tag, parts) = match part {
        Prose::Text(text) => return html! { text },
        Prose::Element(tag, parts) => (tag, parts),
    };
    let content = || parts_html(parts, base);
    match tag {
        Tag::Paragraph => html! { <p>{ content() }</p> },
        // The lesson's title is the only heading of level 1.
        Tag::Heading(level) => html! { <@{format!("h{}", (*level).clamp(2, 6))}>{ content() }</@> },
        Tag::Quote => html! { <blockquote>{ content() }</blockquote> },
        Tag::CodeBlock => html! { <pre translate="no"><code>{ content() }</code></pre> },
        Tag::Exercise(kind) => {
            let text = AttrValue::from(part.plain_text());
            html! { <div><ExerciseBlock text={&text}><Lazy<ExerciseFigure> kind={*kind} text={&text} /></ExerciseBlock></div> }
        }
        Tag::Question(block) => {
            html! { <div><ExerciseBlock text={block.text.clone()}><Lazy<LessonQuestion> block={(**block).clone()} /></ExerciseBlock></div> }
        }
        Tag::List(None) => html! { <ul>{ content() }</ul> },
        Tag::List(Some(first)) => html! { <ol start={first.to_string()}>{ content() }</ol> },
        Tag::Item => html! { <li>{ content() }</li> },
        Tag::Table => html! { <table><tbody>{ content() }</tbody></table> },
        Tag::TableHead => html! { <tr>{ for parts.iter().map(|cell| header_cell(cell, base)) }</tr> },
        Tag::TableRow => html! { <tr>{ content() }</tr> },
        Tag::TableCell => html! { <td>{ content() }</td> },
        Tag::Rule => html! { <hr /> },
        Tag::Break => html! { <br /> },
        Tag::Emphasis => html! { <em>{ content() }</em> },
        Tag::Strong => html! { <strong>{ content() }</strong> },
        Tag::Struck => html! { <s>{ content() }</s> },
        Tag::Math(name, attributes) => math_html(name, attributes, content()),
        Tag::Code => html! { <code translate="no">{ content() }</code> },
        Tag::Link(address) => match resolve(address, base) {
            Some(href) => html! { <ProseLink {href}>{ content() }</ProseLink> },
            None => content(),
        },
        // The content policy allows only the site's own images.
        Tag::Image(address) => match resolve(address, base).filter(|src| is_on_this_site(src)) {
            Some(src) => html! { <img {src} alt={part.plain_text()} /> },
            None => content(),
        },
    }
}

fn math_html(name: &str, attributes: &[(String, String)], content: Html) -> Html {
    let Some(name) = MATH_ELEMENTS.iter().find(|own| **own == name) else { return content };
    let mut element = VTag::new(*name);
    for (key, value) in attributes {
        if let Some(key) = MATH_ATTRIBUTES.iter().find(|own| *own == key) {
            element.add_attribute(key, value.clone());
        }
    }
    element.add_child(content);
    element.into()
}

#[derive(Properties, PartialEq)]
struct ProseLinkProps {
    href: AttrValue,
    children: Html,
}

/// A link that opens in another tab; only its text under `links=0`.
#[component]
fn ProseLink(ProseLinkProps { href, children }: &ProseLinkProps) -> Html {
    if use_query().hides_links {
        children.clone()
    } else {
        html! { <a {href} target="_blank" rel="noopener noreferrer">{ children.clone() }</a> }
    }
}

#[derive(Properties, PartialEq)]
struct ExerciseBlockProps {
    text: AttrValue,
    children: Html,
}

/// Renders its children, which draw an exercise. The window of the speaker's notes cannot load parts, and shows the text.
#[component]
fn ExerciseBlock(ExerciseBlockProps { text, children }: &ExerciseBlockProps) -> Html {
    if use_context::<Dispatcher>().is_some() {
        children.clone()
    } else {
        html! { <pre translate="no"><code>{ text }</code></pre> }
    }
}

fn header_cell(cell: &Prose, base: Option<&str>) -> Html {
    let Prose::Element(_, parts) = cell else { return Html::default() };
    html! { <th scope="col">{ parts_html(parts, base) }</th> }
}

/// Resolves `address` against `base`. Returns `None` unless the result is a valid HTTP or HTTPS URL.
fn resolve(address: &str, base: Option<&str>) -> Option<String> {
    let url = base.map_or_else(|| Url::new(address), |base| Url::new_with_base(address, base)).ok()?;
    ["https:", "http:"].contains(&url.protocol().as_str()).then(|| url.href())
}

fn is_on_this_site(address: &str) -> bool {
    let origin = crate::ui::dom::window().location().origin().ok();
    Url::new(address).is_ok_and(|url| Some(url.origin()) == origin)
}
