//! The properties of primary-backup replication, checked after every step.

use super::anomalies::Tracker;
use super::state::{Monitor, Server, Update, View};
use super::{Mode, Node, PrimaryBackup};
use playground_engine::prelude::*;
use playground_engine::protocol::{Assumption, DiskLoss};
use playground_engine::toolkit::log::Log;
use playground_engine::toolkit::shown::Shown;

type All = Nodes<PrimaryBackup>;

properties! { PrimaryBackup;
    "ok-survives" = "Under sync and semi-sync, the primary of the current view has every update that was ever acknowledged, whenever \
         it accepts commands (Alsberg and Day 1976).", ok_survives;
    "one-history" = "Under sync and semi-sync, no two primaries acknowledge different updates with the same number (Budhiraja 1993).",
        |own, ghost, _, _| ghost.clash.filter(|_| own.mode != Mode::Async),
        "{me} acknowledges entry {number}, but a different update was already acknowledged as entry {number}" (number);
    "backups-follow" = "The log of a backup is a prefix of the log of its primary (Alsberg and Day 1976).", leaves_primary,
        "from entry {from} on, the log of {backup} differs from that of its primary {primary}" (from, backup, primary);
    "backups-keep" = "A server discards updates only in a view change, for the log of a later view (Liskov and Cowling 2012 §4.2).",
        |_, ghost, _, _| ghost.discarded.0,
        "{me} discards updates from its log, which reached entry {last}, while still in view {view}" (last, view);
    goal "copies-agree" = "Once faults have ended, one view with all servers is active, all have the same log, and all of it is \
         acknowledged. That requires disks that have lost nothing, and at least the minimum of backups.",
        within 20 * S, copies_agree;
}

pub(super) const ASSUMPTIONS: &[Assumption<PrimaryBackup>] = &[
    Assumption {
        id: "synchronous-mode",
        text: "the primary waits for backups before it acknowledges a write",
        properties: &["ok-survives", "one-history"],
        violated: |step| (step.protocol.mode == Mode::Async).then(|| "the mode is async".into()),
        ..Assumption::DEFAULT
    },
    Assumption {
        text: "the disks of the servers and the monitor keep what was written to them",
        violated: |step| {
            let (node, _) = step.nodes.disk_loss()?;
            let is_client = !step.protocol.servers().has(node) && node != step.protocol.monitor();
            (Assumption::durable_disks(&[]).violated)(step).filter(|_| !is_client)
        },
        ..Assumption::durable_disks(&["ok-survives", "one-history", "backups-follow"])
    },
];

/// Acknowledged updates, by any primary.
#[derive(Debug, Clone, Default, Hash)]
pub struct Ghost {
    acknowledged: Log<Update>,
    /// The first log position at which the last step acknowledged a different update than was acknowledged before, if any.
    clash: Option<u64>,
    /// Each server's log after its last step. It follows from the nodes, so it is not hashed.
    logs: Shown<Vec<Option<LogEnd>>>,
    /// If the last step discarded updates without a view change: the previous length of the log, and the view number.
    discarded: Shown<Option<(u64, u32)>>,
    pub(super) tracker: Shown<Tracker>,
}

/// The view, length and digest of a log.
#[derive(Debug, Clone, Copy)]
struct LogEnd {
    view: u32,
    last: u64,
    digest: u64,
}

impl LogEnd {
    fn of(own: &PrimaryBackup, nodes: &All, server: NodeId) -> Option<Self> {
        let store = own.store(nodes, server)?;
        Some(Self { view: store.view.number, last: store.log.last_index(), digest: store.log.digest() })
    }
}

impl Ghost {
    pub(super) fn observe(&mut self, own: &PrimaryBackup, nodes: &All, actor: NodeId) {
        if nodes.disk_loss().is_some_and(|(id, loss)| loss == DiskLoss::Unwritten && own.servers().has(id)) {
            // The server's replies were waiting for its disk write, so no node has received them.
            self.acknowledged.truncate(own.acknowledged_on_disks(nodes, &self.acknowledged));
        }
        self.observe_acknowledged(nodes, actor);
        self.observe_log(own, nodes, actor);
        if nodes.now().is_some() {
            self.tracker.0.observe(own, nodes, actor);
        }
    }

