//! The history tool's reducer, which also decides what the worker does next.

use crate::worker::client::WorkerEvent;
use crate::worker::messages::{CheckedHistory, ImportOptions, Reply};
use crate::worker::viewport::{DiagramDrawing, Viewport};
use std::rc::Rc;
use yew::Reducible;

/// The open tab, the user's choices, and the worker's results.
#[derive(Clone, PartialEq, Default)]
pub(super) struct HistoryState {
    /// The id of the run that the results belong to.
    pub(super) run_id: u32,
    pub(super) tab: Tab,
    /// The check of the run's history.
    pub(super) run_result: Option<Rc<CheckedHistory>>,
    /// The check of the imported history.
    pub(super) import_result: Option<Rc<CheckedHistory>>,
    pub(super) options: ImportOptions,
    /// The file that is imported in place of the typed text.
    pub(super) file: Option<Rc<HistoryFile>>,
    pub(super) exported: Option<Rc<Exported>>,
    /// The space-time diagram of the run.
    pub(super) diagram: Option<Rc<DiagramDrawing>>,
    /// The message about the last error.
    pub(super) error: Option<String>,
    /// Whether the worker has failed. Nothing is sent until the user acts, so that a failure cannot repeat by itself.
    pub(super) has_worker_failed: bool,
    /// Whether a request is in flight.
    pub(super) is_waiting: bool,
    /// The part of the diagram that the user wants to see.
    viewport: Viewport,
    /// The version of the history that was last sent to be checked.
    requested_check: Option<HistoryVersion>,
    /// The link and the viewport that were last sent to be drawn.
    requested_diagram: Option<(Rc<String>, Viewport)>,
    /// Whether the user has had the import checked, so that a change of its options checks it again.
    is_import_active: bool,
    /// Whether the import has yet to be sent.
    is_import_due: bool,
    /// Whether the export has yet to be sent.
    is_export_due: bool,
    is_export_json: bool,
}

/// A tab of the panel.
#[derive(Clone, Copy, PartialEq, Default)]
pub(super) enum Tab {
    /// The run's history and its check.
    #[default]
    Run,
    /// All events of the run, as a space-time diagram.
    Events,
    /// A history from a text or a file.
    Import,
    /// The run's history as text.
    Export,
}

/// A file that the user has chosen.
#[derive(PartialEq, Eq)]
pub(super) struct HistoryFile {
    pub(super) name: String,
    pub(super) bytes: Vec<u8>,
}

/// The run's history as text.
#[derive(PartialEq, Eq)]
pub(super) struct Exported {
    pub(super) text: String,
    /// Whether the format is JSON lines rather than EDN.
    pub(super) is_json: bool,
}

/// Identifies a run's history cheaply: it changes only when an operation is invoked or returns.
#[derive(Clone, Copy, PartialEq)]
pub(super) struct HistoryVersion {
    pub(super) branch: usize,
    pub(super) invoked: usize,
    pub(super) returned: usize,
}

/// Work for the worker.
#[derive(Clone, PartialEq)]
pub(super) enum Job {
    /// Check the run's history.
    Check(HistoryVersion),
    /// Draw a part of the run with this link.
    Draw(Rc<String>, Viewport),
    /// Check the file, or else the typed text.
    Import,
    /// Write the run's history as text.
    Export { as_json: bool },
}

/// A change of the [`HistoryState`].
#[derive(Clone)]
pub(super) enum HistoryAction {
    /// Opens a tab.
    SelectTab(Tab),
    /// Moves or zooms the diagram, or selects an event in it.
    SetViewport(Viewport),
    /// Changes how an import is read and checked.
    SetOptions(ImportOptions),
    /// The user is editing the import, so its result is out of date.
    EditImport,
    /// Checks the import.
    CheckImport,
    /// Checks a file, and shows it in place of the text.
    SetFile(Rc<HistoryFile>),
    /// Returns from the file to the text.
    RemoveFile,
    /// Shows an error.
    ShowError(String),
    /// Exports the run's history.
    Export { as_json: bool },
    /// Repeats the request at which the worker failed.
    Retry,
    /// A job has been sent to the worker.
    Sent(Job),
    /// The worker has replied or failed.
    Worker(WorkerEvent),
    /// The run with this id is shown. Results for another run are discarded.
    ShowRun(u32),
    /// The panel has closed. Only the import's options and file are kept.
    Close,
}

