//! The figure's rows: each server's log, vote and configuration.

use super::{Cluster, leadership, tone};
use crate::raft::message::{Command, Entry};
use crate::raft::state::{Config, Index, Leader, Role, Server, ServerDisk, ServerSet};
use crate::raft::view::role_word;
use playground_engine::id::NodeId;
use playground_engine::toolkit::log::Log;
use playground_engine::toolkit::pictures::{blamed, new_harm};
use playground_engine::view::figure::grid::{GridCell, Heading, Look};
use playground_engine::view::figure::logs::{LogRow, Logs};
use playground_engine::view::figure::{Figure, FigureBody};
use std::ops::Range;

/// Maximum number of log indices shown: the 12 of the paper's Figure 7, plus one.
const INDICES_MAX: u64 = 13;
/// Maximum total number of entries shown in the servers' logs, which bounds the cost of drawing a step.
const ENTRIES_MAX: u64 = 96;

impl Cluster<'_> {
    /// Builds the figure that shows the logs of all servers.
    pub(in crate::raft) fn figure(&self) -> Figure {
        let servers = || self.raft.servers();
        let ends = servers().filter_map(|id| Some(self.disk(id)?.log.last_index()));
        let last = ends.fold(self.past.ghost.committed().last_index(), Index::max);
        let losers =
            blamed(self.past.example(), servers().filter(|id| self.lost_at(*id).is_some()).collect());
        let loss = losers.first().and_then(|id| Some((*id, self.lost_at(*id)?)));
        let has_configs =
            self.raft.first_members() < self.raft.n || self.running().any(|(_, s)| s.config_index > 0);

        let mut logs = Logs::default();
        logs.focus = self.past.subject.number("index").or(loss.map(|(_, index)| index));
        logs.is_given = self.past.ghost.has_given_logs;
        logs.divergence = self.divergence();
        logs.indices = logs.part_of(1..last + 2, INDICES_MAX.min(ENTRIES_MAX / self.raft.n as u64));
        logs.fact_titles = if has_configs { vec!["voted for", "voters"] } else { vec!["voted for"] };
        logs.rows = servers().map(|id| self.row(id, &logs.indices, has_configs, &losers)).collect();
        logs.rows.extend(
            loss.and_then(|(id, _)| self.disk(id)).map(|disk| self.committed_row(&logs.indices, disk)),
        );
        let title = if self.past.ghost.has_given_logs {
            "The terms in each server’s log"
        } else {
            "The log of each server"
        };
        let figure = Figure::new(title, FigureBody::Logs(logs)).about(self.past.subject.clone());
        match self.harm(loss).or_else(|| new_harm(self.past.example(), self.past.step)) {
            Some(harm) => figure.warning(harm),
            None => figure.concluding(self.conclusion()),
        }
    }

    /// Returns the first index at which two servers have different entries.
    fn divergence(&self) -> Option<Index> {
        let logs = || self.raft.servers().filter_map(|id| Some(&self.disk(id)?.log));
        let longest = logs().max_by_key(|log| log.last_index())?;
        let first_difference = |log: &Log<Entry>| {
            Some(log.common_prefix(longest) + 1)
                .filter(|index| log.get(*index).is_some() && longest.get(*index).is_some())
        };
        logs().filter_map(first_difference).min()
    }

    /// Builds the row of server `id`. An entry that replaces a committed entry is red if the server has committed it too,
    /// or is one of `losers`. Once the original is in no log, a committed replacement is drawn as committed, so that the
    /// original stands out in [`Self::committed_row`].
    fn row(&self, id: NodeId, indices: &Range<Index>, has_configs: bool, losers: &[NodeId]) -> LogRow {
        let (mut row, server) = (LogRow::default(), self.server(id));
        row.heading = Heading::new(self.past.name(id), "crashed");
        if let Some(s) = server {
            row.leads = s.leads() && !self.is_old(s.disk.current_term);
            row.heading.note = if s.leads() && !row.leads { "old leader" } else { role_word(id, s) }.into();
            row.commit_index = s.commit_index;
            let drawn =
                |disk: &ServerDisk| (disk.current_term, disk.voted_for, disk.log.base(), disk.log.digest());
            row.is_changed = self
                .before(id)
                .is_some_and(|old| old.commit_index != s.commit_index || drawn(&old.disk) != drawn(&s.disk));
        }
        let leader = self.leader().filter(|(_, s)| !row.leads && s.config.members().has(id));
        row.next_index = leader.and_then(|(_, s)| Some(leadership(s)?.progress[id.index()].next_index));
        let Some(disk) = self.disk(id) else { return row };

        let (committed, lost) = (self.committed_in(disk), self.lost_at(id));
        let last_committed = self.past.ghost.committed().last_index();
        row.last_index = disk.log.last_index();
        row.entries = self.entries(disk, indices, &|index| match lost {
            _ if index <= committed => Look::Solid,
            Some(_) if index <= row.commit_index && self.is_erased(index) => Look::Solid,
            _ if index <= row.commit_index && self.differs(disk, index) => Look::Harm,
            Some(_) if self.differs(disk, index) && losers.contains(&id) => Look::Harm,
            Some(_) if self.differs(disk, index) => Look::Struck,
            Some(_) if index <= last_committed.max(row.commit_index) => Look::Solid,
            None if committed < last_committed => Look::Struck,
            _ => Look::Pending,
        });
        row.facts = vec![self.vote(id, disk)];
        if has_configs {
            let stored = || disk.config_at(row.last_index, self.raft.first_config()).0;
            row.facts.push(voters(server.map_or_else(stored, |s| s.config)));
        }
        row
    }

    /// Builds an extra row with the entries as originally committed, highlighting those that `loser` lacks, which may survive in no log.
    fn committed_row(&self, indices: &Range<Index>, loser: &ServerDisk) -> LogRow {
        let disk = self.committed_disk();
        let mut row = LogRow::default();
        row.heading = Heading::new("as first", "committed");
        row.last_index = disk.log.last_index();
        row.entries = self.entries(&disk, indices, &|index| {
            if self.differs(loser, index) { Look::Harm } else { Look::Solid }
        });
        row
    }

    /// Returns whether an entry was committed at `index`, but is missing from or different in `disk`'s log. Ignores compacted entries.
    fn differs(&self, disk: &ServerDisk, index: Index) -> bool {
        let committed = self.past.ghost.committed().get(index);
        index > disk.log.base() && committed.is_some() && committed != disk.log.get(index)
    }

    /// Returns whether the entry that was first committed at `index` is in no server's log.
    fn is_erased(&self, index: Index) -> bool {
        self.raft.servers().filter_map(|id| self.disk(id)).all(|disk| self.differs(disk, index))
    }

    /// Returns a disk whose log has the entries as originally committed.
    fn committed_disk(&self) -> ServerDisk {
        ServerDisk { log: self.past.ghost.committed().clone(), ..ServerDisk::default() }
    }

    /// Returns the index and label of the first committed entry, from index `from` on, that server `id` has replaced.
    /// Skips no-ops and given entries.
    pub(super) fn replaced_command(&self, id: NodeId, from: Index) -> Option<(Index, String)> {
        let (disk, committed) = (self.disk(id)?, self.committed_disk());
        (from..=disk.log.last_index()).find_map(|index| {
            let command = &committed.log.get(index)?.command;
            let is_replaced = !matches!(command, Command::NoOp | Command::Given) && self.differs(disk, index);
            is_replaced.then(|| (index, self.label(&committed, index, command)))
        })
    }

    /// Returns the label of `command`, which is at `index` in `disk`'s log.
    fn label(&self, disk: &ServerDisk, index: Index, command: &Command) -> String {
        match command {
            Command::Config(config) => change(disk.config_at(index - 1, self.raft.first_config()).0, *config),
            _ => command.to_string(),
        }
    }

    fn entries(
        &self,
        disk: &ServerDisk,
        indices: &Range<Index>,
        look: &dyn Fn(Index) -> Look,
    ) -> Vec<(Index, GridCell)> {
        let (mut cells, base) = (vec![], disk.log.base());
        // A stale entry takes the last of the snapshot's columns.
        let span = base - u64::from(disk.stale_entry.is_some());
        if span >= indices.start {
            let cell = GridCell::new(look(base), "snapshot").noting(format!("up to {base}"));
            cells.push((1, cell.spanning(span as usize)));
        }
        if let Some(term) = disk.stale_entry.filter(|_| indices.contains(&base)) {
            cells.push((
                base,
                GridCell::new(Look::Pending, "stale").toned(tone(term)).noting(format!("term {term}")),
            ));
        }
        for index in indices.clone() {
            let Some(Entry { term, command }) = disk.log.get(index) else { continue };
            // Given entries have no known commands, so such a run shows only terms, as the paper's Figure 7 does.
            let cell = match self.past.ghost.has_given_logs {
                true => GridCell::new(look(index), term.to_string()),
                false => GridCell::new(look(index), self.label(disk, index, command))
                    .noting(format!("term {term}")),
            };
            cells.push((index, cell.toned(tone(*term))));
        }
        cells
    }

    /// Returns the table cell with a server's vote in its current term, highlighted if the current step concerns that term's election.
    fn vote(&self, id: NodeId, disk: &ServerDisk) -> GridCell {
        let term = disk.current_term;
        let look = if self.past.subject.number("term") == Some(term.0) { Look::Outline } else { Look::Text };
        // A vote that the disk has lost is still counted by its candidate.
        let counts_it = |s: &Server| match s.role {
            Role::Candidate(votes) | Role::Leader(Leader { votes, .. }) => {
                s.disk.current_term == term && votes.granted.has(id)
            }
            _ => false,
        };
        let other = self.running().find(|(candidate, s)| Some(*candidate) != disk.voted_for && counts_it(s));
        let cell = match (other.map(|(candidate, _)| candidate).or(disk.forgotten), disk.voted_for) {
            (Some(first), Some(second)) if first != second => {
                GridCell::new(Look::Harm, format!("{first} & {second}"))
            }
            (_, Some(candidate)) => GridCell::new(look, candidate.to_string()),
            (Some(first), None) => return GridCell::new(Look::Struck, first.to_string()).noting("forgotten"),
            (None, None) if term.0 == 0 => return GridCell::new(Look::Text, ""),
            (None, None) => GridCell::new(Look::Text, "nobody"),
        };
        cell.toned(tone(term)).noting(format!("term {term}"))
    }
}

