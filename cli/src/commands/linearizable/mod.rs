//! `quorum linearizable`.

mod check;
mod json;
mod options;
mod summary;
mod typed;

use crate::error::{Result, Status, error};
use crate::input::file::text_of;
use crate::input::history::{HistoryOptions, read_history};
use crate::output::text::alternatives;
use crate::output::{Console, FormatOptions};
use crate::work::{self, TimeLimit};
use check::Check;
use playground_core::history::{INPUT_BYTES_MAX, NilReads};
use playground_core::linearizability::ModelKind;
use playground_exercise::history::{self, History};
use playground_service::history::{Input, Options};
use std::path::PathBuf;

const EXAMPLES: &str = "\
Examples:
  quorum linearizable exercise.txt
  quorum linearizable history.edn --model cas-register
  quorum linearizable jepsen.log --model register --init 0 --nil-reads value
  quorum linearizable ops.jsonl --model kv --time-limit 5m | jq -e .linearizable";

/// Check a history of client operations for linearizability
///
/// Sequential consistency and the session guarantees are checked too. The exit status is 0 for any verdict. It is 2 for unusable input, which includes a history in which no answer could be wrong.
#[derive(clap::Args)]
#[command(after_help = EXAMPLES)]
pub(crate) struct Linearizable {
    /// Jepsen's history.edn, history.txt or jepsen.log, JSON lines or a JSON array of events, or Porcupine's operations with
    /// call and return times, or an exercise typed as “P1: W(x)1 R(y)0”; - reads standard input
    file: PathBuf,
    /// The object that the clients used. Only a typed history needs none
    #[arg(long, value_parser = options::model())]
    model: Option<ModelKind>,
    /// The initial value, in EDN: 0, '"a"', '[1 2]', or held for a lock [default: nil, 0 for a counter, an empty queue or set, a
    /// free lock]
    #[arg(long, value_name = "VALUE", value_parser = options::initial_value)]
    init: Option<String>,
    /// What a successful read of nil means
    #[arg(long, value_name = "MODE", default_value = "auto", value_parser = options::nil_reads())]
    nil_reads: NilReads,
    #[command(flatten)]
    history: HistoryOptions,
    #[command(flatten)]
    time_limit: TimeLimit,
    #[command(flatten)]
    output: FormatOptions,
}

impl Linearizable {
    pub(super) fn run(&self, console: &mut Console<'_>) -> Result<Status> {
        let bytes = read_history(&self.file, console.input, INPUT_BYTES_MAX)?;
        let text = text_of(&self.file, &bytes, "a history")?;
        let imported = self.model.map(|model| self.import(&bytes, model));
        let input = match imported {
            Some(Ok(input)) => input,
            Some(Err(why)) => return self.answer_typed(&self.read_typed(&text).map_err(|_| why)?, console),
            None => return self.answer_typed(&self.read_typed(&text)?, console),
        };
        let check =
            Check::run(self.file.display().to_string(), input, console.environment, &self.time_limit)?;
        if self.output.wants_summary(console) {
            console.report(|report| summary::write(report, &check))?;
        } else {
            console.print_json(json::result(&check))?;
        }
        Ok(work::status(check.partial))
    }

    fn read_typed(&self, text: &str) -> Result<History> {
        let name = self.file.display();
        if self.history.format_of(&self.file).is_some() || text.contains('{') || text.contains(":invoke") {
            let models = alternatives(&ModelKind::ALL.map(|model| model.id().into()));
            return Err(error!("linearizable wants --model: {models}"));
        }
        history::read(text).map_err(|error| error!("{name}: {error}"))
    }

    fn answer_typed(&self, history: &History, console: &mut Console<'_>) -> Result<Status> {
        if self.init.is_some() {
            return Err(error!(
                "a typed history states its initial value in a line such as “initially 0”, and not with --init"
            ));
        }
        let answer = history.answer();
        if self.output.wants_summary(console) {
            console.report(|report| typed::write(report, history, &answer))?;
        } else {
            console.print_json(typed::json(history, &answer))?;
        }
        Ok(Status::Success)
    }

    fn import(&self, bytes: &[u8], model: ModelKind) -> Result<Input> {
        let name = self.file.display();
        let options = Options {
            model,
            initial: self.init.clone(),
            nil_reads: self.nil_reads,
            order: self.history.order,
            format: self.history.format_of(&self.file),
        };
        Input::of_text(bytes, &options).map_err(|error| error!("{name}: {error}"))
    }
}
