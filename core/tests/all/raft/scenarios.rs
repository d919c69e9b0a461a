//! The scenarios of Raft: each plays, and ends as its caption says. The logs of Figures 7 and 8 are the paper's.

use crate::support::{Play, broken, log, role};
use all_systems::find;
use playground_core::id::NodeId;
use playground_core::trace::MarkKind;
use playground_core::view::{Answer, CellState, Frame, Lens, Panel, QuorumView, Threshold};

fn play(id: &str) -> Play {
    Play::new("raft", id, Lens { log_entries_max: 64, log_from: Some(1), panels: true })
}

fn terms(frame: &Frame, number: usize) -> Vec<u64> {
    log(frame, number).cells.iter().map(|cell| cell.term).collect()
}

fn term(frame: &Frame, number: usize) -> String {
    frame.nodes[number - 1].headline()
}

#[test]
fn a_partitioned_leader_loses_its_uncommitted_entry_within_three_steps() {
    let mut play = play("partitioned-leader");
    assert_eq!(play.opens_at, 0, "the first story is told from its beginning");
    let healed = play.at(174);
    assert_eq!(
        [1, 2, 3, 4, 5].map(|at| role(&healed, at)),
        ["leader", "follower", "leader", "follower", "follower"]
    );
    assert_eq!((term(&healed, 1), term(&healed, 3)), ("1".into(), "3".into()));
    assert_eq!(terms(&healed, 1), [1, 1, 1]);
    assert_eq!(terms(&healed, 3), [1, 1, 3, 3]);
    assert_eq!(log(&healed, 1).cells[2].state, CellState::Doomed);
    assert_eq!(log(&healed, 3).cells[2].state, CellState::Committed);
    assert!(healed.cuts.is_empty(), "the cut is healed");
    assert!(healed.flights.iter().any(|flight| (flight.from, flight.to) == (NodeId(2), NodeId(0))));
    let soon = play.at(177);
    assert_eq!((role(&soon, 1), terms(&soon, 1)), ("follower", vec![1, 1, 3, 3]));
    let end = play.end();
    assert_eq!([1, 2, 3, 4, 5].map(|at| terms(&end, at)), [const { [1, 1, 3, 3, 3] }; 5].map(Vec::from));
}

#[test]
fn the_first_election_has_one_leader_and_commits_a_command() {
    let mut play = play("first-election");
    let end = play.end();
    assert_eq!((1..=5).filter(|at| role(&end, *at) == "leader").count(), 1);
    assert!((1..=5).all(|at| terms(&end, at) == [1, 1]));
}

#[test]
fn a_split_vote_elects_nobody_in_its_term() {
    let mut play = play("split-vote");
    let elected: Vec<_> = play.session.marks().iter().filter(|mark| mark.kind == MarkKind::Elected).collect();
    assert_eq!(elected.len(), 1);
    let elected_at = elected[0].step;
    let frame = play.at(elected_at);
    assert!((1..=4).any(|at| role(&frame, at) == "leader" && term(&frame, at) != "1"), "not in term 1");
    let told = play.told_since_opening();
    let ended = |ends: &str| -> Vec<_> {
        told.iter().filter_map(|line| line.split_once(ends)).map(|(who, _)| who.to_owned()).collect()
    };
    for refused in [
        "n3 denies n2 its vote: it voted for n1 in term 1",
        "n4 denies n1 its vote: it voted for n2 in term 1",
    ] {
        assert!(told.iter().any(|line| line == refused), "{refused}");
    }
    assert_eq!(ended("’s election timeout fires, and it becomes a candidate in term 2"), ["n1", "n3"]);
    assert_eq!(ended(" grants its vote to n1 in term 2"), ["n2", "n4"]);
    assert_eq!(ended(" wins the election of term 2"), ["n1"]);
}

#[test]
fn a_crashed_leaders_entry_survives_with_the_majority_that_has_it() {
    let mut play = play("leader-crash");
    assert_eq!(role(&play.opening(), 1), "leader");
    let end = play.end();
    assert_eq!(role(&end, 1), "follower");
    let logs: Vec<_> = (1..=5).map(|at| terms(&end, at)).collect();
    assert!(logs.iter().all(|log| *log == [1, 1, 1, 2]), "{logs:?}");
}

/// Figure 7: the leader for term 8 at the top, then the followers (a) to (f).
const FIGURE_7: [&[u64]; 7] = [
    &[1, 1, 1, 4, 4, 5, 5, 6, 6, 6],
    &[1, 1, 1, 4, 4, 5, 5, 6, 6],
    &[1, 1, 1, 4],
    &[1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6],
    &[1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7],
    &[1, 1, 1, 4, 4, 4, 4],
    &[1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3],
];

