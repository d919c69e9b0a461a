//! The figure of Paxos: a board of ballots and acceptors, with a row for each phase of a ballot.

use super::Paxos;
use super::annotations::{is_abandoned, latest_reuse, learned, subject_ballot};
use super::message::{Ballot, Msg, Proposal};
use super::state::{AcceptorDisk, Phase, Proposer};
use playground_engine::id::NodeId;
use playground_engine::protocol::{Past, Tone};
use playground_engine::toolkit::role_set::RoleSet;
use playground_engine::view::Status;
use playground_engine::view::figure::grid::{Grid, GridCell, Heading, Layout, Look, Row};
use playground_engine::view::figure::{Figure, FigureBody};
use std::collections::BTreeMap;

/// Number of recent steps from which promises and refusals are read. Acceptances come from the ghost.
pub(super) const STEPS: u64 = 600;
/// The usual number of ballots in the figure. If fewer are relevant, the most recent ballots are added to reach it.
const BALLOTS: usize = 3;
/// Maximum number of ballots in the figure, used when more than [`BALLOTS`] are relevant.
const BALLOTS_MAX: usize = 4;
/// The least number of rows, so that the board keeps its size through the first two ballots.
const ROWS_MIN: usize = 4;
/// The tones of the values, in their order. The topology tints nodes alike.
pub(super) const VALUE_TONES: [Tone; 4] = [Tone::B, Tone::C, Tone::D, Tone::A];

/// What has happened in one ballot. Acceptors are identified by their index among the acceptors.
#[derive(Default)]
struct Attempt {
    /// The acceptors that promised, each with the proposal that it reported.
    promises: BTreeMap<usize, Option<Proposal>>,
    /// The acceptors that refused the prepare request, each with the ballot that it had promised.
    refused_prepare: BTreeMap<usize, Ballot>,
    /// The acceptors that refused the accept request, each with the ballot that it had promised.
    refused_accept: BTreeMap<usize, Ballot>,
    /// The acceptors that accepted this ballot's proposal after promising a higher ballot.
    broke_promise: Vec<usize>,
    /// The ballot's proposals, each with the acceptors that accepted it. There are several only in a faulty variant or after disk loss.
    proposals: Vec<(Proposal, RoleSet)>,
    /// Whether the ballot began within the recent steps available to the figure, so that all its promises are known.
    has_known_start: bool,
    /// The promises and proposals from before the proposer began this ballot again, if it did.
    earlier: Option<Box<Self>>,
}

impl Paxos {
    /// Builds the figure: a grid with a column for each acceptor, and rows for the phases of each ballot shown.
    pub(super) fn board(&self, past: &Past<'_, Self>) -> Figure {
        let mut attempts = self.attempts(past);
        let (shown, count) = (shown_ballots(past, &attempts), attempts.len());
        attempts.retain(|ballot, _| shown.contains(ballot));

        let mut rows = Vec::from_iter(given_promises(past));
        for (ballot, attempt) in &mut attempts {
            self.split_uses(past, *ballot, attempt);
        }
        for (ballot, attempt) in &attempts {
            if let Some(earlier) = &attempt.earlier {
                rows.push(self.prepare_row(past, *ballot, earlier, format!("{} needed", self.majority())));
                for (own, by) in &earlier.proposals {
                    rows.push(self.accept_row(past, attempt, *own, *by));
                }
            }
            if attempt.has_known_start {
                let is_unused = attempt.promises.len() >= self.majority()
                    && !past
                        .messages
                        .iter()
                        .any(|sent| matches!(*sent.msg, Msg::Accept { ballot: own, .. } if own == *ballot))
                    && is_abandoned(past, *ballot);
                let note = if is_unused { "no proposal".into() } else { self.received(past, *ballot, None) };
                rows.push(self.prepare_row(past, *ballot, attempt, note));
            }
            rows.extend(attempt.proposals.iter().map(|(own, by)| self.accept_row(past, attempt, *own, *by)));
        }
        if rows.is_empty() {
            rows.extend(
                [("phase 1", "promises"), ("phase 2", "acceptances")]
                    .map(|(phase, name)| Row::new(Heading::new(phase, name), [])),
            );
        }
        rows.resize(rows.len().max(ROWS_MIN), Row::default());
        let column = |id: NodeId| {
            Heading::new(
                past.name(id),
                if past.statuses[id.index()] == Status::Crashed { "crashed" } else { "" },
            )
        };
        let mut grid = Grid::new(Layout::Board, "acceptor", self.acceptors().map(column).collect(), rows);
        if count > shown.len() {
            grid.omitted = "Other ballots are not shown.".into();
        }
        let title = format!("Ballots and acceptors: a majority is {} of {}", self.majority(), self.n);
        self.conclude(Figure::new(title, FigureBody::Grid(grid)).about(past.subject.clone()), past, &attempts)
    }

