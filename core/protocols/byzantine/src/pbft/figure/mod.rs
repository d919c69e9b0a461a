//! The figure: the phases of one sequence number, as in Figure 1 of the paper.
//!
//! `round` chooses the sequence number and the views, `arrows` sorts messages into phases, `tallies` reads the certificates from
//! the replicas' states, and `conclusion` says what they amount to.

mod arrows;
mod conclusion;
mod round;
mod tallies;

use super::Pbft;
use super::message::{MESSAGES, Phase, digest_of};
use super::signing::Digest;
use super::state::{Seq, View};
use playground_engine::id::NodeId;
use playground_engine::protocol::{Past, kind_named};
use playground_engine::view::Status;
use playground_engine::view::figure::sequence::{Band, Content, Fault, Row, Sequence, Stage, Threshold};
use playground_engine::view::figure::{Figure, FigureBody};
use round::Round;

/// The most rows for replicas. With more replicas, the last row stands for all the rest.
const REPLICA_ROWS_MAX: usize = 7;
/// The most faulty replicas that get a row in preference to correct ones.
const FAULTY_ROWS_MAX: usize = 2;

/// A phase of the figure.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Part {
    Request,
    Relay,
    PrePrepare(View),
    Vote(Phase, View),
    Reply(View),
    ViewChange(View),
    NewView(View),
    Checkpoint,
}

/// What a message or an accepted pre-prepare is about.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Subject {
    /// One of [`Round::requests`].
    Request(usize),
    /// The round's request, under this other sequence number.
    Renumbered(Seq),
    /// A digest of none of the round's requests.
    Unknown,
}

/// A figure under construction.
struct Builder<'a> {
    round: &'a Round<'a>,
    /// The nodes that have a row of their own, from the top.
    shown: Vec<NodeId>,
    /// The replicas that share the last row.
    grouped: Vec<NodeId>,
    /// The subjects met so far, in the order of [`Sequence::values`].
    subjects: Vec<Subject>,
}

impl Pbft {
    /// Returns the number of steps that covers a request with a view change. In a large cluster that would be tens of thousands,
    /// so there most arrows are inferred from state.
    pub(super) fn steps_to_draw(&self) -> u64 {
        if self.n <= 16 { (6 * self.n * self.n).max(400) as u64 } else { 200 }
    }

    /// Returns the figure of the current step.
    pub(super) fn phase_diagram(&self, past: &Past<'_, Self>) -> Figure {
        let round = Round::choose(self, past);
        let harm = round.harm();
        let witnesses = harm.as_ref().map_or(&[][..], |harm| &harm.witnesses[..]);
        let body = FigureBody::Sequence(Builder::new(&round, witnesses).build(witnesses));
        let figure = Figure::new(round.title(), body);
        match harm {
            Some(harm) => figure.warning(harm.sentence),
            None => figure.concluding(round.progress()),
        }
    }
}

impl<'a> Builder<'a> {
    /// Chooses the rows. Primaries, the witnesses of a violation and faulty replicas come before other replicas.
    fn new(round: &'a Round<'a>, witnesses: &[NodeId]) -> Self {
        let pbft = round.pbft;
        let room = if pbft.n <= REPLICA_ROWS_MAX { pbft.n } else { REPLICA_ROWS_MAX - 1 };
        let primaries = [Some(round.view), round.change].into_iter().flatten().map(|view| pbft.primary(view));
        let faulty = pbft.replicas().filter(|id| round.fault(*id).is_some()).take(FAULTY_ROWS_MAX);
        let mut chosen = vec![];
        for id in primaries.chain(witnesses.iter().copied()).chain(faulty).chain(pbft.replicas()) {
            if chosen.len() < room && pbft.is_replica(id) && !chosen.contains(&id) {
                chosen.push(id);
            }
        }
        let (replicas, grouped): (Vec<_>, Vec<_>) = pbft.replicas().partition(|id| chosen.contains(id));
        let is_involved = |id: &NodeId| round.asked.iter().any(|(client, _)| client == id);
        let mut shown: Vec<_> = round.clients().filter(|id| pbft.clients <= 2 || is_involved(id)).collect();
        if shown.is_empty() {
            shown.extend(round.clients().next());
        }
        shown.extend(replicas);
        Self { round, shown, grouped, subjects: (0..round.requests.len()).map(Subject::Request).collect() }
    }

    fn build(mut self, witnesses: &[NodeId]) -> Sequence {
        let stages = self.stages();
        let mut rows: Vec<Row> = self.shown.iter().map(|id| self.row(*id, witnesses.contains(id))).collect();
        if !self.grouped.is_empty() {
            let name = format!("{} more", self.grouped.len());
            rows.push(Row { name, role: "backups", is_group: true, ..Row::default() });
        }
        let values = self.subjects.iter().map(|subject| self.content(*subject)).collect();
        let note = if self.round.is_partly_inferred() {
            "Of older messages, only those received are shown."
        } else {
            ""
        };
        Sequence { rows, stages, values, note: note.to_owned() }
    }

    fn row(&self, id: NodeId, is_witness: bool) -> Row {
        let round = self.round;
        let is_leader = id == round.pbft.primary(round.current_view());
        let role = match (round.pbft.is_replica(id), is_leader) {
            (false, _) => "client",
            (true, true) => "primary",
            (true, false) => "backup",
        };
        let (name, fault, outcome) = (round.past.name(id), round.fault(id), round.outcome(id, is_witness));
        Row { name, role, is_leader, is_group: false, fault, outcome }
    }

    /// Returns the row of a node, if it has or shares one.
    fn row_of(&self, id: NodeId) -> Option<usize> {
        let own = self.shown.iter().position(|shown| *shown == id);
        own.or(self.round.pbft.is_replica(id).then_some(self.shown.len()))
    }

