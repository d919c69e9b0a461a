//! Measures of whole runs: what counts as a command, and from when until when an outage lasts.

use crate::support::probe::Probe;
use crate::support::{measure_of, play_to_end, recipe_with, scenario_at_end, thousandths};
use all_systems::{find, open};
use playground_core::action::{Command, CutFate, Ways};
use playground_core::id::NodeId;
use playground_core::kernel::LinkProfile;
use playground_core::protocol::OperationKind;
use playground_core::recipe::Recipe;
use playground_core::registry::{Entry, catalogue};
use playground_core::session::Session;
use playground_core::time::{MS, S, Time};
use playground_core::trace::{MarkKind, MarkSet};
use playground_core::view::{Lens, MemberKind, Rank, StepView};

/// Opens a run in which every message takes 10 ms.
fn begin(slug: &str, params: &[(&str, u64)]) -> Session {
    let mut session = open(&Recipe { seed: 3, ..recipe_with(slug, params) }).unwrap();
    let profile = LinkProfile::constant(10_000);
    session.command(Command::Link { from: None, to: None, profile }).unwrap();
    session
}

fn run_for(session: &mut Session, us: u64) {
    let until = session.now().after(us);
    session.run_until(until, 1_000_000);
}

fn value(session: &Session, id: &str) -> Option<u64> {
    measure_of(session, id).value.map(thousandths)
}

fn operate(session: &mut Session, node: NodeId, id: &str, args: &[u64]) {
    let operation = session.meta().operations.iter().position(|spec| spec.id == id).unwrap() as u8;
    session.command(Command::Operate { node, operation, args: args.to_vec() }).unwrap();
}

/// The server that leads, and the first client.
fn leader_and_client(session: &Session) -> (NodeId, NodeId) {
    let nodes = session.frame(&Lens::default()).nodes;
    let leader = nodes.iter().find(|node| node.view.rank == Rank::Leads).expect("somebody leads");
    let client = nodes.iter().find(|node| node.kind == MemberKind::Client).expect("there is a client");
    (leader.id, client.id)
}

#[test]
fn what_is_done_to_the_cluster_is_no_command() {
    let mut session = begin("raft", &[("clients", 2)]);
    run_for(&mut session, S);
    let (leader, client) = leader_and_client(&session);
    let ids = ["messages-per-operation", "write-latency-p50", "read-latency-p50", "availability"];
    let all = |session: &Session| ids.map(|id| value(session, id));
    operate(&mut session, client, "turn", &[u64::from(leader.0)]);
    operate(&mut session, leader, "snapshot", &[]);
    run_for(&mut session, 50 * MS);
    assert_eq!(all(&session), [None; 4], "nobody has asked for anything yet");
    operate(&mut session, client, "put", &[0, 7]);
    run_for(&mut session, S);
    operate(&mut session, client, "get", &[0]);
    run_for(&mut session, S);
    let before = all(&session);
    assert_eq!(before[1..], [Some(40_000_000), Some(40_000_000), Some(1_000)], "four delays of 10 ms");
    let to = u64::from(leader.0 + 1) % 5;
    operate(&mut session, client, "turn", &[to]);
    operate(&mut session, leader, "change", &[0, 4]);
    operate(&mut session, leader, "transfer", &[to]);
    let after = all(&session);
    assert_eq!(after[1..], before[1..], "nor do these count, whether they ended well or not");
    let sent: u64 = session.measures().sent.iter().sum();
    assert_eq!(after[0], Some(sent * 1_000 / 2), "two commands were answered");
}

#[test]
fn every_question_is_a_read_and_what_steers_a_cluster_is_no_command() {
    const STEERS: [&str; 6] = ["turn", "transfer", "change", "reconfigure", "snapshot", "refuse"];
    for entry in catalogue() {
        for spec in entry.meta.operations {
            let is_question = matches!(spec.id, "get" | "read");
            assert_eq!(spec.kind == OperationKind::Read, is_question, "{} {}", entry.meta.slug, spec.id);
            assert!(!spec.is_command() || !STEERS.contains(&spec.id), "{} {}", entry.meta.slug, spec.id);
        }
    }
}

