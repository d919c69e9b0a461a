//! Cells in labelled rows and columns.

pub(super) mod cell;
mod layout;

use super::{Canvas, LEGEND_GAP};
use crate::geometry::{Point, Rect, clamp_or_low};
use crate::path::PathData;
use crate::{Anchor, Color, Font, Picture, Shape, flow};
use cell::lines;
use layout::{LINE_HEIGHT, Sizes};
use playground_engine::view::figure::grid::{Grid, GridCell, Layout, Look, Marker, Row};
use std::ops::Range;

pub(super) fn draw(grid: &Grid, canvas: &Canvas<'_>) -> Picture {
    let legend = legend(&grid.legend, canvas.width);
    let sizes = Sizes::fit(grid, canvas.width, canvas.height, legend.height + LEGEND_GAP);
    let blocks = sizes.blocks.iter().map(|columns| Block { grid, sizes: &sizes, columns: columns.clone() });
    let first = sizes.blocks.first().map_or(0, |columns| columns.start);
    let omitted = match grid.columns.get(first).filter(|_| first > 0) {
        Some(column) => format!("Shown from {} {} on.", grid.column_title, column.label),
        None => grid.omitted.clone(),
    };
    let omitted = flow::paragraph(&omitted, Font::new(13.0), Color::Ink3, canvas.width, Anchor::Start);
    let parts = blocks.map(|block| block.draw(canvas.width)).chain(sizes.has_legend.then_some(legend));
    flow::column(parts.chain([omitted]), LEGEND_GAP, Anchor::Start)
}

/// Draws a sample of each cell's look beside its text.
pub(super) fn legend(keys: &[GridCell], width: f64) -> Picture {
    flow::legend(keys.iter().map(|key| (cell::swatch(key), &key.text)), width)
}

/// All rows of a grid, with as many of its columns as fit side by side.
struct Block<'a> {
    grid: &'a Grid,
    sizes: &'a Sizes,
    columns: Range<usize>,
}

