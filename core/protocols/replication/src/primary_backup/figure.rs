//! The figure of primary-backup: the servers' logs aligned, with each backup's lag, the acknowledged position and lost writes.

use super::annotations::command;
use super::message::{Asked, Msg, Told};
use super::properties::leaves_primary;
use super::state::{LOST_MAX, Store, Update};
use super::{Mode, Node, PrimaryBackup};
use playground_engine::id::NodeId;
use playground_engine::protocol::Past;
use playground_engine::toolkit::client::ReplyOutcome;
use playground_engine::toolkit::pictures::{blamed, failure, new_harm};
use playground_engine::view::figure::grid::{Grid, GridCell, Heading, Layout, Look, Marker, Row};
use playground_engine::view::figure::{Figure, FigureBody};
use std::collections::BTreeMap;

/// The number of past steps that are searched for the replies to clients.
pub(super) const STEPS: u64 = 300;
/// Minimum number of log positions drawn.
const ENTRIES_MIN: u64 = 5;
/// Maximum number of log positions drawn. The latest positions are shown.
const ENTRIES_MAX: u64 = 16;

impl PrimaryBackup {
    /// Returns the logs of all servers.
    pub(super) fn aligned_logs(&self, past: &Past<'_, Self>) -> Figure {
        let log = past.ghost.tracker.0.acknowledged();
        let is_answered =
            |position: &u64| log.get(*position).is_some_and(|update| !self.is_unanswered(past, update));
        let acknowledged = (1..=log.last_index()).rfind(is_answered).unwrap_or(0);
        let lost = self.lost_by_position(past);
        let ends = self.servers().iter().filter_map(|id| Some(self.store(past.nodes, id)?.log.last_index()));
        let last = ends.chain(lost.keys().copied()).fold(acknowledged, u64::max);
        let first = last.saturating_sub(ENTRIES_MAX) + 1;

        let diverged = self.servers().iter().filter(|id| self.divergence(past, *id).is_some());
        let diverged = blamed(past.example(), diverged.collect());
        let mut rows: Vec<_> =
            self.servers().iter().map(|id| self.log_row(past, id, first, diverged.contains(&id))).collect();
        let lost_cells = lost.range(first..).map(|(position, update)| {
            ((position - first) as usize, GridCell::new(Look::Harm, update.call.to_string()).noting("lost"))
        });
        let lost_count = past.ghost.tracker.0.lost_count();
        if !lost.is_empty() {
            rows.push(
                Row::new(Heading::new("lost", count(lost_count, "write", "writes")), lost_cells)
                    .starting_group(),
            );
        }
        let headings = (first..=last.max(ENTRIES_MIN)).map(|position| {
            let mut heading = Heading::new(position.to_string(), "");
            heading.is_subject = past.subject.number("entry") == Some(position);
            heading
        });
        let mut grid = Grid::new(Layout::Strips, "entry", headings.collect(), rows);
        let label = match (acknowledged, lost_count) {
            (0, _) => String::new(),
            (_, 0) => format!("acknowledged up to entry {acknowledged}"),
            // The lost writes were acknowledged too, and may lie beyond the line.
            _ => format!("current log: acknowledged up to entry {acknowledged}"),
        };
        grid.marker = Some(Marker { after: (acknowledged + 1).saturating_sub(first) as usize, label });
        grid.legend = vec![
            GridCell::new(Look::Solid, "acknowledged"),
            GridCell::new(Look::Outline, "not acknowledged to the client"),
            GridCell::new(Look::Struck, "primary lacks it"),
        ];
        let harm = match (lost.is_empty(), diverged.is_empty()) {
            (true, true) => None,
            (true, false) => Some("differs"),
            (false, true) => Some("lost"),
            (false, false) => Some("lost or differs"),
        };
        grid.legend.extend(harm.map(|text| GridCell::new(Look::Harm, text)));
        if first > 1 {
            grid.omitted = format!("Shown from entry {first} on.");
        }
        let title = match self.mode {
            _ if self.is_early => "The logs under early acknowledgement",
            Mode::Sync => "The logs under synchronous replication",
            Mode::SemiSync => "The logs under semi-synchronous replication",
            Mode::Async => "The logs under asynchronous replication",
        };
        let figure = Figure::new(title, FigureBody::Grid(grid)).about(past.subject.clone());
        let divergence = || {
            let (from, backup, primary) = self.divergence(past, *diverged.first()?)?;
            Some(format!(
                "From entry {from} on, the log of {} differs from that of its primary {}.",
                past.name(backup),
                past.name(primary)
            ))
        };
        match loss(past, &lost).or_else(divergence).or_else(|| new_harm(past.example(), past.step)) {
            Some(harm) => figure.warning(harm),
            None => figure.concluding(self.replication_status(past)),
        }
    }

