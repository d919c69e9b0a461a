//! The scenarios of Multi-Paxos: each plays, and shows what its caption says.

use crate::support::{Play, broken, fact, log, measure_of, play_to_end, role, thousandths};
use playground_core::id::NodeId;
use playground_core::trace::MarkKind;
use playground_core::view::{Answer, CellState, Frame, Lens, Panel};

fn play(id: &str) -> Play {
    Play::new("multi-paxos", id, Lens { log_entries_max: 64, log_from: Some(1), panels: true })
}

/// A server's log in short: `1:x ← 1` with `?` for accepted, `~` for chosen but not known to be, `!` for doomed, `gap`.
fn cells(frame: &Frame, number: usize) -> Vec<String> {
    let cell = |cell: &playground_core::view::LogCell| match cell.state {
        CellState::Committed => format!("{}:{}", cell.term, cell.text),
        CellState::Uncommitted => format!("{}:{}?", cell.term, cell.text),
        CellState::Doomed => format!("{}:{}!", cell.term, cell.text),
        CellState::Gap => "gap".into(),
        CellState::Unaware => format!("{}:{}~", cell.term, cell.text),
        CellState::Betrayed => format!("{}:{}, betrayed", cell.term, cell.text),
    };
    log(frame, number).cells.iter().map(cell).collect()
}

fn value(frame: &Frame, number: usize, key: &str) -> String {
    let node = &frame.nodes[number - 1];
    let rows = node.view.panels.iter().find_map(|panel| match panel {
        Panel::Table { title, rows, .. } if title == "State machine" => Some(rows),
        _ => None,
    });
    rows.and_then(|rows| rows.iter().find(|row| node.say(&row[0]) == key))
        .map(|row| node.say(&row[1]))
        .unwrap()
}

#[test]
fn a_new_leader_adopts_half_finished_slots_and_fills_the_gap() {
    let mut play = play("half-finished-slots");
    let opening = play.opening();
    assert_eq!(role(&opening, 1), "crashed");
    assert_eq!(cells(&opening, 1), ["1:x ← 1~", "1:x ← 7~", "1:z ← 7?", "1:y ← 7~"]);
    assert_eq!(cells(&opening, 2), ["1:x ← 1"]);
    assert_eq!(cells(&opening, 3), ["1:x ← 1", "1:x ← 7~", "gap", "1:y ← 7~"]);
    let fills = play.when("n2 proposes a no-op in slot 3, at ballot 2, so that later slots can be applied");
    assert_eq!(cells(&fills, 2), ["1:x ← 1", "2:x ← 7~", "2:no-op?", "2:y ← 7~"]);
    let ring = fills.nodes[1].view.quorum.as_ref().unwrap();
    assert_eq!((ring.purpose.as_str(), ring.told().as_str()), ("promises for ballot 2", "2 of 3, 2 needed"));
    assert_eq!(ring.notches[0].answer, Answer::Unreachable);
    let tracks: Vec<_> = fills.phases.iter().map(|track| (track.title.as_str(), track.current)).collect();
    assert_eq!(
        tracks,
        [("ballot 2", Some(2)), ("slot 2", Some(0)), ("slot 3", Some(0)), ("slot 4", Some(0))]
    );
    let back = play.when(
        "n1 hears that slot 1 is chosen, but the value that it accepted there may not be the chosen one",
    );
    assert_eq!(cells(&back, 1)[2], "1:z ← 7!", "what n1 accepted in slot 3 will be overwritten");
    let end = play.end();
    for number in 1..=3 {
        assert_eq!(
            cells(&end, number).iter().map(|cell| cell.split_once(':').unwrap().1).collect::<Vec<_>>(),
            ["x ← 1", "x ← 7", "no-op", "y ← 7", "z ← 7"],
            "n{number}"
        );
    }
}

#[test]
fn a_stable_leader_needs_one_round_trip_a_command() {
    let mut play = play("normal-case");
    play.end();
    let of = |id: &str| measure_of(&play.session, id);
    // Phase 1 takes 4 messages once, phase 2 another 4 for each of 3 commands.
    let per_slot = of("messages-per-slot");
    assert_eq!(
        (per_slot.value.map(thousandths).unwrap(), per_slot.theory),
        (16_000 / 3, None),
        "the formula is for long runs"
    );
    let per_command = of("messages-per-command");
    assert_eq!(
        (per_command.value.map(thousandths).unwrap(), per_command.theory.map(thousandths).unwrap()),
        (4_000, 4_000)
    );
    let takeover = of("messages-per-takeover");
    assert_eq!(
        (takeover.value.map(thousandths).unwrap(), takeover.theory),
        (4_000, None),
        "with these timeouts two servers often try at once"
    );
    assert_eq!(of("ballots-per-leader").value.map(thousandths).unwrap(), 1_000);
}