impl Block<'_> {
    fn draw(&self, width: f64) -> Picture {
        let marker = self.grid.marker.as_ref();
        let height = self.bottom() + 4.0 + marker.map_or(0.0, |_| LINE_HEIGHT);
        let rows = || self.grid.rows.iter().enumerate();
        let mut shapes: Vec<_> = rows().map(|(index, row)| self.row_background(index, row)).collect();
        shapes.extend(self.columns.clone().map(|index| self.column(index)));
        let title_at = self.headings(6.0, 0.0).center();
        shapes.push(
            Shape::label(title_at, Anchor::Start, Font::new(13.0), &self.grid.column_title).fill(Color::Ink3),
        );
        shapes.extend(rows().map(|(index, row)| self.row(index, row)));
        shapes.extend(
            marker.filter(|marker| !marker.label.is_empty()).map(|marker| self.marker(marker, width)),
        );
        Picture::new(width, height, shapes)
    }

    /// Returns how many rows are above the column headings.
    fn rows_above(&self) -> usize {
        if let Layout::Cards { rows_above } = self.grid.layout { rows_above } else { 0 }
    }

    /// Returns the left edge of a column.
    fn x(&self, column: usize) -> f64 {
        let shown = column.clamp(self.columns.start, self.columns.end) - self.columns.start;
        self.sizes.heading_width + shown as f64 * self.sizes.column_width
    }

    /// Returns the top of a row.
    fn y(&self, row: usize) -> f64 {
        let headings = if row >= self.rows_above() { self.sizes.heading_height } else { 0.0 };
        row as f64 * self.sizes.row_height + headings
    }

    fn bottom(&self) -> f64 {
        self.y(self.grid.rows.len())
    }

    /// Returns the area of the column headings between two edges.
    fn headings(&self, x: f64, width: f64) -> Rect {
        let height = self.sizes.heading_height;
        Rect { x, y: self.y(self.rows_above()) - height, w: width, h: height }
    }

    /// Draws a column's heading, and its line or card.
    fn column(&self, index: usize) -> Shape {
        let (heading, area) =
            (&self.grid.columns[index], self.headings(self.x(index), self.sizes.column_width));
        let has_plain_text = |row: &Row| row.cells.iter().any(|(_, cell)| cell.look == Look::Text);
        let background = match self.grid.layout {
            // A line would strike through a table of plain text.
            Layout::Board if self.grid.rows.iter().all(has_plain_text) => None,
            Layout::Board => {
                // The line ends above a last row of plain text, which it would strike through.
                let has_captions = self.grid.rows.last().is_some_and(|row| {
                    !row.cells.is_empty() && row.cells.iter().all(|(_, cell)| cell.look == Look::Text)
                });
                let end = self.y(self.grid.rows.len() - usize::from(has_captions));
                let [top, bottom] = [self.y(0), end].map(|y| Point::new(area.center().x, y));
                Some(Shape::line(top, bottom).stroke(Color::Hairline, 2.0))
            }
            Layout::Cards { .. } => {
                let card = Rect { y: area.y + 2.0, h: self.bottom() - area.y, ..area };
                Some(Shape::rect(card.inset(2.0, 0.0), 8.0).fill(Color::Surface).stroke(Color::Edge, 1.0))
            }
            _ => heading
                .is_subject
                .then(|| Shape::rect(Rect { h: self.bottom(), ..area }, 6.0).tint(Color::Accent, 0.12)),
        };
        let area = Rect { y: area.y + if self.rows_above() > 0 { 3.0 } else { 0.0 }, ..area };
        let name = lines(area.inset(2.0, 0.0), &heading.label, &[&heading.note], Anchor::Middle);
        Shape::group(background.into_iter().chain(super::standing_for(name, &heading.label)))
    }

    fn row_background(&self, index: usize, row: &Row) -> Shape {
        let (y, right) = (self.y(index), self.x(self.columns.end) + self.sizes.result_width);
        let area = Rect { x: 1.0, y, w: right, h: self.sizes.row_height }.inset(0.0, 1.0);
        let rule = row
            .starts_group
            .then(|| Shape::line(Point::new(0.0, y), Point::new(right, y)).stroke(Color::Hairline, 1.0));
        // A grey band would look like a disabled cell.
        let band = Shape::rect(area, 6.0);
        let band = if row.heading.is_subject { band.fill(Color::AccentSoft) } else { band };
        let band = match row.is_highlighted {
            true => Some(band.stroke(Color::Ink, 1.5)),
            false => row.heading.is_subject.then_some(band),
        };
        Shape::group(rule.into_iter().chain(band))
    }

    /// Returns where a cell is drawn between two edges of a row, and the radius of its corners.
    fn shape(&self, row: usize, left: f64, right: f64) -> (Rect, f64) {
        let height = self.sizes.row_height;
        let whole = Rect { x: left, y: self.y(row), w: right - left, h: height };
        let ends = ((height - 30.0) * 0.2).max(1.5);
        let sides = ((self.sizes.column_width - 70.0) * 0.12).clamp(2.0, 12.0);
        match self.grid.layout {
            Layout::Board => (whole.inset(sides, ends), 10.0),
            Layout::Strips => (whole.inset(0.0, ends * 1.5), 0.0),
            Layout::Cards { .. } => (whole.inset(sides + 2.0, ends * 0.7), 4.0),
            _ => (whole.inset(sides.min(4.0), ends * 0.6), 6.0),
        }
    }

    fn row(&self, index: usize, row: &Row) -> Shape {
        let Sizes { heading_width, row_height, result_width, .. } = *self.sizes;
        let heading = Rect { x: 6.0, y: self.y(index), w: heading_width - 4.0, h: row_height };
        let notes = cell::parts(&row.heading.note);
        let name = lines(heading.inset(0.0, 3.0), &row.heading.label, &notes, Anchor::Start);
        let mut shapes = super::standing_for(name, &row.heading.label);
        if matches!(self.grid.layout, Layout::Tiles | Layout::Strips) {
            let place = |column: usize| {
                let (area, radius) = self.shape(index, self.x(column), self.x(column + 1));
                Shape::rect(area, radius).stroke(Color::Hairline, 1.0)
            };
            let is_covered = |column: &usize| {
                row.cells.iter().any(|(first, cell)| (*first..first + cell.span).contains(column))
            };
            shapes.extend(self.columns.clone().filter(|column| !is_covered(column)).map(place));
        }
        let cells = row.cells.iter().filter_map(|(first, content)| {
            let (left, right) = (self.x(*first), self.x(first + content.span));
            let (area, radius) = self.shape(index, left, right);
            (right > left).then(|| cell::draw(content, area, radius))
        });
        let result = row.result.as_ref().filter(|_| result_width > 0.0).map(|content| {
            let left = self.x(self.columns.end);
            cell::draw(content, self.shape(index, left, left + result_width).0, 4.0)
        });
        Shape::group(shapes.into_iter().chain(cells).chain(result))
    }

    /// Draws the marker, with its label under the rows. The line skips cells that it would cross.
    fn marker(&self, marker: &Marker, width: f64) -> Shape {
        let (x, bottom) = (self.x(marker.after), self.bottom());
        let is_shown = marker.after >= self.columns.start;
        let is_crossed = |row: &Row| {
            row.cells.iter().any(|(first, cell)| *first < marker.after && marker.after < first + cell.span)
        };
        let mut line = PathData::default();
        for (index, row) in self.grid.rows.iter().enumerate() {
            let (top, height) = (self.y(index), self.sizes.row_height);
            let skipped = if is_crossed(row) { height * 0.5 + 6.0 } else { 0.0 };
            line.push('M', Point::new(x, top + skipped)).push('L', Point::new(x, top + height));
        }
        line.push('M', Point::new(x, bottom)).push_str("l3 6h-6z");
        let font = Font::new(13.0).bold();
        let half = font.width(&marker.label) / 2.0;
        let at = Point::new(clamp_or_low(x, half, width - half), bottom + 17.0);
        let line = is_shown.then(|| Shape::path(line.0).fill(Color::Ink).stroke(Color::Ink, 3.0));
        Shape::group(line.into_iter().chain([Shape::label(at, Anchor::Middle, font, &marker.label)]))
    }
}