    /// Returns whether no primary has sent the result of an update of an earlier view. A new primary replies only to a retry.
    fn is_unanswered(&self, past: &Past<'_, Self>, update: &Update) -> bool {
        if update.view >= self.in_force(past.nodes).number {
            return false;
        }
        let is_requested = past.messages.iter().any(|sent| {
            sent.from == update.client
                && matches!(*sent.msg, Msg::Request { command: Asked(ask) } if ask.sequence == update.sequence)
        });
        let is_answered = past.messages.iter().any(|sent| {
            sent.to == update.client
                && matches!(&*sent.msg, Msg::Reply { answer: Told(reply) }
                    if reply.sequence == update.sequence && matches!(reply.outcome, ReplyOutcome::Applied(_)))
        });
        is_requested && !is_answered
    }

    /// If the log of backup `id` is not a prefix of its primary's log, returns `(first differing log index, backup, primary)`.
    fn divergence(&self, past: &Past<'_, Self>, id: NodeId) -> Option<(u64, NodeId, NodeId)> {
        leaves_primary(self, past.ghost, past.nodes, id).filter(|(_, backup, _)| *backup == id)
    }

    /// Returns the lost writes that a disk still holds or has recorded, by their positions in the log.
    fn lost_by_position(&self, past: &Past<'_, Self>) -> BTreeMap<u64, Update> {
        let mut lost = BTreeMap::new();
        for (id, store) in self.servers().iter().filter_map(|id| Some((id, self.store(past.nodes, id)?))) {
            lost.extend(store.lost.iter().copied());
            lost.extend(
                self.doomed(past.nodes, id, store)
                    .take(LOST_MAX)
                    .map(|(position, update)| (position, *update)),
            );
        }
        lost
    }

