//! Carries out the host's commands one after another, and answers each when it has ended.

use super::lines::{self, Plan};
use crate::navigation::TextError;
use crate::navigation::embed::{self, HostCommand, PageMessage, Snapshot};
use crate::state::{
    Action, GuideAction, LessonLoading, LessonSource, Notice, NoticeAction, RunAction, RunState,
};
use crate::worker::jobs::text::Played;
use playground_engine::recipe::Recipe;
use playground_scene::words::capitalised;
use std::collections::VecDeque;
use yew::Callback;

/// Who has sent a command.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Sender {
    /// The host, with an id if it wants a reply.
    Host(Option<u32>),
    /// A presenter's clicker, with the deck's method that takes over where the run cannot move.
    Clicker(&'static str),
}

impl Sender {
    /// Reports whether the command did what was asked.
    pub(super) fn answer(self, ok: bool) {
        match self {
            Self::Host(id @ Some(_)) => embed::post(&PageMessage::Reply { id, ok, state: None }),
            Self::Clicker(method) if !ok => {
                // The next press then reaches even a deck that ignores the call.
                embed::release_keyboard();
                embed::call_deck(method, &[]);
            }
            _ => {}
        }
    }
}

/// The commands that have not ended.
#[derive(Default)]
pub(super) struct CommandQueue {
    waiting: VecDeque<(HostCommand, Sender)>,
    current: Option<Job>,
    /// The id of the open run, and the step at which it opened.
    opening: Option<(u32, u64)>,
    sent_actions: u64,
}

/// A command under way.
struct Job {
    sender: Sender,
    /// The actions still to send, in groups. Each group waits until the run has stopped seeking.
    groups: VecDeque<Vec<Action>>,
    end: End,
}

/// How a job ends once its actions are sent.
enum End {
    /// With this outcome.
    Known(bool),
    /// The command is waiting for the worker to play a run-language text. The resulting run will replace the run with this id.
    Worker(u32),
    /// The command has succeeded if the run with this id has been replaced.
    Replaced(u32),
    /// The command succeeds once the lesson has opened or is prompting for the student's id.
    Lesson,
    /// The command has succeeded if the run, up to its current step, equals this recipe.
    Reaches(Box<Recipe>),
}

impl CommandQueue {
    /// Adds a command.
    pub(super) fn push(&mut self, command: HostCommand, sender: Sender) {
        self.waiting.push_back((command, sender));
    }

    /// Returns the number of batches of actions that `advance` has returned. Used to detect a render that started before the latest batch.
    pub(super) fn sent_actions(&self) -> u64 {
        self.sent_actions
    }

    /// Replies to finished commands, and returns the next batch of actions to dispatch. Call this after each render.
    /// `play` is called to send a run-language text to a worker.
    pub(super) fn advance(&mut self, run: &RunState, play: &Callback<String>) -> Vec<Action> {
        let is_busy = run.pending_seek.is_some() || is_loading_lesson(run) || run.awaited_downloads.is_some();
        if !is_busy && self.opening.is_none_or(|(id, _)| id != run.id) {
            self.opening = Some((run.id, run.frame.step));
        }
        loop {
            let Some(job) = &mut self.current else {
                // A command without an id takes effect at once: `pause` stops a long seek.
                let is_due = |(_, sender): &(HostCommand, Sender)| !is_busy || *sender == Sender::Host(None);
                if !self.waiting.front().is_some_and(is_due) {
                    return Vec::new();
                }
                let next = self.waiting.pop_front();
                self.current = next.and_then(|(command, sender)| self.start(command, sender, run, play));
                continue;
            };
            if is_busy && (job.sender != Sender::Host(None) || matches!(job.end, End::Reaches(_))) {
                return Vec::new();
            }
            if let Some(actions) = job.groups.pop_front() {
                self.sent_actions += 1;
                return actions;
            }
            let Some(ok) = job.end.outcome(run) else { return Vec::new() };
            job.sender.answer(ok);
            self.current = None;
        }
    }

    /// Takes the run that the current command's text results in, or why there is none.
    pub(super) fn on_played(&mut self, played: Result<Played, TextError>) {
        let Some(job) = &mut self.current else { return };
        let End::Worker(run_id) = job.end else { return };
        let (action, end) = match played {
            Ok(run) => (RunAction::OpenPlayed(run.address, run.aliases).into(), End::Replaced(run_id)),
            Err(reason) => {
                let notice = Notice::error(format!("{}.", capitalised(&reason.text)));
                embed::post(&PageMessage::error(reason));
                (NoticeAction::Show(notice).into(), End::Known(false))
            }
        };
        job.groups.push_back(vec![action]);
        job.end = end;
    }

