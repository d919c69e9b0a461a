//! Ghost state: the history that the properties need. Handlers cannot read it.

mod disk_loss;

use super::message::Command;
use super::state::{Accepted, Ballot, Client, Node, Role, ServerSet, Slot};
use super::{MultiPaxos, server_of};
use playground_engine::id::NodeId;
use playground_engine::protocol::Nodes;
use playground_engine::toolkit::client::acknowledged::Acknowledged;
use playground_engine::toolkit::client_history::ClientHistory;
use playground_engine::toolkit::log::Log;
use std::collections::VecDeque;
use std::hash::{Hash, Hasher};
use std::sync::Arc;

/// The past of a cluster: who accepted what at which ballot, and so what was chosen.
#[derive(Debug, Clone, Default)]
pub struct Ghost {
    /// Each server as it was last seen.
    seen: Vec<(Seen, Looked)>,
    /// Every acceptance ever made in the newest slots, in ascending slot order.
    recent: Arc<VecDeque<Ballots>>,
    /// The commands chosen in slots 1, 2, … up to the first slot in which nothing is chosen.
    chosen: Log<(Slot, Command)>,
    /// For slots whose votes are discarded: the first slot of each run of slots chosen at the same ballot, with that ballot.
    settled: Arc<Vec<(Slot, Ballot)>>,
    /// The answers that clients got.
    history: ClientHistory,
    /// The writes acknowledged to clients. Only anomaly detectors need them, so the model checker, which has no clock, omits them.
    acknowledged: Acknowledged,
    /// Servers whose disks have lost confirmed writes. It only changes with a disk, which is hashed.
    lost_data: ServerSet,
    /// The changes made by the last step. Recomputed at each step, and excluded from the hash.
    news: News,
}

/// Number of slots whose votes are kept. For older slots, only the chosen command and its ballot are kept, and a rival command is
/// detected from what the servers currently hold.
const RECENT_MAX: usize = 256;

impl Hash for Ghost {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        (&self.recent, &self.chosen, &self.settled, &self.history).hash(hasher);
    }
}

/// All that was ever accepted in a slot.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
struct Ballots {
    slot: Slot,
    votes: Vec<Votes>,
    /// The command that was chosen first, and the lowest ballot at which it was.
    chosen: Option<(Ballot, Command)>,
}

/// The servers that ever accepted a command at a ballot.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
struct Votes {
    ballot: Ballot,
    command: Command,
    by: ServerSet,
}

/// A summary of a server's state, used to detect whether a step changed anything that a property depends on.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
struct Seen {
    last: Slot,
    digest: u64,
    chosen: Slot,
    /// Number of slots beyond a gap that the server knows to be chosen.
    beyond_gap: usize,
    applied: u64,
    applied_digest: u64,
    last_applied: Slot,
    leads: bool,
}

/// A slot up to which a server's votes are all recorded, and the digest of its log up to that slot. If the digest is unchanged, the
/// search for new votes starts after that slot.
#[derive(Debug, Clone, Copy, Default)]
struct Looked {
    slot: Slot,
    digest: u64,
}

/// The changes of a step.
#[derive(Debug, Clone, Copy, Default)]
pub(super) struct News {
    any: bool,
    actor: NodeId,
    /// A slot in which a second command was chosen.
    pub(super) split: Option<Slot>,
    /// A slot in which another command than the chosen one was accepted at a later ballot: the slot, that ballot, and the
    /// ballot at which the other was chosen.
    pub(super) strayed: Option<(Slot, Ballot, Ballot)>,
    /// The inclusive range of slots by which the actor's chosen prefix has grown; empty if the first exceeds the last.
    pub(super) learned: (Slot, Slot),
    /// Whether the actor applied anything.
    pub(super) applied: bool,
    /// Whether the actor became leader.
    pub(super) elected: bool,
}