#[test]
fn a_leader_that_is_cut_off_is_an_outage_and_its_return_is_none() {
    let mut session = begin("raft", &[("clients", 1), ("client-load-ms", 50)]);
    run_for(&mut session, S);
    let both = |session: &Session| [value(session, "recovery"), value(session, "takeover")];
    let (old, _) = leader_and_client(&session);
    session.command(Command::ClockJump { node: old, by_us: 1_000 }).unwrap();
    assert_eq!(both(&session), [None; 2], "a clock is no outage");
    let others = (0..6).map(NodeId).filter(|node| *node != old).collect();
    let cut = Command::Cut { from: vec![old], to: others, ways: Ways::Both, fate: CutFate::Lose };
    session.command(cut).unwrap();
    let cut_at = session.now();
    run_for(&mut session, S);
    let elected = session.marks().iter().rfind(|mark| mark.kind == MarkKind::Elected).unwrap();
    assert_ne!(elected.node, Some(old));
    let took = Some(elected.at.since(cut_at) * 1_000);
    assert_eq!(both(&session), [took; 2]);
    assert_eq!(took, Some(143_177_000), "from the cut to the election");

    session.command(Command::HealAll).unwrap();
    session.command(Command::Crash(old)).unwrap();
    session.command(Command::Restart(old)).unwrap();
    run_for(&mut session, S);
    assert_eq!(both(&session), [took; 2], "who led is a follower by now, and may fail");
}

/// One client of three is cut off with a minority for five of eight seconds.
#[test]
fn a_client_without_service_lowers_availability_by_its_share_of_the_time() {
    // The other clients of Raft also wait, for over a second, until they have found the new leader.
    for (header, wanted) in [
        ("quorum\nwith w 3, r 3, load-ms 200", [799, 4_823]),
        ("raft\nwith client-load-ms 200", [675, 5_000]),
    ] {
        let text = format!("protocol {header}, n 5, clients 3\nrun 3 s\ncut n1, n2, c1 | others\nrun 5 s");
        let session = &play_to_end(&text);
        let [share, longest] = ["availability", "longest-wait"].map(|id| value(session, id).unwrap());
        assert_eq!([share, longest / 1_000 / MS], wanted, "{header}");
    }
}

#[test]
fn the_latency_of_retries_includes_the_requests_that_got_no_answer() {
    let median_ms = |fault: &str| {
        let text = format!("protocol retry\nrun 1 s\n{fault}\nrun 5 s");
        value(&play_to_end(&text), "request-latency-p50").unwrap() / 1_000 / MS
    };
    assert_eq!(["", "crash s1"].map(median_ms), [85, 2_512]);
}

#[test]
fn consensus_time_includes_a_proposal_that_waits_for_a_majority() {
    let mut session = begin("raft", &[("n", 3), ("clients", 1), ("client-load-ms", 0)]);
    run_for(&mut session, S);
    let (leader, client) = leader_and_client(&session);
    let slowest_ms = |session: &Session| value(session, "consensus-time-p95").unwrap() / 1_000 / MS;
    operate(&mut session, client, "put", &[0, 1]);
    run_for(&mut session, S);
    assert_eq!(slowest_ms(&session), 20);
    for follower in (0..3).map(NodeId).filter(|node| *node != leader) {
        session.command(Command::Crash(follower)).unwrap();
    }
    let reaches_leader = session.now().after(10 * MS);
    operate(&mut session, client, "put", &[0, 2]);
    run_for(&mut session, 400 * MS);
    assert_eq!(slowest_ms(&session), 20, "the proposal may yet be decided in time");
    run_for(&mut session, 3 * S);
    assert_eq!(slowest_ms(&session), session.now().since(reaches_leader) / MS);
}

#[test]
fn a_wrong_suspicion_that_lasts_is_a_mistake() {
    let session = &play_to_end("protocol failure-detector\nwith n 3\nrun 1 s\nisolate n2\nrun 5 s");
    assert_eq!(value(session, "mistakes-by-timeout"), Some(40_000), "four suspicions in six seconds");
}