    /// Returns the primary of the current view and its disk, unless that disk has lost the view.
    fn current_primary<'a>(&self, past: &Past<'a, Self>) -> Option<(NodeId, &'a Store)> {
        let view = self.in_force(past.nodes);
        let store = self.store(past.nodes, view.primary)?;
        (view.number > 0 && store.view.number >= view.number).then_some((view.primary, store))
    }

    /// Returns the row of a server, from the log position `first` on. Entries that differ from the primary's are red if `is_blamed`.
    fn log_row(&self, past: &Past<'_, Self>, id: NodeId, first: u64, is_blamed: bool) -> Row {
        let empty = Store::default();
        let store = self.store(past.nodes, id).unwrap_or(&empty);
        let kept = self.kept(past.nodes, store);
        let acknowledged = store.log.common_prefix(past.ghost.tracker.0.acknowledged());
        let is_lost = |position| self.doomed(past.nodes, id, store).any(|(doomed, _)| doomed == position);
        let differs_from = self.divergence(past, id).map_or(u64::MAX, |(from, ..)| from);
        let is_logged_again = |old: &Update| {
            let is_same = |(_, new): (u64, &Update)| (new.client, new.sequence) == (old.client, old.sequence);
            self.current_primary(past).is_some_and(|(_, primary)| primary.log.iter_from(first).any(is_same))
        };
        let differing = if is_blamed { Look::Harm } else { Look::Text };
        let entries = store.log.iter_from(first).map(|(position, update)| {
            let text = command(update.call);
            let cell = match () {
                () if position <= acknowledged && self.is_unanswered(past, update) => {
                    GridCell::new(Look::Outline, text)
                }
                () if position <= acknowledged => GridCell::new(Look::Solid, text),
                () if position >= differs_from => GridCell::new(differing, text).noting("differs"),
                () if position <= kept => GridCell::new(Look::Outline, text),
                () if is_lost(position) => GridCell::new(Look::Harm, text).noting("lost"),
                () if is_logged_again(update) => GridCell::new(Look::Struck, text).noting("old copy"),
                () => GridCell::new(Look::Struck, text),
            };
            ((position - first) as usize, cell)
        });
        let lag = self.current_primary(past).and_then(|(_, primary)| {
            let (from, end) = (first.max(store.log.last_index() + 1), primary.log.last_index());
            let lag = end - store.log.common_prefix(&primary.log);
            let span = (end + 1).checked_sub(from).filter(|span| *span > 0)?;
            // Entries that differ from the primary's count too, but the arrow does not span them.
            let differing = store.log.last_index() - store.log.common_prefix(&primary.log);
            let text = if differing > 0 { format!("lacks {lag}") } else { format!("lag {lag}") };
            let cell = GridCell::new(Look::Distance, text).spanning(span as usize);
            Some(((from - first) as usize, cell))
        });
        let role = match past.nodes.state(id) {
            None if self.current_primary(past).is_some_and(|(primary, _)| primary == id) => {
                "crashed, primary"
            }
            None => "crashed",
            Some(_) => self.role(past, id).0,
        };
        Row::new(Heading::new(past.name(id), role), entries.chain(lag))
    }

    /// Says how far the backups are behind, and what a failover would lose.
    fn replication_status(&self, past: &Past<'_, Self>) -> String {
        let active = self.in_force(past.nodes).number;
        let Some((id, primary)) = self.current_primary(past) else {
            return match active {
                0 => "The monitor has no active view.".into(),
                _ => format!("The primary of view {active} has lost the log of that view."),
            };
        };
        let (name, last) = (past.name(id), primary.log.last_index());
        let copied = |other: NodeId| {
            self.store(past.nodes, other).map_or(0, |store| store.log.common_prefix(&primary.log))
        };
        let others = || self.servers().without(id).iter();
        let acknowledged = primary.log.common_prefix(past.ghost.tracker.0.acknowledged());
        let uncopied = primary.log.iter_from(others().map(copied).max().unwrap_or(0) + 1);
        let exposed = uncopied
            .filter(|(position, update)| *position <= acknowledged && !self.is_unanswered(past, update))
            .count() as u64;
        let leads =
            |other: &NodeId| past.nodes.state(*other).and_then(Node::server).is_some_and(|own| own.leads);
        if let Some(old) = others().find(leads) {
            return format!(
                "{name} is the primary of view {active}, but {} still believes that it is the primary.",
                past.name(old)
            );
        }
        match others().min_by_key(|other| copied(*other)).filter(|slowest| copied(*slowest) < last) {
            _ if exposed == 0 && past.nodes.state(id).is_none() => format!("The primary {name} has crashed."),
            _ if exposed == 0 && primary.view.number > active => format!(
                "View {}, with {} as its primary, is not active.",
                primary.view.number,
                past.name(primary.view.primary)
            ),
            _ if exposed == 0 && !leads(&id) => {
                format!("{name} is the primary of view {active}, but is not accepting requests now.")
            }
            _ if self.lacks_backups(primary.view) => {
                format!("The primary {name} has too few backups, so it acknowledges nothing more.")
            }
            _ if last == 0 => format!("The primary {name} has an empty log."),
            _ if exposed > 0 => {
                let entries = count(exposed, "acknowledged entry is", "acknowledged entries are");
                // Only a member of the view can take over.
                if self.in_force(past.nodes).members.count() > 1 {
                    format!("{entries} only on {name}, and would be lost in a failover.")
                } else {
                    format!("{entries} only on the disk of {name}.")
                }
            }
            Some(slowest) => {
                let lag = count(last - copied(slowest), "entry", "entries");
                let length = self.store(past.nodes, slowest).map_or(0, |store| store.log.last_index());
                if length > copied(slowest) {
                    format!("{} lacks {lag} that the primary {name} has.", past.name(slowest))
                } else if past.nodes.state(slowest).is_none() {
                    format!("{} is down, and lags {lag} behind the primary {name}.", past.name(slowest))
                } else {
                    format!("{} lags {lag} behind the primary {name}.", past.name(slowest))
                }
            }
            None => match others().find(|other| past.nodes.state(*other).is_none()) {
                Some(crashed) => format!(
                    "{} is down. The primary is {name}, and no running server lags behind it.",
                    past.name(crashed)
                ),
                None => format!("Every server has all of the log of the primary {name}: there is no lag."),
            },
        }
    }
}

/// Returns the warning about lost writes, if there are any. The warning begins with the failed property, if there is one.
fn loss(past: &Past<'_, PrimaryBackup>, lost: &BTreeMap<u64, Update>) -> Option<String> {
    let only = lost.values().next().filter(|_| lost.len() == 1);
    let loss = match (past.ghost.tracker.0.lost_count(), only) {
        (0, _) => return None,
        (1, Some(Update { call, client, .. })) if past.is_marked(*client) => {
            format!("The write {call} was acknowledged to {}, and is lost.", past.name(*client))
        }
        (1, Some(Update { call, .. })) => format!("The acknowledged write {call} is lost."),
        (total, _) => format!("{} lost.", count(total, "acknowledged write is", "acknowledged writes are")),
    };
    Some(match failure(past.example()) {
        Some(failure) => format!("{failure} {loss}"),
        None => loss,
    })
}

/// Formats a count with the singular or the plural.
fn count(count: u64, one: &str, many: &str) -> String {
    format!("{count} {}", if count == 1 { one } else { many })
}
