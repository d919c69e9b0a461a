//! Generates the descriptions that the page's catalogue shows, so that the page need not download each system for them.

use crate::catalogue;
use expect_test::expect_file;
use playground_core::protocol::Meta;
use playground_core::registry::Entry;
use serde_json::{Value, json};

const FILE: &str =
    concat!(env!("CARGO_MANIFEST_DIR"), "/../../../web/src/components/catalogue/descriptions.json");

fn describe(entry: &Entry) -> Value {
    let Meta { slug, title, group, question, without, summary, terms, twins, .. } = entry.meta;
    let details = terms.iter().map(|(forms, _)| *forms).chain(twins.iter().map(|twin| twin.title));
    let scenarios = entry.scenarios.iter();
    let scenarios = scenarios
        .map(|own| json!({ "caption": own.caption, "ends": own.ends, "id": own.id, "title": own.title }));
    json!({
        "details": Vec::from_iter(details),
        "group": group,
        "has_tour": entry.meta.tour.is_some(),
        "keywords": entry.meta.keywords,
        "question": question,
        "scenarios": Vec::from_iter(scenarios),
        "slug": slug,
        "summary": summary,
        "title": title,
        "without": without,
    })
}

#[test]
fn the_page_lists_each_system_as_its_source_describes_it() {
    expect_file![FILE].assert_eq(&format!("{:#}\n", Value::from_iter(catalogue().all().map(describe))));
}
