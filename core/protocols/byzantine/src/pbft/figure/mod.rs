//! The figure: the phases of one sequence number, as in Figure 1 of the paper, above the replicas' logs.
//!
//! `subject` names the sequence number, `round` chooses the views, `arrows` sorts messages into phases, and `tallies` reads the
//! certificates from the replicas' states. `harm` and `conclusion` say what they amount to. `logs` shows all sequence numbers, and
//! `annotations` gives the topology the same counts.

mod annotations;
mod arrows;
mod conclusion;
mod harm;
mod logs;
mod round;
mod subject;
mod tallies;

use super::Pbft;
use super::message::{MESSAGES, Phase, digest_of};
use super::signing::{Digest, Signed};
use super::state::{Seq, View};
use playground_engine::id::NodeId;
use playground_engine::protocol::{Past, kind_named};
use playground_engine::view::Status;
use playground_engine::view::figure::sequence::{
    Arrow, Band, Content, Fate, Fault, Row, Sequence, Stage, Tally, Threshold,
};
use playground_engine::view::figure::strip::StripRow;
use playground_engine::view::figure::{Figure, FigureBody};
use round::{Round, call_words};

/// Maximum number of rows for replicas. With more replicas, the last row stands for all the rest.
const REPLICA_ROWS_MAX: usize = 7;
/// Maximum number of faulty replicas that get a row in preference to correct ones.
const FAULTY_ROWS_MAX: usize = 2;

/// A phase of the figure.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Part {
    Request,
    Relay,
    PrePrepare(View),
    /// The primary's pre-prepare, passed on by a backup to a replica that lacks it.
    Forwarded(View),
    Vote(Phase, View),
    Reply(View),
    ViewChange(View),
    NewView(View),
    Checkpoint,
    /// A stable checkpoint's state, sent to a replica that is behind.
    State,
    /// A commit certificate, sent to a replica that is behind.
    Certificate,
}

impl Part {
    /// Returns the phases of a view, from pre-prepare to reply.
    const fn of_view(view: View) -> [Self; 4] {
        [
            Self::PrePrepare(view),
            Self::Vote(Phase::Prepare, view),
            Self::Vote(Phase::Commit, view),
            Self::Reply(view),
        ]
    }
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

    /// Returns the letter that labels `client`'s requests in figures: `A` for the first client, `B` for the second, and so on.
    fn letter(&self, client: NodeId) -> char {
        char::from(b'A' + self.client_position(client) as u8)
    }

