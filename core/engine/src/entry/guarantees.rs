//! Lists each guarantee of a system with the modes in which it holds, for the manual and the inspector.
//!
//! A mode is a value of a choice parameter that changes the properties or their assumptions. Modes are found by opening the system
//! with each value, so the list cannot disagree with what a run checks.

use super::Entry;
use crate::run::recipe::Recipe;
use crate::run::session::Session;
use crate::spec::param::{ParamGroup, ParamKind, ParamSpec};
use crate::view::{AssumptionView, PropertyView};

/// Maximum number of modes (combinations of parameter values) to examine. A parameter that would exceed this limit is not varied.
const MODES_MAX: usize = 64;

/// A property, with the modes (combinations of parameter values) in which the system guarantees it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Guarantee {
    /// The property's id.
    pub id: &'static str,
    /// The modes that guarantee the property, such as `mode fifo or lamport`; `None` if all modes do.
    pub modes: Option<String>,
    /// The property's description and assumptions, once for each group of modes in which they are identical.
    pub cases: Vec<GuaranteeCase>,
}

/// A property's description and assumptions, for the modes (combinations of parameter values) that share them.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct GuaranteeCase {
    /// The modes to which this case applies, such as `mode fifo or lamport`; `None` if it applies to all modes.
    pub modes: Option<String>,
    /// The description of the property in the modes that this case covers.
    pub text: &'static str,
    /// The assumptions that the property relies on in this case, with their status at step 0.
    pub assumptions: Vec<AssumptionView>,
}

/// One combination of values for the parameters that affect a system's guarantees.
type Mode = Vec<(&'static ParamSpec, u64)>;

/// Returns the ids of the assumptions that apply with the parameter values of `session`.
pub fn needed_assumptions(session: &Session) -> Vec<&'static str> {
    let all = session.any_world().assumptions();
    all.into_iter().filter(|own| own.is_needed).map(|own| own.id).collect()
}

/// Returns each property of the protocol, with the modes (combinations of multiple-choice parameter values) that guarantee it.
/// Parameters that are not varied take their values from `run`, or else their defaults.
pub fn guarantees(entry: &Entry, run: &Recipe) -> Vec<Guarantee> {
    let starts =
        Vec::from_iter(modes(entry, run).into_iter().filter_map(|mode| Start::open(entry, run, mode)));
    let mut all = Vec::<Guarantee>::new();
    for property in starts.iter().flat_map(|start| &start.properties) {
        if all.iter().all(|own| own.id != property.id) {
            all.push(guarantee(property.id, &starts));
        }
    }
    all
}

/// The status of the properties at step 0 for one combination of parameter values. At that step, only parameters can violate an assumption.
struct Start {
    mode: Mode,
    properties: Vec<PropertyView>,
    needed_assumptions: Vec<&'static str>,
}

impl Start {
    fn open(entry: &Entry, run: &Recipe, mode: Mode) -> Option<Self> {
        let others = run.params.iter().filter(|(id, _)| mode.iter().all(|(spec, _)| spec.id != id)).cloned();
        let params = others.chain(mode.iter().map(|(spec, value)| (spec.id.to_owned(), *value))).collect();
        let session = entry
            .open(&Recipe { params, node_numbers: run.node_numbers.clone(), ..Recipe::of(entry.meta) })
            .ok()?;
        Some(Self {
            mode,
            properties: session.findings().properties,
            needed_assumptions: needed_assumptions(&session),
        })
    }
}

/// Returns the combinations of values of the multiple-choice parameters that affect the guarantees, at most `MODES_MAX` of them.
fn modes(entry: &Entry, run: &Recipe) -> Vec<Mode> {
    let declared = |mode| Start::open(entry, run, mode).map(|own| (own.properties, own.needed_assumptions));
    let given = declared(vec![]);
    let mut modes = vec![Mode::new()];
    for spec in entry.meta.params.iter().filter(|spec| spec.group != ParamGroup::Twin) {
        let ParamKind::Choice { options, .. } = spec.kind else { continue };
        let choices = Vec::from_iter((0..options.len() as u64).map(|value| (spec, value)));
        if modes.len() * choices.len() <= MODES_MAX
            && choices.iter().any(|choice| declared(vec![*choice]) != given)
        {
            modes = modes
                .iter()
                .flat_map(|mode| choices.iter().map(move |choice| [&mode[..], &[*choice]].concat()))
                .collect();
        }
    }
    modes
}

fn guarantee(id: &'static str, starts: &[Start]) -> Guarantee {
    let checked = Vec::from_iter(
        starts.iter().filter_map(|start| Some((start, start.properties.iter().find(|own| own.id == id)?))),
    );
    // An assumption that every mode violates, or that no mode needs, is about other parameters, which its text names.
    let is_met_somewhere = |id: &str| {
        checked
            .iter()
            .flat_map(|(_, property)| &property.assumptions)
            .any(|own| own.id == id && own.violation.is_none())
    };
    let is_needed_somewhere = |id| starts.iter().any(|start| start.needed_assumptions.contains(&id));
    let mut holding = vec![];
    let mut cases = Vec::<(GuaranteeCase, Vec<&Mode>)>::new();
    for (start, property) in &checked {
        if property.assumptions.iter().any(|own| own.violation.is_some() && is_met_somewhere(own.id)) {
            continue;
        }
        holding.push(&start.mode);
        let mut assumptions = property.assumptions.clone();
        assumptions.retain(|own| start.needed_assumptions.contains(&own.id) || !is_needed_somewhere(own.id));
        let case = GuaranteeCase { modes: None, text: property.text, assumptions };
        match cases.iter_mut().find(|(own, _)| *own == case) {
            Some((_, modes)) => modes.push(&start.mode),
            None => cases.push((case, vec![&start.mode])),
        }
    }
    let label = |modes: &[&Mode]| (modes.len() < starts.len()).then(|| describe(modes));
    let cases = cases.into_iter().map(|(case, modes)| GuaranteeCase { modes: label(&modes), ..case });
    Guarantee { id, modes: label(&holding), cases: cases.collect() }
}

/// Formats `modes` as an English list, such as `mode reliable, fifo or lamport`.
fn describe(modes: &[&Mode]) -> String {
    let names = modes.iter().enumerate().map(|(index, mode)| match mode[..] {
        [(spec, value)] if index > 0 => spec.show(value),
        _ => Vec::from_iter(mode.iter().map(|(spec, value)| format!("{} {}", spec.id, spec.show(*value))))
            .join(" and "),
    });
    match &Vec::from_iter(names)[..] {
        [] => "other parameters".into(),
        [only] => only.clone(),
        [others @ .., last] => format!("{} or {last}", others.join(", ")),
    }
}
