//! What protocols declare for conditions is true of their runs: labels, forms of values, what they depend on, and situations.

use crate::support::{Chance, entries, is_small, open_text, random_command};
use playground_core::id::NodeId;
use playground_core::protocol::{Reads, Vocabulary};
use playground_core::recipe::Recipe;
use playground_core::registry::Entry;
use playground_core::script::Predicate;
use playground_core::search::{FindQuery, FindVerdict, Finder};
use playground_core::session::Session;
use playground_core::view::{Lens, MarkKind, NodeFrame, Panel, Rank};
use std::collections::{BTreeMap, BTreeSet};

/// Labelled values as they are displayed: the label, the first cell of its row, and the value.
type Values = Vec<(String, Option<String>, String)>;

fn values(node: &NodeFrame) -> Values {
    let mut all: Values =
        node.view.headline.iter().map(|fact| (fact.label.to_string(), None, node.say(&fact.value))).collect();
    for panel in &node.view.panels {
        match panel {
            Panel::Facts { facts, .. } => {
                all.extend(facts.iter().map(|fact| (fact.label.to_string(), None, node.say(&fact.value))))
            }
            Panel::Table { columns, rows, .. } => {
                for row in rows {
                    all.extend(
                        columns.iter().zip(row).map(|(label, cell)| {
                            (label.to_string(), Some(node.say(&row[0])), node.say(cell))
                        }),
                    );
                }
            }
            _ => {}
        }
    }
    all.retain(|(label, ..)| !label.is_empty());
    all
}

/// Checks the steps of one run against the declarations.
#[derive(Default)]
struct Check {
    /// What was displayed, by what it is declared to depend on: a node, and the fingerprint of that node or of all.
    displayed: BTreeMap<(Reads, NodeId, u64), Values>,
    faults: BTreeSet<String>,
    /// The conditions about leaders or events, such as `somebody is leader`, that were true at some step of the run.
    seen: BTreeSet<&'static str>,
}

impl Check {
    fn step(&mut self, session: &Session, vocabulary: &Vocabulary) {
        let slug = session.meta().slug;
        let nodes = || (0..session.members().len()).map(NodeId::at);
        let of_all = nodes().fold(0, |hash: u64, id| hash.rotate_left(7) ^ session.node_fingerprint(id));
        // The node that acted, and one other.
        for id in session.actor().into_iter().chain(nodes().nth(session.present() as usize % nodes().count()))
        {
            let node = session.node(id, &Lens { panels: true, ..Lens::BARE }).unwrap();
            self.seen.extend((node.view.rank == Rank::Leads).then_some("somebody is leader"));
            let role = ("the role".to_owned(), None, format!("{} {:?}", node.view.role, node.view.rank));
            let mut by_reads = BTreeMap::from([
                (Reads::OwnNode, vec![]),
                (Reads::AllNodes, vec![]),
                (Reads::History, vec![]),
            ]);
            by_reads.entry(vocabulary.role_reads).or_default().push(role);
            for (label, row, value) in values(&node) {
                let specs = || vocabulary.values.iter().filter(|spec| spec.label == label);
                if !specs().any(|spec| spec.admits(row.as_deref(), &value, &node.roster)) {
                    self.faults
                        .insert(format!("{slug}: “{label}” is not declared as {value:?} in row {row:?}"));
                }
                let reads =
                    specs().filter(|spec| spec.rows.is_some() == row.is_some()).map(|spec| spec.reads).max();
                by_reads.entry(reads.unwrap_or(Reads::History)).or_default().push((label, row, value));
            }
            for (reads, hash) in [(Reads::OwnNode, session.node_fingerprint(id)), (Reads::AllNodes, of_all)] {
                let now = &by_reads[&reads];
                let before = self.displayed.entry((reads, id, hash)).or_insert_with(|| now.clone());
                for (label, ..) in now
                    .iter()
                    .filter(|own| !before.contains(own))
                    .chain(before.iter().filter(|own| !now.contains(own)))
                {
                    self.faults.insert(format!("{slug}: “{label}” depends on more than {reads:?}"));
                }
            }
        }
    }
}

