//! Random histories. The strongest model that holds is drawn first, because most random histories satisfy all models.

use super::{Dice, Level};
use crate::history::{ASKED_MODELS, Model, read};
use crate::question::Topic;

/// The time from one operation's start to the next start.
const PITCH: usize = 3;

pub(super) fn text(level: Level, topics: &[Topic], dice: &mut Dice) -> String {
    let asked = ASKED_MODELS.iter().filter(|(topic, _)| topics.contains(topic));
    let models = Vec::from_iter(asked.map(|(_, model)| *model));
    let (failing, holding) = models.split_at(dice.between(0, models.len()));
    dice.until(|dice| {
        let text = any_history(level, dice)?;
        let history = read(&text).ok()?;
        let holds = |model: &Model| history.check(*model, &[]).holds();
        // Each model implies the next one.
        let fits = failing.last().is_none_or(|model| holds(model) == Some(false))
            && holding.first().is_none_or(|model| holds(model) == Some(true));
        fits.then_some(text)
    })
}

/// Returns a history whose reads return the initial value or a write that began earlier; `None` if over three return the initial value.
///
/// Each level has one pattern of reads and writes, which allows every combination of verdicts. So the pattern gives no answer away.
fn any_history(level: Level, dice: &mut Dice) -> Option<String> {
    let patterns = dice.shuffled(level.among([["WR", "RW", "RR"], ["WR", "RW", "RR"], ["WRR", "RWW", "RR"]]));
    let objects: &[&str] = level.among([&["x"], &["x", "y"], &["x", "y"]]);
    let turns = dice.shuffled((0..patterns.len()).flat_map(|process| vec![process; patterns[process].len()]));
    let mut values = vec![vec![0]; objects.len()];
    // The processes are numbered in the order in which they start, as the picture lists them.
    let mut rows: Vec<(usize, String)> = vec![];
    let (mut writes, mut initial_reads) = (0, 0);
    for (slot, &process) in turns.iter().enumerate() {
        let done = turns[..slot].iter().filter(|own| **own == process).count();
        let operation = if patterns[process].as_bytes()[done] == b'W' {
            let object = writes % objects.len();
            writes += 1;
            values[object].push(writes);
            format!("W({}){writes}", objects[object])
        } else {
            let object = dice.below(objects.len());
            let value = *dice.pick(&values[object])?;
            initial_reads += usize::from(value == 0);
            format!("R({}){value}", objects[object])
        };
        let overlaps =
            level == Level::Hard && turns.get(slot + 1).is_some_and(|next| *next != process) && dice.toss();
        let start = PITCH * slot;
        if done == 0 {
            rows.push((process, format!("P{}:", rows.len() + 1)));
        }
        rows.iter_mut().find(|(own, _)| *own == process)?.1 += &format!(
            "  {operation} [{start}, {}]",
            if overlaps { start + PITCH + 1 } else { start + PITCH - 1 }
        );
    }
    (initial_reads <= 3)
        .then(|| rows.into_iter().fold("initially 0\n".into(), |text: String, (_, row)| text + &row + "\n"))
}
