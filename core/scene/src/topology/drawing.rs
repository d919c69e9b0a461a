//! The layout of one frame: the labels of its nodes, and the routes of its messages.

use super::fill::Fill;
use super::layout::collisions::Outline;
use super::node::{dot_name, named_dots, outline, quorum_radii};
use super::role_label::role_labels;
use super::routes::routes;
use super::symbols::{BUNDLE, MessageLook};
use super::{FONT, Fences, Geometry, Route};
use crate::{Shape, Subject, Text};
use playground_core::protocol::Meta;
use playground_core::view::{FlightFrame, Frame, NodeFrame, Rank};
use std::rc::Rc;

/// The most duplicates that get a line to their originals.
const COPY_LINES_MAX: usize = 20;
/// The line height of the text beside a capsule, in pixels.
pub(super) const NOTE_LINE_HEIGHT: f64 = 15.0;

/// The positions of everything in one frame.
pub struct Drawing {
    /// The positions of the nodes.
    pub geometry: Rc<Geometry>,
    /// The shapes of the network cuts.
    pub fences: Rc<Fences>,
    /// The routes of the messages that are in no bundle.
    pub routes: Rc<Vec<Route>>,
    /// The messages and bundles that are drawn without a code, because there are too many.
    pub dots: Vec<Dot>,
    pub(super) capsules: Vec<Capsule>,
    /// The routes of each duplicate and its original.
    pub(super) copies: Vec<(Route, Route)>,
    /// The lines of each node's label.
    pub(super) labels: Vec<Vec<Text>>,
    /// What no capsule may cover.
    pub(super) obstacles: Vec<Outline>,
}

impl Drawing {
    /// Lays out a frame. `unfolded` says for each message whether it is a capsule.
    pub fn new(
        meta: &Meta,
        frame: &Frame,
        geometry: Rc<Geometry>,
        fences: Rc<Fences>,
        unfolded: &[bool],
    ) -> Self {
        let flights = &frame.flights;
        let (routes, bundles) = routes(frame, &geometry, &fences, unfolded);
        let (mut capsules, mut dots, rivals) = (vec![], vec![], rivals(meta, frame));
        for &route in &routes {
            let Ok(flight) = flights.binary_search_by_key(&route.id, |flight| flight.id) else { continue };
            let kind = flights[flight].kind;
            if unfolded[flight] {
                let look = MessageLook::of(meta, kind);
                let notes = notes(frame, &flights[flight], look.is_reply, &rivals, &geometry);
                capsules.push(Capsule { flight, route, half: look.half_width(), notes });
            } else {
                dots.push(Dot { route, kind, count: 1 });
            }
        }
        dots.extend(bundles.iter().map(|bundle| Dot {
            route: bundle.route(flights[bundle.first].from, &geometry),
            kind: bundle.kind,
            count: bundle.count,
        }));
        let route = |id| routes.iter().find(|route| route.id == id).copied();
        let copies = flights.iter().filter_map(|flight| Some((route(flight.copy_of?)?, route(flight.id)?)));
        let copies = copies.take(COPY_LINES_MAX).collect();
        let nodes = frame.nodes.iter().zip(&geometry.spots);
        let mut obstacles: Vec<Outline> =
            nodes.map(|(node, spot)| outline(node, spot, quorum_radii(node, spot, &geometry))).collect();
        let labels = role_labels(frame, &geometry, &obstacles, &fences);
        let blocks = geometry.spots.iter().map(|spot| spot.block).filter(|block| block.h > 0.0);
        let name = |index: usize| dot_name(&frame.nodes[index], &geometry.spots[index], &geometry).bounds();
        let names = named_dots(&frame.nodes, &geometry).into_iter().map(name);
        let texts = labels.iter().flatten().map(Text::bounds).chain(names);
        obstacles.extend(blocks.chain(texts).chain(fences.sign_areas()).map(Outline::rect));
        Self { geometry, fences, routes: Rc::new(routes), dots, capsules, copies, labels, obstacles }
    }

    pub(super) fn capsule_index(&self, subject: Option<Subject>) -> Option<usize> {
        self.capsules.iter().position(|capsule| subject == Some(Subject::Message(capsule.route.id)))
    }
}

