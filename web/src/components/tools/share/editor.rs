//! The state of the field that holds the run as text.

use crate::ui::text::grouped;
use playground_core::script::{LINES_MAX, TEXT_BYTES_MAX};
use std::rc::Rc;
use yew::{AttrValue, Reducible};

/// The state of the field and of its worker.
#[derive(Clone, Default)]
pub(super) struct Editor {
    /// The text in the field.
    pub(super) text: AttrValue,
    /// What the worker is doing.
    pub(super) job: Option<Job>,
    /// The step up to which the text has been played, and the fragment of the run so far. It survives an error in a later line.
    pub(super) progress: Option<(u64, String)>,
    /// Why the last job or paste failed, if it did.
    pub(super) error: Option<String>,
    /// Whether the run's own text could not be written.
    pub(super) has_write_failed: bool,
}

/// A task for the worker.
#[derive(Clone, PartialEq)]
pub(super) enum Job {
    /// Writing the current run as text.
    Write,
    /// Playing this text.
    Play(AttrValue),
}

/// A change of the [`Editor`].
pub(super) enum EditorAction {
    /// The user has changed the text.
    Edit(String),
    /// Replaces the text with that of the current run.
    Discard,
    /// Starts to play the text.
    Play,
    /// Ends playing, with an error if the run could not be opened.
    Stop(Option<String>),
    /// The user has tried to paste a text that is too long, with this many lines.
    RejectPaste(usize),
    /// The worker has written the current run.
    Written(String),
    /// The worker has played up to a step: see [`Editor::progress`].
    Progress(u64, String),
    /// The job has failed, for this reason.
    Fail(String),
}

impl Editor {
    /// Starts with a draft. If it is empty, the worker writes the current run instead.
    pub(super) fn new(draft: String) -> Self {
        Self { job: draft.is_empty().then_some(Job::Write), text: draft.into(), ..Self::default() }
    }

    /// Returns whether the worker is playing the text.
    pub(super) fn is_playing(&self) -> bool {
        matches!(self.job, Some(Job::Play(_)))
    }

    /// Returns the label of the button that stops playing and opens the run so far; `None` if there is no such button.
    pub(super) fn stop_label(&self) -> Option<String> {
        match &self.progress {
            Some((step, _)) if self.is_playing() => Some(format!("Stop here: step {}", grouped(*step))),
            Some((step, _)) => Some(format!("Open it up to step {}", grouped(*step))),
            None => self.is_playing().then(|| "Cancel".into()),
        }
    }
}

impl Reducible for Editor {
    type Action = EditorAction;

    fn reduce(self: Rc<Self>, action: EditorAction) -> Rc<Self> {
        let mut next = Rc::unwrap_or_clone(self);
        match action {
            EditorAction::Edit(text) => next.text = text.into(),
            EditorAction::Discard => next = Self::new(String::new()),
            EditorAction::Play => {
                next = Self { job: Some(Job::Play(next.text.clone())), text: next.text, ..Self::default() };
            }
            EditorAction::Stop(error) => next = Self { error, ..Self::new(next.text.to_string()) },
            EditorAction::RejectPaste(lines) => {
                let [lines, lines_max, bytes_max] =
                    [lines, LINES_MAX, TEXT_BYTES_MAX].map(|count| grouped(count as u64));
                next.error = Some(format!(
                    "nothing was pasted: that text has {lines} lines, and a run has at most {lines_max} lines and {bytes_max} bytes"
                ));
            }
            EditorAction::Written(text) => {
                next.job = None;
                // What the user has typed in the meantime stays.
                if next.text.is_empty() {
                    next.text = text.into();
                }
            }
            EditorAction::Progress(step, fragment) => next.progress = Some((step, fragment)),
            EditorAction::Fail(reason) => {
                next.has_write_failed = next.job.take() == Some(Job::Write);
                next.error = Some(reason);
            }
        }
        Rc::new(next)
    }
}
