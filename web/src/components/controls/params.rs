//! Parameters as forms: made from a protocol's description, nothing else.

use crate::controls::pick::{numbered, pick};
use crate::run::Shared;
use crate::tag::{check, div, is_checked, number_field, said, tag, words};
use playground_core::param::{ParamGroup, ParamKind, ParamSpec};
use playground_core::protocol::Meta;
use yew::prelude::*;

/// Which parameters, and their values.
pub(super) struct ParamsForm {
    /// The specs.
    pub(super) specs: &'static [ParamSpec],
    /// Values over the defaults.
    pub(super) changed: Vec<(String, u64)>,
    /// The session, for what is to be said of them.
    pub(super) session: Shared,
    /// Takes all values over the defaults.
    pub(super) on_change: Callback<Vec<(String, u64)>>,
}

/// The groups a form shows, in order. Twins have a list of their own.
const GROUPS: [(ParamGroup, &str); 3] =
    [(ParamGroup::Cluster, "Cluster"), (ParamGroup::Timing, "Timing"), (ParamGroup::Feature, "Features")];

/// The parameters by group. Each change has the run go by it.
pub(super) fn draw(props: &ParamsForm) -> Html {
    let groups = GROUPS.iter().filter_map(|(group, title)| {
        let specs = props.specs.iter().filter(|spec| spec.group == *group);
        let rows: Vec<Html> = specs.map(|spec| row(props, spec)).collect();
        (!rows.is_empty()).then(|| tag("fieldset").put(words("legend", *title)).all(rows).done())
    });
    div("div", "params").all(groups).done()
}

/// The switches of a protocol, each as a list of its values.
pub(crate) fn switches(
    meta: &'static Meta,
    changed: &[(String, u64)],
    on_change: &Callback<Vec<(String, u64)>>,
) -> Vec<Html> {
    let switch = |spec: &'static ParamSpec| {
        let taken = |value| bounded(meta.params, spec, changed, value).map_or(value, |(taken, _)| taken);
        let options = match spec.kind {
            ParamKind::Flag { .. } => {
                let is_on = value_of(spec, changed) != 0;
                let other = with(changed, spec, u64::from(!is_on));
                return check(spec.title, is_on, on_change.reform(move |_| other.clone()))
                    .set("title", spec.help)
                    .done();
            }
            ParamKind::Choice { options, .. } => numbered(options.iter().copied()),
            ParamKind::Number { min, max, .. } => (taken(min)..=taken(max))
                .map(|value| (value.to_string().into(), value.to_string().into()))
                .collect(),
        };
        let own = changed.to_vec();
        let on_pick = on_change.reform(move |value: String| with(&own, spec, value.parse().unwrap_or(0)));
        let list =
            pick(spec.title.into(), "", options, &taken(value_of(spec, changed)).to_string(), &on_pick);
        tag("label").set("title", spec.help).text(spec.title).put(list).done()
    };
    meta.params.iter().filter(|spec| meta.switches.contains(&spec.id)).map(switch).collect()
}

/// The value that is taken for one of a parameter that another bounds, and the title of that other.
fn bounded(
    specs: &[ParamSpec],
    spec: &ParamSpec,
    changed: &[(String, u64)],
    value: u64,
) -> Option<(u64, &'static str)> {
    let bound = spec.bound?;
    let other = specs.iter().find(|other| other.id == bound.other())?;
    Some((bound.taken(value, value_of(other, changed)), other.title))
}

/// The value of a parameter among those that differ from their defaults.
pub fn value_of(spec: &ParamSpec, changed: &[(String, u64)]) -> u64 {
    changed.iter().find(|(id, _)| id == spec.id).map_or(spec.default_value(), |(_, value)| *value)
}

/// The values with one set: only what differs from its default is kept.
pub fn with(changed: &[(String, u64)], spec: &ParamSpec, value: u64) -> Vec<(String, u64)> {
    let mut all: Vec<(String, u64)> = changed.iter().filter(|(id, _)| id != spec.id).cloned().collect();
    if value != spec.default_value() {
        all.push((spec.id.into(), value));
    }
    all
}

fn row(props: &ParamsForm, spec: &'static ParamSpec) -> Html {
    let value = value_of(spec, &props.changed);
    let (changed, on_change) = (props.changed.clone(), props.on_change.clone());
    let set = Callback::from(move |value: u64| on_change.emit(with(&changed, spec, value)));
    let id = format!("param-{}", spec.id);
    let help = format!("{id}-help");
    let taken = bounded(props.specs, spec, &props.changed, value).map(|(taken, other)| {
        let text = if taken == value { String::new() } else { format!("Taken: {taken}, as “{other}”.") };
        div("output", "said").set("aria-live", "polite").text(text).done()
    });
    let more = || div("span", "hidden").set("id", help.clone()).text(spec.help).done();
    let advice = props.session.look().advice(spec.id);
    let field = match spec.kind {
        ParamKind::Flag { .. } => {
            let on_change = set.reform(|event: Event| u64::from(is_checked(&event)));
            return check(spec.title, value != 0, on_change).set("title", spec.help).put(more()).done();
        }
        ParamKind::Number { min, max, unit, .. } => {
            let field = number_field(id.clone().into(), value, (min, max), set);
            let field = field.set("aria-describedby", help.clone()).done();
            div("span", "measure").put(field).put(div("span", "unit").text(unit)).done()
        }
        ParamKind::Choice { options, .. } => {
            let on_pick = set.reform(|at: String| at.parse().unwrap_or(0));
            let options = numbered(options.iter().copied());
            pick(spec.title.into(), "", options, &value.to_string(), &on_pick)
        }
    };
    div("div", "row")
        .set("title", spec.help)
        .put(tag("label").set("for", id).text(spec.title))
        .put(field)
        .put(more())
        .put(said())
        .put_if(taken)
        // SUBTLE: it leaves its place empty, else all before it would be drawn anew, and what was said be gone.
        .put(advice.map(|text| div("p", "advice").text(text).done()).unwrap_or_default())
        .done()
}
