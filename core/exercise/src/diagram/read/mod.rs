//! Reads a diagram from rows of events, arrows between events, or both.

mod arrows;
mod completion;
mod described;
mod pairing;
mod questions;
mod references;
mod rows;
mod sequence;
mod stamps;
mod statements;
mod tables;
pub(super) mod vectors;

use super::{Clocks, Diagram, EVENTS_MAX, Message, PROCESSES_MAX, shiviz};
use crate::text::{self, Line, Place, Prose, ReadError};
use statements::Kind;

const PROSE: Prose = Prose {
    stems: "send sent replie respond receiv messag deliver broadcast multicast local internal does has perform execut occur happens cut participant actor",
    is_state: false,
    harmless: "a an the is are local internal event events concurrent independent causally",
    is_statement: |_| false,
    example: "“P: a b c” and “a -> d”, or “P1 sends m1 to P2”",
};

/// Reads a diagram.
///
/// # Errors
/// The text is in no known notation or is too large, or a message is received before it is sent.
pub fn read(text: &str) -> Result<Diagram, ReadError> {
    let lines = text::log_lines(text)?;
    if shiviz::is_log(&lines) {
        return shiviz::read(&lines);
    }
    PROSE.read(text, read_lines)
}

fn read_lines(lines: Vec<Line>) -> Result<Diagram, ReadError> {
    let mut lines = text::table::with_bars(lines, tables::is_heading);
    stamps::erase_zero_start(&mut lines);
    // A setting that is added under the questions does not make them part of the data.
    let (settings, others): (Vec<Line>, _) = lines.into_iter().partition(statements::is_setting);
    let (mut lines, notes) = PROSE.remove(others)?;
    let has_omissions = !notes.is_empty();
    let mut diagram = Diagram { notes, ..Diagram::default() };
    if sequence::is_sequence(&lines) {
        let stamps = stamps::take(&mut lines, sequence::labels);
        let (event_places, places) = sequence::read(&mut diagram, &lines)?;
        questions::read(&mut diagram, &statements::of_lines(&settings))?;
        return stamps::compare(finish(diagram, &places)?, &stamps, &event_places);
    }
    diagram.notes.extend(tables::to_statements(&mut lines)?);
    let given = vectors::take(&mut lines);
    let stamps = stamps::take(&mut lines, statements::events);
    lines.extend(settings);
    lines.sort_by_key(|line| line.cursor().place());
    let (diagram, event_places) = read_statements(diagram, &lines, given)?;
    // The messages may be in what was left out, or in a figure that was not pasted.
    if has_omissions && diagram.messages.is_empty() && !diagram.lacks_messages {
        return Err(Place::START.error(format!(
            "no message was found. Retype the data as in {}, and delete the other text",
            PROSE.example
        )));
    }
    stamps::compare(diagram, &stamps, &event_places)
}

