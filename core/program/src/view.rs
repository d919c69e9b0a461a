//! Shows states and messages, which are any JSON.

use crate::data;
use crate::definition::Definition;
use crate::description::leaked;
use crate::error::one_line;
use crate::protocol::Interpreted;
use playground_engine::prelude::*;
use playground_engine::value::Phrase;
use playground_engine::view::{CellState, LogCell, LogView};
use serde_json::Value as Json;
use std::collections::BTreeSet;
use std::sync::Mutex;

/// The role of each node of a program without roles.
pub(crate) const PLAIN_ROLE: &str = "running";
pub(crate) const SERVICE_ROLE: &str = "service";
/// The roles that give a node the rank of a leader.
const LEADING_ROLES: [&str; 3] = ["leader", "primary", "coordinator"];
/// The fields of a message that only route it.
pub(crate) const ENVELOPE: [&str; 4] = ["type", "src", "msg_id", "in_reply_to"];
/// Maximum number of distinct field names of messages that become labels. Each label is leaked.
const LABELS_MAX: usize = 10_000;
/// Maximum length of a list or object that a message's summary shows in full, in characters.
const NESTED_CHARS_MAX: usize = 16;

/// Returns whether a condition can speak of the leader of a program with these roles.
pub(crate) fn has_leader(roles: &[&str]) -> bool {
    roles
        .iter()
        .any(|role| *role == "leaders" || LEADING_ROLES.iter().any(|own| own.eq_ignore_ascii_case(role)))
}

/// Declares each field for conditions. Conditions see a long text truncated, as displayed, so no proof may depend on a field.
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
    if protocol.service(id).is_some() {
        let rows = state.store.newest().into_iter().map(|(key, value)| (one_line(&key), one_line(&value)));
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

/// Returns the fields of a message, without its type.
pub(crate) fn message(json: &str, roster: &[Member]) -> Vec<Fact> {
    let facts = data::parse(json).and_then(|body| {
        let others = body.as_object()?.iter().filter(|(name, _)| *name != "type");
        others.map(|(name, value)| Some(Fact::new(label(name)?, phrase(value, roster)))).collect()
    });
    facts.unwrap_or_else(|| vec![Fact::new("content", one_line(json))])
}

/// Returns the fields of a message in brief, without empty lists. Commas separate only fields, since a label breaks its lines there.
pub(crate) fn summary(json: &str, roster: &[Member]) -> String {
    data::parse(json).map_or_else(|| one_line(json), |body| summary_without(&body, &["type"], roster))
}

/// Like [`summary`], without the fields named in `omitted`.
pub(crate) fn summary_without(body: &Json, omitted: &[&str], roster: &[Member]) -> String {
    let fields = body.as_object().into_iter().flatten();
    let parts = fields.filter(|(name, _)| !omitted.contains(&name.as_str())).filter_map(|(name, value)| {
        let text = phrase(value, roster).say(roster);
        let is_long = text.chars().count() > NESTED_CHARS_MAX;
        let brief = match value {
            Json::Array(items) if items.is_empty() => return None,
            Json::Array(items) if is_long && items.len() == 1 => "[1 item]".into(),
            Json::Array(items) if is_long => format!("[{} items]", items.len()),
            Json::Object(_) if is_long => "{…}".into(),
            _ => text.replace(", ", ","),
        };
        Some(format!("{} {brief}", one_line(name)))
    });
    Vec::from_iter(parts).join(", ")
}

pub(crate) fn label(name: &str) -> Option<&'static str> {
    static LABELS: Mutex<BTreeSet<&'static str>> = Mutex::new(BTreeSet::new());
    let (mut labels, name) = (LABELS.lock().ok()?, one_line(name));
    if !labels.contains(&*name) && labels.len() < LABELS_MAX {
        labels.insert(name.clone().leak());
    }
    labels.get(&*name).copied()
}

/// Converts JSON to a phrase. Numbers and nodes keep their types, so that conditions can compare them.
pub(crate) fn phrase(value: &Json, roster: &[Member]) -> Phrase {
    match value {
        Json::Number(number) => match (number.as_i64(), number.as_f64()) {
            (Some(whole), _) => whole.phrase(),
            (_, Some(real)) if number.is_f64() => Phrase::real(real),
            _ => number.to_string().phrase(),
        },
        Json::String(text) => match roster.iter().position(|member| member.name == *text) {
            Some(index) => NodeId::at(index).phrase(),
            // Without its quotes, `"1"` would look like a number, and `""` like nothing.
            None if text.is_empty() || serde_json::from_str::<Json>(text).is_ok() => {
                one_line(&value.to_string()).phrase()
            }
            None => one_line(text).phrase(),
        },
        Json::Array(items) => {
            ("[", Vec::from_iter(items.iter().map(|item| phrase(item, roster))), "]").phrase()
        }
        Json::Object(fields) => {
            // Simple values come first, since the end may be cut off.
            let mut fields = Vec::from_iter(fields);
            fields.sort_by_key(|(_, value)| value.is_array() || value.is_object());
            let fields = fields.iter().map(|(name, value)| (one_line(name), ": ", phrase(value, roster)));
            ("{", Vec::from_iter(fields), "}").phrase()
        }
        Json::Null | Json::Bool(_) => value.to_string().phrase(),
    }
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
