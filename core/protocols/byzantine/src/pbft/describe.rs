//! Text for messages: a one-line summary, and the fields under the paper's names.

use super::Pbft;
use super::message::{Msg, NewView, Proposal, Request, ViewChange};
use super::signing::Signed;
use playground_engine::id::NodeId;
use playground_engine::protocol::Protocol;
use playground_engine::value::{Phrase, Say, listed, or};
use playground_engine::view::Fact;

impl Pbft {
    /// A node's name.
    pub(super) fn name(&self, id: NodeId) -> String {
        self.cast().name(id)
    }

    /// A request in a few words: `c1's x ← 3`.
    pub(super) fn request_words(&self, request: Option<&Signed<Request>>) -> String {
        request_phrase(request).say(&self.cast().roster())
    }

    /// Returns a one-line summary of `msg`.
    pub(super) fn summary_of(&self, msg: &Msg) -> String {
        match msg {
            Msg::Request(m) => format!("request {} from {}: {}", m.timestamp, self.name(m.signer()), m.call),
            Msg::PrePrepare(p) => {
                let m = &p.pre_prepare;
                let request = self.request_words(p.request.as_ref());
                format!("view {}, number {}, digest {}: {request}", m.view, m.seq, m.digest)
            }
            Msg::Vote(m) => {
                format!(
                    "view {}, number {}, digest {}, by {}",
                    m.view,
                    m.seq,
                    m.digest,
                    self.name(m.signer())
                )
            }
            Msg::Reply(m) => format!("view {}, request {}: {}", m.view, m.timestamp, m.answer),
            Msg::Checkpoint(m) => format!("number {}, digest {}", m.seq, m.digest),
            Msg::ViewChange(m) => {
                format!("to view {}, stable {}, prepared {}", m.view, m.stable, m.prepared.len())
            }
            Msg::NewView(m) => format!("view {}, pre-prepares: {}", m.view, m.proposals.len()),
            Msg::Status(m) => format!("view {}, executed up to {}", m.view, m.executed),
            Msg::State(m) => {
                let seq = m.checkpoints.first().map_or(0, |checkpoint| checkpoint.seq);
                format!("state at {seq}, {} checkpoints", m.checkpoints.len())
            }
            Msg::Committed(m) => {
                let seq = m.commits.first().map_or(0, |commit| commit.seq);
                format!(
                    "number {seq}, {} commits: {}",
                    m.commits.len(),
                    self.request_words(m.request.as_ref())
                )
            }
        }
    }

    /// Fields by the paper's names.
    pub(super) fn fields_of(&self, msg: &Msg) -> Vec<Fact> {
        let mut facts = match msg {
            Msg::Request(m) => {
                vec![Fact::new("o, operation", m.call), Fact::new("t, timestamp", m.timestamp)]
            }
            Msg::PrePrepare(p) => {
                let m = &p.pre_prepare;
                vec![
                    Fact::new("v, view", m.view),
                    Fact::new("n, sequence number", m.seq),
                    Fact::new("d, digest", m.digest.to_string()),
                    Fact::new("m, request", request_phrase(p.request.as_ref())),
                ]
            }
            Msg::Vote(m) => vec![
                Fact::new("v, view", m.view),
                Fact::new("n, sequence number", m.seq),
                Fact::new("d, digest", m.digest.to_string()),
            ],
            Msg::Reply(m) => vec![
                Fact::new("v, view", m.view),
                Fact::new("t, timestamp", m.timestamp),
                Fact::new("c, client", m.client),
                Fact::new("r, result", m.answer),
            ],
            Msg::Checkpoint(m) => {
                vec![
                    Fact::new("n, sequence number", m.seq),
                    Fact::new("d, digest of the state", m.digest.to_string()),
                ]
            }
            Msg::ViewChange(m) => view_change_fields(m),
            Msg::NewView(m) => new_view_fields(m),
            Msg::Status(m) => vec![
                Fact::new("view", m.view),
                Fact::new("active in it", m.is_active),
                Fact::new("stable checkpoint", m.stable),
                Fact::new("last executed", m.executed),
            ],
            Msg::State(m) => vec![
                Fact::new("checkpoints by", signers(m.checkpoints.iter().map(Signed::signer))),
                Fact::new("d, digest of the state", super::machine::digest_of_state(&m.machine).to_string()),
            ],
            Msg::Committed(m) => vec![
                Fact::new("m, request", request_phrase(m.request.as_ref())),
                Fact::new("commits by", signers(m.commits.iter().map(Signed::signer))),
            ],
        };
        facts.extend(self.signature(msg));
        facts
    }

    /// Returns a fact that names the message's claimed signer and says whether the signature is valid.
    fn signature(&self, msg: &Msg) -> Option<Fact> {
        let (signer, genuine) = match msg {
            Msg::Request(m) => (m.signer(), m.is_genuine(&self.keys)),
            Msg::PrePrepare(m) => (m.pre_prepare.signer(), m.pre_prepare.is_genuine(&self.keys)),
            Msg::Vote(m) => (m.signer(), m.is_genuine(&self.keys)),
            Msg::Reply(m) => (m.signer(), m.is_genuine(&self.keys)),
            Msg::Checkpoint(m) => (m.signer(), m.is_genuine(&self.keys)),
            Msg::ViewChange(m) => (m.signer(), m.is_genuine(&self.keys)),
            Msg::NewView(m) => (m.signer(), m.is_genuine(&self.keys)),
            Msg::Status(m) => (m.signer(), m.is_genuine(&self.keys)),
            Msg::State(_) | Msg::Committed(_) => return None,
        };
        let doubt = if genuine { "" } else { ", but forged: the signature is not its own" };
        Some(Fact::new("signed by", (signer, doubt)))
    }
}

/// A request in a few words: `c1's x ← 3`.
pub(super) fn request_phrase(request: Option<&Signed<Request>>) -> Phrase {
    or(request.map(|request| (request.signer(), "’s ", request.call)), "null")
}

/// Returns a phrase that lists the signers `ids`.
pub(super) fn signers(ids: impl Iterator<Item = NodeId>) -> Phrase {
    few(ids.map(|id| id.phrase()))
}

/// Returns a phrase that lists the first `SHOWN` items and counts the rest.
fn few(all: impl Iterator<Item = Phrase>) -> Phrase {
    const SHOWN: usize = 12;
    let mut all: Vec<Phrase> = all.collect();
    let more = all.len().saturating_sub(SHOWN);
    all.truncate(SHOWN);
    let shown = listed(all, "none");
    if more > 0 { (shown, " and ", more, " more").phrase() } else { shown }
}

fn view_change_fields(m: &ViewChange) -> Vec<Fact> {
    let prepared = m.prepared.iter().map(|cert| {
        (cert.seq(), ": ", request_phrase(cert.proposal.request.as_ref()), " (view ", cert.view(), ")")
            .phrase()
    });
    vec![
        Fact::new("v+1, view to move to", m.view),
        Fact::new("n, stable checkpoint", m.stable),
        Fact::new("C, checkpoints by", signers(m.checkpoints.iter().map(Signed::signer))),
        Fact::new("P, prepared", few(prepared)),
    ]
}

fn new_view_fields(m: &NewView) -> Vec<Fact> {
    let proposal = |p: &Proposal| (p.pre_prepare.seq, ": ", request_phrase(p.request.as_ref())).phrase();
    vec![
        Fact::new("v+1, view", m.view),
        Fact::new("V, view-changes by", signers(m.view_changes.iter().map(Signed::signer))),
        Fact::new("O, pre-prepares", few(m.proposals.iter().map(proposal))),
    ]
}
