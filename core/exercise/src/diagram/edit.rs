//! Writes a diagram as text, with what the pointer has drawn.

use super::{Clocks, Diagram, End, NO_EVENTS, numbers, read};
use crate::text::{is_among, names};

/// A place on the line of a process.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum Spot {
    /// The event at this index.
    Event(usize),
    /// A place between events.
    Gap {
        /// The index of the process.
        process: usize,
        /// The number of the process's events before the place.
        position: usize,
    },
}

/// Returns the name of the event at `index` among events that have no names of their own: `a` to `z`, and then `e27`.
pub fn letter(index: usize) -> String {
    ('a'..='z').nth(index).map_or_else(|| format!("e{}", index + 1), String::from)
}

/// Writes a diagram whose events are named by [`letter`].
///
/// `events` has the index of each event's process, in the order of time. `messages` has pairs of indexes into `events`.
pub fn lettered(processes: &[&str], events: &[usize], messages: &[(usize, usize)]) -> String {
    let rows = processes.iter().enumerate().map(|(process, name)| {
        let own = (0..events.len()).filter(|event| events[*event] == process);
        format!("{name}:{}\n", String::from_iter(own.map(|event| format!(" {}", letter(event)))))
    });
    rows.chain(messages.iter().map(|(from, to)| format!("{} -> {}\n", letter(*from), letter(*to)))).collect()
}

impl Diagram {
    /// Returns the text of the diagram with an event at `from`, or with a message from there to `to`. A gap gets a new event.
    ///
    /// `source` is the text from which the diagram was read. Its comments are kept, but its spelling is not.
    ///
    /// # Errors
    /// No such diagram exists. The error is a clause.
    pub fn drawn(&self, source: &str, from: Spot, to: Option<Spot>) -> Result<String, String> {
        if self.lacks_messages {
            return Err("a log cannot be drawn on".into());
        }
        if to.is_some_and(|to| self.process_at(to) == self.process_at(from)) {
            return Err("a message goes to another process".into());
        }
        let names_of =
            |process| self.events_of(process).map(|event| typed(&self.events[event].name)).collect();
        let mut rows: Vec<Vec<String>> = (0..self.processes.len()).map(names_of).collect();
        let mut cuts = self.cuts.clone();
        let is_taken = |name: &String| self.events.iter().any(|event| event.name == *name);
        let mut new_names =
            (0..).map(letter).filter(|name| !is_taken(name) && !self.processes.contains(name));
        let ends = Vec::from_iter([from].into_iter().chain(to).map(|spot| match spot {
            Spot::Event(event) => self.mention(event),
            Spot::Gap { process, position } => {
                let name = new_names.next().unwrap_or_default();
                rows[process].insert(position, name.clone());
                cuts.iter_mut().filter(|cut| position < cut[process]).for_each(|cut| cut[process] += 1);
                name
            }
        }));

        let comment = |line: &str| Some(line[line.find('#').or_else(|| line.find("//"))?..].to_owned());
        let mut lines = Vec::from_iter(source.lines().filter_map(comment));
        lines.extend(self.processes.iter().zip(rows).map(|(name, row)| format!("{name}: {}", row.join(" "))));
        lines.extend(self.arrow_lines());
        lines.extend(to.map(|_| ends.join(" -> ")));
        lines.extend(cuts.iter().map(|cut| format!("cut: {}", numbers(cut))));
        lines.extend(self.question_lines());
        let text = String::from_iter(lines.iter().map(|line| format!("{}\n", line.trim_end())));
        read(&text).map(|_| text.clone()).map_err(|error| error.text)
    }

    fn process_at(&self, spot: Spot) -> usize {
        match spot {
            Spot::Event(event) => self.events[event].process,
            Spot::Gap { process, .. } => process,
        }
    }

    /// Returns how a line mentions an event.
    fn mention(&self, index: usize) -> String {
        let event = &self.events[index];
        if self.event_name(index) == event.name {
            return typed(&event.name);
        }
        format!("{}.{}", typed(&self.processes[event.process]), typed(&event.name))
    }

    fn arrow_lines(&self) -> impl Iterator<Item = String> {
        self.messages.iter().map(|message| {
            let to = match (message.end, message.addressee.map(|process| typed(&self.processes[process]))) {
                (End::Received(event), _) => self.mention(event),
                (End::InFlight, name) => name.unwrap_or_else(|| "pending".into()),
                (End::Lost, name) => name.map_or_else(|| "lost".into(), |name| name + " lost"),
            };
            let label = if message.label.is_empty() { String::new() } else { typed(&message.label) + ": " };
            format!("{label}{} -> {to}", self.mention(message.sent))
        })
    }

    /// Returns the lines that ask about events, and the settings.
    fn question_lines(&self) -> impl Iterator<Item = String> {
        let subjects = self.subjects.iter().map(|event| format!("{} ?", self.mention(*event)));
        let pair =
            |(one, other): &(usize, usize)| format!("{} ? {}", self.mention(*one), self.mention(*other));
        let shown = match self.shown_clocks {
            Clocks::None => Some("clocks: none"),
            Clocks::Lamport => Some("clocks: Lamport"),
            Clocks::Sends => Some("clocks: sends"),
            Clocks::Vector => None,
        };
        let settings = shown.into_iter().chain(self.starts_at_zero.then_some("first time: 0"));
        let starts = self
            .start_times
            .iter()
            .map(|(process, time)| format!("start: {} = {time}", typed(&self.processes[*process])));
        let aligned = self.aligned.iter().map(|group| {
            format!("align: {}", Vec::from_iter(group.iter().map(|event| self.mention(*event))).join(", "))
        });
        subjects
            .chain(self.questions.iter().map(pair))
            .chain(settings.map(String::from))
            .chain(starts)
            .chain(aligned)
    }
}

/// Returns a name as it must be typed: in double quotes, unless it is one word.
fn typed(name: &str) -> String {
    let is_word = name.chars().all(|letter| letter.is_alphanumeric() || "_'′~".contains(letter));
    // Without quotes, a name such as `Note` or `then` would be read as a heading, or be skipped.
    if is_word && !names::is_heading(name) && !is_among(name, NO_EVENTS) {
        name.into()
    } else {
        format!("\"{name}\"")
    }
}
