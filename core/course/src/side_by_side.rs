//! Keeps two runs in step, and finds the first event in which they differ.
//!
//! An *event* is any step that does more than wait or change the seed. Two events are equal if the same thing happens at the same
//! simulated time, with the same effect: the same messages are sent, and the node ends in the same state. The rules and guards that
//! explain an event are not compared, so a twin differs only once its missing check changes something. Neither are delays and
//! timeouts that an event draws: they differ when the message arrives or the timer fires.
//!
//! Up to the first difference the runs move event by event, and after it by simulated time.

mod effects;
#[cfg(test)]
mod tests;

use effects::{Observed, Observer, Presets};
use playground_engine::action::Command;
use playground_engine::entry::OpenError;
use playground_engine::session::Session;
use playground_engine::time::Time;
use playground_engine::view::{Frame, StepView};
use std::fmt;

/// Maximum length, in steps, of each of the two runs being compared.
pub const STEPS_MAX: u64 = 100_000;

/// A position in both runs.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Moment {
    /// The step at which each run stands.
    pub steps: [u64; 2],
    /// The simulated time of the later of those steps.
    pub at: Time,
}

/// In what way two events differ.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum DifferenceKind {
    /// Different things happen, or in one run nothing does.
    Event,
    /// The same thing happens at different times.
    Time,
    /// The same thing happens at the same time, with different effects. Holds a sentence for each run, without its full stop: `n2 sends nothing`.
    Effect([String; 2]),
}

impl DifferenceKind {
    /// Returns what differs, as one word: `content`, `time` or `effect`.
    pub const fn id(&self) -> &'static str {
        match self {
            Self::Event => "content",
            Self::Time => "time",
            Self::Effect(_) => "effect",
        }
    }

    /// Returns the effect in the run with this index, if the effects differ.
    pub fn effect(&self, side: usize) -> Option<&str> {
        if let Self::Effect(effects) = self { effects.get(side).map(String::as_str) } else { None }
    }
}

/// The first event in which two runs differ.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Difference {
    /// The index of the first moment that includes one of the two events.
    pub moment: usize,
    /// Each run's next event after those that they share; `None` if a run only waits from there on.
    pub events: [Option<StepView>; 2],
    /// How the two events differ.
    pub kind: DifferenceKind,
}

/// Two runs in step.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Alignment {
    /// The positions to show, in order. The first is the start of both runs, and the last their end.
    pub moments: Vec<Moment>,
    /// The first difference; `None` if the runs agree for as long as both last.
    pub difference: Option<Difference>,
    /// The simulated time at which each run ends.
    pub end_times: [Time; 2],
    /// The index of the run that ends earlier, if one does.
    pub ends_first: Option<usize>,
    presets: Presets,
}

impl Alignment {
    /// Returns the names of the nodes whose state differs between a frame of each run, or that only one run has.
    ///
    /// The frames should have their panels. Timers, clocks, and values that are still as the parameters set them do not count.
    pub fn differing_nodes(&self, first: &Frame, second: &Frame) -> Vec<String> {
        self.presets.differing_nodes(first, second)
    }
}

/// Why two runs cannot be compared.
#[derive(Debug)]
pub enum Error {
    /// A run has more than [`STEPS_MAX`] steps.
    TooLong {
        /// The index of the run.
        side: usize,
        /// Its number of steps.
        steps: u64,
    },
    /// A command of a run is not possible.
    Open {
        /// The index of the run.
        side: usize,
        /// Which command, and why.
        error: OpenError,
    },
}

impl fmt::Display for Error {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (Self::TooLong { side, .. } | Self::Open { side, .. }) = self;
        let run = if *side == 0 { "the first run" } else { "the second run" };
        match self {
            Self::TooLong { steps, .. } => {
                write!(f, "{run} has {steps} steps, and at most {STEPS_MAX} can be compared")
            }
            Self::Open { error, .. } => write!(f, "{run} can't be played: {error}"),
        }
    }
}

impl std::error::Error for Error {}

/// Computes an [`Alignment`] in slices. Every call must get the same two sessions, which nothing else may move meanwhile.
pub struct Aligner {
    tracks: [Track; 2],
    /// `None` once the runs have differed, or one has ended.
    observer: Option<Observer>,
    presets: Presets,
    difference: Option<Difference>,
}

impl Aligner {
    /// Starts to align the current branches of two sessions, which need not have been played yet.
    ///
    /// # Errors
    /// A run is too long.
    pub fn new(sessions: &mut [Session; 2]) -> Result<Self, Error> {
        for (side, session) in sessions.iter_mut().enumerate() {
            let steps = session.length();
            if steps > STEPS_MAX {
                return Err(Error::TooLong { side, steps });
            }
            session.seek(0);
        }
        let tracks = sessions.each_ref().map(Track::new);
        Ok(Self {
            tracks,
            observer: Some(Observer::new(sessions)),
            presets: Presets::new(sessions),
            difference: None,
        })
    }