#[test]
fn figure_7_opens_with_the_papers_logs_and_reconciles_them() {
    let mut play = play("figure-7");
    let opening = play.opening();
    for (number, log) in (1..).zip(FIGURE_7) {
        assert_eq!(terms(&opening, number), log, "n{number}");
    }
    assert_eq!((role(&opening, 1), term(&opening, 1)), ("candidate", "8".into()));
    let end = play.end();
    let mut wanted = FIGURE_7[0].to_vec();
    wanted.push(8);
    for number in 1..=7 {
        assert_eq!(terms(&end, number), wanted, "n{number}");
        assert!(log(&end, number).cells.iter().all(|cell| cell.state == CellState::Committed), "n{number}");
    }
    assert_eq!(role(&end, 1), "leader");
}

#[test]
fn figure_8_c_has_the_papers_logs_and_commits_nothing_by_count() {
    let mut play = play("figure-8");
    let opening = play.opening();
    let logs = [1, 2, 3, 4, 5].map(|at| terms(&opening, at));
    assert_eq!(logs, [&[1, 2, 4][..], &[1, 2], &[1, 2], &[1], &[1, 3]], "Figure 8 (c)");
    let told = play.told_since_opening();
    let held = "n1 does not commit index 2 by counting replicas: the entry is from the earlier term 2";
    assert!(told.iter().any(|line| line == held), "{told:#?}");
    let end = play.end();
    assert!((1..=5).all(|at| terms(&end, at)[..2] == [1, 3]), "Figure 8 (d)");
}

#[test]
fn figure_8_e_keeps_what_an_entry_of_the_own_term_committed() {
    let end = play("figure-8-e").end();
    assert!((1..=5).all(|at| terms(&end, at)[..3] == [1, 2, 4]), "Figure 8 (e)");
}

#[test]
fn each_twin_breaks_what_it_names_first() {
    let meta = find("raft").unwrap().meta;
    for (id, scenario, all) in [
        ("twin-commit-old-term", "figure-8-twin", &["leader-completeness", "state-machine-safety"][..]),
        (
            "twin-no-up-to-date-check",
            "twin-no-up-to-date-check",
            &["leader-completeness", "state-machine-safety"],
        ),
        ("twin-forget-vote", "twin-forget-vote", &["election-safety"]),
        ("twin-no-pre-vote", "twin-no-pre-vote", &["leader-not-deposed"]),
        ("twin-local-read", "twin-local-read", &["fresh-reads", "linearizable-history"]),
        ("twin-lease-read", "twin-lease-read", &["fresh-reads", "linearizable-history"]),
        ("twin-early-read", "twin-early-read", &["fresh-reads", "linearizable-history"]),
        ("twin-early-change", "twin-early-change", &["leader-completeness", "state-machine-safety"]),
    ] {
        let twin = meta.twins.iter().find(|twin| twin.id == id).unwrap();
        assert_eq!(twin.breaks, all[0]);
        assert_eq!(broken(&play(scenario).end()), all, "{scenario}");
    }
    assert_eq!(meta.twins.len(), 9, "these, and the twin that breaks only progress");
}

#[test]
fn a_rejoining_node_deposes_the_leader_only_without_pre_vote() {
    let mut without = play("disruptive-rejoin");
    let leader = (1..=5).find(|at| role(&without.opening(), *at) == "leader").unwrap();
    assert!(
        without.told_since_opening().iter().any(|line| line.starts_with(&format!("n{leader} steps down")))
    );
    let mut with = play("disruptive-rejoin-pre-vote");
    let opening = with.opening();
    let leader = (1..=5).find(|at| role(&opening, *at) == "leader").unwrap();
    assert!((1..=5).all(|at| term(&opening, at) == "1"), "nobody began a term");
    let end = with.end();
    assert_eq!((role(&end, leader), term(&end, leader)), ("leader", "1".into()));
    assert_eq!(with.marks(MarkKind::Elected), 1);
}

/// Leaders with their terms, and each server's commit index, just before the cut is healed.
fn while_cut(play: &mut Play) -> (Vec<(usize, String)>, [u64; 4]) {
    let steps = (play.opens_at..play.length).rev();
    let frame = steps.map(|step| play.at(step)).find(|frame| !frame.cuts.is_empty()).unwrap();
    let leaders = (1..=4).filter(|at| role(&frame, *at) == "leader").map(|at| (at, term(&frame, at)));
    let commit = |at| log(&frame, at).flags.iter().find(|flag| flag.label == "commit").unwrap().index;
    (leaders.collect(), [1, 2, 3, 4].map(commit))
}

