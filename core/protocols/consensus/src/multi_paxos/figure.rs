//! The figure of Multi-Paxos: what each acceptor has accepted in each slot, above the log of chosen commands.

use super::message::{Command, Msg};
use super::state::{Accepted, Node, Role, ServerSet, Slot};
use super::{MultiPaxos, server_of};
use playground_engine::id::NodeId;
use playground_engine::protocol::{Cell, Observation, Past, Tone};
use playground_engine::toolkit::pictures::{blamed, marked_first, new_harm};
use playground_engine::view::figure::grid::{Grid, GridCell, Heading, Layout, Look, Row};
use playground_engine::view::figure::logs::Logs;
use playground_engine::view::figure::{Figure, FigureBody};
use playground_engine::view::{ExampleDetails, ExampleSource};

/// Number of recent steps in which the figure looks for values that a server copied from the leader.
pub(super) const STEPS: u64 = 400;
/// The least number of slots drawn.
const SLOTS_MIN: u64 = 5;
/// Maximum number of log slots drawn.
const SLOTS_MAX: u64 = 12;

/// A slot that the figure shows.
struct Column {
    slot: Slot,
    /// The commands chosen in it: at most one, unless agreement is broken.
    chosen: Vec<Command>,
}

impl MultiPaxos {
    /// Builds the figure that shows the slots of all acceptors.
    pub(super) fn slot_board(&self, past: &Past<'_, Self>) -> Figure {
        let (last, subject) = (self.last_slot(past), past.subject.number("slot"));
        let slots = Logs::window(1..last.max(subject.unwrap_or(0)).max(SLOTS_MIN) + 1, subject, SLOTS_MAX);
        let first = slots.start;
        let column = |slot| Column { slot, chosen: past.ghost.chosen_in(slot, self.majority()) };
        let columns: Vec<_> = (first..slots.end.min(last + 1)).map(column).collect();

        let is_wrong = |id: &NodeId| columns.iter().any(|column| self.is_wrong(past, *id, column));
        let wrong = blamed(past.example(), self.servers().filter(is_wrong).collect());
        let mut rows: Vec<_> =
            self.servers().map(|id| self.acceptor_row(past, id, &columns, wrong.contains(&id))).collect();
        rows.push(chosen_row(&columns, format!("{} needed", self.majority())));
        let headings = slots.map(|slot| {
            let mut heading = Heading::new(slot.to_string(), "");
            heading.is_subject = subject == Some(slot);
            heading
        });
        let mut grid = Grid::new(Layout::Tiles, "slot", headings.collect(), rows);
        grid.legend = vec![
            GridCell::new(Look::Outline, "accepted").toned(Tone::B),
            GridCell::new(Look::Solid, "chosen value").toned(Tone::B),
        ];
        if grid.rows.iter().flat_map(|row| &row.cells).any(|(_, cell)| cell.look == Look::Struck) {
            grid.legend.push(GridCell::new(Look::Struck, "another was chosen"));
        }
        if first > 1 {
            grid.omitted = format!("Shown from slot {first} on.");
        }
        let figure = Figure::new("One instance of Paxos for each slot of the log", FigureBody::Grid(grid))
            .about(past.subject.clone());
        match self.harm(past, &columns).or_else(|| new_harm(past.example(), past.step)) {
            Some(harm) => figure.warning(harm),
            None => {
                let progress = progress(past.ghost.chosen().last_index(), last, &columns);
                figure.concluding(match self.ballot_state(past) {
                    Some(ballot) if last == 0 => ballot,
                    Some(ballot) => format!("{ballot} {progress}"),
                    None => {
                        let knowledge =
                            self.leaders_knowledge(past).or_else(|| self.followers_knowledge(past));
                        progress + &knowledge.unwrap_or_default()
                    }
                })
            }
        }
    }

    /// Returns the last slot in which a command was accepted; 0 if there is none.
    pub(super) fn last_slot(&self, past: &Past<'_, Self>) -> Slot {
        let ends = self.servers().filter_map(|id| Some(self.disk(past.nodes, id)?.log.last_index()));
        ends.fold(past.ghost.chosen().last_index(), Slot::max)
    }

    /// Returns a sentence on the progress of the ballot that the current step concerns.
    fn ballot_state(&self, past: &Past<'_, Self>) -> Option<String> {
        let (id, server) = self.subject_proposer(past)?;
        let (ballot, needed) = (server.ballot()?, self.majority());
        Some(match &server.role {
            _ if self.is_old(past, ballot) => format!("Ballot {ballot} of {id} is pre-empted."),
            Role::Candidate(candidate) => {
                let count = candidate.promises.count();
                let whose = if candidate.promises == ServerSet::only(id) { ", its own" } else { "" };
                format!(
                    "Phase 1 of ballot {ballot}: {id} has {count} of the {needed} promises needed{whose}."
                )
            }
            _ if self.skips_phase_1 => format!("{id} leads ballot {ballot} without phase 1."),
            _ => format!("{id} has finished phase 1, and leads ballot {ballot}."),
        })
    }

