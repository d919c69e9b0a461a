//! A space-time diagram drawn by the user: events on process lines, and messages between the lines. It converts to an ordinary run.
//! Its logical clocks can also be computed from the drawing alone, so it can serve as an exercise.

use playground_engine::action::Command;
use playground_engine::entry::Entry;
use playground_engine::id::NodeId;
use playground_engine::internal::Stream;
use playground_engine::recipe::Recipe;
use playground_engine::session::Session;
use playground_engine::time::{MS, Time};
use playground_engine::toolkit::vector_clock::VectorClock;
use playground_engine::view::Lens;

/// Slug of the protocol that plays drawings.
pub const SLUG: &str = "clocks";
/// Number of positions on a process line.
pub const COLUMNS: u8 = 12;
/// Number of process lines.
pub const ROWS: u8 = 3;
/// Time between two columns, in microseconds. It exceeds the default latency of any message.
pub const COLUMN_US: u64 = 40 * MS;
/// Maximum number of random draws for an exercise. About ten are needed.
const DRAWS_MAX: usize = 1_000;
/// Selects the random stream that exercises use.
const PURPOSE: u64 = u64::MAX;
/// Indices of the operations that a drawing uses.
const WORKS: u8 = 0;
const TELLS: u8 = 1;

/// A position in a drawing. Positions are ordered by time first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Spot {
    /// Index of the time slot.
    pub column: u8,
    /// Index of the process.
    pub row: u8,
}

/// The events and messages that are drawn.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Drawing {
    /// Local events.
    local_events: Vec<Spot>,
    /// Where each message is sent and received.
    messages: Vec<(Spot, Spot)>,
}

/// An event of a drawing with its clocks.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Drawn {
    /// The event's position.
    pub at: Spot,
    /// For a receive event, the position of the matching send.
    pub heard: Option<Spot>,
    /// Lamport timestamp.
    pub lamport: u32,
    /// Vector timestamp.
    pub vector: VectorClock,
}

impl Drawing {
    /// Returns the send and receive positions of each message.
    pub fn messages(&self) -> &[(Spot, Spot)] {
        &self.messages
    }

    /// Returns whether there is an event at a position.
    fn has(&self, at: Spot) -> bool {
        self.local_events.contains(&at) || self.messages.iter().any(|(from, to)| [*from, *to].contains(&at))
    }

    /// Adds a local event, or removes the event at that position. Removing one end of a message removes the whole message.
    pub fn toggle(&mut self, at: Spot) {
        if self.has(at) {
            self.local_events.retain(|own| *own != at);
            self.messages.retain(|(from, to)| *from != at && *to != at);
        } else {
            self.local_events.push(at);
        }
    }

