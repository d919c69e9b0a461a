//! Replicated logs in rows, under one ruler of indices.

use super::grid::cell;
use super::{Canvas, LEGEND_GAP, WIDE};
use crate::geometry::{Point, Rect};
use crate::path::PathData;
use crate::{Anchor, BoxStyle, Color, Font, Picture, Shape, flow};
use playground_engine::view::figure::grid::{GridCell, Look};
use playground_engine::view::figure::logs::{LogRow, Logs};
use std::ops::Range;

const RULER_HEIGHT: f64 = 20.0;
/// Minimum height of a row, in pixels: enough for two lines in the smallest font.
const ROW_HEIGHT_MIN: f64 = 30.0;
const ROW_HEIGHT_MAX: f64 = 84.0;
/// Minimum canvas height for the full legend, in pixels. A shorter canvas explains only the commit index and `nextIndex`.
const TALL: f64 = 210.0;
/// Minimum number of log entry columns to reserve, if they fit, so that entries are not resized while a short log grows.
const COLUMNS_MIN: u64 = 5;
/// The horizontal gap on each side of the log entries, in pixels.
const GAP: f64 = 8.0;

pub(super) fn draw(logs: &Logs, canvas: &Canvas<'_>) -> Picture {
    let table = Table::fit(logs, canvas);
    let height = table.y(logs.rows.len());
    let rows = logs.rows.iter().enumerate();
    let mut shapes = vec![table.bands(canvas.width, height), table.ruler()];
    shapes.extend(rows.map(|(place, row)| table.row(table.y(place), row)));
    let legend = legend(logs, canvas).with_height_min(legend_height(canvas) - LEGEND_GAP);
    flow::column([Picture::new(canvas.width, height, shapes), legend], LEGEND_GAP, Anchor::Start)
}

/// The layout of the logs on a canvas. All lengths are in pixels.
struct Table<'a> {
    logs: &'a Logs,
    /// The range of log indices that are visible.
    shown: Range<u64>,
    heading_width: f64,
    column_width: f64,
    fact_width: f64,
    row_height: f64,
    /// The font size of the row headings and of the values to the right of the logs.
    font_size: f64,
    entry_font_size: f64,
}

impl<'a> Table<'a> {
    fn fit(logs: &'a Logs, canvas: &Canvas<'_>) -> Self {
        let for_rows = canvas.height - RULER_HEIGHT - legend_height(canvas);
        let row_height = (for_rows / logs.rows.len() as f64).clamp(ROW_HEIGHT_MIN, ROW_HEIGHT_MAX).floor();
        // The widest texts, in the smallest font.
        let (mut heading, mut entry, mut fact) =
            (58.0_f64, if logs.is_given { 14.0_f64 } else { 36.0 }, 52.0_f64);
        for row in &logs.rows {
            heading = heading.max(text_width(&row.heading.label, &row.heading.note));
            let widen = |width: f64, cell: &GridCell| width.max(text_width(&cell.text, &cell.note));
            entry = row.entries.iter().map(|(_, cell)| cell).fold(entry, widen);
            fact = row.facts.iter().fold(fact, widen);
        }
        let mut indices = logs.indices.clone();
        let wanted = (indices.end - indices.start).max(COLUMNS_MIN);
        let scale_max = (row_height / 38.0).clamp(1.0, 1.7);
        let is_roomy = canvas.width >= WIDE && wanted <= 8;
        let scale = if is_roomy { scale_max.min(1.34) } else { 1.0 };
        let (heading_width, fact_width) =
            (heading * scale + 4.0, (fact * scale + 4.0).min(canvas.width / 4.0));
        let room = canvas.width - heading_width - 2.0 * GAP - fact_width * logs.fact_titles.len() as f64;
        let count = ((room / (entry + 5.0)) as u64).clamp(1, wanted);
        if count < wanted && (count <= COLUMNS_MIN || indices.start == 1) {
            // If columns are scarce, drop the empty last column to show one more entry.
            let used = logs.rows.iter().map(|row| row.last_index).chain(logs.focus).max();
            indices.end = indices.end.min(used.unwrap_or(0) + 1);
        }
        let start = logs.part_of(indices, count).start;
        let column_width = room / count as f64;
        let size = |scale: f64| (Font::SMALL.size * scale).floor();
        Self {
            logs,
            shown: start..start + count,
            heading_width,
            column_width,
            fact_width,
            row_height,
            font_size: size(scale),
            entry_font_size: size(((column_width - 16.0) / entry).clamp(1.0, scale_max)),
        }
    }

    /// Returns the x coordinate of the left edge of the column for log index `index`, which is clamped to the visible range.
    fn x(&self, index: u64) -> f64 {
        let column = index.clamp(self.shown.start, self.shown.end) - self.shown.start;
        self.heading_width + GAP + column as f64 * self.column_width
    }

