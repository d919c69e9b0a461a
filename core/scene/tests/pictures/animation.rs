//! Writes a series of pictures as one SVG animation.
//!
//! A shape that stays alike from picture to picture is written once, and its changing coordinates are animated.

use crate::markup::{is_geometry, rounded};
use playground_scene::{Form, Shape, svg};
use std::fmt::Write;
use std::ops::Range;

/// Returns the markup of `pictures`, which are `tick_ms` apart. `steps` has the run's step in each. The last picture stays.
pub(crate) fn animate(pictures: &[Vec<Shape>], steps: Vec<u64>, tick_ms: u32) -> String {
    let mut writer = Writer { markup: String::new(), tick_ms, steps };
    writer.children(0, &Vec::from_iter(pictures.iter().map(Vec::as_slice)));
    writer.markup
}

/// Returns the element that shows its parent only during `ticks`, out of `count`. The parent must have `display="none"`.
pub(crate) fn shown_during(ticks: &Range<usize>, count: usize, tick_ms: u32) -> String {
    let end = if ticks.end < count {
        format!(" end=\"{}ms\"", ticks.end * tick_ms as usize)
    } else {
        String::new()
    };
    format!(
        "<set attributeName=\"display\" to=\"inline\" begin=\"{}ms\"{end}/>",
        ticks.start * tick_ms as usize
    )
}

struct Writer {
    markup: String,
    tick_ms: u32,
    steps: Vec<u64>,
}

/// The states of one shape at consecutive ticks.
struct Track<'a> {
    /// The shape's key, or else its index among its siblings.
    place: Result<u64, usize>,
    start: usize,
    states: Vec<&'a Shape>,
}

impl Track<'_> {
    fn ticks(&self) -> Range<usize> {
        self.start..self.start + self.states.len()
    }
}

impl Writer {
    /// Writes the children that a group has at each tick from `start` on.
    fn children(&mut self, start: usize, states: &[&[Shape]]) {
        let mut tracks: Vec<Track<'_>> = vec![];
        for (tick, shapes) in (start..).zip(states) {
            for (index, shape) in shapes.iter().enumerate().filter(|(_, shape)| is_painted(shape)) {
                let place = shape.key.ok_or(index);
                let goes_on = |own: &&mut Track<'_>| {
                    own.place == place
                        && own.ticks().end == tick
                        && fixed_part(own.states[0]) == fixed_part(shape)
                        // After a step, an index may belong to another shape, to which nothing must glide.
                        && (place.is_ok()
                            || self.steps[tick - 1] == self.steps[tick]
                            || own.states.last().is_some_and(|last| stands_still(last, shape)))
                };
                match tracks.iter_mut().find(goes_on) {
                    Some(track) => track.states.push(shape),
                    None => tracks.push(Track { place, start: tick, states: vec![shape] }),
                }
            }
        }
        tracks.sort_by_key(|track| track.place);
        for track in tracks {
            self.element(&track, track.states.len() < states.len());
        }
    }

    fn element(&mut self, track: &Track<'_>, is_temporary: bool) {
        let first = track.states[0];
        let (name, mut attributes) = svg::element(first, None);
        attributes.sort_by_key(|(name, _)| is_geometry(name));
        write!(self.markup, "<{name}{}", if is_temporary { " display=\"none\"" } else { "" }).unwrap();
        for (name, value) in attributes {
            let value = if is_geometry(name) { rounded(&value) } else { value.into() };
            write!(self.markup, " {name}=\"{value}\"").unwrap();
        }
        self.markup.push('>');
        if is_temporary {
            self.markup += &shown_during(&track.ticks(), self.steps.len(), self.tick_ms);
        }
        self.motion(track);
        match &first.form {
            Form::Group(_) => {
                self.children(track.start, &Vec::from_iter(track.states.iter().map(|own| children_of(own))))
            }
            Form::Text(text) => self.markup += &svg::escape(&text.content),
            _ => {}
        }
        write!(self.markup, "</{name}>").unwrap();
    }

    /// Animates the attributes that change along a track.
    fn motion(&mut self, track: &Track<'_>) {
        let timing = format!(
            "begin=\"{}ms\" dur=\"{}ms\" fill=\"freeze\"",
            track.start * self.tick_ms as usize,
            (track.states.len() - 1) * self.tick_ms as usize
        );
        let values = |value: &dyn Fn(&Shape) -> String| {
            let all = Vec::from_iter(track.states.iter().map(|shape| rounded(&value(shape))));
            (all.iter().any(|own| *own != all[0]), all.join(";"))
        };
        for name in ["x", "y", "width", "height", "cx", "cy", "d"] {
            let of = |shape: &Shape| svg::element(shape, None).1.into_iter().find(|(own, _)| *own == name);
            if let (true, values) = values(&|shape| of(shape).map_or("0".into(), |(_, value)| value.into())) {
                write!(self.markup, "<animate attributeName=\"{name}\" {timing} values=\"{values}\"/>")
                    .unwrap();
            }
        }
        let (moves, offsets) = values(&|shape| format!("{:.1} {:.1}", shape.offset.x, shape.offset.y));
        let (turns, angles) = values(&|shape| format!("{:.0}", shape.rotation));
        if moves || turns {
            let tag = format!("<animateTransform attributeName=\"transform\" {timing}");
            write!(self.markup, "{tag} type=\"translate\" values=\"{offsets}\"/>").unwrap();
            if track.states.iter().any(|shape| shape.rotation != 0.0) {
                // Between 179 and -179 degrees, a smooth turn would go the long way round.
                write!(
                    self.markup,
                    "{tag} type=\"rotate\" additive=\"sum\" calcMode=\"discrete\" values=\"{angles}\"/>"
                )
                .unwrap();
            }
        }
    }
}

/// Returns whether a shape is in the same place in two pictures. A timer's bar may have changed its width.
fn stands_still(before: &Shape, after: &Shape) -> bool {
    let place =
        |shape| Vec::from_iter(svg::element(shape, None).1.into_iter().filter(|(name, _)| *name != "width"));
    place(before) == place(after)
}

fn children_of(shape: &Shape) -> &[Shape] {
    if let Form::Group(children) = &shape.form { children } else { &[] }
}

fn is_painted(shape: &Shape) -> bool {
    let has_paint = shape.style.fill.is_some() || shape.style.stroke.is_some();
    shape.style.opacity > 0.0 && (has_paint || children_of(shape).iter().any(is_painted))
}

/// Returns what an animation cannot change in a shape: its element, its paint, its text and the commands of its path.
fn fixed_part(shape: &Shape) -> (&'static str, Vec<svg::Attribute>, String) {
    let (name, mut attributes) = svg::element(shape, None);
    attributes.retain(|(name, _)| !is_geometry(name));
    let content = match &shape.form {
        Form::Text(text) => text.content.clone(),
        Form::Path(data) => data.chars().filter(char::is_ascii_alphabetic).collect(),
        _ => String::new(),
    };
    (name, attributes, content)
}
