//! MapReduce: its flow of data, anomalies, names and sizes.

use crate::{inspected, play_system};
use expect_test::expect;
use playground_core::session::Session;
use playground_core::view::figure::FigureBody;
use playground_core::view::figure::grid::Look;

const LOST_MAP: &str = "run 250 ms; crash w2";

fn play(lines: &str) -> Session {
    play_system(&format!("mapreduce; {lines}"))
}

/// Returns the texts of the boxes that have `look` in one column of the flow.
fn boxes(session: &mut Session, column: u32, look: Look) -> Vec<String> {
    let FigureBody::Graph(graph) = session.figures().remove(0).body else { panic!("not a graph") };
    let found = graph.nodes.iter().filter(|node| node.column == column && node.cell.look == look);
    found.map(|node| node.cell.text.clone()).collect()
}

#[test]
fn the_sentence_and_the_flow_agree_that_a_crash_loses_map_output() {
    let mut session = play(LOST_MAP);
    assert_eq!(session.steps(21..22)[0].title.plain(), "w2 crashes, and loses any map output");
    assert_eq!(boxes(&mut session, 2, Look::Struck), ["(be,1)", "(not,1) (to,1)"]);
    assert_eq!(
        session.figures()[0].conclusion,
        "The output of M2 at w2 is lost, but m1 still lists M2 as completed."
    );
}

#[test]
fn a_crashed_master_is_not_said_to_wait() {
    assert_eq!(
        play("run 100 ms; crash m1").figures()[0].conclusion,
        "The job is not done: m1 still waits for M1, M2, M3, M4, R1, R2."
    );
}

#[test]
fn a_combiner_shrinks_the_map_output_and_keeps_the_counts() {
    let mut session = play("with mapTasks 2, combiner on; until the job finishes");
    assert_eq!(boxes(&mut session, 0, Look::Outline), ["to be or not to be", "to do is to be"]);
    assert_eq!(
        boxes(&mut session, 2, Look::Solid),
        ["(be,2)", "(not,1) (or,1) (to,2)", "(be,1) (do,1) (is,1)", "(to,2)"]
    );
    assert_eq!(boxes(&mut session, 4, Look::Solid), ["(be,3) (do,1) (is,1)", "(not,1) (or,1) (to,4)"]);
}

#[test]
fn four_reduce_tasks_fetch_sixteen_partitions_and_write_four_files() {
    let mut session = play("with reduceTasks 4; until the job finishes");
    assert_eq!(boxes(&mut session, 4, Look::Solid), ["(be,3)", "(do,1) (is,1)", "(not,1) (or,1)", "(to,4)"]);
    for (id, thousandths) in [("fetches", 16_000), ("attempts", 8_000), ("pairs", 11_000)] {
        let reading = session.measures().values.into_iter().find(|own| own.id == id).unwrap();
        assert_eq!(crate::thousandths(reading.value.unwrap()), thousandths, "{id}");
    }
}

#[test]
fn only_the_wrong_file_is_red() {
    let mut session = play("with noRename on, backups on, n 4; until a count is wrong");
    assert_eq!(boxes(&mut session, 4, Look::Harm), ["(not,1) (or,1) (to,4) (not,1) (or,1) (to,4)"]);
}

#[test]
fn the_timeline_names_a_straggler() {
    let figures = play("clock of w2 runs at 20 %; until the job finishes").figures();
    assert_eq!(figures[1].conclusion, "w2 spent 1.096 s on R2, which usually takes about 290 ms.");
}

#[test]
fn anomalies_tell_a_pause_from_a_crash_and_a_completed_map_from_a_running_map() {
    for (lines, expected) in [
        (LOST_MAP, vec![("lost-map-output", 21)]),
        ("run 100 ms; pause w2; run 500 ms", vec![("false-suspicion", 18), ("duplicate-execution", 21)]),
        ("run 100 ms; crash w2; run 310 ms; restart w2", vec![]),
    ] {
        let anomalies = play(lines).findings().anomalies;
        assert_eq!(Vec::from_iter(anomalies.iter().map(|own| (own.spec.id(), own.first.step))), expected);
    }
}