impl Ghost {
    /// Records what `actor` did in the step that just ended.
    pub(super) fn observe(&mut self, paxos: &MultiPaxos, nodes: &Nodes<MultiPaxos>, actor: NodeId) {
        self.news = News::default();
        self.history.forget_news();
        self.acknowledged.forget_news();
        if let Some(client) = actor.index().checked_sub(paxos.n) {
            let seen = nodes.state(actor).and_then(Node::client).map(Client::seen);
            self.history.observe(client, seen);
            if nodes.now().is_some() {
                self.acknowledged.observe_client(client, seen, &self.history);
            }
            return;
        }
        if let Some((_, loss)) = nodes.disk_loss() {
            self.on_disk_loss(paxos, nodes, actor, loss);
        }
        if self.seen.len() < paxos.n {
            self.seen.resize(paxos.n, <(Seen, Looked)>::default());
        }
        let now = glance(paxos, nodes, actor);
        let (seen, looked) = &mut self.seen[actor.index()];
        let (before, looked_before) = (std::mem::replace(seen, now), *looked);
        if before == now {
            return;
        }
        if now.chosen != before.chosen {
            *looked = look(paxos, nodes, actor, now.chosen);
        }
        self.news.any = true;
        self.news.actor = actor;
        self.news.learned = (before.chosen.min(now.chosen) + 1, now.chosen);
        self.news.applied = now.applied > before.applied;
        self.news.elected = now.leads && !before.leads;
        if let Some(server) = server_of(nodes, actor).filter(|_| self.news.applied && nodes.now().is_some()) {
            for slot in (before.last_applied + 1..=now.last_applied).chain(server.early.iter().copied()) {
                self.acknowledged.observe_applied(slot, paxos.request_at(&server.disk, slot));
            }
        }
        if (before.last, before.digest) != (now.last, now.digest) {
            self.remember_votes(paxos, nodes, actor, before, looked_before);
        }
    }

    /// Takes each server's current state as the baseline for the next step, without recording any change.
    pub(super) fn refresh(&mut self, paxos: &MultiPaxos, nodes: &Nodes<MultiPaxos>) {
        self.news = News::default();
        self.seen.clear();
        let all = (0..paxos.n).map(NodeId::at).map(|id| (id, glance(paxos, nodes, id)));
        self.seen.extend(all.map(|(id, seen)| (seen, look(paxos, nodes, id, seen.chosen))));
    }

    /// The changes of the last step at a server, if there are any.
    pub(super) fn news(&self, actor: NodeId) -> Option<&News> {
        (self.news.any && self.news.actor == actor).then_some(&self.news)
    }

    /// The answers that clients got.
    pub(super) fn history(&self) -> &ClientHistory {
        &self.history
    }

    /// The writes that clients got an answer to.
    pub(super) fn acknowledged(&self) -> &Acknowledged {
        &self.acknowledged
    }

    /// The chosen commands, up to the first slot in which nothing is chosen.
    pub(super) fn chosen(&self) -> &Log<(Slot, Command)> {
        &self.chosen
    }

    /// Notes what the actor has accepted since it was last seen.
    fn remember_votes(
        &mut self,
        paxos: &MultiPaxos,
        nodes: &Nodes<MultiPaxos>,
        actor: NodeId,
        before: Seen,
        looked: Looked,
    ) {
        let Some(disk) = paxos.disk(nodes, actor) else { return };
        let same = |slot, digest| disk.log.digest_at(slot) == Some(digest);
        let from = match () {
            () if before.last > 0 && same(before.last, before.digest) => before.last + 1,
            () if looked.slot > 0 && same(looked.slot, looked.digest) => looked.slot + 1,
            () => 1,
        };
        let (majority, mut is_news) = (paxos.majority(), false);
        for (slot, accepted) in disk.log.iter_from(from) {
            let Some(Accepted { ballot, command }) = *accepted else { continue };
            if !self.is_settled(slot) {
                is_news |= self.remember_vote(majority, actor, slot, ballot, command);
            } else if self.chosen.get(slot).is_some_and(|(_, chosen)| *chosen != command) {
                let holds =
                    |id| paxos.disk(nodes, id).and_then(|disk| disk.accepted(slot)) == accepted.as_ref();
                self.note_rival(slot, ballot, paxos.servers().filter(|id| holds(*id)).count() >= majority);
            }
        }
        if is_news {
            self.settle();
        }
    }

