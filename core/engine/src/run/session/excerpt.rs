//! Builds a [`RunExcerpt`]. Its steps are replayed on a second world, which is kept so that a growing run is replayed only once.

use super::Session;
use super::marks::marks_here;
use super::steps::end_by;
use crate::kernel::trace::Effect;
use crate::run::any_world::AnyWorld;
use crate::view::PhaseTrack;
use crate::view::{
    Downtime, ExcerptMessage, ExcerptStep, FlightFate, MarkKind, PhaseInterval, RunExcerpt, Status, StrokeEnd,
};

/// An excerpt of one branch, and the world after its last step.
pub(super) struct CachedExcerpt {
    branch: usize,
    world: Box<dyn AnyWorld>,
    excerpt: RunExcerpt,
}

impl Session {
    /// Returns the steps after `since`, up to `until` or the head.
    ///
    /// Only the diagram gets turning points and the phases of a program. The diagram has its own cache, so that other callers do not
    /// cause a replay.
    fn cached_excerpt(&mut self, since: u64, until: u64, is_for_diagram: bool) -> RunExcerpt {
        let until = until.min(self.current_branch().head);
        let since = since.min(until);
        let is_usable = |cached: &CachedExcerpt| {
            cached.branch == self.branch && cached.excerpt.since == since && cached.world.step() <= until
        };
        let slot = usize::from(is_for_diagram);
        let mut cached = self.excerpts[slot]
            .take()
            .filter(is_usable)
            .unwrap_or_else(|| self.start_excerpt(since, is_for_diagram));
        while cached.world.step() < until && self.replay_step(&mut *cached.world) {
            self.add_step(&mut cached.excerpt, &*cached.world, is_for_diagram);
        }
        let spans = self.current_branch().spans.iter().filter(|span| span.status != Status::Up);
        let downtimes = spans
            .map(|span| Downtime {
                node: span.node,
                status: span.status,
                from: span.from.0,
                until: span.until.map(|(step, _)| step),
            })
            .filter(|down| down.from <= until && down.until.is_none_or(|end| end > since))
            .collect();
        let excerpt = RunExcerpt { downtimes, ..cached.excerpt.clone() };
        self.excerpts[slot] = Some(cached);
        self.names.with_story_names(excerpt)
    }

    fn start_excerpt(&self, since: u64, is_for_diagram: bool) -> CachedExcerpt {
        let mut world = self.world_at(since, false);
        world.set_recording(true);
        let mut excerpt = RunExcerpt { since, since_at: world.now(), ..RunExcerpt::default() };
        add_messages(&mut excerpt, &*world);
        add_phases(&mut excerpt, &*world, is_for_diagram);
        CachedExcerpt { branch: self.branch, world, excerpt }
    }

    /// Adds the step that `world` has just taken.
    fn add_step(&self, excerpt: &mut RunExcerpt, world: &dyn AnyWorld, is_for_diagram: bool) {
        let (step, log) = (world.step(), world.log());
        let Some(record) = log.record else { return };
        let marks = log.effects_and_rules().all.iter().filter_map(|effect| match effect {
            Effect::Marked(kind) => Some(*kind),
            _ => None,
        });
        let is_turn = is_for_diagram && marks_here(world).any(|mark| mark.kind == MarkKind::Turn);
        let mark = marks.min().or_else(|| is_turn.then_some(MarkKind::Turn));
        let kind = self.step_kind(&record);
        excerpt.steps.push(ExcerptStep { step, at: record.at, node: record.node, kind, mark });
        if let Some((id, end)) = end_by(&record, step)
            && let Ok(index) = excerpt.messages.binary_search_by_key(&id, |message| message.id)
        {
            excerpt.messages[index].end = end;
        }
        add_messages(excerpt, world);
        add_phases(excerpt, world, is_for_diagram);
    }

    /// Returns the steps of the current branch after `since`, up to `until` or the head, for a full space-time diagram.
    pub fn excerpt(&mut self, since: u64, until: u64) -> RunExcerpt {
        self.cached_excerpt(since, until, false)
    }

    /// Like [`Self::excerpt`], but also has the phases of a program, which cost a call of `show.phases` for each new state.
    #[doc(hidden)]
    pub fn diagram_excerpt(&mut self, since: u64, until: u64) -> RunExcerpt {
        self.cached_excerpt(since, until, true)
    }
}

/// Adds the messages in flight that are new, and notes those that are held.
fn add_messages(excerpt: &mut RunExcerpt, world: &dyn AnyWorld) {
    let messages = &mut excerpt.messages;
    let find = |messages: &[ExcerptMessage], id| messages.binary_search_by_key(&id, |message| message.id);
    for (flight, slot) in world.flight_frames(true).into_iter().zip(world.kernel().slots_by_message()) {
        let is_held = !matches!(flight.fate, FlightFate::Arrives | FlightFate::Dies { .. });
        match find(messages, flight.id) {
            Ok(index) => messages[index].was_held |= is_held,
            Err(index) => {
                let original = flight.copy_of.and_then(|id| find(messages, id).ok());
                let message = ExcerptMessage {
                    id: flight.id,
                    kind: flight.kind,
                    from: flight.from,
                    to: flight.to,
                    summary: flight.summary,
                    label: world.message_label(slot),
                    look: world.message_look(slot),
                    sent_step: original.map_or(flight.sent_step, |index| messages[index].sent_step),
                    is_duplicate: flight.copy_of.is_some(),
                    was_held: is_held,
                    end: StrokeEnd::InFlight { arrives_at: flight.arrives_at },
                };
                messages.insert(index, message);
            }
        }
    }
}

/// Ends the phases that instances have left, and begins those that they have entered.
fn add_phases(excerpt: &mut RunExcerpt, world: &dyn AnyWorld, is_for_diagram: bool) {
    let tracks = if is_for_diagram { world.diagram_phases() } else { world.phases() };
    let current_phase = |mut track: PhaseTrack| {
        let index = track.current.filter(|index| *index < track.phases.len())?;
        Some((track.phases.swap_remove(index), track.title))
    };
    let mut entered = Vec::from_iter(tracks.into_iter().filter_map(current_phase));
    for open in excerpt.phases.iter_mut().filter(|interval| interval.until.is_none()) {
        match entered.iter().position(|(phase, instance)| *phase == open.phase && *instance == open.instance)
        {
            Some(index) => drop(entered.remove(index)),
            None => open.until = Some(world.step()),
        }
    }
    let begin = |(phase, instance)| PhaseInterval { instance, phase, from: world.step(), until: None };
    excerpt.phases.extend(entered.into_iter().map(begin));
}
