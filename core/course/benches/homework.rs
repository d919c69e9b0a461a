//! Reads, grades and writes a list of a thousand different links, on one thread.

use divan::Bencher;
use playground_core::registry::catalogue;
use playground_course::homework::{Assignment, Input, Plan};
use playground_course::lesson::check;

const LINKS: usize = 1_000;

fn main() {
    divan::main();
}

/// Two thirds of the students crash the primary, and the others a backup, which is replayed to its end.
#[divan::bench(sample_count = 5)]
fn goal_is_an_anomaly(bencher: Bencher<'_, '_>) {
    let start = "protocol primary-backup\nwith mode async, ship-ms 200\nuntil 120 ms";
    grade(bencher, start, "an acknowledged write is lost", true, |student| {
        let node = if student % 3 == 0 { "n3" } else { "n1" };
        format!("c1 puts x {student}\nuntil c1 is answered\ncrash {node}\nrun 2 s")
    });
}

/// The goal is evaluated on the nodes' state after every step. A third of the students never reach it.
#[divan::bench(sample_count = 5)]
fn goal_reads_node_state(bencher: Bencher<'_, '_>) {
    let start = "protocol raft\nuntil there is a leader\ncall the leader old";
    grade(bencher, start, "old is follower", true, |student| {
        let repair = if student % 3 == 0 { "" } else { "resume old" };
        format!("c1 puts x {student}\nrun 100 ms\npause old\nrun 1 s\n{repair}\nrun 500 ms")
    });
}

/// The same runs under goals of each kind, none of which is reached. So all steps are replayed, and only the goal differs.
#[divan::bench(sample_count = 5, args = ["a read is stale", "old is learner", "there is a learner", "term of old is 9"])]
fn goal_is_missed(bencher: Bencher<'_, '_>, goal: &str) {
    let start = "protocol raft\nuntil there is a leader\ncall the leader old";
    grade(bencher, start, goal, false, |student| {
        format!("c1 puts x {student}\nrun 100 ms\npause old\nrun 1 s\nresume old\nrun 500 ms")
    });
}

fn grade(bencher: Bencher<'_, '_>, start: &str, goal: &str, most_pass: bool, actions: fn(usize) -> String) {
    let markdown =
        format!("# Homework\n~~~run\n{start}\n~~~\n~~~task\nquestion: Do it.\ngoal: {goal}\nfaults: 1\n~~~");
    let lesson = check(playground_quickjs::catalogue(catalogue()), &markdown, &mut |_| ())
        .lesson
        .expect("the lesson has no mistake");
    let assignment = Assignment::new(&lesson, &markdown);
    let rows = (0..LINKS).map(|student| {
        let run =
            all_systems::parse(&format!("{start}\n{}", actions(student))).and_then(|script| script.play());
        let link = run.expect("the answer can be played").session.recipe().to_link();
        format!("Student {student},https://example.org/?lesson=week1.md&task=1#{link}@99\n")
    });
    let list: String = std::iter::once("Name,Link\n".into()).chain(rows).collect();
    let input = Input::of_file("answers.csv", list);
    bencher.counter(LINKS).bench(|| {
        let plan = Plan::new(playground_quickjs::catalogue(catalogue()), assignment.clone(), &input)
            .expect("the list can be read");
        let results = plan.grade();
        assert!(plan.job_count() == LINKS && (results.totals().passed > LINKS / 2) == most_pass);
        results.to_csv("")
    });
}