#[test]
fn a_window_keeps_a_command_waiting_and_a_newer_slot_waits_for_an_older_one() {
    let mut play = play("window");
    let waits = play.when(
        "n1 does not apply slot 2 yet: slots are applied in order, and it does not know slot 1 to be chosen",
    );
    assert_eq!(cells(&waits, 1), ["1:z ← 3?", "1:x ← 1"]);
    assert_eq!(cells(&waits, 2), ["gap", "1:x ← 1~"]);
    assert_eq!(value(&waits, 1, "x"), "0", "chosen, and not applied");
    let tracks: Vec<_> = waits.phases.iter().map(|track| track.current).collect();
    assert_eq!(tracks, [Some(2), Some(0), Some(1)]);
    assert_eq!(cells(&play.end(), 3), ["1:z ← 3", "1:x ← 1", "1:y ← 2"]);
}

#[test]
fn duelling_leaders_choose_nothing_until_one_waits() {
    let mut play = play("duel");
    let decided = play.session.marks().iter().find(|mark| mark.kind == MarkKind::Decided).unwrap().step;
    let before = play.session.marks().iter().filter(|mark| mark.step < decided);
    let lost = before.filter(|mark| mark.kind == MarkKind::Lost).count();
    assert_eq!((play.marks(MarkKind::Elected), lost), (5, 4), "each but the last is pre-empted");
    let end = play.end();
    assert_eq!(
        [1, 2, 3].map(|number| cells(&end, number)),
        [const { ["7:x ← 2", "7:x ← 1"] }; 3].map(Vec::from)
    );
}

#[test]
fn a_partitioned_leader_does_not_take_its_own_command_for_the_chosen_one() {
    let mut play = play("partitioned-leader");
    let opening = play.opening();
    assert!(opening.cuts.is_empty(), "the cut is healed");
    assert_eq!([1, 4].map(|number| role(&opening, number)), ["leader", "leader"]);
    assert_eq!(cells(&opening, 1), ["1:x ← 1", "1:x ← 7!"]);
    assert_eq!(cells(&opening, 4), ["1:x ← 1", "4:x ← 9"]);
    let unsure = play.when(
        "n1 hears that slot 2 is chosen, but the value that it accepted there may not be the chosen one",
    );
    assert_eq!((role(&unsure, 1), cells(&unsure, 1)[1].as_str()), ("follower", "1:x ← 7!"));
    assert_eq!(cells(&play.end(), 1), ["1:x ← 1", "4:x ← 9", "4:x ← 7"]);
}

#[test]
fn a_follower_that_was_down_catches_up_four_commands_at_a_time() {
    let mut play = play("catch-up");
    let opening = play.opening();
    assert_eq!((log(&opening, 1).last_index, log(&opening, 3).last_index), (8, 1));
    let half = play.when("n3 receives the chosen values up to slot 5 from n1");
    assert_eq!(log(&half, 3).last_index, 5);
    assert_eq!(log(&play.end(), 3).last_index, 8);
    assert_eq!(play.session.measures().sent[6..8], [2, 2], "two questions, two answers");
}

#[test]
fn a_follower_learns_beyond_a_gap_and_applies_in_order() {
    let mut play = play("learn-beyond-gap");
    assert_eq!(cells(&play.opening(), 3), ["gap", "1:x ← 2~"]);
    let learns = play.when("n3 learns from the leader that slot 2 is chosen, beyond the gap at slot 1");
    assert_eq!(cells(&learns, 3), ["gap", "1:x ← 2"]);
    assert_eq!(
        ["chosen", "chosen beyond a gap", "applied"].map(|label| fact(&learns, 2, label)),
        ["0", "2", "0"]
    );
    assert_eq!(
        play.session.figures()[0].conclusion,
        "Slots 1 to 2 are chosen, with no gap. n3 knows that slot 2 is chosen, but waits for slot 1."
    );
    let end = play.end();
    assert_eq!([1, 2, 3].map(|number| value(&end, number, "x")), ["2", "2", "2"]);
}