impl HistoryState {
    /// Returns the initial state with these import options.
    pub(super) fn new(options: ImportOptions) -> Self {
        Self { options, ..Self::default() }
    }

    /// Returns the job that the open tab needs; `None` if it is up to date or the worker is not available.
    pub(super) fn next_job(&self, version: HistoryVersion, link: &Rc<String>, width_px: u32) -> Option<Job> {
        if self.is_waiting || self.has_worker_failed {
            return None;
        }
        match self.tab {
            Tab::Run => (self.requested_check != Some(version)).then_some(Job::Check(version)),
            Tab::Events => {
                let wanted = (link.clone(), Viewport { width: width_px, ..self.viewport });
                (self.requested_diagram.as_ref() != Some(&wanted)).then_some(Job::Draw(wanted.0, wanted.1))
            }
            Tab::Import => self.is_import_due.then_some(Job::Import),
            Tab::Export => self.is_export_due.then_some(Job::Export { as_json: self.is_export_json }),
        }
    }

    /// Returns the viewport that the user chose last, which may not be drawn yet; before any choice, the one that is drawn.
    pub(super) fn latest_viewport(&self, diagram: &DiagramDrawing) -> Viewport {
        if self.viewport.span_us == 0 {
            diagram.look
        } else {
            Viewport { width: diagram.look.width, click: None, ..self.viewport }
        }
    }

    fn clear_error(&mut self) {
        self.error = None;
        self.has_worker_failed = false;
    }

    fn clear_import_result(&mut self) {
        self.import_result = None;
        self.clear_error();
    }

    fn check_import(&mut self) {
        self.clear_import_result();
        self.is_import_active = true;
        self.is_import_due = true;
    }

    fn export(&mut self, as_json: bool) {
        self.clear_error();
        self.is_export_json = as_json;
        self.is_export_due = true;
    }

    fn record_sent(&mut self, job: Job) {
        self.is_waiting = true;
        match job {
            Job::Check(version) => self.requested_check = Some(version),
            Job::Draw(link, viewport) => self.requested_diagram = Some((link, viewport)),
            Job::Import => self.is_import_due = false,
            Job::Export { .. } => self.is_export_due = false,
        }
    }

    fn handle_worker_event(&mut self, event: WorkerEvent) {
        self.is_waiting = false;
        match event {
            WorkerEvent::Reply(Reply::CheckedHistory(result)) if result.is_run => {
                self.run_result = Some(Rc::new(result))
            }
            // The user has changed the import since this request was sent.
            WorkerEvent::Reply(Reply::CheckedHistory(_) | Reply::Refused(_)) if self.is_import_due => {}
            WorkerEvent::Reply(Reply::CheckedHistory(result)) => self.import_result = Some(Rc::new(result)),
            WorkerEvent::Reply(Reply::DiagramDrawing(diagram)) => self.show_diagram(diagram),
            WorkerEvent::Reply(Reply::Exported { text, as_json }) => {
                self.exported = Some(Rc::new(Exported { text, is_json: as_json }));
            }
            WorkerEvent::Reply(Reply::Refused(reason)) => self.error = Some(reason),
            WorkerEvent::Reply(_) => {}
            WorkerEvent::Failed(reason) => {
                self.requested_check = None;
                self.requested_diagram = None;
                self.has_worker_failed = true;
                self.error = Some(format!("The history checker failed: {reason}."));
            }
        }
    }

