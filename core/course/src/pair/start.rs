//! Derives the settings of a pair's second side. Stored links depend on these rules.

use super::counterparts::by_position;
use crate::live;
use playground_engine::entry::{Entry, OpenError};
use playground_engine::internal::revisions;
use playground_engine::param::{ParamSpec, Params, node_numbers};
use playground_engine::recipe::{OtherSide, Recipe};
use playground_engine::script::set_params;
use playground_engine::session::{Session, params_of};
use playground_engine::toolkit::client::{LOAD, LOAD_MS, READS, START_MS};
use playground_program::Catalogue;

/// The parameters of the steady load.
pub(super) const STEADY_LOAD: [&ParamSpec; 4] = [&LOAD_MS, &LOAD, &READS, &START_MS];
/// The further parameters that another system takes from the first side. With different timeouts, outages would only compare those.
const SHARED: [&str; 3] = [node_numbers::SIZE, "clients", "request-timeout-ms"];
/// The sizes of quorums, which are majorities unless the settings give them.
const QUORUMS: [&str; 2] = ["r", "w"];
/// The parameter of the random load that only quorum replication has.
const OWN_LOAD: &str = "load-ms";

/// Opens the second side of `first` at step 0, without commands.
pub(super) fn open(catalogue: Catalogue, first: &Session, side: &OtherSide) -> Result<Session, OpenError> {
    let own = Recipe { other_side: None, ..first.recipe().start() };
    let (entry, mut start, mut params) = match &side.protocol {
        None => (catalogue.entry_of(&own)?, own, first.params().clone()),
        Some(slug) => {
            let entry = catalogue.find(slug)?;
            if !own.given.is_empty() {
                return Err(refusal(format!("{} cannot begin from this given state", entry.meta.title)));
            }
            let start = Recipe { seed: own.seed, regions: own.regions, ..live::recipe(entry) };
            let params = shared_params(first, entry, &start, side.revision)?;
            (entry, start, params)
        }
    };
    apply_settings(&mut params, &side.settings)?;
    start = start.with_params(&params);
    let second = entry.open(&start)?;
    let Some(map) = first.regions() else { return Ok(second) };
    let counterparts = by_position(first, &second);
    for (index, region) in start.regions.0.iter_mut().enumerate() {
        let nodes = map.nodes_in(index).into_iter().filter_map(|node| counterparts[node.index()]);
        region.nodes = nodes.map(|node| second.members()[node.index()].name.clone()).collect();
    }
    if side.protocol.is_some() {
        for (spec, value) in
            second.short_timeouts().into_iter().filter(|(spec, _)| !SHARED.contains(&spec.id))
        {
            params.set(spec.id, value).map_err(OpenError::Param)?;
        }
        apply_settings(&mut params, &side.settings)?;
    }
    entry.open(&start.with_params(&params))
}

/// Returns the parameters of `start`, which is a run of another system, with the size and the load of `first`.
fn shared_params(first: &Session, entry: &Entry, start: &Recipe, revision: u32) -> Result<Params, OpenError> {
    let old_rules = revisions::old_defaults(entry.meta, revision);
    let start = Recipe { params: [start.params.clone(), old_rules].concat(), ..start.clone() };
    let mut params = params_of(&start, entry.meta.params)?;
    let value =
        |id: &str| first.params().iter().any(|(spec, _)| spec.id == id).then(|| first.params().get(id));
    let has_load = value(LOAD_MS.id).is_some_and(|ms| ms > 0);
    if !has_load && value(OWN_LOAD).is_some_and(|ms| ms > 0) {
        return Err(refusal(format!(
            "both sides must have the same load: set {OWN_LOAD} to 0, or use {}",
            LOAD_MS.id
        )));
    }
    for spec in STEADY_LOAD
        .into_iter()
        .filter(|spec| has_load && entry.meta.params.iter().all(|own| own.id != spec.id))
    {
        if value(spec.id).is_some_and(|value| value != spec.default_value()) {
            let title = entry.meta.title;
            return Err(refusal(format!(
                "both sides must have the same load, but {title} has no “{}”",
                spec.title
            )));
        }
    }
    for spec in entry.meta.params {
        let is_shared = SHARED.contains(&spec.id) || STEADY_LOAD.iter().any(|own| own.id == spec.id);
        let majority =
            || value(node_numbers::SIZE).map(|size| size / 2 + 1).filter(|_| QUORUMS.contains(&spec.id));
        if let Some(value) = value(spec.id).filter(|_| is_shared).or_else(majority) {
            let (min, max) = spec.bounds();
            params.set(spec.id, value.clamp(min, max)).map_err(OpenError::Param)?;
        }
    }
    Ok(params)
}

fn apply_settings(params: &mut Params, settings: &str) -> Result<(), OpenError> {
    if !settings.is_empty() {
        set_params(params, settings)
            .map_err(|error| refusal(format!("on the second side, {}", error.text)))?;
    }
    Ok(())
}

fn refusal(why: String) -> OpenError {
    OpenError::Unexplorable { why }
}
