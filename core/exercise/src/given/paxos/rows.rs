//! The answers about some acceptors, in words.

use super::{Acceptor, Acceptors, Choice};
use crate::given::{Cell, GivenState, distinct};
use crate::text::listed;
use crate::{Evidence, Row};

// The columns of the table.
const NAME: usize = 0;
const PROMISED: usize = 1;
const BALLOT: usize = 2;
const VALUE: usize = 3;

impl Acceptors {
    /// Returns the table of the acceptors, with the answers.
    pub fn state(&self) -> GivenState {
        let values = distinct(self.proposals().map(|(.., value)| value.clone()));
        let cells = |own: &Acceptor| {
            let blank = Cell::plain(if own.is_unknown { "?" } else { "–" });
            let accepted = own.accepted.as_ref();
            vec![
                Cell::plain(&own.name),
                own.promised.as_ref().map_or(blank.clone(), Cell::plain),
                accepted.map_or(blank.clone(), |(ballot, _)| Cell::plain(ballot)),
                accepted.map_or(blank, |(_, value)| Cell::ranked(value, &values)),
            ]
        };
        let flaw = self.shown_flaw_row();
        let mut rows = match &flaw {
            Some(row) => vec![row.clone()],
            None => {
                self.asked_rows().into_iter().chain((!self.are_replies).then(|| self.choice_row())).collect()
            }
        };
        rows.extend(self.proposing_majorities().iter().map(|members| self.proposal_row(members)));
        if flaw.is_none() {
            rows.extend(self.chosen_rows().into_iter().chain(self.may_propose_rows()));
        }
        let premise = if self.are_replies {
            "The lines are the replies of a majority. To see what is chosen, list all acceptors, with “unknown” for a silent one.".into()
        } else {
            format!(
                "The lines are all acceptors, so a majority is {} of {}.",
                self.majority(),
                self.all.len()
            )
        };
        let mut on_messages = vec![];
        for note in self.all.iter().flat_map(|own| &own.log.notes) {
            if !on_messages.contains(note) {
                on_messages.push(note.clone());
            }
        }
        let note = format!(
            "In a pair, the ballot comes first. {premise} A new proposer has a ballot above all promised ones. Not every \
             impossible state is noticed."
        );
        GivenState {
            headings: ["", "promised", "accepted ballot", "accepted value"].map(String::from).into(),
            table: self.all.iter().map(cells).collect(),
            rows,
            notes: [&[note], &on_messages[..], &self.notes].concat(),
        }
    }

    pub(super) fn named(&self, acceptors: &[usize]) -> String {
        listed(&Vec::from_iter(acceptors.iter().map(|index| self.all[*index].name.clone())))
    }

    fn has_ambiguous_ballot(&self) -> bool {
        self.proposals().any(|(_, ballot, value)| {
            self.proposals().any(|(_, other_ballot, other)| other_ballot == ballot && other != value)
        })
    }

    /// Returns the majorities whose promises a proposer may get. Its rule also applies to an impossible state, unless a ballot has two values.
    pub(super) fn proposing_majorities(&self) -> Vec<Vec<usize>> {
        match (self.has_ambiguous_ballot(), self.are_replies) {
            (true, _) => vec![],
            (_, true) => vec![Vec::from_iter(0..self.all.len())],
            _ => self.majorities(),
        }
    }

    /// Says why no run leads to this state. Replies alone can only show that a ballot has two values.
    pub(super) fn shown_flaw_row(&self) -> Option<Row> {
        let (reason, cells) = self.flaw().filter(|_| !self.are_replies || self.has_ambiguous_ballot())?;
        Some(Row::yes_or_no("Possible in a run", false, reason).showing(Evidence::HarmedCells(cells)))
    }