#[test]
fn half_a_cut_stops_all_commits_with_pre_vote_and_without_check_quorum() {
    let mut without = play("pre-vote-partial-cut");
    assert_eq!(log(&without.opening(), 1).last_index, 3, "it has what it can't commit");
    assert_eq!(while_cut(&mut without), (vec![(1, "1".into())], [2; 4]), "nobody commits");
    let refused = |line: &&String| line.starts_with("n2 would not vote for n");
    assert_eq!(without.told_since_opening().iter().filter(refused).count(), 8);
    assert!((1..=4).all(|at| log(&without.end(), at).cells[2].state == CellState::Committed));
    let mut with = play("check-quorum-partial-cut");
    assert_eq!(while_cut(&mut with), (vec![(2, "2".into())], [4; 4]));
    for told in ["n3 grants its vote to n2 in term 2", "n4 grants its vote to n2 in term 2"] {
        assert!(says(&mut with, told), "{told}");
    }
}

/// Whether one of the steps from the opening on was explained with this sentence.
fn says(play: &mut Play, line: &str) -> bool {
    play.told_since_opening().iter().any(|told| told == line)
}

#[test]
fn a_deposed_leader_does_not_answer_a_read_by_read_index() {
    let mut play = play("read-index");
    assert_eq!((role(&play.opening(), 1), role(&play.opening(), 3)), ("leader", "leader"));
    assert!(says(
        &mut play,
        "n1 notes read index 2 for c1’s read, and confirms its leadership with heartbeat round 2"
    ));
    assert!(!says(
        &mut play,
        "n1 answers c1 from its state machine: it was still the leader when the read arrived"
    ));
    // The ring shows the round of heartbeats that the read waits for, and not that old entries are everywhere.
    let waits = play.at(100);
    let ring = waits.nodes[0].view.quorum.as_ref().unwrap();
    assert_eq!(ring.purpose, "replies to heartbeat round 2, for a read");
    assert_eq!(ring.short(), "1/5");
    assert_eq!(play.session.history().operations().len(), 4);
}

#[test]
fn a_follower_that_is_too_far_behind_gets_the_snapshot_and_the_rest() {
    let mut play = play("install-snapshot");
    assert!(play.told_since_opening().iter().any(|line| line.contains("discards its whole log")));
    let end = play.end();
    let ends: Vec<_> = (1..=3).map(|at| log(&end, at).last_index).collect();
    assert_eq!(ends, [7, 7, 7]);
    assert!((1..=3).all(|at| log(&end, at).cells[0].index > 4), "the first entries are gone everywhere");
}

#[test]
fn a_leader_hands_over_to_the_server_it_was_told() {
    let mut play = play("transfer");
    let opening = play.opening();
    let old = (1..=5).find(|at| role(&opening, *at) == "leader").unwrap();
    let end = play.end();
    let new = (1..=5).find(|at| role(&end, *at) == "leader").unwrap();
    assert_ne!(old, new);
    assert_eq!(term(&end, new), "2", "nobody else stood");
    assert!(says(&mut play, &format!("n{old} tells n{new} to start an election now")));
}

#[test]
fn a_new_server_learns_before_it_votes() {
    let mut play = play("add-server");
    assert_eq!(role(&play.opening(), 4), "no member");
    let end = play.end();
    assert_eq!(role(&end, 4), "follower");
    assert!((1..=4).all(|at| log(&end, at).last_index == 7));
}

#[test]
fn joint_consensus_ends_with_the_new_members_and_the_old_leader_out() {
    let mut play = play("joint-consensus");
    let end = play.end();
    assert_eq!((role(&end, 1), role(&end, 2)), ("no member", "candidate"), "n2 was not told that it is out");
    assert_eq!((3..=5).filter(|at| role(&end, *at) == "leader").count(), 1);
    assert!(says(&mut play, "n1 steps down: it is no longer a voter in the committed configuration"));
    let deposed = play
        .told_since_opening()
        .into_iter()
        .filter(|line| line.contains(" steps down and becomes a follower: n2 is in the higher term "));
    let deposed: Vec<_> = deposed.collect();
    let leaders = [(4, 3), (3, 5), (5, 7), (5, 9)];
    let by_n2 = |(leader, term)| {
        format!("n{leader} steps down and becomes a follower: n2 is in the higher term {term}")
    };
    assert_eq!(deposed, leaders.map(by_n2), "n2 stands again and again");
}

fn yes(ring: &QuorumView) -> impl Iterator<Item = NodeId> + '_ {
    ring.notches.iter().filter(|notch| notch.answer == Answer::Yes).map(|notch| notch.node)
}

