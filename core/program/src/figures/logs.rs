//! The nodes' logs, one under the other.

use super::{field, status, text};
use crate::protocol::Interpreted;
use playground_engine::prelude::*;
use playground_engine::protocol::Past;
use playground_engine::view::figure::grid::{Grid, GridCell, Heading, Layout, Look, Row};
use playground_engine::view::figure::{Figure, FigureBody};
use serde_json::Value as Json;

/// Maximum number of columns, each of which shows one log index.
const ENTRIES_MAX: usize = 16;

pub(super) fn draw(protocol: &Interpreted, past: &Past<'_, Interpreted>, nodes: &[NodeId]) -> Figure {
    let show = &protocol.program.definition.show;
    let value = |id: &NodeId, name: &Option<String>| field(protocol, past.nodes.cell(*id), name.as_ref()?);
    let log = |id| if let Some(Json::Array(entries)) = value(id, &show.log) { entries } else { vec![] };
    let logs = Vec::from_iter(nodes.iter().map(log));
    let length = logs.iter().map(Vec::len).fold(1, usize::max);
    let skipped = length.saturating_sub(ENTRIES_MAX);
    let rows = nodes.iter().zip(&logs).map(|(id, log)| {
        let committed = value(id, &show.commit).and_then(|count| count.as_u64()).unwrap_or(0);
        let cells = (1..).zip(log).skip(skipped).map(|(index, entry)| {
            let column = logs.iter().filter_map(|log| log.get(index as usize - 1));
            cell(entry, index <= committed).noting(version(entry, column))
        });
        Row::new(Heading::new(past.name(*id), status(protocol, past, *id)), cells.enumerate())
    });
    let columns = (skipped + 1..=length).map(|index| Heading::new(index.to_string(), "")).collect();
    let mut grid = Grid::new(Layout::Tiles, "index", columns, rows.collect());
    if show.commit.is_some() {
        grid.legend =
            vec![GridCell::new(Look::Solid, "known to be committed"), GridCell::new(Look::Outline, "stored")];
    }
    Figure::new("The log of each node", FigureBody::Grid(grid))
}

/// Returns the grid cell for a log entry, filled if it is committed. An entry with a `term` field shows only its term, as in the Raft paper.
fn cell(entry: &Json, is_committed: bool) -> GridCell {
    let label = entry.get("term").map_or_else(|| text(entry), |term| format!("term {}", text(term)));
    GridCell::new(if is_committed { Look::Solid } else { Look::Outline }, label)
}

/// Returns a note that tells an entry from the others of its column that have the same label; empty if there are none.
fn version<'a>(entry: &Json, column: impl Iterator<Item = &'a Json>) -> String {
    let mut versions = vec![];
    for other in column.filter(|other| cell(other, false) == cell(entry, false)) {
        versions.extend((!versions.contains(&other)).then_some(other));
    }
    let letter = ('A'..).zip(&versions).find(|(_, own)| versions.len() > 1 && **own == entry);
    letter.map(|(letter, _)| format!("entry {letter}")).unwrap_or_default()
}
