//! Panels of a whole run: they say what the nodes together come to, and contradict none of them.

use crate::support::{measure_of, open_scenario, open_with, scenario_at_end, thousandths};
use playground_core::action::Command;
use playground_core::id::NodeId;
use playground_core::session::Session;
use playground_core::trace::MarkKind;
use playground_core::value::Say;
use playground_core::view::{Fact, Frame, GraphView, Lead, Lens, Panel, SeriesView, Tint};

fn frame(session: &Session) -> Frame {
    session.frame(&Lens::default())
}

/// A measure, in thousandths.
fn measured(session: &Session, id: &str) -> Option<u64> {
    measure_of(session, id).value.map(thousandths)
}

/// The facts of the overview, each as `label value`.
fn facts(session: &Session) -> Vec<String> {
    let frame = frame(session);
    let facts = frame.overview.iter().find_map(|panel| match panel {
        Panel::Facts { facts, .. } => Some(facts),
        _ => None,
    });
    let told = |fact: &Fact| [&fact.label, " ", &fact.value.say(frame.roster())].concat();
    facts.unwrap().iter().map(told).collect()
}

/// Places of a tree, from 1, that stand out in some way.
fn places(tree: &GraphView, tint: Tint) -> Vec<usize> {
    (1..).zip(&tree.things).filter(|(_, thing)| thing.tint == tint).map(|(place, _)| place).collect()
}

/// r2 lacks what r1 has for grace, in the fourth of eight ranges: place 11 of the tree, under 5, 2 and 1.
#[test]
fn two_trees_show_where_they_are_being_compared() {
    let mut session = open_scenario("anti-entropy", "one-missed");
    let mut frontiers: Vec<Vec<usize>> = vec![];
    for step in session.present()..=session.length() {
        session.seek(step);
        let overview = frame(&session).overview;
        let [Panel::Graph(one), Panel::Graph(other), _] = &overview[..] else { panic!("two trees") };
        assert_eq!((one.title, other.title), ("Merkle tree of r1", "Merkle tree of r2"));
        assert_eq!(places(one, Tint::Strong), places(other, Tint::Strong));
        let frontier = places(one, Tint::Strong);
        if !frontier.is_empty() && frontiers.last() != Some(&frontier) {
            frontiers.push(frontier);
        }
        for place in places(one, Tint::Wrong) {
            assert_ne!(one.things[place - 1].text, other.things[place - 1].text, "step {step}");
        }
    }
    assert_eq!(frontiers, [[1], [2], [5], [11]]);
    let Panel::Graph(last) = &frame(&session).overview[0] else { panic!("a tree") };
    assert!(places(last, Tint::Wrong).is_empty(), "both are equal again");
    assert_eq!(
        facts(&session),
        ["comparisons ended 1", "hashes sent 9", "keys sent 1", "keys in one full copy 4"]
    );
}

fn curves(frame: &Frame) -> SeriesView {
    let curves = frame.overview.iter().find_map(|panel| match panel {
        Panel::Series(series) => Some(series.clone()),
        _ => None,
    });
    curves.unwrap()
}

#[test]
fn the_curve_of_gossip_ends_where_the_nodes_are_and_the_formula_goes_on() {
    let mut session = open_scenario("gossip", "thousand");
    let length = session.length();
    for step in [length / 4, length / 2, length] {
        session.seek(step);
        let frame = frame(&session);
        let know = frame.nodes.iter().filter(|node| node.view.role == "infected").count();
        let series = curves(&frame);
        let [run, theory] = &series.curves[..] else { panic!("{} curves", series.curves.len()) };
        assert_eq!(run.points.last().unwrap().1, know as i64 * 1_000);
        assert!(run.points.len() <= 121 && run.points.is_sorted());
        assert!(theory.is_theory && theory.points.last().unwrap().1 > 999_000);
        assert_eq!(facts(&session)[0], format!("reached {know} of 1000"));
    }
    assert_eq!(curves(&frame(&session)).curves[0].points.last().unwrap().1, 1_000_000, "all know");
}

/// News about two topics have versions of their own: whoever knows that it rains does not know of the train.
#[test]
fn the_curve_of_gossip_is_that_of_the_newest_news() {
    let mut session = open_with("gossip", &[("begin", 0)]);
    let tell = |node, topic| Command::Operate { node: NodeId(node), operation: 0, args: vec![topic, 0] };
    assert_eq!(facts(&session)[0], "reached 0 of 16");
    session.command(tell(0, 0)).unwrap();
    session.run_until(playground_core::time::Time(3_000_000), u64::MAX);
    assert_eq!(facts(&session)[0], "reached 16 of 16");
    session.command(tell(5, 1)).unwrap();
    assert_eq!(facts(&session)[0], "reached 1 of 16");
}

