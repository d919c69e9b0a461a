//! The `msg_id` of clients' requests. Real clients choose their ids independently, so a program must not rely on the order of ids.
//!
//! Ids that count up are easier to follow by hand, so shuffling is a parameter of a run. A program's tests turn shuffling on.

use crate::reader::leaked;
use playground_engine::id::OperationId;
use playground_engine::param::{ParamGroup, ParamKind, ParamSpec, Params};

const PARAM: ParamSpec = ParamSpec {
    id: "shuffled-ids",
    title: "Shuffled request ids",
    help: "The msg_id of a client's request says nothing about the order of requests, as in a test.",
    kind: ParamKind::Flag { default: false },
    group: ParamGroup::Feature,
    bound: None,
};
/// The block size for shuffling message ids, a prime. Within a block, ids are permuted by multiplying by `FACTORS.0` modulo `BLOCK`;
/// multiplying by `FACTORS.1` undoes this.
const BLOCK: u64 = 997;
const FACTORS: (u64, u64) = (616, 717);

/// How a run chooses the `msg_id` of each client request.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum MessageIds {
    Counted,
    Shuffled,
}

impl MessageIds {
    /// Returns `params` with `shuffled-ids` appended, unless the program declares a parameter of that name.
    pub(crate) fn with_param(params: &'static [ParamSpec]) -> &'static [ParamSpec] {
        let is_taken = params.iter().any(|own| own.id.eq_ignore_ascii_case(PARAM.id));
        leaked(params.iter().copied().chain((!is_taken).then_some(PARAM)))
    }

    pub(crate) fn is_param(spec: &ParamSpec) -> bool {
        (spec.id, spec.help) == (PARAM.id, PARAM.help)
    }

    pub(crate) fn of(params: &Params) -> Self {
        if params.iter().any(|(spec, value)| Self::is_param(spec) && value != 0) {
            Self::Shuffled
        } else {
            Self::Counted
        }
    }

    pub(crate) fn msg_id(self, operation: OperationId) -> u64 {
        self.multiplied(operation.0, FACTORS.0)
    }

    pub(crate) fn operation(self, msg_id: u64) -> OperationId {
        OperationId(self.multiplied(msg_id, FACTORS.1))
    }

    fn multiplied(self, id: u64, factor: u64) -> u64 {
        let offset = id % BLOCK;
        if self == Self::Counted { id } else { (id - offset).saturating_add(offset * factor % BLOCK) }
    }
}
