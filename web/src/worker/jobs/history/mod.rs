//! Checks a run's history or an imported one for linearizability, and draws and explains the verdict.

mod data;
mod import;
mod layout;
#[cfg(test)]
mod tests;

pub use data::{
    Bar, BarEnd, BarPlace, CheckedHistory, Exported, HistoryLayout, HistoryVerdict, ImportOptions, NIL_READS,
};
pub use import::{CheckImport, CheckedImport, ImportRequest};

use super::link::session_of;
use layout::arrange;
use playground_engine::history::{self, End, Format, History, Operation, RECORDED};
use playground_engine::internal::client_name;
use playground_engine::linearizability::Misfit;
use playground_engine::protocol::Meta;
use playground_engine::session::Session;
use playground_program::Catalogue;
use playground_scene::words::{capitalised, counted};
use playground_service::history::{
    Check, Error, HintKind, Input, Report, Request, Source, Verdict, Violation,
};
use playground_service::{Status, Task};
use std::collections::HashMap;
use std::ops::Range;

/// The most steps of the checker before it gives up: some tenths of a second.
const STEPS_MAX: u64 = 3_000_000;
/// The most operations that are drawn.
const BARS_MAX: usize = 240;

/// The service's check, with the picture that the page shows of it.
pub struct CheckHistory {
    /// The check, or a run's history that does not fit its model. That is drawn nonetheless.
    check: Result<Check, (History, Misfit)>,
    /// The run that the history is of.
    session: Option<Session>,
}

impl Task for CheckHistory {
    type Request = Source;
    type Error = Error;
    type Progress = ();
    type Report = CheckedHistory;

    fn start(catalogue: Catalogue, source: Source) -> Result<Self, Error> {
        let Source::Run(recipe) = source else {
            let check = Check::start(catalogue, Request { source, steps_max: STEPS_MAX })?;
            return Ok(Self { check: Ok(check), session: None });
        };
        let session = catalogue.entry_of(&recipe).and_then(|entry| entry.open(&recipe));
        let session = session.map_err(Error::Run)?;
        let check =
            Check::new(Input::of_session(&session), STEPS_MAX).map_err(|misfit| (session.history(), misfit));
        Ok(Self { check, session: Some(session) })
    }

    fn advance(&mut self) -> Status {
        self.check.as_mut().map_or(Status::Finished, Check::advance)
    }

    fn progress(&self) {}

    fn report(&self) -> CheckedHistory {
        let (history, mut checked) = match &self.check {
            Ok(check) => (check.history(), explained(check)),
            Err((history, misfit)) => (history, unchecked(history, misfit)),
        };
        if let Some(session) = &self.session {
            add_steps(&mut checked, session, history);
        }
        checked
    }
}

/// Returns the history of a run as text. EDN is for Knossos, so it has Knossos's names for the operations.
pub(super) fn export(link: &str, is_json: bool) -> Result<Exported, String> {
    let history = session_of(link)?.history();
    let text = if is_json {
        history::write(&history, Format::JsonLines)
    } else {
        history::write(&history.with_knossos_names(), Format::Edn)
    };
    Ok(Exported { text, is_json })
}

/// Ties the bars to the steps of their run, and says which of its requests they leave out.
fn add_steps(checked: &mut CheckedHistory, session: &Session, history: &History) {
    checked.is_run = true;
    let all = session.all_operations();
    let requested = all.iter().filter(|own| own.invoked_step <= session.present()).count();
    checked.notes = left_out(session.meta(), requested, history.operations().len());
    // The number of an operation is replaced by the steps of its invocation and its return.
    let steps: HashMap<u64, (u64, Option<u64>)> = all
        .iter()
        .map(|own| (own.id.0, (own.invoked_step, own.returned.as_ref().map(|(_, step, _)| *step))))
        .collect();
    for bar in &mut checked.bars {
        let (invoked, returned) = steps.get(&bar.from_at).copied().unwrap_or_default();
        (bar.from_at, bar.to_at) = (invoked, returned);
    }
}

/// Returns whether the requests that a system's clients make by themselves are in its history. They are where the clients
/// use an object with a model.
fn records_own_requests(meta: &Meta) -> bool {
    meta.objects.is_some() || meta.operations.iter().any(|operation| operation.id == "get")
}

/// Returns the sentences that say which requests the history of a run leaves out.
fn left_out(meta: &Meta, requested: usize, recorded: usize) -> Vec<String> {
    if meta.is_program() {
        return Vec::from_iter(
            (recorded == 0)
                .then(|| "This panel lists only the requests of the workloads lin-kv and register. The other checks are under Guarantees.".into()),
        );
    }
    let listed: Vec<&str> =
        meta.operations.iter().map(|own| own.id).filter(|id| RECORDED.contains(id)).collect();
    let names = listed.join(", ");
    let mut notes = vec![];
    if listed.is_empty() {
        notes.push(
            "This panel lists operations on registers, locks and other objects that linearizability applies to. This \
             system has none, so all its requests are left out, whether you or its nodes make them. “All events” shows \
             their messages."
                .to_owned(),
        );
    } else if !records_own_requests(meta) {
        notes.push(format!(
            "This panel lists only the operations that you or the scenario request ({names}). Whatever nodes do by \
             themselves is left out; “All events” shows its messages."
        ));
    } else if recorded == 0 {
        notes.push(format!("Select a node and request an operation of it: {names}."));
    }
    if !listed.is_empty() && requested > recorded {
        notes.push(format!("Requests of other kinds than {names} are left out: {}.", requested - recorded));
    }
    notes
}

