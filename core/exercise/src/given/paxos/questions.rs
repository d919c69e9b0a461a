//! The answers to single questions about some acceptors: which value a ballot has, and questions of yes or no.

use super::rows::names_marked;
use super::{Acceptors, Ballot, Choice};
use crate::Row;
use crate::given::distinct;
use crate::text::listed;

impl Acceptors {
    /// Returns a row for each ballot whose value the text asks for, as in `a7?`.
    pub(super) fn asked_rows(&self) -> Vec<Row> {
        let ballots = distinct(self.all.iter().flat_map(|own| &own.log.asked).map(|(ballot, _)| ballot));
        ballots.into_iter().map(|ballot| self.value_row(ballot)).collect()
    }

    /// Says which values the proposer of a ballot may send. It may have used any majority of the promises for that ballot.
    fn value_row(&self, ballot: &Ballot) -> Row {
        let title = format!("Value of ballot {ballot}");
        if let Some((index, (_, value))) = self.acceptances().find(|(_, (own, _))| own == ballot) {
            let reason = format!(
                "A ballot has one value, and {} has accepted {value} in this ballot.",
                self.all[index].name
            );
            return Row::new(title, value, reason).showing(names_marked(&[index]));
        }
        let report = |index: usize| {
            self.all[index].log.promises.iter().find(|(own, _)| own == ballot).map(|(_, proposal)| proposal)
        };
        let promisers = Vec::from_iter((0..self.all.len()).filter(|index| report(*index).is_some()));
        let mut reports = Vec::from_iter(promisers.iter().filter_map(|index| report(*index)));
        reports.sort();
        // A report is the highest of some majority if enough other reports are not above it.
        let highest = reports.get(self.majority() - 1..).unwrap_or_default();
        let values = distinct(highest.iter().map(|own| own.as_ref().map(|(_, value)| value.clone())));
        let names = self.named(&promisers);
        let (verdict, reason) = match &values[..] {
            [] => (
                "none yet".into(),
                "No majority has promised this ballot, so its proposer may send no accept.".into(),
            ),
            [None, ..] => (
                "any value".into(),
                format!(
                    "{names} have promised this ballot. A majority among them reported no proposal, and leaves the proposer free."
                ),
            ),
            _ => {
                let values = Vec::from_iter(values.into_iter().flatten());
                let reason = format!(
                    "{names} have promised this ballot. The proposer takes the value of the highest ballot that a majority of the promises reports: {}.",
                    values.join(" or ")
                );
                (values.join(" or "), reason)
            }
        };
        Row::new(title, verdict, reason).showing(names_marked(&promisers))
    }

    /// Says which values a new proposer may propose. The state must have no flaw.
    pub(super) fn may_propose_rows(&self) -> Vec<Row> {
        // An unknown acceptor could report any value.
        if self.all.iter().any(|own| own.is_unknown) {
            return vec![];
        }
        let values = distinct(self.proposals().map(|(.., value)| value));
        values.into_iter().map(Some).chain([None]).map(|value| self.may_propose_row(value)).collect()
    }

    /// Says which values may have been chosen, unless the lines are only replies. The state must have no flaw.
    pub(super) fn chosen_rows(&self) -> Vec<Row> {
        if self.are_replies {
            return vec![];
        }
        let values = distinct(self.proposals().map(|(.., value)| value));
        let Row { reason, evidence, .. } = self.choice_row();
        let (chosen, is_possible) = match self.choice() {
            Choice::Chosen(_) => (self.decision().map(|((_, value), _)| value), true),
            Choice::MayBeChosen(members) => (self.forced_value(&members), true),
            Choice::Nothing => (None, false),
        };
        let row = |subject: &str, holds: bool| {
            let reason = match chosen {
                Some(value) if !holds => {
                    format!(
                        "After a choice, every higher ballot has the chosen value. So only {value} can have been chosen."
                    )
                }
                _ => reason.clone(),
            };
            Row::yes_or_no(format!("{subject} is chosen, or may have been"), holds, reason)
                .showing(evidence.clone())
        };
        // A majority of unknown acceptors may have chosen any value.
        if values.is_empty() || self.select(|own| own.is_unknown).len() >= self.majority() {
            return vec![row("A value", is_possible)];
        }
        values.iter().map(|value| row(value, chosen == Some(value))).collect()
    }

    /// Says whether a proposer may propose `value`. `None` stands for a value that no acceptor has.
    fn may_propose_row(&self, value: Option<&String>) -> Row {
        let (premise, majorities) = match self.are_replies {
            true => ("After these replies, the", vec![Vec::from_iter(0..self.all.len())]),
            false => ("With some majority, a new", self.majorities()),
        };
        let title = format!(
            "{premise} proposer may propose {}",
            value.map_or("a value that no acceptor has", String::as_str)
        );
        let allows = |members: &&Vec<usize>| self.forced_value(members).is_none_or(|own| Some(own) == value);
        let Some(members) = majorities.iter().find(allows) else {
            let forced =
                distinct(majorities.iter().filter_map(|members| self.forced_value(members).cloned()));
            let reason = format!(
                "A proposer takes the value of the highest ballot that its promises report. That leaves only {}.",
                listed(&forced)
            );
            return Row::yes_or_no(title, false, reason);
        };
        let reason = match self.forced_value(members) {
            Some(value) => format!("The highest ballot among {} has the value {value}.", self.named(members)),
            None => format!("No proposal was accepted by {}, so the proposer is free.", self.named(members)),
        };
        Row::yes_or_no(title, true, reason)
            .showing(names_marked(members))
            .playing(self.proposal_run(members, value))
    }

    pub(super) fn forced_value(&self, members: &[usize]) -> Option<&String> {
        self.all[self.binding(members)?].accepted.as_ref().map(|(_, value)| value)
    }
}
