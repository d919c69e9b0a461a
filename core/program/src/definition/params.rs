//! A program's parameters. A flag that names a property under `breaks` is a twin.

use super::checks::id_of;
use super::{NODES_MAX, PARAM_MAX};
use crate::form::NumbersField;
use crate::reader::{Reader, leaked};
use playground_engine::param::{ParamGroup, ParamKind, ParamSpec, Params, node_numbers};
use playground_engine::protocol::Twin;
use serde_json::Value as Json;

const WORDS_MAX: usize = 1_000;
/// The largest numeric suffix allowed in a node's name, as in `n999`.
const NUMBER_MAX: u64 = 999;
const UNIT_CHARS_MAX: usize = 12;

/// The contents of a program's `params` key.
pub(crate) struct Declared {
    pub(crate) params: &'static [ParamSpec],
    pub(crate) twins: &'static [Twin],
    /// The parameters that have an `only` key, by id.
    pub(crate) conditional_params: Vec<(&'static str, Requirement)>,
}

/// Parses a program's `params` key.
/// The first parameter is always `n`, the size of the last group in `nodes`.
pub(crate) fn read(
    all: &Reader<'static>,
    nodes: &[(String, u64)],
    numbers: &[u64],
    has_custom_numbers: bool,
) -> Result<Declared, String> {
    let count_max = if numbers.is_empty() { NODES_MAX } else { numbers.len() as u64 };
    let mut specs = vec![size(&Reader::new(&Json::Null, ""), nodes, count_max)?];
    for (id, own) in all.entries() {
        if id == "n" && own.json.is_object() {
            specs[0] = size(&own, nodes, count_max)?;
            continue;
        }
        let (title, help) = (own.field("title").prose_or(id)?, own.field("help").prose_or("")?);
        let (kind, group) = if own.field("breaks").is_given() {
            own.allow(&["breaks", "title", "help", "params"])?;
            (ParamKind::Flag { default: false }, ParamGroup::Twin)
        } else if own.field("extraNode").is_given() {
            own.allow(&["extraNode", "title", "help"])?;
            own.require(own.json["extraNode"].as_bool() == Some(true), "“extraNode: true”, or a default")?;
            (node_numbers::EXTRA, ParamGroup::Feature)
        } else {
            (kind(&own)?, ParamGroup::Feature)
        };
        specs.push(ParamSpec { id, title, help, kind, group, bound: None });
    }
    if has_custom_numbers && let ParamKind::Number { unit, .. } = &mut specs[0].kind {
        *unit = node_numbers::UNIT;
        let is_free = !specs.iter().any(|spec| spec.id.eq_ignore_ascii_case(node_numbers::NAME));
        all.require(is_free, "another name than “nodes”, which “customNumbers” takes")?;
    }
    let (specs, mut twins) = (&*specs.leak(), vec![]);
    for (id, own) in all.entries().into_iter().filter(|(_, own)| own.field("breaks").is_given()) {
        let (title, breaks) = (own.field("title").prose_or(id)?, id_of(own.field("breaks").string()?).leak());
        let Values { params, node_numbers } = values(&own.field("params"), specs)?;
        let params = leaked([(id, 1)].into_iter().chain(params.iter().copied()));
        twins.push(Twin { id, title, params, node_numbers, breaks });
    }
    let mut conditional_params = vec![];
    for (id, own) in all.entries().into_iter().filter(|(_, own)| own.field("only").is_given()) {
        conditional_params.push((id, Requirement::read(&own.field("only"), specs)?));
    }
    Ok(Declared { params: specs, twins: twins.leak(), conditional_params })
}

/// Parses the optional `customNumbers` key, which lets the user choose the numbers of the last group of nodes.
pub(crate) fn custom_numbers(own: &Reader<'_>) -> Result<Option<NumbersField>, String> {
    own.allow(&["title", "help"])?;
    let title = own.field("title").prose_or("Node numbers")?;
    let help = own.field("help").prose_or("Your own numbers for the nodes, such as 3, 19, 35.")?;
    Ok(own.is_given().then_some(NumbersField { title, help }))
}

/// Parses the optional `numbers` key, which gives each node of the last group a distinct numeric suffix for its name.
pub(crate) fn numbers(all: &Reader<'_>, nodes: &[(String, u64)]) -> Result<Vec<u64>, String> {
    let numbers = all.list(NODES_MAX as usize, |own| own.number(0, NUMBER_MAX, None))?;
    let (prefix, count) = nodes.last().expect("the nodes have been checked");
    let is_repeated = (0..numbers.len()).any(|index| numbers[..index].contains(&numbers[index]));
    let is_valid = !all.is_given() || numbers.len() as u64 >= *count && !is_repeated;
    all.require(is_valid, &format!("a different number for each of the {count} nodes “{prefix}”"))?;
    Ok(numbers)
}

/// The values that a scenario, a twin or the live cluster sets.
pub(crate) struct Values {
    pub(crate) params: &'static [(&'static str, u64)],
    pub(crate) node_numbers: &'static [u64],
}

