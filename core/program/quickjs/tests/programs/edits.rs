//! A run that is played again after an edit.

use crate::{BROADCAST, ECHO, FLOOD, edited, load, play, test, with_handler};
use expect_test::expect;
use playground_core::recipe::Recipe;
use playground_core::script;
use playground_service::edit::{first_run, replay};

/// Returns the sentence and the text of a run, played with a source, without its first line.
fn replayed(run: &Recipe, source: &str) -> String {
    let entry = &load(source).unwrap().entry;
    let replayed = replay(crate::catalogue(), entry, run, run.length).unwrap();
    let text = script::write(entry, &replayed.recipe, replayed.step).unwrap();
    format!("{}\n{}", replayed.sentence, text.split_once('\n').unwrap().1)
}

#[test]
fn a_failing_run_fails_again_until_the_program_is_repaired() {
    let report = test(FLOOD);
    let run = report.failure.unwrap().recipe;
    assert!(replayed(&run, &format!("{FLOOD}//")).starts_with(&format!("{}\n", report.sentence)));
    expect![[r#"
        Nothing fails in this run of 31 steps.
        with shuffled-ids on
        seed 3
        n2 broadcasts 2
        cut n1 | n2, n3
        until 1.809756 s
        run 45.433 ms
        heal
        until 2.2 s
        run 2.655189 s
        n1 reads
        open here
    "#]]
    .assert_eq(&replayed(&run, BROADCAST));
}

#[test]
fn messages_and_requests_are_found_by_name() {
    let run = play(FLOOD, "n1 broadcasts 7; drop gossip from n1 to n2; run 1 s").recipe();
    expect![[r#"
        Nothing fails in this run of 7 steps.
        n1 broadcasts 7
        drop n1 -> n2 GOSS
        until 45.139 ms
        open here
    "#]]
    .assert_eq(&replayed(&run, &edited(FLOOD, "on: {", "on: { first() {},")));
    expect![[r#"
        Nothing fails in this run of 0 steps. 2 actions could not be repeated.
    "#]]
    .assert_eq(&replayed(&run, ECHO));
}

#[test]
fn a_scenario_is_played_from_its_new_text_and_a_removed_parameter_is_dropped() {
    let with_scenario =
        |text| edited(BROADCAST, "  on: {", &format!("scenarios: {{ one: '{text}' }}, on: {{"));
    let mut run = first_run(&load(&with_scenario("crash n1")).unwrap().entry).unwrap().recipe;
    expect![[r#"
        Nothing fails in this run of 1 step.
        crash n2
        open here
    "#]]
    .assert_eq(&replayed(&run, &with_scenario("crash n2")));
    run.params = vec![("n".into(), 4), ("retryMs".into(), 9)];
    expect![[r#"
        Nothing fails in this run of 1 step. The setting of “retryMs” no longer applies.
        with n 4
        crash n1
        open here
    "#]]
    .assert_eq(&replayed(&run, FLOOD));
}

#[test]
fn a_failure_that_only_comes_later_is_no_repair() {
    let source = with_handler("", "throw new Error('late')");
    let text = replayed(&play(&source, "step").recipe(), &edited(&source, "'tick', 5", "'tick', 5000"));
    assert!(text.starts_with("Error at step 1"), "{text}");
}

#[test]
fn a_choice_keeps_its_word() {
    let with_modes = |modes| format!("export default {{ params: {{ mode: {modes} }} }}");
    let run = Recipe { params: vec![("mode".into(), 1)], ..crate::start(&with_modes("['push', 'pull']")) };
    assert!(replayed(&run, &with_modes("['both', 'push', 'pull']")).contains("with mode pull"));
}