    fn acceptor_row(&self, past: &Past<'_, Self>, id: NodeId, columns: &[Column], is_blamed: bool) -> Row {
        let disk = self.disk(past.nodes, id);
        let role = match server_of(past.nodes, id).map(|server| &server.role) {
            None => " crashed",
            Some(Role::Leader(leader)) if self.is_old(past, leader.ballot) => " old leader",
            Some(Role::Leader(_)) => " leader",
            Some(_) => "",
        };
        let note = match disk.map_or(0, |disk| disk.promised.0) {
            0 => "no promise".to_owned(),
            ballot => format!("promised {ballot}"),
        };
        let copied = copied_values(past, id);
        let cells = columns.iter().enumerate().filter_map(|(index, column)| {
            let accepted = disk?.accepted(column.slot)?;
            let text = accepted.command.to_string();
            let cell = match () {
                () if column.chosen.contains(&accepted.command) => {
                    GridCell::new(Look::Solid, text).toned(Tone::B)
                }
                () if is_blamed && self.is_wrong(past, id, column) => GridCell::new(Look::Harm, text),
                () if column.chosen.is_empty() => GridCell::new(Look::Outline, text).toned(Tone::B),
                () => GridCell::new(Look::Struck, text),
            };
            let is_copied = copied.contains(&(column.slot, *accepted));
            let note = if is_copied { "learned".to_owned() } else { format!("ballot {}", accepted.ballot) };
            Some((index, cell.noting(note)))
        });
        Row::new(Heading::new(past.name(id) + role, note), cells)
    }

    /// Returns whether the command of server `id` in the column's slot violates a property.
    fn is_wrong(&self, past: &Past<'_, Self>, id: NodeId, column: &Column) -> bool {
        is_mistaken(past, id, column) || self.has_strayed(past, id, column)
    }

    /// Returns whether server `id` has accepted, in the column's slot, a command other than the chosen one and at a higher ballot.
    fn has_strayed(&self, past: &Past<'_, Self>, id: NodeId, column: &Column) -> bool {
        let accepted = self.disk(past.nodes, id).and_then(|disk| disk.accepted(column.slot));
        let pair = accepted.zip(past.ghost.choosing_ballot(column.slot));
        pair.is_some_and(|(accepted, chose)| {
            accepted.ballot > chose && !column.chosen.contains(&accepted.command)
        })
    }

    /// Returns a sentence that names the first chosen slot that the latest leader does not know to be chosen, if there is one.
    fn leaders_knowledge(&self, past: &Past<'_, Self>) -> Option<String> {
        let servers = self.servers().filter_map(|id| Some((id, server_of(past.nodes, id)?)));
        let leaders = servers.filter(
            |(_, server)| matches!(&server.role, Role::Leader(own) if !self.is_old(past, own.ballot)),
        );
        let (id, leader) = leaders.max_by_key(|(_, server)| server.ballot())?;
        let unknown = Some(leader.chosen + 1).filter(|slot| *slot <= past.ghost.chosen().last_index())?;
        Some(format!(" The leader {} does not yet know that slot {unknown} is chosen.", past.name(id)))
    }

    /// Returns a sentence on a follower that knows of a chosen slot beyond a gap, if there is one. Prefers the node of the current step.
    fn followers_knowledge(&self, past: &Past<'_, Self>) -> Option<String> {
        past.actor().into_iter().chain(self.servers()).find_map(|id| {
            let server = server_of(past.nodes, id).filter(|server| server.role == Role::Follower)?;
            let (slot, gap) = (server.beyond_gap.first()?, server.chosen + 1);
            Some(format!(" {} knows that slot {slot} is chosen, but waits for slot {gap}.", past.name(id)))
        })
    }