    /// Returns the x coordinate of the left edge of `column`, one of the columns of per-node values to the right of the logs.
    fn fact_x(&self, column: usize) -> f64 {
        self.x(self.shown.end) + GAP + column as f64 * self.fact_width
    }

    /// Returns the y coordinate of the top edge of `row`.
    fn y(&self, row: usize) -> f64 {
        RULER_HEIGHT + row as f64 * self.row_height
    }

    /// Shades the row that has changed, and the column of the log index in `Logs::focus`.
    fn bands(&self, width: f64, height: f64) -> Shape {
        let changed = self.logs.rows.iter().position(|row| row.is_changed);
        let row = changed.map(|row| Rect { x: 0.0, y: self.y(row), w: width, h: self.row_height });
        let focus = self.logs.focus.filter(|focus| self.shown.contains(focus));
        let column = focus.map(|focus| Rect { x: self.x(focus), y: 0.0, w: self.column_width, h: height });
        let bands = [(row, Color::Changed), (column, Color::AccentSoft)];
        Shape::group(bands.map(|(area, color)| Shape::rect(area.unwrap_or_default(), 6.0).fill(color)))
    }

    fn ruler(&self) -> Shape {
        let label = |left: f64, width: f64, text: &str, is_focus: bool| {
            let at = Point::new(left + width / 2.0, RULER_HEIGHT / 2.0);
            Shape::label(at, Anchor::Middle, Font::new(self.font_size).bold_if(is_focus), text)
                .fill(if is_focus { Color::Accent } else { Color::Ink2 })
        };
        let mut shapes = vec![label(GAP, self.heading_width, "index", false)];
        for index in self.shown.clone() {
            let is_focus = self.logs.focus == Some(index);
            shapes.push(label(self.x(index), self.column_width, &index.to_string(), is_focus));
        }
        for (column, title) in self.logs.fact_titles.iter().enumerate() {
            shapes.push(label(self.fact_x(column), self.fact_width, title, false));
        }
        Shape::group(shapes)
    }

    fn row(&self, y: f64, row: &LogRow) -> Shape {
        let margin = 1.0 + (self.row_height - ROW_HEIGHT_MIN) * 0.2;
        let area = |x: f64, w: f64| Rect { x, y: y + margin, w, h: self.row_height - 2.0 * margin };
        let between = |first: u64, end: u64| area(self.x(first), self.x(end) - self.x(first));
        let track = between(self.shown.start, self.shown.end);

        let name = GridCell::new(Look::Text, &row.heading.label).noting(&row.heading.note);
        let dark = row.leads.then_some(BoxStyle::filled(Color::Ink, Color::Page));
        let mut shapes = vec![
            Shape::rect(track, 4.0).stroke(Color::Hairline, 1.0),
            tile(&name, dark, area(0.0, self.heading_width), self.font_size).stands_for(&row.heading.label),
        ];
        for (column, fact) in row.facts.iter().enumerate() {
            let (mut fact, font) = (fact.clone(), Font::new(self.font_size));
            fact.text = font.bold().shorten(&fact.text, self.fact_width);
            fact.note = font.shorten(&fact.note, self.fact_width);
            let area = area(self.fact_x(column), self.fact_width).inset(1.0, 0.0);
            shapes.push(tile(&fact, style(&fact), area, self.font_size));
        }
        shapes.push(Shape::group(row.entries.iter().filter_map(|(index, entry)| {
            let area = between(*index, index + entry.span as u64).inset(self.column_width * 0.03, 0.0);
            (area.w > 0.0).then(|| tile(entry, style(entry), area, self.entry_font_size))
        })));

        let note = |x: f64, text: &str| {
            Shape::label(Point::new(x, track.center().y), Anchor::Start, Font::SMALL, text)
        };
        if (1..self.shown.start).contains(&row.last_index) {
            shapes.push(note(track.x + GAP, &format!("‹ ends at index {}", row.last_index)));
        } else if row.last_index >= self.shown.end {
            shapes.push(note(track.right() + 2.0, "›"));
        }
        if self.logs.hides_marks {
            return Shape::group(shapes);
        }
        // A leader shows its commit index even if that is 0, as after a restart.
        let commit_min = u64::from(!row.leads);
        if ((self.shown.start - 1).max(commit_min)..self.shown.end).contains(&row.commit_index) {
            shapes.push(commit_mark(
                self.x(row.commit_index + 1),
                y + margin / 2.0,
                self.row_height - margin,
            ));
        }
        if let Some(next) = row.next_index.filter(|next| self.shown.contains(next)) {
            let tip = Point::new(self.x(next) + self.column_width / 2.0, track.y + track.h - 3.0);
            shapes.push(next_mark(tip, (margin + 4.0).min(12.0)));
        }
        Shape::group(shapes)
    }
}

