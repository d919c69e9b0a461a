//! Checks that the base of the [split] page, which every visitor loads, has no code of a protocol or a tool.

use anyhow::{Result, ensure};

use crate::folder::read;
use crate::{function_order, split};

/// The paths under which the base may have no function.
const FORBIDDEN_CODE: [&str; 8] = [
    "playground_byzantine::",
    "playground_consensus::",
    "playground_coordination::",
    "playground_replication::",
    "playground_engine::checker::search::",
    "playground_program::call::",
    "playground_transactions::checker::",
    "playground_web::worker::server::",
];
/// The paths in `playground_web::components` under which the base may have no component. It needs their properties and a few helpers.
const FORBIDDEN_COMPONENTS: [&str; 9] = [
    "catalogue::",
    "course::editor::",
    "course::homework::",
    "course::marking::",
    "page::lab::",
    "page::lesson::LessonCard",
    "page::present::",
    "recording::",
    "tools::",
];
/// The components under those paths that mount the others.
const ALLOWED_COMPONENTS: [&str; 2] = ["recording::page::RecordingPage", "tools::kept::ToolStates"];

/// Checks the base of the last release.
pub(crate) fn check() -> Result<()> {
    let names = function_order::names(&read(&split::bindings_folder().join("base_bg.wasm"))?)?;
    check_names(&Vec::from_iter(names.iter().map(String::as_str)))
}

fn check_names(names: &[&str]) -> Result<()> {
    let has_page = names.iter().any(|name| component(name) == Some("page::Page"));
    ensure!(has_page, "the names of the base's functions are missing, or have an unknown form");
    let misplaced = Vec::from_iter(names.iter().copied().filter(|name| is_forbidden(name)).take(10));
    ensure!(misplaced.is_empty(), "the base has code that belongs in a part: {}", misplaced.join(", "));
    Ok(())
}

fn is_forbidden(name: &str) -> bool {
    match component(name) {
        Some(path) => {
            FORBIDDEN_COMPONENTS.iter().any(|own| path.starts_with(own))
                && !ALLOWED_COMPONENTS.contains(&path)
        }
        None => {
            FORBIDDEN_CODE.iter().any(|own| name.trim_start_matches('<').starts_with(own))
                || name.contains(" as playground_service::task::Task>")
        }
    }
}

/// If `name` is the function that renders a component, returns the component's path in `playground_web::components`.
fn component(name: &str) -> Option<&str> {
    name.strip_prefix("<playground_web::components::")?
        .strip_suffix(" as yew::functional::FunctionProvider>::run")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_handler_a_task_or_a_tools_component_in_the_base_is_named() {
        let render =
            |path| format!("<playground_web::components::{path} as yew::functional::FunctionProvider>::run");
        let page = render("page::Page");
        check_names(&[&page, &render("tools::kept::ToolStates"), "playground_engine::language::read"])
            .unwrap();
        for name in [
            "<playground_consensus::raft::Raft as playground_engine::protocol::Protocol>::on_message",
            "<playground_service::find::Find as playground_service::task::Task>::advance",
            &render("tools::history::HistoryTool"),
        ] {
            let error = check_names(&[&page, name]).unwrap_err().to_string();
            assert_eq!(error, format!("the base has code that belongs in a part: {name}"));
        }
    }

    #[test]
    fn a_base_without_names_does_not_pass() {
        assert!(check_names(&["", ""]).is_err());
    }
}
