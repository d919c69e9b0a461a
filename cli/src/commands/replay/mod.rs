//! `quorum replay`.

mod json;
mod summary;

use crate::args::values;
use crate::error::{Result, Status, error};
use crate::input::run::{PLAYING, RUN_FORMS, Run};
use crate::output::{Console, Page};
use crate::protocols::catalogue;
use crate::work::with_spinner;
use playground_core::script::{self, tell};
use playground_core::session::Session;
use playground_core::toolkit::vector_clock::Relation;
use playground_core::view::{Cone, StepKind, StepView};

const EXAMPLES: &str = "\
Examples:
  quorum replay raft/figure-8
  quorum replay raft/figure-8 --past 40
  quorum replay raft/figure-8 --text --output my-run.txt
  quorum replay my-run.txt --tell
  quorum replay my-run.txt | tail -n 1 | jq .verdicts";

/// The number of steps that are fetched at once.
const BATCH_STEPS: u64 = 1_000;

/// Play a run and print its steps and verdicts
///
/// The JSON is one object a line: one for each step, then one for the end, with fingerprint, steps, time_us, verdicts,
/// anomalies, and the requests that are unanswered.
///
/// The verdict on a property is holds, broken, or not-guaranteed if the run has violated one of its assumptions. Anomalies,
/// such as a lost acknowledged write, are listed also where the design allows them.
///
/// A line of a run text that does less than it seems to say gets a note: on standard error or, with --tell, under the line.
#[derive(clap::Args)]
#[command(after_help = EXAMPLES)]
pub(crate) struct Replay {
    #[arg(help = format!("The run; for a protocol, its first scenario\n{RUN_FORMS}"))]
    run: String,
    /// Print only the causal past of a step: what its node did before, what sent the messages that arrived there, and so on
    #[arg(long, value_name = "STEP", value_parser = values::step)]
    past: Option<u64>,
    /// Print JSON, also on a terminal
    #[arg(long, overrides_with = "summary", help_heading = "Output")]
    json: bool,
    /// Print the summary, also in a pipe
    #[arg(long, overrides_with = "json", help_heading = "Output")]
    summary: bool,
    /// Print the summary with every step; otherwise that of a long run has only the notable ones
    #[arg(long, conflicts_with = "json", help_heading = "Output")]
    all_steps: bool,
    /// Print the run in the run language; playing that text gives the same run
    #[arg(long, conflicts_with_all = ["tell", "past", "json", "summary", "all_steps"], help_heading = "Output")]
    text: bool,
    /// Print the run's text with what each line did under it, after “>”, as `quorum test` expects it
    #[arg(long, conflicts_with_all = ["past", "json", "summary", "all_steps", "open"], help_heading = "Output")]
    tell: bool,
}

impl Replay {
    pub(super) fn run(&self, console: &mut Console<'_>) -> Result<Status> {
        let run = Run::named(&self.run, console)?;
        if self.text {
            let text = text_of(&run, console)?;
            console.print_user_text(&text)?;
        } else if self.tell {
            let (text, name) = match run {
                Run::Text { text, name } => (text, name),
                _ => (text_of(&run, console)?, "the run".into()),
            };
            let told = with_spinner(console.environment, PLAYING, || tell(&catalogue(), &text));
            console.print_user_text(&told.map_err(|error| error!("{name}, {error}"))?)?;
        } else {
            let opened = run.open(console)?;
            console.offer(|| Some(Page::run_at(&opened.session.recipe(), opened.opens_at)));
            let mut played = Played::new(opened.session, self.past)?;
            if self.summary || self.all_steps || console.environment.is_terminal && !self.json {
                summary::print(console, &mut played, self.all_steps)?;
            } else {
                json::print(console, &mut played)?;
            }
        }
        Ok(Status::Success)
    }
}

/// Returns a run in the run language.
fn text_of(run: &Run, console: &mut Console<'_>) -> Result<String> {
    let opened = run.open(console)?;
    let recipe = opened.session.recipe();
    console.offer(|| Some(Page::run_at(&recipe, opened.opens_at)));
    Ok(script::write(catalogue().entry_of(&recipe)?, &recipe, opened.opens_at)?)
}

/// A run at its last step.
struct Played {
    session: Session,
    /// The step of `--past`, and its causal past.
    past: Option<(u64, Cone)>,
}

impl Played {
    fn new(mut session: Session, past_of: Option<u64>) -> Result<Self> {
        session.seek(session.recipe().length);
        let cone = |step| {
            let cone = Cone::over(&session.events(), step);
            cone.map(|cone| (step, cone)).ok_or_else(|| error!("nothing happened at a node in step {step}"))
        };
        let past = past_of.map(cone).transpose()?;
        Ok(Self { session, past })
    }

    /// Calls `visit` with the selected steps, a batch at a time, so that a long run is never in memory at once.
    fn visit_steps(&mut self, mut visit: impl FnMut(&Session, Vec<StepView>) -> Result<()>) -> Result<()> {
        let end = self.session.present() + 1;
        for first in (1..end).step_by(BATCH_STEPS as usize) {
            let mut steps = self.session.steps(first..end.min(first + BATCH_STEPS));
            if let Some((_, past)) = &self.past {
                steps.retain(|step| {
                    let relation = step.node.map(|node| past.relation_of(step.step, node));
                    matches!(relation, Some(Relation::Before | Relation::Equal))
                        && step.kind != StepKind::Dropped
                });
            }
            visit(&self.session, steps)?;
        }
        Ok(())
    }
}