    /// Collects what is known of each ballot.
    fn attempts(&self, past: &Past<'_, Self>) -> BTreeMap<Ballot, Attempt> {
        let mut attempts: BTreeMap<Ballot, Attempt> = BTreeMap::new();
        for (proposal, by) in past.ghost.proposals() {
            attempts.entry(proposal.ballot).or_default().proposals.push((*proposal, *by));
        }
        for message in past.messages.iter().filter(|message| !message.is_duplicate) {
            match (*message.msg, self.acceptor_number(message.from)) {
                (Msg::Prepare { ballot }, _) => attempts.entry(ballot).or_default().has_known_start = true,
                (Msg::Promise { ballot, accepted }, Some(acceptor)) => {
                    attempts.entry(ballot).or_default().promises.entry(acceptor).or_insert(accepted);
                }
                (Msg::Accepted { ballot, .. }, Some(acceptor))
                    if attempts
                        .iter()
                        .any(|(other, own)| *other > ballot && own.promises.contains_key(&acceptor)) =>
                {
                    attempts.entry(ballot).or_default().broke_promise.push(acceptor);
                }
                (Msg::Refused { ballot, promised }, Some(acceptor)) => {
                    let step = past.steps.iter().rfind(|step| step.step == message.sent_step);
                    let attempt = attempts.entry(ballot).or_default();
                    if step.is_some_and(|step| step.rules.contains(&"refuse-accept")) {
                        attempt.refused_accept.insert(acceptor, promised);
                    } else {
                        attempt.refused_prepare.insert(acceptor, promised);
                    }
                }
                _ => {}
            }
        }
        attempts
    }

    /// If the proposer has begun `ballot` again, moves the promises and proposals from before that to `attempt.earlier`.
    fn split_uses(&self, past: &Past<'_, Self>, ballot: Ballot, attempt: &mut Attempt) {
        let Some(reuse) = latest_reuse(past, ballot) else { return };
        let mut earlier = Attempt::default();
        attempt.promises.clear();
        for message in &past.messages {
            if let Msg::Promise { ballot: of, accepted } = *message.msg
                && of == ballot
                && let Some(acceptor) = self.acceptor_number(message.from)
            {
                if message.sent_step < reuse.step {
                    earlier.promises.entry(acceptor).or_insert(accepted);
                }
                // The proposer also counts an earlier promise that was still in flight.
                if message.end.is_none_or(|end| end.step > reuse.step) {
                    attempt.promises.entry(acceptor).or_insert(accepted);
                }
            }
        }
        earlier.proposals.clone_from(&attempt.proposals);
        earlier.proposals.retain(|(own, _)| Some(own.value) != reuse.value);
        attempt.proposals.retain(|(own, _)| Some(own.value) == reuse.value);
        attempt.earlier = Some(Box::new(earlier));
    }

    /// Returns the row of a ballot's phase 1. `note` is shown under the number of promises.
    fn prepare_row(&self, past: &Past<'_, Self>, ballot: Ballot, attempt: &Attempt, note: String) -> Row {
        let cell = |acceptor: usize| {
            let Some(reported) = attempt.promises.get(&acceptor) else {
                return attempt.refused_prepare.get(&acceptor).map(|promised| refusal(past, *promised));
            };
            let had = reported.map_or_else(String::new, |had| {
                format!("had {}, {}", past.nodes.say(had.value), past.nodes.say(had.ballot))
            });
            Some(GridCell::new(Look::Outline, "promised").toned(Tone::E).noting(had))
        };
        let cells = (0..self.n).filter_map(|acceptor| Some((acceptor, cell(acceptor)?)));
        let phase = if attempt.earlier.is_some() { "phase 1 again" } else { "phase 1" };
        let mut row = Row::new(heading(past, ballot, phase.into()), cells).starting_group();
        let count = format!("{} promised", attempt.promises.len());
        row.result = Some(GridCell::new(Look::Text, count).noting(note));
        row
    }

