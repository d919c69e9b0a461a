//! The invariants of gossip, checked after every step.

use super::Gossip;
use super::anomalies::Writes;
use super::state::{Known, Mode, Topic};
use playground_engine::prelude::*;
use playground_engine::toolkit::shown::Shown;
use std::sync::Arc;

properties! { Gossip;
    "never-older" = "An update is never replaced by an older one (Demers et al. 1987 §1.2).",
        |_, ghost, _, actor| ghost.older.filter(|(node, _)| *node == actor),
        "{node} has older news about {topic} than before" (node, topic);
    "claims-what-it-has" = "A node advertises a version only if it has that update. Otherwise no peer would ever send it.",
        |_, _, nodes, actor| {
            let node = nodes.state(actor)?;
            let has = |topic: Topic| node.claims[topic as usize] <= node.known[topic as usize].version;
            Topic::ALL.iter().copied().find(|topic| !has(*topic))
        },
        "{me} claims to have news about {topic} that it never got" (topic);
    "stops-by-rule" = "A node loses interest only with rumour mongering, and with a counter only when the counter has reached its limit (Demers et al. 1987 §1.4).",
        stops_by_rule;
    goal "all-know" = "Once faults have ended, every node receives the newest update that any node still has. Rumour mongering does not promise this.",
        within 120 * S, |protocol, nodes| {
            let versions = |id: NodeId| known(nodes, id).map(|known| known.version);
            protocol.mode == Mode::Rumour || nodes.iter().all(|(id, _)| versions(id) == versions(NodeId(0)))
        };
}

pub(super) const ASSUMPTIONS: &[Assumption<Gossip>] = &[Assumption::durable_disks(&["never-older"])];

fn stops_by_rule(protocol: &Gossip, _: &Ghost, nodes: &Nodes<Gossip>, actor: NodeId) -> Verdict {
    let known = nodes.state(actor).into_iter().flat_map(|node| &node.known);
    let stopped = known.filter(|known| known.version > 0 && !known.is_hot);
    let Some(count) = stopped.map(|known| u64::from(known.rebuffs)).min() else { return Ok(()) };
    if protocol.mode != Mode::Rumour {
        return Err(format!("{} lost interest, though the mode is not rumour mongering", nodes.say(actor)));
    }
    if protocol.interest.is_coin() || count >= protocol.rebuffs {
        return Ok(());
    }
    Err(format!("{} lost interest with its counter at {count} of {}", nodes.say(actor), protocol.rebuffs))
}

/// The id of the gauge that counts the nodes with the newest update. It is the only gauge with a theoretical curve.
pub(super) const INFECTED: &str = "infected";

/// The quantities that are plotted over time.
pub(super) static GAUGES: [Gauge<Gossip>; 2] = [
    Gauge {
        id: INFECTED,
        title: "Nodes that have the newest update",
        unit: Unit::Count,
        value: |_, nodes, id| {
            if id != NodeId(0) {
                return None;
            }
            let newest =
                nodes.iter().flat_map(|(id, _)| known(nodes, id)).map(|known| known.version).max()?;
            let knows =
                |id: NodeId| newest > 0 && known(nodes, id).iter().any(|known| known.version == newest);
            Some(Milli::whole(nodes.iter().filter(|(id, _)| knows(*id)).count() as u64))
        },
    },
    Gauge {
        id: "in-vain",
        title: "Redundant deliveries",
        unit: Unit::Count,
        value: |_, nodes, id| {
            let all = || nodes.up().map(|(_, node)| u64::from(node.in_vain.0)).sum();
            (id == NodeId(0)).then(|| Milli::whole(all()))
        },
    },
];

pub(super) fn known(nodes: &Nodes<Gossip>, id: NodeId) -> &[Known; 3] {
    match nodes.cell(id) {
        Cell::Up(node) => &node.known,
        Cell::Down(known) => known,
    }
}

/// The highest version of each topic that each node has ever had, kept for property checks.
#[derive(Debug, Clone, Default, Hash)]
pub struct Ghost {
    newest: Vec<[u32; 3]>,
    older: Option<(NodeId, Topic)>,
    pub(super) writes: Shown<Arc<Writes>>,
}

impl Ghost {
    /// Returns the highest version of `topic` that any node has held, ignoring what a node held before losing its disk.
    pub(super) fn newest(&self, topic: Topic) -> u32 {
        self.newest.iter().map(|versions| versions[topic as usize]).max().unwrap_or(0)
    }

    pub(super) fn observe(&mut self, protocol: &Gossip, nodes: &Nodes<Gossip>, actor: NodeId) {
        self.newest.resize(nodes.len(), [0; 3]);
        if nodes.disk_loss().is_some() {
            self.newest[actor.index()] = [0; 3];
        }
        if nodes.now().is_some() {
            Arc::make_mut(&mut self.writes.0).observe(protocol, nodes, actor);
        }
        for (topic, (had, has)) in
            Topic::ALL.iter().zip(self.newest[actor.index()].iter_mut().zip(known(nodes, actor)))
        {
            if has.version < *had {
                self.older = Some((actor, *topic));
            }
            *had = has.version.max(*had);
        }
    }
}
