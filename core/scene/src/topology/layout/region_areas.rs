//! Places the nodes of a run that has regions. Each region is an area, and the areas stand in rows.
//!
//! The round trip of two neighbouring areas stands between them. A caption under the areas lists the other round trips.

use super::card_size::CardSize;
use super::roster::{Roster, Spot};
use crate::Font;
use crate::geometry::{Point, Rect};
use playground_engine::regions::{RegionMap, Regions};
use playground_engine::view::MemberKind;

/// The height of the line with a region's name, in pixels.
const NAME_HEIGHT: f64 = 22.0;
/// The space between an area's edge and its cards, in pixels.
const PADDING: f64 = 8.0;
/// The height of a round trip's label, in pixels.
const LABEL_HEIGHT: f64 = 18.0;
/// The share of the stage's width that an area may take if another row has several areas.
const LONE_SHARE: f64 = 0.72;

/// The areas of the regions, and the labels of their round trips.
#[derive(Debug, Clone, Default, PartialEq)]
pub(crate) struct RegionAreas {
    /// Each region's area, with its name.
    pub areas: Vec<(Rect, String)>,
    /// The lines between neighbouring areas.
    pub connectors: Vec<Connector>,
    /// The lines of the caption, each with its box.
    pub caption: Vec<(Rect, String)>,
}

/// The line between two areas, with their round trip.
#[derive(Debug, Clone, PartialEq)]
pub(crate) struct Connector {
    pub ends: [Point; 2],
    pub label: String,
}

impl Connector {
    pub(crate) fn label_box(&self) -> Rect {
        Rect::around(self.ends[0].lerp(self.ends[1], 0.5), Font::SMALL.width(&self.label) + 6.0, LABEL_HEIGHT)
    }
}

impl RegionAreas {
    /// Lays out `regions` in `stage`, with as many areas in each row as `rows` says.
    fn in_rows(regions: &Regions, rows: &[usize], stage: Rect) -> Self {
        let label = |(one, other)| format!("{} ms", regions.round_trip_ms(one, other));
        let label_width = regions.pairs().map(|pair| Font::SMALL.width(&label(pair))).fold(0.0, f64::max);
        // A large stage leaves room for the labels of far messages.
        let gap =
            Point::new((label_width + 12.0).max(stage.w / 7.0), (LABEL_HEIGHT + 8.0).max(stage.h / 12.0));
        // Which areas are neighbours does not depend on their height.
        let unsized_areas = grid(rows, stage, gap);
        let distant = regions
            .pairs()
            .filter(|(one, other)| facing(&unsized_areas[*one], &unsized_areas[*other], gap).is_none());
        let distant = Vec::from_iter(distant.map(|(one, other)| {
            format!("{}–{} {}", regions.0[one].name, regions.0[other].name, label((one, other)))
        }));
        let text = if distant.is_empty() {
            "Times are round trips".into()
        } else {
            format!("Round trips: {}", distant.join(", "))
        };
        let lines = if regions.0.len() > 1 { Font::SMALL.wrap(&text, stage.w) } else { vec![] };
        let line_height = Font::SMALL.line_height();
        let top = stage.y + stage.h - lines.len() as f64 * line_height;
        let areas = grid(rows, Rect { h: top - stage.y - 4.0, ..stage }, gap);
        let connector = |(one, other): (usize, usize)| {
            Some(Connector { ends: facing(&areas[one], &areas[other], gap)?, label: label((one, other)) })
        };
        let caption_line = |(index, line): (usize, String)| {
            let center = Point::new(stage.center().x, top + (index as f64 + 0.5) * line_height);
            (Rect::around(center, Font::SMALL.width(&line), line_height), line)
        };
        Self {
            connectors: regions.pairs().filter_map(connector).collect(),
            caption: lines.into_iter().enumerate().map(caption_line).collect(),
            areas: areas.iter().copied().zip(regions.0.iter().map(|region| region.name.clone())).collect(),
        }
    }

    /// Returns the box of each name and each label, which a message's label must not cover.
    pub(crate) fn text_boxes(&self) -> impl Iterator<Item = Rect> {
        let names = self.areas.iter().map(|(area, name)| name_box(area, name));
        names
            .chain(self.connectors.iter().map(Connector::label_box))
            .chain(self.caption.iter().map(|(area, _)| *area))
    }
}

/// The font of a region's name.
pub(crate) fn name_font() -> Font {
    Font::new(13.0).bold()
}

/// Returns the box of a region's name, in the upper left corner of its area.
pub(crate) fn name_box(area: &Rect, name: &str) -> Rect {
    Rect {
        x: area.x + PADDING,
        y: area.y + 2.0,
        w: name_font().width(name).min(area.w - 2.0 * PADDING),
        h: NAME_HEIGHT - 2.0,
    }
}

