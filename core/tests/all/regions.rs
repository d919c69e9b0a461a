//! Runs whose nodes are placed in regions.

use crate::given::played;
use crate::support::all_systems;
use all_systems::{find, open, parse};
use expect_test::expect;
use playground_core::recipe::Recipe;
use playground_core::regions::Regions;
use playground_core::script::{play_on, write};
use playground_core::session::Session;
use playground_core::time::MS;
use playground_core::view::{Lens, MarkKind, Status};
use playground_course::live;

const RAFT: &str = "protocol raft\nwith clients 3\nregions North, West, East\n";

fn placement(session: &Session) -> String {
    let map = session.regions().unwrap();
    let names =
        |region| Vec::from_iter(map.nodes_in(region).into_iter().map(|node| session.name(node))).join(" ");
    Vec::from_iter((0..map.regions.0.len()).map(names)).join(" | ")
}

/// Plays a client's request, and returns its latency in milliseconds.
fn latency_ms(session: &mut Session, client: &str, request: &str) -> u64 {
    let since = session.now();
    play_on(session, &format!("{client} {request}\nuntil {client} is answered")).unwrap();
    session.now().since(since) / MS
}

#[test]
fn nodes_that_no_line_places_fill_the_emptiest_regions() {
    assert_eq!(placement(&played(RAFT)), "n1 n2 c1 | n3 n4 c2 | n5 c3");
    let text = "protocol raft\nname n5 Eve\nregion us-east-1: n2-n4\nregion EU Eve, c1\nregion Asia";
    assert_eq!(placement(&played(text)), "n2 n3 n4 | Eve c1 | n1");
}

#[test]
fn a_write_takes_the_round_trips_that_arithmetic_gives() {
    let mut raft = played(&format!("{RAFT}fire n1 election timeout\nuntil committed everywhere"));
    // The leader needs one answer from another region: 70 ms. The client adds its own round trip of 2 or 70 ms.
    assert_eq!(
        ["c1", "c2", "c3"].map(|client| latency_ms(&mut raft, client, "puts x 1 via n1")),
        [72, 140, 140]
    );
    let mut quorum = played(
        "protocol quorum\nwith n 5, r 2, w 4, clients 3, load-ms 0\nregions North, West, East\nround trip between North and East 150 ms",
    );
    // The fourth nearest replica is 70 ms from North, and 150 ms from East. The second nearest is in North itself.
    let requests = [("c1", "puts x 1"), ("c3", "puts x 2"), ("c1", "gets x"), ("c3", "gets x")];
    assert_eq!(requests.map(|(client, request)| latency_ms(&mut quorum, client, request)), [70, 150, 2, 70]);
}

#[test]
fn a_slow_link_adds_its_latency_and_a_lossy_link_keeps_the_distance() {
    let start = "protocol quorum\nwith w 3, load-ms 0\nregions North, West, East\n";
    let write_ms = |line: &str| latency_ms(&mut played(&format!("{start}{line}")), "c1", "puts x 1");
    assert_eq!(
        ["links take 10 ms", "links keep order", "links take 10 ms\nlinks behave as usual"].map(write_ms),
        [90, 70, 70]
    );
}

#[test]
fn a_regions_name_selects_its_nodes() {
    let frame = played(&format!("{RAFT}isolate west\ncrash East and n1")).frame(&Lens::BARE);
    let crashed = frame.nodes.iter().filter(|node| node.status == Status::Crashed).map(|node| &node.name);
    assert_eq!(Vec::from_iter(crashed), ["n1", "n5", "c3"]);
    assert_eq!(frame.cuts.len(), 2 * 3 * 5);
}

