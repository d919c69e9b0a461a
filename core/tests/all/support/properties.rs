//! Checks a protocol's properties on states that a test has built, without a run.

use playground_core::id::NodeId;
use playground_core::param::Params;
use playground_core::protocol::{Nodes, Property, Protocol};
use playground_core::world::World;

/// Creates the protocol `P` with `params`; all other parameters keep their defaults.
pub(crate) fn protocol_with<P: Protocol>(params: &[(&str, u64)]) -> P {
    let mut values = Params::defaults(P::META.params);
    for (id, value) in params {
        values.set(id, *value).unwrap();
    }
    P::open(&values)
}

/// Creates a world of the protocol `P` with `params` and seed 1.
pub(crate) fn world_with<P: Protocol>(params: &[(&str, u64)]) -> World<P> {
    World::new(protocol_with::<P>(params), 1)
}

/// Updates `ghost` after a step of `actor`, and checks all properties. Returns each violation as `id: explanation`.
pub(crate) fn observe<P: Protocol>(
    protocol: &P,
    ghost: &mut P::Ghost,
    nodes: &Nodes<P>,
    actor: NodeId,
) -> Vec<String> {
    protocol.observe(ghost, nodes, actor);
    let failure = |property: &Property<P>| {
        let witness = (property.check)(protocol, ghost, nodes, actor).err()?;
        Some(format!("{}: {witness}", property.id))
    };
    P::PROPERTIES.iter().filter_map(failure).collect()
}
