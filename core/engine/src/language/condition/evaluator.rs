//! Follows a run, and evaluates a condition at each step.

use super::assumptions::Kept;
use super::atom::Atom;
use super::change::ChangeKind;
use super::{Condition, Until, Window};
use crate::base::action::Command;
use crate::base::time::Time;
use crate::language::Aliases;
use crate::language::resolve::Resolver;
use crate::language::views::Views;
use crate::run::any_world::AnyWorld;
use crate::run::session::Session;
use crate::spec::value::Reads;

/// A condition that is evaluated along one run. A clone can follow another continuation of the run.
#[derive(Clone)]
pub struct Evaluator {
    condition: Condition,
    aliases: Aliases,
    since: u64,
    /// The last step that was observed, and whether the condition held there.
    last: Option<(u64, bool)>,
    views: Views,
    /// Whether roles, and the values that the condition names, change only when their own node acts.
    has_local_roles: bool,
    has_local_values: bool,
    /// The assumptions that the run must not violate, if any.
    kept: Option<Kept>,
    /// Whether the condition was true at the last step, but the run had violated an assumption in `kept`, or `link_order`.
    is_excluded: bool,
    link_order: LinkOrder,
}

/// Whether a run must keep the order of the links that were set to keep order.
#[derive(Clone, Copy, PartialEq, Eq)]
enum LinkOrder {
    Ignored,
    Required,
    /// The order is required, and the run is known to have violated it. Remembering that saves a replay at each later step.
    Violated,
}

impl Evaluator {
    /// Creates an evaluator that has observed a session's run up to its current step. Events count after step `since`.
    pub(in crate::language) fn new(until: &Until, aliases: Aliases, session: &Session, since: u64) -> Self {
        let (condition, session) = (until.condition.clone(), session);
        let is_shared = |part: &Condition| match part {
            Condition::Atom(Atom::Value(comparison)) => {
                comparison.labels().any(|own| own.label.reads() != Reads::OwnNode)
            }
            Condition::Change(change) => {
                matches!(&change.kind, ChangeKind::Value { label, .. } if label.reads() != Reads::OwnNode)
            }
            _ => false,
        };
        let first = if until.has_again() { 0 } else { since };
        let mut this = Self {
            has_local_roles: session.any_world().vocabulary().role_reads == Reads::OwnNode,
            has_local_values: !condition.contains(&is_shared),
            views: Views::new(session.any_world()),
            condition,
            aliases,
            since,
            last: None,
            kept: None,
            is_excluded: false,
            link_order: LinkOrder::Ignored,
        };
        if this.condition.has_memory() && first < session.present() {
            let mut replay = session.replay();
            replay.seek(first);
            while replay.present() < session.present() {
                this.observe(&replay);
                if !replay.step() {
                    break;
                }
            }
        }
        this.observe(session);
        this
    }

    /// Makes the condition count only while the assumptions in `kept` hold. `session` must be at the step that was last evaluated.
    pub(super) fn keeping(mut self, kept: Option<Kept>, keeps_link_order: bool, session: &Session) -> Self {
        self.kept = kept;
        self.link_order = if keeps_link_order { LinkOrder::Required } else { LinkOrder::Ignored };
        self.record(session, self.holds());
        self
    }

    /// Stores the result for the session's current step, and returns it: true if `is_true` and no required assumption has been violated.
    fn record(&mut self, session: &Session, is_true: bool) -> bool {
        self.is_excluded =
            is_true && self.kept.as_ref().is_some_and(|kept| !kept.admits(session, self.since));
        if is_true && !self.is_excluded {
            if self.link_order == LinkOrder::Required && session.first_reordering(self.since).is_some() {
                self.link_order = LinkOrder::Violated;
            }
            self.is_excluded = self.link_order == LinkOrder::Violated;
        }
        self.last = Some((session.any_world().step(), is_true && !self.is_excluded));
        self.holds()
    }

    /// Returns whether the condition was true at the last evaluated step, but does not count because the run violated an assumption.
    #[doc(hidden)]
    pub const fn is_excluded(&self) -> bool {
        self.is_excluded
    }

    /// Returns whether the condition holds at the last step that was observed.
    pub fn holds(&self) -> bool {
        self.last.is_some_and(|(_, holds)| holds)
    }

    /// Returns, for each stage of `A then B then C`, the step after which its events count; `None` while an earlier stage is awaited.
    #[doc(hidden)]
    pub fn stage_starts(&self) -> Vec<Option<u64>> {
        let (mut starts, mut earlier) = (vec![Some(self.since)], &self.condition);
        // `then` groups to the left, so the outermost sequence has the last stage.
        while let Condition::Then(sequence) = earlier {
            starts.insert(1, sequence.first_step);
            earlier = &sequence.parts[0];
        }
        starts
    }

