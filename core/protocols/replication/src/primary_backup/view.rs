//! The views of servers, clients and the monitor.

use super::state::{Book, Change, LOST_MAX, Monitor, Report, Server, Store, Update};
use super::{Disk, Node, PrimaryBackup};
use playground_engine::id::NodeId;
use playground_engine::measure::{Milli, Unit};
use playground_engine::protocol::{Cell, Nodes, SoFar};
use playground_engine::toolkit::client::{self, Client};
use playground_engine::toolkit::registers::Call;
use playground_engine::toolkit::servers::ServerSet;
use playground_engine::trace::{Mark, MarkKind};
use playground_engine::value::or;
use playground_engine::view::{
    Answer, Axis, CellState, Fact, Kept, Lead, Lens, LogCell, LogFlag, LogView, NodeView, Notch, Panel,
    PhaseTrack, QuorumView, Rank, SeriesView, Threshold,
};

/// The phases of a change of view.
pub(super) const PHASES: &[&str] = &["compare logs", "state transfer", "active"];

fn ring(purpose: String, of: ServerSet, yes: ServerSet, needed: usize) -> Panel {
    let answer = |node| if yes.has(node) { Answer::Yes } else { Answer::Awaited };
    let notches = of.iter().map(|node| Notch { node, answer: answer(node) }).collect();
    Panel::Quorum(QuorumView { purpose, kept: Kept::Volatile, notches, threshold: Threshold::Of(needed) })
}

impl PrimaryBackup {
    pub(super) fn view_of(&self, nodes: &Nodes<Self>, id: NodeId, lens: &Lens) -> NodeView {
        match nodes.cell(id) {
            Cell::Up(Node::Server(server)) => self.server_view(nodes, id, server, lens),
            Cell::Down(Disk::Server(store)) => self.store_view(nodes, "crashed", store, lens),
            Cell::Up(Node::Monitor(monitor)) => monitor_view(monitor),
            Cell::Down(Disk::Monitor(book)) => book_view(*book),
            Cell::Up(Node::Client(client)) => self.client_view(nodes, id, client),
            Cell::Down(Disk::Client(sequence)) => client::down_view(*sequence),
            Cell::Down(Disk::Empty) => NodeView::new("crashed"),
        }
    }

    fn server_view(&self, nodes: &Nodes<Self>, id: NodeId, s: &Server, lens: &Lens) -> NodeView {
        let (view, in_force) = (s.store.view, self.in_force(nodes));
        let (role, rank) = match () {
            () if s.leads => ("primary", Rank::Leads),
            () if s.store.promised > view.number.max(in_force.number) => ("between views", Rank::Tries),
            () if view.number < in_force.number || view.number == 0 => ("left out", Rank::Plain),
            () if view.primary == id => ("next primary", Rank::Tries),
            () => ("backup", Rank::Plain),
        };
        let mut shown = self.store_view(nodes, role, &s.store, lens).ranked(rank);
        if s.leads && view.number < in_force.number {
            let truth = (in_force.primary, " is, in view ", in_force.number);
            shown = shown.believes("I am the primary", truth);
        }
        let (backups, lacking) = (view.members.without(id), self.lacking(id, s));
        let needed = if s.leads { self.copies(view) } else { backups.count() };
        if rank != Rank::Plain && view.primary == id && needed > 0 && !lacking.is_empty() {
            let purpose = format!("caught up with {}", nodes.say(id));
            shown = shown.with(ring(purpose, backups, backups.minus(lacking), needed));
        }
        if s.leads && self.lacks_backups(view) {
            let facts =
                [Fact::new("backups in its view", backups.count()), Fact::new("minimum", self.copies_min)];
            shown = shown.with(Panel::facts("Requests wait", Kept::Volatile, facts));
        }
        if s.leads {
            let last = s.store.log.last_index();
            let row = |id: NodeId| {
                let has = s.has[id.index()];
                (id, or(has, "unknown"), or(has.map(|has| last.saturating_sub(has)), "unknown"))
            };
            let columns = ["backup", "has", "behind by"];
            shown = shown.with(Panel::table("Backups", Kept::Volatile, columns, backups.iter().map(row)));
        }
        shown.with(Panel::table("State machine", Kept::Volatile, ["key", "value"], s.machine.rows()))
    }