#[test]
fn the_rule_of_quorums_stands_over_the_stage_as_clients_are_turned() {
    let mut session = open_with("quorum", &[("load-ms", 0)]);
    let turn = |client, r, w| Command::Operate { node: NodeId(client), operation: 2, args: vec![r, w] };
    let meets = "R + W 2 + 2 > 3, so the quorums overlap";
    assert_eq!(facts(&session), [meets, "replicas up 3: reads and writes work"]);
    session.command(turn(3, 1, 2)).unwrap();
    assert_eq!(
        facts(&session)[0],
        "R + W after a client’s change 1 + 2 ≤ 3, so the quorums need not overlap"
    );
    session.command(turn(3, 1, 3)).unwrap();
    session.command(turn(4, 1, 3)).unwrap();
    session.command(Command::Crash(NodeId(1))).unwrap();
    let meets = "R + W after a client’s change 1 + 3 > 3, so the quorums overlap";
    assert_eq!(
        facts(&session),
        [
            meets,
            "replicas up 2: reads work, writes must wait",
            "unlike the parameters c1, c2 now use R = 1, W = 3"
        ]
    );
    playground_core::script::play_on(&mut session, "restart n2\ncut c1 | others").unwrap();
    assert_eq!(facts(&session)[1], "replicas up 3: reads and writes of c1 must wait");
}

/// The write is lost as soon as another server is primary, and stays so when the old one has thrown it away.
#[test]
fn a_lost_write_leads_to_the_ok_that_was_said_to_it() {
    let mut session = open_scenario("primary-backup", "ok-and-lost");
    let mut leads = vec![];
    for step in session.present()..=session.length() {
        session.seek(step);
        let frame = frame(&session);
        let Some(Panel::Table { rows, leads: own, .. }) = frame.overview.first() else { continue };
        let rows: Vec<Vec<String>> =
            rows.iter().map(|row| row.iter().map(|cell| cell.say(frame.roster())).collect()).collect();
        assert_eq!(rows, [["x ← 7", "c1", "n1"]]);
        assert_eq!(measured(&session, "lost-writes"), Some(1_000), "step {step}");
        leads.push((frame.nodes[0].view.role.clone(), own[0]));
    }
    assert!(leads.iter().all(|(_, lead)| *lead == leads[0].1), "{leads:?}");
    assert_eq!((&*leads[0].0, &*leads.last().unwrap().0), ("crashed", "backup"));
    let Lead::Told { step, to } = leads[0].1 else { panic!("it leads to a message") };
    let said = session.steps(step..step + 1).remove(0);
    assert_eq!((said.node, said.marks), (Some(NodeId(0)), vec![MarkKind::Decided]));
    let receivers: Vec<NodeId> = said.sent.iter().map(|id| session.message(*id).unwrap().to).collect();
    assert!(receivers.contains(&to) && to == NodeId(3));
    let mut kept = open_scenario("primary-backup", "ok-and-kept");
    kept.seek(kept.length() + 10_000);
    assert_eq!(facts(&kept), ["acknowledged writes lost 0"]);
}

/// The curve is of the steps up to the present one, also on the way back.
#[test]
fn the_curve_of_the_lag_ends_at_what_the_logs_differ_by() {
    let mut session = open_scenario("primary-backup", "lag");
    let mut most = 0;
    for step in (session.present()..session.step_at(playground_core::time::Time(900_000))).rev() {
        session.seek(step);
        let frame = frame(&session);
        let length = |at: usize| match &frame.nodes[at].view.panels[0] {
            Panel::Log(log) => log.last_index as i64,
            _ => panic!("a log"),
        };
        let lag = length(0) - length(1).min(length(2));
        assert_eq!(
            curves(&frame).curves[0].points.last(),
            Some(&(frame.now.us() as i64 * 1_000, lag * 1_000))
        );
        most = most.max(lag);
    }
    assert!(most > 1, "{most}");
}

#[test]
fn the_true_time_stands_beside_the_clocks_and_the_error_is_half_of_the_asymmetry() {
    let session = open_scenario("clock-sync", "one-asks");
    assert_eq!(facts(&session), ["true time, in ms 0", "clocks show n1 400, s1 0"]);
    let session = scenario_at_end("clock-sync", "slow-way");
    assert_eq!(measured(&session, "clock-error"), Some(25_000_000));
    assert_eq!(curves(&frame(&session)).title, "Offset against round trip");
}

#[test]
fn a_write_lost_at_a_cut_leads_to_its_loss() {
    let session = scenario_at_end("partition", "every-side");
    assert_eq!(
        facts(&session),
        ["accepted 2", "refused 0", "lost 1", "in conflict 0", "no answer 0", "aims to be available"]
    );
    let Panel::Table { leads, .. } = &frame(&session).overview[1] else { panic!("the writes") };
    assert!(matches!(leads[..], [Lead::Told { step: 110, .. }, Lead::Asked(_)]), "{leads:?}");
}

