//! The part of an excerpt that fits the diagram, and its coordinates.

use super::order::{Event, Ordered};
use playground_scene::geometry::{Point, Rect};

/// The width of the column of node names, and the margins left and right of the events, in pixels.
pub(super) const GUTTER: f64 = 36.0;
const MARGIN: f64 = 14.0;
/// The least distance between columns, in pixels.
const PITCH_MIN: f64 = 13.0;
/// The width is divided for at least this many columns.
const COLUMNS_MIN: usize = 8;
/// The least height of a row without and with stamps, and the greatest, in pixels.
const ROW_HEIGHT_MIN: f64 = 18.0;
const STAMPED_ROW_HEIGHT_MIN: f64 = 44.0;
const ROW_HEIGHT_MAX: f64 = 120.0;

/// A range of columns.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Columns {
    /// The first.
    pub first: usize,
    /// How many.
    pub count: usize,
}

impl Columns {
    /// Returns all columns if they fit `width`, and else a page of them that contains `step`. Pages overlap by half.
    pub(super) fn around(ordered: &Ordered, step: u64, width: f64) -> Self {
        let stamp = stamp_width(ordered);
        let fitting =
            (((width - GUTTER - 2.0 * margin(stamp)) / PITCH_MIN.max(stamp + 4.0)) as usize + 1).max(2);
        let all = ordered.column_count();
        let turn = fitting / 2;
        let first = ordered.column(step).saturating_sub(fitting / 4) / turn * turn;
        Self { first: first.min(all.saturating_sub(fitting)), count: all.max(COLUMNS_MIN).min(fitting) }
    }
}

/// Maps steps and nodes to positions.
#[derive(Debug)]
pub(super) struct Page<'a> {
    /// The events.
    pub ordered: &'a Ordered,
    /// The columns that are shown.
    pub columns: Columns,
    /// Their first and last step.
    pub steps: (u64, u64),
    /// Whether distances are proportional to time. Otherwise columns are evenly spaced.
    pub is_to_scale: bool,
    /// The area of the rows, right of their names.
    pub area: Rect,
    /// The height of a row, in pixels.
    pub row_height: f64,
    /// The x coordinates of the first and the last column.
    pub ends: (f64, f64),
}

impl<'a> Page<'a> {
    /// Lays out `rows` rows in `room`, which they exceed downwards if they would be too thin.
    pub(super) fn new(
        ordered: &'a Ordered,
        columns: Columns,
        is_to_scale: bool,
        rows: usize,
        room: Rect,
    ) -> Self {
        let stamp = stamp_width(ordered);
        let least = if stamp > 0.0 { STAMPED_ROW_HEIGHT_MIN } else { ROW_HEIGHT_MIN };
        let row_height = (room.h / rows.max(1) as f64).clamp(least, ROW_HEIGHT_MAX);
        Self {
            ordered,
            columns,
            steps: ordered.steps_in(columns.first, columns.count),
            is_to_scale,
            area: Rect { x: GUTTER, y: room.y, w: room.w - GUTTER, h: row_height * rows as f64 },
            row_height,
            ends: (GUTTER + margin(stamp), room.w - margin(stamp)),
        }
    }

    /// Returns the x coordinate of a column, if columns are evenly spaced.
    pub(super) fn column_x(&self, column: usize) -> f64 {
        self.along((column as f64 - self.columns.first as f64) / (self.columns.count - 1) as f64)
    }

    /// Returns the x coordinate of a step.
    pub(super) fn x(&self, step: u64) -> f64 {
        if !self.is_to_scale {
            return self.column_x(self.ordered.column(step));
        }
        let [first, last, at] =
            [self.steps.0, self.steps.1, step].map(|step| self.ordered.time(step).us() as f64);
        self.along((at - first) / (last - first).max(1.0))
    }

    /// Returns the x coordinate at which everything ends that outlasts the excerpt.
    pub(super) fn end_x(&self) -> f64 {
        let column = self.ordered.column_times.len();
        if self.is_to_scale { self.area.x + self.area.w } else { self.column_x(column) }
    }

    /// Returns the y coordinate of a row's line.
    pub(super) fn y(&self, row: usize) -> f64 {
        self.area.y + self.row_height * (row as f64 + 0.5)
    }

    /// Returns the position of a step in a row.
    pub(super) fn position(&self, step: u64, row: usize) -> Point {
        Point::new(self.x(step), self.y(row))
    }

    /// Returns whether any step from `from` to `until` is shown. `None` is beyond the excerpt.
    pub(super) fn shows(&self, from: u64, until: Option<u64>) -> bool {
        from <= self.steps.1 && until.is_none_or(|until| until >= self.steps.0)
    }

    /// Returns the visible part of an interval of steps, as its left and right edge.
    pub(super) fn span(&self, from: u64, until: Option<u64>) -> (f64, f64) {
        let (left, right) = (self.area.x, self.area.x + self.area.w);
        (
            self.x(from).clamp(left, right),
            until.map_or(self.end_x(), |until| self.x(until)).clamp(left, right),
        )
    }

    fn along(&self, fraction: f64) -> f64 {
        self.ends.0 + (self.ends.1 - self.ends.0) * fraction.clamp(-20.0, 21.0)
    }
}

/// Returns the width of the widest stamp, in pixels.
fn stamp_width(ordered: &Ordered) -> f64 {
    ordered.events.iter().map(Event::stamp_width).fold(0.0, f64::max)
}

fn margin(stamp_width: f64) -> f64 {
    MARGIN.max(stamp_width / 2.0 + 2.0)
}
