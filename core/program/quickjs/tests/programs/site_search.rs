//! Generates the list of systems that the site's search reads, so that building the site needs no native core.

use crate::catalogue;
use expect_test::expect_file;
use playground_core::registry::Entry;
use playground_service::questions::list;
use serde_json::{Value, json};

const FILE: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../../static/search/catalogue.json");

fn describe(entry: &Entry) -> Value {
    let meta = entry.meta;
    let questions = list(entry).unwrap();
    let questions = questions
        .iter()
        .map(|own| json!({ "id": own.id, "keywords": own.keywords, "question": own.question }));
    let scenarios =
        entry.scenarios.iter().map(|own| json!({ "caption": own.caption, "id": own.id, "title": own.title }));
    json!({
        "keywords": entry.meta.keywords.join(", "),
        "questions": Vec::from_iter(questions),
        "scenarios": Vec::from_iter(scenarios),
        "slug": meta.slug,
        "summary": format!("{} {}", meta.question, meta.summary),
        "title": meta.title,
    })
}

#[test]
fn the_search_of_the_site_knows_every_system_scenario_and_question() {
    let systems =
        Value::from_iter(catalogue().all().filter(|entry| entry.meta.group != "Examples").map(describe));
    expect_file![FILE].assert_eq(&format!("{systems:#}\n"));
}