    /// Describes a violation of safety in the slots shown.
    fn harm(&self, past: &Past<'_, Self>, columns: &[Column]) -> Option<String> {
        let split = columns.iter().find_map(|Column { slot, chosen }| match chosen[..] {
            [one, other, ..] => Some(format!("Two values are chosen in slot {slot}: {one} and {other}.")),
            _ => None,
        });
        split.or_else(|| {
            marked_first(past.example(), self.n).into_iter().find_map(|id| {
                let (name, server) = (past.name(id), server_of(past.nodes, id)?);
                if let Some(Column { slot, .. }) = columns.iter().find(|column| is_mistaken(past, id, column))
                {
                    return Some(format!(
                        "{name} believes its value in slot {slot} is chosen, but it is not."
                    ));
                }
                if let Some(Column { slot, .. }) = columns.iter().find(|column| self.has_strayed(past, id, column)) {
                    return Some(format!("Slot {slot} is chosen, yet {name} has accepted another value there at a higher ballot."));
                }
                if let Some(early) = server.early.first() {
                    return Some(format!("{name} has applied slot {early} before slot {}.", server.last_applied + 1));
                }
                let count = server.applied.last_index();
                (count > 0 && past.ghost.chosen().digest_at(count)? != server.applied.digest())
                    .then(|| format!("{name} has not applied the chosen values in the order of their slots."))
            })
        })
    }
}

/// Declares the nodes of a violation of `chosen-stays`, whose text names none: the servers that have accepted the rival command.
pub(super) fn example(step: &Observation<'_, MultiPaxos>, source: ExampleSource) -> Option<ExampleDetails> {
    if source != ExampleSource::Property("chosen-stays") {
        return None;
    }
    let (slot, ballot, _) = step.ghost.news(step.actor?)?.strayed?;
    let accepted_at = |id| Some(server_of(step.nodes, id)?.disk.accepted(slot)?.ballot);
    let mut details = ExampleDetails::default();
    details.nodes = Some(step.protocol.servers().filter(|id| accepted_at(*id) == Some(ballot)).collect());
    Some(details)
}

/// Returns the chosen values that server `id` has copied from a leader in the recent steps, each with its slot.
/// The disk stores a copied value like an acceptance, but the server did not vote for it at that ballot.
fn copied_values(past: &Past<'_, MultiPaxos>, id: NodeId) -> Vec<(Slot, Accepted)> {
    let mut copied = vec![];
    for step in past.steps {
        if let Some((_, _, msg)) = &step.message
            && let Msg::Decision(decision) = &**msg
            && let Some(change) = step.change.as_ref().filter(|change| change.node == id)
            && let Cell::Up(Node::Server(before)) = &*change.before
            && let Cell::Up(Node::Server(after)) = &*change.after
        {
            let slots = (decision.first..).take(decision.commands.len());
            let changed = slots.filter(|slot| before.disk.accepted(*slot) != after.disk.accepted(*slot));
            copied.extend(changed.filter_map(|slot| Some((slot, *after.disk.accepted(slot)?))));
        }
    }
    copied
}

/// Returns whether the server wrongly believes that its command was chosen.
fn is_mistaken(past: &Past<'_, MultiPaxos>, id: NodeId, column: &Column) -> bool {
    let server = server_of(past.nodes, id).filter(|server| server.knows_chosen(column.slot));
    let accepted = server.and_then(|server| server.disk.accepted(column.slot));
    accepted.is_some_and(|accepted| !column.chosen.contains(&accepted.command))
}

fn chosen_row(columns: &[Column], note: String) -> Row {
    let last_chosen = columns.iter().rposition(|column| !column.chosen.is_empty());
    let cells = columns.iter().enumerate().map(|(index, column)| {
        let cell = match column.chosen[..] {
            [] if Some(index) < last_chosen => GridCell::new(Look::Pending, "gap"),
            [] => GridCell::new(Look::Pending, "open"),
            [command] => GridCell::new(Look::Solid, command.to_string()).toned(Tone::B),
            [one, other, ..] => GridCell::new(Look::Harm, one.to_string()).noting(format!("& {other}")),
        };
        (index, cell)
    });
    let mut row = Row::new(Heading::new("chosen", note), cells);
    row.is_highlighted = true;
    row
}

/// Returns a sentence on how much of the log is chosen. Slots up to `prefix` are chosen, and `last` is the last slot in use.
fn progress(prefix: Slot, last: Slot, columns: &[Column]) -> String {
    let next = prefix + 1;
    let ahead = columns.iter().find(|column| column.slot > next && !column.chosen.is_empty());
    match (ahead, prefix) {
        (Some(Column { slot, .. }), _) => {
            format!("Slot {slot} is chosen, but must not be applied until the gap at slot {next} is filled.")
        }
        _ if last == 0 => "The log is empty.".into(),
        (None, 1..) if last > prefix => {
            format!("The log is chosen up to slot {prefix}. Slot {next} is open.")
        }
        _ if last > prefix => {
            format!("Slot {next} is open: no majority has accepted a value there in one ballot.")
        }
        (None, 1) => "Slot 1 is chosen: a majority accepted it.".into(),
        (None, _) => format!("Slots 1 to {prefix} are chosen, with no gap."),
    }
}