    /// Adds a message, replacing any events at its two ends.
    ///
    /// # Errors
    /// Returns a message for the user if both ends are on one line, or if `to` is not later than `from`.
    pub fn connect(&mut self, from: Spot, to: Spot) -> Result<(), &'static str> {
        if from.row == to.row {
            return Err("A message goes to another line.");
        }
        if from.column >= to.column {
            return Err("A message takes time: draw it to the right.");
        }
        for end in [from, to] {
            if self.has(end) {
                self.toggle(end);
            }
        }
        self.messages.push((from, to));
        Ok(())
    }

    /// Returns the events in time order, with their Lamport (1978) and vector (Fidge 1988, Mattern 1989) timestamps.
    pub fn events(&self) -> Vec<Drawn> {
        let ends = self.messages.iter().flat_map(|(from, to)| [(*from, None), (*to, Some(*from))]);
        let mut spots: Vec<(Spot, Option<Spot>)> =
            self.local_events.iter().map(|at| (*at, None)).chain(ends).collect();
        spots.sort_unstable();
        let mut events: Vec<Drawn> = vec![];
        for (at, heard) in spots {
            let known = |spot: &dyn Fn(Spot) -> bool| events.iter().rfind(|event| spot(event.at)).cloned();
            let before = known(&|spot| spot.row == at.row);
            let told = heard.and_then(|from| known(&|spot| spot == from));
            let lamport =
                [&before, &told].into_iter().flatten().map(|event| event.lamport).max().unwrap_or(0) + 1;
            let mut vector = before.map(|event| event.vector).unwrap_or_default();
            if let Some(told) = &told {
                vector.merge(&told.vector);
            }
            vector.tick(NodeId(at.row.into()));
            events.push(Drawn { at, heard, lamport, vector });
        }
        events
    }

    /// Simulates the drawn events and returns the recipe of that run. `clocks` must be the `Entry` of the protocol named by [`SLUG`].
    ///
    /// # Errors
    /// Returns the reason if the simulator refuses a command.
    pub fn play(&self, clocks: &Entry) -> Result<Recipe, String> {
        let params = vec![("n".into(), ROWS.into()), ("whim-ms".into(), 0)];
        let recipe = Recipe { params, ..Recipe::new(SLUG) };
        let mut session: Box<dyn Session> = clocks.open(&recipe).map_err(|error| error.to_string())?;
        let act = |session: &mut dyn Session, command: Command| {
            session.command(command).map_err(|refusal| refusal.told(&|id| format!("p{}", id.0 + 1)))
        };
        for event in self.events() {
            session.run_until(time_of(event.at), u64::MAX);
            let by_us = time_of(event.at).since(session.now());
            if by_us > 0 {
                act(&mut *session, Command::Wait { by_us })?;
            }
            let to = self.messages.iter().find(|(from, _)| *from == event.at).map(|(_, to)| *to);
            let (operation, args) = match to {
                _ if event.heard.is_some() => continue,
                Some(to) => (TELLS, vec![to.row.into()]),
                None => (WORKS, vec![]),
            };
            act(&mut *session, Command::Operate { node: NodeId(event.at.row.into()), operation, args })?;
            // Delay the message just sent so that it arrives at its drawn position.
            let sent = session.frame(&Lens::default()).flights.into_iter().max_by_key(|flight| flight.id);
            if let (Some(to), Some(flight)) = (to, sent) {
                let by_us = time_of(to).since(flight.arrives_at);
                act(&mut *session, Command::Delay { message: flight.id, by_us })?;
            }
        }
        session.run_until(Time(u64::from(COLUMNS) * COLUMN_US), u64::MAX);
        Ok(session.recipe_here())
    }

    /// Returns an exercise for a seed: four messages and two local events.
    pub fn exercise(seed: u64) -> Self {
        let mut random = Stream::new(seed, PURPOSE);
        let mut drawing = Self::default();
        for _ in 0..DRAWS_MAX {
            if drawing.local_events.len() == 2 {
                break;
            }
            let mut draw = |below: u8| random.below(below.into()) as u8;
            let from = Spot { column: draw(COLUMNS - 3), row: draw(ROWS) };
            let to = Spot { column: from.column + 1 + draw(3), row: (from.row + 1 + draw(ROWS - 1)) % ROWS };
            if drawing.has(from) || drawing.has(to) {
                continue;
            }
            if drawing.messages.len() < 4 {
                drawing.messages.push((from, to));
            } else {
                drawing.local_events.push(from);
            }
        }
        drawing
    }
}

fn time_of(at: Spot) -> Time {
    Time(u64::from(at.column) * COLUMN_US)
}

#[cfg(test)]
mod tests {
    use super::*;

    const fn spot(column: u8, row: u8) -> Spot {
        Spot { column, row }
    }

    #[test]
    fn timestamps_follow_lamport_and_vector_clock_rules() {
        let mut drawing = Drawing::default();
        drawing.toggle(spot(0, 0));
        assert_eq!(drawing.connect(spot(1, 0), spot(3, 1)), Ok(()));
        drawing.toggle(spot(2, 2));
        assert_eq!(drawing.connect(spot(4, 1), spot(5, 2)), Ok(()));
        let times =
            |drawing: &Drawing| drawing.events().iter().map(|event| event.lamport).collect::<Vec<_>>();
        assert_eq!(times(&drawing), [1, 2, 1, 3, 4, 5]);
        let known = |at: usize| [0, 1, 2].map(|node| drawing.events()[at].vector.get(NodeId(node)));
        assert_eq!([known(1), known(2), known(5)], [[2, 0, 0], [0, 0, 1], [2, 2, 2]]);
        // Removing one end removes the whole message.
        drawing.toggle(spot(3, 1));
        assert_eq!(times(&drawing), [1, 1, 1, 2]);
        assert!(
            drawing.connect(spot(4, 0), spot(4, 1)).is_err()
                && drawing.connect(spot(1, 0), spot(3, 0)).is_err()
        );
    }
}
