//! A program's parameters. A flag that names a property under `breaks` is a twin.

use crate::definition::{NODES_MAX, PARAM_MAX};
use crate::description::leaked;
use crate::properties::id_of;
use crate::reader::Reader;
use playground_engine::param::{ParamGroup, ParamKind, ParamSpec};
use playground_engine::protocol::Twin;
use serde_json::Value as Json;

const WORDS_MAX: usize = 1_000;

/// Returns `n`, the number of nodes with the last prefix, and then the program's own parameters; and the twins.
pub(crate) fn read(
    all: &Reader<'static>,
    nodes: &[(String, u64)],
) -> Result<(&'static [ParamSpec], &'static [Twin]), String> {
    let (mut specs, mut twins) = (vec![size(&Reader::new(&Json::Null, ""), nodes)?], vec![]);
    for (id, own) in all.entries() {
        if id == "n" && own.json.is_object() {
            specs[0] = size(&own, nodes)?;
            continue;
        }
        let (title, help) = (own.field("title").prose_or(id)?, own.field("help").prose_or("")?);
        let (kind, group) = if own.field("breaks").is_given() {
            own.allow(&["breaks", "title", "help"])?;
            let breaks = id_of(own.field("breaks").string()?).leak();
            twins.push(Twin { id, title, params: leaked([(id, 1)]), breaks });
            (ParamKind::Flag { default: false }, ParamGroup::Twin)
        } else {
            (kind(&own)?, ParamGroup::Feature)
        };
        specs.push(ParamSpec { id, title, help, kind, group, bound: None });
    }
    Ok((specs.leak(), twins.leak()))
}

fn size(own: &Reader<'_>, nodes: &[(String, u64)]) -> Result<ParamSpec, String> {
    own.allow(&["min", "max", "title", "help"])?;
    let (prefix, default) = nodes.last().expect("the nodes have been checked");
    let title: &str =
        if nodes.len() == 1 { "Nodes" } else { format!("Nodes {prefix}1, {prefix}2, …").leak() };
    Ok(ParamSpec {
        id: "n",
        title: own.field("title").prose_or(title)?,
        help: own.field("help").prose_or("")?,
        kind: number(own, *default, 1, NODES_MAX)?,
        group: ParamGroup::Cluster,
        bound: None,
    })
}

fn kind(own: &Reader<'static>) -> Result<ParamKind, String> {
    let default = if own.json.is_object() {
        own.allow(&["default", "min", "max", "title", "help", "breaks"])?;
        &own.field("default")
    } else {
        own
    };
    match default.json {
        Json::Number(_) => number(own, default.number(0, PARAM_MAX, None)?, 0, PARAM_MAX),
        Json::Bool(default) => Ok(ParamKind::Flag { default: *default }),
        Json::Array(words) if !words.is_empty() => {
            Ok(ParamKind::Choice { options: default.list(WORDS_MAX, Reader::string)?.leak(), default: 0 })
        }
        _ => Err(default.needs("a whole number, a boolean or a list of at least one word")),
    }
}

/// Reads the bounds of a number, which may narrow `min` and `max`.
fn number(own: &Reader<'_>, default: u64, min: u64, max: u64) -> Result<ParamKind, String> {
    let min = own.field("min").number(min, default, Some(min))?;
    let max = own.field("max").number(default, max, Some(max))?;
    Ok(ParamKind::Number { min, max, default, unit: "" })
}
