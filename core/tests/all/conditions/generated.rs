//! Searches for conditions that are generated from each system's roles, labels and actions, as random runs show them.
//!
//! The oracle reads frames and the sentences of steps, as a user does. It shares no code with the evaluator of conditions.

use crate::support::{Chance, all_systems, seeds};
use playground_core::action::Command;
use playground_core::recipe::Recipe;
use playground_core::registry::Entry;
use playground_core::script::{Aliases, Predicate};
use playground_core::search::{FaultKind, FindOptions, FindQuery, FindVerdict, Finder};
use playground_core::session::Session;
use playground_core::view::{Fact, Lens, Panel, Status, StepKind};
use playground_engine::protocol::ActionSpec;
use std::collections::{BTreeMap, BTreeSet};

const RUN_STEPS: u64 = 40;
/// How many steps before a `Claim` became true the search for it starts. Kept small so that the model checker can often finish.
const LEAD_STEPS: u64 = 4;
/// Maximum number of `Claim`s of each kind to sample from one run.
const CLAIMS: usize = 6;
/// Maximum number of `Claim`s of each kind to confirm with a search, per run.
const SEARCHES: usize = 2;

/// A fact that a user can read off a run, such as a node's role or action, and that can be written as a search condition.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
enum Claim {
    Role(String),
    /// A value displayed for a node. Holds the text `LABEL of NODE` and the value.
    Value(String, String),
    AtLeast(String, u64),
    /// An action of a node, given as the first words of the sentence that explains the step.
    Action(String),
    Both(Box<[Self; 2]>),
    Before(Box<[Self; 2]>),
}

/// The facts that are visible to the user at one step.
type Shown = BTreeSet<Claim>;

impl Claim {
    fn condition(&self) -> String {
        match self {
            Self::Role(text) | Self::Action(text) => text.clone(),
            Self::Value(label, value) if value.contains(['#', '?']) => format!("{label} is \"{value}\""),
            Self::Value(label, value) => format!("{label} is {value}"),
            Self::AtLeast(label, least) => format!("{label} is at least {least}"),
            Self::Both(parts) => format!("({}) and ({})", parts[0].condition(), parts[1].condition()),
            Self::Before(parts) => format!("({}) before ({})", parts[0].condition(), parts[1].condition()),
        }
    }

    const fn kind(&self) -> &'static str {
        match self {
            Self::Role(_) => "role",
            Self::Value(..) => "value",
            Self::AtLeast(..) => "size",
            Self::Action(_) => "action",
            Self::Both(_) => "both",
            Self::Before(_) => "before",
        }
    }

    /// Returns whether this claim holds at the last step, given the facts visible at each step so far.
    fn is_shown(&self, steps: &[Shown]) -> bool {
        match self {
            Self::Both(parts) => parts.iter().all(|part| part.is_shown(steps)),
            Self::Before(parts) => parts[0].is_shown(steps) && parts[1].first_step(steps).is_none(),
            _ => steps[steps.len() - 1].iter().any(|shown| match (self, shown) {
                (Self::AtLeast(label, least), Self::AtLeast(own, value)) => label == own && value >= least,
                // The step's sentence may have extra words, also between the claim's words.
                (Self::Action(wanted), Self::Action(said)) => {
                    let mut said = said.split([' ', ',']);
                    wanted
                        .split([' ', ','])
                        .filter(|word| !["a", "an", "the"].contains(word))
                        .all(|word| said.any(|own| own == word))
                }
                _ => self == shown,
            }),
        }
    }

    fn first_step(&self, steps: &[Shown]) -> Option<usize> {
        (0..steps.len()).find(|step| self.is_shown(&steps[..=*step]))
    }
}

