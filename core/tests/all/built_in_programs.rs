//! The systems that are programs, as members of the catalogue.
//!
//! Their links carry no source, so a changed fingerprint can mean that existing links now open different runs.

use crate::support::built_in_programs;
use all_systems::find;
use expect_test::expect_file;
use playground_core::recipe::Recipe;
use playground_program::ProgramSource;
use playground_program::catalogue::PROGRAM_NAMES;
use std::fmt::Write;

#[test]
fn each_loads_under_its_name_and_has_the_texts_of_a_card() {
    for &(slug, title) in PROGRAM_NAMES {
        let meta = find(slug).unwrap().meta;
        assert_eq!((meta.slug, meta.title), (slug, title));
        assert_eq!(all_systems::parse(&format!("protocol {title}")).unwrap().begins(), &Recipe::new(slug));
        assert!(meta.question.ends_with('?') && meta.without.ends_with('.'), "{slug}");
    }
}

/// An end-to-end test compares the same file with the npm package, whose interpreter is wasm.
#[test]
fn scenarios_end_in_the_recorded_state() {
    let mut found = String::new();
    for entry in built_in_programs() {
        for scenario in entry.scenarios {
            let mut session = entry.scenario(scenario.id).unwrap().session;
            let steps = session.seek(session.length());
            writeln!(found, "{}/{} {steps} {:016x}", entry.meta.slug, scenario.id, session.fingerprint())
                .unwrap();
        }
    }
    expect_file!["built_in_programs.txt"].assert_eq(&found);
}

#[test]
fn a_link_names_the_slug_and_a_copy_of_the_source_is_another_program() {
    assert_eq!(Recipe::new("swim").to_link().len(), Recipe::new("raft").to_link().len());
    let text = include_str!("../../program/systems/swim.js");
    assert_eq!(
        playground_quickjs::catalogue(&[]).load(text).unwrap().entry.meta.slug,
        ProgramSource::slug_of(text)
    );
}

#[test]
fn a_misspelt_name_gets_a_suggestion() {
    let error = all_systems::parse("protocol hash-rign").err().unwrap().to_string();
    let slugs = Vec::from_iter(PROGRAM_NAMES.iter().map(|(slug, _)| *slug)).join(", ");
    assert!(error.ends_with(&format!("{slugs} (did you mean “hash-ring”?)")), "{error}");
}
