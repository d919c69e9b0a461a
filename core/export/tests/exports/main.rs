//! Exports whole runs.

mod pictures;
mod text;

use all_systems::find;
use playground_core::session::Session;
use playground_export::{Export, Exported, Options, Request};
use playground_service::Task;

fn catalogue() -> playground_service::Catalogue {
    playground_service::Catalogue::without_programs(playground_core::registry::catalogue())
}

/// A run with a duplicate, a dropped message, a crash, a restart and a partition.
const FAULTS: &str = "protocol two-phase-commit
with n 2, begin-ms 0
t1 begins
duplicate t1 -> r1
drop t1 -> r2
run 2 steps
crash r1
cut t1 | r2
run 1 step
restart r1";

fn play(text: &str) -> Session {
    all_systems::parse(text).unwrap().play_with_notes(&mut |_| ()).unwrap().0.session
}

fn first_scenario(slug: &str) -> Session {
    let entry = find(slug).unwrap();
    entry.scenario(entry.scenarios[0].id).unwrap().session
}

fn start(session: &Session, options: Options) -> Result<Export, String> {
    Export::start(catalogue(), Request { run: session.recipe(), options }).map_err(|error| error.to_string())
}

fn export(session: &Session, options: Options) -> Result<Exported, String> {
    let mut task = start(session, options)?;
    task.advance_until(|_| false);
    task.report().map_err(|error| error.to_string())
}

fn text_of(session: &Session, options: Options) -> String {
    String::from_utf8_lossy(&export(session, options).unwrap().files[0]).into()
}
