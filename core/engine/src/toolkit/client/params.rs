//! The parameters of generated client load, shared by the protocols that use these clients.

use crate::base::choice::Choice;
use crate::spec::param::{ParamGroup, ParamKind, ParamSpec};
use crate::toolkit::load::Load;

/// The interval at which each client generates commands.
pub const LOAD_MS: ParamSpec = ParamSpec {
    id: "client-load-ms",
    title: "Client request interval",
    help: "How often each client generates a request. With 0, clients send only the requests that you give them.",
    kind: ParamKind::Number { min: 0, max: 60_000, default: 0, unit: "ms" },
    group: ParamGroup::Timing,
    bound: None,
};

/// Whether a client waits for an answer before it generates the next request.
pub const LOAD: ParamSpec = ParamSpec {
    id: "client-load",
    title: "Client load model",
    help: "Closed loop: a client waits for each reply before it generates the next request, so a slow cluster gets less load. Open \
           loop: commands arrive regardless, at fixed intervals or at random; they queue at the client, which rejects more when its \
           queue is full.",
    kind: ParamKind::Choice { options: Load::WORDS, default: Load::Closed as u64 },
    group: ParamGroup::Timing,
    bound: None,
};

/// The share of reads among the generated requests.
pub const READS: ParamSpec = ParamSpec {
    id: "client-reads",
    title: "Reads among client requests",
    help: "The chance that a request that is generated at the client request interval is a read. The others are writes.",
    kind: ParamKind::Number { min: 0, max: 100, default: 0, unit: "%" },
    group: ParamGroup::Timing,
    bound: None,
};

/// The time for which a client generates no request after it starts.
pub const START_MS: ParamSpec = ParamSpec {
    id: "client-start-ms",
    title: "Client start delay",
    help: "How long a client waits before the client request interval begins, so that a leader is elected first. With 0, it begins at once.",
    kind: ParamKind::Number { min: 0, max: 60_000, default: 0, unit: "ms" },
    group: ParamGroup::Timing,
    bound: None,
};