/// Parses an optional object that maps parameter ids to values, and validates it against `specs`.
pub(crate) fn values(all: &Reader<'_>, specs: &'static [ParamSpec]) -> Result<Values, String> {
    let list_key = specs.iter().any(node_numbers::is_taken_by).then_some(node_numbers::NAME);
    let mut values = vec![];
    for spec in named(all, specs, list_key)? {
        values.push((spec.id, value(all, &all.json[spec.id], spec)?));
    }
    let mut numbers = vec![];
    if let Some(list) = list_key.and_then(|key| all.json.get(key)) {
        all.require(!all.field(node_numbers::SIZE).is_given(), "either “n” or “nodes”")?;
        let parsed = node_numbers::parse(list.as_str().unwrap_or(&list.to_string()));
        numbers = parsed.map_err(|error| all.needs(&format!("valid values: {error}")))?;
    }
    Ok(Values { params: values.leak(), node_numbers: numbers.leak() })
}

/// A condition from a program's `only` key: the values that each listed parameter must have for a property or assumption to apply.
pub(crate) struct Requirement(Vec<(&'static str, Vec<u64>)>);

impl Requirement {
    /// Describes the allowed values: `mode locking or optimistic`.
    pub(crate) fn describe(&self, specs: &[ParamSpec]) -> String {
        let mut parts = vec![];
        for spec in specs {
            let Some((id, allowed)) = self.0.iter().find(|(id, _)| *id == spec.id) else { continue };
            let values = Vec::from_iter(allowed.iter().map(|value| spec.show(*value))).join(" or ");
            parts.push(if values.is_empty() {
                format!("no value of {id}")
            } else {
                format!("{id} {values}")
            });
        }
        parts.join(" and ")
    }

    pub(crate) fn read(all: &Reader<'_>, specs: &'static [ParamSpec]) -> Result<Self, String> {
        let mut allowed = vec![];
        for spec in named(all, specs, None)? {
            allowed.push((spec.id, all.field(spec.id).list(WORDS_MAX, |own| value(all, own.json, spec))?));
        }
        Ok(Self(allowed))
    }

    pub(crate) fn is_met(&self, params: &Params) -> bool {
        self.0.iter().all(|(id, allowed)| allowed.contains(&params.get(id)))
    }
}

/// Returns the parameters in `specs` whose ids are keys of the object `all`. Fails if the object has any other key but `extra`.
fn named(
    all: &Reader<'_>,
    specs: &'static [ParamSpec],
    extra: Option<&'static str>,
) -> Result<Vec<&'static ParamSpec>, String> {
    all.allow(&Vec::from_iter(specs.iter().map(|spec| spec.id).chain(extra)))?;
    Ok(specs.iter().filter(|spec| all.json.get(spec.id).is_some()).collect())
}

fn value(place: &Reader<'_>, json: &Json, spec: &'static ParamSpec) -> Result<u64, String> {
    let value = spec.parse(json.as_str().unwrap_or(&json.to_string()));
    value.map_err(|error| place.needs(&format!("valid values: {error}")))
}

fn size(own: &Reader<'_>, nodes: &[(String, u64)], count_max: u64) -> Result<ParamSpec, String> {
    own.allow(&["min", "max", "title", "help"])?;
    let (prefix, default) = nodes.last().expect("the nodes have been checked");
    let title: &str =
        if nodes.len() == 1 { "Nodes" } else { format!("Nodes {prefix}1, {prefix}2, …").leak() };
    Ok(ParamSpec {
        id: "n",
        title: own.field("title").prose_or(title)?,
        help: own.field("help").prose_or("")?,
        kind: number(own, *default, 1, count_max)?,
        group: ParamGroup::Cluster,
        bound: None,
    })
}

fn kind(own: &Reader<'static>) -> Result<ParamKind, String> {
    let default = if own.json.is_object() {
        own.allow(&["default", "min", "max", "title", "help", "breaks", "unit", "only", "extraNode"])?;
        &own.field("default")
    } else {
        own
    };
    own.require(
        default.json.is_number() || !own.field("unit").is_given(),
        "a number as its default, or no unit",
    )?;
    match default.json {
        Json::Number(_) => number(own, default.number(0, PARAM_MAX, None)?, 0, PARAM_MAX),
        Json::Bool(default) => Ok(ParamKind::Flag { default: *default }),
        Json::Array(words) if !words.is_empty() => {
            Ok(ParamKind::Choice { options: default.list(WORDS_MAX, Reader::string)?.leak(), default: 0 })
        }
        _ => Err(default.needs("a whole number, a boolean or a list of at least one word")),
    }
}

/// Parses a numeric parameter's optional `min` and `max` fields. Their range must lie within `min..=max`, and include `default`.
fn number(own: &Reader<'_>, default: u64, min: u64, max: u64) -> Result<ParamKind, String> {
    let min = own.field("min").number(min, default, Some(min))?;
    let max = own.field("max").number(default, max, Some(max))?;
    let unit = own.field("unit").prose_or("")?;
    let is_word = unit.chars().all(|letter| letter.is_alphabetic() || "%/".contains(letter));
    own.field("unit")
        .require(is_word && unit.chars().count() <= UNIT_CHARS_MAX, "a short word, such as ms, s or %")?;
    Ok(ParamKind::Number { min, max, default, unit })
}
