//! Turns the shapes of `playground-scene` into SVG elements.

use playground_scene::path::px;
use playground_scene::{Form, Picture, Shape, Text, svg};
use std::borrow::Cow;
use yew::prelude::*;
use yew::virtual_dom::VTag;

/// A group of fewer shapes is cheaper to render again than to keep as a component.
const PART_SHAPES_MIN: usize = 4;

/// Returns a picture at its own size.
pub fn picture(picture: &Picture) -> Html {
    magnified(picture, 1.0)
}

/// Returns a picture at `zoom` times its size.
pub fn magnified(picture: &Picture, zoom: f64) -> Html {
    let width = px(picture.width * zoom);
    let height = px(picture.height * zoom);
    let view_box = format!("0 0 {} {}", px(picture.width), px(picture.height));
    html! {
        <svg class="shapes" translate="no" {width} {height} viewBox={view_box} stroke-linejoin="round">
            { for picture.shapes.iter().map(by_parts) }
        </svg>
    }
}

/// Returns the elements of shapes, for an `<svg>` with round line joins.
pub fn shapes(shapes: &[Shape]) -> Html {
    shapes.iter().map(shape).collect()
}

/// Returns the element of a shape.
pub fn shape(shape: &Shape) -> Html {
    element(shape, self::shape).into()
}

fn element(shape: &Shape, child: fn(&Shape) -> Html) -> VTag {
    let (name, attributes) = svg::element(shape, None);
    let mut tag = VTag::new(name);
    tag.key = shape.key.map(Into::into);
    for (name, value) in attributes.into_iter().chain(shape.attributes.iter().cloned()) {
        match value {
            Cow::Borrowed(value) => tag.add_attribute(name, value),
            Cow::Owned(value) => tag.add_attribute(name, value),
        }
    }
    match &shape.form {
        Form::Group(children) => tag.add_children(children.iter().map(child)),
        Form::Text(Text { content, .. }) | Form::Tooltip(content) => tag.add_child(content.into()),
        Form::Rect(..) | Form::Circle(..) | Form::Path(_) => {}
    }
    tag
}

/// Like [`shape`], but leaves the element alone while the shape stays the same. In a group of keyed shapes each is compared by itself.
pub fn memoised(mut shape: Shape) -> Html {
    let Form::Group(children) = &mut shape.form else { return html! { <Memoised {shape} /> } };
    if children.iter().any(|child| child.key.is_none()) {
        return html! { <Memoised {shape} /> };
    }
    let children = std::mem::take(children).into_iter().map(|shape| {
        let key = shape.key.unwrap_or_default();
        html! { <Memoised {key} {shape} /> }
    });
    let mut group = element(&shape, self::shape);
    group.add_children(children);
    group.into()
}

/// Like [`shape`], but leaves each group alone while that group stays the same. Most steps change only a small part of a figure.
fn by_parts(shape: &Shape) -> Html {
    match &shape.form {
        Form::Group(children) if children.len() >= PART_SHAPES_MIN && shape.key.is_none() => {
            html! { <Part shape={shape.clone()} /> }
        }
        _ => element(shape, by_parts).into(),
    }
}

#[component]
fn Part(props: &MemoisedProps) -> Html {
    element(&props.shape, by_parts).into()
}

#[derive(Properties, PartialEq)]
struct MemoisedProps {
    shape: Shape,
}

#[component]
fn Memoised(props: &MemoisedProps) -> Html {
    shape(&props.shape)
}
