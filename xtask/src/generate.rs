//! `cargo xtask generate`: rewrites the generated files, and the snapshots that cover the catalogue.
//!
//! The names of the built-in programs come first, because the adapter of programs is compiled with them. Every other file is written by the test
//! that checks it, except the pictures of link previews.

use std::fs;
use std::path::PathBuf;

use anyhow::{Context, Result};

use crate::check_steps::{FULL_TEST, native_test};
use crate::command::{root, run};

const SYSTEMS: &str = "core/program/systems";
/// Path of the generated list of built-in programs.
const NAMES: &str = "core/program/src/program_names.in";

/// A named group of tests that regenerate files when `UPDATE_EXPECT` is set.
pub(crate) struct Part {
    /// The name that selects this group in `cargo xtask generate`.
    pub(crate) name: &'static str,
    /// The options of `cargo test` that select the test programs.
    targets: &'static [&'static str],
    /// The names of the test functions.
    tests: &'static [&'static str],
}

/// The groups of generated files, in order. The docs need the catalogue's thumbnails. Lessons come last, because they fail most often.
/// Lessons have two groups, because the vote page's files are made from the prechecked files.
pub(crate) const PARTS: [Part; 6] = [
    Part {
        name: "protocols",
        targets: &["--test=all", "--test=portable", "--test=learner", "--test=searches"],
        tests: &[
            "each_prepared_pair_has_the_outcome_that_its_text_claims",
            "every_script_is_played_as_it_is_written",
            "rules_read_as_they_are_written_down",
            "everything_to_try_has_a_run_with_the_recorded_outcome",
            "each_tour_reads_as_it_is_written_down",
            "random_faults_find_these_twins",
            "the_model_checker_finds_these_twins",
            "the_model_checker_finds_nothing_with_the_rules_in_place",
            "the_model_checker_has_seen_every_state_of_a_random_run_within_its_bounds",
            "every_situation_has_names_that_agree_and_comes_true_somewhere",
            "a_label_or_value_that_cannot_exist_is_refused_at_once",
            "questions_parse_or_get_these_suggestions",
            "unseen_questions_parse_or_get_these_suggestions",
            "scenarios_end_in_the_same_state_everywhere",
            "each_phase_has_a_stop_with_its_sentence",
            "every_operation_of_every_system_gets_useful_arguments",
            "each_system_has_three_to_five_main_actions_and_repair_undoes_their_faults",
        ],
    },
    Part {
        name: "programs",
        targets: &["--test=all", "--test=programs"],
        tests: &[
            "scenarios_end_in_the_recorded_state",
            "scenarios_end_with_their_recorded_figures_and_verdicts",
        ],
    },
    Part {
        name: "catalogue",
        targets: &["--test=all", "--test=programs", "--test=pictures"],
        tests: &[
            "every_twin_has_a_scenario_that_breaks_nothing_with_the_rule_in_place",
            "every_question_gets_the_answer_that_its_reason_explains",
            "the_catalogue_shows_each_system_by_its_current_figure",
            "the_page_begins_with_the_current_first_screen_of_each_system",
            "each_scenario_has_a_current_poster_and_is_whole_in_a_frame_of_any_width",
            "the_manual_shows_each_real_failure_by_its_current_figure",
            "the_page_lists_each_system_as_its_source_describes_it",
            "the_search_of_the_site_knows_every_system_scenario_and_question",
        ],
    },
    Part {
        name: "docs",
        // `--lib` would also compile the unit tests of the crates that have none.
        targets: &["--tests"],
        tests: &[
            "the_pages_of_the_systems_match_the_catalogue",
            "the_pages_of_the_real_failures_match_their_lessons",
            "the_page_of_the_api_matches_the_type_declarations",
            "the_page_of_options_matches_the_help",
            "the_documentation_plays_as_it_is_written",
        ],
    },
    Part {
        name: "lessons",
        targets: &["--test=learner"],
        tests: &[
            "each_lesson_matches_its_listing_handout_and_prechecked_file_and_its_tasks_say_what_is_missing",
        ],
    },
    Part {
        name: "lessons",
        targets: &["--test=learner"],
        tests: &["each_lesson_with_questions_has_the_file_that_its_slides_name"],
    },
];