    fn stages(&mut self) -> Vec<Stage> {
        let round = self.round;
        let mut first = self.view_stage(round.view);
        let relay = Some(self.band(Part::Relay)).filter(|band| !band.arrows.is_empty());
        let mut bands = vec![self.band(Part::Request)];
        bands.extend(relay);
        if round.change.is_some() {
            // Of a view that is being replaced, keep the phases that it reached. An empty pre-prepare phase shows why it failed.
            let reached = first.bands.iter().rposition(|band| !band.arrows.is_empty()).unwrap_or(0);
            first.bands.truncate(reached + 1);
        }
        bands.append(&mut first.bands);
        let mut stages = vec![Stage { bands, ..first }];
        if let Some(view) = round.change {
            let bands = vec![self.band(Part::ViewChange(view)), self.band(Part::NewView(view))];
            stages.push(Stage { title: "view change".to_owned(), detail: format!("to view {view}"), bands });
            if round.has_begun {
                let mut last = self.view_stage(view);
                if round.is_carried_over(view) {
                    // The new-view message contains the pre-prepare.
                    last.bands.remove(0);
                }
                stages.push(last);
            }
        } else if round.seq.is_some_and(|seq| seq.is_multiple_of(round.pbft.checkpoint_interval)) {
            let bands = vec![self.band(Part::Checkpoint)];
            stages.push(Stage { title: "cleanup".to_owned(), detail: String::new(), bands });
        }
        stages
    }

    /// Returns the phases of a view, from pre-prepare to reply.
    fn view_stage(&mut self, view: View) -> Stage {
        let votes = |phase| Part::Vote(phase, view);
        let parts = [Part::PrePrepare(view), votes(Phase::Prepare), votes(Phase::Commit), Part::Reply(view)];
        let detail = format!("primary {}", self.round.primary_name(view));
        Stage { title: format!("view {view}"), detail, bands: parts.map(|part| self.band(part)).into() }
    }

    fn band(&mut self, part: Part) -> Band {
        let pbft = self.round.pbft;
        let f = pbft.faulty_max();
        let quorum = |needed, formula| {
            let is_textbook = pbft.quorum() == 2 * f + 1;
            Some(Threshold { needed, formula: is_textbook.then_some(formula) })
        };
        let (label, kind, threshold) = match part {
            Part::Request => ("request", "Request", None),
            Part::Relay => ("relay", "Request", None),
            Part::PrePrepare(_) => ("pre-prepare", "Pre-prepare", None),
            Part::Vote(Phase::Prepare, _) => {
                ("prepare", "Prepare", quorum(pbft.needed(Phase::Prepare), "2f"))
            }
            Part::Vote(Phase::Commit, _) => ("commit", "Commit", quorum(pbft.quorum(), "2f + 1")),
            Part::Reply(_) => {
                let formula = (!pbft.takes_first_reply).then_some("f + 1");
                ("reply", "Reply", Some(Threshold { needed: self.round.replies_needed(), formula }))
            }
            Part::ViewChange(_) => ("view-change", "View-change", quorum(pbft.quorum(), "2f + 1")),
            Part::NewView(_) => ("new-view", "New-view", None),
            Part::Checkpoint => ("checkpoint", "Checkpoint", quorum(pbft.quorum(), "2f + 1")),
        };
        let (arrows, tallies) = (self.arrows(part), self.tallies(part));
        Band { label, kind: kind_named(MESSAGES, kind), threshold, arrows, tallies }
    }

    /// Returns the index of a subject among the figure's values, and adds it if it is new.
    fn value(&mut self, subject: Subject) -> usize {
        if let Some(index) = self.subjects.iter().position(|known| *known == subject) {
            return index;
        }
        self.subjects.push(subject);
        self.subjects.len() - 1
    }

    fn content(&self, subject: Subject) -> Content {
        let meaning = match subject {
            Subject::Request(index) => match self.round.requests[index] {
                Some(request) => {
                    let client = self.round.past.name(request.signer());
                    format!("{client}’s {}, digest {}", request.call, request.digest())
                }
                None => "the null request".to_owned(),
            },
            Subject::Renumbered(seq) => format!("sent as sequence number {seq}"),
            Subject::Unknown => "another digest".to_owned(),
        };
        Content { mark: subject.mark(), meaning }
    }
}

impl Subject {
    fn mark(self) -> String {
        match self {
            Self::Request(index) => char::from(b'A' + (index % 26) as u8).to_string(),
            Self::Renumbered(_) => "#".to_owned(),
            Self::Unknown => "?".to_owned(),
        }
    }
}

impl Round<'_> {
    fn subject(&self, digest: Digest) -> Subject {
        let index = self.requests.iter().position(|request| digest_of(*request) == digest);
        index.map_or(Subject::Unknown, Subject::Request)
    }

    fn fault(&self, id: NodeId) -> Option<Fault> {
        match self.past.statuses.get(id.index()) {
            Some(Status::Crashed) => Some(Fault::Crashed),
            _ if !self.past.nodes.is_correct(id) => Some(Fault::Byzantine),
            Some(Status::Paused) => Some(Fault::Paused),
            _ => None,
        }
    }

    fn primary_name(&self, view: View) -> String {
        self.past.name(self.pbft.primary(view))
    }

    fn title(&self) -> String {
        let subject = match (self.seq, self.asked.first()) {
            (Some(seq), _) => format!("Sequence number {seq}"),
            (None, Some((client, timestamp))) => {
                format!("Request {timestamp} from {}", self.past.name(*client))
            }
            (None, None) => "The phases of a request".to_owned(),
        };
        format!("{subject} (n = {}, f = {})", self.pbft.n, self.pbft.faulty_max())
    }
}
