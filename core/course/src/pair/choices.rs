//! What a run can be compared with.

use super::start::STEADY_LOAD;
use super::stores::STORES;
use super::titles::{capitalised, describe, twins};
use playground_engine::entry::Systems as _;
use playground_engine::param::{ParamGroup, ParamKind, ParamSpec, node_numbers};
use playground_engine::protocol::Twin;
use playground_engine::recipe::OtherSide;
use playground_engine::session::Session;
use playground_program::Catalogue;

/// A second side for a run.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Choice {
    /// The difference, in a few words.
    pub label: String,
    /// The second side.
    pub side: Box<OtherSide>,
}

/// The second sides that are offered for a run.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Choices {
    /// The other values of each flag and choice, and the neighbouring sizes.
    pub settings: Vec<Choice>,
    /// The faulty variants or, if one is on, the correct protocol.
    pub variants: Vec<Choice>,
    /// For a replicated store, the other stores.
    pub systems: Vec<Choice>,
}

/// Returns what the run of `session` can be compared with.
pub fn choices(catalogue: Catalogue, session: &Session) -> Choices {
    let meta = session.meta();
    let settings = meta.params.iter().flat_map(|spec| {
        let choice = |value| Choice {
            label: capitalised(&describe(spec, value)),
            side: OtherSide::new(None, &spec.setting(value)),
        };
        other_values(session, spec).into_iter().map(choice)
    });
    let is_store = |slug: &str| STORES.iter().any(|(own, _)| *own == slug);
    let can_change_system = is_store(meta.slug) && session.recipe().given.is_empty();
    let systems = catalogue
        .names()
        .into_iter()
        .filter(|(slug, _)| can_change_system && is_store(slug) && *slug != meta.slug);
    Choices {
        settings: settings.collect(),
        variants: variants(session),
        systems: systems
            .map(|(slug, title)| Choice { label: title.into(), side: OtherSide::new(Some(slug), "") })
            .collect(),
    }
}

/// Returns the values of a parameter that are worth offering beside its current value.
fn other_values(session: &Session, spec: &'static ParamSpec) -> Vec<u64> {
    let (params, (min, max)) = (session.params(), spec.bounds());
    let current = params.get(spec.id);
    let has_fixed_nodes = || !params.node_numbers().is_empty() || !session.recipe().given.is_empty();
    let mut values = match spec.kind {
        _ if spec.group == ParamGroup::Twin || STEADY_LOAD.iter().any(|own| own.id == spec.id) => vec![],
        ParamKind::Flag { .. } | ParamKind::Choice { .. } => (min..=max).collect(),
        _ if spec.id == node_numbers::SIZE && has_fixed_nodes() => vec![],
        _ if spec.id == node_numbers::SIZE => vec![current.saturating_sub(2), current + 2],
        _ if session.meta().switches.contains(&spec.id) => vec![current.saturating_sub(1), current + 1],
        ParamKind::Number { .. } => vec![],
    };
    values.retain(|value| {
        let mut changed = params.clone();
        *value != current && changed.set(spec.id, *value).is_ok() && changed.get(spec.id) == *value
    });
    values
}

fn variants(session: &Session) -> Vec<Choice> {
    let meta = session.meta();
    let choice = |label: &str, settings: Vec<String>| Choice {
        label: label.into(),
        side: OtherSide::new(None, &settings.join(", ")),
    };
    let faulty = twins(session);
    if !faulty.is_empty() {
        return vec![choice(
            "The correct protocol",
            faulty.iter().map(|spec| spec.setting(spec.default_value())).collect(),
        )];
    }
    // A variant that needs further settings is offered once the run has them, so that the sides have only one difference.
    let only_change = |twin: &Twin| {
        let mut changes = twin.params.iter().filter(|(id, value)| session.params().get(id) != *value);
        let (id, value) = changes.next().filter(|_| changes.next().is_none())?;
        let spec = meta.params.iter().find(|spec| spec.id == *id)?;
        Some(choice(twin.title, vec![spec.setting(*value)]))
    };
    meta.twins.iter().filter(|twin| twin.node_numbers.is_empty()).filter_map(only_change).collect()
}
