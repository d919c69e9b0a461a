//! The model checker verifies that a protocol which claims to observe only the actor does so.
#![cfg(all(any(debug_assertions, feature = "self-checks"), not(target_family = "wasm")))]

use playground_core::explore::{Bounds, Explorer};
use playground_core::prelude::*;
use playground_core::world::World;

/// Each of two nodes fires one timer. When the second node acts, the ghost notes whether the first has fired.
#[derive(Debug, Clone)]
struct Peeking;

impl Protocol for Peeking {
    const META: Meta = Meta::new("peeking", "Peeking");
    const CHECKS: Checks<Self> = Checks { observes_actor_only: true, ..Checks::DEFAULT };

    type State = bool;
    type Msg = u64;
    type Timer = ();
    type Durable = ();
    type Ghost = bool;

    fn open(_: &Params) -> Self {
        Self
    }

    fn cast(&self) -> Cast {
        Cast::new([(Role::server("n"), 2)])
    }

    fn on_start(&self, ctx: &mut Ctx<'_, Self>, (): ()) -> bool {
        ctx.set_timer((), 1, 1);
        false
    }

    fn durable(&self, _: &bool) {}

    fn on_message(&self, _: &mut Ctx<'_, Self>, _: &mut bool, _: NodeId, _: u64) {}

    fn on_timer(&self, _: &mut Ctx<'_, Self>, has_fired: &mut bool, (): ()) {
        *has_fired = true;
    }

    fn on_operation(&self, _: &mut Ctx<'_, Self>, _: &mut bool, _: &Operation) {}

    fn observe(&self, ghost: &mut bool, nodes: &Nodes<Self>, actor: NodeId) {
        *ghost |= actor == NodeId(1) && nodes.state(NodeId(0)) == Some(&true);
    }

    fn view(&self, _: &Nodes<Self>, _: NodeId, _: &Lens) -> NodeView {
        NodeView::new("node")
    }

    fn timer_label(&self, (): ()) -> &'static str {
        "once"
    }
}

#[test]
#[should_panic(expected = "“peeking” observes more than the actor")]
fn a_protocol_that_reads_another_node_is_caught() {
    Explorer::new(&World::new(Peeking, 1), Bounds { timers: None, ..Bounds::default() }).run(u64::MAX);
}