    /// Returns whether any part of the condition, negated or not, is about an anomaly.
    #[doc(hidden)]
    pub fn reads_anomalies(&self) -> bool {
        self.condition.contains(&|part| matches!(part, Condition::Atom(Atom::Anomaly(_))))
    }

    /// Evaluates the condition after a step of the run. Only steps that change no node may be left out.
    pub fn observe(&mut self, session: &Session) -> bool {
        let world = session.any_world();
        let is_next = self.last.is_some_and(|(step, _)| step + 1 == world.step());
        if is_next {
            self.views.advance(world, self.has_local_roles, self.has_local_values);
        } else {
            self.views.clear();
        }
        let holds = self.evaluate(world, Some(session));
        self.record(session, holds)
    }

    /// Evaluates the condition in a state of the model checker, which belongs to no run.
    pub(crate) fn holds_in(&mut self, world: &dyn AnyWorld) -> bool {
        self.views.clear();
        self.evaluate(world, None)
    }

    fn evaluate(&mut self, world: &dyn AnyWorld, session: Option<&Session>) -> bool {
        let resolver =
            Resolver { world, session, aliases: &self.aliases, views: std::mem::take(&mut self.views) };
        let holds = self.condition.observe(&resolver, Window { since: self.since, is_strict: false });
        self.views = resolver.views;
        holds
    }

    /// Takes the session's next step and observes it. If a `for` is over before the next event, that step is a wait until then.
    /// Returns `false` if nothing can happen.
    pub fn step(&mut self, session: &mut Session) -> bool {
        let has_stepped = match self.deadline(session) {
            Some(deadline) => session.command(Command::Wait { by_us: deadline.since(session.now()) }).is_ok(),
            None => session.step(),
        };
        if has_stepped {
            self.observe(session);
        }
        has_stepped
    }

    /// Returns whether the whole condition has a time limit, and that has passed.
    pub(crate) fn has_expired(&self, session: &Session) -> bool {
        matches!(&self.condition, Condition::Within(limit) if limit.has_expired(session.now()))
    }

    /// Returns whether a `for` is under way, so that the condition may come true without any change.
    pub fn is_timing(&self, session: &Session) -> bool {
        self.condition.deadline(session.now()).is_some()
    }

    /// Returns whether the condition can no longer hold, because the run has violated an assumption that it requires.
    #[doc(hidden)]
    pub fn is_out_of_reach(&self, session: &Session) -> bool {
        matches!(self.condition, Condition::Atom(Atom::Failure { property, is_guaranteed: true })
            if session.has_violated_assumption(property))
            || self.link_order == LinkOrder::Violated
            || self.kept.as_ref().is_some_and(|kept| kept.rules_out(session, self.since))
    }

    /// Returns why the condition is false in every continuation of the run, as a clause, if the form of the condition shows that.
    /// `session` must be at the step that was last observed.
    #[doc(hidden)]
    pub fn obstacle(&self, session: &Session) -> Option<&'static str> {
        let window = Window { since: self.since, is_strict: false };
        obstacle(&self.condition, &Resolver::of(session, &self.aliases), window)
    }

    /// Returns the time at which a `for` is over, if no event comes before it and the run has no later steps.
    pub fn deadline(&self, session: &Session) -> Option<Time> {
        let deadline = self.condition.deadline(session.now())?;
        let is_first =
            session.present() >= session.length() && session.next_at().is_none_or(|next| next > deadline);
        is_first.then_some(deadline)
    }
}

/// Returns why `condition` is false at the resolver's step and at every later step, if that is certain.
fn obstacle(condition: &Condition, resolver: &Resolver<'_>, window: Window) -> Option<&'static str> {
    const EXCLUDED: &str = "something has happened that the goal excludes";
    let of = |part: &Condition| obstacle(part, resolver, window);
    match condition {
        Condition::Atom(atom @ Atom::Failure { property, is_guaranteed: true }) => {
            let is_excused =
                resolver.session?.has_violated_assumption(property) && !atom.holds(resolver, window);
            is_excused
                .then_some("the run has violated an assumption of the property, so a failure would not count")
        }
        Condition::Not(inner) => {
            matches!(&**inner, Condition::Atom(atom) if atom.is_event() && atom.holds(resolver, window))
                .then_some(EXCLUDED)
        }
        Condition::Guarded(own) => own.is_too_late().then_some(EXCLUDED),
        Condition::Within(limit) if limit.has_expired(resolver.world.now()) => {
            Some("the goal's time limit has passed")
        }
        Condition::Within(_) | Condition::All(_) | Condition::Explained(_) => {
            condition.parts().iter().find_map(of)
        }
        Condition::Any(parts) => parts.iter().map(of).reduce(Option::and)?,
        Condition::Then(sequence) => match sequence.first_step {
            Some(step) => obstacle(&sequence.parts[1], resolver, Window::after(step)),
            None => of(&sequence.parts[0]),
        },
        Condition::Atom(_) | Condition::Change(_) | Condition::Lasts(_) | Condition::Repeats(_) => None,
    }
}
