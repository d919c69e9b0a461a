//! Plays the run that follows each item under "What to try" in a protocol's `about.md`. The run's `until` lines and recorded
//! `>` lines check the outcome that the item describes.
//!
//! To update the `>` lines, run `cargo xtask generate protocols`.

use crate::support::entries;
use all_systems::tell;
use expect_test::expect_file;
use std::fs;
use std::path::Path;

const OPENING_FENCE: &str = "  ```text\n";
const CLOSING_FENCE: &str = "  ```\n";

/// Returns a list item with the runs in its fenced blocks played again.
fn replayed(item: &str) -> Result<String, String> {
    let title = item.lines().next().unwrap_or_default();
    let mut parts = item.split(OPENING_FENCE);
    let mut played = parts.next().unwrap_or_default().to_owned();
    if played == item {
        return Err(format!("“{title}” has no run"));
    }
    for part in parts {
        let (run, prose) =
            part.split_once(CLOSING_FENCE).ok_or(format!("“{title}”: a block is not closed"))?;
        let run: String = run.lines().flat_map(|line| [line.trim_start(), "\n"]).collect();
        if !run.lines().any(|line| line.starts_with("show ")) {
            return Err(format!("“{title}”: the run does not show its outcome"));
        }
        let told = tell(&run).map_err(|error| format!("“{title}”, {error}"))?;
        played += OPENING_FENCE;
        played.extend(told.lines().flat_map(|line| ["  ", line, "\n"]));
        played += CLOSING_FENCE;
        played += prose;
    }
    Ok(played)
}

fn check(path: &Path) -> Result<(), String> {
    let text = fs::read_to_string(path).map_err(|error| error.to_string())?;
    let (heading, list) = text.split_once("\n- ").ok_or("there is nothing to try")?;
    let items: Vec<String> =
        list.split("\n- ").map(|item| replayed(&format!("{item}\n"))).collect::<Result<_, _>>()?;
    let played = format!("{heading}\n- {}", items.join("- ")).trim_end().to_owned() + "\n";
    expect_file![path].assert_eq(&played);
    Ok(())
}

#[test]
fn everything_to_try_has_a_run_with_the_recorded_outcome() {
    let problems: Vec<String> = entries()
        .filter(|entry| entry.meta.group != "Examples")
        .filter_map(|entry| {
            let path = crate::support::protocol_folder(entry.meta.slug).join("about.md");
            check(&path).err().map(|problem| format!("{}: {problem}", entry.meta.slug))
        })
        .collect();
    assert!(problems.is_empty(), "{}", problems.join("\n"));
}
