//! Shows what a node is waiting for when something has not happened in time.

use super::player::Played;
use playground_engine::prelude::*;
use playground_engine::view::{Status, TimerFrame};

/// Maximum number of timers that are listed for a node. The timers that are due first are kept.
const TIMERS_MAX: usize = 3;

/// Describes up to `TIMERS_MAX` timers that are running at `node`, or says that none is. The sentences have no full stop.
pub(super) fn describe(played: &Played, node: NodeId) -> Vec<String> {
    let Some(frame) = played.session.node(node, &Lens::BARE).filter(|frame| frame.status == Status::Up)
    else {
        return vec![];
    };
    let (name, mut timers) = (frame.name, frame.timers);
    if timers.is_empty() {
        return vec![format!("No timer is running at {name}")];
    }
    timers.sort_by_key(|timer| timer.due);
    let count = timers.len();
    timers.dedup();
    timers.truncate(TIMERS_MAX);
    let sentences = timers.iter().map(|timer| {
        let start = format!("The timer “{}” of {name}", timer.label);
        if timer.due >= Time::NEVER {
            return format!("{start} is waiting for a clock that is stopped");
        }
        let (left, whole) =
            (Time(timer.due.since(played.session.now())), Time(timer.due.since(timer.set_at)));
        format!(
            "{start} was set to {whole}{}, and is due in {left}",
            origin(played, node, timer).unwrap_or_default()
        )
    });
    let total = (count > timers.len()).then(|| format!("{name} has {count} timers in all"));
    sentences.chain(total).collect()
}

/// Returns where `timer` was set, as a suffix such as ` (step 12, line 30)`.
fn origin(played: &Played, node: NodeId, timer: &TimerFrame) -> Option<String> {
    let steps =
        played.views.iter().filter(|view| view.at == timer.set_at && view.step <= played.session.present());
    steps.rev().find_map(|view| {
        let (call, lines) = played.call_at(view.step, node)?;
        let mut set = call.timers.iter().filter(|change| change.delay_us.is_some());
        let change = set.rfind(|change| played.handler_of(change).label == timer.label)?;
        Some(format!(" (step {}, line {})", view.step, lines.of_timer(change.request)?))
    })
}
