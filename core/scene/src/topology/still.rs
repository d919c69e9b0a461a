//! The topology as one picture, with its legend.

use super::large_cluster::{self, Cluster, Positions};
use super::{Drawing, Fences, Geometry, Interaction, Placement, View, legend, unfolded};
use crate::geometry::Point;
use crate::{Form, Picture, Shape};
use playground_engine::id::NodeId;
use playground_engine::protocol::Meta;
use playground_engine::view::Frame;
use std::rc::Rc;

/// The options of [`still`].
#[derive(Debug, Clone, Copy)]
pub struct Still<'a> {
    /// The width.
    pub width: f64,
    /// The height without the legend, which is added below.
    pub height: f64,
    /// How the nodes are placed. A large cluster has only one placement.
    pub placement: Placement,
    /// The simulated time in microseconds, from the frame's time to that of the next step.
    pub now_us: f64,
    /// The nodes that a finding concerns.
    pub marked: &'a [NodeId],
}

/// Draws an annotated frame as the paused page shows it.
pub fn still(meta: &Meta, frame: &Frame, options: &Still<'_>) -> Picture {
    let (Picture { width, height, mut shapes }, entries) = without_legend(meta, frame, options);
    let legend = legend::draw(entries, width);
    let total = height + legend.height;
    shapes.push(legend.at(Point::new(0.0, height)));
    Picture::new(width, total, shapes)
}

/// Like [`still`], but returns the legend's entries instead of drawing the legend.
pub fn without_legend(meta: &Meta, frame: &Frame, options: &Still<'_>) -> (Picture, Vec<legend::Entry>) {
    let Still { width, height, placement, now_us, marked } = *options;
    let (mut shapes, entries) = if large_cluster::is_needed(frame) {
        let cluster = Cluster { meta, frame, positions: &Positions::of(frame, width, height), marked };
        let mut shapes = cluster.layers(None, Some(now_us));
        shapes.extend(cluster.actor(true, width));
        (shapes, cluster.legend())
    } else {
        let geometry =
            Rc::new(Geometry::of(frame, frame.annotations.topology_place, placement, width, height));
        let fences = Rc::new(Fences::of(frame, &geometry));
        let drawing = &Drawing::new(meta, frame, true, geometry, fences, &unfolded(frame, false, &[]));
        let view =
            View { meta, frame, drawing, marked, now_us: Some(now_us), interaction: Interaction::default() };
        (view.layers(), legend::entries(&view))
    };
    // The keys tell the layers apart once the empty layers are gone.
    shapes.iter_mut().zip(0..).for_each(|(layer, key)| layer.key = Some(key));
    retain_visible(&mut shapes);
    (Picture::new(width, height, shapes), entries)
}

/// Removes the shapes that only the page's pointer, focus and transitions use.
fn retain_visible(shapes: &mut Vec<Shape>) {
    shapes.retain_mut(|Shape { form, style, .. }| match form {
        _ if style.opacity == 0.0 => false,
        Form::Group(children) => {
            retain_visible(children);
            !children.is_empty()
        }
        Form::Path(data) if data.is_empty() => false,
        _ => style.fill.is_some() || style.stroke.is_some(),
    });
}
