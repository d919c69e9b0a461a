//! Random space-time diagrams. Events are named row by row, so their names say nothing about their order.

use super::{Dice, Level};
use crate::diagram::{Delivery, Diagram, letter, lettered, numbers, read};
use crate::question::Topic;

const PROCESSES: [&str; 4] = ["P", "Q", "R", "S"];

pub(super) fn text(level: Level, topics: &[Topic], dice: &mut Dice) -> String {
    let asks = |topic| topics.contains(&topic);
    // Causal delivery implies FIFO delivery, so the two verdicts have three combinations.
    let (broken_orders, relation, is_consistent) = (dice.below(3), dice.below(3), dice.toss());
    dice.until(|dice| {
        let mut text = any_diagram(level, dice)?;
        let diagram = read(&text).ok()?;
        let is_broken =
            |delivery: &Option<Delivery>| delivery.as_ref().is_some_and(|own| own.overtaken.is_some());
        let deliveries = [diagram.fifo_delivery(), diagram.causal_delivery()];
        let has_chain =
            diagram.events.iter().any(|event| event.vector.iter().filter(|count| **count > 0).count() > 2);
        if !has_chain
            || asks(Topic::Delivery)
                && deliveries.iter().filter(|own| is_broken(own)).count() != broken_orders
        {
            return None;
        }
        if asks(Topic::Order) {
            text += &pair_line(&diagram, relation, dice)?;
        }
        if asks(Topic::Concurrent) {
            text += &subject_line(&diagram, dice)?;
        }
        if asks(Topic::Cuts) {
            text += &cut_line(&diagram, is_consistent, dice)?;
        }
        Some(text)
    })
}

/// Returns the rows and arrows of some messages and one local event; `None` if a process has fewer than two events.
fn any_diagram(level: Level, dice: &mut Dice) -> Option<String> {
    let (count, mut unsent) = level.among([(3, 3), (3, 4), (4, 5)]);
    let (mut owners, mut messages, mut in_flight) = (vec![], vec![], vec![]);
    let local = dice.between(0, 2 * unsent - 1);
    while unsent > 0 || !in_flight.is_empty() {
        if owners.len() == local {
            owners.push(dice.below(count));
        } else if unsent == 0 || !in_flight.is_empty() && dice.toss() {
            let (sent, to) = in_flight.remove(dice.below(in_flight.len()));
            messages.push((sent, owners.len()));
            owners.push(to);
        } else {
            let from = dice.below(count);
            in_flight.push((owners.len(), (from + dice.between(1, count - 1)) % count));
            owners.push(from);
            unsent -= 1;
        }
    }
    let rank = |event: usize| {
        (0..owners.len()).filter(|other| (owners[*other], *other) < (owners[event], event)).count()
    };
    let mut messages = Vec::from_iter(messages.iter().map(|(sent, received)| (rank(*sent), rank(*received))));
    messages.sort_unstable();
    owners.sort_unstable();
    let is_full = (0..count).all(|process| owners.iter().filter(|own| **own == process).count() >= 2);
    is_full.then(|| lettered(&PROCESSES[..count], &owners, &messages))
}

/// Asks about two events of different processes that no single arrow joins. `relation` is an index into their possible verdicts.
fn pair_line(diagram: &Diagram, relation: usize, dice: &mut Dice) -> Option<String> {
    let is_joined =
        |from, to| diagram.messages.iter().any(|own| (own.sent, own.received()) == (from, Some(to)));
    let fits = |&(one, other): &(usize, usize)| {
        diagram.events[one].process != diagram.events[other].process
            && !is_joined(one, other)
            && !is_joined(other, one)
            && diagram.pair_verdict(one, other) == diagram.pair_verdicts(one, other)[relation]
    };
    let events = 0..diagram.events.len();
    let (one, other) =
        dice.pick(events.clone().flat_map(|one| events.clone().map(move |other| (one, other))).filter(fits))?;
    Some(format!("{} ? {}\n", letter(one), letter(other)))
}

/// Asks about an event with which two to four events are concurrent.
fn subject_line(diagram: &Diagram, dice: &mut Dice) -> Option<String> {
    let events = 0..diagram.events.len();
    let is_related = |one: usize, other: usize| {
        one == other || diagram.happened_before(other, one) || diagram.happened_before(one, other)
    };
    let fits =
        |event: &usize| (2..=4).contains(&events.clone().filter(|other| !is_related(*event, *other)).count());
    Some(format!("{} ?\n", letter(dice.pick(events.clone().filter(fits))?)))
}

/// Asks about a cut that divides all processes but one, or all, and crosses a message.
fn cut_line(diagram: &Diagram, is_consistent: bool, dice: &mut Dice) -> Option<String> {
    let lengths =
        Vec::from_iter((0..diagram.processes.len()).map(|process| diagram.events_of(process).count()));
    let cuts = lengths.iter().fold(vec![vec![]], |cuts: Vec<Vec<usize>>, length| {
        (0..=*length).flat_map(|count| cuts.iter().map(move |cut| [&cut[..], &[count]].concat())).collect()
    });
    let is_inside = |counts: &Vec<usize>| {
        counts.iter().zip(&lengths).filter(|(count, length)| [0, **length].contains(count)).count() <= 1
    };
    let fits = |counts: &Vec<usize>| {
        let cut = diagram.cut(counts);
        if is_consistent {
            cut.orphans.is_empty() && !cut.in_flight.is_empty()
        } else {
            cut.orphans.len() == 1
        }
    };
    Some(format!("cut: {}\n", numbers(&dice.pick(cuts.into_iter().filter(is_inside).filter(fits))?)))
}