/// Regenerates the files of the `Part` named `only`, or of every part if it is `None`.
pub(crate) fn write(only: Option<&str>) -> Result<()> {
    let stored = fs::read_to_string(root().join(NAMES))?;
    let current = program_names(&stored)?;
    // Writing the same text again would recompile the adapter.
    if current != stored {
        fs::write(root().join(NAMES), current)?;
    }
    for part in PARTS.iter().filter(|part| only.is_none_or(|name| name == part.name)) {
        let mut command = native_test(&FULL_TEST);
        // With `CHAOS_OF`, a snapshot would lose the other systems.
        command.env("UPDATE_EXPECT", "1").env_remove("CHAOS_OF").env_remove("CHAOS_SEEDS");
        run(command.args(part.targets).arg("--").args(part.tests))?;
        if part.name == "docs" {
            // The pictures are made from the thumbnails and the systems' pages.
            crate::previews::update_pictures()?;
        }
    }
    println!("The files are up to date. Read `git diff`: every changed line must follow from your change.");
    Ok(())
}

/// Returns the path to the source file of the built-in program `slug`.
pub(crate) fn program_path(slug: &str) -> PathBuf {
    root().join(SYSTEMS).join(format!("{slug}.js"))
}

/// Generates up-to-date contents for [`NAMES`]. Programs already in `stored`, the old contents, keep their order; new ones go last.
fn program_names(stored: &str) -> Result<String> {
    let mut slugs = vec![];
    for file in fs::read_dir(root().join(SYSTEMS))? {
        slugs.extend(file?.file_name().to_string_lossy().strip_suffix(".js").map(String::from));
    }
    slugs.sort();
    slugs.sort_by_key(|slug| stored.find(&format!("({slug:?},")).unwrap_or(usize::MAX));
    let mut text = format!(
        "// Generated from {SYSTEMS}/ by `cargo xtask generate`, which keeps the order of these lines.\n[\n"
    );
    for slug in slugs {
        let source = fs::read_to_string(program_path(&slug))?;
        let title = title_of(&source).with_context(|| {
            format!("{SYSTEMS}/{slug}.js: wanted a line `title: \"…\",` in `export default`, indented by two spaces")
        })?;
        text += &format!("    ({slug:?}, {title:?}),\n");
    }
    Ok(text + "]\n")
}

/// Reads a program's title without running the program. A test of the core compares the result with the loaded program's title.
fn title_of(source: &str) -> Option<&str> {
    let (_, exported) = source.split_once("export default")?;
    exported.lines().find_map(|line| line.strip_prefix("  title: \"")?.strip_suffix("\","))
}

#[cfg(test)]
mod tests {
    use walkdir::WalkDir;

    use super::*;

    #[test]
    fn the_list_names_every_program_of_the_folder() {
        let stored = fs::read_to_string(root().join(NAMES)).unwrap();
        assert_eq!(program_names(&stored).unwrap(), stored, "run `cargo xtask generate`");
    }

    #[test]
    fn listed_programs_stay_first_and_a_removed_program_is_dropped() {
        let names = program_names(r#"("swim", "Old"), ("removed", "Removed"), ("chord", "Chord")"#).unwrap();
        let first = Vec::from_iter(names.lines().skip(2).take(2).map(str::trim));
        assert_eq!(first, [r#"("swim", "SWIM"),"#, r#"("chord", "Chord"),"#]);
    }

    /// Catches stale test names in `PARTS`, which `cargo test` would silently ignore.
    #[test]
    fn every_listed_test_exists() {
        let files =
            ["cli", "core", "tests/docs"].into_iter().flat_map(|name| WalkDir::new(root().join(name)));
        let sources = files.flatten().filter(|file| file.path().extension() == Some("rs".as_ref()));
        let code = String::from_iter(sources.map(|file| fs::read_to_string(file.path()).unwrap()));
        for test in PARTS.iter().flat_map(|part| part.tests) {
            assert!(code.contains(&format!("fn {test}(")), "there is no test {test}");
        }
    }
}
