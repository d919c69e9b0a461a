//! The table of a diagram's answers.

use super::{Clocks, Delivery, Diagram};
use crate::text::listed;
use crate::{Evidence, Row};

impl Diagram {
    /// Returns whether the text asks about some events or a cut.
    pub(crate) fn has_questions(&self) -> bool {
        !(self.subjects.is_empty() && self.questions.is_empty() && self.cuts.is_empty())
    }

    /// Returns the answers: first to the text's own questions, then the clocks, then the order of delivery.
    pub(crate) fn rows(&self) -> Vec<Row> {
        let subjects = self.subjects.iter().map(|event| self.event_row(*event));
        let relations = self.questions.iter().map(|(one, other)| self.relation_row(*one, *other));
        let cuts = (0..self.cuts.len()).map(|index| self.cut_row(index));
        let vectors = self.vector_clocks();
        let title = if vectors == Clocks::Sends { "Vectors that count only sends" } else { "Vector clocks" };
        let clocks = [("Lamport clocks", Clocks::Lamport), (title, vectors)];
        let clocks = clocks.map(|(title, clocks)| {
            Row::new(title, "", self.listed_stamps(clocks)).showing(Evidence::Clocks(clocks))
        });
        subjects.chain(relations).chain(cuts).chain(clocks).chain(self.delivery_rows()).collect()
    }

    pub(super) fn delivery_rows(&self) -> impl Iterator<Item = Row> {
        let deliveries =
            [("FIFO delivery", self.fifo_delivery()), ("Causal delivery", self.causal_delivery())];
        deliveries.into_iter().filter_map(|(title, delivery)| {
            let Delivery { overtaken, sentence } = delivery?;
            let evidence = overtaken.map(|(earlier, later)| Evidence::Overtaken(earlier, later));
            Some(Row::yes_or_no(title, overtaken.is_none(), sentence).showing(evidence.unwrap_or_default()))
        })
    }

    /// Lists the clocks process by process: `P: a 1, b 2; Q: c 3`.
    fn listed_stamps(&self, clocks: Clocks) -> String {
        let stamp = |index: usize| match self.events[index].shown_name() {
            "" => self.stamp(index, clocks),
            name => format!("{name}\u{a0}{}", self.stamp(index, clocks)),
        };
        let rows = self.processes.iter().enumerate().filter_map(|(process, name)| {
            let stamps = Vec::from_iter(self.events_of(process).map(stamp));
            (!stamps.is_empty()).then(|| format!("{name}: {}", stamps.join(", ")))
        });
        Vec::from_iter(rows).join("; ")
    }

    /// Returns the events before an event, those after it, and those that are concurrent with it.
    pub fn event_row(&self, event: usize) -> Row {
        let others = |is_wanted: &dyn Fn(usize) -> bool| {
            let wanted = (0..self.events.len()).filter(|other| *other != event && is_wanted(*other));
            Vec::from_iter(wanted.map(|other| self.event_name(other)))
        };
        let [before, after, concurrent] = [
            others(&|other| self.happened_before(other, event)),
            others(&|other| self.happened_before(event, other)),
            others(&|other| !self.happened_before(other, event) && !self.happened_before(event, other)),
        ];
        let words = |names: &[String]| if names.is_empty() { "no event".into() } else { listed(names) };
        let name = self.event_name(event);
        let description = match self.events[event].description.as_str() {
            "" => String::new(),
            text => format!("The log describes {name} as “{text}”. "),
        };
        let reason = format!(
            "{description}Before {name}: {}. After it: {}. Concurrent with it: {}.",
            words(&before),
            words(&after),
            words(&concurrent)
        );
        Row::new(format!("Concurrent with {name}"), words(&concurrent), reason)
            .showing(Evidence::Around(event))
    }

    /// Returns how two events are related.
    pub fn relation_row(&self, one: usize, other: usize) -> Row {
        let (relation, title) = (self.relation(one, other), self.pair_title(one, other));
        let verdict = self.pair_verdict(one, other);
        let row = Row::new(title, verdict, relation.sentence);
        if relation.chain.is_empty() {
            row.showing(Evidence::Concurrent(one, other))
        } else {
            row.showing(Evidence::Chain(relation.chain))
        }
    }

    pub(crate) fn pair_title(&self, one: usize, other: usize) -> String {
        format!("{} and {}", self.event_name(one), self.event_name(other))
    }

    /// Returns the verdicts that two different events can get: the first is earlier, the second is earlier, or neither.
    pub(crate) fn pair_verdicts(&self, one: usize, other: usize) -> [String; 3] {
        let [first, second] = [one, other].map(|event| self.event_name(event));
        [format!("{first} → {second}"), format!("{second} → {first}"), "concurrent".into()]
    }

    pub(crate) fn pair_verdict(&self, one: usize, other: usize) -> String {
        let [before, after, concurrent] = self.pair_verdicts(one, other);
        match (self.happened_before(one, other), self.happened_before(other, one)) {
            (true, _) => before,
            (_, true) => after,
            _ if one == other => "the same event".into(),
            _ => concurrent,
        }
    }

    /// Returns what the picture and the answers call the cut at `index`: `Cut 2`.
    pub fn cut_name(&self, index: usize) -> String {
        if self.cuts.len() == 1 { "Cut".into() } else { format!("Cut {}", index + 1) }
    }

    pub(super) fn cut_row(&self, index: usize) -> Row {
        let answer = self.cut(&self.cuts[index]);
        let title = format!("{} is consistent", self.cut_name(index));
        Row::yes_or_no(title, answer.orphans.is_empty(), answer.sentence).showing(Evidence::Cut(index))
    }
}
