//! Places the events and the cuts of a typed diagram along its lines, in columns.

use crate::space_time::short_share;
use playground_exercise::diagram::{Diagram, End, Message};
use std::cmp::Reverse;

/// The column of a process's first event.
const FIRST: f64 = 0.7;
/// The column of a cut before a process's first event.
const BEFORE_FIRST: f64 = 0.2;
/// The least distance between an arrow that passes a line, and an event or a cut on that line, in columns.
const CLEARANCE: f64 = 0.4;
/// Maximum number of moves that clear an arrow's way. After that, arrows bend.
const MOVES_MAX: usize = 40;
/// The most columns by which a cut slants between two lines, unless a message forces it further.
const SLANT: f64 = 1.25;

/// Returns how many columns a message takes to reach a line this many lines away.
fn flight(lines: usize) -> f64 {
    0.5 + 0.25 * lines as f64
}

/// The columns that labels need on each side of an event.
#[derive(Clone, Copy)]
pub(super) struct Room {
    pub left: f64,
    pub right: f64,
}

/// The columns of a diagram's parts. A part is as early as its causes allow, but a send waits so that its arrow is short.
///
/// Two events of one process are at least one column apart. No arrow passes through another event, and an arrow with both ends on
/// one side of a consistent cut stays on that side. For an inconsistent cut, that can be impossible.
pub(super) struct Columns<'a> {
    diagram: &'a Diagram,
    /// The room of each event.
    rooms: Vec<Room>,
    /// The column of each event, and after those, for each cut, its column on each line.
    columns: Vec<f64>,
}

/// The least distance between two parts: a rank, the earlier part, the later part and the distance.
type Link = (usize, usize, usize, f64);
/// A part, by its index in [`Columns::columns`], and the column to which it must move.
type Move = (usize, f64);

impl<'a> Columns<'a> {
    pub(super) fn new(diagram: &'a Diagram, rooms: Vec<Room>) -> Self {
        let mut columns = Vec::from_iter(rooms.iter().map(|room| room.left.max(FIRST)));
        columns.resize(columns.len() + diagram.cuts.len() * diagram.processes.len(), BEFORE_FIRST);
        let mut own = Self { diagram, rooms, columns };
        let arrows =
            Vec::from_iter(diagram.messages.iter().filter_map(|own| Some((own.sent, own.received()?))));
        let links = own.links(&arrows);
        own.push_right(&links);
        for cut in 0..diagram.cuts.len() {
            own.straighten(cut);
            own.push_right(&links);
        }
        own.delay_sends(&arrows, &links);
        for _ in 0..MOVES_MAX {
            // Cuts come first: an event that dodged an arrow could push its cut ahead of that arrow again.
            let next = arrows.iter().find_map(|arrow| own.clear_cut(*arrow));
            let next = next.or_else(|| arrows.iter().find_map(|arrow| own.clear_event(*arrow)));
            let Some((part, column)) = next else { break };
            own.columns[part] = column;
            own.push_right(&links);
        }
        own
    }

    pub(super) fn of_event(&self, event: usize) -> f64 {
        self.columns[event]
    }

    pub(super) fn of_cut(&self, cut: usize, process: usize) -> f64 {
        self.columns[self.cut_index(cut, process)]
    }

    /// Returns the column at which the arrow of a message ends that has not arrived.
    ///
    /// A message that is still in flight passes every cut, and every event of its addressee.
    pub(super) fn of_tip(&self, message: &Message) -> f64 {
        let sender = self.diagram.events[message.sent].process;
        let lines = message.addressee.map_or(1, |addressee| addressee.abs_diff(sender).max(1));
        let shortest = self.columns[message.sent] + flight(lines) * short_share(0, lines);
        let last = message.addressee.and_then(|addressee| self.diagram.events_of(addressee).next_back());
        let passed = last.into_iter().chain(self.diagram.events.len()..self.columns.len());
        let passed = passed.filter(|_| message.end == End::InFlight);
        passed.map(|part| self.columns[part] + CLEARANCE).fold(shortest, f64::max)
    }

    /// Returns the number of columns that all parts need. A short diagram keeps room to draw in.
    pub(super) fn count(&self) -> f64 {
        let (events, cuts) = self.columns.split_at(self.rooms.len());
        let events = events.iter().zip(&self.rooms).map(|(column, room)| column + room.right.max(0.9));
        let unfinished = self.diagram.messages.iter().filter(|own| own.received().is_none());
        let others = cuts.iter().copied().chain(unfinished.map(|own| self.of_tip(own)));
        events.chain(others.map(|column| column + CLEARANCE)).fold(3.9, f64::max)
    }

    fn cut_index(&self, cut: usize, process: usize) -> usize {
        self.diagram.events.len() + cut * self.diagram.processes.len() + process
    }

    /// Returns all links. In the order of the ranks, the links to a part come before the links from that part.
    fn links(&self, arrows: &[(usize, usize)]) -> Vec<Link> {
        let diagram = self.diagram;
        let rank = |event: usize| 2 * diagram.events[event].lamport;
        let half = |event: usize| self.rooms[event].left.max(0.5);
        let lines =
            |from: usize, to: usize| diagram.events[from].process.abs_diff(diagram.events[to].process);
        let mut links =
            Vec::from_iter(arrows.iter().map(|&(from, to)| (rank(to), from, to, flight(lines(from, to)))));
        for process in 0..diagram.processes.len() {
            let events = Vec::from_iter(diagram.events_of(process));
            let distance = |pair: &[usize]| (self.rooms[pair[0]].right + self.rooms[pair[1]].left).max(1.0);
            links.extend(events.windows(2).map(|pair| (rank(pair[1]), pair[0], pair[1], distance(pair))));
            for (cut, counts) in diagram.cuts.iter().enumerate() {
                let (part, (before, after)) =
                    (self.cut_index(cut, process), events.split_at(counts[process]));
                links.extend(before.last().map(|last| (rank(*last) + 1, *last, part, half(*last))));
                links.extend(after.first().map(|next| (rank(*next), part, *next, half(*next))));
            }
        }
        links.sort_by_key(|(rank, ..)| *rank);
        links
    }