/// The halves of a joint ring: the inspector shows each on its own.
fn halves(frame: &Frame, node: NodeId) -> Vec<&QuorumView> {
    let panels = frame.nodes[node.index()].view.panels.iter();
    panels.filter_map(|panel| if let Panel::Quorum(ring) = panel { Some(ring) } else { None }).collect()
}

#[test]
fn a_joint_ring_is_full_exactly_when_both_majorities_are_there() {
    let mut play = play("joint-consensus");
    let (mut waited, mut committed, mut told) = (0, 0, Vec::new());
    for step in 1..=play.length {
        let before = play.at(step - 1);
        let after = play.at(step);
        let last = play.session.steps(step..step + 1).remove(0);
        for (at, node) in after.nodes.iter().enumerate() {
            let Some(ring) = &node.view.quorum else { continue };
            let log = log(&after, at + 1);
            let commit = log.flags.iter().find(|flag| flag.label == "commit").map_or(0, |flag| flag.index);
            let is_done = node.view.role == "leader" && commit == log.last_index;
            // A new leader shows by whom it was elected, until somebody has an entry of it.
            let is_elected = node.view.role == "leader" && ring.purpose.starts_with("votes");
            assert_eq!(
                ring.is_reached(),
                is_done || is_elected,
                "{} at step {step}: {}",
                node.name,
                ring.told()
            );
            if let Threshold::Joint(tallies) = ring.threshold {
                waited += 1;
                told.push(ring.told());
                let panels = halves(&after, NodeId(at as u16));
                for (half, tally) in panels.iter().zip(tallies) {
                    let counts = (half.count(), half.notches.len(), half.threshold);
                    assert_eq!(counts, (tally.count, tally.of, Threshold::Of(tally.needed)));
                }
            }
        }
        // The answer that ends the wait is the one that both halves have a majority with, and not before.
        let Some(me) = last.node else { continue };
        let Some(ring) = &before.nodes[me.index()].view.quorum else { continue };
        if matches!(ring.threshold, Threshold::Joint(_))
            && last.whys.iter().any(|why| why.rule == "commit-joint")
        {
            committed += 1;
            let from = last.cause.expect("a reply was sent");
            let sender = play.session.steps(from..from + 1)[0].node;
            for half in halves(&before, me) {
                let is_new = |id: NodeId| half.notches.iter().any(|notch| notch.node == id);
                let more = sender.filter(|id| is_new(*id) && !yes(half).any(|one| one == *id));
                let Threshold::Of(needed) = half.threshold else { panic!("a half is one majority") };
                assert!(
                    half.count() + usize::from(more.is_some()) >= needed,
                    "step {step}: {}",
                    half.purpose
                );
            }
        }
    }
    assert!(waited > 5 && committed == 1, "{waited} {committed}");
    told.dedup();
    let of_new =
        |count: u64| format!("1 of 3 of the old configuration, 2 needed; {count} of 3 of the new, 2 needed");
    assert_eq!(told, [0, 1, 2, 0].map(of_new), "the leader; then n2, which was not told, as a candidate");
}

#[test]
fn a_removed_server_deposes_the_leader_unless_who_hears_it_ignores_candidates() {
    let mut without = play("removed-server");
    without.end();
    assert!(without.marks(MarkKind::Elected) > 1);
    let mut with = play("removed-server-check-quorum");
    let end = with.end();
    assert_eq!((with.marks(MarkKind::Elected), role(&end, 1), term(&end, 1)), (1, "leader", "1".into()));
    assert!(with.told_since_opening().iter().any(|line| line.starts_with("n1 ignores n4 and its term")));
}

#[test]
fn a_new_leader_refuses_to_change_members_before_it_has_committed() {
    let opening = play("early-change-refused").opening();
    assert_eq!(log(&opening, 2).last_index, 2, "only its no-op");
    let mut twin = play("twin-early-change");
    assert_eq!(log(&twin.opening(), 2).last_index, 3);
    twin.end();
    let steps = twin.session.steps(1..twin.length + 1).into_iter();
    let whys: Vec<_> = steps.flat_map(|step| step.whys).filter(|why| why.rule == "change-early").collect();
    let said = "n2 starts a change for n1 too early: an earlier change that it does not know of may already be in effect";
    assert_eq!(whys[0].sentence.plain(), said);
    let guards: Vec<_> = whys[0].guards.iter().map(|guard| (guard.holds, guard.text.as_str())).collect();
    assert_eq!(guards, [(false, "has committed no entry of its term 2 yet; the node acts anyway")]);
}