#[test]
fn a_catalogue_lists_the_latencies_that_there_are() {
    let ids = |slug: &str| -> Vec<&str> {
        let session = find(slug).unwrap().open(&Recipe::new(slug)).unwrap();
        session.measures().values.iter().map(|value| value.id).filter(|id| id.contains("latency-p")).collect()
    };
    let both = ["write-latency-p50", "write-latency-p95", "write-latency-p99"];
    assert_eq!(ids("pbft")[..3], both);
    assert_eq!(ids("pbft")[3..], ["read-latency-p50", "read-latency-p95", "read-latency-p99"]);
    assert_eq!(ids("paxos"), ["latency-p50", "latency-p95", "latency-p99"]);
    assert_eq!(ids("ping-pong"), [""; 0]);
    // The clients of `retry` place orders by themselves, so a user's operations are only a few of all orders.
    assert_eq!(ids("retry"), ["request-latency-p50", "request-latency-p95"]);
}

/// Returns the measured and the theoretically predicted value of the measure `id`, in milliseconds.
fn both_ms(session: &Session, id: &str) -> (Option<u64>, Option<u64>) {
    let found = measure_of(session, id);
    let ms = |value: Option<f64>| {
        value.map(thousandths).map(|value| {
            assert!(value.is_multiple_of(1_000 * MS), "{id} is no whole number of milliseconds: {value}");
            value / (1_000 * MS)
        })
    };
    (ms(found.value), ms(found.theory))
}

/// Returns a session in which a client has completed three consecutive writes. Every message takes 10 ms.
fn served(slug: &str) -> Session {
    let mut session = begin(slug, if slug == "pbft" { &[] } else { &[("clients", 1)] });
    run_for(&mut session, S);
    let nodes = session.frame(&Lens::default()).nodes;
    let client = nodes.iter().find(|node| node.kind == MemberKind::Client).unwrap().id;
    for value in 1..=3 {
        operate(&mut session, client, "put", &[0, value]);
        run_for(&mut session, S);
    }
    session
}

#[test]
fn a_proposal_is_decided_after_the_delays_of_the_papers() {
    for slug in ["raft", "multi-paxos"] {
        let session = served(slug);
        assert_eq!(both_ms(&session, "consensus-time-p50"), (Some(20), Some(20)), "{slug}: there and back");
        assert_eq!(
            both_ms(&session, "consensus-time-p95"),
            (Some(20), None),
            "{slug}: no no-op is among them"
        );
    }
    let raft = served("raft");
    assert_eq!(both_ms(&raft, "commit-latency"), (Some(20), Some(20)));
    assert_eq!(both_ms(&raft, "command-latency"), (Some(40), Some(40)), "and to the leader, and back");

    let mut pbft = begin("pbft", &[]);
    operate(&mut pbft, NodeId(4), "put", &[0, 7]);
    run_for(&mut pbft, S);
    assert_eq!(both_ms(&pbft, "consensus-time-p50"), (Some(30), Some(30)), "pre-prepare, prepare, commit");
    assert_eq!(both_ms(&pbft, "answer-time"), (Some(50), Some(50)), "and a request and a reply");

    let mut paxos = begin("paxos", &[("proposers", 1)]);
    operate(&mut paxos, NodeId(0), "propose", &[1]);
    run_for(&mut paxos, S);
    assert_eq!(both_ms(&paxos, "consensus-time-p50"), (Some(20), Some(20)), "accept request, accepted");
    assert_eq!(both_ms(&paxos, "time-until-known"), (Some(40), Some(40)), "and phase 1");
}

#[test]
fn consensus_time_is_measured_where_something_is_proposed() {
    for entry in catalogue() {
        let session = entry.open(&Recipe::of(entry.meta)).unwrap();
        let values = session.measures().values;
        let median = values.iter().find(|value| value.id == "consensus-time-p50");
        let proposes = matches!(entry.meta.slug, "raft" | "paxos" | "multi-paxos" | "pbft");
        assert_eq!(median.is_some(), proposes, "{}", entry.meta.slug);
        assert!(
            median.is_none_or(|median| median.value.is_none()),
            "{}: nothing happened yet",
            entry.meta.slug
        );
    }
}

