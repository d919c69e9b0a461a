//! The parameter that selects the [`ServiceRules`] of a run. Only a program that uses `seq-kv` or `lww-kv` has it.

use crate::reader::leaked;
use playground_engine::param::{ParamGroup, ParamKind, ParamSpec, Params};
use playground_workload::services::{Service, ServiceRules};

const PARAM: ParamSpec = ParamSpec {
    id: "stricter-services",
    title: "Stricter key-value services",
    help: "seq-kv applies every write and cas to its newest state, and lww-kv shows every write within 500 ms. Maelstrom does neither.",
    kind: ParamKind::Flag { default: false },
    group: ParamGroup::Feature,
    bound: None,
};

/// Returns `params` with `stricter-services` appended, if it affects one of `services` and the program declares no parameter of that name.
pub(crate) fn with_param(params: &'static [ParamSpec], services: &[Service]) -> &'static [ParamSpec] {
    let has_effect = services.iter().any(|own| matches!(own, Service::Sequential | Service::LastWriteWins));
    let is_taken = params.iter().any(|own| own.id.eq_ignore_ascii_case(PARAM.id));
    if has_effect && !is_taken { leaked(params.iter().copied().chain([PARAM])) } else { params }
}

/// Returns whether `spec` is the parameter that [`with_param`] adds.
pub(crate) fn is_param(spec: &ParamSpec) -> bool {
    (spec.id, spec.help) == (PARAM.id, PARAM.help)
}

/// Returns the rules that a run's parameters select.
pub(crate) fn of(params: &Params) -> ServiceRules {
    if params.iter().any(|(spec, value)| is_param(spec) && value != 0) {
        ServiceRules::Stricter
    } else {
        ServiceRules::Maelstrom
    }
}