    /// Returns why no run leads to this state, with the cells that show it.
    pub(super) fn flaw(&self) -> Option<(String, Vec<(usize, usize)>)> {
        let decision = self.decision();
        self.acceptances().find_map(|(index, (ballot, value))| {
            let promisers = self.select(|own| {
                let has_accepted = own.accepted.as_ref().is_some_and(|(own, _)| own >= ballot);
                has_accepted || own.promised.as_ref().is_none_or(|own| own >= ballot)
            });
            let mut rivals = self.acceptances().filter(|(_, (own, other))| own == ballot && other != value);
            if let Some((other, (_, other_value))) = rivals.next() {
                let reason = format!("A ballot has one value, but ballot {ballot} has {value} and {other_value}.");
                return Some((reason, cells(&[other, index], &[BALLOT, VALUE])));
            }
            if let Some(((own, chosen), deciders)) = &decision
                && own < ballot
                && chosen != value
            {
                let reason = format!(
                    "{chosen} was chosen in ballot {own}, so every higher ballot has that value. But ballot {ballot} has {value}."
                );
                return Some((reason, cells(&[&deciders[..], &[index]].concat(), &[BALLOT, VALUE])));
            }
            (promisers.len() < self.majority()).then(|| {
                let reason = format!("Ballot {ballot} was accepted, but no majority has promised that ballot or a higher one.");
                let others = Vec::from_iter((0..self.all.len()).filter(|own| !promisers.contains(own)));
                (reason, [cells(&others, &[PROMISED]), vec![(index, BALLOT)]].concat())
            })
        })
    }

    pub(super) fn choice_row(&self) -> Row {
        let proposal = |members: &[usize]| self.all[self.binding(members)?].accepted.clone();
        let (verdict, reason, members) = match self.choice() {
            Choice::Chosen(members) => {
                let (ballot, value) = self.decision().expect("a chosen value has a decision").0.clone();
                let reason = format!(
                    "A majority has accepted {value} in one ballot, {ballot}: {}.",
                    self.named(&members)
                );
                (value, reason, members)
            }
            Choice::MayBeChosen(members) => {
                let is_open = self.select(|own| own.is_unknown).len() >= self.majority();
                let value =
                    proposal(&members).filter(|_| !is_open).map_or("a value".into(), |(_, value)| value);
                let reason = format!(
                    "This state does not show a majority with one ballot. But {} may have accepted {value} in one ballot, \
                     since a line shows at most an acceptor's last proposal.",
                    self.named(&members)
                );
                (format!("{value} may have been"), reason, members)
            }
            Choice::Nothing if self.all.iter().all(|own| own.has_messages) => {
                ("nothing yet".into(), "No majority has accepted a value in one ballot.".into(), vec![])
            }
            Choice::Nothing => {
                let reason = "After a choice, a majority has the chosen value in ballots above those of all other values. \
                              No value here has such a majority.";
                ("nothing yet".into(), reason.into(), vec![])
            }
        };
        Row::new("Chosen", verdict, reason).showing(Evidence::Cells(cells(&members, &[NAME, BALLOT, VALUE])))
    }

    pub(super) fn proposal_row(&self, members: &[usize]) -> Row {
        let binding = self.binding(members);
        let proposal =
            binding.and_then(|index| Some((&self.all[index].name, self.all[index].accepted.as_ref()?)));
        let (verdict, reason) = match proposal {
            Some((name, (ballot, value))) => (
                format!("must propose {value}"),
                format!(
                    "The highest ballot that these acceptors have accepted is {ballot}, at {name}. Its value is {value}."
                ),
            ),
            None => (
                "may propose any value".into(),
                "None of these acceptors has accepted a proposal, so the proposer is free.".into(),
            ),
        };
        let cells = [cells(members, &[NAME]), cells(binding.as_slice(), &[BALLOT, VALUE])].concat();
        Row::new(format!("With promises from {}", self.named(members)), verdict, reason)
            .showing(Evidence::Cells(cells))
            .playing(self.proposal_run(members, None))
    }
}

/// Returns the evidence that marks the names of some acceptors.
pub(super) fn names_marked(acceptors: &[usize]) -> Evidence {
    Evidence::Cells(cells(acceptors, &[NAME]))
}

fn cells(acceptors: &[usize], columns: &[usize]) -> Vec<(usize, usize)> {
    acceptors.iter().flat_map(|row| columns.iter().map(|column| (*row, *column))).collect()
}
