//! Divides a diagram's text into statements, and tells their kinds apart.

use super::described::{is_described, sentence};
use crate::text::{Cursor, Line, are_alike, is_among};
use std::collections::BTreeSet;

/// The characters with which messages are drawn.
const DRAWN: [char; 11] = ['/', '\\', '|', '↓', '↑', '↘', '↗', '▼', '▲', '╲', '╱'];

/// The headings of the parts of a text.
const SECTIONS: &str = "processes events messages arrows";

/// The kind of a statement, which follows from its first word or its punctuation.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Kind {
    Row,
    Arrows,
    /// Messages between named events, in words: `b sends m1 to c`.
    WordedArrows,
    Cut,
    Question,
    Clocks,
    StartTimes,
    Aligned,
    /// A line of ASCII art, which draws message arrows between the rows of two processes.
    Drawing,
}

/// Returns all statements. If the text has ASCII art, each unnamed line between the rows counts as part of that drawing.
pub(super) fn of_lines(lines: &[Line]) -> Vec<(Kind, Cursor<'_>)> {
    let mut all = Vec::from_iter(lines.iter().flat_map(of_line));
    all.retain(|(_, own)| !matches!(&own.words()[..], [word] if is_among(word, SECTIONS) && own.rest().contains(&':')));
    // Beside a row `P1`, the line `P2: a ---> b` is a row too.
    let name = |statement: Cursor<'_>| row_name(&mut { statement }).filter(|_| sentence(statement).is_none());
    if let Some(first) = all.iter().filter(|(kind, _)| *kind == Kind::Row).find_map(|(_, own)| name(*own)) {
        let is_row = |own: Cursor<'_>| name(own).is_some_and(|own| are_alike(&own, &first));
        all.iter_mut()
            .filter(|(kind, own)| *kind == Kind::Arrows && is_row(*own))
            .for_each(|(kind, _)| *kind = Kind::Row);
    }
    let has_name =
        |(kind, cursor): &(Kind, Cursor<'_>)| *kind == Kind::Row && row_name(&mut { *cursor }).is_some();
    if let (Some(first), Some(last)) = (all.iter().position(has_name), all.iter().rposition(has_name))
        && all.iter().any(|(kind, _)| *kind == Kind::Drawing)
    {
        let is_label =
            |own: &&mut (Kind, Cursor<'_>)| own.0 == Kind::Row && !has_name(own) && sentence(own.1).is_none();
        all[first..last].iter_mut().filter(is_label).for_each(|(kind, _)| *kind = Kind::Drawing);
    }
    let has_named_events = all.iter().any(|(kind, own)| *kind == Kind::Row && lists_names(*own));
    for (kind, own) in all.iter_mut().filter(|(kind, _)| *kind == Kind::Row) {
        if is_about_messages(*own) || has_named_events && sentence(*own).is_some() {
            *kind = Kind::WordedArrows;
        }
    }
    all
}

/// Returns whether a line is a cut, a setting, or a question such as `a ? b`.
pub(super) fn is_setting(line: &Line) -> bool {
    let is_question = line.text().contains(" ?") && line.cursor().words().len() <= 2;
    match &of_line(line)[..] {
        [(Kind::Question, _)] => is_question,
        [(kind, _)] => {
            matches!(kind, Kind::Cut | Kind::Clocks | Kind::StartTimes | Kind::Aligned)
                && line.text().contains(':')
                && !line.text().ends_with(':')
        }
        _ => false,
    }
}

/// Returns the part of each row or sentence that has the events.
pub(super) fn events(lines: &[Line]) -> Vec<Cursor<'_>> {
    let rows = of_lines(lines).into_iter().filter(|(kind, _)| matches!(kind, Kind::Row | Kind::WordedArrows));
    let events = rows.map(|(_, row)| {
        let mut events = row;
        sentence(row)
            .map(|own| own.predicate)
            .or_else(|| row_name(&mut events).map(|_| events))
            .unwrap_or(row)
    });
    events.collect()
}

/// Returns whether a statement is a row that only lists the names of its events.
fn lists_names(statement: Cursor<'_>) -> bool {
    let mut events = statement;
    sentence(statement).is_none()
        && !is_about_messages(statement)
        && row_name(&mut events).is_some()
        && !events.is_at_end("*")
        && !is_described(events)
}

/// Returns whether a statement begins as `There is a message from a to d` or `Messages: a to d` does.
fn is_about_messages(mut statement: Cursor<'_>) -> bool {
    statement.skip("-*•");
    while statement.takes_word("there is are also a the") {}
    statement.takes_word("message messages") && statement.has_word("to")
}

/// Returns the statements of a line. A new statement begins where a sentence or a named row follows punctuation.
fn of_line(line: &Line) -> Vec<(Kind, Cursor<'_>)> {
    let whole = line.cursor();
    let has_name = |mut part: Cursor<'_>| {
        part.takes(&["process ", "node "]);
        !part.name().is_empty() && part.takes(&[":"])
    };
    let rows = whole.split(";.").into_iter().skip(1).filter(|part| has_name(*part));
    let clauses = whole.split(";,").into_iter().skip(1).filter(|part| sentence(*part).is_some());
    let sentences = whole.split(".").into_iter().skip(1).chain(clauses).filter(|_| sentence(whole).is_some());
    let later = rows.chain(sentences).filter(|part| !whole.rest().contains(&'"') && part.peek() == Some(' '));
    let starts = BTreeSet::from_iter([whole.column].into_iter().chain(later.map(|part| part.column)));
    let ends = starts.iter().skip(1).copied().chain([whole.column + whole.rest().len()]);
    starts
        .iter()
        .zip(ends)
        .map(|(start, end)| whole.between(*start, end))
        .map(|own| (kind(own), own))
        .collect()
}