    /// Takes note of what is chosen now, and forgets the votes of old slots.
    fn settle(&mut self) {
        while let Some((_, command)) =
            self.at(self.chosen.last_index() + 1).and_then(|ballots| ballots.chosen)
        {
            self.chosen.append((self.chosen.last_index() + 1, command));
        }
        while self.recent.len() > RECENT_MAX && self.recent[0].slot <= self.chosen.last_index() {
            let Some(Ballots { slot, chosen, .. }) = Arc::make_mut(&mut self.recent).pop_front() else {
                return;
            };
            let Some((ballot, _)) = chosen else { return };
            if self.settled.last().is_none_or(|(_, last)| *last != ballot) {
                Arc::make_mut(&mut self.settled).push((slot, ballot));
            }
        }
    }

    /// Returns whether a slot is chosen and so old that its votes are discarded.
    fn is_settled(&self, slot: Slot) -> bool {
        slot <= self.chosen.last_index() && self.recent.front().is_some_and(|oldest| slot < oldest.slot)
    }

    /// Records any violation caused by accepting a command other than the chosen one at `ballot`, in a slot whose votes are discarded.
    fn note_rival(&mut self, slot: Slot, ballot: Ballot, is_chosen: bool) {
        let runs = self.settled.partition_point(|(first, _)| *first <= slot);
        let first = runs.checked_sub(1).map_or(Ballot(0), |at| self.settled[at].1);
        if ballot > first {
            self.news.strayed = Some((slot, ballot, first));
        }
        if is_chosen {
            self.news.split = Some(slot);
        }
    }

    /// Returns whether the command accepted in `slot` at `ballot` was chosen, first or as a rival. If the slot's votes are
    /// discarded, compares `words`, the command's text, with the text of the chosen command.
    #[doc(hidden)]
    pub fn was_chosen(&self, majority: usize, slot: Slot, ballot: Ballot, words: &str) -> bool {
        match self.at(slot) {
            Some(Ballots { votes, chosen, .. }) => {
                votes.iter().filter(|votes| votes.ballot == ballot).any(|votes| {
                    chosen.is_some_and(|(_, chosen)| chosen == votes.command) || votes.by.count() >= majority
                })
            }
            None => self.chosen.get(slot).is_some_and(|(_, chosen)| chosen.to_string() == words),
        }
    }

    /// Returns the commands chosen in a slot, the first one first. There is at most one, unless agreement is broken.
    pub(super) fn chosen_in(&self, slot: Slot, majority: usize) -> Vec<Command> {
        let Some(Ballots { votes, chosen, .. }) = self.at(slot) else {
            return self.chosen.get(slot).map(|(_, command)| *command).into_iter().collect();
        };
        let first = chosen.map(|(_, command)| command);
        let rival = votes.iter().find(|votes| votes.by.count() >= majority && Some(votes.command) != first);
        first.into_iter().chain(rival.map(|votes| votes.command)).collect()
    }

    /// Returns the command that was chosen first in a slot; `None` if none is chosen.
    pub(super) fn first_chosen(&self, slot: Slot) -> Option<Command> {
        let in_prefix = self.chosen.get(slot).map(|(_, command)| *command);
        in_prefix.or_else(|| Some(self.at(slot)?.chosen?.1))
    }

    /// Returns the ballot in which the command for `slot` was chosen; `None` if none is chosen or the slot's votes are no longer kept.
    pub(super) fn choosing_ballot(&self, slot: Slot) -> Option<Ballot> {
        Some(self.at(slot)?.chosen?.0)
    }

    /// Returns whether a command is chosen in a slot after the first one in which nothing is.
    pub(super) fn has_choice_after_gap(&self) -> bool {
        let gap = self.chosen.last_index() + 1;
        self.recent
            .iter()
            .rev()
            .take_while(|ballots| ballots.slot > gap)
            .any(|ballots| ballots.chosen.is_some())
    }

    /// Returns whether two different commands are chosen in one of the newest slots.
    pub(super) fn has_second_choice(&self, majority: usize) -> bool {
        self.recent.iter().any(|ballots| {
            let Some((_, first)) = ballots.chosen else { return false };
            ballots.votes.iter().any(|votes| votes.command != first && votes.by.count() >= majority)
        })
    }

    /// Returns the slot, the command and the acceptors of each proposal, for those of the newest slots that have several.
    pub(super) fn contested_votes(&self) -> impl Iterator<Item = (Slot, Command, ServerSet)> {
        let contested = self.recent.iter().filter(|ballots| ballots.votes.len() > 1);
        contested.flat_map(|ballots| {
            ballots.votes.iter().map(move |votes| (ballots.slot, votes.command, votes.by))
        })
    }