    fn show_diagram(&mut self, diagram: DiagramDrawing) {
        // The worker has resolved a click to an event, which is known by its step from now on.
        if let Some((_, requested)) = &mut self.requested_diagram
            && requested.click == self.viewport.click
        {
            for viewport in [requested, &mut self.viewport] {
                viewport.about = diagram.look.about;
                viewport.click = None;
            }
        }
        self.diagram = Some(Rc::new(diagram));
    }
}

impl Reducible for HistoryState {
    type Action = HistoryAction;

    fn reduce(self: Rc<Self>, action: HistoryAction) -> Rc<Self> {
        let mut state = Rc::unwrap_or_clone(self);
        match action {
            HistoryAction::SelectTab(tab) => {
                state.tab = tab;
                state.clear_error();
                if tab == Tab::Export {
                    state.export(false);
                }
            }
            HistoryAction::SetViewport(viewport) => state.viewport = viewport,
            HistoryAction::SetOptions(options) => {
                state.options = options;
                if state.is_import_active {
                    state.check_import();
                }
            }
            HistoryAction::EditImport => state.clear_import_result(),
            HistoryAction::CheckImport => state.check_import(),
            HistoryAction::SetFile(file) => {
                state.file = Some(file);
                state.check_import();
            }
            HistoryAction::RemoveFile => {
                state.file = None;
                state.is_import_active = false;
                state.is_import_due = false;
                state.clear_import_result();
            }
            HistoryAction::ShowError(message) => state.error = Some(message),
            HistoryAction::Export { as_json } => state.export(as_json),
            HistoryAction::Retry => match state.tab {
                Tab::Run | Tab::Events => state.clear_error(),
                Tab::Import => state.check_import(),
                Tab::Export => state.export(state.is_export_json),
            },
            HistoryAction::Sent(job) => state.record_sent(job),
            HistoryAction::Worker(event) => state.handle_worker_event(event),
            HistoryAction::ShowRun(run_id) if run_id == state.run_id => {}
            HistoryAction::ShowRun(run_id) => {
                state = Self {
                    run_id,
                    tab: state.tab,
                    file: state.file,
                    import_result: state.import_result,
                    is_import_active: state.is_import_active,
                    is_export_due: state.tab == Tab::Export,
                    is_export_json: state.is_export_json,
                    ..Self::new(state.options)
                };
            }
            HistoryAction::Close => state = Self { file: state.file, ..Self::new(state.options) },
        }
        Rc::new(state)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const VERSION: HistoryVersion = HistoryVersion { branch: 0, invoked: 2, returned: 1 };

    fn job_after(actions: &[HistoryAction], version: HistoryVersion) -> Option<Job> {
        let state = actions.iter().cloned().fold(Rc::new(HistoryState::default()), Reducible::reduce);
        state.next_job(version, &Rc::default(), 960)
    }

    #[test]
    fn a_changed_history_is_checked_once_the_worker_has_replied() {
        let reply = WorkerEvent::Reply(Reply::CheckedHistory(CheckedHistory {
            is_run: true,
            ..CheckedHistory::default()
        }));
        let actions = [HistoryAction::Sent(Job::Check(VERSION)), HistoryAction::Worker(reply)];
        let later = HistoryVersion { returned: 2, ..VERSION };
        assert!(job_after(&actions[..1], later).is_none());
        assert!(job_after(&actions, VERSION).is_none());
        assert!(job_after(&actions, later) == Some(Job::Check(later)));
    }

    #[test]
    fn a_failed_job_is_repeated_only_on_request() {
        let failure = HistoryAction::Worker(WorkerEvent::Failed("offline".into()));
        let actions = [HistoryAction::Sent(Job::Check(VERSION)), failure, HistoryAction::Retry];
        assert!(job_after(&actions[..2], VERSION).is_none());
        assert!(job_after(&actions, VERSION) == Some(Job::Check(VERSION)));
    }
}