    /// Starts a command. Returns `None` if it has been answered already.
    fn start(
        &self,
        command: HostCommand,
        sender: Sender,
        run: &RunState,
        play: &Callback<String>,
    ) -> Option<Job> {
        let done = |action| (vec![vec![action]], End::Known(true));
        let moved = |action: Option<RunAction>| action.map_or((vec![], End::Known(false)), done);
        let (groups, end) = match command {
            HostCommand::Play => done(RunAction::Play),
            HostCommand::Pause => done(RunAction::Pause),
            HostCommand::Step if sender == Sender::Host(None) => done(RunAction::Step),
            // Pausing completes the animated step. A frame off screen gets no animation frames, and would never reply.
            HostCommand::Step => (vec![vec![RunAction::Step, RunAction::Pause]], End::Known(true)),
            HostCommand::Back => done(RunAction::StepBack),
            HostCommand::Reset => done(RunAction::Seek(0)),
            HostCommand::Seek { step } => done(RunAction::Seek(step as u64)),
            HostCommand::Next => moved(next_action(run)),
            HostCommand::Previous => moved(previous_action(run, self.opening.map_or(0, |(_, step)| step))),
            HostCommand::Load { link } => {
                (vec![vec![RunAction::OpenFragment(fragment_of(&link).into())]], End::Replaced(run.id))
            }
            HostCommand::LoadText { text } => {
                play.emit(text);
                (vec![], End::Worker(run.id))
            }
            HostCommand::LoadLesson { text, address } => {
                let lesson = LessonSource { markdown: text.into(), address, page: None };
                (vec![vec![RunAction::OpenLesson(lesson)]], End::Lesson)
            }
            HostCommand::Command { text } => play_lines(run, &text),
            HostCommand::GetState => {
                let Sender::Host(id) = sender else { return None };
                let state = Snapshot::new(&run.session.borrow(), run.playing, &run.url());
                embed::post(&PageMessage::Reply { id, ok: true, state: Some(Box::new(state)) });
                return None;
            }
        };
        let groups = groups.into_iter().map(|group| group.into_iter().map(Action::from).collect()).collect();
        Some(Job { sender, groups, end })
    }
}

impl End {
    /// Returns whether the job has succeeded; `None` while it goes on.
    fn outcome(&self, run: &RunState) -> Option<bool> {
        match self {
            Self::Known(ok) => Some(*ok),
            Self::Worker(_) => None,
            Self::Replaced(id) => run.awaited_downloads.is_none().then_some(run.id != *id),
            Self::Lesson => (!is_loading_lesson(run))
                .then_some(!matches!(run.lesson_loading, Some(LessonLoading::Failed { .. }))),
            Self::Reaches(recipe) => {
                let is_reached = run.session.borrow().recipe_here() == **recipe;
                if !is_reached {
                    let text = "command: the page did not allow all of these lines at this point".into();
                    embed::post(&PageMessage::Error { text, place: None });
                }
                Some(is_reached)
            }
        }
    }
}

fn is_loading_lesson(run: &RunState) -> bool {
    matches!(run.lesson_loading, Some(LessonLoading::Waiting | LessonLoading::Checking { .. }))
}

fn play_lines(run: &RunState, text: &str) -> (Vec<Vec<RunAction>>, End) {
    let session = run.session.borrow();
    match lines::plan(run.entry, &session.recipe(), session.present(), &run.aliases, text) {
        Ok(Plan { actions, result }) => {
            (actions.into_iter().map(|action| vec![action]).collect(), End::Reaches(Box::new(result)))
        }
        Err(reason) => {
            embed::post(&PageMessage::error(reason));
            (vec![], End::Known(false))
        }
    }
}

/// Returns the action that goes to the next event of interest, or to a tour's or lesson's next page; `None` at the end.
fn next_action(run: &RunState) -> Option<RunAction> {
    if let Some(guide) = run.guide() {
        return guide.has_next.then_some(RunAction::Guide(GuideAction::Next));
    }
    let (step, end) = (run.frame.step, run.frame.head);
    if run.is_at_end || step >= end {
        return None;
    }
    Some(if has_event_between(run, step, end) { RunAction::NextEvent } else { RunAction::Seek(end) })
}

/// Returns the action that goes to the previous event of interest or page; `None` at the step or page at which it opened.
fn previous_action(run: &RunState, start: u64) -> Option<RunAction> {
    if let Some(guide) = run.guide() {
        return guide.has_previous.then_some(RunAction::Guide(GuideAction::Back));
    }
    let step = run.frame.step;
    (step > start).then(|| {
        if has_event_between(run, start, step) { RunAction::PreviousEvent } else { RunAction::Seek(start) }
    })
}

fn has_event_between(run: &RunState, after: u64, before: u64) -> bool {
    playground_course::stops::has_event_between(&mut run.session.borrow_mut(), after, before)
}

/// Returns the fragment of a URL. Any other text is a fragment already.
fn fragment_of(link: &str) -> &str {
    match link.trim().split_once('#') {
        Some((_, fragment)) => fragment,
        None if link.contains("://") => "",
        None => link.trim(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_link_is_a_fragment_or_a_whole_url() {
        for link in ["raft@4", "#raft@4", " https://a.example/b/?embed=1#raft@4\n"] {
            assert_eq!(fragment_of(link), "raft@4");
        }
        assert_eq!(fragment_of("https://a.example/b/"), "");
    }
}