    fn accept_row(&self, past: &Past<'_, Self>, attempt: &Attempt, proposal: Proposal, by: RoleSet) -> Row {
        let value = past.nodes.say(proposal.value);
        let tone = VALUE_TONES[proposal.value as usize % VALUE_TONES.len()];
        let cell = |acceptor: usize| match by.has(acceptor) {
            true if attempt.broke_promise.contains(&acceptor) && past.ghost.strayed().is_some() => {
                Some(GridCell::new(Look::Harm, &value).noting("broke promise"))
            }
            true => Some(GridCell::new(Look::Solid, &value).toned(tone).noting("accepted")),
            false => attempt.refused_accept.get(&acceptor).map(|promised| refusal(past, *promised)),
        };
        let cells = (0..self.n).filter_map(|acceptor| Some((acceptor, cell(acceptor)?)));
        let heading = heading(past, proposal.ballot, format!("phase 2, {value}"));
        let mut row = Row::new(heading, cells);
        let count = format!("{} accepted", by.count());
        let is_rival = past.ghost.chosen.first().is_some_and(|first| first.value != proposal.value);
        row.is_highlighted = by.count() >= self.majority();
        row.result = Some(match (row.is_highlighted, is_rival) {
            (true, false) => GridCell::new(Look::Solid, "chosen").noting(count),
            (true, true) => GridCell::new(Look::Harm, "chosen too").noting(count),
            (false, _) => {
                GridCell::new(Look::Text, count).noting(self.received(past, proposal.ballot, Some(proposal)))
            }
        });
        row
    }

    /// Formats the proposer's progress towards a quorum, such as “p1 has 1 of 2”. Counts acceptances of `proposal`, or promises if it is `None`.
    fn received(&self, past: &Past<'_, Self>, ballot: Ballot, proposal: Option<Proposal>) -> String {
        let phase = ballot.owner.and_then(|id| past.nodes.playing::<Proposer>(id)).map(|p| &p.phase);
        match phase.filter(|phase| (phase.ballot(), phase.proposal()) == (Some(ballot), proposal)) {
            Some(Phase::Preparing { promises: by, .. } | Phase::Proposing { accepted: by, .. }) => {
                format!("{} has {} of {}", past.nodes.say(ballot.owner), by.count(), self.majority())
            }
            // A ballot without an owner may be that of several proposers, none of which need have a majority.
            _ if ballot.owner.is_none() && proposal.is_none() => "to any proposer".into(),
            _ => format!("{} needed", self.majority()),
        }
    }

    fn conclude(
        &self,
        figure: Figure,
        past: &Past<'_, Self>,
        attempts: &BTreeMap<Ballot, Attempt>,
    ) -> Figure {
        let words = |proposal: Proposal| (past.nodes.say(proposal.value), past.nodes.say(proposal.ballot));
        if let [one, other, ..] = past.ghost.chosen[..] {
            let ((one, first), (other, second)) = (words(one), words(other));
            if first == second {
                let warning = format!("Two values are chosen in ballot {first}: {one} and {other}.");
                return figure.warning(warning);
            }
            return figure.warning(format!(
                "Two values are chosen: {one} in ballot {first} and {other} in ballot {second}."
            ));
        }
        if let Some((chosen, other)) = past.ghost.strayed() {
            let ((value, first), (other, second)) = (words(chosen), words(other));
            return figure
                .warning(format!("Ballot {first} chose {value}, yet ballot {second} proposes {other}."));
        }
        if let Some((one, other)) = past.ghost.clash {
            let ((one, ballot), (other, _)) = (words(one), words(other));
            return figure.warning(format!("Ballot {ballot} proposes two values: {one} and {other}."));
        }
        let chosen = past.ghost.chosen.first().map(|chosen| chosen.value);
        let mistaken = |(id, agent)| Some((id, learned(agent).filter(|value| Some(*value) != chosen)?));
        if let Some((id, value)) =
            past.nodes.up().filter_map(mistaken).min_by_key(|(id, _)| !past.is_marked(*id))
        {
            return figure.warning(format!(
                "{} has learned {}, which is not chosen.",
                past.name(id),
                past.nodes.say(value)
            ));
        }
        let subject = attempts.iter().find(|(ballot, _)| Some(**ballot) == subject_ballot(past));
        // A given state shows only each acceptor's last proposal, so an earlier one may have been chosen.
        let nothing =
            if past.ghost.given.0.is_some() { "No choice is known yet." } else { "Nothing is chosen yet." };
        let Some((ballot, attempt)) = subject.or(attempts.last_key_value()) else {
            return figure.concluding(format!(
                "{nothing} A value is chosen once a majority accepts it in one ballot."
            ));
        };
        let (name, majority) = (past.nodes.say(*ballot), self.majority());
        let is_bound_by = |chosen: &Proposal| {
            !self.ignores_accepted && attempt.promises.values().flatten().any(|had| had.value == chosen.value)
        };
        let sentence = match (past.ghost.chosen.first(), attempt.proposals.last()) {
            (Some(chosen), Some(_)) if chosen.ballot < *ballot && is_bound_by(chosen) => {
                let (value, first) = words(*chosen);
                format!(
                    "Ballot {first} chose {value}. Ballot {name} found it in a promise, and had to propose it too."
                )
            }
            (Some(chosen), _) => {
                let (value, first) = words(*chosen);
                format!(
                    "A majority accepted {value} in ballot {first}, so it is chosen, whether or not anyone knows."
                )
            }
            (None, _) if self.is_outbid(past, *ballot) => {
                format!("{nothing} Ballot {name} is pre-empted: a majority has promised a higher one.")
            }
            (None, Some((proposal, by))) => format!(
                "{nothing} Ballot {name} proposes {}: {} accepted, {majority} needed.",
                past.nodes.say(proposal.value),
                by.count()
            ),
            (None, None) if is_abandoned(past, *ballot) => {
                format!("{nothing} Ballot {name} has ended without a proposal.")
            }
            (None, None) => format!(
                "{nothing} Phase 1 of ballot {name}: {} promised, {majority} needed.",
                attempt.promises.len()
            ),
        };
        figure.concluding(sentence)
    }
}

