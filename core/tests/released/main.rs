//! What the releases offer must keep working: see `docs/compatibility.md`.
//!
//! `examples/` and `protocols/` are copies of the five commands of commit `c3fcd83` and of its protocols outside the crate. They are compiled
//! against the current core and are never edited. `scenarios/` holds the link and the texts of each of its scenarios.
//! `b4664921/`, `de95bc7f/` and `ac39e536/` hold what those commits added, and `api/` lists the public Rust API.

mod api;
mod b4664921;
mod commands;
mod de95bc7f;
mod deprecated;
mod labels;
mod renamed;
mod rules;
mod scenarios;

#[path = "protocols/probe.rs"]
#[allow(dead_code, deprecated, reason = "an unchanged copy of the release")]
mod probe;
#[path = "protocols/two_phase.rs"]
#[allow(dead_code, deprecated, reason = "an unchanged copy of the release")]
mod two_phase;

use playground_core::action::Command;
use playground_core::explore::{Bounds, Explorer, NetworkKind};
use playground_core::id::NodeId;
use playground_core::measure::Milli;
use playground_core::param::Params;
use playground_core::protocol::Protocol;
use playground_core::recipe::Recipe;
use playground_core::registry::{Entry, catalogue};
use playground_core::session::Session;
use playground_core::timeline::Timeline;
use playground_core::world::World;

/// Returns the core's protocols, and the systems that are programs.
fn all_systems() -> impl Iterator<Item = &'static Entry> {
    playground_quickjs::install();
    catalogue().iter().chain(playground_quickjs::catalogue(&[]).all())
}

#[test]
fn a_protocol_written_against_the_release_runs() {
    let mut run = Timeline::open::<probe::Probe>(&Recipe::new("probe")).unwrap();
    run.command(Command::Operate { node: NodeId(0), operation: probe::SEND, args: vec![7, 3, 1] }).unwrap();
    assert_eq!(run.seek(100), 4);
    let world = run.world::<probe::Probe>().unwrap();
    assert_eq!(world.nodes().state(NodeId(1)).unwrap().total, 3);
    let measures = (&run as &dyn Session).measures().values;
    assert_eq!((measures[0].id, measures[0].value), ("notes", Some(Milli::whole(3))));
}

#[test]
fn a_protocol_written_against_the_release_is_explored() {
    let mut params = Params::defaults(two_phase::TwoPhase::META.params);
    params.set("managers", 3).unwrap();
    let world = World::new(two_phase::TwoPhase::open(&params), 1);
    let mut explorer = Explorer::new(&world, Bounds { network: NetworkKind::Set, ..Bounds::default() });
    assert_eq!(explorer.run(u64::MAX).distinct, 288);
}
