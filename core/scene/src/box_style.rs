//! The look of a box that holds text: a cell, a bar or a card.

use crate::{Color, Picture, Shape};

/// The fill, outline and text colour of a box.
#[derive(Debug, Clone, Copy, PartialEq)]
#[must_use]
pub struct BoxStyle {
    fill: (Color, f64),
    edge: Option<(Color, f64)>,
    dashes: &'static [f64],
    /// The colour of text in the box.
    pub text: Color,
}

impl BoxStyle {
    /// A box of something broken or lost.
    pub const HARM: Self = Self::filled(Color::DangerSoft, Color::Danger).edge(Color::Danger, 3.0);

    /// Creates a filled box without an outline.
    pub const fn filled(fill: Color, text: Color) -> Self {
        Self { fill: (fill, 1.0), edge: None, dashes: &[], text }
    }

    /// Creates a plain box with an outline.
    pub const fn outlined(edge: Color, width: f64) -> Self {
        Self::filled(Color::Surface, Color::Ink).edge(edge, width)
    }

    /// Creates a box that is filled with a pale shade of its outline's colour.
    pub const fn tinted(color: Color, width: f64) -> Self {
        Self { fill: (color, 0.18), ..Self::outlined(color, width) }
    }

    /// Sets the outline.
    pub const fn edge(self, color: Color, width: f64) -> Self {
        Self { edge: Some((color, width)), ..self }
    }

    /// Dashes the outline.
    pub const fn dashed(self) -> Self {
        Self { dashes: &[4.0, 3.0], ..self }
    }

    /// Returns the colour of less important text in the box.
    pub fn secondary_text(self) -> Color {
        if self.text == Color::Ink { Color::Ink2 } else { self.text }
    }

    /// Paints a shape. Nothing shows through it.
    pub fn paint(self, mut shape: Shape) -> Shape {
        let backing = (self.fill.1 < 1.0).then(|| shape.clone().fill(Color::Surface));
        (shape.style.fill, shape.style.stroke, shape.style.dashes) =
            (Some(self.fill), self.edge, self.dashes);
        match backing {
            Some(backing) => Shape::group([backing, shape]),
            None => shape,
        }
    }

    /// Returns a sample for a legend.
    pub fn swatch(self) -> Picture {
        Picture::new(20.0, 14.0, []).boxed(self, 2.0)
    }
}
