//! Checks that the explanations of steps are consistent, in the runs of `every_protocol/random_commands.rs`. There are two kinds of
//! contradiction:
//!
//! - A rule refuses although all its guards hold. Then the deciding guard is missing.
//! - A rule is recorded once with all its guards holding, and once with a failed guard. Then the guards do not decide, or an
//!   ignored guard is not marked “the node acts anyway”.
//!
//! Each protocol's rule texts are also compared with its `testdata/rules_table.txt`. To update those files, run
//! `cargo xtask generate protocols`.

use expect_test::expect_file;
use playground_core::registry::{Entry, catalogue};
use playground_core::rule::Weight;
use playground_core::session::Session;
use playground_core::view::{GuardView, StepKind, StepView, WhyView};
use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write;
use std::fs;

/// Words by which a sentence is known as a refusal.
const REFUSALS: [&str; 7] =
    [" refuses ", " ignores ", " rejects ", " would not ", " does not ", " turns ", " sends c1 on "];

/// The `(protocol slug, rule id)` of each rule whose guards are only informative, so that it may fire whether or not they hold.
const TELLING: [(&str, &str); 3] = [
    // A commit counts, whatever else is still missing.
    ("pbft", "count-commit"),
    // A replica also helps a peer that lacks only messages, and no executed request.
    ("pbft", "help"),
    // Execution in order is a property, which a twin breaks.
    ("pbft", "execute"),
];

/// For each protocol and rule: how often the rule fired with all guards holding, and how often with a failed guard.
type Counts = BTreeMap<(&'static str, &'static str), [u64; 2]>;

fn refuses(why: &WhyView) -> bool {
    let sentence = why.sentence.plain();
    why.rule.starts_with("refuse-") || REFUSALS.iter().any(|word| sentence.contains(word))
}

/// Returns whether `guard` failed, not counting failures that the node deliberately ignored or that come from firing a timer early.
fn fails(guard: &GuardView) -> bool {
    !guard.holds && !guard.text.contains(" early") && !guard.text.ends_with("the node acts anyway")
}

/// Counts one use of a rule that has guards, by whether a guard failed. Fails if `why` is a refusal although every guard holds.
fn note(counts: &mut Counts, slug: &'static str, why: &WhyView) -> Result<(), String> {
    if why.guards.is_empty() {
        return Ok(());
    }
    let failed = why.guards.iter().any(fails);
    counts.entry((slug, why.rule)).or_default()[usize::from(failed)] += 1;
    if why.guards.iter().all(|guard| guard.holds) && refuses(why) {
        let guards: Vec<_> = why.guards.iter().map(|guard| guard.text.as_str()).collect();
        return Err(format!("“{}”, though all its guards hold: {guards:?}", why.sentence.plain()));
    }
    Ok(())
}

/// Returns the rules that fired at least once with all guards holding, and at least once with a failed guard.
fn mixed(counts: &Counts) -> BTreeSet<(&'static str, &'static str)> {
    counts.iter().filter(|(_, [all, failed])| all.min(failed) > &0).map(|(rule, _)| *rule).collect()
}

/// Counts how often each rule of a protocol fired with and without a failed guard (precondition), over several runs.
#[derive(Default)]
pub(crate) struct Reasons(Counts);

impl Reasons {
    /// Counts the rules that fired in `session`, and asserts that none describes a refusal although all its guards (preconditions) hold.
    pub(crate) fn add_run(&mut self, session: &mut Session, name: &str) {
        let head = session.seek(session.length());
        for step in session.steps(1..head + 1) {
            for why in &step.whys {
                assert_eq!(note(&mut self.0, session.meta().slug, why), Ok(()), "{name}@{}", step.step);
            }
        }
    }

    pub(crate) fn assert_that_guards_decide(&self, slug: &str) {
        assert!(self.0.values().any(|[_, failed]| *failed > 0), "{slug}: no guard ever failed");
        let mixed: Vec<_> = mixed(&self.0).into_iter().filter(|rule| !TELLING.contains(rule)).collect();
        assert_eq!(mixed, [], "rules that fire whether or not their guards hold");
    }
}