    /// Returns the view of a server's disk: its log, its view numbers and its lost writes.
    fn store_view(&self, nodes: &Nodes<Self>, role: &'static str, store: &Store, lens: &Lens) -> NodeView {
        let facts = [
            Fact::new("log of view", store.view.number),
            Fact::new("rejects views before", store.promised),
            Fact::new("acknowledged up to", store.acknowledged),
        ];
        let shown = NodeView::new(role)
            .headline("view", store.view.number)
            .with(Panel::Log(self.log_view(nodes, store, lens)))
            .with(Panel::facts("On disk", Kept::Durable, facts));
        if store.lost.is_empty() {
            return shown;
        }
        let row = |(number, update): &(u64, Update)| (*number, update.call, update.client);
        let columns = ["number", "write", "acknowledged to"];
        shown.with(Panel::table("Lost writes", Kept::Durable, columns, store.lost.iter().map(row)))
    }

    /// Returns a table of the acknowledged writes that the current primary lacks, whether already discarded or still
    /// on a former primary's disk. Each row links to the step that acknowledged the write.
    pub(super) fn lost_writes(&self, nodes: &Nodes<Self>, marks: &[Mark]) -> Vec<Panel> {
        let (mut rows, mut leads) = (vec![], vec![]);
        let mut add = |by: NodeId, number: u64, update: &Update, before: u64| {
            // A backup can record a loss for its primary.
            let is_election =
                |mark: &&Mark| (mark.kind, mark.number) == (MarkKind::Elected, update.view.into());
            let took_it = marks.iter().find(is_election).and_then(|mark| mark.node);
            let by = took_it.filter(|_| said_ok(marks, by, number, before).is_none()).unwrap_or(by);
            rows.push((update.call, update.client, by));
            let step = said_ok(marks, by, number, before).unwrap_or(0);
            leads.push(Lead::Told { step, to: update.client });
        };
        for (id, _) in nodes.iter() {
            let Some(store) = self.store(nodes, id) else { continue };
            let losses = marks.iter().filter(|mark| (mark.node, mark.kind) == (Some(id), MarkKind::Lost));
            for ((number, update), mark) in store.lost.iter().rev().zip(losses.rev()) {
                add(id, *number, update, mark.step);
            }
            for (number, update) in self.doomed(nodes, id, store).take(LOST_MAX) {
                add(id, number, update, u64::MAX);
            }
        }
        if rows.is_empty() {
            return vec![];
        }
        vec![
            Panel::table("Lost writes", Kept::Durable, ["write", "acknowledged to", "by"], rows)
                .leading(leads),
        ]
    }

