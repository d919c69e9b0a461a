//! The quorum figure stays with each running operation, and shows operations that overlap.

use super::counts::sets_of;
use playground_core::session::Session;
use playground_core::view::figure::Figure;
use playground_core::view::figure::sets::{Set, Sets};
use playground_core::view::{Counter, Frame, OperationView};

/// Returns whether `text` has `name` as a word.
fn names(text: &str, name: &str) -> bool {
    text.split(|letter: char| !letter.is_alphanumeric()).any(|word| word == name)
}

/// The quorum that a client's card is counting is a set of the figure, unless the figure's remark or an arrow names the client.
pub(super) fn running_quorum_left_out(frame: &Frame, figure: &Figure) -> Option<String> {
    let sets = sets_of(figure)?;
    let mut notes = vec![&sets.rule.remark];
    notes.extend(sets.transfers.iter().map(|transfer| &transfer.label));
    let draws = |set: &Set, counter: &Counter| {
        set.members.len() == counter.count && counter.voters.iter().all(|voter| set.contains(voter.index()))
    };
    frame.nodes.iter().zip(frame.cards()).find_map(|(node, card)| {
        let counter = card.counters.iter().find(|counter| counter.count < counter.needed)?;
        let is_drawn = sets.sets.iter().any(|set| names(&set.purpose, &node.name) && draws(set, counter));
        (!is_drawn && !notes.iter().any(|note| names(note, &node.name)))
            .then(|| format!("{} counts {counter}, which the figure leaves out", node.name))
    })
}

/// In the step that completes a read, the figure's write is one that overlapped the read, if any did.
pub(super) fn overlapping_write_left_out(
    session: &Session,
    frame: &Frame,
    figure: &Figure,
) -> Option<String> {
    let Sets { sets: [write_set, _], .. } = sets_of(figure).filter(|_| !figure.is_harmful)?;
    let operations = session.operations();
    let end = |operation: &OperationView| operation.returned.as_ref().map_or(u64::MAX, |(_, step, _)| *step);
    let value = |operation: &OperationView| operation.call.strip_prefix("put x ")?.parse::<u64>().ok();
    let read = operations.iter().find(|own| end(own) == frame.step && own.call == "get x")?;
    let overlaps = |own: &&OperationView| own.invoked_step < frame.step && end(own) > read.invoked_step;
    let values = Vec::from_iter(operations.iter().filter(overlaps).filter_map(value));
    (!values.is_empty() && !values.iter().any(|value| names(&write_set.purpose, &value.to_string()))).then(
        || {
            format!(
                "“{}” overlaps the writes of {values:?}, but the figure shows “{}”",
                read.call, write_set.purpose
            )
        },
    )
}
