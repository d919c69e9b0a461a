//! Sets a formula with its fractions, roots and scripts. The axis of each picture, where a fraction has its bar, is at half its height.

use playground_course::lesson::{Prose, Tag, text_runs};
use playground_scene::geometry::Point;
use playground_scene::{Anchor, Color, Font, Picture, Shape, flow};

/// The size of a script, as a share of its base's size.
const SCRIPT_SCALE: f64 = 0.72;
/// The size of a numerator or a denominator, likewise.
const FRACTION_SCALE: f64 = 0.85;
const BRACKETS: &str = "()[]{}⌊⌋⌈⌉⟨⟩|";
/// The operators that have no space around them, besides brackets.
const TIGHT_OPERATORS: &str = "/!.′…";

/// Returns whether some prose has a formula that one line of text cannot show as the screen does.
pub(super) fn has_levels(part: &Prose) -> bool {
    let Prose::Element(tag, parts) = part else { return false };
    let is_flat = |name: &str| ["math", "mrow", "mi", "mn", "mo", "mtext", "mspace"].contains(&name);
    matches!(tag, Tag::Math(name, _) if !is_flat(name)) || parts.iter().any(has_levels)
}

/// Draws a part of a formula; `None` if it has an element that is not supported, such as a matrix.
pub(super) fn draw(part: &Prose, font: Font) -> Option<Picture> {
    let Prose::Element(Tag::Math(name, attributes), parts) = part else { return None };
    let scaled = |part: &Prose, scale: f64| draw(part, Font { size: font.size * scale, ..font });
    let with_scripts = |base: &Prose, above: Option<&Prose>, below: Option<&Prose>| {
        let script =
            |part: Option<&Prose>| part.map_or(Some(Picture::default()), |part| scaled(part, SCRIPT_SCALE));
        let scripts = stack(script(above)?, script(below)?, -font.size * 0.12, Anchor::Start);
        Some(flow::row([draw(base, font)?, scripts], font.size * 0.05, Anchor::Middle))
    };
    match (name.as_str(), &parts[..]) {
        ("math" | "mrow", _) => row(parts, font),
        ("mi" | "mn" | "mtext", _) => Some(flow::text(&part.plain_text(), font, Color::Ink)),
        ("mo", _) => Some(operator(part, font)),
        ("mspace", _) => Some(Picture::new(font.size * 0.25, 0.0, [])),
        ("msup", [base, above]) => with_scripts(base, Some(above), None),
        ("msub" | "munder", [base, below]) => with_scripts(base, None, Some(below)),
        ("msubsup" | "munderover", [base, below, above]) => with_scripts(base, Some(above), Some(below)),
        ("msqrt", _) => Some(root(row(parts, font)?, font)),
        ("mfrac", [above, below]) => {
            let mut fraction =
                stack(scaled(above, FRACTION_SCALE)?, scaled(below, FRACTION_SCALE)?, 1.0, Anchor::Middle)
                    .padded(2.0, 0.0);
            let [start, end] = [1.0, fraction.width - 1.0].map(|x| Point::new(x, fraction.height / 2.0));
            // A binomial coefficient is a fraction without a bar.
            if !attributes.iter().any(|(key, value)| key == "linethickness" && value == "0") {
                fraction.shapes.push(Shape::line(start, end).stroke(Color::Ink, font.size / 16.0));
            }
            Some(fraction)
        }
        _ => None,
    }
}

/// Puts parts side by side. A bracket grows with the highest fraction.
fn row(parts: &[Prose], font: Font) -> Option<Picture> {
    let pictures = parts.iter().map(|part| draw(part, font)).collect::<Option<Vec<_>>>()?;
    let height = pictures.iter().map(|own| own.height).fold(0.0, f64::max);
    let bracket_font = Font::new((height * 0.75).max(font.size));
    let sized = parts.iter().zip(pictures).map(|(part, picture)| match part {
        Prose::Element(Tag::Math(..), content) if matches!(&content[..], [Prose::Text(sign)] if BRACKETS.contains(sign)) => {
            flow::text(&part.plain_text(), bracket_font, Color::Ink)
        }
        _ => picture,
    });
    Some(flow::row(sized, 0.0, Anchor::Middle))
}

fn operator(part: &Prose, font: Font) -> Picture {
    // Invisible operators become a space or nothing.
    let line = Prose::Element(Tag::Math("math".into(), vec![]), vec![part.clone()]);
    let sign = String::from_iter(text_runs(&[line]).into_iter().map(|run| run.text));
    let is_tight = !sign.is_empty() && (BRACKETS.contains(&sign) || TIGHT_OPERATORS.contains(&sign));
    flow::text(&sign, font, Color::Ink).padded(if is_tight { 0.0 } else { font.size * 0.15 }, 0.0)
}

/// Puts one picture above the axis and one below it, each at the distance `gap`.
fn stack(above: Picture, below: Picture, gap: f64, align: Anchor) -> Picture {
    let (width, half) = (above.width.max(below.width), above.height.max(below.height) + gap);
    let mut whole = Picture::new(width, 2.0 * half, []);
    for (y, part) in [(half - gap - above.height, above), (half + gap, below)] {
        let x = (width - part.width) * align.share();
        whole.add(part, Point::new(x, y));
    }
    whole
}

fn root(content: Picture, font: Font) -> Picture {
    let (indent, height) = (font.size * 0.6, content.height);
    let path = format!("M0 {}l{} {}L{indent} 1h{}", height * 0.6, indent * 0.4, height * 0.3, content.width);
    let mut whole = Picture::new(0.0, height, [Shape::path(path).stroke(Color::Ink, font.size / 16.0)]);
    whole.add(content, Point::new(indent + 1.0, 0.0));
    whole
}