    /// Recomputes `logs`, which is not hashed, from the nodes.
    pub(super) fn refresh(&mut self, own: &PrimaryBackup, nodes: &All) {
        self.logs.0 = own.servers().iter().map(|id| LogEnd::of(own, nodes, id)).collect();
    }

    fn observe_log(&mut self, own: &PrimaryBackup, nodes: &All, actor: NodeId) {
        self.discarded.0 = None;
        self.logs.0.resize(own.n, None);
        let Some(end) = self.logs.0.get_mut(actor.index()) else { return };
        let before = std::mem::replace(end, LogEnd::of(own, nodes, actor));
        let (Some(before), Some(store), None) = (before, own.store(nodes, actor), nodes.disk_loss()) else {
            return;
        };
        if store.view.number <= before.view && store.log.digest_at(before.last) != Some(before.digest) {
            self.discarded.0 = Some((before.last, store.view.number));
        }
    }

    fn observe_acknowledged(&mut self, nodes: &All, actor: NodeId) {
        self.clash = None;
        let server = nodes.state(actor).and_then(Node::server).filter(|server| server.leads);
        let Some(Server { store, .. }) = server else { return };
        let both = self.acknowledged.last_index().min(store.acknowledged);
        if store.log.digest_at(both) != self.acknowledged.digest_at(both) {
            let common = store.log.common_prefix(&self.acknowledged);
            self.clash = Some(common + 1);
            self.acknowledged.truncate(common);
        }
        let new = store.log.iter_from(self.acknowledged.last_index() + 1);
        for (_, update) in new.take_while(|(number, _)| *number <= store.acknowledged) {
            self.acknowledged.append(*update);
        }
    }
}

fn ok_survives(own: &PrimaryBackup, ghost: &Ghost, nodes: &All, _: NodeId) -> Verdict {
    let Some(primary) = own.leader(nodes).filter(|_| own.mode != Mode::Async) else {
        return Ok(());
    };
    let (log, acknowledged) = (&primary.store.log, &ghost.acknowledged);
    if log.digest_at(acknowledged.last_index()) == Some(acknowledged.digest()) {
        return Ok(());
    }
    let View { number, primary, .. } = primary.store.view;
    let lost = log.common_prefix(acknowledged) + 1;
    let what = acknowledged.get(lost).map_or_else(String::new, |update| format!(", {}", update.call));
    let primary = nodes.say(primary);
    Err(format!(
        "{primary} is the primary of view {number} without entry {lost}{what}, which was acknowledged"
    ))
}

/// Finds a backup whose log is not a prefix of its primary's log, where `actor` is one of the two servers.
/// Returns `(first differing log index, backup, primary)`.
pub(super) fn leaves_primary(
    own: &PrimaryBackup,
    _: &Ghost,
    nodes: &All,
    actor: NodeId,
) -> Option<(u64, NodeId, NodeId)> {
    own.servers().iter().find_map(|id| {
        let backup = own.store(nodes, id).filter(|backup| actor == id || actor == backup.view.primary)?;
        let primary = own.store(nodes, backup.view.primary)?;
        // View 0 has no primary, and a primary that has moved on to another view may have a different log by now.
        let is_its_own = backup.view.number > 0 && primary.view.number == backup.view.number;
        let follows = primary.log.digest_at(backup.log.last_index()) == Some(backup.log.digest());
        let from = || backup.log.common_prefix(&primary.log) + 1;
        (is_its_own && !follows).then(|| (from(), id, backup.view.primary))
    })
}

fn copies_agree(own: &PrimaryBackup, nodes: &All) -> bool {
    let Some(Node::Monitor(Monitor { book, change: None, .. })) = nodes.state(own.monitor()) else {
        return false;
    };
    let Some(Server { store: primary, .. }) = own.leader(nodes) else { return false };
    let is_equal = |id: NodeId| {
        let server = nodes.state(id).and_then(Node::server);
        server.is_some_and(|s| (s.store.view, &s.store.log) == (primary.view, &primary.log))
    };
    book.in_force.members == own.servers()
        && primary.acknowledged == primary.log.last_index()
        && own.servers().iter().all(is_equal)
}
