//! A cycle of transactions: a box for each, and a numbered arrow for each dependency.
//!
//! An arrow's number also marks the two micro-operations that cause it. Anti-dependencies are dashed, as in Adya's figures.

mod arrangement;
mod card;

use crate::arrows::Arrow;
use crate::geometry::Point;
use crate::path::PathData;
use crate::{Anchor, BoxStyle, Color, Font, Picture, Shape, flow};
use arrangement::Arrangement;
use card::Card;
use playground_transactions::{Cycle, Dependency};

/// The height of an arrow's number.
const BADGE_SIZE: f64 = 20.0;
/// The radius of an arrow's corners.
const CORNER_RADIUS: f64 = 14.0;

/// Draws a cycle into at most `width`: clockwise in two columns if they fit, or else in one.
pub fn draw(cycle: &Cycle, width: f64) -> Picture {
    let cards: Vec<_> = (0..cycle.steps.len()).map(|index| Card::new(cycle, index)).collect();
    let labels: Vec<_> =
        cycle.steps.iter().enumerate().map(|(index, step)| label(index, step.dependency)).collect();
    let arrangement = Arrangement::new(&cards, &labels, width);
    let mut picture = Picture::default();
    for (card, area) in cards.iter().zip(&arrangement.boxes) {
        picture.add(card.draw(area.w, area.h), Point::new(area.x, area.y));
    }
    for (index, (step, label)) in cycle.steps.iter().zip(labels).enumerate() {
        let route = arrangement.route(index, &label);
        picture.height = route.points.iter().map(|point| point.y + 2.0).fold(picture.height, f64::max);
        picture.shapes.push(arrow(&route.points, step.dependency));
        picture.add(label, route.label_corner);
    }
    picture
}

/// Draws the number of the arrow that leaves the transaction at `index`.
pub fn badge(index: usize, dependency: Dependency) -> Picture {
    let number = flow::text(&(index + 1).to_string(), Font::SMALL.bold(), Color::OnTone);
    let ends = (BADGE_SIZE - number.height) / 2.0;
    let style = BoxStyle::filled(Look::of(dependency).color, Color::OnTone);
    number.padded(5.0, ends).centered_in(BADGE_SIZE).boxed(style, BADGE_SIZE)
}

/// Returns the full name of a dependency, which explains its arrow's label.
pub fn term(dependency: Dependency) -> &'static str {
    Look::of(dependency).term
}

/// How a kind of dependency is named and drawn.
struct Look {
    label: &'static str,
    term: &'static str,
    color: Color,
    dashes: &'static [f64],
}

impl Look {
    fn of(dependency: Dependency) -> Self {
        let (label, term, color, dashes): (_, _, _, &[f64]) = match dependency {
            Dependency::WriteWrite => ("ww", "Write dependency (ww)", Color::ToneC, &[]),
            Dependency::WriteRead => ("wr", "Read dependency (wr)", Color::ToneA, &[]),
            Dependency::ReadWrite => ("rw", "Anti-dependency (rw)", Color::ToneB, &[6.0, 5.0]),
            Dependency::Process => ("process", "Process order", Color::ToneE, &[0.5, 4.5]),
            Dependency::RealTime => ("real time", "Real-time order", Color::ToneE, &[0.5, 4.5]),
        };
        Self { label, term, color, dashes }
    }
}

fn label(index: usize, dependency: Dependency) -> Picture {
    let name = flow::text(Look::of(dependency).label, Font::new(13.0).bold(), Color::Ink);
    flow::row([badge(index, dependency), name], 4.0, Anchor::Middle)
}

/// Draws an arrow through at least two points, with round corners.
fn arrow(points: &[Point], dependency: Dependency) -> Shape {
    let last = Arrow::straight(points[points.len() - 2], points[points.len() - 1]);
    let mut shaft = PathData::polyline(&points[..1]);
    for turn in points.windows(3) {
        let near = |end| turn[1].towards(turn[1].angle_to(end), CORNER_RADIUS);
        shaft.push('L', near(turn[0])).push('Q', turn[1]).push(' ', near(turn[2]));
    }
    shaft.push('L', last.to);
    let look = Look::of(dependency);
    let line = |data| Shape::path(data).stroke(look.color, 2.0).round_caps();
    Shape::group([line(shaft.0).dashes(look.dashes), line(last.head(8.0) + "Z").fill(look.color)])
}
