//! The figure: a space-time diagram with the clocks of each event, and the posts in the hold-back queues.

use super::message::Msg;
use super::state::{Disk, Event, Post, Process};
use super::{Clocks, rules};
use playground_engine::action::Command;
use playground_engine::id::NodeId;
use playground_engine::protocol::{Cell, Message, Past, PastStep};
use playground_engine::time::{LocalTime, MS, Time};
use playground_engine::toolkit::pictures::violation;
use playground_engine::toolkit::vector_clock::{Relation, VectorClock};
use playground_engine::view::StepSubject;
use playground_engine::view::figure::stamped::{Arrival, Buffered, Stamped, StampedEvent, StampedMessage};
use playground_engine::view::figure::{Figure, FigureBody};

/// The number of steps that the figure looks back. It is more than the widest screen has room for.
pub(super) const STEPS: u64 = 120;
/// Minimum number of event columns in the diagram.
const SLOTS: usize = 5;

/// An event, with the step in which it happened.
struct Happened<'a> {
    step: &'a PastStep<Clocks>,
    node: NodeId,
    event: &'a Event,
    /// The process after the event.
    process: &'a Process,
}

impl Happened<'_> {
    fn fired(&self, rule: &str) -> bool {
        self.step.rules.contains(&rule)
    }

    fn subject(&self) -> StepSubject {
        StepSubject::new("process", self.node).and("Lamport time", self.event.lamport)
    }

    /// Describes the causal-order violation if this event delivered a post (a broadcast message) before one that it depends on.
    fn early_delivery(&self, past: &Past<'_, Clocks>) -> Option<String> {
        let Msg::Post { seen, word, .. } = received(past, self)? else { return None };
        (self.fired(rules::READS.words.id) && !self.process.disk.seen.covers(seen)).then(|| {
            let (name, word) = (past.name(self.node), past.nodes.say(*word));
            format!("{name} delivered “{word}” before a post that it depends on: causal order is violated.")
        })
    }
}

/// Returns a `StepSubject` that identifies the latest event by its process and Lamport time.
pub(super) fn subject(past: &Past<'_, Clocks>) -> StepSubject {
    events(past).last().map(Happened::subject).unwrap_or_default()
}

impl Clocks {
    pub(super) fn figure(&self, past: &Past<'_, Self>) -> Figure {
        let events = events(past);
        let clocks_differ = events.iter().any(|it| it.event.wall.0 != it.step.at.us());
        // Hybrid time matters only if clocks differ or it is broken. A run with posts needs the room for their labels.
        let has_posts = past.messages.iter().any(|message| matches!(*message.msg, Msg::Post { .. }));
        let shows_hybrid = self.counts_in_time || clocks_differ && !has_posts;
        let mut diagram = Stamped::new(past.nodes.iter().map(|(id, _)| past.name(id)).collect(), SLOTS);
        diagram.has_earlier = !past.is_whole_run();
        diagram.key = format!("Lamport time in the circle, vector [{}] beside it", diagram.rows.join(","));
        diagram.messages = messages(past, &events);
        diagram.buffers = buffers(past, &events);
        let relations = relations(&events, &diagram.messages, self.n);
        for (happened, relation) in events.iter().zip(&relations) {
            let Happened { node, event, .. } = happened;
            let mut stamp = vec![self.vector(event)];
            // One variant lets hybrid time pass the clock by microseconds, so that needs the exact clock.
            let clock = if self.counts_in_time { Time(event.wall.0) } else { whole_ms(event.wall) };
            stamp.extend((clocks_differ || self.counts_in_time).then(|| format!("clock {clock}")));
            stamp.extend(shows_hybrid.then(|| format!("HLC {}", self.hybrid(event))));
            let mut stamped = StampedEvent::new(node.index(), event.lamport.to_string(), stamp);
            stamped.relation = Some(*relation);
            stamped.is_harmful = happened.early_delivery(past).is_some();
            diagram.events.push(stamped);
        }
        let wrong_clock = self.harm(past, &events, &relations);
        let early = events.iter().rev().take(SLOTS).find_map(|it| it.early_delivery(past));
        let latest = events.last().filter(|latest| early.is_none() && latest.step.step == past.step);
        // The sentence about a violation describes the run's example, which may be an earlier event.
        let is_harm_now = wrong_clock.is_some() || past.example().is_none_or(|it| it.step == past.step);
        let harm = wrong_clock
            .or_else(|| self.wrong_comparison(past, latest?))
            .or_else(|| violation(self, past, latest?.node));
        if let Some(latest) = diagram.events.last_mut() {
            latest.is_harmful |= harm.is_some() && is_harm_now;
        }
        let title = if shows_hybrid {
            "Lamport, vector and hybrid (HLC) clocks"
        } else {
            "Lamport and vector clocks"
        };
        let figure = Figure::new(title, FigureBody::Stamped(diagram)).about(past.subject.clone());
        match harm.or(early) {
            Some(harm) => figure.warning(harm),
            None => figure.concluding(self.conclusion(past, &events, &relations, shows_hybrid)),
        }
    }