    /// Returns the writes, with their log positions, that the former primary `id` has acknowledged and still has, but
    /// the current primary lacks.
    pub(super) fn doomed<'a>(
        &self,
        nodes: &Nodes<Self>,
        id: NodeId,
        store: &'a Store,
    ) -> impl Iterator<Item = (u64, &'a Update)> + use<'a> {
        let said = if store.view.primary == id {
            store.acknowledged.saturating_sub(self.kept(nodes, store))
        } else {
            0
        };
        let lacking = store.log.iter_from(store.acknowledged + 1 - said).take(said as usize);
        lacking.filter(|(_, update)| !matches!(update.call, Call::Get { .. }))
    }

    /// Returns the number of `doomed` writes on all servers. Only the first node reports this gauge; it is `None` for the other nodes.
    pub(super) fn doomed_in_all(&self, nodes: &Nodes<Self>, by: NodeId) -> Option<Milli> {
        let each = self
            .servers()
            .iter()
            .filter_map(|id| Some(self.doomed(nodes, id, self.store(nodes, id)?).count() as u64));
        (by.index() == 0).then(|| Milli::whole(each.sum()))
    }

    /// Returns how many entries of the log in `store` will survive: for a log of an older view, the prefix that the
    /// current primary shares; otherwise all entries.
    pub(super) fn kept(&self, nodes: &Nodes<Self>, store: &Store) -> u64 {
        let in_force = self.in_force(nodes);
        let primary = self
            .store(nodes, in_force.primary)
            .filter(|primary| primary.view.number >= in_force.number && store.view.number < in_force.number);
        primary.map_or(store.log.last_index(), |primary| store.log.common_prefix(&primary.log))
    }

    fn log_view(&self, nodes: &Nodes<Self>, store: &Store, lens: &Lens) -> LogView {
        let last = store.log.last_index();
        let newest = (last + 1).saturating_sub(lens.log_entries_max as u64).max(1);
        let kept = self.kept(nodes, store);
        let cell = |(index, update): (u64, &Update)| LogCell {
            index,
            term: update.view.into(),
            text: update.call.to_string(),
            state: match () {
                () if index > kept => CellState::Doomed,
                () if index <= store.acknowledged => CellState::Committed,
                () => CellState::Uncommitted,
            },
        };
        let cells = store.log.iter_from(lens.log_from.unwrap_or(newest)).take(lens.log_entries_max);
        LogView {
            title: "log",
            kept: Kept::Durable,
            number: "view",
            done: LogView::ACKNOWLEDGED,
            last_index: last,
            cells: cells.map(cell).collect(),
            flags: vec![LogFlag { label: "ok", index: store.acknowledged, kept: Kept::Durable }],
        }
    }

    /// Returns a client's view, which shows a false belief if the primary lacks the client's last acknowledged write.
    fn client_view(&self, nodes: &Nodes<Self>, id: NodeId, c: &Client) -> NodeView {
        let view = client::up_view(c);
        let answered = c.sequence - u32::from(c.outstanding.is_some()).min(c.sequence);
        let write = c.answered.filter(|answered| !matches!(answered.call, Call::Get { .. }));
        let (Some(write), Some(primary)) = (write, self.leader(nodes)) else { return view };
        // A new primary may have the write in its log before it has applied it.
        let is_it = |(_, update): (u64, &Update)| (update.client, update.sequence) == (id, answered);
        let is_logged = primary.store.log.iter_from(primary.applied + 1).any(is_it);
        if is_logged || primary.machine.last_sequence(self.client_position(id)) >= answered {
            return view;
        }
        let truth = ("lost: ", primary.store.view.primary, " does not have it");
        view.believes((write.call, " is done"), truth)
    }

    /// Returns the phase of the latest view change; empty while the monitor is down.
    pub(super) fn phase_track(&self, nodes: &Nodes<Self>) -> Vec<PhaseTrack> {
        let Some(Node::Monitor(monitor)) = nodes.state(self.monitor()) else { return vec![] };
        let current = match &monitor.change {
            Some(Change { chosen: None, .. }) => 0,
            Some(_) => 1,
            None => 2,
        };
        let number = if current == 2 { monitor.book.in_force.number } else { monitor.book.number };
        vec![PhaseTrack::new(format!("view {number}"), PHASES, Some(current))]
    }
}

/// Returns a chart of the slowest backup's replication lag over time.
pub(super) fn lag_curve(so_far: SoFar<'_>) -> Panel {
    Panel::Series(SeriesView {
        title: "Replication lag",
        kept: Kept::Volatile,
        axes: [Axis::new("time", Unit::Micros), Axis::new("updates behind the primary", Unit::Count)],
        curves: vec![so_far.curve("the slowest backup")],
        limits: vec![],
    })
}

/// Returns the step, earlier than step `before`, at which the server `by` acknowledged log entry `number`. The
/// search goes back no further than the server's last loss of writes, or its last acknowledgement of a lower number.
fn said_ok(marks: &[Mark], by: NodeId, number: u64, before: u64) -> Option<u64> {
    let until = marks.partition_point(|mark| mark.step < before);
    let own = marks[..until].iter().rev().filter(|mark| mark.node == Some(by));
    let own = own.filter(|mark| matches!(mark.kind, MarkKind::Decided | MarkKind::Lost));
    own.take_while(|mark| mark.kind == MarkKind::Decided && mark.number >= number)
        .last()
        .map(|mark| mark.step)
}

fn book_view(book: Book) -> NodeView {
    let view = book.in_force;
    let facts = [
        Fact::new("view in force", view.number),
        Fact::new("its primary", or((view.number > 0).then_some(view.primary), "nobody")),
        Fact::new("its members", view.members),
        Fact::new("highest view number", book.number),
    ];
    NodeView::new("monitor").headline("view", view.number).with(Panel::facts("On disk", Kept::Durable, facts))
}

fn monitor_view(m: &Monitor) -> NodeView {
    let shown = book_view(m.book);
    let Some(change) = &m.change else { return shown };
    let row = |report: &Report| (report.server, report.last, report.view);
    let table = Panel::table(
        "Log positions",
        Kept::Volatile,
        ["server", "updates", "of view"],
        change.reports.iter().map(row),
    );
    let yes = change.reports.iter().map(|report| report.server).fold(ServerSet::default(), ServerSet::with);
    let purpose = format!("replies for view {}", m.book.number);
    shown.ranked(Rank::Tries).with(ring(purpose, change.asked, yes, change.asked.count())).with(table)
}
