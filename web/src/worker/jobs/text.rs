//! Converts between links and texts in the run language, and evaluates goals.

use super::history::{recipe_of, session_of};
use crate::navigation::fragment::{Target, parse_target, split_step, with_step};
use crate::protocols;
use crate::worker::messages::Reply;
use playground_core::recipe::LINK_CHARS_MAX;
use playground_core::script::{self, Script};
use playground_core::session::Session;

/// Writes a run, given as `LINK@STEP`, as text.
pub fn write(run: &str) -> Reply {
    let (link, step) = split_step(run);
    let written = recipe_of(link).and_then(|(entry, recipe)| {
        let step = step.unwrap_or(0).min(recipe.length);
        script::write(entry, &recipe, step).map_err(|error| error.to_string())
    });
    written.map_or_else(Reply::Refused, Reply::Written)
}

/// Finds the first step from `since` on at which a condition holds.
pub fn reach(link: &str, goal: &str, since: u64) -> Reply {
    let mut session = match session_of(link) {
        Ok(session) => session,
        Err(why) => return Reply::Refused(why),
    };
    match script::first_at_which(&mut *session, goal, since) {
        Ok(step) => Reply::GoalReached(step),
        Err(error) => Reply::Refused(error.text),
    }
}

/// The number of steps between two progress reports.
const PROGRESS_STEPS: u64 = 50_000;

/// Plays a text or a link. For a long run it calls `on_progress` with the step and the run so far.
pub fn play(text: &str, on_progress: &mut dyn FnMut(u64, String)) -> Reply {
    let mut told = 0;
    let mut watch = |session: &dyn Session| {
        let step = session.present();
        if step >= told + PROGRESS_STEPS {
            told = step;
            on_progress(step, with_step(&session.recipe().to_link(), step));
        }
    };
    match text.split_whitespace().collect::<Vec<_>>()[..] {
        [word] => {
            let fragment = word.rsplit_once('#').map_or(word, |(_, fragment)| fragment);
            match parse_target(split_step(fragment).0) {
                Target::Invalid { reason: why, .. } => Reply::Refused(why),
                _ => Reply::Played(fragment.into()),
            }
        }
        _ => match Script::parse_among(protocols::all(), text)
            .and_then(|script| script.play_with_notes(&mut watch))
        {
            Ok((opened, notes)) => {
                let link = opened.session.recipe().to_link();
                if link.len() > LINK_CHARS_MAX {
                    return Reply::Refused(format!(
                        "the run is too long: its link has {} characters",
                        link.len()
                    ));
                }
                let run = with_step(&link, opened.opens_at);
                match &notes[..] {
                    [] => Reply::Played(run),
                    [first] => Reply::PlayedWithNote { run, note: format!("Note on {first}.") },
                    [first, ..] => Reply::PlayedWithNote {
                        run,
                        note: format!("First of {} notes, on {first}.", notes.len()),
                    },
                }
            }
            Err(error) => Reply::Refused(error.to_string()),
        },
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use playground_core::recipe::Recipe;

    fn play(text: &str) -> Reply {
        super::play(text, &mut |_, _| ())
    }

    #[test]
    fn a_text_is_played_to_the_run_it_was_written_from() {
        let Reply::Played(run) =
            play("protocol raft\nuntil there is a leader\nopen here\nc1 puts x 3\nrun 1 s")
        else {
            panic!("it is played");
        };
        let Reply::Written(text) = write(&run) else { panic!("it is written") };
        assert!(text.contains("\nopen here\nc1 puts x 3\n"), "{text}");
        assert_eq!(play(&text), Reply::Played(run.clone()));
        assert_eq!(play(&format!(" https://a.b/?embed=1#{run}\n")), Reply::Played(run), "a link is one word");
    }

    #[test]
    fn a_question_is_answered_by_the_first_step_at_which_it_is_so() {
        let Reply::Played(run) = play("protocol raft\nwith n 3\nuntil there is a leader\nrun 1 s") else {
            panic!("it is played");
        };
        let (link, _) = split_step(&run);
        let Reply::GoalReached(Some(step)) = reach(link, "there is a leader", 0) else {
            panic!("somebody leads")
        };
        let mut session = session_of(link).unwrap();
        session.seek(step - 1);
        assert!(session.step() && session.marks().iter().any(|mark| mark.step == step));
        assert_eq!(reach(link, "violation", 0), Reply::GoalReached(None));
        assert!(matches!(reach(link, "happy n1", 0), Reply::Refused(_)));
    }

    #[test]
    fn a_slip_is_said_with_its_place() {
        assert_eq!(play("protocol raft\ncrash"), Reply::Refused(
            "line 2, column 6: wanted somebody: n1 to n5, c1, or a role such as leader, not the end of the line".into(),
        ));
        assert!(matches!(play("v1.AAAA"), Reply::Refused(_)));
    }

    #[test]
    fn a_long_run_says_how_far_it_is() {
        let mut told = vec![];
        let text = "protocol raft\nc1 puts x 3\nuntil step 200000\nresume n1";
        let played = super::play(text, &mut |step, run| told.push((step, run)));
        assert!(matches!(played, Reply::Refused(_)), "the last line is a slip");
        assert!(told.len() >= 3 && told.is_sorted() && told[0].0 >= PROGRESS_STEPS, "{told:?}");
        // Whoever leaves off there has a run with all that was done so far.
        let (step, run) = &told[1];
        let (link, opens_at) = split_step(run);
        let recipe = Recipe::from_link(link).unwrap();
        assert_eq!((opens_at, recipe.length, recipe.commands.len()), (Some(*step), *step, 1));
    }
}
