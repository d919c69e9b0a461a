//! What holds for the scenarios of the built-in programs only. `scenarios.rs` runs these checks.

use playground_core::action::Command;
use playground_core::registry::Entry;
use playground_core::session::Session;
use playground_core::view::figure::grid::Look;
use playground_core::view::figure::{Figure, FigureBody};
use playground_core::view::{Lens, MarkKind, Panel, Status};
use std::collections::BTreeSet;

/// Asserts that red goes with an example at the current step, whose figures are `figures`. Checks the inspector at three steps of a run.
pub(super) fn check_step(session: &mut Session, figures: &[Figure], name: &str) {
    let (step, figure) = (session.present(), &figures[0]);
    let has_example = session.findings().example.is_some();
    let place = format!("{name}@{step}: {}", figure.conclusion);
    assert!(!figure.title.ends_with("has an error"), "{place}");
    assert_eq!(figure.is_harmful, has_example, "{place}");
    assert!(has_example || !has_red_part(&figure.body), "{place}");
    if [0, session.length() / 2, session.length()].contains(&step) {
        assert_inspector_is_worded(session, &place);
    }
}

/// What the scenarios of one program have shown at their ends.
#[derive(Default)]
pub(super) struct Endings {
    /// The measures that had a value of their formula.
    formulas: BTreeSet<String>,
    has_named_event: bool,
}

impl Endings {
    /// Checks the end of the run of `scenario`, and then the same run with all nodes crashed.
    pub(super) fn add(&mut self, entry: &Entry, scenario: &Session, name: &str) {
        let mut session = entry.open(&scenario.recipe()).unwrap();
        let measures = session.measures().values;
        self.formulas.extend(measures.iter().filter(|own| own.theory.is_some()).map(|own| own.id.to_owned()));
        for mark in session.marks() {
            let is_named = mark.label.is_some();
            assert!(is_named || mark.kind != MarkKind::Turn, "{name}@{}: a key event has no name", mark.step);
            self.has_named_event |= is_named;
        }
        for node in session.frame(&Lens::BARE).nodes {
            if node.status != Status::Crashed {
                session.command(Command::Crash(node.id)).unwrap();
            }
        }
        assert_inspector_is_worded(&mut session, &format!("{name}, crashed"));
    }

    /// Asserts that the scenarios have shown a named event, and each formula of the program.
    pub(super) fn assert_complete(&self, entry: &Entry) {
        let slug = entry.meta.slug;
        assert!(self.has_named_event, "{slug} names no key event");
        for measure in entry.meta.measures.iter().filter(|own| own.theory.is_some()) {
            assert!(
                self.formulas.contains(measure.id),
                "{slug}: no scenario shows the formula of {}",
                measure.id
            );
        }
    }
}

fn has_red_part(body: &FigureBody) -> bool {
    match body {
        FigureBody::Grid(grid) => {
            grid.rows.iter().flat_map(|row| &row.cells).any(|(_, cell)| cell.look == Look::Harm)
        }
        FigureBody::Forest(forest) => forest
            .trees
            .iter()
            .flat_map(|tree| tree.branches.iter().map(|(cell, _)| cell).chain([&tree.root]))
            .any(|cell| cell.look == Look::Harm),
        FigureBody::Stamped(lanes) => lanes.events.iter().any(|event| event.is_harmful),
        FigureBody::Graph(graph) => {
            let cells = graph.nodes.iter().map(|node| &node.cell);
            cells.chain(graph.edges.iter().map(|edge| &edge.cell)).any(|cell| cell.look == Look::Harm)
        }
        FigureBody::Intervals(intervals) => {
            intervals.rows.iter().flat_map(|row| &row.marks).any(|mark| mark.cell.look == Look::Harm)
        }
        _ => false,
    }
}

/// Asserts that `show.inspect` succeeds for every node, and that no node or message in flight shows JavaScript's notation.
fn assert_inspector_is_worded(session: &mut Session, place: &str) {
    const RAW: [&str; 9] = ["{", "\"", "[]", "[object", "undefined", "null", "NaN", "Infinity", "msg_id"];
    let frame = session.frame(&Lens::default());
    let mut texts = Vec::from_iter(frame.flights.iter().map(|flight| flight.summary.clone()));
    for mut node in frame.nodes {
        let is_worded = session.inspect(&mut node);
        assert!(is_worded && node.view.role != "running", "{place}\n{}: {:?}", node.name, node.view);
        texts.push(node.view.role.to_string());
        for panel in &node.view.panels {
            match panel {
                Panel::Facts { title, facts, .. } => {
                    texts.push(title.to_string());
                    texts.extend(
                        facts.iter().map(|fact| format!("{}: {}", fact.label, node.say(&fact.value))),
                    );
                }
                Panel::Table { title, columns, rows, .. } => {
                    texts.push(format!("{title}: {}", columns.join(" | ")));
                    texts.extend(rows.iter().flatten().map(|cell| node.say(cell)));
                }
                _ => {}
            }
        }
    }
    for text in texts {
        assert!(!RAW.iter().any(|raw| text.contains(raw)), "{place}\n{text}");
    }
}