    /// Returns the figure of the current step.
    pub(super) fn phase_diagram(&self, past: &Past<'_, Self>) -> Figure {
        let round = Round::of_step(self, past);
        let harm = round.harm();
        let witnesses = harm.as_ref().map_or(&[][..], |harm| &harm.witnesses[..]);
        let builder = Builder::new(&round, witnesses);
        let mut strip = round.logs(&builder.shown);
        if !builder.grouped.is_empty() {
            let mut rest = StripRow::new(builder.group_name(), vec![]);
            rest.placeholder = "logs not shown";
            strip.rows.push(rest);
        }
        let is_here = harm.as_ref().is_some_and(|harm| harm.seq.is_none() || harm.seq == round.seq);
        let body = FigureBody::Sequence(builder.build(if is_here { witnesses } else { &[] }));
        let mut figure = Figure::new(round.title(), body).about(round.shown_subject());
        figure.strip = Some(strip);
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

    /// Returns the name of the row that the grouped replicas share.
    fn group_name(&self) -> String {
        format!("{} more", self.grouped.len())
    }

    fn build(mut self, witnesses: &[NodeId]) -> Sequence {
        let stages = self.stages();
        let mut rows: Vec<Row> = self.shown.iter().map(|id| self.row(*id, witnesses.contains(id))).collect();
        if !self.grouped.is_empty() {
            rows.push(Row { name: self.group_name(), role: "backups", is_group: true, ..Row::default() });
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
        // A replica that has left its view has the role of the view that it is changing to, as on its card.
        let target = round.disk(id).filter(|disk| !disk.is_active()).map(|disk| disk.view);
        let is_leader = target.is_none() && id == round.pbft.primary(round.current_view());
        let role = match (round.pbft.is_replica(id), is_leader) {
            (false, _) => "client",
            (true, true) => "primary",
            (true, false) if target.is_some_and(|view| round.pbft.primary(view) == id) => "incoming",
            (true, false)
                if round
                    .disk(id)
                    .is_some_and(|disk| disk.view < round.current_view() && round.pbft.leads(id, disk)) =>
            {
                "replaced"
            }
            (true, false) => "backup",
        };
        let is_harmful = is_witness || round.seq.is_some_and(|seq| round.is_in_conflict(id, seq));
        let (name, fault, outcome) = (round.past.name(id), round.fault(id), round.outcome(id, is_harmful));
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
        }
        let certificate = self.band(Part::Certificate);
        let mut catch_up = vec![];
        if round.change.is_some() && !round.has_begun {
            // The last stage is the view change, and a commit certificate is not part of a view change.
            let reply = stages[0].bands.last_mut().filter(|band| band.label == "reply");
            let late =
                reply.filter(|_| !certificate.arrows.is_empty()).map(|band| self.take_late_replies(band));
            catch_up.push(certificate);
            catch_up.extend(late);
        } else if let Some(Stage { bands, .. }) = stages.last_mut().filter(|_| !certificate.arrows.is_empty())
        {
            // The certificate replaces the commit messages, so it is drawn before the reply.
            bands.insert(bands.len() - 1, certificate);
        }
        let is_executed = round.disks().any(|(_, disk)| Some(disk.executed) >= round.seq);
        if is_executed && round.seq.is_some_and(|seq| seq.is_multiple_of(round.pbft.checkpoint_interval)) {
            let bands = vec![self.band(Part::Checkpoint)];
            stages.push(Stage { title: "cleanup".to_owned(), detail: String::new(), bands });
        }
        catch_up.push(self.band(Part::State));
        catch_up.retain(|band| !band.arrows.is_empty());
        if !catch_up.is_empty() {
            stages.push(Stage { title: "catch-up".to_owned(), detail: String::new(), bands: catch_up });
        }
        stages
    }

    /// Moves the replies of replicas that caught up by a commit certificate from `reply` to a new band, and returns that band.
    /// A client's tally moves too if it counts more replies than remain.
    fn take_late_replies(&self, reply: &mut Band) -> Band {
        let is_late =
            |row: usize| self.shown.get(row).is_some_and(|id| self.round.was_handed(*id, Part::Certificate));
        let arrows = reply.arrows.extract_if(.., |arrow| is_late(arrow.from)).collect();
        let remaining = |row: usize| {
            reply.arrows.iter().filter(|arrow| arrow.to == row && arrow.fate == Fate::Delivered).count()
        };
        let counts_late = |(row, tally): &mut (usize, Tally)| {
            self.grouped.is_empty() && matches!(*tally, Tally::Count(count) if count > remaining(*row))
        };
        let tallies = reply.tallies.extract_if(.., counts_late).collect();
        Band { arrows, tallies, ..*reply }
    }

    /// Returns the phases of a view, from pre-prepare to reply.
    fn view_stage(&mut self, view: View) -> Stage {
        let mut bands: Vec<Band> = Part::of_view(view).map(|part| self.band(part)).into();
        let mut forwarded = self.band(Part::Forwarded(view));
        if !forwarded.arrows.is_empty() {
            // A replica's accepted value is drawn where the pre-prepare reached it.
            let reaches = |arrows: &[Arrow], row: usize| {
                arrows.iter().any(|arrow| arrow.to == row && arrow.fate == Fate::Delivered)
            };
            let Band { arrows, tallies, .. } = &mut bands[0];
            let is_late =
                |(row, _): &mut (usize, Tally)| reaches(&forwarded.arrows, *row) && !reaches(arrows, *row);
            forwarded.tallies = tallies.extract_if(.., is_late).collect();
            bands.insert(1, forwarded);
        }
        let detail = format!("primary {}", self.round.primary_name(view));
        Stage { title: format!("view {view}"), detail, bands }
    }

    fn band(&mut self, part: Part) -> Band {
        let pbft = self.round.pbft;
        let f = pbft.faulty_max();
        let quorum = |needed, formula| {
            let is_textbook = pbft.quorum() == 2 * f + 1;
            Some(Threshold { needed, formula: is_textbook.then_some(formula) })
        };
        // One message carries the votes of a whole quorum.
        let one_proof = Some(Threshold { needed: 1, formula: None });
        let (label, kind, threshold) = match part {
            Part::Request => ("request", "Request", None),
            Part::Relay => ("relay", "Request", None),
            Part::PrePrepare(_) => ("pre-prepare", "Pre-prepare", None),
            Part::Forwarded(_) => ("forwarded", "Pre-prepare", None),
            Part::Vote(Phase::Prepare, _) => {
                ("prepare", "Prepare", quorum(pbft.needed(Phase::Prepare), "2f"))
            }
            Part::Vote(Phase::Commit, _) => ("commit", "Commit", quorum(pbft.quorum(), "2f + 1")),
            Part::Reply(_) => {
                let formula = (!pbft.takes_first_reply).then_some("f + 1");
                ("reply", "Reply", Some(Threshold { needed: self.round.replies_needed(), formula }))
            }
            Part::ViewChange(_) => ("view-change", "View-change", quorum(pbft.quorum(), "2f + 1")),
            Part::State => ("state-transfer", "State", one_proof),
            Part::Certificate => ("certificate", "commit certificate", one_proof),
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
                    format!("{client}’s {}, digest {}", call_words(request.call), request.digest())
                }
                None => "the null request".to_owned(),
            },
            Subject::Renumbered(seq) => format!("sent as sequence number {seq}"),
            Subject::Unknown => "another digest".to_owned(),
        };
        Content { mark: self.round.mark(subject), meaning }
    }
}

impl Round<'_> {
    /// Returns a request's short label in the figure: its client's letter, such as `A`, or `A2` for that client's second request.
    fn mark(&self, subject: Subject) -> String {
        let index = match subject {
            Subject::Request(index) => index,
            Subject::Renumbered(_) => return "#".to_owned(),
            Subject::Unknown => return "?".to_owned(),
        };
        let Some(client) = self.requests[index].map(Signed::signer) else { return "–".to_owned() };
        let letter = self.pbft.letter(client);
        match self.requests[..=index].iter().flatten().filter(|other| other.signer() == client).count() {
            1 => letter.to_string(),
            count => format!("{letter}{count}"),
        }
    }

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

    /// Returns the round's title, such as “Sequence number 3”, or “Request 2 from c1” if no sequence number is assigned yet.
    fn name(&self) -> Option<String> {
        if let Some(seq) = self.seq {
            return Some(format!("Sequence number {seq}"));
        }
        let (client, timestamp) = self.asked.first()?;
        Some(format!("Request {timestamp} from {}", self.past.name(*client)))
    }

    fn title(&self) -> String {
        let subject = self.name().unwrap_or_else(|| "The phases of a request".to_owned());
        format!("{subject} (n = {}, f = {})", self.pbft.n, self.pbft.faulty_max())
    }
}
