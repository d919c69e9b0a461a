//! Benchmark workloads, identical natively and in a browser. Each does a requested amount of work and returns how much it did. No
//! clock is read here: the caller measures the time.

mod commands;

mod paxos_register;

pub use commands::{Commands, commands};
pub use paxos_register::PaxosRegister;

use crate::action::{Action, Command};
use crate::explore::{Bounds, Explorer};
use crate::history::History;
use crate::id::NodeId;
use crate::kernel::{Latency, LinkProfile, Shape};
use crate::linearizability::{Checker, ModelKind, Spec};
use crate::param::Params;
use crate::protocol::MessageKind;
use crate::protocol::Meta;
use crate::protocol::Operation;
use crate::protocol::{Cast, Role};
use crate::protocol::{Ctx, Nodes, Protocol};
use crate::protocols::gossip::Gossip;
use crate::recipe::Recipe;
use crate::time::{MS, S, Time};
use crate::view::Tone;
use crate::view::{Lens, NodeView};
use crate::world::World;
#[doc(inline)]
pub use playground_engine::{history::generated as histories, internal::run_steps};

/// Every node sends to every other node once a round.
#[derive(Debug, Clone)]
pub struct AllToAll {
    /// Number of nodes.
    pub n: u16,
}

/// Time between two rounds, in microseconds.
const ROUND_US: u64 = 50 * MS;

impl Protocol for AllToAll {
    const META: Meta = Meta {
        group: "Benchmarks",
        summary: "Every node sends to every other node once a round.",
        messages: &[MessageKind { name: "Hello", code: "HI", tone: Tone::A, reply: false }],
        ..Meta::new("all-to-all", "All to all")
    };

    type State = u64;
    type Msg = u64;
    type Timer = ();
    type Durable = ();
    type Ghost = ();

    fn open(_: &Params) -> Self {
        Self { n: 100 }
    }

    fn cast(&self) -> Cast {
        Cast::new([(Role::server("n"), usize::from(self.n))])
    }

    fn on_start(&self, ctx: &mut Ctx<'_, Self>, (): ()) -> u64 {
        ctx.set_timer((), 0, ROUND_US);
        0
    }

    fn durable(&self, _: &u64) {}

    fn on_message(&self, _: &mut Ctx<'_, Self>, state: &mut u64, _: NodeId, msg: u64) {
        *state = state.wrapping_add(msg);
    }

    fn on_timer(&self, ctx: &mut Ctx<'_, Self>, state: &mut u64, (): ()) {
        let me = ctx.me();
        for to in (0..self.n).map(NodeId).filter(|to| *to != me) {
            ctx.send(to, *state);
        }
        ctx.set_timer((), ROUND_US, ROUND_US);
    }

    fn on_operation(&self, _: &mut Ctx<'_, Self>, _: &mut u64, _: &Operation) {}

    fn view(&self, _: &Nodes<Self>, _: NodeId, _: &Lens) -> NodeView {
        NodeView::new("node")
    }

    fn timer_label(&self, (): ()) -> &'static str {
        "round"
    }
}

/// Returns a world with `params` overriding the protocol's defaults, on links with a latency of 1 to 10 ms.
///
/// # Panics
/// Panics if a parameter is invalid.
pub fn world<P: Protocol>(params: &[(&str, u64)], recording: bool) -> World<P> {
    let mut values = Params::defaults(P::META.params);
    for (id, value) in params {
        values.set(id, *value).unwrap_or_else(|error| panic!("{error}"));
    }
    let mut world = World::new(P::open(&values), 1);
    let latency = Latency(vec![(1, Shape::Uniform { min_us: 1_000, max_us: 10_000 })]);
    let profile = LinkProfile { latency, ..LinkProfile::default() };
    let links = Command::Link { from: None, to: None, profile };
    world.apply(&Action::Command(links), 0).expect("a profile within its bounds");
    world.set_recording(recording);
    world
}

/// Returns a gossip world with `nodes` nodes, which may exceed the limit of the protocol's parameter.
pub fn gossip(nodes: usize) -> World<Gossip> {
    let usual = Gossip::open(&Params::defaults(Gossip::META.params));
    World::new(usual.with_nodes(nodes), 1)
}

/// Runs for `us` microseconds of simulated time and returns the number of steps taken.
pub fn run_time<P: Protocol>(world: &mut World<P>, us: u64) -> u64 {
    let (start, until) = (world.step(), world.now().after(us));
    while world.next_at().is_some_and(|at: Time| at <= until) && world.advance() {}
    world.step() - start
}

