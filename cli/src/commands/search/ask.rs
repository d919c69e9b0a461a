//! `quorum ask`.

use super::find::{Resources, search};
use crate::error::{Result, Status, error};
use crate::input::setup::Setup;
use crate::output::report::{FAINT, LITERAL, PLAIN, cell};
use crate::output::{Console, FormatOptions};
use playground_service::questions::{self, Question};
use serde_json::json;

const EXAMPLES: &str = "\
Examples:
  quorum ask raft
  quorum ask raft two-leaders
  quorum ask raft 'Can a committed entry be lost?'";

/// List the questions of a system, or answer one
///
/// A question stands for a search with its own parameters and bounds. For another condition, or to continue a run, use
/// `quorum find`. The exit status is 0 whatever the answer.
#[derive(clap::Args)]
#[command(after_help = EXAMPLES)]
pub(crate) struct Ask {
    /// A system's slug, or a program's file
    system: String,
    /// A question's id, or its whole text [default: list them]
    question: Option<String>,
    #[command(flatten)]
    resources: Resources,
    #[command(flatten)]
    format: FormatOptions,
}

impl Ask {
    pub(in crate::commands) fn run(&self, console: &mut Console<'_>) -> Result<Status> {
        let Setup { entry, run, .. } = Setup::new(&self.system, None, console)?;
        if run.is_some() {
            return Err(error!(
                "a question is about a system, not a run: to continue “{}”, use quorum find",
                self.system
            ));
        }
        let explain = |error| error!("{}: {error}", self.system);
        let Some(name) = &self.question else {
            self.print_list(&questions::list(entry).map_err(explain)?, console)?;
            return Ok(Status::Success);
        };
        let question = questions::named(entry, name).map_err(explain)?;
        let request = question.request(entry).map_err(explain)?;
        let outcome = search(entry, request, &self.resources, console)?;
        outcome.print(None, console, &self.format)
    }

    fn print_list(&self, questions: &[Question], console: &mut Console<'_>) -> Result<()> {
        if !self.format.wants_summary(console) {
            let listed = |own: &Question| json!({ "id": own.id, "question": own.question, "condition": own.condition });
            return console
                .print_json(json!({ "questions": questions.iter().map(listed).collect::<Vec<_>>() }));
        }
        console.report(|report| {
            report.table(questions.iter().map(|own| [cell(LITERAL, &own.id), cell(PLAIN, &own.question)]));
            if questions.is_empty() {
                report.paragraph(
                    FAINT,
                    "No questions. To search for a condition of your own, use quorum find.",
                );
            }
        })
    }
}
