//! Finds the first event in which two runs differ.
//!
//! An *event* is any step that does more than wait or change the seed. Two events are equal if the same thing happens at the same
//! simulated time, with the same effect: the same messages are sent, and the node ends in the same state. The rules and guards that
//! explain an event are not compared, so a twin differs only once its missing check changes something. Neither are delays and
//! timeouts that an event draws: they differ when the message arrives or the timer fires.

mod effects;
#[cfg(test)]
mod tests;

use effects::{Observed, Observer, Presets};
use playground_engine::action::Command;
use playground_engine::entry::OpenError;
use playground_engine::session::Session;
use playground_engine::time::Time;
use playground_engine::view::StepView;
use std::fmt;

/// Maximum length, in steps, of each of the two runs being compared.
pub const STEPS_MAX: u64 = 100_000;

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
    /// The simulated time of the earlier of the two events.
    pub at: Time,
    /// Each run's next event after those that they share; `None` if a run only waits from there on.
    pub events: [Option<StepView>; 2],
    /// How the two events differ.
    pub kind: DifferenceKind,
}

/// The result of comparing two runs.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Alignment {
    /// Whether either run has taken a step.
    pub has_steps: bool,
    /// The first difference; `None` if the runs agree for as long as both last.
    pub difference: Option<Difference>,
    /// The simulated time at which each run ends.
    pub end_times: [Time; 2],
    /// The index of the run that ends earlier, if one does.
    pub ends_first: Option<usize>,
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
        let events = seen.map(|event| event.map(|Observed { step, .. }| step));
        let at = events.iter().flatten().map(|event| event.at).min();
        self.difference = kind.zip(at).map(|(kind, at)| Difference { at, events, kind });
        self.observer = None;
    }

    fn alignment(&self, sessions: &[Session; 2]) -> Alignment {
        let end_times = sessions.each_ref().map(|session| session.now());
        // After a difference, the numbers of events say nothing about which run lasts longer.
        let count = |side: usize| if self.difference.is_none() { self.tracks[side].event_count } else { 0 };
        let ends = [0, 1].map(|side| (end_times[side], count(side)));
        let ends_first = (ends[0] != ends[1]).then_some(usize::from(ends[1] < ends[0]));
        let has_steps = sessions.iter().any(|session| session.present() > 0);
        Alignment { has_steps, difference: self.difference.clone(), end_times, ends_first }
    }
}

/// The events of one run.
struct Track {
    /// The steps that only wait or change the seed, in order.
    silent_steps: Vec<u64>,
    /// The number of events so far.
    event_count: usize,
}

impl Track {
    fn new(session: &Session) -> Self {
        let is_silent = |command: &Command| matches!(command, Command::Wait { .. } | Command::Reseed(_));
        let commands = session.recipe().commands.into_iter();
        let silent_steps =
            commands.filter(|(_, command)| is_silent(command)).map(|(after, _)| after + 1).collect();
        Self { silent_steps, event_count: 0 }
    }

    /// Moves the session to its next event. Returns `false` at the end of the run.
    fn next_event(&mut self, session: &mut Session) -> Result<bool, OpenError> {
        while session.present() < session.length() {
            let step = session.present() + 1;
            if session.approach(step, 1)? < step {
                break;
            }
            if self.silent_steps.binary_search(&step).is_err() {
                self.event_count += 1;
                return Ok(true);
            }
        }
        Ok(false)
    }
}