/// Reads rows, sentences, arrows and questions. Also returns the place of each event.
fn read_statements(
    mut diagram: Diagram,
    lines: &[Line],
    given: Vec<vectors::Given>,
) -> Result<(Diagram, Vec<Place>), ReadError> {
    let statements = statements::of_lines(lines);
    let of_kind =
        |wanted: Kind| statements.iter().filter(move |(kind, _)| *kind == wanted).map(|(_, cursor)| *cursor);
    let rows = rows::read(&mut diagram, &Vec::from_iter(of_kind(Kind::Row)))?;
    let mut arrows = vec![];
    for (kind, statement) in &statements {
        match kind {
            Kind::Arrows => arrows.append(&mut arrows::read(*statement)?),
            Kind::WordedArrows => arrows.append(&mut arrows::in_words(&diagram, *statement)?),
            _ => continue,
        }
        check_size(0, arrows.len(), statement.place())?;
    }
    if diagram.processes.is_empty() {
        arrows::add_numbered_events(&mut diagram, &arrows)?;
    }
    if diagram.processes.is_empty() {
        return Err(Place::START.error(
            "wanted a row of events for each process, such as “P: a b c”, and arrows such as “a -> d”",
        ));
    }
    let mut places = if arrows.is_empty() {
        pairing::add_messages(&mut diagram, &rows)?
    } else if let Some((event, _)) = rows.ends.first() {
        return Err(
            rows.places[*event].error("wanted the messages either in words or as arrows, but not both")
        );
    } else {
        let places = arrows::add_messages(&mut diagram, &arrows)?;
        pairing::refuse_pairs_without_arrows(&diagram, &rows.places)?;
        places
    };
    let given = vectors::by_event(given, &rows.places)?;
    if diagram.messages.is_empty() && given.iter().any(Option::is_some) {
        let error =
            |place: &Place| place.error("wanted a vector after each event, or the messages, as in “a -> d”");
        let all =
            given.iter().zip(&rows.places).map(|(vector, place)| vector.clone().ok_or_else(|| error(place)));
        places = vectors::add_messages(&mut diagram, &all.collect::<Result<Vec<_>, _>>()?)?;
        diagram
            .notes
            .push("The messages follow from the vectors, which cannot show an overtaken message.".into());
    }
    if let Some(mut drawing) = of_kind(Kind::Drawing).next() {
        drawing.skip("");
        if diagram.messages.is_empty() {
            return Err(drawing.place().error(
                "drawn messages are not read: add a line with one arrow for each, as in “a -> d; e -> b”",
            ));
        }
        diagram.notes.push(
            "What is drawn between the rows was left out. Check that the picture has all messages.".into(),
        );
        let labels = of_kind(Kind::Drawing).filter(|own| own.words().iter().any(|word| word != "v"));
        diagram.notes.extend(text::left_out("Its lines with words", labels.map(text::trimmed)));
    }
    rows.check_names(&diagram)?;
    if diagram.messages.is_empty() {
        diagram.notes.push("The text has no messages. Write them as arrows, such as “a -> d”.".into());
    }
    questions::read(&mut diagram, &statements)?;
    let mut diagram = finish(diagram, &places)?;
    match vectors::first_difference(&diagram, &given) {
        Some((difference, place)) if diagram.lacks_messages => return Err(place.error(difference)),
        Some((difference, _)) => {
            diagram.notes.push(format!("{difference}. The picture has the computed vectors."))
        }
        None => {}
    }
    Ok((diagram, rows.places))
}

/// Sets the clocks. `places` has the place of each message.
pub(super) fn finish(mut diagram: Diagram, places: &[Place]) -> Result<Diagram, ReadError> {
    if let Err(message) = diagram.set_clocks() {
        let name = diagram.message_name(message);
        return Err(places[message].error(format!(
            "the message {name} is received before it is sent, directly or through other messages"
        )));
    }
    let counted = if diagram.shown_clocks == Clocks::Sends {
        "Vectors count only sends"
    } else {
        "Vectors count every event"
    };
    diagram.notes.extend(diagram.first_time_note());
    diagram.notes.push(format!("{counted}, in the order {}.", diagram.processes.join(", ")));
    if diagram.messages.iter().any(Message::is_holding) {
        diagram.notes.push("A dashed arrow holds a message back from its receipt until its delivery.".into());
    }
    if diagram
        .messages
        .iter()
        .any(|own| own.received().is_some() && own.delivery.is_none() && !own.is_holding)
    {
        diagram.notes.push("A message with a receipt but no delivery is taken to be still held back.".into());
    }
    Ok(diagram)
}

impl Diagram {
    /// Returns the note on where Lamport clocks start, unless the text gives start times.
    pub(crate) fn first_time_note(&self) -> Option<String> {
        let time = usize::from(!self.starts_at_zero);
        self.start_times
            .is_empty()
            .then(|| format!("A first event has the Lamport time {time}, unless it is a receipt."))
    }
}

pub(super) fn check_size(processes: usize, events_or_messages: usize, place: Place) -> Result<(), ReadError> {
    if processes > PROCESSES_MAX || events_or_messages > EVENTS_MAX {
        return Err(place.error(format!(
            "a diagram has at most {PROCESSES_MAX} processes, {EVENTS_MAX} events and {EVENTS_MAX} messages"
        )));
    }
    Ok(())
}
