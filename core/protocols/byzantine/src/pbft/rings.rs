//! Certificates drawn as rings: which replicas have signed, and how many signatures are needed.

use super::Pbft;
use super::message::{Phase, PreparedCert, Proposal, Vote};
use super::signing::{Digest, Signed};
use super::state::{Replica, ReplicaDisk, Slot};
use playground_engine::id::NodeId;
use playground_engine::protocol::Nodes;
use playground_engine::view::{Answer, Fact, Kept, Notch, Panel, QuorumView, Threshold};

/// Maximum number of sequence numbers whose certificates are shown.
const CERTIFICATES_MAX: usize = 2;
/// Maximum number of rings shown for rival digests. The panel of facts lists further rival votes.
const RIVALS_MAX: usize = 2;
/// Maximum total number of rings shown, including the ring of a view change.
const RINGS_MAX: usize = 6;
/// Maximum number of facts shown about votes for a rival digest.
const RIVAL_FACTS_MAX: usize = 8;

const PHASES: [Phase; 2] = [Phase::Prepare, Phase::Commit];

/// The ring of a certificate, and the rings of votes for rival digests.
type Ring = (QuorumView, Vec<QuorumView>);

const fn word(phase: Phase) -> &'static str {
    match phase {
        Phase::Prepare => "prepared",
        Phase::Commit => "committed",
    }
}

impl Pbft {
    /// Returns panels for the newest certificates on a replica's disk, complete or not, and the panel that explains the quorum
    /// size. Also works for a replica that has crashed or is in a view change.
    pub(super) fn certificate_panels(&self, nodes: &Nodes<Self>, disk: &ReplicaDisk) -> Vec<Panel> {
        let (mut panels, mut threshold, mut room) = (vec![], Some(self.quorum_panel(nodes)), RIVALS_MAX);
        let mut left = RINGS_MAX - usize::from(!disk.is_active());
        let rings =
            disk.slots.iter().rev().map(|slot| self.rings(disk, slot)).filter(|rings| !rings.is_empty());
        for (ring, rivals) in rings.take(CERTIFICATES_MAX).flatten() {
            if left == 0 {
                break;
            }
            let shown = rivals.len().min(room).min(left - 1);
            panels.extend([ring].into_iter().chain(rivals.into_iter().take(shown)).map(Panel::Quorum));
            (room, left) = (room - shown, left - 1 - shown);
            panels.extend(threshold.take());
        }
        panels.extend(threshold);
        panels
    }

    /// Returns the rings of one sequence number: the votes in the replica's view, with or without a pre-prepare, and any prepared
    /// certificate from an earlier view. The replica reports that certificate in view-changes until it prepares the number again.
    fn rings(&self, disk: &ReplicaDisk, slot: &Slot) -> Vec<Ring> {
        let mut rings = vec![];
        let earlier = slot.prepared.as_ref().filter(|cert| cert.view() != disk.view);
        rings.extend(earlier.map(|cert| (self.earlier(cert), vec![])));
        for phase in PHASES {
            if let Some(proposal) = slot.proposal_in(disk.view) {
                let ring = self.certificate(slot, proposal, phase);
                rings.push((ring, self.rivals(disk, slot, phase, "rival: ")));
            } else {
                let mut votes = self.rivals(disk, slot, phase, "no pre-prepare here: ").into_iter();
                rings.extend(votes.next().map(|first| (first, votes.collect())));
            }
        }
        rings
    }

    /// Returns the ring drawn around a replica. This is a prepared certificate that it has just completed, until a second commit
    /// arrives; otherwise the certificate that it is collecting; otherwise the commit certificate of its last executed request.
    pub(super) fn ring(&self, r: &Replica) -> Option<QuorumView> {
        let disk = &r.disk;
        if !disk.is_active() {
            return self.view_change_ring(r);
        }
        let open = disk.slots.iter().map(|slot| &**slot).filter(|slot| !slot.is_executed);
        let mut open = open.filter_map(|slot| Some((slot, slot.proposal_in(disk.view)?)));
        let is_fresh = |(slot, proposal): &(&Slot, &Proposal)| {
            slot.is_prepared_in(disk.view) && self.counting(slot, proposal, Phase::Commit).count() <= 1
        };
        if let Some((slot, proposal)) = open.clone().rfind(is_fresh) {
            return Some(self.certificate(slot, proposal, Phase::Prepare));
        }
        let Some((slot, proposal)) = open.next() else {
            let slot = disk.slots.iter().rfind(|slot| slot.is_executed)?;
            let proposal = slot.proposal_in(disk.view)?;
            return Some(self.certificate(slot, proposal, Phase::Commit));
        };
        let phase = if slot.is_prepared_in(disk.view) { Phase::Commit } else { Phase::Prepare };
        Some(self.certificate(slot, proposal, phase))
    }