/// Returns the label of the log entry that changes the configuration from `before` to `after`, such as `add n4` or `C_old,new`.
fn change(before: Config, after: Config) -> String {
    let (added, removed) = (after.voters.minus(before.voters), before.members().minus(after.members()));
    match () {
        () if after.is_joint() => "C_old,new".into(),
        () if before.is_joint() => "C_new".into(),
        () if !added.is_empty() => format!("add {added}"),
        () if !removed.is_empty() => format!("remove {removed}"),
        () => format!("learner {}", after.learners.minus(before.learners)),
    }
}

/// Returns the table cell that lists the voters of `config`, both old and new if it is joint.
fn voters(config: Config) -> GridCell {
    let (old, new) = (ranges(config.old), ranges(config.voters));
    match config.is_joint() {
        true => GridCell::new(Look::Text, format!("old {old}")).noting(format!("new {new}")),
        false => GridCell::new(Look::Text, new),
    }
}

/// Formats `set` with consecutive servers collapsed into ranges, such as `n1–n3 n5`.
fn ranges(set: ServerSet) -> String {
    let (mut parts, mut ids) = (vec![], set.iter().peekable());
    while let Some(first) = ids.next() {
        let mut last = first;
        while let Some(next) = ids.next_if(|next| next.0 == last.0 + 1) {
            last = next;
        }
        parts.push(if first == last { first.to_string() } else { format!("{first}–{last}") });
    }
    parts.join(" ")
}
