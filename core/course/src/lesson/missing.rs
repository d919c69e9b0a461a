//! Tells a student why a task's goal is not reached yet.
//!
//! Only the condition language decides which part of a goal is false. This module words that part, with the state that it is about
//! if it has one of the common forms. Any other part is quoted.

use super::actions::ActionKind;
use super::replay::Replay;
use super::task::Task;
use crate::failure::failure_reason;
use crate::values::{self, listed};
use playground_engine::protocol::OperationKind;
use playground_engine::script::Predicate;
use playground_engine::session::Session;
use playground_engine::view::{
    AnomalyKind, AnomalySpec, Frame, Lens, MemberKind, NodeFrame, OperationView, Rank, Status,
};

/// After this simulated time without an answer, waiting may not be enough.
const PATIENCE_US: u64 = 1_000_000;
/// With one of these words, a goal may be more than a list of parts that must all hold.
const CONNECTIVES: [&str; 18] = [
    "or",
    "then",
    "later",
    "afterwards",
    "followed",
    "before",
    "without",
    "after",
    "while",
    "when",
    "during",
    "although",
    "though",
    "if",
    "despite",
    "with",
    "but",
    "either",
];

/// Explains in one or two sentences why the goal of `task` is not met at the last step of `replay`.
/// `may_act` says whether the student has an action left.
pub(super) fn explain(task: &Task, replay: &mut Replay, may_act: bool) -> String {
    let (goal, goal_since) = awaited_stage(task, replay).unwrap_or((task.goal.as_str(), replay.since));
    let (session, since) = (&mut replay.session, replay.since);
    let commands = session.recipe_here().commands;
    let is_own =
        |step: u64| step > since && commands.binary_search_by_key(&(step - 1), |(at, _)| *at).is_ok();
    let operations = session.operations();
    let last = operations.iter().rfind(|own| is_own(own.invoked_step)).cloned();
    let failure = last.as_ref().and_then(|last| failure_reason(session, last));
    let frame = session.frame(&Lens { panels: true, ..Lens::BARE });
    let needs_time = is_own(frame.step) && frame.next_at.is_some();
    let attempt = Attempt { task, session, since: goal_since, frame, operations };
    let lack = match attempt.first_false_part(goal) {
        Some(part) => attempt.describe(part).unwrap_or_else(|| quote(part)),
        None => quote(goal),
    };
    match attempt.advice(last.as_ref(), failure, needs_time, may_act) {
        Some(advice) => format!("{lack}. {advice}."),
        None => format!("{lack}."),
    }
}

/// Returns the stage of `A then B then C` that the run waits for, and the step after which its events count.
/// Returns `None` if the goal has another form, or if the stage is true by itself and only the order is wrong.
fn awaited_stage<'a>(task: &'a Task, replay: &Replay) -> Option<(&'a str, u64)> {
    let (stages, starts) = (Vec::from_iter(task.goal.split(" then ")), replay.goal.stage_starts());
    if stages.len() == 1 || stages.len() != starts.len() {
        return None;
    }
    let index = starts.iter().rposition(Option::is_some)?;
    let (stage, since) = (stages[index].trim_end_matches(" and").trim_end_matches(','), starts[index]?);
    let inner = stage.strip_prefix('(').and_then(|rest| rest.strip_suffix(')'));
    let stage = inner.filter(|inner| !inner.contains('(')).unwrap_or(stage);
    let condition = Predicate::parse_with(&replay.session, stage, &task.aliases).ok()?;
    (!condition.holds(&replay.session, since)).then_some((stage, since))
}

fn quote(condition: &str) -> String {
    format!("Not true yet: “{condition}”")
}

/// A student's run at its last step. The sentences of its methods have no full stop.
struct Attempt<'a> {
    task: &'a Task,
    session: &'a Session,
    since: u64,
    frame: Frame,
    operations: Vec<OperationView>,
}