/// A type-erased workload. It takes an amount of work and returns the amount done; [`LOADS`] gives what the result counts.
pub type Load = Box<dyn FnMut(u64) -> u64>;

/// The name and the unit of each workload.
pub const LOADS: [(&str, &str); 15] = [
    ("all-to-all", "deliveries"),
    ("ping-pong", "deliveries"),
    ("raft-loaded", "steps"),
    ("raft-idle", "simulated seconds"),
    ("seek-in-10000", "seeks"),
    ("explore-paxos", "distinct states"),
    ("judge-registers", "histories of 73 to 90 operations"),
    ("judge-store-1712", "histories of 1,712 operations"),
    ("judge-store-337-unpartitioned", "histories of 337 operations"),
    ("raft-3", "commands"),
    ("raft-5", "commands"),
    ("multi-paxos-3", "commands"),
    ("multi-paxos-5", "commands"),
    ("pbft-4", "commands"),
    ("pbft-7", "commands"),
];

/// Returns the workload of [`LOADS`] with this name.
pub fn load(name: &str, recording: bool) -> Option<Load> {
    use crate::protocols::ping_pong::PingPong;
    use crate::protocols::raft::Raft;
    fn deliveries<P: Protocol>(recording: bool) -> Load {
        let mut world = world::<P>(&[], recording);
        Box::new(move |steps| run_steps(&mut world, steps))
    }
    match name {
        "all-to-all" => Some(deliveries::<AllToAll>(recording)),
        "ping-pong" => Some(deliveries::<PingPong>(recording)),
        "raft-loaded" => {
            let mut world = world::<Raft>(&[("clients", 3), ("client-load-ms", 20)], recording);
            Some(Box::new(move |steps| {
                let start = world.step();
                run_steps(&mut world, steps);
                world.step() - start
            }))
        }
        "raft-idle" => {
            let mut world = world::<Raft>(&[("clients", 0)], recording);
            Some(Box::new(move |seconds| {
                run_time(&mut world, seconds * S);
                seconds
            }))
        }
        "seek-in-10000" => Some(seeks(10_000)),
        "explore-paxos" => Some(exploration()),
        "judge-registers" => {
            let histories =
                (0..100).map(|seed| histories::register(73 + seed as usize % 18, 5, 12, false, seed));
            Some(checking(histories.collect(), Spec::new(ModelKind::CasRegister)))
        }
        "judge-store-1712" => {
            Some(checking(vec![histories::store(1_712, 50, 10, 1)], Spec::new(ModelKind::Kv)))
        }
        "judge-store-337-unpartitioned" => {
            let spec = Spec { by_key: false, ..Spec::new(ModelKind::Kv) };
            Some(checking(vec![histories::store(337, 10, 10, 1)], spec))
        }
        _ => {
            let (slug, n) = name.rsplit_once('-')?;
            Some(commands(slug, n.parse().ok()?)?.commit)
        }
    }
}

/// Returns a workload that checks the histories in rotation.
fn checking(histories: Vec<History>, spec: Spec) -> Load {
    let mut turn = 0;
    Box::new(move |count| {
        for _ in 0..count {
            turn = (turn + 1) % histories.len();
            Checker::check(&histories[turn], &spec, u64::MAX).expect("a history of its model");
        }
        count
    })
}

/// Returns a workload that seeks to random steps of a Raft run under load.
fn seeks(length: u64) -> Load {
    let params = vec![("clients".into(), 3), ("client-load-ms".into(), 20)];
    let recipe = Recipe { params, length, ..Recipe::new("raft") };
    let mut session = crate::registry::open(&recipe).expect("a run of the catalogue");
    let mut at = 1_u64;
    Box::new(move |seeks| {
        for _ in 0..seeks {
            at = at.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1);
            session.seek((at >> 33) % length);
        }
        seeks
    })
}

/// Returns a workload that repeatedly model-checks [`PaxosRegister`] with three clients.
fn exploration() -> Load {
    let bounds = || Bounds { states_max: 10_000_000, ..Bounds::default() };
    let world = world::<PaxosRegister>(&[("clients", 3)], false);
    let mut explorer = Explorer::new(&world, bounds());
    Box::new(move |states| {
        if explorer.progress().ended.is_some() {
            explorer = Explorer::new(&world, bounds());
        }
        let before = explorer.progress().distinct;
        explorer.run(states).distinct - before
    })
}
