//! What the ghost forgets when a disk loses data.

use super::{Ghost, MultiPaxos};
use playground_engine::id::NodeId;
use playground_engine::protocol::{DiskLoss, Nodes};
use std::sync::Arc;

impl Ghost {
    /// Undoes the acceptances that a hanging disk never wrote, since no message reported them. Acceptances that the disk had
    /// confirmed stay, because other servers relied on them. Once a server has lost confirmed writes, the two kinds cannot be told
    /// apart, so all its acceptances stay.
    pub(super) fn on_disk_loss(
        &mut self,
        paxos: &MultiPaxos,
        nodes: &Nodes<MultiPaxos>,
        server: NodeId,
        loss: DiskLoss,
    ) {
        if loss != DiskLoss::Unwritten {
            self.lost_data.insert(server);
        }
        if self.lost_data.has(server) {
            return;
        }
        let disk = paxos.disk(nodes, server);
        for ballots in Arc::make_mut(&mut self.recent) {
            let written = disk.and_then(|disk| disk.accepted(ballots.slot)).map(|accepted| accepted.ballot);
            let unwritten = ballots.votes.iter_mut().filter(|votes| Some(votes.ballot) > written);
            unwritten.for_each(|votes| votes.by.remove(server));
            ballots.votes.retain(|votes| !votes.by.is_empty());

            let Some((_, first)) = ballots.chosen else { continue };
            let majorities = || ballots.votes.iter().filter(|votes| votes.by.count() >= paxos.majority());
            let votes = majorities().find(|votes| votes.command == first).or_else(|| majorities().next());
            ballots.chosen = votes.map(|votes| (votes.ballot, votes.command));
            if votes.is_none_or(|votes| votes.command != first) {
                self.chosen.truncate(ballots.slot - 1);
            }
        }
        self.settle();
    }
}
