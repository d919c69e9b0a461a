//! What a sweep plays under each seed, and what it measures.

use super::report::Report;
use playground_analysis::sweep::{Interventions, Played};
use playground_engine::entry::Entry;
use playground_engine::recipe::Recipe;
use playground_engine::script::{Note, RunText, did_you_mean};
use playground_engine::view::{GroupMeasures, MeasureView};
use playground_program::Catalogue;

/// The run of a sweep and its measures. Threads can share it.
pub struct Plan {
    entry: &'static Entry,
    start: Recipe,
    source: Source,
    measures: Vec<MeasureView>,
    /// The regions or clients that are also measured separately. A sweep of one measure has none.
    groups: Vec<GroupMeasures>,
}

impl Plan {
    /// Plans runs with the settings of `start`. `measure` is the id of the only measure to keep; `None` keeps all.
    ///
    /// # Errors
    /// A parameter is invalid, or the protocol has no such measure with these parameters. The error is a clause.
    pub fn new(
        entry: &'static Entry,
        start: Recipe,
        source: Source,
        measure: Option<&str>,
    ) -> Result<Self, String> {
        let slug = entry.meta.slug;
        let session = entry.open(&start).map_err(|error| error.to_string())?;
        let mut measures = session.measures().values;
        let groups = if measure.is_none() { session.measures_by_group() } else { vec![] };
        if let Some(id) = measure {
            let known: Vec<_> = measures.iter().map(|measure| measure.id).collect();
            if known.is_empty() {
                return Err(format!("“{slug}” has no measures"));
            }
            let index = known.iter().position(|known| *known == id).ok_or_else(|| {
                let hint = did_you_mean(id, known.iter().copied());
                format!("there is no measure “{id}”: wanted one of {}{hint}", known.join(", "))
            })?;
            measures = vec![measures.swap_remove(index)];
        }
        Ok(Self { entry, start, source, measures, groups })
    }

    /// Returns the report before the first of `runs_planned` runs.
    pub fn empty_report(&self, runs_planned: u64) -> Report {
        Report::new(runs_planned, &self.measures, &self.groups)
    }

    /// Plays one seed, and adds it to a report of this plan.
    pub fn play(&self, seed: u64, report: &mut Report) {
        let start = Recipe { seed, ..self.start.clone() };
        match (self.source.play)(self.entry, start) {
            Ok((Played { session, left_out }, notes)) => {
                let groups = if self.groups.is_empty() { vec![] } else { session.measures_by_group() };
                report.add_run(seed, &session.measures().values, &groups, left_out);
                for note in notes {
                    report.add_note(note.line, seed, format!("{}, seed {seed}, {note}", self.source.name));
                }
            }
            Err(reason) => report.add_failure(seed, reason),
        }
    }
}

/// What happens in each run.
pub struct Source {
    /// The name by which notes refer to the run-language script being played; empty if this source is not a script.
    name: String,
    // A closure rather than an enum, because playing a run text links every protocol into the program.
    play: Box<Play>,
}

/// A function that plays one run of a sweep, starting from a recipe without commands. Its error is a phrase to embed in a sentence.
type Play = dyn Fn(&Entry, Recipe) -> Result<(Played, Vec<Note>), String> + Send + Sync;

impl Source {
    /// Creates a `Source` whose runs last ten simulated seconds and contain no commands.
    pub fn idle() -> Self {
        Self::repeating(Interventions::none())
    }

    /// Creates a `Source` that repeats the commands of `run` for each seed: see [`Interventions`].
    ///
    /// # Errors
    /// `run` cannot be opened.
    pub fn commands(entry: &Entry, run: &Recipe) -> Result<Self, String> {
        Interventions::of(entry, run).map(Self::repeating).map_err(|error| error.to_string())
    }

    /// Creates a `Source` that plays the run-language script `text` for each seed. `name` identifies the script in errors and notes.
    pub fn text(catalogue: Catalogue, text: String, name: String) -> Self {
        let own_name = name.clone();
        let play = move |_: &Entry, start: Recipe| {
            let seed = start.seed;
            let played = RunText::parse(&catalogue, &text, Some(start))
                .and_then(|own| own.play_with_notes(&mut |_| ()));
            let (opened, notes, _) = played.map_err(|error| format!("{own_name}, seed {seed}, {error}"))?;
            let mut session = opened.session;
            session.seek(session.recipe().length);
            Ok((Played { session, left_out: 0 }, notes))
        };
        Self { name, play: Box::new(play) }
    }

    fn repeating(commands: Interventions) -> Self {
        let play = move |entry: &Entry, start: Recipe| {
            commands.play(entry, &start).map(|played| (played, vec![])).map_err(|error| error.to_string())
        };
        Self { name: String::new(), play: Box::new(play) }
    }
}