#[test]
fn the_textbooks_terms_are_conditions() {
    for (lines, step) in [
        ("until the job finishes", 65),
        ("until the map phase ends", 28),
        ("until the shuffle starts", 29),
        ("until a reduce starts", 29),
        ("with backups on; until speculative execution", 14),
        ("run 250 ms; crash w2; until a task is re-executed", 39),
        ("with mapMs 100 ms, n 8, mapTasks 8; until the job is done", 104),
    ] {
        assert_eq!(play(lines).present(), step, "{lines}");
    }
}

#[test]
fn a_long_job_has_time_to_finish_before_liveness_is_checked() {
    let mut session = play("with n 1, mapTasks 8, mapMs 400; run 3900 ms");
    assert!(!session.figures()[0].is_harmful);
    assert_eq!(boxes(&mut session, 4, Look::Solid).len(), 1);
}

#[test]
fn an_attempt_that_has_reached_the_final_file_is_not_unused() {
    let mut session = play("with noRename on, backups on, n 4; until m1 finishes; run at most 100 ms");
    let FigureBody::Intervals(intervals) = session.figures().remove(1).body else { panic!("no time axis") };
    let labels = intervals.rows[0].bars.iter().map(|bar| bar.label.as_str());
    assert_eq!(Vec::from_iter(labels), ["M1", "M2: unused", "R1: also wrote"]);
}

#[test]
fn a_task_is_done_only_once_the_master_has_its_report() {
    assert_eq!(boxes(&mut play("until w3 has mapped"), 1, Look::Solid), [""; 0]);
    assert_eq!(boxes(&mut play("until m1 marks M3 as completed"), 1, Look::Solid), ["M3"]);
}

#[test]
fn the_inspector_shows_the_tasks_the_partitions_and_the_files() {
    let run = "mapreduce; until a reduce starts";
    expect![[r#"
        master
        Tasks (on disk)
        task | state | worker
        M1 | completed | w1
        M2 | completed | w2
        M3 | completed | w3
        M4 | completed | w3
        R1 | in progress | w1
        R2 | in progress | w2
        Workers (on disk)
        attempts started: 6
        marked as failed: none
        Simplified storage
        in MapReduce: a crash of the master aborts the job
        here: the master continues from its disk"#]]
    .assert_eq(&inspected(run, "m1"));
    expect![[r#"
        worker
        Latest attempt
        task: R2
        state: fetching
        fetched: none
        not fetched: M3 from w3, M1 from w1, M2 from w2, M4 from w3
        Map output
        map | for | pairs
        M2 | R1 | (be,1)
        M2 | R2 | (not,1) (to,1)
        Simplified storage
        in MapReduce: map output is on the local disk, unreachable after a failure
        here: a crash erases map output"#]]
    .assert_eq(&inspected(run, "w2"));
    let run = "mapreduce; until the job finishes";
    expect![[r#"
        file store
        Files (on disk)
        name | counts
        R1 | (be,3) (do,1) (is,1)
        R2 | (not,1) (or,1) (to,4)"#]]
    .assert_eq(&inspected(run, "f1"));
}

#[test]
fn a_slow_worker_is_a_straggler_but_a_crashed_worker_is_not() {
    for (lines, expected) in [("clock of w2 runs at 20 %", true), ("run 100 ms; crash w2", false)] {
        let steps = |condition: &str| play(&format!("{lines}; until {condition}")).length();
        assert_eq!(steps("straggler or the job finishes") < steps("the job finishes"), expected, "{lines}");
    }
}

#[test]
fn the_conclusion_lists_a_reset_map_while_another_task_reduces() {
    let lines =
        "clock of w2 runs at 20 %; until w2 starts to reduce; crash w1; until m1 resets a completed map";
    assert_eq!(play(lines).figures()[0].conclusion, "The job is not done: m1 still waits for M1, R1, R2.");
}

#[test]
fn an_attempt_that_has_left_a_temporary_file_keeps_its_input() {
    let mut session = play("until w1 has written; drop w1 -> f1 rename; until w1 gives up");
    let FigureBody::Graph(graph) = session.figures().remove(0).body else { panic!("not a graph") };
    assert_eq!(graph.edges.iter().filter(|edge| edge.cell.look == Look::Struck).count(), 0);
}