/// A leader crashes once its followers have a command, and the next leader decides the command: Raft by committing a no-op,
/// Multi-Paxos by proposing the command again. The consensus time counts from the first proposal.
#[test]
fn what_an_old_leader_proposed_is_timed_from_there() {
    for (slug, took) in [("raft", 239_908), ("multi-paxos", 283_358)] {
        let mut session = begin(slug, &[("clients", 1)]);
        run_for(&mut session, S);
        let (old, client) = leader_and_client(&session);
        operate(&mut session, client, "put", &[0, 7]);
        run_for(&mut session, 10 * MS);
        let proposed_at = session.now();
        run_for(&mut session, 10 * MS);
        assert_eq!(value(&session, "consensus-time-p50"), None, "{slug}: the answers are on their way");
        session.command(Command::Crash(old)).unwrap();
        run_for(&mut session, S);
        let (new, _) = leader_and_client(&session);
        let decided = session
            .marks()
            .iter()
            .find(|mark| mark.kind == MarkKind::Decided && mark.at > proposed_at)
            .unwrap();
        assert_eq!(decided.node, Some(new), "{slug}");
        assert_eq!(
            value(&session, "consensus-time-p50"),
            Some(decided.at.since(proposed_at) * 1_000),
            "{slug}"
        );
        assert_eq!(decided.at.since(proposed_at), took, "{slug}");
    }
}

/// A partitioned leader appends a command that it cannot commit, and the client sends the command again to the next leader. The first
/// entry is overwritten, so only the second entry is timed.
#[test]
fn what_nobody_agreed_to_is_not_timed() {
    let mut session = begin("raft", &[("clients", 1)]);
    run_for(&mut session, S);
    let (old, client) = leader_and_client(&session);
    let others = (0..5).map(NodeId).filter(|node| *node != old).collect();
    session
        .command(Command::Cut { from: vec![old], to: others, ways: Ways::Both, fate: CutFate::Lose })
        .unwrap();
    operate(&mut session, client, "put", &[0, 7]);
    run_for(&mut session, 2 * S);
    session.command(Command::HealAll).unwrap();
    run_for(&mut session, S);
    assert!(session.operations()[0].returned.is_some(), "the client found the next leader");
    assert_eq!(both_ms(&session, "commit-latency").0, Some(20));
}

/// Messages to n4 take half as long, so n4 commits first. If n4 is Byzantine, consensus time is measured to a correct replica's commit instead.
#[test]
fn nobody_knows_what_only_a_liar_knows() {
    let took = |behaviour: Option<u8>| {
        let mut session = begin("pbft", &[]);
        let profile = LinkProfile::constant(5_000);
        session.command(Command::Link { from: None, to: Some(NodeId(3)), profile }).unwrap();
        if let Some(behaviour) = behaviour {
            session.command(Command::Byzantine { node: NodeId(3), behaviour }).unwrap();
        }
        operate(&mut session, NodeId(4), "put", &[0, 7]);
        run_for(&mut session, S);
        both_ms(&session, "consensus-time-p50").0
    };
    assert_eq!(took(None), Some(20));
    assert_eq!(took(Some(5)), Some(25), "it lies to clients only");
}

/// Consensus time is measured from the proposal that is eventually decided. The silent primary's proposal is decided, so the time includes
/// the view change. The equivocating primary's sequence numbers are not kept, so the time starts at the next view's proposals.
#[test]
fn the_proposal_of_a_liar_counts_if_it_is_decided() {
    for (scenario, took) in [("silent-primary", 614_450), ("equivocating-primary", 43_971)] {
        let session = scenario_at_end("pbft", scenario);
        assert_eq!(value(&session, "consensus-time-p50"), Some(took * 1_000), "{scenario}");
    }
}