#[test]
fn every_system_runs_in_regions_and_keeps_them_in_its_link_and_text() {
    let mut regions = Regions::named(&["Virginia", "Oregon", "Ireland"]);
    regions.set_round_trip_ms(1, 2, 130);
    regions.set_round_trip_ms(0, 0, 4);
    for entry in all_systems() {
        let mut session =
            live::open(entry, &Recipe { regions: regions.clone(), ..live::recipe(entry) }).unwrap();
        for command in live::commands(entry, live::main_actions(entry)[0], &session).unwrap_or_default() {
            session.command(command).unwrap();
        }
        for _ in 0..30 {
            session.step();
            let (frame, map) = (session.frame(&Lens::BARE), session.regions().unwrap());
            for flight in frame.flights.iter().filter(|own| own.sent_step == frame.step) {
                let round_trip_ms =
                    map.regions.round_trip_ms(map.region_of(flight.from), map.region_of(flight.to));
                assert_eq!(
                    2 * flight.arrives_at.since(flight.sent_at),
                    u64::from(round_trip_ms) * MS,
                    "{}",
                    entry.meta.slug
                );
            }
        }
        let recipe = session.recipe();
        assert_eq!(Recipe::from_link(&recipe.to_link()).as_ref(), Ok(&recipe));
        assert_eq!(played(&write(entry, &recipe, 0).unwrap()).recipe(), recipe);
    }
}

#[test]
fn fitting_timeouts_keep_a_distant_cluster_calm() {
    for slug in ["raft", "multi-paxos", "quorum", "primary-backup", "pbft"] {
        let entry = find(slug).unwrap();
        let mut start = Recipe { regions: Regions::named(&["North", "West", "East"]), ..live::recipe(entry) };
        assert_eq!(open(&start).unwrap().short_timeouts(), [], "{slug} suits the default distances");
        start.regions.pairs().for_each(|(one, other)| start.regions.set_round_trip_ms(one, other, 600));
        let short = open(&start).unwrap().short_timeouts();
        assert!(!short.is_empty(), "{slug}");
        start.params.extend(short.into_iter().map(|(spec, value)| (spec.id.into(), value)));
        let mut session = live::open(entry, &start).unwrap();
        assert_eq!(session.short_timeouts(), []);
        let since = session.present();
        for command in live::commands(entry, live::main_actions(entry)[0], &session).unwrap() {
            session.command(command).unwrap();
        }
        play_on(&mut session, "run 10 s").unwrap();
        assert!(session.operations().last().unwrap().returned.is_some(), "{slug}");
        let is_change = |kind| [MarkKind::NewTerm, MarkKind::Elected].contains(&kind);
        assert!(!session.marks().iter().any(|mark| mark.step > since && is_change(mark.kind)), "{slug}");
    }
}

#[test]
fn a_mistake_is_refused_at_its_place() {
    let texts = [
        "region West: n1, n9",
        "region West: n1\nregion East: n1-n2",
        "regions West, west",
        "regions West, leader",
        "region US East: n1",
        "name n1 West\nregion West",
        "regions a1, b1, d1, e1, f1, g1, h1",
        "round trip 70 ms",
        "regions West, East\nround trip between West and Eats 70 ms",
        "regions West, East\nround trip 70",
        "regions West, East\nround trip 0.5 ms",
    ];
    let error = |text: &str| format!("{}\n", parse(&format!("protocol raft\n{text}")).err().expect(text));
    expect![[r#"
        line 2, column 18: wanted a node: n1 to n5, c1, not “n9”
        line 3, column 14: n1 is in West already
        line 2, column 15: a region can't be named “west”: a region has that name already
        line 2, column 15: a region can't be named “leader”: that is a role
        line 2, column 8: a region can't be named “US East”: wanted 1 to 16 ASCII letters, digits and dashes, beginning with a letter
        line 3, column 8: a region can't be named “West”: a node has that name already
        line 2, column 33: a run has at most 6 regions
        line 2, column 12: a round trip needs regions, such as “regions North, West, East”
        line 3, column 29: wanted a region: West, East, not “Eats”
        line 3, column 12: wanted a time such as 70 ms, “between” two regions, or “within” one, not “70”
        line 3, column 12: wanted a round trip in whole milliseconds, up to 10000
    "#]]
    .assert_eq(&String::from_iter(texts.map(error)));
}

#[test]
fn a_link_with_a_missing_round_trip_or_a_reserved_name_is_refused() {
    let mut recipe = Recipe { regions: Regions::named(&["West", "crash"]), ..Recipe::new("raft") };
    assert!(open(&recipe).is_err());
    recipe.regions = Regions::named(&["West", "East"]);
    recipe.regions.0[1].round_trips_ms.pop();
    assert!(Recipe::from_link(&recipe.to_link()).is_err() && open(&recipe).is_err());
}
