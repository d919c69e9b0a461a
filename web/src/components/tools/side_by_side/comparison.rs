//! Opens two runs and aligns them, in slices that leave the page time to respond.

use super::RunPair;
use crate::navigation::{fragment, protocol_of};
use crate::playback::SharedSession;
use crate::protocols;
use crate::ui::dom;
use gloo_timers::callback::Timeout;
use playground_course::side_by_side::Alignment;
use playground_engine::recipe::Recipe;
use playground_engine::view::figure::Figure;
use playground_engine::view::{Findings, Frame, Lens};
use playground_service::address::Target;
use playground_service::compare::difference::{FirstDifference, Report, Request};
use playground_service::{Status, Task};
use std::rc::Rc;
use yew::prelude::*;

/// The wall time of one slice, in milliseconds.
const SLICE_MS: f64 = 25.0;

/// The letter by which texts refer to each run.
pub(super) const LETTERS: [&str; 2] = ["A", "B"];

/// Two runs that have been played and aligned for side-by-side display. Equality is by identity, not by content.
pub(super) struct Comparison {
    pub(super) pair: Rc<RunPair>,
    pub(super) sessions: [SharedSession; 2],
    pub(super) alignment: Alignment,
    pub(super) report: Report,
}

impl PartialEq for Comparison {
    fn eq(&self, other: &Self) -> bool {
        self.sessions == other.sessions
    }
}

/// One run at one step.
#[derive(Clone, PartialEq)]
pub(super) struct Snapshot {
    pub(super) frame: Rc<Frame>,
    pub(super) figures: Rc<Vec<Figure>>,
    pub(super) findings: Rc<Findings>,
    /// The number of unanswered requests.
    pub(super) unanswered: usize,
}

impl Comparison {
    /// Returns the index in `alignment.moments` to show first: where the runs first differ, or else the last moment before either run ends.
    pub(super) fn opening_moment(&self) -> usize {
        let Alignment { moments, difference, end_times: [first, second], .. } = &self.alignment;
        let shared = moments.partition_point(|moment| moment.at <= *first.min(second)).saturating_sub(1);
        difference.as_ref().map_or(shared, |difference| difference.moment)
    }

    /// Returns the index of the last moment.
    pub(super) fn last_moment(&self) -> usize {
        self.alignment.moments.len() - 1
    }

    /// Moves one run to a step, and returns what is shown of it.
    pub(super) fn snapshot(&self, side: usize, step: u64) -> Snapshot {
        let mut session = self.sessions[side].borrow_mut();
        session.seek(step);
        let mut frame = session.frame(&Lens::default());
        let figures = session.illustrate(&mut frame);
        Snapshot {
            frame: Rc::new(frame),
            findings: Rc::new(session.findings()),
            unanswered: session.stored_unanswered_requests().0.len(),
            figures: Rc::new(figures),
        }
    }
}

/// How far a comparison has been opened.
#[derive(Clone)]
pub(super) enum Loading {
    /// This share of the steps has been played.
    Playing(f64),
    /// The runs cannot be compared, for this reason.
    Failed(String),
    Ready(Rc<Comparison>),
}

/// Opens a pair of runs, and renders again after each slice. The pair must not change.
#[hook]
pub(super) fn use_comparison(pair: &Rc<RunPair>) -> Loading {
    let loading = use_state(|| Loading::Playing(0.0));
    let task = use_mut_ref(|| None);
    let (pair, set_loading) = (pair.clone(), loading.setter());
    let is_playing = matches!(*loading, Loading::Playing(_));
    use_effect(move || {
        let work = move || {
            let next = work(&pair, &mut task.borrow_mut());
            set_loading.set(next.unwrap_or_else(Loading::Failed));
        };
        let slice = is_playing.then(|| Timeout::new(0, work));
        move || drop(slice)
    });
    (*loading).clone()
}

/// Works for one slice. `paused` holds the task between slices. It runs in the page's thread, which then needs its sessions.
fn work(pair: &Rc<RunPair>, paused: &mut Option<FirstDifference>) -> Result<Loading, String> {
    let start = || {
        let runs = [read_link(&pair[0].1)?, read_link(&pair[1].1)?];
        FirstDifference::start(protocols::catalogue(), Request { runs })
    };
    let (mut task, start_ms) = (paused.take().map_or_else(start, Ok)?, dom::wall_ms());
    if task.advance_until(|_| dom::wall_ms() - start_ms >= SLICE_MS) == Status::Running {
        return Ok(Loading::Playing(paused.insert(task).progress()));
    }
    let report = task.report();
    report.difference()?;
    let (sessions, alignment) = task.into_aligned_runs().expect("the runs have been compared");
    let sessions = sessions.map(SharedSession::new);
    Ok(Loading::Ready(Rc::new(Comparison { pair: pair.clone(), sessions, alignment, report })))
}

/// Returns the run that an address, a link or a scenario's name stands for. A step at its end is ignored.
///
/// # Errors
/// A clause that says why it names no run.
pub(super) fn read_link(text: &str) -> Result<Recipe, String> {
    let address = fragment::parse(text)?;
    protocol_of(&address)?;
    match address.target {
        Target::Link { recipe, .. } => Ok(recipe),
        Target::Named { .. } => address
            .open(protocols::catalogue())
            .map(|opened| opened.session.recipe())
            .map_err(|error| error.to_string()),
    }
}