/// Returns the bars of a check, its verdict, and the sentences that explain them.
fn explained(check: &Check) -> CheckedHistory {
    let (history, report) = (check.history(), check.report());
    let Report { verdict, ok, failed, open, .. } = &report;
    let places = verdict.order().iter().zip(1..).map(|(own, number)| (own.operation, (number, own.after)));
    let stuck = verdict.violation().map(|violation| violation.operation as usize);
    let weaker = check.weaker();
    let (standing, reason) = match verdict {
        Verdict::Linearizable(_) => (HistoryVerdict::Linearizable, ORDER_EXPLANATION.into()),
        Verdict::NotLinearizable(violation) => {
            let stale_read = weaker.stale_read.as_ref().map(|sentence| format!(" {sentence}"));
            (
                HistoryVerdict::NotLinearizable,
                explain_violation(history, violation) + &stale_read.unwrap_or_default(),
            )
        }
        Verdict::NothingToCheck | Verdict::Unknown(_) => {
            (HistoryVerdict::Unknown, capitalised(&verdict.reason().unwrap_or_default()) + ".")
        }
    };
    let because = match report.operations() {
        0 => "No operation is recorded up to this step.".into(),
        all => {
            let all = counted(all, "operation");
            format!("{reason} Of {all}, {ok} succeeded, {failed} failed and {open} may still take effect.")
        }
    };
    CheckedHistory {
        standing,
        verdict: weaker.title.into(),
        because,
        notes: report.notes.iter().map(|note| note.text.clone()).collect(),
        weaker: if stuck.is_some() { weaker.for_readers() } else { vec![] },
        ..drawn(history, stuck, &places.collect())
    }
}

const ORDER_EXPLANATION: &str = "Each operation takes effect at its tick, its linearization point. In the numbered order, every \
    result is what a single, unreplicated object would return. The weaker models hold too: sequential consistency and all session \
    guarantees.";

/// Explains a violation in terms of the picture, and names the option of the import that its hint is about.
fn explain_violation(
    history: &History,
    Violation { operation, text, key, state, hint, .. }: &Violation,
) -> String {
    let process = history.operations()[*operation as usize].process;
    let (client, object) =
        (client_name(&history.processes()[process as usize]), key.as_deref().unwrap_or("the object"));
    // A number is held by a register; a lock is free, or held by somebody.
    let is = if state.starts_with(char::is_alphabetic) { "is" } else { "holds" };
    let hint = hint.as_ref().map(|hint| {
        let option = match hint.kind {
            HintKind::NeverWritten => " If so, enter it as the initial value.",
            HintKind::ReadAsNil => " Only in that case, choose to ignore reads of nil.",
            HintKind::OtherType => "",
        };
        format!(" {}{option}", capitalised(&hint.text))
    });
    format!(
        "{client}’s “{text}” can’t be linearized. The operations that returned before it can be ordered, but no valid order \
            explains its result. In the numbered order, {object} {is} {state}.{}",
        hint.unwrap_or_default()
    )
}

/// Returns the bars of a history that does not fit its model, without a verdict.
fn unchecked(history: &History, misfit: &Misfit) -> CheckedHistory {
    CheckedHistory {
        standing: HistoryVerdict::Unknown,
        verdict: "Not checked".into(),
        because: format!("These operations fit no model: {}.", misfit.wanted),
        ..drawn(history, misfit.operation, &HashMap::new())
    }
}

/// Lays out `history` with one bar per operation. If there are too many, keeps those around `about`,
/// the index of the operation that cannot be linearized, or the last ones if `about` is `None`.
fn drawn(history: &History, about: Option<usize>, places: &HashMap<u32, (u32, u32)>) -> CheckedHistory {
    let all = history.operations();
    let Range { start, end } = shown(all.len(), about);
    let bars = (start..end).map(|at| {
        let bar = bar(&all[at], places.get(&(at as u32)).copied());
        Bar { is_stuck: about == Some(at), ..bar }
    });
    let checked = CheckedHistory {
        clients: history.processes().iter().map(client_name).collect(),
        bars: bars.collect(),
        left_out: (start, all.len() - end),
        ..CheckedHistory::default()
    };
    CheckedHistory { picture: arrange(&checked), ..checked }
}

fn shown(count: usize, about: Option<usize>) -> Range<usize> {
    let end = about.map_or(count, |at| (at + BARS_MAX / 8).min(count)).max(BARS_MAX.min(count));
    end.saturating_sub(BARS_MAX)..end
}

fn bar(operation: &Operation, placed: Option<(u32, u32)>) -> Bar {
    let end = match operation.end {
        End::Ok { .. } => BarEnd::Ok,
        End::Fail { .. } => BarEnd::Fail,
        End::Unknown { .. } => BarEnd::Unknown,
    };
    Bar {
        client: operation.process,
        words: operation.to_string(),
        from: operation.invoked,
        to: operation.returned(),
        from_at: operation.source,
        to_at: None,
        end,
        placed,
        is_stuck: false,
    }
}