    fn vector(&self, event: &Event) -> String {
        self.counts(&event.vector)
    }

    /// Formats a vector clock, such as `[2,1,0]`, or `[2,1,–]` in the variant in which a missing entry does not mean 0.
    pub(super) fn counts(&self, vector: &VectorClock) -> String {
        let entry = |at| match vector.get(NodeId::at(at)) {
            0 if self.takes_missing_for_much => "–".to_owned(),
            count => count.to_string(),
        };
        let counts: Vec<String> = (0..self.n).map(entry).collect();
        format!("[{}]", counts.join(","))
    }

    /// Formats an event's hybrid time as its physical part and its counter: `(1.1 s, 2)`.
    fn hybrid(&self, event: &Event) -> String {
        // In the variant without a separate counter, the error is only a few microseconds, so the time is not rounded.
        let time = if self.counts_in_time { Time(event.hybrid.time.0) } else { whole_ms(event.hybrid.time) };
        format!("({time}, {})", event.hybrid.count)
    }

    /// Describes how the latest event's Lamport or vector timestamp contradicts happened-before, if it does.
    fn harm(&self, past: &Past<'_, Self>, events: &[Happened<'_>], relations: &[Relation]) -> Option<String> {
        let latest = events.last()?;
        let (name, event) = (past.name(latest.node), latest.event);
        let causes =
            events.iter().zip(relations).rev().filter(|(_, relation)| **relation == Relation::Before);
        let mut causes = causes.map(|(cause, _)| cause.event);
        if let Some(cause) = causes.clone().find(|cause| cause.lamport >= event.lamport) {
            return Some(format!(
                "An event with Lamport time {} happened before this one of {name}, which has {}: the clock condition is violated.",
                cause.lamport, event.lamport
            ));
        }
        let cause = causes.find(|cause| cause.vector.compare(&event.vector) != Relation::Before)?;
        let (cause, effect) = (self.vector(cause), self.vector(event));
        Some(format!("{cause} happened before {effect}, but its vector is not less."))
    }

    /// Names the two vectors that the latest event compared, if the run's example is that comparison.
    fn wrong_comparison(&self, past: &Past<'_, Self>, latest: &Happened<'_>) -> Option<String> {
        past.example().filter(|example| example.id == "compared-right" && example.step == past.step)?;
        let Msg::Tell { vector, .. } = received(past, latest)? else { return None };
        let previous = latest.process.events.iter().nth_back(1)?;
        Some(format!(
            "{} compared the message’s {} with its own {}, and wrongly found “{}”.",
            past.name(latest.node),
            self.counts(vector),
            self.vector(previous),
            past.nodes.say(latest.event.compared?)
        ))
    }

    /// Returns the sentence about the latest event.
    fn conclusion(
        &self,
        past: &Past<'_, Self>,
        events: &[Happened<'_>],
        relations: &[Relation],
        shows_hybrid: bool,
    ) -> String {
        if let Some(&Command::ClockJump { node, by_us }) =
            past.steps.last().and_then(|step| step.command.as_ref())
        {
            let (size, way) = (Time(by_us.unsigned_abs()), if by_us < 0 { "back" } else { "ahead" });
            return format!(
                "{}’s physical clock jumped {way} by {size}. Lamport and vector clocks do not depend on it.",
                past.name(node)
            );
        }
        let Some(latest) = events.last() else {
            return "Each event will get a Lamport time and a vector with one counter for each process."
                .into();
        };
        let (name, event, vector) = (past.name(latest.node), latest.event, self.vector(latest.event));
        if let Some(Msg::Post { word, seen, .. }) = received(past, latest) {
            let word = past.nodes.say(*word);
            if latest.fired(rules::KEEPS_BACK.words.id) {
                let (posts, delivered) = (self.counts(seen), self.counts(&latest.process.disk.seen));
                return format!(
                    "{name} buffered “{word}”: its post vector is {posts}, and {name} had delivered only {delivered}. \
                     The diagram’s vectors count all events."
                );
            }
            if latest.fired(rules::RELEASES.words.id) {
                return format!(
                    "{name} delivers “{word}”, and only then what it had buffered: causal order is kept."
                );
            }
        }
        if let Some(Msg::Tell { hybrid, .. } | Msg::Post { hybrid, .. }) = received(past, latest) {
            if shows_hybrid && hybrid.time > event.wall && !self.counts_in_time {
                let (sent, own) = (whole_ms(hybrid.time), whole_ms(event.wall));
                return format!(
                    "The message has hybrid time {sent}, but {name}’s clock shows {own}. Hybrid time keeps the later time and raises its counter."
                );
            }
            if !self.forgets_others {
                return format!(
                    "{name} takes the maximum of its clocks and the message’s, then counts this event: {vector}, Lamport time {}.",
                    event.lamport
                );
            }
        }
        // After a disk was lost, vectors can be ordered although the events are concurrent.
        let is_concurrent = |(other, relation): &(&Happened<'_>, &Relation)| {
            **relation == Relation::Concurrent
                && other.event.vector.compare(&event.vector) == Relation::Concurrent
        };
        // If a missing entry counts as infinite, the vectors of concurrent events can be ordered.
        let reason = if self.takes_missing_for_much {
            "no chain of messages connects them"
        } else {
            "neither vector is less than the other"
        };
        match events.iter().zip(relations).rev().find(is_concurrent) {
            Some((other, _)) => format!(
                "{vector} at {name} and {} at {} are concurrent: {reason}.",
                self.vector(other.event),
                past.name(other.node)
            ),
            None => format!(
                "{name} adds 1 to its own vector entry: this event has vector {vector} and Lamport time {}.",
                event.lamport
            ),
        }
    }
}

