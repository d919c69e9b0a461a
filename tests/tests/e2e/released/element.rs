//! A host page that was written against the released `<quorum-playground>` element gets the same results.

use super::{IDLE_PAGE, mount_folders};
use anyhow::{Context, Result, ensure};
use playground_tests::Visit;
use serde_json::{Value, json};

/// The fields whose strings are sentences, which may be reworded.
const SENTENCES: [&str; 2] = ["summary", "text"];

/// Fails unless `current` has every field of `released` with the same value, apart from wording.
fn ensure_extends(current: &Value, released: &Value, path: &str) -> Result<()> {
    match (current, released) {
        (Value::Object(current), Value::Object(released)) => released.iter().try_for_each(|(name, value)| {
            let found = current.get(name).with_context(|| format!("{path}.{name} is missing"))?;
            if SENTENCES.contains(&name.as_str()) && found.is_string() && value.is_string() {
                return Ok(());
            }
            ensure_extends(found, value, &format!("{path}.{name}"))
        }),
        (Value::Array(current), Value::Array(released)) if current.len() == released.len() => {
            let mut items = current.iter().zip(released).enumerate();
            items.try_for_each(|(index, (found, item))| {
                ensure_extends(found, item, &format!("{path}[{index}]"))
            })
        }
        _ => {
            ensure!(current == released, "{path} is {current}, released {released}");
            Ok(())
        }
    }
}

/// Runs a function of `host/program.js`, and compares what it returns with `host/results.json`.
fn returns_what_the_release_did(part: &str) {
    returns("./program.js", include_str!("host/results.json"), part);
}

/// Runs a function of a script in `host/`, and compares what it returns with that field of `results`.
fn returns(script: &str, results: &str, part: &str) {
    Visit::wide().new().run(&format!("released-{part}"), IDLE_PAGE, |page| {
        let results: Value = serde_json::from_str(results)?;
        mount_folders(page);
        page.goto(&page.server().url("host/index.html"))?;
        let run = "return import(arguments[1]).then(program => program[arguments[0]]())";
        ensure_extends(&page.eval_with(run, &[json!(part), json!(script)])?, &results[part], part)
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn attributes_choose_the_run_and_the_look() {
    returns_what_the_release_did("attributes");
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_question_loads_on_a_click_plays_and_reports_its_goal() {
    returns_what_the_release_did("question");
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn methods_move_the_run_and_return_its_state() {
    returns_what_the_release_did("methods");
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_lesson_shows_an_answer_and_reports_results() {
    returns_what_the_release_did("lessons");
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn properties_set_attributes_and_programs_give_their_fingerprints() {
    returns("./b4664921.js", include_str!("host/b4664921.json"), "programs");
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_student_hands_in_a_variant_and_a_lab_opens() {
    returns("./b4664921.js", include_str!("host/b4664921.json"), "homework");
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_frame_that_has_lost_its_query_says_so() {
    returns("./b4664921.js", include_str!("host/b4664921.json"), "redirected");
}
