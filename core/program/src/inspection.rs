//! Calls `show.inspect`, and checks its result: `Inspection` in `program.d.ts`.

use crate::call::call_for_json;
use crate::error::one_line;
use crate::protocol::Interpreted;
use crate::reader::Reader;
use crate::{drawn_run, worded};
use playground_engine::prelude::*;
use playground_engine::protocol::Past;
use playground_engine::value::Phrase;
use std::borrow::Cow;

const PATH: &str = "show.inspect";
const PANELS_MAX: usize = 12;
const FACTS_MAX: usize = 64;
const COLUMNS_MAX: usize = 6;
/// Maximum number of rows shown. A longer table is cut instead of refused, because a table may grow with the run.
const ROWS_MAX: usize = 200;

struct Inspection {
    role: Option<Cow<'static, str>>,
    panels: Vec<Panel>,
}

/// Replaces the raw fields in `view` with the result of `show.inspect`, and returns whether the fields were replaced.
///
/// If `show.inspect` fails, the view shows the error above the raw fields.
pub(crate) fn apply(
    protocol: &Interpreted,
    past: &Past<'_, Interpreted>,
    node: NodeId,
    view: &mut NodeView,
) -> bool {
    if protocol.program.definition.show.inspect.is_none() || protocol.service(node).is_some() {
        return false;
    }
    let mut inspection = match inspect(protocol, past, node) {
        Ok(inspection) => inspection,
        Err(error) => {
            let facts = vec![Fact::new("error", error)];
            view.panels.insert(0, Panel::facts("The inspector has an error", Kept::Volatile, facts));
            return false;
        }
    };
    if past.nodes.state(node).is_some() {
        if let Some(role) = inspection.role {
            view.role = role;
        }
    } else {
        inspection.panels.retain(|panel| panel.kept() == Kept::Durable);
    }
    view.headline = None;
    view.panels.retain(|panel| matches!(panel, Panel::Log(_)));
    view.panels.append(&mut inspection.panels);
    true
}

fn inspect(protocol: &Interpreted, past: &Past<'_, Interpreted>, node: NodeId) -> Result<Inspection, String> {
    let seen = past.ghost.what_pictures_see(protocol, past.nodes);
    let input = format!("inspect [{},{seen},{}]", node.index(), drawn_run::to_json(protocol, past, false));
    let json =
        call_for_json(protocol.program, input).map_err(|error| error.within(PATH, None).to_string())?;
    let result = Reader::new(&json, PATH);
    result.allow(&["role", "panels"])?;
    result.require(result.field("panels").is_given(), "a result with “panels”")?;
    let mut titles = vec![];
    let mut panels = vec![];
    for given in result.field("panels").items(PANELS_MAX)? {
        given.allow(&["title", "durable", "facts", "columns", "rows"])?;
        let title = name(&given.field("title"))?;
        let kept = if given.field("durable").flag()? { Kept::Durable } else { Kept::Volatile };
        let has_facts = given.field("facts").is_given();
        let is_table = given.field("columns").is_given() || given.field("rows").is_given();
        given.require(has_facts != is_table, "either “facts”, or “columns” and “rows”")?;
        // To highlight changes, the page finds the previous step's panel by its title.
        given.require(!titles.contains(&title), "a title of its own")?;
        titles.push(title.clone());
        if is_table {
            panels.push(table(&given, title, kept, protocol)?);
        } else {
            let facts = facts(&given.field("facts"), protocol)?;
            if !facts.is_empty() {
                panels.push(Panel::Facts { title, kept, facts });
            }
        }
    }
    let role = result.field("role");
    Ok(Inspection { role: role.is_given().then(|| name(&role)).transpose()?, panels })
}

/// Reads facts, which the runtime has converted to a list of pairs to keep their order.
pub(crate) fn facts(given: &Reader<'_>, protocol: &Interpreted) -> Result<Vec<Fact>, String> {
    let entries = given.entries();
    let fits = given.json.is_array() && entries.len() <= FACTS_MAX;
    given.require(fits, &format!("an object with at most {FACTS_MAX} keys"))?;
    let mut facts = vec![];
    for (label, entry) in entries {
        facts.push(Fact { label: one_line(label).into(), value: value(&entry, &protocol.roster)? });
    }
    Ok(facts)
}

fn table(
    given: &Reader<'_>,
    title: Cow<'static, str>,
    kept: Kept,
    protocol: &Interpreted,
) -> Result<Panel, String> {
    let columns = given.field("columns").list(COLUMNS_MAX, name)?;
    given.field("columns").require(!columns.is_empty(), "at least one name")?;
    let given_rows = given.field("rows");
    given_rows.require(given_rows.json.is_array(), "a list")?;
    let all = given_rows.items(usize::MAX)?;
    let mut rows = vec![];
    for row in all.iter().take(ROWS_MAX) {
        let is_full = row.json.as_array().is_some_and(|cells| cells.len() == columns.len());
        row.require(is_full, "a list with one value for each column")?;
        rows.push(row.list(COLUMNS_MAX, |cell| value(cell, &protocol.roster))?);
    }
    if all.len() > ROWS_MAX {
        let mut note = vec!["".phrase(); columns.len()];
        note[0] = format!("and {} more", all.len() - ROWS_MAX).phrase();
        rows.push(note);
    }
    Ok(Panel::Table { title, kept, columns, rows, leads: vec![] })
}

fn value(given: &Reader<'_>, roster: &[Member]) -> Result<Phrase, String> {
    let is_nested = given.json.is_array() || given.json.is_object();
    given.require(!is_nested, "a string, a number, a boolean or null")?;
    Ok(worded::value(given.json, roster))
}

/// Reads a role, a title or the name of a column.
fn name(given: &Reader<'_>) -> Result<Cow<'static, str>, String> {
    Ok(one_line(given.string()?).into())
}
