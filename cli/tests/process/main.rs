//! Tests that run the `quorum` binary as a process. They are one program, so that it is linked once.

mod arguments;
mod commands;
mod declarations;
mod exercises;
mod export;
mod grade;
mod input;
mod json_fields;
mod lab;
mod lesson;
mod limits;
mod linearizable;
#[cfg(unix)]
mod maelstrom;
mod manual;
mod merge;
#[cfg(unix)]
mod open;
mod output_file;
mod programs;
mod recorded_runs;
mod search;
mod site;
mod stored;
mod summaries;
mod support;
mod sweep;
#[cfg(unix)]
mod terminal;
mod transactions;
mod warnings;