    fn at(&self, slot: Slot) -> Option<&Ballots> {
        self.place(slot).ok().map(|at| &self.recent[at])
    }

    /// Returns the position of `slot` in `recent`, or `Err` with its insertion point. Tries a direct offset first, since gaps are rare.
    fn place(&self, slot: Slot) -> Result<usize, usize> {
        let guess = self.recent.front().map_or(0, |first| slot.wrapping_sub(first.slot)) as usize;
        match self.recent.get(guess) {
            Some(there) if there.slot == slot => Ok(guess),
            None if self.recent.back().is_none_or(|last| last.slot < slot) => Err(self.recent.len()),
            _ => self.recent.binary_search_by_key(&slot, |it| it.slot),
        }
    }

    /// Records a vote. Returns whether it is the first vote in its slot, or makes the slot's first command chosen.
    fn remember_vote(
        &mut self,
        majority: usize,
        actor: NodeId,
        slot: Slot,
        ballot: Ballot,
        command: Command,
    ) -> bool {
        let place = self.place(slot);
        if let Ok(at) = place
            && self.recent[at].has(actor, ballot, command)
        {
            return false;
        }
        let mut is_news = place.is_err();
        let recent = Arc::make_mut(&mut self.recent);
        let at = place.unwrap_or_else(|at| {
            recent.insert(at, Ballots { slot, votes: Vec::with_capacity(1), chosen: None });
            at
        });
        let ballots = &mut recent[at];
        let count = ballots.vote(actor, ballot, command);
        if count >= majority {
            match &mut ballots.chosen {
                None => {
                    ballots.chosen = Some((ballot, command));
                    is_news = true;
                }
                Some((first, chosen)) if *chosen == command => *first = ballot.min(*first),
                Some(_) => self.news.split = Some(slot),
            }
        }
        if let Some((first, chosen)) = ballots.chosen {
            let strays = |votes: &&Votes| votes.ballot > first && votes.command != chosen;
            if let Some(stray) = ballots.votes.iter().find(strays) {
                self.news.strayed = Some((slot, stray.ballot, first));
            }
        }
        is_news
    }
}

impl Ballots {
    fn has(&self, actor: NodeId, ballot: Ballot, command: Command) -> bool {
        self.votes
            .iter()
            .any(|votes| votes.ballot == ballot && votes.by.has(actor) && votes.command == command)
    }

    /// Adds a vote, and returns the number of votes for that command at that ballot.
    fn vote(&mut self, actor: NodeId, ballot: Ballot, command: Command) -> usize {
        let same = |votes: &&mut Votes| (votes.ballot, votes.command) == (ballot, command);
        if let Some(votes) = self.votes.iter_mut().find(same) {
            votes.by.insert(actor);
            return votes.by.count();
        }
        self.votes.push(Votes { ballot, command, by: ServerSet::only(actor) });
        // Sort the votes, so that the hash does not depend on the order in which they were cast.
        self.votes.sort_unstable_by_key(|votes| (votes.ballot, votes.by.bits()));
        1
    }
}

fn glance(paxos: &MultiPaxos, nodes: &Nodes<MultiPaxos>, id: NodeId) -> Seen {
    let Some(disk) = paxos.disk(nodes, id) else { return Seen::default() };
    let on_disk = Seen { last: disk.log.last_index(), digest: disk.log.digest(), ..Seen::default() };
    server_of(nodes, id).map_or(on_disk, |server| Seen {
        chosen: server.chosen,
        beyond_gap: server.beyond_gap.len(),
        applied: server.applied.last_index(),
        applied_digest: server.applied.digest(),
        last_applied: server.last_applied,
        leads: matches!(server.role, Role::Leader(_)),
        ..on_disk
    })
}

fn look(paxos: &MultiPaxos, nodes: &Nodes<MultiPaxos>, id: NodeId, slot: Slot) -> Looked {
    let digest = paxos.disk(nodes, id).and_then(|disk| disk.log.digest_at(slot));
    digest.map_or(Looked::default(), |digest| Looked { slot, digest })
}
