//! What a student can be asked about a diagram.

use super::{Clocks, Diagram, End, numbers};
use crate::question::{Form, Part, Question, Topic};
use crate::text::listed;
use crate::{Evidence, Exercise, Row};

/// Returns the title of the part about a clock of the event with this name.
pub fn clock_title(event: &str, is_lamport: bool) -> String {
    format!("{} of {event}", if is_lamport { "Lamport time" } else { "Vector" })
}

impl Diagram {
    /// Returns the question with all topics.
    pub(crate) fn question(self) -> Question {
        let mut events = Vec::from_iter((0..self.events.len()).filter(|event| self.is_named(*event)));
        let are_all_named = events.len() == self.events.len();
        events.sort_by_cached_key(|event| (self.event_name(*event).len(), self.event_name(*event)));
        let clocks = events.into_iter().flat_map(|event| [self.lamport_part(event), self.vector_part(event)]);
        let pairs = self
            .questions
            .iter()
            .filter(|(one, other)| one != other && self.is_named(*one) && self.is_named(*other));
        let pairs = pairs.map(|&(one, other)| {
            let form = Form::Choice(self.pair_verdicts(one, other).into());
            Part::new(Topic::Order, form, self.relation_row(one, other))
                .about([one, other].map(|own| self.event_name(own)))
        });
        let subjects = self.subjects.iter().filter(|_| are_all_named).map(|event| {
            Part::new(Topic::Concurrent, Form::Names, self.event_row(*event)).about([self.event_name(*event)])
        });
        let cuts = (0..self.cuts.len()).filter_map(|index| Part::yes_or_no(Topic::Cuts, self.cut_row(index)));
        let deliveries = self.delivery_rows().filter_map(|row| Part::yes_or_no(Topic::Delivery, row));
        let parts = clocks.chain(pairs).chain(subjects).chain(cuts).chain(deliveries).collect();
        Question { parts, premises: self.premises(), exercise: Exercise::Diagram(self) }
    }

    /// Returns whether the picture tells an event apart by its name.
    fn is_named(&self, index: usize) -> bool {
        let event = &self.events[index];
        let namesakes =
            self.events_of(event.process).filter(|own| self.events[*own].shown_name() == event.shown_name());
        !event.shown_name().is_empty() && namesakes.count() == 1
    }

    fn lamport_part(&self, event: usize) -> Part {
        let time = |event: usize| self.events[event].lamport.to_string();
        let row =
            Row::new(clock_title(&self.event_name(event), true), time(event), self.clock_reason(event, time));
        Part::new(Topic::Lamport, Form::Numbers, row.showing(Evidence::Clocks(Clocks::Lamport)))
            .about([self.event_name(event)])
    }

    fn vector_part(&self, event: usize) -> Part {
        let vector = |event: usize| numbers(&self.vector(event));
        let row = Row::new(
            clock_title(&self.event_name(event), false),
            vector(event),
            self.clock_reason(event, vector),
        );
        Part::new(Topic::Vectors, Form::Numbers, row.showing(Evidence::Clocks(self.vector_clocks())))
            .about([self.event_name(event)])
            .with_components(self.processes.clone())
    }

    /// Names the events from whose clocks an event's clock follows.
    fn clock_reason(&self, event: usize, clock: impl Fn(usize) -> String) -> String {
        let name = self.event_name(event);
        let causes = Vec::from_iter(
            self.causes(event).map(|cause| format!("{} with {}", self.event_name(cause), clock(cause))),
        );
        if causes.is_empty() {
            format!("{name} is the first event of {}.", self.processes[self.events[event].process])
        } else {
            format!("{name} follows {}.", listed(&causes))
        }
    }

    fn premises(&self) -> Vec<String> {
        let rules = [
            (End::InFlight, "A message in flight counts as overtaken once a later message is delivered."),
            (End::Lost, "A lost message does not count as overtaken."),
        ];
        let applies = |(end, _): &(End, &str)| self.messages.iter().any(|message| message.end == *end);
        self.notes
            .iter()
            .cloned()
            .chain(rules.into_iter().filter(applies).map(|(_, rule)| rule.into()))
            .collect()
    }
}
