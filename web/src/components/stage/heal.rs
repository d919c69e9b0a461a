//! Healing a cut where it is drawn: the fence, and the mark of a single cut link, are buttons for pointer and keyboard.

use super::fence::{Enclave, Fences, Rail, Tick};
use super::geometry::Geometry;
use super::lit::Lit;
use super::shape::{Point, Rect};
use super::sides::Sides;
use super::svg::{Pen, group, path, rect, svg, tenths, title, translate, words};
use playground_core::action::{Command, Ways};
use playground_core::id::NodeId;
use playground_core::view::Frame;
use yew::prelude::*;

/// The command that heals the cut at a piece of fence, for a click on it or its letter. `None` for anything else.
pub fn healing(frame: &Frame, lit: Lit) -> Option<Command> {
    Fences { sides: Sides::of(frame), ..Fences::default() }.heal(lit)
}

impl Fences {
    /// The command that heals the cut at a piece of fence: all messages between the sides it parts get through again,
    /// or those of the one link it cuts. `None` for anything else.
    pub(super) fn heal(&self, lit: Lit) -> Option<Command> {
        let (from, to, ways) = match lit {
            Lit::Fence(a, b) => (self.sides.members(a), self.sides.members(b), Ways::Both),
            Lit::Tick(from, to) if self.is_cut(to, from) => (vec![from], vec![to], Ways::Both),
            Lit::Tick(from, to) => (vec![from], vec![to], Ways::Forth),
            _ => return None,
        };
        let is_there = !from.is_empty() && !to.is_empty();
        is_there.then_some(Command::Heal { from, to, ways })
    }

    /// `Heal the cut of n1, n2 and n3, n4, n5`
    fn told(&self, lit: Lit, frame: &Frame) -> String {
        let names = |ids: &[NodeId]| {
            let names =
                ids.iter().filter_map(|id| frame.nodes.get(id.index())).map(|node| node.name.as_str());
            names.collect::<Vec<_>>().join(", ")
        };
        match self.heal(lit) {
            Some(Command::Heal { from, to, ways: Ways::Both }) => {
                ["Heal the cut of ", &names(&from), " and ", &names(&to)].concat()
            }
            Some(Command::Heal { from, to, .. }) => {
                ["Heal the cut from ", &names(&from), " to ", &names(&to)].concat()
            }
            _ => String::new(),
        }
    }
}

/// The two sides a piece of fence parts, the lower first, so that all its pieces are one thing.
fn between(a: usize, b: usize) -> Lit {
    Lit::Fence(a.min(b), a.max(b))
}

impl Rail {
    /// The fence it is a piece of.
    pub fn lit(&self) -> Lit {
        between(self.parts.0, self.parts.1)
    }
}

impl Enclave {
    /// The fence around it; `None` for a gate.
    fn lit(&self) -> Option<Lit> {
        self.side.map(|side| between(side, self.on))
    }
}

/// The grounds of the sides.
pub fn draw_grounds(fences: &Fences, parts: &mut Vec<Html>) {
    let class = |side: usize| -> &'static str { ["side side-a", "side side-b", "side"][side % 3] };
    for (side, outline) in &fences.grounds {
        parts.push(path(class(*side), &(Pen::line(outline).0 + "Z")));
    }
    for Enclave { side, area, .. } in &fences.enclaves {
        parts.push(side.map_or_else(Html::default, |side| rect(class(side), *area, 12.0)));
    }
}