/// Selects the ballots to draw, by priority: the one that the current step concerns, those that chose a value, and those in progress.
/// If no value is chosen yet, it explains why by adding the last ballot whose accept request was refused, the ballot that pre-empted it,
/// and the latest ballot with a promise.
fn shown_ballots(past: &Past<'_, Paxos>, attempts: &BTreeMap<Ballot, Attempt>) -> Vec<Ballot> {
    let chosen = past.ghost.chosen.iter().map(|chosen| chosen.ballot).take(2);
    let refused =
        attempts.iter().rev().find_map(|(ballot, own)| Some([*ballot, *own.refused_accept.values().next()?]));
    let promised = attempts.iter().rfind(|(_, own)| !own.promises.is_empty()).map(|(ballot, _)| *ballot);
    let duel = refused.filter(|_| past.ghost.chosen.is_empty()).into_iter();
    let duel = duel.flat_map(|pair| pair.into_iter().chain(promised));
    let mut shown = vec![];
    let mut show = |ballot: Ballot, count_max: usize| {
        if shown.len() < count_max && !shown.contains(&ballot) && attempts.contains_key(&ballot) {
            shown.push(ballot);
        }
    };
    let is_open = |ballot: &Ballot| {
        let proposer = ballot.owner.and_then(|id| past.nodes.playing::<Proposer>(id));
        proposer.is_some_and(|p| p.phase.is_open() && p.phase.ballot() == Some(*ballot))
    };
    let live = attempts.keys().rev().copied().filter(is_open).take(2);
    for ballot in subject_ballot(past).into_iter().chain(chosen).chain(live).chain(duel) {
        show(ballot, BALLOTS_MAX);
    }
    attempts.keys().rev().for_each(|ballot| show(*ballot, BALLOTS));
    shown
}

/// Returns the row with the promises of a given state, if the run began from one.
fn given_promises(past: &Past<'_, Paxos>) -> Option<Row> {
    let cell = |(acceptor, disk): (usize, &AcceptorDisk)| {
        let ballot = past.nodes.say(("ballot ", disk.promised?));
        Some((acceptor, GridCell::new(Look::Outline, "promised").toned(Tone::E).noting(ballot)))
    };
    let cells = past.ghost.given.0.as_ref()?.iter().enumerate().filter_map(cell);
    Some(Row::new(Heading::new("given", "at the start"), cells))
}

fn heading(past: &Past<'_, Paxos>, ballot: Ballot, phase: String) -> Heading {
    let mut heading = Heading::new(past.nodes.say(("ballot ", ballot)), phase);
    heading.is_subject = subject_ballot(past) == Some(ballot);
    heading
}

fn refusal(past: &Past<'_, Paxos>, promised: Ballot) -> GridCell {
    GridCell::new(Look::Pending, "refused").noting(format!("saw {}", past.nodes.say(promised)))
}