/// Proposals are recorded for the measures, but they are too routine to be marked on the timeline.
#[test]
fn a_proposal_is_no_mark() {
    let mut session = begin("raft", &[("clients", 1)]);
    run_for(&mut session, S);
    let (_, client) = leader_and_client(&session);
    operate(&mut session, client, "put", &[0, 7]);
    let asked = session.present();
    run_for(&mut session, S);
    let steps = session.steps(asked..session.present() + 1);
    let is_append = |step: &StepView| step.whys.iter().any(|why| why.rule == "append");
    let append = steps.iter().find(|step| is_append(step)).unwrap();
    assert_eq!(append.marks, []);
    assert!(session.marks().iter().all(|mark| mark.step != append.step));
    session.seek(asked);
    let next = session.next_mark(MarkSet::ALL, 1_000).unwrap();
    assert_eq!(next.kind, MarkKind::Decided, "not when it was proposed");
    let lanes = session.space_time(Time(0), session.now(), 10_000);
    let dot = lanes.dots.iter().find(|dot| dot.step == append.step).unwrap();
    assert_eq!(dot.mark, None);
    assert_eq!(value(&session, "commit-latency"), Some(20_000_000), "and yet it is measured");
}

/// The caption of the larger scenario is true.
#[test]
fn a_thousand_nodes_hear_the_news_in_as_many_rounds_as_the_caption_says() {
    let rounds = |id: &str| {
        let session = scenario_at_end("gossip", id);
        value(&session, "rounds-until-all-know").unwrap_or_else(|| panic!("{id}: somebody never heard"))
    };
    let whole = |id: &str| (rounds(id) + 500) / 1_000;
    assert_eq!((whole("rain"), whole("thousand")), (8, 15));
}

/// Detection takes about 8 ms longer than predicted: theory assumes a crash at a random time, but here each crash
/// directly follows an event, such as a heartbeat.
#[test]
fn a_crash_is_noticed_when_theory_says() {
    let mut session = open(&Recipe::new("failure-detector")).unwrap();
    for nth in 0..200 {
        let crash = (700 * MS + nth * 7_919 % 100_000, Command::Crash(NodeId(1)));
        for (us, command) in [crash, (400 * MS, Command::Restart(NodeId(1)))] {
            session.run_until(session.now().after(us), u64::MAX);
            session.command(command).unwrap();
        }
    }
    let noticed = |by: &str| {
        let found = measure_of(&session, by);
        (found.value, found.theory)
    };
    let found = ["detection-by-timeout", "detection-by-phi"].map(noticed);
    assert_eq!(found, [(Some(185_127.075), Some(177_500.0)), (Some(197_877.075), Some(189_737.0))]);
}

/// Theory assumes that the leader crashes at a random time within its lease, so the test uses `Wait` to crash it between events.
/// Times are in microseconds.
#[test]
fn the_next_leader_comes_when_a_lease_is_over_as_theory_says() {
    const RUNS: u64 = 200;
    let took = |seed: u64| {
        let mut session = open(&Recipe { seed, ..Recipe::new("leader-election") }).unwrap();
        let crash = Time(2 * S + seed * 7_919 % 700_000);
        session.run_until(crash, u64::MAX);
        session.command(Command::Wait { by_us: crash.since(session.now()) }).unwrap();
        let nodes = session.frame(&Lens::default()).nodes;
        let leader = nodes.iter().find(|node| node.view.rank == Rank::Leads).expect("somebody leads");
        session.command(Command::Crash(leader.id)).unwrap();
        run_for(&mut session, 2 * S);
        let takeover = measure_of(&session, "takeover");
        [takeover.value, takeover.theory].map(|value| value.unwrap() as u64)
    };
    let mean = (0..RUNS).map(|seed| took(seed)[0]).sum::<u64>() / RUNS;
    assert_eq!([mean, took(0)[1]], [699_596, 710_000]);
}

#[test]
fn a_protocol_from_outside_has_its_measures() {
    let entry = Entry::of::<Probe>();
    let mut session = entry.open(&Recipe::new("probe")).unwrap();
    operate(&mut session, NodeId(0), "send", &[1, 4, 2]);
    let measured = session.measures();
    let values: Vec<_> = measured.values.iter().map(|value| (value.id, value.value)).collect();
    assert_eq!(values, [("notes", Some(4.0))]);
}
