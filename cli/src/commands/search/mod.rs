//! `quorum ask`, `quorum find`, `quorum shorten` and `quorum likelihood`.

mod ask;
pub(super) mod find;
mod likelihood;
mod shorten;

pub(super) use ask::Ask;
pub(super) use find::Find;
pub(super) use likelihood::Likelihood;
pub(super) use shorten::Shorten;

use crate::error::{Error, Result, error};
use crate::input::run::{RUN_FORMS, Run};
use crate::output::Console;
use crate::output::report::{LITERAL, PLAIN, Report};
use playground_core::recipe::Recipe;
use playground_core::script::Aliases;
use playground_core::search::{Outcome, SearchError};

/// The arguments that name a run and what is bad about it.
#[derive(clap::Args)]
struct BadRun {
    #[arg(help = format!("The run, up to its end\n{RUN_FORMS}"))]
    run: String,
    /// What is bad, as after “until” in a run text [default: the run's first broken property, or else its worst anomaly]
    #[arg(long, value_name = "CONDITION")]
    until: Option<String>,
    /// The condition must hold when the run ends, not just at some step
    #[arg(long, requires = "until")]
    at_end: bool,
}

impl BadRun {
    /// Returns the run, and the names that its text gives to nodes.
    fn open(&self, console: &mut Console<'_>) -> Result<(Recipe, Aliases)> {
        let run = Run::named(&self.run, console)?;
        Ok((run.open(console)?.session.recipe(), run.aliases()))
    }

    fn outcome(&self) -> Option<Outcome> {
        self.until.clone().map(|condition| Outcome { condition, at_end: self.at_end })
    }
}

/// Returns an error that names the option that it is about.
fn explain(error: SearchError) -> Error {
    match error {
        SearchError::Condition(error) => error!("--until, column {}: {}", error.column, error.text),
        SearchError::NothingBad => error!("{error} with --until"),
        _ => error.into(),
    }
}

/// Adds a run as text, and its link.
fn print_run(report: &mut Report, text: &str, recipe: &Recipe) {
    report.blank();
    text.lines().for_each(|line| report.line(&[(PLAIN, "  "), (PLAIN, line)]));
    report.blank();
    report.line(&[(PLAIN, "  "), (LITERAL, &recipe.to_link())]);
}
