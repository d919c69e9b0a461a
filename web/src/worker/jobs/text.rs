//! Converts between links and texts in the run language, and evaluates goals.

use super::link::session_of;
use crate::navigation::TextError;
use crate::navigation::fragment::{self, with_step};
use crate::protocols;
use playground_engine::recipe::LINK_CHARS_MAX;
use playground_engine::script::{self, Aliases, RunText};
use playground_engine::session::Session;
use playground_service::address::Target;
use serde::{Deserialize, Serialize};

/// The number of steps between two progress reports.
const PROGRESS_STEPS: u64 = 50_000;

/// A condition to look for in a run.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Goal {
    /// The run.
    pub link: String,
    /// The condition, as after `until` in the run language.
    pub condition: String,
    /// The first step that counts.
    pub since: u64,
}

/// The result of playing a text.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Played {
    /// The address of the run.
    pub address: String,
    /// A sentence for the reader, if a line did less than it seems to say.
    pub note: Option<String>,
    /// The names that the text has given with `call`.
    pub aliases: Aliases,
}

impl Played {
    /// Returns the result for a bare address, which has no note and no names.
    pub fn of_address(address: &str) -> Self {
        Self { address: address.into(), note: None, aliases: Aliases::default() }
    }
}

/// Writes a run, given as `LINK@STEP`, as text.
pub(super) fn write(address: &str) -> Result<String, String> {
    let address = fragment::parse(address)?;
    let Target::Link { recipe, .. } = &address.target else { return Err("the run has no link".into()) };
    let entry = protocols::entry_of(recipe).map_err(|error| error.to_string())?;
    script::write(entry, recipe, address.step.unwrap_or(0).min(recipe.length))
        .map_err(|error| error.to_string())
}

/// Finds the first step at which a goal holds.
pub(super) fn reach(Goal { link, condition, since }: &Goal) -> Result<Option<u64>, String> {
    script::first_at_which(&mut session_of(link)?, condition, *since).map_err(|error| error.text)
}

/// Plays a text or an address. For a long run it calls `on_progress` with the step and the run so far.
pub(super) fn play(text: &str, on_progress: &mut dyn FnMut((u64, String))) -> Result<Played, TextError> {
    if let [word] = text.split_whitespace().collect::<Vec<_>>()[..] {
        fragment::parse(word)?;
        return Ok(Played::of_address(word));
    }
    let mut reported = 0;
    let mut watch = |session: &Session| {
        let step = session.present();
        if step >= reported + PROGRESS_STEPS {
            reported = step;
            on_progress((step, with_step(&session.recipe().to_link(), step)));
        }
    };
    let script = RunText::parse(&protocols::catalogue(), text, None)?;
    let (opened, notes, aliases) = script.play_with_notes(&mut watch)?;
    let link = opened.session.recipe().to_link();
    if link.len() > LINK_CHARS_MAX {
        return Err(format!("the run is too long: its link has {} characters", link.len()).into());
    }
    let note = notes.first().map(|first| match notes.len() {
        1 => format!("Note on {first}."),
        count => format!("First of {count} notes, on {first}."),
    });
    // On the page, `n1` is always the node with that label.
    let aliases = aliases.without_swaps();
    Ok(Played { address: with_step(&link, opened.opens_at), note, aliases })
}

#[cfg(test)]
mod tests {
    use super::*;
    use playground_engine::recipe::Recipe;

    fn play(text: &str) -> Result<String, String> {
        super::play(text, &mut |_| ()).map(|played| played.address).map_err(|error| error.text)
    }

    #[test]
    fn a_text_is_played_to_the_run_it_was_written_from() {
        let run = play("protocol raft\nuntil there is a leader\nopen here\nc1 puts x 3\nrun 1 s").unwrap();
        let text = write(&run).unwrap();
        assert!(text.contains("\nopen here\nc1 puts x 3\n"), "{text}");
        assert_eq!(play(&text), Ok(run.clone()));
        let pasted = play(&format!(" https://a.b/?embed=1#{run}\n")).unwrap();
        assert_eq!(fragment::parse(&pasted), fragment::parse(&run), "a link is one word");
    }

    #[test]
    fn a_question_is_answered_by_the_first_step_at_which_it_is_so() {
        let run = play("protocol raft\nwith n 3\nuntil there is a leader\nrun 1 s").unwrap();
        let (link, _) = run.split_once('@').unwrap();
        let reach =
            |condition: &str| reach(&Goal { link: link.into(), condition: condition.into(), since: 0 });
        let step = reach("there is a leader").unwrap().unwrap();
        let mut session = session_of(link).unwrap();
        session.seek(step - 1);
        assert!(session.step() && session.marks().iter().any(|mark| mark.step == step));
        assert_eq!(reach("violation"), Ok(None));
        assert!(reach("happy n1").is_err());
    }

    #[test]
    fn an_error_names_its_line_and_column() {
        assert_eq!(
            play("protocol raft\ncrash").unwrap_err(),
            "line 2, column 6: wanted somebody: n1 to n5, c1, or a role such as leader, not the end of the line"
        );
        assert!(play("v1.AAAA").is_err());
    }

    #[test]
    fn a_long_run_says_how_far_it_is() {
        let mut reports = vec![];
        let text = "protocol raft\nc1 puts x 3\nuntil step 200000\nresume n1";
        assert!(super::play(text, &mut |report| reports.push(report)).is_err(), "the last line is wrong");
        assert!(reports.len() >= 3 && reports.is_sorted() && reports[0].0 >= PROGRESS_STEPS, "{reports:?}");
        // A user who stops there has a run with all that was done so far.
        let (step, run) = &reports[1];
        let (link, opens_at) = run.split_once('@').unwrap();
        let recipe = Recipe::from_link(link).unwrap();
        assert_eq!((opens_at.parse(), recipe.length, recipe.commands.len()), (Ok(*step), *step, 1));
    }
}
