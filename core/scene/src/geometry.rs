//! Points and rectangles, in pixels.

/// A position, measured from the top left corner of a drawing.
#[derive(Debug, Clone, Copy, PartialEq, Default)]
pub struct Point {
    /// Pixels to the right.
    pub x: f64,
    /// Pixels down.
    pub y: f64,
}

impl Point {
    /// Creates a point.
    pub const fn new(x: f64, y: f64) -> Self {
        Self { x, y }
    }

    /// Returns the point at a distance in a direction. The angle is in radians: 0 is right, π/2 is down.
    pub fn towards(self, angle: f64, distance: f64) -> Self {
        Self::new(self.x + angle.cos() * distance, self.y + angle.sin() * distance)
    }

    /// Interpolates linearly: `fraction` 0 gives this point and 1 gives `other`.
    pub fn lerp(self, other: Self, fraction: f64) -> Self {
        Self::new(self.x + (other.x - self.x) * fraction, self.y + (other.y - self.y) * fraction)
    }

    /// Returns the distance to another point.
    pub fn distance(self, other: Self) -> f64 {
        let (dx, dy) = (other.x - self.x, other.y - self.y);
        (dx * dx + dy * dy).sqrt()
    }

    /// Returns the distance to the nearest point of a polyline.
    pub fn distance_to_polyline(self, line: &[Self]) -> f64 {
        let to_segment = |ends: &[Self]| {
            let (dx, dy) = (ends[1].x - ends[0].x, ends[1].y - ends[0].y);
            let along =
                ((self.x - ends[0].x) * dx + (self.y - ends[0].y) * dy) / (dx * dx + dy * dy).max(1e-9);
            self.distance(ends[0].lerp(ends[1], along.clamp(0.0, 1.0)))
        };
        line.windows(2).map(to_segment).fold(f64::INFINITY, f64::min)
    }

    /// Returns the direction to another point, in radians.
    pub fn angle_to(self, other: Self) -> f64 {
        (other.y - self.y).atan2(other.x - self.x)
    }
}

/// An axis-aligned rectangle.
#[derive(Debug, Clone, Copy, PartialEq, Default)]
pub struct Rect {
    /// The left edge.
    pub x: f64,
    /// The top edge.
    pub y: f64,
    /// The width.
    pub w: f64,
    /// The height.
    pub h: f64,
}

impl Rect {
    /// Creates a rectangle from its centre and size.
    pub const fn around(center: Point, w: f64, h: f64) -> Self {
        Self { x: center.x - w / 2.0, y: center.y - h / 2.0, w, h }
    }

    /// Returns the centre.
    pub fn center(&self) -> Point {
        Point::new(self.x + self.w / 2.0, self.y + self.h / 2.0)
    }

    /// Returns the rectangle without a margin left and right, and one above and below.
    #[must_use]
    pub fn inset(&self, sides: f64, ends: f64) -> Self {
        Self::around(self.center(), (self.w - 2.0 * sides).max(0.0), (self.h - 2.0 * ends).max(0.0))
    }

    /// Returns the x of the right edge.
    pub fn right(&self) -> f64 {
        self.x + self.w
    }

    /// Returns whether two rectangles share more than an edge.
    pub fn overlaps(&self, other: &Self) -> bool {
        self.x < other.x + other.w
            && other.x < self.x + self.w
            && self.y < other.y + other.h
            && other.y < self.y + self.h
    }

    /// Returns whether `at` lies inside the rectangle. The right and bottom edges are excluded.
    pub fn contains(&self, at: Point) -> bool {
        (self.x..self.right()).contains(&at.x) && (self.y..self.y + self.h).contains(&at.y)
    }

    /// Returns whether the straight line from `from` to `to` passes through the rectangle.
    pub(crate) fn is_crossed_by(&self, from: Point, to: Point) -> bool {
        let side =
            |corner: Point| (to.x - from.x) * (corner.y - from.y) > (to.y - from.y) * (corner.x - from.x);
        let sides = self.corners().map(side);
        let bounds = Self::around(from.lerp(to, 0.5), (to.x - from.x).abs(), (to.y - from.y).abs());
        self.overlaps(&bounds) && sides.contains(&true) && sides.contains(&false)
    }

    /// Returns the distance to another rectangle. It is negative if they overlap.
    pub fn gap(&self, other: &Self) -> f64 {
        let both = self.union(other);
        let (x, y) = (both.w - self.w - other.w, both.h - self.h - other.h);
        if x > 0.0 && y > 0.0 { (x * x + y * y).sqrt() } else { x.max(y) }
    }

    /// Returns the corners, clockwise from the top left.
    pub fn corners(&self) -> [Point; 4] {
        [(0.0, 0.0), (self.w, 0.0), (self.w, self.h), (0.0, self.h)]
            .map(|(x, y)| Point::new(self.x + x, self.y + y))
    }

    /// Returns the smallest rectangle that contains both.
    #[must_use]
    pub fn union(&self, other: &Self) -> Self {
        let (x, y) = (self.x.min(other.x), self.y.min(other.y));
        let (right, bottom) =
            ((self.x + self.w).max(other.x + other.w), (self.y + self.h).max(other.y + other.h));
        Self { x, y, w: right - x, h: bottom - y }
    }

    /// Returns the rectangle with a margin added on each side.
    #[must_use]
    pub fn grown(&self, margin: f64) -> Self {
        Self { x: self.x - margin, y: self.y - margin, w: self.w + margin * 2.0, h: self.h + margin * 2.0 }
    }

    /// Returns whether the rectangle lies inside a drawing of this width and height.
    pub fn is_inside(&self, w: f64, h: f64) -> bool {
        self.x >= -0.01 && self.y >= -0.01 && self.x + self.w <= w + 0.01 && self.y + self.h <= h + 0.01
    }
}

/// Clamps a value to a range. Unlike [`f64::clamp`] it returns `low` if the bounds cross, as they do in too small a space.
pub fn clamp_or_low(value: f64, low: f64, high: f64) -> f64 {
    value.min(high).max(low)
}