/// Consumes the name of a row and its colon. A drawn line needs no colon: `P ---a---b--->`.
pub(super) fn row_name(cursor: &mut Cursor<'_>) -> Option<String> {
    let mut line = *cursor;
    let word = line.name();
    if line.peek() == Some(' ') && !word.is_empty() && is_drawn_without_colon(line) {
        *cursor = line;
        return Some(word);
    }
    let name = cursor.take_while(|letter| letter != ':');
    // In `Send(m1): 4`, the colon follows an event.
    if name.split(' ').any(|word| word.find('(').is_some_and(|index| index > 0)) {
        return None;
    }
    let name = name
        .trim_start_matches(|letter: char| !letter.is_alphanumeric())
        .trim_end_matches([' ', '-', '*', '"']);
    let name = name.trim_end_matches(" events").trim_end_matches("'s");
    let name = ["Events at ", "Events in ", "Events of ", "Events on "]
        .iter()
        .find_map(|words| name.strip_prefix(words))
        .unwrap_or(name);
    // `Process P1` is called `P1` elsewhere, but `Process 1` is not called `1`.
    let short = name.strip_prefix("Process ").filter(|short| short.starts_with(char::is_alphabetic));
    let name = short.unwrap_or(name).to_owned();
    (!name.is_empty() && cursor.takes(&[":"])).then_some(name)
}

/// Returns whether a text begins with dashes, and has an arrowhead at most at its end. `a --m--> b` is a message.
fn is_drawn_without_colon(mut line: Cursor<'_>) -> bool {
    line.takes(&["--"]) && !String::from_iter(line.rest()).trim_end_matches('>').contains([':', '>'])
}

fn kind(statement: Cursor<'_>) -> Kind {
    // Only what stands outside quotes is punctuation.
    let text = String::from_iter(statement.rest().split(|letter| *letter == '"').step_by(2).flatten());
    let mut events = statement;
    let has_name = row_name(&mut events).is_some();
    match { statement }.name().to_ascii_lowercase().as_str() {
        "cut" => Kind::Cut,
        "clocks" | "time" => Kind::Clocks,
        "start" if text.contains('=') && { statement }.takes(&["start:"]) => Kind::StartTimes,
        "align" if !text.contains(['>', '→']) && { statement }.takes(&["align:"]) => Kind::Aligned,
        "first" if { statement }.takes(&["first time"]) => Kind::Clocks,
        _ if statement.is_at_end("^v") || !has_name && text.trim_start().starts_with(DRAWN) => Kind::Drawing,
        _ if sentence(statement).is_some() => Kind::Row,
        _ if has_name && (is_described(events) || is_drawn_line(&text)) => Kind::Row,
        _ if text.contains(['>', '→']) && (has_name || !text.trim_end().ends_with('?')) => Kind::Arrows,
        _ if !text.contains(':') && (text.contains(['?', '∥']) || text.contains("||")) => Kind::Question,
        _ => Kind::Row,
    }
}

/// Returns whether long arrows draw the line of a process: there are several, one ends the text, or one follows a receipt.
fn is_drawn_line(text: &str) -> bool {
    let text = text.replace('→', "->");
    !text.contains(", ")
        && !text.contains(';')
        && (text.matches("--->").count() > 1 || text.trim_end().ends_with("-->") || text.contains("receive("))
}