/// Returns the areas that allow the largest cards in `stage`, with the position of each node.
pub(super) fn arrange(roster: &Roster, map: &RegionMap, stage: Rect) -> (RegionAreas, Vec<Spot>) {
    let count = map.regions.0.len();
    let plans = [vec![count / 2, count.div_ceil(2)], vec![count], vec![1; count]];
    let mut layouts = Vec::from_iter(
        plans.iter().filter(|rows| rows[0] > 0).map(|rows| RegionAreas::in_rows(&map.regions, rows, stage)),
    );
    // In the first plan no message passes a third region, which is worth a smaller font.
    let preferred = CardSize::ALL[..=CardSize::SMALLEST_FULL].iter().map(|size| (0, *size));
    let any = CardSize::ALL.into_iter().flat_map(|size| (0..layouts.len()).map(move |index| (index, size)));
    let fitting = preferred
        .chain(any)
        .find_map(|(index, size)| Some((index, spots(roster, map, &layouts[index], size, true)?)));
    if let Some((index, spots)) = fitting {
        return (layouts.swap_remove(index), spots);
    }
    let smallest = CardSize::ALL[CardSize::ALL.len() - 1];
    let crowded = spots(roster, map, &layouts[0], smallest, false).expect("any grid is accepted");
    (layouts.swap_remove(0), crowded)
}

/// Places each region's nodes in a grid within its area. If `must_fit`, returns `None` when two cards would be too close.
fn spots(
    roster: &Roster,
    map: &RegionMap,
    layout: &RegionAreas,
    size: CardSize,
    must_fit: bool,
) -> Option<Vec<Spot>> {
    let [size, client_size] = [size, size.for_client()].map(|size| size.holding(roster.name_width));
    let spot = |(kind, _): &(MemberKind, u8)| Spot {
        center: Point::default(),
        kind: *kind,
        size: if *kind == MemberKind::Client { client_size } else { size },
    };
    let mut spots = Vec::from_iter(roster.members.iter().map(spot));
    for (region, (area, _)) in layout.areas.iter().enumerate() {
        let nodes = map.nodes_in(region);
        let room = Rect {
            y: area.y + NAME_HEIGHT,
            h: area.h - NAME_HEIGHT - PADDING / 2.0,
            ..area.inset(PADDING / 2.0, 0.0)
        };
        let cell = |columns: usize| {
            Point::new(room.w / columns as f64, room.h / nodes.len().div_ceil(columns) as f64)
        };
        let gap =
            |columns: &usize| (cell(*columns).x - size.w).min(cell(*columns).y - size.h - size.tab_rise());
        let Some(columns) = (1..=nodes.len()).max_by(|one, other| gap(one).total_cmp(&gap(other))) else {
            continue;
        };
        // Messages within a region are brief, so its cards may stand closer than others.
        if must_fit && gap(&columns) < size.gap / 3.0 {
            return None;
        }
        for (index, row) in nodes.chunks(columns).enumerate() {
            for (column, node) in row.iter().enumerate() {
                let x = room.center().x + (column as f64 - (row.len() - 1) as f64 / 2.0) * cell(columns).x;
                spots[node.index()].center =
                    Point::new(x, room.y + (index as f64 + 0.5) * cell(columns).y + size.tab_rise() / 2.0);
            }
        }
    }
    Some(spots)
}

/// Divides `stage` into rows of equal height, each with as many areas as `rows` says.
fn grid(rows: &[usize], stage: Rect, gap: Point) -> Vec<Rect> {
    let share = |length: f64, count: usize, gap: f64| ((length + gap) / count as f64 - gap).max(1.0);
    let h = share(stage.h, rows.len(), gap.y);
    let w_max = if rows.iter().any(|count| *count > 1) { LONE_SHARE * stage.w } else { stage.w };
    let row = |(index, &count): (usize, &usize)| {
        let w = share(stage.w, count, gap.x).min(w_max);
        let left = stage.center().x - (count as f64 * (w + gap.x) - gap.x) / 2.0;
        (0..count).map(move |column| Rect {
            x: left + column as f64 * (w + gap.x),
            y: stage.y + index as f64 * (h + gap.y),
            w,
            h,
        })
    };
    rows.iter().enumerate().flat_map(row).collect()
}

/// Returns the ends of the line between two areas of a [`grid`] if `second` is right of or under `first`, with only `gap` between them.
fn facing(first: &Rect, second: &Rect, gap: Point) -> Option<[Point; 2]> {
    let (left, right) = (first.x.max(second.x), first.right().min(second.right()));
    let (x, y, bottom) = (f64::midpoint(left, right), first.center().y, first.y + first.h);
    if second.y < bottom {
        (second.x - first.right() < gap.x + 1.0)
            .then_some([Point::new(first.right(), y), Point::new(second.x, y)])
    } else {
        (second.y - bottom < gap.y + 1.0 && right - left > gap.x / 2.0)
            .then_some([Point::new(x, bottom), Point::new(x, second.y)])
    }
}
