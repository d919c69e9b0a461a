//! Combines the files of one of Maelstrom's runs into a recording.

use super::folder::{Folder, HISTORY_EDN, JOURNAL, LOG, NODE_LOGS, RESULTS};
use super::history::History;
use super::journal::Journal;
use super::operations::{UNNAMED_CODE, lacks_poll_result, mark_final};
use super::setup::Sources;
use super::{Error, Overrides, ending, network};
use playground_recording::file::DURATION_MAX_US;
use playground_recording::text::counted;
use playground_recording::{Ending, EndpointId, LogLine, Outcome, Recording};

/// Maximum number of log lines. Each node has an equal share.
const LOG_LINES_MAX: usize = 500_000;
/// Maximum total size of the imported node logs, in bytes, divided equally among the nodes.
const LOG_BYTES_MAX: usize = 32 << 20;

pub(super) fn recording(folder: &Folder<'_>, overrides: &Overrides) -> Result<Recording, Error> {
    let error = |message| Error::new(folder.path, message);
    let mut history = History::read(folder)?;
    let journal = Journal::read(folder);
    let sources = Sources::new(folder, &history, &journal, overrides);
    let log = folder.text(LOG);
    let mut recording = sources.empty_recording().map_err(|message| match ending::crash_sentence(&log) {
        Some(crash) => error(format!("{message}. {crash}")),
        None => error(message),
    })?;
    let worker_count = sources.worker_count().map_err(error)?;

    mark_final(&mut history, recording.setup.workload, worker_count);
    for operation in &mut history.operations {
        let worker = operation.process as usize % worker_count;
        operation.node = EndpointId((worker % recording.endpoints.len()) as u32);
    }
    recording.warnings.extend(warnings(folder, &history));
    recording.operations = history.operations;
    recording.duration_us = history.end_us;
    recording.ending = if history.is_complete { Ending::Completed } else { Ending::Interrupted };
    recording.setup.topology = network::topology(&recording, &journal.topology);
    network::add_partitions(&mut recording, &history.partitions).map_err(error)?;
    if !history.is_untimed
        && let Err(reason) = add_journal(&mut recording, journal)
    {
        recording.warnings.push(format!("No messages are shown or counted, because {reason}."));
    }
    add_logs(&mut recording, folder);
    ending::add_logged_errors(&mut recording, &log);
    if recording.operations.is_empty() && log.contains("\t:invoke\t") {
        if recording.messages.is_empty() && recording.ending == Ending::Interrupted {
            return Err(error(format!("{LOG} shows operations, but {HISTORY_EDN} is missing or empty")));
        }
        recording
            .warnings
            .push(format!("The operations in {LOG} are not checked: {HISTORY_EDN} is missing or empty."));
    }
    Ok(recording)
}

fn warnings(folder: &Folder<'_>, history: &History) -> Vec<String> {
    let mut warnings = vec![];
    if folder.has_lfs_pointers {
        warnings.push("Some files are only Git LFS pointers. `git lfs pull` fetches them.".into());
    }
    if history.missing_count > 0 {
        let missing = counted(history.missing_count, "operation");
        warnings.push(format!("The history lacks {missing} that {RESULTS} counts."));
    }
    if history.operations.iter().any(lacks_poll_result) {
        warnings.push(
            "Maelstrom left the final polls' results out of history.edn. Add test.jepsen or history.txt."
                .into(),
        );
    }
    if history.is_untimed {
        warnings.push(
            "The history has no times. Its events are shown in order, 1 ms apart and without messages, so times and \
             latencies mean nothing."
                .into(),
        );
    }
    if history.operations.iter().any(|own| matches!(own.outcome, Outcome::Error { code: UNNAMED_CODE, .. })) {
        warnings.push(format!("Error codes that Maelstrom does not define are shown as {UNNAMED_CODE}."));
    }
    warnings
}

/// Moves the history to the journal's clock and adds the messages, or says why the journal is unusable.
fn add_journal(recording: &mut Recording, journal: Journal) -> Result<(), String> {
    let origin_us = if recording.operations.is_empty() {
        Some(0)
    } else {
        network::history_origin_us(recording, &journal)
    };
    // A journal may break off while the nodes are being stopped. An earlier end would falsify counts and evidence.
    let covers_history =
        origin_us.is_some_and(|origin_us| origin_us + recording.duration_us < journal.end_us);
    match &journal.defect {
        Some(defect) if !covers_history => return Err(defect.clone()),
        Some(defect) => recording.warnings.push(format!("The last messages are left out, because {defect}.")),
        None if journal.sends.is_empty() => return Err(format!("{JOURNAL} is missing or empty")),
        None => {}
    }
    let origin_us = origin_us.ok_or("the journal has none of the history's requests")?;
    if journal.end_us.max(origin_us + recording.duration_us) > DURATION_MAX_US {
        return Err("the journal's times are out of range".into());
    }
    let operations = recording.operations.iter_mut().map(|own| (&mut own.invoked_us, &mut own.completed_us));
    let faults = recording.faults.iter_mut().map(|own| (&mut own.start_us, &mut own.end_us));
    for (start_us, end_us) in operations.chain(faults) {
        *start_us += origin_us;
        *end_us = end_us.map(|end_us| end_us + origin_us);
    }
    recording.duration_us += origin_us;
    if journal.sends.iter().any(|sent| sent.is_truncated) {
        recording
            .warnings
            .push("The journal is large, so some messages keep only their type and ids.".into());
    }
    network::add_messages(recording, journal);
    Ok(())
}

/// Adds each node's standard error log to `recording`. Only the tail of a long log is kept, since that is where a crash is reported.
fn add_logs(recording: &mut Recording, folder: &Folder<'_>) {
    let nodes: Vec<_> = recording.nodes().collect();
    let mut is_shortened = false;
    for &node in &nodes {
        let text = folder.text(&format!("{NODE_LOGS}/{}.log", recording.name(node)));
        let (start, mut bytes) = (recording.logs.len(), 0);
        for (count, line) in text.lines().rev().enumerate() {
            bytes += line.len();
            if count == LOG_LINES_MAX / nodes.len() || bytes > LOG_BYTES_MAX / nodes.len() {
                is_shortened = true;
                break;
            }
            recording.logs.push(LogLine { node, time_us: None, text: line.into() });
        }
        recording.logs[start..].reverse();
    }
    if is_shortened {
        recording.warnings.push("The nodes' logs are long, so only their ends are kept.".into());
    }
}