/// The fence itself, its gates and single cuts. Each piece can be pressed.
pub fn draw_fences(fences: &Fences, frame: &Frame) -> Html {
    let piece = |lit: Lit, parts: Vec<Html>| {
        let name = title(&fences.told(lit, frame));
        svg!("g", "class" = "heal", "data-lit" = &lit.text(); [vec![name], parts].concat())
    };
    let mut parts = Vec::new();
    for rail in &fences.rails {
        let line = Pen::line(&rail.line).0;
        parts.push(piece(
            rail.lit(),
            vec![path("fence-hit", &line), path("fence", &line), path("fence-posts", &line)],
        ));
    }
    for enclave in &fences.enclaves {
        let shape = |class| rect(class, enclave.area, 12.0);
        parts.push(match enclave.lit() {
            Some(lit) => piece(lit, vec![shape("fence-hit"), shape("fence"), shape("fence-posts")]),
            None => shape("gate"),
        });
    }
    for Tick { link: (from, to), at, angle, one_way } in &fences.ticks {
        let turn = [&translate(*at), "rotate(", &tenths(angle.to_degrees()), ")"].concat();
        let mut marks =
            vec![path("fence-hit", "M0-11V11"), path("fence", "M0-11V11"), path("fence-posts", "M0-11V11")];
        if *one_way {
            marks.push(path("tick-arrow", "M-16 0H-5M-9-4L-5 0L-9 4"));
        }
        parts.push(piece(
            Lit::Tick(*from, *to),
            vec![svg!("g", "class" = "tick", "transform" = &turn; marks)],
        ));
    }
    for (lit, at) in fences.signs.iter().copied() {
        let sign = vec![rect("fence-sign", Rect::around(at, SIGN.0, SIGN.1), SIGN.1 / 2.0), {
            words("", Point::new(at.x, at.y + 4.5), Some("middle"), "Heal")
        }];
        parts.push(piece(lit, sign));
    }
    svg!("g", "class" = "fences", "aria-hidden" = "true"; parts)
}

/// Width and height of the word on a fence.
const SIGN: (f64, f64) = (44.0, 22.0);
/// A place for it is looked for every so many pixels.
const SIGN_PITCH: f64 = 8.0;
/// With more nodes than this a fence goes without its word.
const SIGNED_MAX: usize = 15;

/// Where the word stands on each fence: as near to the middle of the stage as it is clear of nodes, of their words and of the
/// ways between servers.
pub(super) fn signs(fences: &Fences, geometry: &Geometry) -> Vec<(Lit, Point)> {
    let mut signs: Vec<(Lit, Point)> = Vec::new();
    if geometry.spots.len() > SIGNED_MAX {
        return signs;
    }
    for rail in &fences.rails {
        if signs.iter().any(|(lit, _)| *lit == rail.lit()) {
            continue;
        }
        let points = rail.line.windows(2).flat_map(|ends| {
            let count = (ends[0].distance(ends[1]) / SIGN_PITCH).ceil().max(1.0);
            (0..=count as u32).map(move |part| ends[0].mix(ends[1], f64::from(part) / count))
        });
        let free = points.filter(|at| {
            let area = Rect::around(*at, SIGN.0, SIGN.1).grown(4.0);
            geometry.is_free(&area, None) && signs.iter().all(|(_, other)| other.distance(*at) > SIGN.0)
        });
        let away = |at: &Point| at.distance(geometry.center);
        if let Some(at) = free.min_by(|a, b| away(a).total_cmp(&away(b))) {
            signs.push((rail.lit(), at));
        }
    }
    signs
}

/// The fences as stops of the keyboard: unseen until one has the focus, and never in the way of a pointer.
pub fn draw_fence_stops(fences: &Fences, frame: &Frame) -> Html {
    let mut stops: Vec<Html> = Vec::new();
    let mut seen: Vec<Lit> = Vec::new();
    for rail in &fences.rails {
        let lit = rail.lit();
        if !seen.contains(&lit) {
            seen.push(lit);
            let stop = svg!(
                "path",
                "class" = "fence-stop",
                "d" = &Pen::line(&rail.line).0,
                "role" = "button",
                "tabindex" = "0",
                "aria-label" = &fences.told(lit, frame)
            );
            stops.push(svg!("g", "data-lit" = &lit.text(); vec![stop]));
        }
    }
    group("fence-stops", stops)
}
