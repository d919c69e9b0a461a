//! Finding a bad future: a search of all that may follow the present step, beside the page, and what it found as a run.

mod form;
mod panel;
mod words;

pub(super) use panel::draw;
pub use words::grouped;

use super::{Ask, Desk, drafts, wish};
use crate::late::desk_wire::{SEARCH, Wish};
use crate::late::line::{Heard, Line, engine_for};
use crate::late::wire::{Found, Reply, Request, Shown};
use playground_core::chaos::Far;
use playground_core::explore::{Bounds, Progress};

/// Bounds that say something within a few seconds, and random futures for some more. Interchangeable nodes are taken for one where there are some.
const BOUNDS: Bounds = Bounds {
    states_max: 500_000,
    depth_max: u32::MAX,
    drops: Some(0),
    duplicates: 0,
    crashes: 1,
    commands: 1,
    timers: Some(2),
    network: playground_core::explore::NetworkKind::Multiset,
    order: playground_core::explore::Order::Mixed,
    symmetry: true,
    futures: 500,
};

/// The name of the draft that holds the bounds.
const BOUNDS_DRAFT: &str = "search-bounds";

/// A request to the search.
#[derive(Debug, Clone, PartialEq)]
pub enum Exploring {
    /// Search within other bounds.
    Bounds(Bounds),
    /// Search the futures of the present step.
    Start,
    /// Pause, or go on.
    Pause,
    /// End the search.
    Cancel,
    /// The search's answer.
    Heard(Heard),
}

/// The search and its panel.
pub(super) struct Search {
    pub(super) bounds: Bounds,
    /// Those of the search under way or last ended.
    pub(super) searched: Bounds,
    /// Whether the protocol names interchangeable nodes; `None` until an engine has looked at this run.
    pub(super) is_symmetric: Option<bool>,
    /// To the engine that looks, and that searches next.
    line: Option<Line>,
    pub(super) progress: Progress,
    pub(super) far: Far,
    pub(super) per_second: u64,
    /// The branch and the step whose futures are searched.
    pub(super) from: (usize, u64),
    pub(super) stage: SearchState,
    /// One is to begin once the page says where it rests.
    pub(super) is_starting: bool,
}

/// How far the search is.
pub(super) enum SearchState {
    /// None was begun in this run.
    Rest,
    /// It is under way.
    Running { line: Line, is_paused: bool },
    /// It has ended by itself, or was ended. If a rule is broken, something shows what that comes to.
    Ended { was_cancelled: bool, shown: Option<Shown> },
    /// It found something: which property, what was seen, and the steps at which its run begins and ends.
    Found { property: String, witness: String, end: u64 },
    /// It could not be done.
    Failed(String),
}

impl Default for Search {
    fn default() -> Self {
        Self {
            bounds: drafts::load(BOUNDS_DRAFT).filter(form::is_within_limits).unwrap_or(BOUNDS),
            searched: BOUNDS,
            is_symmetric: None,
            line: None,
            progress: Progress::default(),
            far: Far::default(),
            per_second: 0,
            from: (0, 0),
            stage: SearchState::Rest,
            is_starting: false,
        }
    }
}

impl Search {
    /// Forgets what was searched: another run is shown.
    pub(super) fn forget(&mut self) {
        self.stage = SearchState::Rest;
        (self.progress, self.far) = (Progress::default(), Far::default());
        self.is_starting = false;
    }

    /// Another protocol may be shown, or other parameters.
    pub(super) fn look_anew(&mut self) {
        (self.is_symmetric, self.line) = (None, None);
    }

    /// Whether one is under way.
    pub(super) fn is_running(&self) -> bool {
        matches!(self.stage, SearchState::Running { .. })
    }
}

impl Desk {
    /// Does what is asked of the search.
    pub(super) fn explore(&mut self, asked: Exploring) {
        match asked {
            Exploring::Bounds(bounds) => {
                drafts::save_setting(BOUNDS_DRAFT, &bounds);
                self.search.bounds = bounds;
            }
            // The page rests first, and then says where.
            Exploring::Start => {
                self.search.is_starting = true;
                wish(Wish::Tell { at_rest: true });
            }
            Exploring::Pause => {
                if let SearchState::Running { line, is_paused } = &mut self.search.stage {
                    *is_paused = !*is_paused;
                    line.ask(if *is_paused { &Request::Pause } else { &Request::Resume });
                }
            }
            // Dropping the line ends the worker, whatever it does.
            Exploring::Cancel => self.search.stage = SearchState::Ended { was_cancelled: true, shown: None },
            Exploring::Heard(heard) => match heard.unpack() {
                Ok(Some(Reply::Progress { progress, far, per_second })) => {
                    (self.search.progress, self.search.far) = (progress, far);
                    self.search.per_second = per_second;
                }
                Ok(Some(Reply::Unfound(shown))) => {
                    self.search.stage = SearchState::Ended { was_cancelled: false, shown };
                }
                Ok(Some(Reply::Symmetric(is_symmetric))) => {
                    self.search.is_symmetric = Some(is_symmetric);
                    self.search.searched.symmetry &= is_symmetric;
                }
                Ok(Some(Reply::Found(found))) => self.follow(found),
                Ok(Some(Reply::Refused(why))) | Err(why) => {
                    // Whoever searches again needs another line.
                    (self.search.stage, self.search.line) = (SearchState::Failed(why), None);
                }
                Ok(_) => {}
            },
        }
    }

    fn line_to_search(&self) -> Line {
        Line::open(engine_for(&self.link), self.ask.reform(|heard| Ask::Explore(Exploring::Heard(heard))))
    }

    /// Has an engine look whether the run's protocol names interchangeable nodes, once for each run.
    pub(super) fn keep_search(&mut self) {
        let own = &self.search;
        if !self.shows(SEARCH) {
            self.search.line = None;
        } else if own.is_symmetric.is_none()
            && own.line.is_none()
            && matches!(own.stage, SearchState::Rest)
            && !self.link.is_empty()
        {
            let line = self.line_to_search();
            line.ask(&Request::Symmetry { link: self.link.clone() });
            self.search.line = Some(line);
        }
    }

    /// Begins a search where the page has just come to rest.
    pub(super) fn start_search(&mut self) {
        let line = self.search.line.take().unwrap_or_else(|| self.line_to_search());
        if self.search.is_symmetric.is_none() {
            line.ask(&Request::Symmetry { link: self.link.clone() });
        }
        let own = &self.search;
        let symmetry = own.bounds.symmetry && own.is_symmetric != Some(false);
        let bounds = Bounds { symmetry, ..own.bounds.clone() };
        line.ask(&Request::Search { link: self.link.clone(), bounds: bounds.clone() });
        self.search.forget();
        self.search.searched = bounds;
        self.search.from = (self.now.branch, self.now.step);
        self.search.stage = SearchState::Running { line, is_paused: false };
    }

    /// Has the page make a run of what was found: a branch that begins where the search did. It shows its beginning.
    fn follow(&mut self, found: Found) {
        let (branch, step) = self.search.from;
        let Found { property, witness, link, end } = found;
        self.search.stage = SearchState::Found { property, witness, end };
        wish(Wish::Follow { branch, step, link });
    }
}