    /// Moves each part right until all links have their distances, and aligned events share a column.
    fn push_right(&mut self, links: &[Link]) {
        // Each pass settles one more group.
        for _ in 0..=self.diagram.aligned.len() {
            for group in &self.diagram.aligned {
                let latest = group.iter().map(|event| self.columns[*event]).fold(0.0, f64::max);
                group.iter().for_each(|event| self.columns[*event] = latest);
            }
            for &(_, earlier, later, distance) in links {
                self.columns[later] = self.columns[later].max(self.columns[earlier] + distance);
            }
        }
    }

    /// Moves a cut right on the lines where it lags. A vertical cut would give away that it is consistent.
    fn straighten(&mut self, cut: usize) {
        let (diagram, counts) = (self.diagram, &self.diagram.cuts[cut]);
        let lines = 0..counts.len();
        let last = |process: usize| diagram.events_of(process).take(counts[process]).last();
        for process in lines.clone() {
            // If a later event of this line is the cause of an event before the cut, the whole cut would move.
            let is_tied = lines
                .clone()
                .filter_map(last)
                .any(|event| diagram.events[event].vector[process] > counts[process]);
            let least =
                lines.clone().map(|other| self.of_cut(cut, other) - SLANT * other.abs_diff(process) as f64);
            if !is_tied {
                let part = self.cut_index(cut, process);
                self.columns[part] = least.fold(0.0, f64::max);
            }
        }
    }

    /// Moves each send as far right as is possible without moving another part.
    fn delay_sends(&mut self, arrows: &[(usize, usize)], links: &[Link]) {
        let mut sends = Vec::from_iter(arrows.iter().map(|(from, _)| *from));
        sends.retain(|send| !self.diagram.aligned.iter().any(|group| group.contains(send)));
        sends.sort_by_key(|send| Reverse(self.diagram.events[*send].lamport));
        for send in sends {
            let limits = links.iter().filter(|(_, earlier, ..)| *earlier == send);
            self.columns[send] =
                limits.map(|(.., later, distance)| self.columns[*later] - distance).fold(f64::MAX, f64::min);
        }
    }

    /// If an arrow passes a line between its ends, returns the share of its way and the column there.
    fn crossing(&self, (from, to): (usize, usize), process: usize) -> Option<(f64, f64)> {
        let [start, end] = [from, to].map(|event| self.diagram.events[event].process as f64);
        let share =
            Some((process as f64 - start) / (end - start)).filter(|share| *share > 0.0 && *share < 1.0)?;
        Some((share, self.columns[from] + share * (self.columns[to] - self.columns[from])))
    }

    /// Returns the move that takes an event out of an arrow's way, if one is in its way.
    fn clear_event(&self, (from, to): (usize, usize)) -> Option<Move> {
        self.diagram.events.iter().enumerate().find_map(|(bystander, event)| {
            let ((share, crossing), column) =
                (self.crossing((from, to), event.process)?, self.columns[bystander]);
            // Moving a cause of the receipt could move the arrow along with it.
            is_within(crossing, column).then(|| match self.diagram.happened_before(bystander, to) {
                true => (to, self.columns[from] + (column + CLEARANCE - self.columns[from]) / share),
                false => (bystander, crossing + CLEARANCE),
            })
        })
    }

    /// Returns the move that keeps an arrow on its side of a cut, if the arrow leaves that side.
    fn clear_cut(&self, (from, to): (usize, usize)) -> Option<Move> {
        self.diagram.cuts.iter().enumerate().find_map(|(cut, counts)| {
            let is_before = |event: usize| {
                let event = &self.diagram.events[event];
                event.vector[event.process] <= counts[event.process]
            };
            (0..counts.len()).find_map(|process| {
                let ((share, crossing), part) =
                    (self.crossing((from, to), process)?, self.cut_index(cut, process));
                let column = self.columns[part];
                // Across an inconsistent cut, a move could push the arrow and the cut alike.
                let events = Vec::from_iter(self.diagram.events_of(process));
                let (before, after) = events.split_at(counts[process]);
                let is_tied = after
                    .first()
                    .is_some_and(|next| is_before(to) && self.diagram.happened_before(*next, to))
                    || before
                        .last()
                        .is_some_and(|last| !is_before(to) && self.diagram.happened_before(to, *last))
                    || before
                        .last()
                        .is_some_and(|last| !is_before(from) && self.diagram.happened_before(from, *last));
                match (is_before(from), is_before(to)) {
                    _ if is_tied => None,
                    (true, true) if crossing > column || is_within(crossing, column) => {
                        Some((part, crossing + CLEARANCE))
                    }
                    (false, false) if crossing < column || is_within(crossing, column) => {
                        Some((from, self.columns[from] + column + 2.0 * CLEARANCE - crossing))
                    }
                    // An arrow through a corner of the cut would not show on which side it passes the line.
                    (true, false) if is_within(crossing, column) => {
                        Some((to, self.columns[from] + (column + CLEARANCE - self.columns[from]) / share))
                    }
                    _ => None,
                }
            })
        })
    }
}

/// Returns whether two columns are nearer than [`CLEARANCE`], by more than a rounding error.
fn is_within(one: f64, other: f64) -> bool {
    (one - other).abs() < CLEARANCE - 0.01
}
