//! The systems' figures: what holds for all of them, and in each module the content of one.

mod anti_entropy;
mod circuit_breaker;
mod clock_sync;
mod clocks;
mod coordination;
mod counts;
mod crdt;
mod example;
mod failure_detector;
mod gossip;
mod leader_election;
mod lock;
mod multi_paxos;
mod overlap;
mod partition;
mod paxos;
mod pbft;
mod primary_backup;
mod quorum;
mod raft;
mod retry;
pub(crate) mod screen;
pub(crate) mod subject;
mod times;
mod two_phase_commit;

use crate::support::{Chance, all_systems, first_scenario, open_scenario, random_command};
use all_systems::find;
use playground_core::action::Command;
use playground_core::id::NodeId;
use playground_core::recipe::Recipe;
use playground_core::registry::Entry;
use playground_core::session::Session;
use playground_core::view::figure::{Figure, FigureBody};
use playground_core::view::{Frame, Lens, NodeCard};

/// Returns the figures of a scenario at a step.
fn figures_at(slug: &str, scenario: &str, step: u64) -> Vec<Figure> {
    let mut session = open_scenario(slug, scenario);
    assert_eq!(session.seek(step), step);
    session.figures()
}

/// Returns the cards of a scenario's nodes at a step.
fn cards_at(slug: &str, scenario: &str, step: u64) -> Vec<NodeCard> {
    frame_at(slug, scenario, step).cards().cloned().collect()
}

/// Returns the annotated frame of a scenario at a step.
fn frame_at(slug: &str, scenario: &str, step: u64) -> Frame {
    let entry = all_systems().find(|entry| entry.meta.slug == slug).unwrap();
    let mut session = entry.scenario(scenario).unwrap().session;
    assert_eq!(session.seek(step), step);
    let mut frame = session.frame(&Lens::BARE);
    session.illustrate(&mut frame);
    frame
}

/// Returns up to eight steps spread over a run, with its first and last.
fn sample_steps(length: u64) -> Vec<u64> {
    let mut steps: Vec<_> = (0..8).map(|eighth| length * eighth / 7).collect();
    steps.dedup();
    steps
}

/// Asserts that a step's figures are the same however the step is reached, and that drawing them does not change the simulation's state.
pub(crate) fn are_the_same_however_a_step_is_reached(entry: &Entry, session: &mut Session, name: &str) {
    let (steps, recipe) = (sample_steps(session.length()), session.recipe());
    let mut draw = |step: &u64| {
        session.seek(*step);
        let fingerprint = session.fingerprint();
        let mut frame = session.frame(&Lens::BARE);
        let figures = session.illustrate(&mut frame);
        assert_eq!(session.fingerprint(), fingerprint, "{name}@{step}");
        (figures, (frame.annotations, frame.nodes, frame.flights))
    };
    let forward: Vec<_> = steps.iter().map(&mut draw).collect();
    for (step, expected) in steps.iter().zip(&forward).rev() {
        assert_eq!(&draw(step), expected, "{name}@{step}");
        assert_eq!(expected.0.len(), forward[0].0.len(), "{name}@{step}: the number of figures changes");
    }
    assert_eq!(
        Some(&entry.open(&recipe).unwrap().figures()),
        forward.last().map(|(figures, _)| figures),
        "{name}, opened at its end"
    );
}

#[test]
fn every_system_but_gossip_has_a_figure_with_a_text_equivalent() {
    for entry in all_systems().filter(|entry| entry.meta.group != "Examples" && entry.meta.slug != "gossip") {
        let mut session = entry.scenario(entry.scenarios[0].id).unwrap().session;
        session.seek(session.length());
        let figures = session.figures();
        assert!(!figures.is_empty(), "{}", entry.meta.slug);
        for figure in figures {
            assert!(!figure.title.is_empty() && !figure.body.describe().is_empty(), "{}", entry.meta.slug);
        }
    }
}

#[test]
fn a_fork_has_its_own_figure() {
    let mut session = first_scenario("pbft");
    let end = session.seek(session.length());
    let original = session.figures();
    session.seek(2);
    session.command(Command::Crash(NodeId(3))).unwrap();
    session.seek(end);
    assert_ne!(session.figures(), original);
    assert_eq!(session.figures(), find("pbft").unwrap().open(&session.recipe()).unwrap().figures());
}

#[test]
fn figures_survive_random_faults_and_extreme_parameters() {
    for entry in all_systems() {
        let extremes = entry.meta.params.iter().flat_map(|spec| {
            let (least, most) = spec.bounds();
            // Chord refuses a ring that is too small for its nodes. The case of `spare` also covers the largest ring.
            let (numbers, needed): (&[u64], &[(&str, u64)]) = match (entry.meta.slug, spec.id) {
                ("chord", "bits") => (&[0, 7], &[]),
                ("chord", "spare") => (&[0, 7, 65_535], &[("bits", 16)]),
                _ => (&[], &[]),
            };
            [least, most].map(|value| {
                let all = needed.iter().copied().chain([(spec.id, value)]);
                (Vec::from_iter(all.map(|(id, value)| (id.to_owned(), value))), numbers.to_vec())
            })
        });
        for (seed, (params, node_numbers)) in (1..).zip(extremes) {
            let recipe = Recipe { params, node_numbers, seed, ..Recipe::of(entry.meta) };
            let mut session = entry.open(&recipe).unwrap();
            let (count, mut chance) = (session.figures().len(), Chance::new(seed));
            for _ in 0..6 {
                session.seek(session.present() + 25);
                let command = random_command(&mut chance, entry.meta, &session.frame(&Lens::BARE));
                // A refused command changes nothing, which is a case too.
                session.command(command).ok();
                let mut frame = session.frame(&Lens::BARE);
                let figures = session.illustrate(&mut frame);
                assert_eq!(figures.len(), count, "{recipe:?}");
                for figure in figures {
                    // There is no tree if all lieutenants are traitors, no graph before a transaction has read, and no event at first.
                    let is_blank = match &figure.body {
                        FigureBody::Forest(forest) => forest.trees.is_empty(),
                        FigureBody::Graph(graph) => graph.nodes.is_empty(),
                        FigureBody::Stamped(lanes) => lanes.events.is_empty(),
                        _ => false,
                    };
                    assert!(is_blank || !figure.body.describe().is_empty(), "{recipe:?}");
                }
            }
        }
    }
}
