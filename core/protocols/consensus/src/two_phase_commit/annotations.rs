//! The annotations of the cluster diagram: node cards, counters and message labels.

use super::coordinator::place;
use super::properties::record_of;
use super::{COORDINATOR, Coordinator, Manager, Msg, Part, Phase, Record, Standing, TwoPhaseCommit, rules};
use playground_engine::id::NodeId;
use playground_engine::protocol::{Cell, Past, Tone};
use playground_engine::view::{Arrangement, Counter, Epoch, Frame, Rank, StepSubject};

/// Display names for a run with exactly three participants, taken from the tour's example of booking a trip.
const SERVICES: [&str; 3] = ["flight", "hotel", "car"];

impl TwoPhaseCommit {
    /// Returns the participant's name in the trip-booking example, such as `hotel`; `None` unless there are exactly three participants.
    pub(super) fn service(&self, id: NodeId) -> Option<&'static str> {
        (self.n == SERVICES.len()).then(|| SERVICES[place(id)])
    }

    /// Fills in each node's role and status for the topology picture.
    /// Removes the phase indicator unless the current step concerns the coordinator's current transaction.
    /// Also removes it if a participant has committed or aborted while the coordinator is still in the pre-commit phase.
    pub(super) fn fill_cards(&self, past: &Past<'_, Self>, frame: &mut Frame) {
        let (subject, coordinator) =
            (past.subject.number("transaction"), past.nodes.playing::<Coordinator>(COORDINATOR));
        frame.annotations.arrangement = Arrangement::Above(COORDINATOR);
        frame.annotations.phases.take_if(|_| coordinator.map(|c| c.transaction.into()) != subject);
        let is_overtaken = coordinator.is_some_and(|c| {
            let has_outcome = |id: NodeId| {
                let Record { transaction, standing } = record_of(past.nodes, id);
                transaction == c.transaction && matches!(standing, Standing::Committed | Standing::Aborted)
            };
            matches!(c.stage, Phase::Telling { .. }) && self.managers().any(has_outcome)
        });
        frame.annotations.phases.take_if(|_| is_overtaken);
        let card = frame.card_mut(COORDINATOR);
        card.value = super::figure::decision_words(past).into();
        card.counters = coordinator.and_then(|c| self.counter(past, c)).into_iter().collect();

        let backup = backup(past);
        for id in self.managers() {
            let (card, Record { transaction, standing }) = (frame.card_mut(id), record_of(past.nodes, id));
            let is_backup = backup == Some(id) && past.nodes.state(id).is_some();
            card.rank = if is_backup { Rank::Leads } else { Rank::Plain };
            let refuses = past.nodes.playing(id).is_some_and(|m: &Manager| m.refuses);
            card.role = match standing {
                _ if is_backup => "backup",
                Standing::Committed | Standing::Aborted if refuses => "next vote: no",
                _ => self.service(id).unwrap_or("participant"),
            }
            .into();
            let own = Some(u64::from(transaction));
            card.epoch = (transaction > 0 && own != subject)
                .then(|| Epoch::new(format!("txn {transaction}"), None, own < subject));
            card.value = match standing {
                Standing::Prepared => "in doubt",
                Standing::AllReady => "pre-committed",
                Standing::Committed => "committed",
                Standing::Aborted => "aborted",
                Standing::None if refuses => "set to vote no",
                Standing::None => "",
            }
            .into();
        }
    }

    /// Returns a counter of the votes or acknowledgements that the coordinator is collecting, or finished collecting in this step.
    fn counter(&self, past: &Past<'_, Self>, c: &Coordinator) -> Option<Counter> {
        let step = past.steps.last()?;
        let received = step
            .message
            .as_ref()
            .filter(|(.., msg)| step.delivered.is_some() && msg.transaction() == c.transaction);
        let (stage, sender) = match (step.change.as_ref().map(|change| &*change.before), received) {
            (Some(Cell::Up(Part::Coordinator(before))), Some((from, _, msg))) => {
                match (before.stage, **msg) {
                    (Phase::Voting { .. }, Msg::Yes { .. })
                    | (Phase::Telling { .. }, Msg::Noted { .. })
                    | (Phase::Committed { .. }, Msg::Done { .. }) => (before.stage, Some(*from)),
                    _ => (c.stage, None),
                }
            }
            _ => (c.stage, None),
        };
        let (what, tone, mut by, needed) = match stage {
            Phase::Over => return None,
            Phase::Voting { yes } => ("yes votes", Tone::A, yes, self.votes_needed()),
            Phase::Telling { told } => ("acks", Tone::B, told, self.n),
            Phase::Committed { done } => ("acks", Tone::C, done, self.n),
        };
        if let Some(sender) = sender {
            by.insert(place(sender));
        }
        let counter = Counter::new(what, by.among(self.managers()).collect(), needed);
        Some(counter.about(StepSubject::new("transaction", c.transaction), tone))
    }
}

/// Returns the participant that most recently became backup coordinator for the transaction that the current step concerns.
pub(super) fn backup(past: &Past<'_, TwoPhaseCommit>) -> Option<NodeId> {
    past.steps.iter().rev().find_map(|step| {
        let why = step.reasons.iter().find(|why| why.is(&rules::TAKES_OVER))?;
        (why.value("number") == past.subject.value("transaction")).then_some(step.change.as_ref()?.node)
    })
}

/// Returns the short label drawn on a message, such as `vote yes`.
pub(super) const fn message_label(msg: Msg) -> &'static str {
    match msg {
        Msg::Prepare { .. } => "prepare",
        Msg::Yes { .. } => "vote yes",
        Msg::No { .. } => "vote no",
        Msg::AllReady { .. } => "pre-commit",
        Msg::Noted { .. } => "pre-commit ack",
        Msg::Commit { .. } => "commit",
        Msg::Abort { .. } => "abort",
        Msg::Done { .. } => "commit ack",
        Msg::Ask { .. } => "outcome?",
        Msg::Adopt { is_all_ready: true, .. } => "go to pre-commit",
        Msg::Adopt { is_all_ready: false, .. } => "go to prepared",
        Msg::Uncertain { .. } => "in doubt too",
    }
}