#[test]
fn a_contradiction_is_seen() {
    let guard = |holds, text: &str| GuardView { text: text.into(), holds };
    let why = |rule, guards| WhyView {
        rule,
        weight: Weight::Ordinary,
        summary: words("n1 would not vote for n2"),
        sentence: words("n1 would not vote for n2"),
        guards,
        section: "".into(),
        is_main: false,
    };
    let mut counts = Counts::new();
    let all_hold = why("refuse", vec![guard(true, "hears no leader"), guard(true, "log (1,1) ≥ (1,1)")]);
    assert!(note(&mut counts, "raft", &all_hold).is_err(), "nothing stands in the way");
    let one_fails = why("refuse", vec![guard(true, "hears no leader"), guard(false, "log (1,1) < (1,2)")]);
    assert_eq!(note(&mut counts, "raft", &one_fails), Ok(()));
    assert_eq!(mixed(&counts), BTreeSet::from([("raft", "refuse")]), "it refuses whether they hold or not");

    let grants = |guards| WhyView { sentence: words("n1 grants its vote to n2"), ..why("grant", guards) };
    for (unheeded, expected) in [
        ("log (1,1) < (1,2); the node acts anyway", 0),
        ("the timer was fired early", 0),
        ("log (1,1) < (1,2)", 1),
    ] {
        let mut counts = Counts::new();
        for guards in [vec![guard(true, "log (1,2) ≥ (1,2)")], vec![guard(false, unheeded)]] {
            assert_eq!(note(&mut counts, "raft", &grants(guards)), Ok(()));
        }
        assert_eq!(mixed(&counts).len(), expected, "{unheeded}");
    }
}

fn words(text: &str) -> playground_core::view::Sentence {
    playground_core::view::Sentence(vec![playground_core::view::Span::Text(text.into())])
}

/// Returns the expected contents of a protocol's `rules_table.txt`: the texts of its rules, then the step explanations of its first scenario.
fn table(entry: &Entry) -> String {
    let mut told = String::from("Each rule: its weight, the summary, the full reason.\n\n");
    for rule in entry.meta.rules.iter().copied().flatten() {
        let weight = match rule.weight {
            Weight::Background => "background",
            Weight::Ordinary => "ordinary",
            Weight::TurningPoint => "turning point",
        };
        writeln!(told, "{}, {weight}\n  {}\n  {}", rule.id, rule.summary, rule.text).unwrap();
    }
    let first = &entry.scenarios[0];
    writeln!(told, "\nThe scenario “{}”, told without the background:\n", first.title).unwrap();
    let mut session = entry.scenario(first.id).unwrap().session;
    let head = session.seek(session.recipe().length);
    let steps = session.steps(1..head + 1);
    let is_routine = |step: &StepView| step.main_why().is_some_and(|why| why.weight == Weight::Background);
    for step in &steps {
        // Skips the loss of a message that a background rule sent.
        let sent = step.cause.filter(|_| step.kind == StepKind::Dropped);
        if sent.is_some_and(|sent| is_routine(&steps[sent as usize - 1])) {
            continue;
        }
        match step.main_why() {
            Some(why) if why.weight == Weight::Background => {}
            Some(why) => {
                let sign = if why.weight == Weight::TurningPoint { "*" } else { " " };
                writeln!(told, "{sign} {}", why.summary.plain()).unwrap();
            }
            None => writeln!(told, "  {}", step.title.plain()).unwrap(),
        }
    }
    told
}

#[test]
fn rules_read_as_they_are_written_down() {
    for entry in catalogue() {
        let file = crate::support::protocol_folder(entry.meta.slug).join("testdata/rules_table.txt");
        // A new protocol has no `testdata` folder yet, and an update does not create one.
        fs::create_dir_all(file.parent().unwrap()).unwrap();
        expect_file![file].assert_eq(&table(entry));
    }
}

#[test]
fn a_rule_has_a_name_of_its_own_and_is_told_name_first() {
    for entry in catalogue() {
        let rules: Vec<_> = entry.meta.rules.iter().copied().flatten().collect();
        assert!(!rules.is_empty(), "{}: no rules", entry.meta.slug);
        let names: BTreeSet<_> = rules.iter().map(|rule| rule.id).collect();
        assert_eq!(names.len(), rules.len(), "{}: two rules of one name", entry.meta.slug);
        for rule in rules {
            assert!(rule.summary.starts_with("{me} "), "{}, {}: {}", entry.meta.slug, rule.id, rule.summary);
        }
    }
}
