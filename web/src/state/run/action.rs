//! The actions that change the run or its playback.

use super::LoadEvent;
use crate::navigation::{Downloads, EarlierRun, Index};
use crate::parts;
use crate::playback::Zoom;
use crate::playback::speed::Speed;
use playground_engine::action::Command;
use playground_engine::protocol::MainAction;
use playground_engine::recipe::{OtherSide, Recipe};
use playground_engine::script::Aliases;
use playground_engine::time::Time;
use std::rc::Rc;

/// A lesson that has not been checked.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct LessonSource {
    /// The lesson's Markdown.
    pub markdown: Rc<str>,
    /// The absolute URL that the lesson was loaded from, if any. Relative links are resolved against it.
    pub address: Option<String>,
    /// The index of the page to open at; `None` for where the student left off. The lab comes after the last page.
    pub page: Option<usize>,
}

/// A change of the run or its playback.
#[derive(Debug, Clone, PartialEq)]
pub enum RunAction {
    /// Plays if paused, and pauses if playing.
    TogglePlay,
    /// Starts playback.
    Play,
    /// Pauses playback.
    Pause,
    /// Goes back to the start of the story and plays.
    Replay,
    /// Takes one step; in a lesson, outside a task, goes to the next page.
    Step,
    /// Goes one step back; in a tour, or in a lesson outside a task, to the previous page.
    StepBack,
    /// Pauses and goes to a step.
    Seek(u64),
    /// Pauses and goes to a simulated time.
    SeekTime(Time),
    /// Stops a background seek where it is. A run that is still loading loses its rest.
    CancelSeek,
    /// Goes to the next event of interest.
    NextEvent,
    /// Goes to the previous event of interest.
    PreviousEvent,
    /// Switches to the branch with this index.
    SwitchBranch(usize),
    /// Zooms the space-time diagram.
    Zoom(Zoom),
    /// Sets the playback speed, and stores it.
    SetSpeed(Speed),
    /// Sets the factor on the normal speed of a live cluster.
    SetLiveFactor(f64),
    /// Shows or hides the finer notation of a live cluster's figures.
    ShowNotation(bool),
    /// Takes one of the system's main actions.
    Take(MainAction),
    /// Applies the user's commands, in order.
    Apply(Vec<Command>),
    /// Applies a command, and then delivers messages until none is in flight.
    ApplyAndSettle(Command),
    /// Starts a branch at a step, without the commands that came later.
    DropCommandsFrom(u64),
    /// Adds a counterexample as a branch, and goes to its start.
    FollowCounterexample {
        /// The index of the branch from which the search started.
        branch: usize,
        /// The step from which the search started.
        step: u64,
        /// The link of the whole run that the search found.
        link: String,
    },
    /// Plays the open run again, with the parameters and node numbers of this recipe. A live cluster starts anew.
    Rerun(Recipe),
    /// Opens the run again as a pair with this second side, or alone.
    Compare(Option<Box<OtherSide>>),
    /// Opens an empty run with the current parameters and this seed.
    RestartWithSeed(u64),
    /// Opens an empty run with the current parameters and a random seed.
    RestartWithRandomSeed,
    /// Opens the current protocol's live cluster.
    OpenLive,
    /// Opens the current protocol's scenario with this id.
    OpenScenario(String),
    /// Opens a link or a scenario's address, as in a fragment.
    OpenFragment(String),
    /// Opens the fragment of a played run text, with the names that the text has given to nodes.
    OpenPlayed(String, Aliases),
    /// Opens the fragment of a search's answer, and offers the previous run back even if the user had not changed it.
    OpenAnswer(String),
    /// Replaces the run by the one with this fragment, which repeats it with an edited program. It keeps its history entry.
    OpenEdited(String),
    /// These downloads, for which another action waits, have ended. The flag says whether they have succeeded.
    Downloaded(Downloads, bool),
    /// Drops the action that waits for downloads.
    CancelDownloads,
    /// Shows an earlier run again.
    Restore(EarlierRun),
    /// Controls the tour or lesson on the screen.
    Guide(GuideAction),
    /// Does something that only a lesson offers.
    Lesson(LessonAction),
    /// Records the student's answer to a part of a lesson's question.
    Answer {
        /// The question's id.
        question: String,
        /// The index of the part.
        part: usize,
        /// The answer as it was typed or chosen.
        answer: String,
    },
    /// The loading of a lesson has come further.
    LessonLoad(LoadEvent),
    /// Stops loading a lesson, or closes the message that says why it cannot be opened.
    CancelLessonLoad,
    /// Does something that only a tour offers.
    Tour(TourAction),
    /// Starts or controls a presentation.
    Present(PresentAction),
    /// Checks a lesson and opens it.
    OpenLesson(LessonSource),
    /// Fetches a lesson from an address of this site, which may be relative, and opens it.
    FetchLesson(String),
    /// The address bar has changed, by Back, Forward or typing.
    AddressChanged,
    /// An index has been opened over the run, or none is open any more.
    ShowIndex(Option<Index>),
    /// A write of the address that was put off is due.
    WriteAddress,
    /// The page has been hidden, and may be closed.
    PageHidden,
    /// Another tab or an import may have changed the stored progress.
    RefreshProgress,
    /// Saves the progress in all lessons as a file.
    ExportProgress,
    /// The user's preference for reduced motion has changed.
    SetReducedMotion(bool),
    /// The player gets an animation frame, at this wall time in milliseconds.
    AnimationFrame(f64),
}