fn shown_at(session: &mut Session, step: u64) -> Shown {
    session.seek(step);
    let (mut shown, declared) = (Shown::new(), session.vocabulary().values);
    for node in &session.frame(&Lens { panels: true, ..Lens::BARE }).nodes {
        let name = session.name(node.id);
        if session.meta().roles.contains(&&*node.view.role) {
            shown.insert(Claim::Role(format!("{name} is {}", node.view.role)));
        }
        let of_fact = |fact: &Fact| (fact.label.clone(), String::new(), node.say(&fact.value));
        let mut values: Vec<_> = node.view.headline.iter().map(of_fact).collect();
        for panel in &node.view.panels {
            match panel {
                Panel::Facts { facts, .. } => values.extend(facts.iter().map(of_fact)),
                Panel::Table { columns, rows, .. } => {
                    // A condition names the first row that begins with its key.
                    let mut keys = BTreeSet::new();
                    for row in rows.iter().filter(|row| keys.insert(node.say(&row[0]))) {
                        let cells = columns.iter().zip(row).skip(1);
                        values.extend(cells.map(|(label, cell)| {
                            (label.clone(), node.say(&row[0]) + " at ", node.say(cell))
                        }));
                    }
                }
                _ => {}
            }
        }
        values.retain(|(label, ..)| declared.iter().any(|spec| spec.label == *label));
        for (label, row, value) in values {
            let label = format!("{label} of {row}{name}");
            shown.extend(value.parse().ok().map(|number| Claim::AtLeast(label.clone(), number)));
            shown.insert(Claim::Value(label, value));
        }
    }
    for view in session.steps(step.max(1)..step + 1) {
        let Some(actor) = view.node.map(|node| format!("{} ", session.name(node))) else { continue };
        for action in session.vocabulary().actions {
            if let ActionSpec::Implied { phrase, rules } = action
                && view.whys.iter().any(|why| rules.contains(&why.rule))
            {
                shown.insert(Claim::Action(format!("{actor}{phrase}")));
            }
        }
        let sentences = view.whys.iter().flat_map(|why| [&why.summary, &why.sentence]);
        let arrival = (view.kind == StepKind::Delivered).then_some(&view.title);
        for sentence in sentences.chain(arrival) {
            let text = sentence.plain();
            let clause = text.split(": ").next().filter(|own| own.starts_with(&actor));
            shown.extend(clause.map(|own| Claim::Action(own.into())));
        }
    }
    shown
}

fn shown_from(session: &mut Session, since: u64) -> Vec<Shown> {
    (since..=session.length()).map(|step| shown_at(session, step)).collect()
}

/// Plays a run with random operations. Unless `seed` is 0, the run also has crashes and lost messages.
fn random_run(entry: &Entry, seed: u64) -> Session {
    let (mut session, mut chance) = (entry.open(&Recipe::of(entry.meta)).unwrap(), Chance::new(seed));
    // A run that is idle, or has had no operation in its first quarter, waits until a node accepts an operation.
    for _ in 0..10 * RUN_STEPS {
        if session.present() == RUN_STEPS {
            break;
        }
        let (frame, specs) = (session.frame(&Lens::BARE), entry.meta.operations);
        let node = &frame.nodes[chance.below(frame.nodes.len() as u64) as usize];
        let waits = !specs.is_empty()
            && (session.next_at().is_none()
                || session.present() >= RUN_STEPS / 4 && session.operations().is_empty());
        let command = match chance.below(16) {
            _ if node.status == Status::Crashed => Some(Command::Restart(node.id)),
            0 if seed > 0 => Some(Command::Crash(node.id)),
            1 if seed > 0 => frame.flights.first().map(|own| Command::Drop(own.id)),
            draw if !specs.is_empty() && (draw > 13 || waits) => {
                let operation = chance.below(specs.len() as u64) as u8;
                let args =
                    specs[usize::from(operation)].args.iter().map(|arg| chance.below(arg.max.min(9) + 1));
                Some(Command::Operate { node: node.id, operation, args: args.collect() })
            }
            _ => None,
        };
        if command.is_none_or(|command| session.command(command).is_err()) && !waits {
            session.step();
        }
    }
    session
}

/// Samples the `Claim`s that become true during a run and are valid conditions. Returns `(first true step, claim)` pairs.
fn claims(session: &Session, steps: &[Shown]) -> Vec<(usize, Claim)> {
    let dated = |claim: Claim| Some((claim.first_step(steps).filter(|step| *step > 0)?, claim));
    let (mut known, mut by_kind) = (steps[0].clone(), BTreeMap::<_, Vec<_>>::new());
    for claim in steps.iter().flatten().filter(|own| known.insert((*own).clone())) {
        by_kind.entry(claim.kind()).or_default().push(claim.clone());
    }
    let mut all = vec![];
    for mut of_kind in by_kind.into_values() {
        // A sentence such as "n1 is …" or "n1 has …" describes a state, not an action.
        of_kind.retain(
            |own| !matches!(own, Claim::Action(text) if matches!(text.split(' ').nth(1), Some("is" | "has"))),
        );
        // A refused condition is skipped, because it gives no wrong verdict. But a declared role must be accepted.
        let is_accepted = |(_, own): &(usize, Claim)| {
            matches!(own, Claim::Role(_)) || Predicate::parse(session, &own.condition()).is_ok()
        };
        let stride = of_kind.len().div_ceil(CLAIMS).max(1);
        // Each chunk gives its first accepted claim, so refused claims do not shrink the sample.
        let first_accepted = |chunk: &[Claim]| chunk.iter().cloned().filter_map(dated).find(is_accepted);
        all.extend(of_kind.chunks(stride).filter_map(first_accepted));
    }
    all.sort();
    let pairs = |kinds: &[&str]| {
        let own: Vec<_> = all.iter().map(|(_, own)| own).filter(|own| kinds.contains(&own.kind())).collect();
        let pairs = own.iter().zip(&own[own.len() / 2..]).take(1);
        pairs.map(|(one, other)| Box::new([(*one).clone(), (*other).clone()])).collect::<Vec<_>>()
    };
    let both = pairs(&["role", "size"]).into_iter().map(Claim::Both);
    let before = pairs(&["action"]).into_iter().map(Claim::Before);
    all.extend(both.chain(before).filter_map(dated));
    all
}