/// Returns the last frame of a run in which a heartbeat has reported slots 2 and 3 as chosen, but not slot 1. Then `more` is played.
fn after_a_gap(params: &str, more: &str) -> Frame {
    let text = format!(
        "protocol multi-paxos
        with clients 3, {params}
        by hand
        fire n1 leader timeout
        settle
        c1 puts x 1
        deliver c1 -> n1
        drop all n1 -> others Accept
        c2 puts y 2
        deliver c2 -> n1
        c3 puts z 3
        settle
        fire n1 heartbeat
        settle
        {more}"
    );
    play_to_end(&text).frame(&Lens::default())
}

#[test]
fn a_follower_learns_beyond_the_leaders_gap_unless_that_is_turned_off() {
    assert_eq!(cells(&after_a_gap("learn-beyond-gaps on", ""), 2), ["gap", "1:y ← 2", "1:z ← 3"]);
    assert_eq!(cells(&after_a_gap("learn-beyond-gaps off", ""), 2), ["gap", "1:y ← 2~", "1:z ← 3~"]);
}

#[test]
fn a_new_leader_does_not_propose_in_a_slot_that_it_knows_to_be_chosen() {
    let takeover = "crash n1\nfire n2 leader timeout\nsettle";
    let end = after_a_gap("learn-beyond-gaps on", takeover);
    for number in [2, 3] {
        assert_eq!(cells(&end, number)[1..], ["1:y ← 2", "1:z ← 3"], "n{number}");
    }
    assert_eq!(["applied", "next slot"].map(|label| fact(&end, 1, label)), ["3", "4"]);
    assert_eq!(broken(&end), [""; 0]);
    assert_eq!(cells(&after_a_gap("learn-beyond-gaps off", takeover), 2), ["2:no-op", "2:y ← 2", "2:z ← 3"]);
}

#[test]
fn without_phase_1_a_second_command_is_chosen() {
    let mut play = play("twin-skip-phase-1");
    // Both are drawn as chosen: what the client was answered by is about to be lost nowhere.
    let answered = play.when("c2 receives n3’s reply: request 1 took effect, and the value is 2");
    assert_eq!(cells(&answered, 1), ["1:x + 1, betrayed"]);
    assert_eq!(cells(&answered, 2), ["3:x + 2~"]);
    assert_eq!(cells(&answered, 3), ["3:x + 2, betrayed"]);
    let end = play.end();
    assert_eq!(broken(&end)[..2], ["chosen-stays", "agreement"]);
    assert_eq!((value(&end, 1, "x"), value(&end, 3, "x")), ("1".into(), "2".into()));
}

#[test]
fn a_forgotten_promise_lets_a_late_proposal_be_chosen() {
    let mut play = play("twin-forget-promise");
    play.when("n3 starts as a follower, with no promise on its disk");
    let end = play.end();
    assert_eq!(broken(&end)[..2], ["chosen-stays", "agreement"]);
    assert_eq!((value(&end, 1, "x"), value(&end, 2, "x")), ("1".into(), "2".into()));
}

#[test]
fn what_was_accepted_at_another_ballot_is_not_what_was_chosen() {
    let mut play = play("twin-learn-any-ballot");
    let learns = play.when("n1 learns from the leader that all slots up to 1 are chosen");
    let why = learns.last.unwrap().whys.into_iter().find(|why| why.rule == "learn").unwrap();
    assert_eq!(
        (why.guards[0].text.as_str(), why.guards[0].holds),
        ("not all accepted at the leader's ballot 2; the node acts anyway", false)
    );
    let end = play.end();
    assert_eq!(broken(&end), ["applied-in-order", "learned-is-chosen"]);
    assert_eq!((value(&end, 1, "x"), value(&end, 2, "x")), ("1".into(), "2".into()));
}

#[test]
fn over_a_gap_servers_end_in_different_states() {
    let mut play = play("twin-apply-over-gap");
    let applies = play.when("n1 applies slot 2 immediately, skipping the gap at slot 1");
    assert_eq!(value(&applies, 1, "x"), "2");
    let end = play.end();
    assert_eq!(broken(&end), ["applied-in-order"]);
    assert_eq!([1, 2, 3].map(|number| value(&end, number, "x")), ["1", "2", "2"]);
    assert!(end.nodes.iter().all(|node| node.id == NodeId(0) || node.view.role != "leader"));
}