/// An action in a presentation.
#[derive(Debug, Clone, PartialEq)]
pub enum PresentAction {
    /// Presents the lesson, tour or run on the screen from its first page.
    Start,
    /// Fetches the lesson with this address, and presents that lesson instead.
    FetchLesson(String),
    /// Checks a lesson that was chosen in the course dialog, and presents that lesson.
    OpenLesson(LessonSource),
    /// Goes to the next slide or turning point; in a what-if, to the next event.
    Next,
    /// Goes to the previous slide or turning point, or leaves the what-if.
    Back,
    /// Goes straight to the question's answer or the task's solution.
    Reveal,
    /// Goes to the page with this index.
    ShowPage(usize),
    /// Starts a what-if. Any command does so too.
    WhatIf,
    /// Leaves the what-if for the slide at which it started.
    Return,
    /// Ends the presentation.
    Exit,
    /// The presentation's player gets an animation frame, at this wall time in milliseconds.
    AnimationFrame(f64),
}

/// An action of the user in a tour.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum TourAction {
    /// Starts the current protocol's tour from its beginning.
    Start,
    /// Does what the current tour step asks for.
    Act,
}

/// An action of the user in a tour or a lesson.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum GuideAction {
    /// Goes to the next page. On a page with a prediction, this commits to the selected option.
    Next,
    /// Goes to the previous page.
    Back,
    /// Starts from the beginning.
    Restart,
    /// Leaves for the main view.
    Leave,
}

/// An action of the user in a lesson.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum LessonAction {
    /// Selects the prediction's option with this index.
    Choose(usize),
    /// Shows the task's next hint.
    Hint,
    /// Goes back to the task's start.
    TryAgain,
    /// Brings back the progress that starting over, or trying again, has discarded.
    UndoReset,
    /// Shows the student's latest run that passed the task, or another version of it.
    ShowPassed,
    /// Swaps the attempt with the one from another tab or device.
    SwapAttempts,
    /// Asks for the student's id again.
    ChangeStudent,
    /// Plays the task's sample solution.
    WatchSolution,
    /// Plays the student's winning actions with the protecting rule in place.
    RepeatAttack,
    /// Goes to the page with this index.
    ShowPage(usize),
    /// Returns from the main view or the lab to the student's page.
    Return,
    /// Opens the lesson's lab, or returns to it.
    OpenLab,
    /// Closes the lesson or the lab.
    Close,
}

impl RunAction {
    /// Returns the action that applies one command.
    pub fn command(command: Command) -> Self {
        Self::Apply(vec![command])
    }

    /// Returns what must be downloaded before the action can be carried out.
    pub(super) fn downloads(&self) -> Downloads {
        match self {
            Self::OpenFragment(text)
            | Self::OpenEdited(text)
            | Self::OpenPlayed(text, _)
            | Self::OpenAnswer(text) => Downloads::of_run(text),
            Self::Compare(Some(side)) => Downloads::of_other_side(side),
            Self::AddressChanged => Downloads::of_changed_address(),
            Self::Lesson(_) => Downloads::of_part(parts::LESSONS),
            Self::Present(_) => Downloads::of_part(parts::SLIDES),
            _ => Downloads::default(),
        }
    }

    /// Returns whether the action moves or changes the current run, which must have loaded for that.
    pub(super) fn needs_loaded_run(&self) -> bool {
        matches!(
            self,
            Self::TogglePlay
                | Self::Replay
                | Self::Step
                | Self::StepBack
                | Self::Seek(_)
                | Self::SeekTime(_)
                | Self::Compare(_)
                | Self::NextEvent
                | Self::PreviousEvent
                | Self::SwitchBranch(_)
                | Self::Take(_)
                | Self::Apply(_)
                | Self::ApplyAndSettle(_)
                | Self::DropCommandsFrom(_)
                | Self::FollowCounterexample { .. }
                | Self::Rerun(_)
                | Self::Tour(TourAction::Act)
        )
    }
}
