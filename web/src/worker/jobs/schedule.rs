//! Plays a schedule of transactions, such as `r1(x) w2(x) c1`, as a new run.

use super::text::Played;
use crate::navigation::fragment::with_step;
use crate::protocols;
use playground_engine::internal::clients_param;
use playground_engine::recipe::{LINK_CHARS_MAX, Recipe};
use playground_engine::script::{RunText, ScriptError};

const KEYWORD: &str = "schedule ";

/// Plays `schedule` from the empty run `start`, with more clients if the schedule needs them. The address opens at the last step.
pub(super) fn play(mut start: Recipe, schedule: &str) -> Result<Played, String> {
    let entry = protocols::entry_of(&start).map_err(|error| error.to_string())?;
    let text = format!("protocol {}\n{KEYWORD}{schedule}\nopen here", start.protocol);
    let mut parsed = RunText::parse(&protocols::catalogue(), &text, Some(start.clone()));
    if let Some(clients) = clients_param(entry.meta) {
        for count in clients.default_value() + 1..=clients.bounds().1 {
            if parsed.is_ok() {
                break;
            }
            start.params.retain(|(id, _)| id != clients.id);
            start.params.insert(0, (clients.id.into(), count));
            parsed = RunText::parse(&protocols::catalogue(), &text, Some(start.clone()));
        }
    }
    let (opened, notes, _) = parsed.and_then(|run| run.play_with_notes(&mut |_| ())).map_err(describe)?;
    let link = opened.session.recipe().to_link();
    if link.len() > LINK_CHARS_MAX {
        return Err("the schedule is too long for a link".into());
    }
    let note = notes.into_iter().next().map(|note| note.text);
    Ok(Played { note, ..Played::of_address(&with_step(&link, opened.opens_at)) })
}

/// Words an error with its position in the text that the user has typed.
fn describe(error: ScriptError) -> String {
    match (error.column as usize).saturating_sub(KEYWORD.len()) {
        0 => error.text,
        column => format!("at character {column}: {}", error.text),
    }
}
