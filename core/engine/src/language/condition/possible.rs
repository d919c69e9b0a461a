//! Refuses a leaf of a condition's tree that can never be true in a system. Negated, such a leaf would make any run an answer.

use super::atom::Atom;
use super::change::{Change, ChangeKind};
use super::grammar::Parsed;
use super::logs::{has_stage, log_of};
use super::size::Placeholders;
use super::state::States;
use super::subject::Subject;
use super::suggestion::with_left_out;
use super::transfer::wrong_route;
use super::{Condition, ConditionErrorKind, Until};
use crate::language::resolve::Resolver;
use crate::language::selector::{Cast, Selector, SelectorItem};
use crate::language::words::quoted;
use crate::language::{Aliases, ParseError};
use crate::run::session::Session;
use crate::view::Status;

impl Until {
    /// Checks that every part of the condition can be true in this system, and that ordering comparisons apply only to ordered values.
    pub(in crate::language) fn check(&self, session: &Session) -> Parsed<()> {
        self.check_possible(&self.condition, session)
            .and_then(|()| self.check_order(session, Placeholders::Signs))
            .map_err(|error| error.with_story_names(&session.names))
    }

    /// Fails if the condition names an anomaly or a property that this mode lacks. This is an error even in saved scripts and lessons.
    pub(in crate::language) fn check_anomalies(&self, session: &Session) -> Parsed<()> {
        let why = self.atoms().find_map(|atom| match atom {
            Atom::Anomaly(anomaly) => anomaly.impossible(&Cast::new(session)),
            Atom::Failure { property, .. } => Cast::new(session).unpromised(property),
            _ => None,
        });
        why.map_or(Ok(()), |why| Err(self.never(why)))
    }

    /// Checks that every simple condition within `condition` can be true in the system of `session`.
    pub(super) fn check_possible(&self, condition: &Condition, session: &Session) -> Parsed<()> {
        let (cast, aliases) = (Cast::new(session), Aliases::default());
        condition.check_declared(&cast).map_err(|why| self.never(why))?;
        // Without declarations, a view may show anything later.
        if cast.vocabulary.values.is_empty() && !cast.meta.is_program() {
            return Ok(());
        }
        let resolver = Resolver::of(session, &aliases);
        condition.walk().into_iter().try_for_each(|part| match part {
            Condition::Atom(Atom::Entry { done, selector, .. }) => {
                self.require_log(&resolver, selector.as_ref(), done)
            }
            Condition::Atom(Atom::Settled) => self.require_log(&resolver, None, ""),
            Condition::Atom(Atom::State { subject, states, .. }) if states.needs_log() => {
                self.require_log(&resolver, Some(&subject.selector), "")
            }
            _ => Ok(()),
        })
    }

    /// Checks that the values in ordering comparisons, such as `is at least`, can be ordered, judging by the nodes' current values.
    pub(super) fn check_order(&self, session: &Session, in_programs: Placeholders) -> Parsed<()> {
        let aliases = Aliases::default();
        let resolver = Resolver::of(session, &aliases);
        let placeholders = session.meta().is_program().then_some(in_programs);
        self.condition.walk().into_iter().try_for_each(|part| match part {
            Condition::Atom(Atom::Value(own)) if own.relation.is_order() => own
                .labels()
                .try_for_each(|value| value.label.require_order_now(&resolver, placeholders, self.place)),
            Condition::Change(Change { kind: ChangeKind::Value { label, direction: Some(_) }, .. }) => {
                label.require_order_now(&resolver, placeholders, self.place)
            }
            _ => Ok(()),
        })
    }

    /// Checks that at least one of the selected nodes has a log whose entries can have the status `done`, such as `committed`.
    fn require_log(&self, resolver: &Resolver<'_>, selector: Option<&Selector>, done: &str) -> Parsed<()> {
        let named = selector.filter(|own| own.items.iter().all(|item| matches!(item, SelectorItem::Node(_))));
        let nodes = named.map_or_else(|| resolver.nodes().collect(), |own| resolver.matching(own));
        // A crash may hide a log or its flags.
        let is_up = |node| resolver.status(node) != Status::Crashed;
        let logs = || nodes.iter().filter_map(|node| Some((*node, log_of(resolver.view(*node))?)));
        let Some((_, log)) = logs().next() else {
            return match nodes[..] {
                _ if !nodes.iter().any(|node| is_up(*node)) => Ok(()),
                [node] => {
                    Err(self.never(format!("{} has no log, so it has no entries", resolver.name(node))))
                }
                _ => Err(self.never("these nodes have no log, so they have no entries".into())),
            };
        };
        if logs().any(|(node, log)| has_stage(log, done) || log.flags.is_empty() && !is_up(node)) {
            return Ok(());
        }
        let error = self.never(format!("no entry is ever {} here", quoted(done)));
        Err(with_left_out(error.suggesting(done, Some(log.done)), done))
    }

    fn never(&self, why: String) -> ParseError {
        self.place.error(why).of_kind(ConditionErrorKind::NeverTrue)
    }
}

impl Condition {
    /// Checks that the system has the anomalies, events, leader and operations that the condition refers to; otherwise returns an error message.
    pub(super) fn check_declared(&self, cast: &Cast) -> Result<(), String> {
        let why = self.walk().into_iter().find_map(|part| match part {
            Self::Atom(Atom::Anomaly(anomaly)) => anomaly.impossible(cast),
            Self::Atom(Atom::Failure { property, .. }) => cast.unpromised(property),
            Self::Atom(Atom::Event(kind)) if cast.vocabulary.unused_marks.contains(kind) => Some(format!(
                "this system never reports the event “{}”. Ask about a role or a value",
                kind.title()
            )),
            Self::Atom(Atom::State { subject, states, .. })
            | Self::Change(Change {
                subject,
                kind: ChangeKind::Enters(states) | ChangeKind::Leaves { states, .. },
                ..
            }) => lacks(cast, subject, Some(states)),
            Self::Change(Change { subject, kind: ChangeKind::Does(action), .. }) => {
                lacks(cast, subject, None).or_else(|| wrong_route(cast, subject, action))
            }
            Self::Change(change) => lacks(cast, &change.subject, None),
            Self::Atom(Atom::Value(own)) => own
                .labels()
                .find_map(|value| lacks(cast, &value.subject, None))
                .or_else(|| own.never_contains()),
            _ => None,
        });
        why.map_or(Ok(()), Err)
    }
}

/// Returns an error message if `subject` or `states` refers to a leader or to client operations, and the system has none.
fn lacks(cast: &Cast, subject: &Subject, states: Option<&States>) -> Option<String> {
    let meta = cast.meta;
    let needs_leader = subject.role().is_some_and(|role| States::one(role).needs_leader())
        || states.is_some_and(States::needs_leader);
    if needs_leader && !cast.vocabulary.has_leader {
        return Some(format!("this system has no leader: its roles are {}", meta.roles.join(", ")));
    }
    (meta.operations.is_empty() && states.is_some_and(States::needs_operation))
        .then(|| "this system takes no requests, so nobody waits or is answered".into())
}
