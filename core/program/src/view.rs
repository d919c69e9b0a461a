//! Shows a node's state: its role, its fields and its log.

use crate::data;
use crate::definition::{Definition, PLAIN_ROLE, SERVICE_ROLE};
use crate::display::phrase;
use crate::error::one_line;
use crate::protocol::Interpreted;
use crate::reader::leaked;
use playground_engine::prelude::*;
use playground_engine::view::{CellState, LogCell, LogView};
use serde_json::Value as Json;

/// Role names that make a node count as a leader.
const LEADING_ROLES: [&str; 3] = ["leader", "primary", "coordinator"];

/// Returns whether `roles` includes a leader role, so that conditions can refer to the leader.
pub(crate) fn has_leader(roles: &[&str]) -> bool {
    roles
        .iter()
        .any(|role| *role == "leaders" || LEADING_ROLES.iter().any(|own| own.eq_ignore_ascii_case(role)))
}

/// Declares each state field as a value that conditions can read. Conditions see long strings truncated, as they are displayed,
/// so a search must not claim a proof for a condition that reads a field.
pub(crate) fn values(definition: &'static Definition) -> &'static [ValueSpec] {
    leaked(definition.state.iter().map(|(name, _)| {
        ValueSpec::fact(name, "{number}|{node}|true|false|null|{text}").reads(Reads::History)
    }))
}

pub(crate) fn node(protocol: &Interpreted, nodes: &Nodes<Interpreted>, id: NodeId, lens: &Lens) -> NodeView {
    let (state, is_up) = match nodes.cell(id) {
        Cell::Up(state) => (state, true),
        Cell::Down(disk) => (&protocol.restored(disk.clone()), false),
    };
    if let Some(service) = protocol.service(id) {
        let has_replicas = service.has_replicas(protocol.service_rules);
        let rows = state.store.newest().into_iter().map(|((replica, key), value)| {
            let place = if has_replicas { format!(" at replica {}", replica + 1) } else { String::new() };
            (one_line(&key) + &place, one_line(&value))
        });
        return NodeView::new(SERVICE_ROLE).with(Panel::table(
            "Newest values",
            Kept::Durable,
            ["key", "value"],
            rows,
        ));
    }
    let (definition, fields) = (protocol.program.definition, Vec::from_iter(state.fields.lines()));
    let kept = |name: &String| if definition.durable.contains(name) { Kept::Durable } else { Kept::Volatile };
    let value = |name: &String| {
        let json = fields[definition.field(name).filter(|_| is_up || kept(name) == Kept::Durable)?];
        Some(data::parse(json).unwrap_or_else(|| json.into()))
    };
    let fact = |name: &'static String| Some(Fact::new(name, phrase(&value(name)?, nodes.roster())));
    let role = if is_up { definition.role(&fields).ok().flatten().unwrap_or(PLAIN_ROLE) } else { "crashed" };
    let mut view = NodeView::new(role).ranked(match role {
        _ if LEADING_ROLES.contains(&role) => Rank::Leads,
        "candidate" => Rank::Tries,
        _ => Rank::Plain,
    });
    let names = definition.state.iter().map(|(name, _)| name);
    view.headline = definition.headline_at(&nodes.say(id)).and_then(fact);
    if let Some(name) = &definition.show.log
        && let Some(Json::Array(entries)) = value(name)
    {
        let committed = definition.show.commit.as_ref().and_then(|name| value(name)?.as_u64()).unwrap_or(0);
        view = view.with(Panel::Log(log(name, kept(name), &entries, committed, lens)));
    }
    for (title, wanted) in [("Durable fields", Kept::Durable), ("Fields", Kept::Volatile)] {
        let facts =
            Vec::from_iter(names.clone().filter(|name| lens.panels && kept(name) == wanted).filter_map(fact));
        view.panels.extend((!facts.is_empty()).then(|| Panel::facts(title, wanted, facts)));
    }
    view
}

fn log(title: &'static str, kept: Kept, entries: &[Json], committed: u64, lens: &Lens) -> LogView {
    let skipped = lens
        .log_from
        .map_or(entries.len().saturating_sub(lens.log_entries_max), |first| first.saturating_sub(1) as usize);
    let cells = (1..).zip(entries).skip(skipped).take(lens.log_entries_max).map(|(index, entry)| LogCell {
        index,
        term: entry["term"].as_u64().unwrap_or(0),
        text: phrase(entry, &[]).say(&[]),
        state: if index <= committed { CellState::Committed } else { CellState::Uncommitted },
    });
    let number = if entries.iter().all(|entry| entry["term"].is_u64()) { "term" } else { "" };
    LogView {
        title,
        kept,
        number,
        done: "committed",
        last_index: entries.len() as u64,
        cells: cells.collect(),
        flags: vec![],
    }
}
