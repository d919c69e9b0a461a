//! Describes a program's steps to a search, which continues the runs that have done something new.

use crate::call::{DATA_BYTES_MAX, call};
use crate::pending::PENDING_BYTES_MAX;
use crate::program::Program;
use crate::protocol::Interpreted;
use playground_engine::fingerprint::Fingerprint;
use playground_engine::internal::ProgramCoverage;
use playground_engine::prelude::*;

/// Returns coverage data, used to guide searches, for the last handler that `actor` ran. `None` if the node is down or has run no handler.
pub(crate) fn of(
    program: &'static Program,
    nodes: &Nodes<Interpreted>,
    actor: NodeId,
) -> Option<ProgramCoverage> {
    let state = nodes.state(actor)?;
    let handled = state.handled.0.clone()?;
    let mut agreement = vec![0_u8; program.definition.state.len()];
    for (_, other) in nodes.up() {
        let pairs = state.fields.split('\n').zip(other.fields.split('\n'));
        agreement.iter_mut().zip(pairs).for_each(|(count, (own, other))| *count += u8::from(own == other));
    }
    Some(ProgramCoverage {
        effects: handled.effects,
        agreement: Fingerprint::of(&agreement),
        // Timers and calls count by the share of their own limit that they use.
        state_bytes: state.fields.len() + state.pending.bytes() / (PENDING_BYTES_MAX / DATA_BYTES_MAX),
        lines: Box::new(move || {
            let input = handled.input.replacen("handle", "lines", 1);
            call(program, input, |lines| Ok(Fingerprint::of(&lines))).map_or(0, |hash| *hash)
        }),
    })
}
