//! Panels of facts and tables: a node's state on disk and in memory, and the derivation of the quorum size.

use super::Pbft;
use super::describe::{request_phrase, signers};
use super::signing::Signed;
use super::state::{Awaited, Replica, ReplicaDisk};
use playground_engine::protocol::Nodes;
use playground_engine::value::{Phrase, Say, listed};
use playground_engine::view::{Fact, Kept, Panel};

impl Pbft {
    pub(super) fn disk_panel(&self, disk: &ReplicaDisk) -> Panel {
        let state = if disk.is_active() { "active" } else { "waits for its new-view" };
        let mut facts = vec![
            Fact::new("view", (disk.view, ", ", state)),
            Fact::new("primary", self.primary(disk.view)),
            Fact::new("last executed", disk.executed),
            Fact::new("watermarks", ("h = ", disk.stable.seq, ", H = ", self.high(disk))),
        ];
        facts.extend(self.rival_facts(disk));
        Panel::facts("On disk", Kept::Durable, facts)
    }

    pub(super) fn memory_panel(&self, r: &Replica) -> Panel {
        let waiting = r.waiting.iter().map(|request| request_phrase(Some(request))).collect();
        let facts = vec![
            Fact::new("requests waiting", listed(waiting, "none")),
            Fact::new("view-change timeout", playground_engine::time::Time(self.patience_us(r))),
            Fact::new("waits for", awaited_phrase(r)),
        ];
        Panel::facts("In memory", Kept::Volatile, facts)
    }

    /// Returns the panel that explains the quorum size, and says whether more than f replicas are Byzantine.
    pub(super) fn quorum_panel(&self, nodes: &Nodes<Self>) -> Panel {
        let (n, f, (quorum, formula)) = (self.n, self.faulty_max(), self.quorum_rule());
        let shared = (2 * quorum).saturating_sub(n);
        let byzantine = self.replicas().filter(|id| !nodes.is_correct(*id)).count();
        let correct = match shared.checked_sub(f.max(byzantine)) {
            Some(correct) if correct > 0 => ("at least ", correct, " of them correct").phrase(),
            _ => "perhaps none of them correct".phrase(),
        };
        let mut facts = vec![
            Fact::new("replicas", ("n = ", n, ", of which f = ", f, " may lie")),
            Fact::new("a certificate needs", (formula, " = ", quorum, " signers")),
            Fact::new("two certificates share", ("at least ", shared, " replicas, ", correct)),
            Fact::new("with f silent", (n - f, " replicas are left, ", quorum, " needed")),
        ];
        if byzantine > 0 {
            let more = if byzantine > f { ", more than f: nothing is promised (§3)" } else { "" };
            facts.insert(1, Fact::new("Byzantine replicas", (byzantine, more)));
        }
        Panel::facts("Quorum size", Kept::Durable, facts)
    }
}

/// Returns what the view-change timer waits for.
fn awaited_phrase(r: &Replica) -> Phrase {
    match r.awaited {
        _ if !r.disk.is_active() => "the new-view".phrase(),
        None => "nothing".phrase(),
        Some(Awaited::Request(client, timestamp)) => ("request ", timestamp, " of ", client).phrase(),
        Some(Awaited::Number(seq)) => ("sequence number ", seq).phrase(),
    }
}

pub(super) fn timestamp_panel(timestamp: u32) -> Panel {
    Panel::facts("On disk", Kept::Durable, vec![Fact::new("timestamp", timestamp)])
}

pub(super) fn machine_panel(disk: &ReplicaDisk) -> Panel {
    Panel::table("State machine", Kept::Durable, ["key", "value"], disk.machine.rows())
}

/// Checkpoints: the stable one with its proof, and those that are being collected.
pub(super) fn checkpoint_panel(disk: &ReplicaDisk) -> Option<Panel> {
    let mut rows = vec![];
    if disk.stable.seq > 0 {
        let signers = signers(disk.stable.proof.iter().map(Signed::signer));
        let state = if disk.stable.machine.is_some() { "stable" } else { "stable, state missing" };
        rows.push((disk.stable.seq, disk.stable.digest.to_string(), signers, state));
    }
    let mut places: Vec<_> = disk.checkpoints.iter().map(|c| (c.seq, c.digest)).collect();
    places.dedup();
    for (seq, digest) in places {
        let same = disk.checkpoints.iter().filter(|c| (c.seq, c.digest) == (seq, digest));
        let signers = signers(same.map(Signed::signer));
        rows.push((seq, digest.to_string(), signers, "collecting"));
    }
    let columns = ["number", "digest", "signed by", "state"];
    (!rows.is_empty()).then(|| Panel::table("Checkpoints", Kept::Durable, columns, rows))
}