#[test]
fn switches_are_parameters_of_few_values() {
    for entry in playground_core::registry::catalogue() {
        for id in entry.meta.switches {
            assert!(entry.meta.params.iter().any(|spec| spec.id == *id && spec.bounds().1 <= 12), "{id}");
        }
    }
}

/// The stretches of each row at the end of a scenario: their words, and from when to when in milliseconds.
fn stretches(slug: &str, id: &str) -> Vec<Vec<(String, i64, i64)>> {
    let session = scenario_at_end(slug, id);
    let Some(Panel::Spans(spans)) = frame(&session).overview.pop() else { panic!("no spans") };
    let rows = spans.rows.into_iter().map(|row| row.spans.into_iter());
    rows.map(|row| row.map(|span| (span.text, span.from / 1_000_000, span.to / 1_000_000)).collect())
        .collect()
}

#[test]
fn a_sleeper_has_the_lock_for_one_lease_and_then_only_believes_so() {
    let rows = stretches("lock", "late-writer");
    let ([waits, has, believes], [_, next]) = (&rows[0][..], &rows[1][..]) else { panic!("{rows:?}") };
    assert_eq!(
        [&waits.0, &has.0, &believes.0, &next.0],
        ["waits", "holds it", "only believes so", "holds it"]
    );
    assert_eq!(has.2 - has.1, 1_000);
    assert_eq!([believes.1, next.1], [has.2; 2]);
}

#[test]
fn terms_of_leaders_overlap_past_the_drift_bound_only() {
    let overlaps = |id| -> Vec<_> {
        stretches("leader-election", id)
            .concat()
            .into_iter()
            .filter(|span| span.0 == "one of several")
            .collect()
    };
    assert_eq!(overlaps("in-good-time"), []);
    assert_eq!(overlaps("sleeper"), []);
    let past = overlaps("past-bound");
    assert!(matches!(&past[..], [one, other] if one == other && one.1 < one.2), "{past:?}");
}

#[test]
fn one_missed_key_costs_fewer_bytes_than_a_full_copy() {
    let session = scenario_at_end("anti-entropy", "one-missed");
    let of = |id| measured(&session, id).unwrap();
    assert_eq!(
        of("bytes-per-comparison"),
        32 * of("hashes-per-comparison") + 1_000 * of("keys-per-comparison")
    );
    assert!(of("bytes-per-comparison") * 2 < of("bytes-of-a-full-copy"));
}

#[test]
fn stories_end_as_their_captions_say() {
    let first_fact = |slug, id| facts(&scenario_at_end(slug, id)).remove(0);
    assert_eq!(first_fact("gossip", "twin-claim-early"), "reached 1 of 2");
    assert_ne!(first_fact("anti-entropy", "by-themselves"), "comparisons ended 0");
    assert_eq!(first_fact("partition", "three-sides"), "accepted 0");
    for id in ["storm", "shedding", "budget", "closed"] {
        let session = scenario_at_end("retry", id);
        let turn =
            session.marks().iter().rfind(|mark| matches!(mark.kind, MarkKind::Lost | MarkKind::Decided));
        assert_eq!(turn.map(|mark| mark.kind), Some(MarkKind::Decided), "{id}: the storm is over");
    }
    assert_eq!(frame(&scenario_at_end("lock", "redlock-numbers")).nodes[1].headline(), "x · token 1");
}

#[test]
fn a_leader_that_is_cut_off_from_its_store_has_failed() {
    let takeover_ms =
        measured(&scenario_at_end("leader-election", "past-bound"), "takeover").unwrap() / 1_000_000;
    assert!((900..1_100).contains(&takeover_ms), "about a lease, not {takeover_ms} ms");
}

#[test]
fn jobs_that_nobody_asked_for_are_measured() {
    assert!(
        measured(&scenario_at_end("lock", "turns"), "time-to-lock").is_some_and(|wait| wait >= 20_000_000)
    );
}

#[test]
fn no_sample_of_a_story_leaves_its_band() {
    for id in ["one-asks", "slow-way", "asymmetry"] {
        let (mut session, mut seen) = (open_scenario("clock-sync", id), 0);
        for step in 0..=session.length() {
            session.seek(step);
            let Panel::Series(wedge) = &frame(&session).overview[1] else { panic!("{id}: no band") };
            for (delay, offset) in &wedge.curves[0].points {
                assert!((offset - wedge.limits[0].1).abs() <= delay / 2, "{id}, step {step}");
                seen += 1;
            }
        }
        assert!(seen > 0, "{id}");
    }
}
