//! The positions of all nodes, as a function of the cluster and the stage's size.
//!
//! One unit is one pixel, or more under a theme with larger text, so text keeps its size on every screen.

use super::MARGIN;
use super::arrangement::arrange;
use super::region_areas::RegionAreas;
use super::reserved::band_area;
use super::roster::{Roster, Spot};
use crate::arrows::Arrow;
use crate::geometry::{Point, Rect};
use crate::topology::Placement;
use playground_engine::id::NodeId;
use playground_engine::view::{Frame, MemberKind, TopologyPlace};
use std::cell::OnceCell;

/// Maximum number of nodes for which message paths are routed around other nodes.
const ROUTED_NODES_MAX: usize = 40;

/// The positions of all nodes on a stage of a given size.
#[derive(Debug, Clone)]
pub struct Geometry {
    /// Width of the stage.
    pub w: f64,
    /// Height of the stage.
    pub h: f64,
    /// Screen pixels in a unit: more than 1 where a theme wants larger text.
    pub zoom: f64,
    /// The position of each node, in roster order.
    pub spots: Vec<Spot>,
    /// The area of the part that is not simulated, if any.
    pub(crate) band: Option<Rect>,
    /// The areas of the regions. There are none in a run without regions.
    pub(crate) regions: RegionAreas,
    /// A cache of `(curve offset in pixels, message path)` for each ordered pair of nodes. Empty above `ROUTED_NODES_MAX` nodes.
    pub(super) lanes: Vec<OnceCell<(f64, Arrow)>>,
}

impl Geometry {
    /// Returns the layout of a frame on a stage of this size. A fault moves no node.
    pub fn of(frame: &Frame, place: TopologyPlace, placement: Placement, w: f64, h: f64) -> Self {
        Self::new(&Roster::of(frame, place), placement, w, h)
    }

    /// Lays out the nodes in an area of `w` by `h` pixels, drawing them as large as will fit.
    pub fn new(roster: &Roster, placement: Placement, w: f64, h: f64) -> Self {
        let (regions, spots) = arrange(roster, placement, w, h);
        Self { band: band_area(roster, w, h), regions, ..Self::of_spots(spots, w, h) }
    }

    /// Creates a layout of `w` by `h` pixels from the given node positions and sizes.
    pub(crate) fn of_spots(spots: Vec<Spot>, w: f64, h: f64) -> Self {
        let pairs = if spots.len() > ROUTED_NODES_MAX { 0 } else { spots.len() * spots.len() };
        Self {
            w,
            h,
            zoom: 1.0,
            spots,
            band: None,
            regions: RegionAreas::default(),
            lanes: vec![OnceCell::new(); pairs],
        }
    }

    /// Returns the same layout with a zoom factor.
    #[must_use]
    pub fn zoomed(self, zoom: f64) -> Self {
        Self { zoom, ..self }
    }

    /// Returns the same layout on a stage of another size; `None` if a node would be in the margin or beyond it.
    pub fn cropped(self, w: f64, h: f64) -> Option<Self> {
        let fits = self
            .spots
            .iter()
            .map(Spot::outer)
            .chain(self.band)
            .chain(self.regions.areas.iter().chain(&self.regions.caption).map(|(area, _)| *area))
            .all(|area| area.grown(MARGIN).is_inside(w, h));
        fits.then_some(Self { w, h, ..self })
    }

    /// Returns the position and size of node `id`, or `None` if there is no such node.
    pub fn spot(&self, id: NodeId) -> Option<&Spot> {
        self.spots.get(id.index())
    }

    pub(crate) fn center(&self) -> Point {
        Point::new(self.w / 2.0, self.h / 2.0)
    }

    /// Returns whether two nodes have a link. There is no link between two clients.
    pub(crate) fn is_linked(&self, a: NodeId, b: NodeId) -> bool {
        a != b && [a, b].iter().any(|id| self.spots[id.index()].kind == MemberKind::Server)
    }

    /// Returns whether `area` is inside the drawing and covers no node, no text of the regions and not the band.
    pub(crate) fn is_free(&self, area: &Rect) -> bool {
        area.grown(2.0).is_inside(self.w, self.h)
            && self.band.is_none_or(|band| !band.overlaps(area))
            && !self.regions.text_boxes().any(|text| text.overlaps(area))
            && !self.spots.iter().any(|spot| spot.outer().grown(2.0).overlaps(area))
    }

    /// Returns whether `area` is inside the drawing, and overlaps neither a node nor a rectangle in `taken`.
    pub(crate) fn has_room(&self, area: &Rect, taken: &[Rect]) -> bool {
        !taken.iter().any(|other| other.overlaps(area)) && self.is_free(area)
    }

    /// Returns the font size of message labels: the nodes' largest font size, clamped to between 12 and 17 pixels.
    pub(crate) fn text_size(&self) -> f64 {
        self.spots.iter().map(|spot| spot.size.font.size).fold(12.0, f64::max).min(17.0)
    }
}