#[test]
fn every_value_is_declared_with_its_forms_and_with_what_it_depends_on() {
    let mut check = Check::default();
    for entry in entries() {
        for (seed, scenario) in (0..).zip(entry.scenarios.iter().filter(|own| is_small(own))) {
            let mut session = entry.scenario(scenario.id).unwrap().session;
            let (vocabulary, end, mut chance) = (session.vocabulary(), session.length(), Chance::new(seed));
            check.displayed.clear();
            // The end of the scenario, and then random commands.
            session.seek(end.saturating_sub(150));
            while session.present() < end && session.step() {
                check.step(&session, &vocabulary);
            }
            for _ in 0..20 {
                let command = random_command(&mut chance, entry.meta, &session.frame(&Lens::BARE));
                if session.command(command).is_ok() {
                    check.step(&session, &vocabulary);
                }
                for _ in 0..chance.below(8) {
                    session.step();
                    check.step(&session, &vocabulary);
                }
            }
            check.seen.extend(session.marks().iter().map(|mark| mark.kind).map(MarkKind::title));
            for condition in std::mem::take(&mut check.seen) {
                let error = Predicate::parse(&session, condition).err();
                check.faults.extend(error.map(|error| format!("{}: {error}", entry.meta.slug)));
            }
        }
    }
    assert!(check.faults.is_empty(), "{:#?}", check.faults.iter().take(60).collect::<Vec<_>>());
}

/// Runs with what no scenario has.
const OTHER_RUNS: [&str; 4] = [
    "protocol pbft\nwith clients 2\nn1 now equivocates\nc1 puts x 1\nrun 2 s",
    "protocol gossip\nwith n 4, mode rumour mongering, rebuffs 1",
    "protocol crdt\nwith type PN-counter",
    "protocol lock\nwith n 8, services 4, job-ms 5",
];

/// Returns where a condition first comes true: in a run, or else in a search from the start of one that is no scenario.
fn witness(entry: &Entry, runs: &mut [(&str, Session)], condition: &str) -> Option<String> {
    let in_run = runs.iter_mut().find_map(|(id, session)| {
        let end = session.length().min(1_500);
        session.seek(0);
        let step = Predicate::parse(&*session, condition).ok()?.first_step(&mut *session, 0, end)?;
        Some(format!("{id}, step {step}"))
    });
    in_run.or_else(|| {
        runs.iter().filter(|(id, _)| id.contains(' ')).find_map(|(id, session)| {
            let start = Recipe { commands: vec![], length: 0, ..session.recipe() };
            let query = FindQuery { runs: 300, states: 0, ..FindQuery::new(condition) };
            let verdict = Finder::new(entry, &start, query).ok()?.finish();
            matches!(verdict, FindVerdict::Found(_)).then(|| format!("a search with {id}"))
        })
    })
}

#[test]
fn every_situation_has_names_that_agree_and_comes_true_somewhere() {
    let mut table = String::new();
    for entry in entries() {
        let small = entry.scenarios.iter().filter(|own| is_small(own));
        let mut scenarios: Vec<_> =
            small.map(|own| (own.id, entry.scenario(own.id).unwrap().session)).collect();
        let others =
            OTHER_RUNS.iter().filter(|text| text.starts_with(&format!("protocol {}\n", entry.meta.slug)));
        scenarios.extend(others.map(|text| ("other parameters", open_text(text))));
        let open = || entry.open(&Recipe::of(entry.meta)).unwrap();
        scenarios.push(("the defaults", open()));
        let start = open();
        let situations = start.vocabulary().situations;
        let least = if ["Consensus", "Byzantine"].iter().any(|group| entry.meta.group.starts_with(group)) {
            5
        } else {
            3
        };
        assert!(situations.len() >= least, "{}", entry.meta.slug);
        for situation in situations {
            let parsed = |name: &str| {
                format!(
                    "{:?}",
                    Predicate::parse(&start, name).unwrap_or_else(|error| panic!("{name}: {error}"))
                )
            };
            let without_places = |text: String| {
                text.split("column: ")
                    .map(|part| part.trim_start_matches(char::is_numeric))
                    .collect::<String>()
            };
            for name in situation.names {
                assert_eq!(
                    without_places(parsed(name)),
                    without_places(parsed(situation.names[0])),
                    "{name}"
                );
            }
            let found = witness(entry, &mut scenarios, situation.names[0]);
            table += &format!(
                "{}: {}: {}\n",
                entry.meta.slug,
                situation.names[0],
                found.unwrap_or_else(|| "NEVER".into())
            );
        }
    }
    expect_test::expect_file!["situations.txt"].assert_eq(&table);
    assert!(!table.contains("NEVER"), "a situation comes true nowhere");
}