/// Returns a query for `condition` that allows exactly as many faults, operations and timers as `session` has used since step `since`.
fn covering(session: &mut Session, since: u64, condition: &str) -> FindQuery {
    let run = session.recipe_here();
    let count = |counts: fn(&Command) -> bool| {
        run.commands.iter().filter(|(step, own)| *step >= since && counts(own)).count() as u8
    };
    let steps = session.steps(since + 1..run.length + 1);
    FindQuery {
        faults: count(Command::injects_fault),
        kinds: vec![FaultKind::Crash, FaultKind::Drop],
        operations: count(|own| matches!(own, Command::Operate { .. })),
        timers: steps.iter().filter(|own| own.kind == StepKind::Fired).count() as u8,
        steps: 2 * LEAD_STEPS,
        ..FindQuery::new(condition)
    }
}

/// Runs `query` with the model checker alone if it could give a proof, and falls back to random runs if that is inconclusive.
/// This order keeps a successful random run from hiding a false proof of impossibility.
fn search(entry: &Entry, start: &Recipe, query: &FindQuery) -> FindVerdict {
    let mut options = FindOptions::default();
    options.settings = true;
    let finder = |runs, states| {
        let query = FindQuery { runs, states, ..query.clone() };
        Finder::with_options(entry, start, query, &Aliases::default(), options).unwrap()
    };
    let mut checker = finder(0, 300);
    match checker.may_prove().then(|| checker.finish()) {
        None | Some(FindVerdict::NotFound(_)) => finder(4, 0).finish(),
        Some(verdict) => verdict,
    }
}

/// Searches for `claim`, which is true at the current step, starting a few steps earlier. Returns whether a run was found.
/// Returns an error if the search declares `claim` impossible, or finds a run in which it does not hold.
fn confirm(entry: &Entry, session: &mut Session, claim: &Claim) -> Result<bool, String> {
    let since = session.present().saturating_sub(LEAD_STEPS);
    let query = covering(session, since, &claim.condition());
    session.seek(since);
    match search(entry, &session.recipe_here(), &query) {
        FindVerdict::NotFound(_) => Ok(false),
        FindVerdict::Impossible => {
            Err(format!("is called impossible from {}", session.recipe_here().to_link()))
        }
        FindVerdict::Found(found) => {
            let steps = shown_from(&mut entry.open(&found.recipe).unwrap(), since);
            if claim.is_shown(&steps) {
                Ok(true)
            } else {
                Err(format!("is not shown by {}", found.recipe.to_link()))
            }
        }
    }
}

/// Checks the `Claim`s of one random run, and adds error messages to `faults`. Returns the kind of each claim that a search confirmed.
fn check_run(entry: &Entry, seed: u64, faults: &mut BTreeSet<String>) -> Vec<&'static str> {
    let mut session = random_run(entry, seed);
    let (steps, mut confirmed) = (shown_from(&mut session, 0), vec![]);
    session.seek(0);
    for (step, claim) in claims(&session, &steps) {
        session.seek(0);
        let predicate = Predicate::parse(&session, &claim.condition()).unwrap();
        let result = match predicate.first_step(&mut session, 0, step as u64) {
            None => Err(format!("is shown at step {step}, but is false as “{}”", predicate.reading())),
            Some(0) => Err("is true at step 0, which does not show it".into()),
            Some(_) if confirmed.iter().filter(|own| **own == claim.kind()).count() == SEARCHES => Ok(false),
            Some(_) => confirm(entry, &mut session, &claim),
        };
        confirmed.extend((result == Ok(true)).then(|| claim.kind()));
        faults.extend(
            result
                .err()
                .map(|what| format!("{}, seed {seed}: “{}” {what}", entry.meta.slug, claim.condition())),
        );
    }
    confirmed
}

#[test]
fn what_a_run_shows_is_never_impossible_and_a_found_run_shows_what_was_asked() {
    let (mut faults, mut kinds) = (BTreeSet::new(), BTreeSet::new());
    for entry in all_systems() {
        let confirmed: Vec<_> = seeds(2).flat_map(|seed| check_run(entry, seed, &mut faults)).collect();
        for kind in ["value", "action"].into_iter().filter(|kind| !confirmed.contains(kind)) {
            faults.insert(format!("{}: no {kind} was confirmed", entry.meta.slug));
        }
        println!("{}: {} found runs confirmed", entry.meta.slug, confirmed.len());
        kinds.extend(confirmed);
    }
    assert!(faults.is_empty(), "{faults:#?}");
    assert_eq!(Vec::from_iter(kinds), ["action", "before", "both", "role", "size", "value"]);
}
