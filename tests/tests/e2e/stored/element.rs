//! A host page that was written against the stored `<quorum-playground>` element gets the same results.

use super::{IDLE_PAGE, mount_folders};
use anyhow::{Context, Result, ensure};
use playground_tests::Visit;
use serde_json::{Value, json};

/// The fields whose strings are sentences, which may be reworded.
const SENTENCES: [&str; 2] = ["summary", "text"];

/// Fails unless `current` has every field of `stored` with the same value, apart from wording.
fn ensure_extends(current: &Value, stored: &Value, path: &str) -> Result<()> {
    match (current, stored) {
        (Value::Object(current), Value::Object(stored)) => stored.iter().try_for_each(|(name, value)| {
            let found = current.get(name).with_context(|| format!("{path}.{name} is missing"))?;
            if SENTENCES.contains(&name.as_str()) && found.is_string() && value.is_string() {
                return Ok(());
            }
            ensure_extends(found, value, &format!("{path}.{name}"))
        }),
        (Value::Array(current), Value::Array(stored)) if current.len() == stored.len() => {
            let mut items = current.iter().zip(stored).enumerate();
            items.try_for_each(|(index, (found, item))| {
                ensure_extends(found, item, &format!("{path}[{index}]"))
            })
        }
        _ => {
            ensure!(current == stored, "{path} is {current}, stored {stored}");
            Ok(())
        }
    }
}

/// Runs functions of a script in `host/` on one page, and compares what each returns with its field of `results`.
fn returns(script: &str, results: &str, parts: &[&str]) {
    Visit::wide().new().run(&format!("stored-host-{script}"), IDLE_PAGE, |page| {
        let results: Value = serde_json::from_str(results)?;
        mount_folders(page);
        page.goto(&page.server().url("host/index.html"))?;
        // Each result was recorded without an earlier frame, and with empty storage.
        let run = "document.body.replaceChildren(); localStorage.clear(); sessionStorage.clear(); \
                   return import(`./${arguments[1]}.js`).then(program => program[arguments[0]]())";
        parts.iter().try_for_each(|part| {
            let current = page.eval_with(run, &[json!(part), json!(script)]).context(part.to_string())?;
            ensure_extends(&current, &results[part], part)
        })
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn attributes_methods_questions_and_lessons_give_the_stored_results() {
    returns("program", include_str!("host/results.json"), &["attributes", "question", "methods", "lessons"]);
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn programs_homework_and_a_redirected_frame_give_the_stored_results() {
    returns("b4664921", include_str!("host/b4664921.json"), &["programs", "homework", "redirected"]);
}