    /// The signers for a proposal, among all replicas. Votes for another digest are [`Self::rivals`].
    fn certificate(&self, slot: &Slot, proposal: &Proposal, phase: Phase) -> QuorumView {
        let pre_prepare = &proposal.pre_prepare;
        let of_primary = match phase {
            Phase::Prepare => format!(", {}’s is the pre-prepare", self.name(pre_prepare.signer())),
            Phase::Commit => String::new(),
        };
        let (digest, word, seq, view) = (pre_prepare.digest, word(phase), slot.seq, pre_prepare.view);
        let purpose =
            format!("{digest} {word} at {seq} in view {view} (needs {}{of_primary})", self.quorum());
        self.drawn(purpose, Kept::Durable, |node| {
            let stands_for_its_vote = phase == Phase::Prepare && pre_prepare.signer() == node;
            stands_for_its_vote || self.counting(slot, proposal, phase).any(|vote| vote.signer() == node)
        })
    }

    /// The certificate that a replica prepared in an earlier view.
    fn earlier(&self, cert: &PreparedCert) -> QuorumView {
        let primary = cert.proposal.pre_prepare.signer();
        let (digest, seq, view) = (cert.digest(), cert.seq(), cert.view());
        let purpose = format!("{digest} was prepared at {seq} in view {view}, kept for view changes");
        self.drawn(purpose, Kept::Durable, |node| {
            node == primary || cert.prepares.iter().any(|vote| vote.signer() == node)
        })
    }

    /// Returns one ring for each digest, other than that of the accepted pre-prepare, that has votes in the replica's view at this
    /// slot. If the replica has no pre-prepare, every digest with votes gets a ring.
    fn rivals(&self, disk: &ReplicaDisk, slot: &Slot, phase: Phase, what: &str) -> Vec<QuorumView> {
        let mut digests: Vec<Digest> = strays(disk, slot, phase).map(|vote| vote.digest).collect();
        digests.sort_unstable();
        digests.dedup();
        let rival = |digest| {
            let (word, seq, view, needed) = (word(phase), slot.seq, disk.view, self.quorum());
            let purpose = format!("{what}{digest} {word} at {seq} in view {view} (needs {needed})");
            self.drawn(purpose, Kept::Durable, |node| {
                strays(disk, slot, phase).any(|vote| vote.signer() == node && vote.digest == digest)
            })
        };
        digests.into_iter().map(rival).collect()
    }

    /// Returns a `Fact` to display for each prepare or commit whose digest differs from that of the pre-prepare that the replica accepted.
    pub(super) fn rival_facts(&self, disk: &ReplicaDisk) -> Vec<Fact> {
        let mut facts = vec![];
        for slot in disk.slots.iter().filter(|slot| slot.proposal_in(disk.view).is_some()) {
            for phase in PHASES {
                let label = if phase == Phase::Prepare { "other prepare" } else { "other commit" };
                facts.extend(strays(disk, slot, phase).map(|vote| {
                    let digest = vote.digest.to_string();
                    Fact::new(label, (vote.signer(), " signed ", digest, " instead at ", slot.seq))
                }));
            }
        }
        facts.truncate(RIVAL_FACTS_MAX);
        facts
    }

    /// Returns the ring of view-change messages for the view that a replica is moving to. Messages from other replicas are not on disk.
    pub(super) fn view_change_ring(&self, r: &Replica) -> Option<QuorumView> {
        if r.disk.is_active() {
            return None;
        }
        let view = r.disk.view;
        let has = |node: NodeId| r.view_changes.iter().any(|c| c.signer() == node && c.view == view);
        Some(self.drawn(format!("view-changes to view {view}"), Kept::Volatile, has))
    }

    fn drawn(&self, purpose: String, kept: Kept, signed: impl Fn(NodeId) -> bool) -> QuorumView {
        let answer = |node| if signed(node) { Answer::Yes } else { Answer::Awaited };
        let notches = self.replicas().map(|node| Notch { node, answer: answer(node) }).collect();
        QuorumView { purpose, kept, notches, threshold: Threshold::Of(self.quorum()) }
    }
}

/// Votes in the replica's view for another digest than that of the pre-prepare it accepted, if it accepted one.
fn strays<'a>(
    disk: &ReplicaDisk,
    slot: &'a Slot,
    phase: Phase,
) -> impl Iterator<Item = &'a Signed<Vote>> + use<'a> {
    let (view, own) = (disk.view, slot.proposal_in(disk.view).map(|proposal| proposal.pre_prepare.digest));
    slot.votes(phase).iter().filter(move |vote| vote.view == view && own != Some(vote.digest))
}