    /// Returns the share of both runs' steps that has been played, from 0 to 1.
    pub fn progress(sessions: &[Session; 2]) -> f64 {
        let [first, second] = sessions;
        (first.present() + second.present()) as f64 / (first.length() + second.length()).max(1) as f64
    }

    /// Plays at most `events_max` further events of each run. Returns the alignment once both runs have ended.
    ///
    /// # Errors
    /// A command of a run is not possible.
    pub fn advance(
        &mut self,
        sessions: &mut [Session; 2],
        events_max: u64,
    ) -> Result<Option<Alignment>, Error> {
        for _ in 0..events_max {
            let mut has_event = [false; 2];
            for (side, (track, session)) in self.tracks.iter_mut().zip(sessions.iter_mut()).enumerate() {
                has_event[side] =
                    track.next_event(&mut *session).map_err(|error| Error::Open { side, error })?;
            }
            if has_event == [false; 2] {
                return Ok(Some(self.alignment(sessions)));
            }
            self.compare(sessions, has_event);
        }
        Ok(None)
    }

    /// Compares the events that the runs have just taken, unless the comparison is over.
    fn compare(&mut self, sessions: &mut [Session; 2], has_event: [bool; 2]) {
        let Some(observer) = &mut self.observer else { return };
        let seen =
            [0, 1].map(|side| has_event[side].then(|| observer.observe(side, &sessions[side])).flatten());
        let kind = match &seen {
            [Some(first), Some(second)] => match Observed::compare(first, second, &self.presets, sessions) {
                None => return,
                kind => kind,
            },
            // A run that has ended says nothing about later times.
            [Some(only), None] => (only.step.at < sessions[1].now()).then_some(DifferenceKind::Event),
            [None, Some(only)] => (only.step.at < sessions[0].now()).then_some(DifferenceKind::Event),
            [None, None] => None,
        };
        let moment = self.tracks[0].events.len().max(self.tracks[1].events.len());
        let events = seen.map(|event| event.map(|Observed { step, .. }| step));
        self.difference = kind.map(|kind| Difference { moment, events, kind });
        self.observer = None;
    }

    fn alignment(&self, sessions: &[Session; 2]) -> Alignment {
        let mut moment = Moment { steps: [0, 0], at: Time(0) };
        let mut moments = vec![moment];
        let mut events = self.tracks.each_ref().map(|track| track.events.iter().peekable());
        while let Some(at) = events.iter_mut().filter_map(|events| events.peek().map(|event| event.1)).min() {
            moment.at = at;
            for (step, events) in moment.steps.iter_mut().zip(&mut events) {
                if let Some(event) = events.next_if(|event| event.1 == at) {
                    *step = event.0;
                }
            }
            moments.push(moment);
        }
        let end_times = sessions.each_ref().map(|session| session.now());
        // A wait at the end can still change a verdict.
        let steps = sessions.each_ref().map(|session| session.present());
        if moment.steps != steps {
            moments.push(Moment { steps, at: end_times[0].max(end_times[1]) });
        }
        // After a difference, the numbers of events say nothing about which run lasts longer.
        let count = |side: usize| if self.difference.is_none() { self.tracks[side].events.len() } else { 0 };
        let ends = [0, 1].map(|side| (end_times[side], count(side)));
        let ends_first = (ends[0] != ends[1]).then_some(usize::from(ends[1] < ends[0]));
        Alignment {
            moments,
            difference: self.difference.clone(),
            end_times,
            ends_first,
            presets: self.presets.clone(),
        }
    }
}

/// The events of one run.
struct Track {
    /// The steps that only wait or change the seed, in order.
    silent_steps: Vec<u64>,
    /// The step and the time of each event so far.
    events: Vec<(u64, Time)>,
}

impl Track {
    fn new(session: &Session) -> Self {
        let is_silent = |command: &Command| matches!(command, Command::Wait { .. } | Command::Reseed(_));
        let commands = session.recipe().commands.into_iter();
        let silent_steps =
            commands.filter(|(_, command)| is_silent(command)).map(|(after, _)| after + 1).collect();
        Self { silent_steps, events: vec![] }
    }

    /// Moves the session to its next event and records it. Returns `false` at the end of the run.
    fn next_event(&mut self, session: &mut Session) -> Result<bool, OpenError> {
        while session.present() < session.length() {
            let step = session.present() + 1;
            if session.approach(step, 1)? < step {
                break;
            }
            if self.silent_steps.binary_search(&step).is_err() {
                self.events.push((step, session.now()));
                return Ok(true);
            }
        }
        Ok(false)
    }
}