/// A message among many, or a bundle of them.
#[derive(Debug, Clone, Copy)]
pub struct Dot {
    /// Where it is at each time.
    pub route: Route,
    /// The kind of the messages.
    pub kind: u8,
    /// The number of messages.
    pub count: usize,
}

impl Dot {
    /// Returns its path around the origin. It depends only on the kind, and on whether this is a bundle.
    pub fn shape(&self, meta: &Meta) -> Shape {
        const DOT: &str = "M-4.5 0A4.5 4.5 0 1 0 4.5 0A4.5 4.5 0 1 0 -4.5 0Z";
        MessageLook::of(meta, self.kind).paint(Shape::path(if self.count > 1 { BUNDLE } else { DOT }))
    }
}

/// A message that is drawn with its code where there is room.
pub(super) struct Capsule {
    /// The message's index in the frame.
    pub flight: usize,
    pub route: Route,
    /// Half the width.
    pub half: f64,
    pub notes: Vec<Note>,
}

/// Lines of text that move with a capsule.
pub(super) struct Note {
    pub class: &'static str,
    pub lines: Vec<String>,
    pub width: f64,
    pub height: f64,
}

impl Note {
    fn new(class: &'static str, lines: &[&str]) -> Self {
        let width = lines.iter().map(|line| FONT.width(line)).fold(0.0, f64::max) + 4.0;
        let height = NOTE_LINE_HEIGHT * lines.len() as f64;
        Self { class, lines: lines.iter().map(|&line| line.to_owned()).collect(), width, height }
    }
}

/// Returns the notes of a message: which of the rivals it belongs to, and its content.
fn notes(
    frame: &Frame,
    flight: &FlightFrame,
    is_reply: bool,
    rivals: &[&NodeFrame],
    geometry: &Geometry,
) -> Vec<Note> {
    // A name alone would look like another node.
    let (word, requester) = if is_reply { ("to", flight.to) } else { ("from", flight.from) };
    let rival = rivals.iter().find(|rival| rival.id == requester);
    let mut notes =
        Vec::from_iter(rival.map(|rival| Note::new("rival", &[&format!("{word} {}", rival.name)])));
    let lines = annotation_lines(frame, flight);
    let is_lie = frame.flights.len() > ANNOTATED_MAX;
    if !lines.is_empty() && (is_lie || !geometry.is_cramped()) {
        let class = if is_lie { "flight-label is-lie" } else { "flight-label" };
        notes.push(Note::new(class, &lines));
    }
    notes
}

/// The most messages that all show their content.
const ANNOTATED_MAX: usize = 2;
/// The most messages among which a forged one shows how it differs.
const ANNOTATED_FORGERIES_MAX: usize = 7;

/// Returns the text beside a message, with a line for each field, because a single line would cover the nodes.
///
/// Among many messages only those of a lying sender have text: the first field in which the forged and the honest one differ.
fn annotation_lines<'a>(frame: &'a Frame, flight: &'a FlightFrame) -> Vec<&'a str> {
    // A short summary, such as a list of numbers, is not split.
    let parts = |flight: &'a FlightFrame| {
        flight.summary.splitn(if flight.summary.len() <= 16 { 1 } else { usize::MAX }, ", ")
    };
    if frame.flights.len() <= ANNOTATED_MAX {
        return parts(flight).collect();
    }
    let is_rival = |other: &&FlightFrame| {
        (other.sent_step, other.kind) == (flight.sent_step, flight.kind) && other.forged != flight.forged
    };
    let rival =
        frame.flights.iter().take_while(|_| frame.flights.len() <= ANNOTATED_FORGERIES_MAX).find(is_rival);
    let differs = rival.and_then(|rival| parts(flight).zip(parts(rival)).find(|(own, other)| own != other));
    differs.map_or(vec![], |(own, _)| vec![own])
}

/// Returns the leaders and candidates if a candidate competes with another of them. Messages then show whose they are.
fn rivals<'a>(meta: &Meta, frame: &'a Frame) -> Vec<&'a NodeFrame> {
    let is_rival = |node: &&NodeFrame| node.view.rank != Rank::Plain && Fill::of(meta, node).is_none();
    let mut rivals: Vec<_> = frame.nodes.iter().filter(is_rival).collect();
    if rivals.len() < 2 || rivals.iter().all(|node| node.view.rank == Rank::Leads) {
        rivals.clear();
    }
    rivals
}