const fn whole_ms(time: LocalTime) -> Time {
    Time(time.0).cut_to(MS)
}

fn running(cell: &Cell<Process, Disk>) -> Option<&Process> {
    match cell {
        Cell::Up(process) => Some(process),
        Cell::Down(_) => None,
    }
}

/// Returns the events of the known steps, oldest first. A step has at most one.
fn events<'a>(past: &Past<'a, Clocks>) -> Vec<Happened<'a>> {
    let happened = |step: &'a PastStep<Clocks>| {
        let change = step.change.as_ref()?;
        let process = running(&change.after)?;
        let event = process.events.last()?;
        let before = running(&change.before).and_then(|before| before.events.last());
        (before != Some(event)).then_some(Happened { step, node: change.node, event, process })
    };
    past.steps.iter().filter_map(happened).collect()
}

/// Returns the message that an event received, if it was sent in the known steps.
fn received<'a>(past: &'a Past<'_, Clocks>, happened: &Happened<'_>) -> Option<&'a Msg> {
    Some(&past.message(happened.step.delivered?)?.msg)
}

fn messages(past: &Past<'_, Clocks>, events: &[Happened<'_>]) -> Vec<StampedMessage> {
    let arrows = past.messages.iter().filter_map(|message| {
        let (Msg::Tell { event: number, .. } | Msg::Post { event: number, .. }) = *message.msg;
        // A duplicate starts at the event that sent the original.
        let sent = events.iter().rposition(|it| {
            it.node == message.from && it.event.number == number && it.step.step <= message.sent_step
        })?;
        let arrival = match message.end {
            None => Arrival::InFlight,
            Some(end) if end.is_lost => Arrival::Lost,
            Some(end) => Arrival::Received(events.iter().position(|it| it.step.step == end.step)?),
        };
        let label = match *message.msg {
            Msg::Post { word, .. } => format!("“{}”", past.nodes.say(word)),
            Msg::Tell { .. } => String::new(),
        };
        Some(StampedMessage::new(sent, message.to.index(), arrival, message.msg.kind(), label))
    });
    arrows.collect()
}

/// Returns an interval for each post that was put into a hold-back queue.
fn buffers(past: &Past<'_, Clocks>, events: &[Happened<'_>]) -> Vec<Buffered> {
    let holds = |process: &Process, post: &Post| process.kept_back.contains(post);
    let buffering =
        events.iter().enumerate().filter(|(_, happened)| happened.fired(rules::KEEPS_BACK.words.id));
    let intervals = buffering.filter_map(|(from, first)| {
        let post = first.process.kept_back.last()?;
        let mut until = from;
        for (index, later) in events.iter().enumerate().skip(from + 1).filter(|(_, it)| it.node == first.node)
        {
            // A crash empties the queue between two events.
            let before = later.step.change.as_ref().and_then(|change| running(&change.before));
            if before.is_some_and(|before| holds(before, post)) {
                until = index;
            }
        }
        let lasts = past.nodes.state(first.node).is_some_and(|process| holds(process, post));
        let label = format!("“{}” buffered", past.nodes.say(post.word));
        Some(Buffered { from, until: (!lasts).then_some(until), label })
    });
    intervals.collect()
}

/// Returns how each event is related to the latest one. It follows rows and messages, so it is right even if the clocks are not.
fn relations(events: &[Happened<'_>], messages: &[StampedMessage], rows: usize) -> Vec<Relation> {
    let mut relations = vec![Relation::Concurrent; events.len()];
    let Some(latest) = events.last() else { return relations };
    // For each row, the newest event that is known to lead to the latest one.
    let mut newest_cause = vec![None; rows];
    newest_cause[latest.node.index()] = Some(events.len() - 1);
    for (index, happened) in events.iter().enumerate().rev() {
        if newest_cause[happened.node.index()] < Some(index) {
            continue;
        }
        relations[index] = if index + 1 == events.len() { Relation::Equal } else { Relation::Before };
        if let Some(message) = messages.iter().find(|message| message.arrival == Arrival::Received(index)) {
            let newest = &mut newest_cause[events[message.sent].node.index()];
            *newest = (*newest).max(Some(message.sent));
        }
    }
    relations
}
