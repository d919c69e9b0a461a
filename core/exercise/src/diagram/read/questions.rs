//! Reads what a text asks about its diagram, and how it wants the clocks.

use super::references::{Reference, reference};
use super::statements::Kind;
use crate::diagram::{Clocks, Diagram};
use crate::text::{Cursor, ReadError, names, trimmed};

/// Maximum number of cuts, questions and `align:` lines together.
const QUESTIONS_MAX: usize = 40;
/// Maximum value of a Lamport clock before its first event.
const START_TIME_MAX: u32 = 1_000_000;

/// Reads the cuts, the questions and the settings among `statements`.
pub(super) fn read(diagram: &mut Diagram, statements: &[(Kind, Cursor<'_>)]) -> Result<(), ReadError> {
    let of_kind =
        |wanted: Kind| statements.iter().filter(move |(kind, _)| *kind == wanted).map(|(_, cursor)| *cursor);
    if let Some(extra) =
        of_kind(Kind::Cut).chain(of_kind(Kind::Question)).chain(of_kind(Kind::Aligned)).nth(QUESTIONS_MAX)
    {
        return Err(extra.place().error(format!("a diagram has at most {QUESTIONS_MAX} cuts and questions")));
    }
    diagram.cuts = of_kind(Kind::Cut).map(|line| read_cut(diagram, line)).collect::<Result<_, _>>()?;
    of_kind(Kind::Question).try_for_each(|line| read_question(diagram, line))?;
    of_kind(Kind::Clocks).try_for_each(|line| read_clocks(diagram, line))?;
    of_kind(Kind::StartTimes).try_for_each(|line| read_start_times(diagram, line))?;
    of_kind(Kind::Aligned).try_for_each(|line| read_aligned(diagram, line))
}

/// Reads events that are drawn at the same time: `align: a, c, e`.
fn read_aligned(diagram: &mut Diagram, mut cursor: Cursor<'_>) -> Result<(), ReadError> {
    let start = cursor.place();
    cursor.takes(&["align:"]);
    let mut events = vec![];
    while !cursor.is_at_end(",.") {
        cursor.skip(",");
        events.push(reference(&mut cursor)?.event(diagram)?);
    }
    if events.len() < 2 {
        return Err(start.error("wanted two or more events, as in “align: a, c”"));
    }
    diagram.aligned.push(events);
    if can_align(diagram) {
        Ok(())
    } else {
        Err(start
            .error("these events cannot be at the same time, because one of them must come before another"))
    }
}

/// Returns whether there are times at which each event follows its causes, and aligned events coincide.
fn can_align(diagram: &Diagram) -> bool {
    let count = diagram.events.len();
    let causal = (0..count).flat_map(|event| diagram.causes(event).map(move |cause| (cause, event, 1)));
    let pairs = diagram.aligned.iter().flat_map(|group| group.windows(2));
    let links =
        Vec::from_iter(causal.chain(pairs.flat_map(|pair| [(pair[0], pair[1], 0), (pair[1], pair[0], 0)])));
    // As in the Bellman–Ford algorithm, times that still rise after this many passes lie on a cycle.
    let mut times = vec![0; count];
    (0..=count).any(|_| {
        let before = times.clone();
        for &(earlier, later, distance) in &links {
            times[later] = times[later].max(times[earlier] + distance);
        }
        times == before
    })
}

/// Reads `cut: (2, 1, 0)`, the last event of each process before the cut as in `cut: b, d`, or all events before the cut.
fn read_cut(diagram: &Diagram, mut cursor: Cursor<'_>) -> Result<Vec<usize>, ReadError> {
    let start = cursor.place();
    cursor.name();
    // In `cut 1: b, d`, the cut has a name.
    let mut ahead = cursor;
    if names::is_serial(&ahead.name()) && ahead.takes(&[":", "="]) {
        cursor = ahead;
    }
    let mut items: Vec<Reference> = vec![];
    loop {
        cursor.skip(":=,;([{<⟨⟩>}]).");
        if cursor.is_at_end("") {
            break;
        }
        items.push(reference(&mut cursor)?);
    }
    let count = diagram.processes.len();
    let numbers: Option<Vec<usize>> = items.iter().map(|item| item.name.parse().ok()).collect();
    if let Some(numbers) = numbers {
        if numbers.len() != count {
            return Err(start.error(format!(
                "wanted {count} numbers, one for each process, or the last events before the cut"
            )));
        }
        let excess = (0..count).find(|process| numbers[*process] > diagram.events_of(*process).count());
        return match excess {
            Some(process) => Err(items[process]
                .place
                .error(format!("{} has fewer events than that", diagram.processes[process]))),
            None => Ok(numbers),
        };
    }
    let events = items.iter().map(|item| item.event(diagram)).collect::<Result<Vec<_>, _>>()?;
    let counts = Vec::from_iter((0..count).map(|process| {
        diagram
            .events_of(process)
            .enumerate()
            .filter(|(_, own)| events.contains(own))
            .last()
            .map_or(0, |(index, _)| index + 1)
    }));
    // A list with two events of one process is the set of all events before the cut.
    let is_set =
        (0..count).any(|process| diagram.events_of(process).filter(|own| events.contains(own)).count() > 1);
    let mut before = (0..count).flat_map(|process| diagram.events_of(process).take(counts[process]));
    match before.find(|event| is_set && !events.contains(event)) {
        Some(missing) => Err(start.error(format!(
            "this set is no cut: it lacks {}, but has a later event of that process. Add it, or name only the last event of each process",
            diagram.event_name(missing)
        ))),
        None => Ok(counts),
    }
}

/// Reads `a ? d`, `a || d` or `Is a -> d?`, which ask about two events, or `a ?`, which asks about one.
fn read_question(diagram: &mut Diagram, mut cursor: Cursor<'_>) -> Result<(), ReadError> {
    cursor.takes(&["is ", "does "]);
    let one = reference(&mut cursor)?.event(diagram)?;
    cursor.skip("?|∥->→");
    if cursor.is_at_end("") {
        diagram.subjects.push(one);
        return Ok(());
    }
    let other = reference(&mut cursor)?.event(diagram)?;
    if !cursor.is_at_end("?") {
        return Err(cursor.wanted("one question on each line, such as “a ? d”"));
    }
    diagram.questions.push((one, other));
    Ok(())
}

/// Reads `first time: 0`, or the clocks for the picture: `clocks: Lamport`.
fn read_clocks(diagram: &mut Diagram, mut cursor: Cursor<'_>) -> Result<(), ReadError> {
    let error = cursor
        .place()
        .error("wanted “clocks:” and one of Lamport, vector, sends and none, or “first time: 0”");
    let is_start = cursor.takes(&["first time"]);
    cursor.takes(&["clocks"]);
    cursor.skip(":");
    match (is_start, cursor.name().to_lowercase().as_str()) {
        (true, time @ ("0" | "1")) => diagram.starts_at_zero = time == "0",
        (false, "none") => diagram.shown_clocks = Clocks::None,
        (false, "lamport") => diagram.shown_clocks = Clocks::Lamport,
        (false, "vector" | "vectors") => diagram.shown_clocks = Clocks::Vector,
        (false, "sends" | "broadcast") => diagram.shown_clocks = Clocks::Sends,
        _ => return Err(error),
    }
    if cursor.is_at_end(".") { Ok(()) } else { Err(error) }
}

/// Reads the values of some Lamport clocks before their first events: `start: P = 4, Q = 2`.
fn read_start_times(diagram: &mut Diagram, mut cursor: Cursor<'_>) -> Result<(), ReadError> {
    cursor.takes(&["start:"]);
    for part in cursor.split(",;").into_iter().filter(|part| !part.is_at_end("")) {
        let sides = part.split("=");
        let name = trimmed(sides[0]);
        let process = diagram.processes.iter().position(|own| own == name.trim_matches('"'));
        let time =
            sides.get(1).and_then(|side| trimmed(*side).parse::<u32>().ok()).filter(|_| sides.len() == 2);
        let error = || {
            part.place().error(
                "wanted a process and the value of its clock up to a million, as in “start: P = 4, Q = 2”",
            )
        };
        let (process, time) = process.zip(time.filter(|time| *time <= START_TIME_MAX)).ok_or_else(error)?;
        diagram.start_times.push((process, time as usize));
    }
    Ok(())
}
