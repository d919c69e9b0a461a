//! The warnings about lines that a command leaves out, and about conditions that negate what is never true.

use crate::support::{Folder, run, run_line};
use serde_json::Value;

#[test]
fn a_command_that_uses_a_text_only_up_to_its_opening_says_so() {
    let text = "protocol raft\ncrash n2\nrestart n2\n";
    for line in [
        "explore - --max-states 2",
        "find - --until election --random-runs 1",
        "export - --figure --format svg",
    ] {
        assert_eq!(
            run_line(line, text).2,
            "note: - opens at step 0, so its lines from there to step 2 are left out. To use them, end the text with “open here”\n"
        );
        assert_eq!(run_line(line, &format!("{text}open here")).2, "");
    }
}

#[test]
fn shorten_and_likelihood_give_the_reading_and_name_an_unseen_negation() {
    for (command, options) in [("shorten", &[][..]), ("likelihood", &["--samples", "100"])] {
        let answer = |condition| {
            let words = [&["-", "--until", condition], options].concat();
            let (_, out, errors) = run(command, &words, b"protocol paxos\nwith n 1, proposers 1\ncrash l1");
            serde_json::from_str::<Value>(&out).expect(&errors)
        };
        let vacuous = answer("l1 is down and not promised of a1 is 9999");
        assert_eq!(vacuous["reading"], "l1 is crashed and not (promised of a1 is 9999)");
        assert_eq!(
            vacuous["caveat"],
            "This may say nothing: the condition negates “promised of a1 is 9999”, which was true in no run that was tried."
        );
        assert_eq!(answer("l1 is down and not promised of a1 is 1")["caveat"], Value::Null);
    }
}

#[test]
fn a_goal_that_negates_what_is_never_true_gets_a_warning_when_checked_and_when_graded() {
    let folder = Folder::new("vacuous-goal");
    folder.write(
        "answers.csv",
        "student,answer\nAda,LINK\n"
            .replace("LINK", &playground_core::recipe::Recipe::new("paxos").to_link()),
    );
    for (round, is_vacuous) in [(9999, true), (1, false)] {
        let task = format!("question: Be quick.\ngoal: l1 crashes before promised of a1 is {round}");
        folder.write(
            "lesson.md",
            format!("# Race\n```run\nprotocol paxos\nwith n 1, proposers 1\n```\n```task\n{task}\n```"),
        );
        for line in ["lesson check lesson.md", "grade lesson.md answers.csv"] {
            let (status, out, errors) = folder.run(line);
            let all = out + &errors;
            assert_eq!(
                (status, all.contains("the goal negates “promised of a1 is")),
                (0, is_vacuous),
                "{all}"
            );
        }
    }
}