/// Returns the width of the wider of `text` and `note` in the smallest font, in pixels.
fn text_width(text: &str, note: &str) -> f64 {
    Font::SMALL.bold().width(text).max(Font::SMALL.width(note))
}

/// Returns the box style for `cell`, or `None` if it is plain text. Uncommitted log entries are dashed, and tinted in their term's colour.
fn style(cell: &GridCell) -> Option<BoxStyle> {
    match cell.look {
        Look::Text => None,
        Look::Pending => Some(BoxStyle::tinted(cell::color(cell), 2.0).dashed()),
        Look::Struck => Some(BoxStyle::outlined(cell::color(cell), 1.0).dashed()),
        _ => Some(cell::style(cell)),
    }
}

/// Draws `cell` in `area`: an optional box, the main text at font size `size`, and the note below it.
fn tile(cell: &GridCell, style: Option<BoxStyle>, area: Rect, size: f64) -> Shape {
    let (center, color) = (area.center(), style.map_or(Color::Ink, |style| style.text));
    let shift = if cell.note.is_empty() { 0.0 } else { (area.h * 0.22).min(size * 0.62) };
    let line = |shift: f64, font: Font, text: &str| {
        Shape::label(Point::new(center.x, center.y + shift), Anchor::Middle, font, text).fill(color)
    };
    let font = Font::new(size).bold();
    let text = line(-shift, font, &tightened(&cell.text, font, area.w));
    let text = if cell.look == Look::Struck { text.struck() } else { text };
    let font = Font::new((size - 2.0).max(Font::SMALL.size));
    let note = line(shift, font, &tightened(&cell.note, font, area.w));
    Shape::group(style.map(|style| style.paint(Shape::rect(area, 4.0))).into_iter().chain([text, note]))
}

/// Returns the height reserved for the legend, in pixels. It depends only on the canvas, so rows stay still as the legend grows.
fn legend_height(canvas: &Canvas<'_>) -> f64 {
    match () {
        () if canvas.height < TALL => 24.0,
        () if canvas.width < 400.0 => 64.0,
        () => 44.0,
    }
}

fn commit_mark(x: f64, y: f64, height: f64) -> Shape {
    Shape::rect(Rect { x: x - 2.0, y, w: 4.0, h: height }, 2.0).fill(Color::Ink)
}

fn next_mark(tip: Point, height: f64) -> Shape {
    let [left, right] = [-0.7, 0.7].map(|side| Point::new(tip.x + side * height, tip.y + height));
    Shape::path(PathData::polyline(&[left, tip, right]).0).fill(Color::Ink2)
}

/// Draws the legend, or nothing if all logs are empty. Styles other than committed and uncommitted are listed only while in use.
fn legend(logs: &Logs, canvas: &Canvas<'_>) -> Picture {
    let entries = || logs.rows.iter().flat_map(|row| &row.entries);
    if logs.hides_marks || entries().next().is_none() {
        return Picture::default();
    }
    let mut keys = vec![
        (Picture::new(6.0, 14.0, [commit_mark(3.0, 0.0, 14.0)]), "commit index"),
        (Picture::new(14.0, 14.0, [next_mark(Point::new(7.0, 2.0), 10.0)]), "leader’s nextIndex"),
    ];
    for (look, meaning) in logs.looks().into_iter().filter(|_| canvas.height >= TALL) {
        if matches!(look, Look::Solid | Look::Pending) || entries().any(|(_, entry)| entry.look == look) {
            let sample = GridCell::new(look, if look == Look::Struck { "ab" } else { "" });
            let area = Rect { x: 1.0, y: 1.0, w: 20.0, h: 14.0 };
            keys.push((
                Picture::new(22.0, 16.0, [tile(&sample, style(&sample), area, Font::SMALL.size)]),
                meaning,
            ));
        }
    }
    flow::legend(keys, canvas.width)
}

/// Drops the spaces around operators if the text would touch the edges of its box. Wider boxes would hide entries.
fn tightened(text: &str, font: Font, width: f64) -> String {
    let is_tight = font.width(text) + 8.0 > width;
    let operators = text.split(' ').filter(|word| is_tight && !word.contains(char::is_alphanumeric));
    operators.fold(text.to_owned(), |text, operator| text.replace(&format!(" {operator} "), operator))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_tight_command_loses_its_spaces() {
        assert_eq!([36.0, 80.0].map(|width| tightened("x ← 10", Font::SMALL, width)), ["x←10", "x ← 10"]);
    }
}