impl Attempt<'_> {
    /// Returns the first false operand of a goal such as `A and B`, or the whole goal if it is a single condition.
    /// Returns `None` if the goal has parentheses or other connectives.
    fn first_false_part<'g>(&self, goal: &'g str) -> Option<&'g str> {
        if goal.contains('(') || values::words(&goal.to_lowercase()).any(|word| CONNECTIVES.contains(&word)) {
            return None;
        }
        if !goal.contains(" and ") {
            return Some(goal);
        }
        let parse = |part| Some((part, Predicate::parse_with(self.session, part, &self.task.aliases).ok()?));
        let parts: Vec<_> = goal.split(" and ").map(parse).collect::<Option<_>>()?;
        parts.into_iter().find(|(_, own)| !own.holds(self.session, self.since)).map(|(part, _)| part)
    }

    fn describe(&self, part: &str) -> Option<String> {
        let is_named =
            |spec: &AnomalySpec| spec.condition() == part || spec.declared_names().any(|name| name == part);
        if let Some(spec) = self.session.anomaly_specs().into_iter().find(is_named) {
            return self.anomaly(spec);
        }
        match part {
            "violation" => Some("No safety property has failed since the start".into()),
            "nothing is in flight" => Some("A message is still in flight".into()),
            _ if part.starts_with("there ") && part.contains(" leader") => {
                Some(format!("{} ({})", quote(part), self.leaders()))
            }
            _ => self
                .property(part)
                .or_else(|| self.message(part))
                .or_else(|| self.value(part))
                .or_else(|| self.roles(part)),
        }
    }

    fn anomaly(&self, spec: AnomalySpec) -> Option<String> {
        let sentence = match spec.kind() {
            AnomalyKind::Custom => {
                return Some(format!("The anomaly “{}” has not happened yet", spec.title()));
            }
            AnomalyKind::StaleRead => return Some(self.stale_read()),
            AnomalyKind::TwoLeaders => {
                return Some(format!("Two leaders are needed, and {}", self.leaders()));
            }
            AnomalyKind::LostWrite if self.answered(OperationKind::Write).next().is_none() => {
                "No write has been acknowledged yet, so none can be lost"
            }
            AnomalyKind::LostWrite => "No acknowledged write has been lost yet",
            AnomalyKind::TwoLockHolders => "No two clients have held the lock at once",
            AnomalyKind::ResurrectedKey => "No deleted key has come back yet",
            AnomalyKind::DuplicateEffect => "No request has taken effect twice yet",
            AnomalyKind::BlockedParticipant => "No participant has been blocked yet",
            AnomalyKind::FalseSuspicion => "No running node has been suspected yet",
            AnomalyKind::ClockStepBack => "No clock has been set back yet",
            _ => return None,
        };
        Some(sentence.into())
    }

    /// Names the first thing that a stale read lacks: an acknowledged write of a new value, a later read, or an old answer.
    fn stale_read(&self) -> String {
        let writes: Vec<_> = self.answered(OperationKind::Write).collect();
        // A task that allows no write relies on a write from before its start.
        let may_write = (0u8..).zip(self.session.meta().operations).any(|(index, spec)| {
            spec.kind == OperationKind::Write && self.task.allows_kind(ActionKind::Operation(index))
        });
        let latest = writes.last().filter(|(_, step, _)| *step > self.since || !may_write);
        let Some((write, acknowledged, _)) = latest else {
            return "No new write has been acknowledged yet".into();
        };
        let call =
            |operation: &OperationView| operation.call.split(" via ").next().unwrap_or_default().to_owned();
        let written = call(write);
        if may_write
            && written.starts_with("put ")
            && writes.len() > 1
            && writes.iter().all(|(own, ..)| call(own) == written)
        {
            return format!("“{written}” repeats the value that was already stored: write a new one");
        }
        let mut reads = self.answered(OperationKind::Read);
        match reads.rfind(|(read, ..)| read.invoked_step > *acknowledged) {
            Some((read, _, answer)) => {
                let value = answer.strip_prefix("ok ").unwrap_or("nothing");
                format!("{} read {value}, which was not stale", self.session.name(read.node))
            }
            None => format!("“{written}” is acknowledged, but no read that began after it has returned"),
        }
    }

    fn leaders(&self) -> String {
        let leaders =
            self.frame.nodes.iter().filter(|node| node.status == Status::Up && node.view.rank == Rank::Leads);
        match &leaders.map(|node| node.name.clone()).collect::<Vec<_>>()[..] {
            [] => "no running node leads now".into(),
            [one] => format!("{one} is the only running leader now"),
            several => format!("{} lead now", listed(several)),
        }
    }

    /// Describes `agreement has failed`.
    fn property(&self, part: &str) -> Option<String> {
        let id = [" has failed", " fails", " is violated", " is broken"]
            .iter()
            .find_map(|verb| part.strip_suffix(verb))?;
        let findings = self.session.findings();
        let property = findings.property(&id.replace(' ', "-"))?;
        // Its source and any remarks follow the statement.
        let text = property.text.split(". ").next()?.trim_end_matches('.');
        let is_source = |(_, rest): &(&str, &str)| rest.starts_with(char::is_uppercase);
        let text = text.rsplit_once(" (").filter(is_source).map_or(text, |(statement, _)| statement);
        Some(match property.failure {
            None => format!("You still have to break this property: “{text}”"),
            Some(_) => format!("The failure of “{text}” does not count: {}", property.caveat()?),
        })
    }

    /// Describes `s1 -> clients FULL`.
    fn message(&self, part: &str) -> Option<String> {
        let [from, "->", to, code] = part.split(' ').collect::<Vec<_>>()[..] else { return None };
        let kind = self.session.meta().messages.iter().find(|kind| kind.code == code)?;
        Some(format!(
            "No “{}” message is on its way from {from} to {to}",
            self.session.meta().shown_name(kind.name)
        ))
    }

    /// Describes `learned of l1 is banana` or `value of x at n1, n2 is 2`.
    fn value(&self, part: &str) -> Option<String> {
        let (subject, wanted) = part.split_once(" is ")?;
        let (label, owner) = subject.split_once(" of ")?;
        let (row, names) = owner.split_once(" at ").map_or((None, owner), |(row, names)| (Some(row), names));
        self.session.vocabulary().values.iter().find(|spec| spec.label.eq_ignore_ascii_case(label))?;
        let for_row = row.map(|row| format!(" for {row}")).unwrap_or_default();
        let shown = |node: &NodeFrame| match values::find(node, label, row) {
            Some(text) => format!("“{label}: {text}”{for_row}"),
            None => format!("no “{label}”{for_row}"),
        };
        let actual = grouped(&self.nodes(names)?, ["shows", "show"], shown);
        let wanted = wanted.replacen('"', "“", 1).replacen('"', "”", 1);
        let wanted = wanted
            .strip_prefix("not ")
            .map_or_else(|| format!("be {wanted}"), |other| format!("not be {other}"));
        Some(format!("{actual}; it must {wanted}"))
    }

    /// Describes `one of r1, r2 is committed` or `servers are leaderless`.
    fn roles(&self, part: &str) -> Option<String> {
        let (subject, role) = part.split_once(" is ").or_else(|| part.split_once(" are "))?;
        let nodes = self
            .nodes(subject.trim_start_matches("one of "))
            .filter(|_| self.session.meta().has_role(role))?;
        let lacks_roles = self.session.meta().lacks_roles();
        let state = |node: &NodeFrame| match node.status {
            Status::Crashed => "crashed".into(),
            Status::Paused if lacks_roles => "paused".into(),
            Status::Up if lacks_roles => "up".into(),
            Status::Paused | Status::Up => format!("“{}”", node.view.role),
        };
        Some(format!("{} (now {})", quote(part), grouped(&nodes, ["is", "are"], state)))
    }

    /// Returns the nodes of a list of names; `None` if it has another word, or if the lesson has swapped names.
    fn nodes(&self, names: &str) -> Option<Vec<&NodeFrame>> {
        let (aliases, nodes) = (&self.task.aliases, &self.frame.nodes);
        if aliases.clone().without_swaps() != *aliases {
            return None;
        }
        if names == "servers" {
            return Some(nodes.iter().filter(|node| node.kind == MemberKind::Server).collect());
        }
        let named = |name: &str| match aliases.nodes(name) {
            Some([id]) => nodes.get(id.index()),
            Some(_) => None,
            None => {
                let shown = self.session.with_story_names(name.into());
                nodes.iter().find(|node| node.name.eq_ignore_ascii_case(&shown))
            }
        };
        values::words(names).map(named).collect()
    }

    /// Returns the operations of a kind that have succeeded, each with the step and the text of its answer.
    fn answered(&self, kind: OperationKind) -> impl DoubleEndedIterator<Item = (&OperationView, u64, &str)> {
        let specs = self.session.meta().operations;
        let has_kind = move |call: &str| {
            specs.iter().any(|spec| spec.kind == kind && call.split(' ').next() == Some(spec.id))
        };
        let fitting = self.operations.iter().filter(move |own| !own.is_refused && has_kind(&own.call));
        fitting.filter_map(|own| own.returned.as_ref().map(|(_, step, text)| (own, *step, text.as_str())))
    }

    /// Returns whether the student may heal links but not cut them. Otherwise a cut may be part of the student's attack.
    fn may_only_heal(&self) -> bool {
        let allowed = self.task.allowed.as_deref().unwrap_or_default();
        allowed.contains(&ActionKind::Heal) && !allowed.contains(&ActionKind::Cut)
    }

    /// Says what has become of the student's last operation unless it has succeeded, or that the last action needs time.
    fn advice(
        &self,
        last: Option<&OperationView>,
        failure: Option<String>,
        needs_time: bool,
        may_act: bool,
    ) -> Option<String> {
        let Some(last) = last.filter(|own| own.is_refused || own.returned.is_none()) else {
            let advice =
                if may_act { "Take another action, or let the run play" } else { "Let the run play" };
            return needs_time.then(|| advice.into());
        };
        let name = self.session.name(last.node);
        let call = self.session.operation_phrase(last);
        let is_recent = self.frame.now.since(last.invoked_at) < PATIENCE_US;
        let cut_links = self.frame.cuts.iter().filter(|cut| cut.from == last.node).count();
        let status = self.frame.nodes[last.node.index()].status;
        Some(if let Some(reason) = failure {
            format!("“{call}” at {name} has failed: {reason}")
        } else if let Some(answer) = self.session.worded_answer(last.id) {
            format!("“{call}” at {name} has no definite result: {answer}")
        } else if status == Status::Crashed {
            format!("{name} crashed before “{call}” was answered")
        } else if status == Status::Paused {
            format!("{name} has no answer to “{call}”, and is paused")
        } else if cut_links > 0 && cut_links + 1 == self.frame.nodes.len() {
            format!("{name} has no answer to “{call}”, and can reach no other node")
        } else if self.frame.next_at.is_none() {
            format!("{name} got no answer to “{call}”")
        } else if self.may_only_heal() && !self.frame.cuts.is_empty() {
            format!("{name} has no answer to “{call}” yet, and a link is still cut")
        } else if needs_time || is_recent {
            format!("{name} has no answer to “{call}” yet: let the run play")
        } else {
            format!("{name} still has no answer to “{call}”: play on, or check which nodes it can reach")
        })
    }
}

/// Names the nodes that share a state together: `r1 and r2 are “in doubt”, r3 is crashed`. `verbs` are the singular and the plural.
fn grouped(nodes: &[&NodeFrame], verbs: [&str; 2], state: impl Fn(&NodeFrame) -> String) -> String {
    let mut groups: Vec<(String, Vec<String>)> = vec![];
    for node in nodes {
        let state = state(node);
        match groups.iter_mut().find(|(own, _)| *own == state) {
            Some((_, names)) => names.push(node.name.clone()),
            None => groups.push((state, vec![node.name.clone()])),
        }
    }
    let clauses = groups
        .iter()
        .map(|(state, names)| format!("{} {} {state}", listed(names), verbs[usize::from(names.len() > 1)]));
    clauses.collect::<Vec<_>>().join(", ")
}
