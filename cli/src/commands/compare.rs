//! `quorum compare`.

use super::steps;
use crate::error::{Error, Result, Status};
use crate::input::run::{RUN_FORMS, Run};
use crate::output::report::{PLAIN, Report, STRONG};
use crate::output::{Console, FormatOptions};
use crate::protocols::catalogue;
use playground_core::recipe::Recipe;
use playground_core::session::Session;
use playground_course::difference::Alignment;
use playground_course::pair::Follower;
use playground_service::Task;
use playground_service::compare::{Difference, Event, FirstDifference, Request};
use playground_service::pair::{Outcome, divergence, outcomes};
use serde_json::{Value, json};

const EXAMPLES: &str = "\
Examples:
  quorum compare raft/figure-8 raft/figure-8-twin
  quorum compare before.txt after.txt
  quorum compare raft/with-and-without-pre-vote";

const SIDES: [&str; 2] = ["first", "second"];

/// Find the first event in which two runs differ
///
/// Two events differ in what happens, in their time, in the messages that they send, or in their node's state afterwards.
/// Waiting and changing the seed are no events. For a pair, the summary begins with the outcome of each side. The exit status is 0 with or without a difference.
#[derive(clap::Args)]
#[command(after_help = EXAMPLES)]
pub(crate) struct Compare {
    #[arg(help = format!("One run\n{RUN_FORMS}"))]
    first: String,
    /// The other run. Leave it out if the first is a pair
    second: Option<String>,
    #[command(flatten)]
    format: FormatOptions,
}

impl Compare {
    pub(super) fn run(&self, console: &mut Console<'_>) -> Result<Status> {
        let mut open = |word: &str| Run::named(word, console)?.open(console).map(|own| own.session);
        let mut first = open(&self.first)?;
        let (second, pair) = match &self.second {
            Some(second) => (open(second)?.recipe(), None),
            None => play_pair(&mut first).map(|(second, summary)| (second, Some(summary)))?,
        };
        let request = Request { runs: [first.recipe(), second] };
        let slugs = request.runs.each_ref().map(|run| run.protocol.clone());
        let mut task = FirstDifference::start(catalogue(), request).map_err(Error::Message)?;
        task.advance_until(|_| false);
        let result = task.report();
        let difference = result.difference().map_err(|reason| Error::Message(reason.into()))?;
        if self.format.wants_summary(console) {
            let alignment = task.into_alignment().expect("the runs have been compared");
            console.report(|report| {
                if let Some(pair) = &pair {
                    pair.add_to(report);
                }
                report.paragraph(STRONG, &format!("{} {}", result.headline, result.sentence));
                add_details(report, &slugs, &alignment);
            })?;
        } else {
            console.print_json(json!({
                "difference": difference.map(difference_json),
                "end_times_us": result.end_times.map(|time| time.us()),
            }))?;
        }
        Ok(Status::Success)
    }
}

/// The outcome of each side of a pair, and the sentences about the first difference that matters.
struct PairSummary {
    outcomes: [Outcome; 2],
    divergence: Option<String>,
}

/// Plays the second side of a pair to the end of the first, and returns its run.
fn play_pair(first: &mut Session) -> Result<(Recipe, PairSummary)> {
    let not_a_pair =
        || Error::Message("this run is not a pair: name a second run, or add a line “compare with”".into());
    let (mut follower, mut second) = Follower::open(catalogue(), first)?.ok_or_else(not_a_pair)?;
    let start = first.time_of(0);
    let divergence = divergence(first, &mut second, &mut follower, start);
    let divergence =
        divergence.map(|own| format!("The first difference that matters is at {}. {}", own.at, own.text));
    let outcomes = outcomes([first, &second], &follower, first.now());
    Ok((second.recipe_here(), PairSummary { outcomes, divergence }))
}

impl PairSummary {
    fn add_to(&self, report: &mut Report) {
        for outcome in &self.outcomes {
            report.heading(&outcome.title);
            for line in outcome.harm.clone().into_iter().chain(outcome.details()) {
                report.paragraph(PLAIN, &format!("  {line}"));
            }
        }
        if let Some(text) = &self.divergence {
            report.heading(text);
        }
        report.heading("Event by event");
    }
}

/// Adds the differing event of each run, or else which run ends earlier.
fn add_details(report: &mut Report, slugs: &[String; 2], alignment: &Alignment) {
    let Some(difference) = &alignment.difference else {
        if let Some(side) = alignment.ends_first {
            report.paragraph(PLAIN, &format!("The {} run ends earlier.", SIDES[side]));
        }
        return;
    };
    for (side, event) in difference.events.iter().enumerate() {
        report.heading(&format!("In the {} run", SIDES[side]));
        match event {
            Some(event) => steps::table(report, &slugs[side], std::slice::from_ref(event)),
            None => report.paragraph(PLAIN, "  Nothing more happens."),
        }
        if let Some(effect) = difference.kind.effect(side) {
            report.paragraph(PLAIN, &format!("  {effect}."));
        }
    }
}

fn difference_json(Difference { kind, events }: &Difference) -> Value {
    let event = |Event { step, at, text, effect }: &Event| json!({ "step": step, "time_us": at.us(), "text": text, "effect": effect });
    json!({ "kind": kind, "events": events.each_ref().map(|own| own.as_ref().map(event)) })
}
