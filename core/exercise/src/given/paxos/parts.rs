//! What a student can be asked about some acceptors.

use super::Acceptors;
use crate::given::distinct;
use crate::question::{Form, Part, Question, Topic};
use crate::{Exercise, Row};

const ANY_VALUE: &str = "any value";

impl Acceptors {
    /// Returns the question with all topics.
    pub(crate) fn question(self) -> Question {
        let mut parts =
            Vec::from_iter(self.proposing_majorities().iter().map(|members| self.propose_part(members)));
        match self.shown_flaw_row() {
            Some(row) => parts.extend(Part::yes_or_no(Topic::Possible, row)),
            None => {
                parts.extend(
                    self.chosen_rows().into_iter().filter_map(|row| Part::yes_or_no(Topic::Chosen, row)),
                );
                parts.extend(
                    self.may_propose_rows().into_iter().filter_map(|row| Part::yes_or_no(Topic::Values, row)),
                );
            }
        }
        let members = if self.are_replies {
            "The table has the replies of a majority.".into()
        } else {
            format!(
                "The table has each acceptor's last accepted proposal. A majority is {} of {}.",
                self.majority(),
                self.all.len()
            )
        };
        let premises = vec![members, "A new proposer has a ballot above all promised ones.".into()];
        Question { parts, premises, exercise: Exercise::Given(self.state()) }
    }

    fn propose_part(&self, members: &[usize]) -> Part {
        let values = distinct(self.proposals().map(|(.., value)| value.clone()));
        let options = values.into_iter().chain([ANY_VALUE.into()]).collect();
        let title = format!("Value to propose after promises from {}", self.named(members));
        let verdict = self.forced_value(members).map_or(ANY_VALUE, String::as_str).into();
        let row = Row { title, verdict, ..self.proposal_row(members) };
        Part::new(Topic::Propose, Form::Choice(options), row)
            .about(members.iter().map(|index| self.all[*index].name.clone()))
    }
}
