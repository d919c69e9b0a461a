//! Reads only the last entry of each log: `A: last term 3, last index 7`, or a table with these headings.
//! That decides an election, but not which entries survive.

use super::down::Down;
use super::election::Election;
use super::read::{HEADING_WORDS, PROSE, SERVERS_MAX, too_many};
use crate::given::{Cell, GivenState, distinct, members};
use crate::question::Part;
use crate::text::{self, Cursor, Line, ReadError, names, table};

const ROW: &str = "“S1: last term 3, last index 7”";

/// Returns the answers, and the parts of a question about them; `None` if no row gives only a last entry.
pub(super) fn read(text: &str) -> Result<Option<(GivenState, Vec<Part>)>, ReadError> {
    let all_lines = text::lines(text)?;
    let lines = PROSE.data(table::with_bars(all_lines.clone(), is_heading));
    if columns(&lines).is_none() && !lines.iter().any(|line| row(line.cursor()).is_some()) {
        return Ok(None);
    }
    members::refuse_other_premises(&all_lines)?;
    PROSE.read(text, read_lines).map(Some)
}

fn read_lines(mut all_lines: Vec<Line>) -> Result<(GivenState, Vec<Part>), ReadError> {
    let down = Down::take(&mut all_lines)?;
    let (lines, left_out) = PROSE.remove(table::with_bars(all_lines.clone(), is_heading))?;
    let (names, ends) = rows(&lines)?;
    members::check(&all_lines, &names, ROW)?;
    let election = Election { names: &names, last_entries: &ends, down: &down.among(&names)? };
    let terms = distinct(ends.iter().map(|(term, _)| term.unwrap_or(0)));
    let cells = |(server, (term, index)): (usize, &(Option<u64>, usize))| {
        vec![election.name_cell(server), Cell::ranked(&term.unwrap_or(0), &terms), Cell::plain(index)]
    };
    let note = "The last entries do not show which entries survive, or whether the logs are possible.";
    let columns = |_| vec![0, 1, 2];
    let state = GivenState {
        headings: ["", "last term", "last index"].map(String::from).into(),
        table: ends.iter().enumerate().map(cells).collect(),
        rows: election.rows(columns),
        notes: [election.note(), note.into()].into_iter().chain(left_out).collect(),
    };
    Ok((state, election.parts(columns)))
}

/// The term of a log's last entry, and its index.
type End = (Option<u64>, usize);

/// What a number tells about the last entry.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Field {
    Term,
    Index,
}

impl Field {
    /// Returns the field that a label such as `lastlogterm` names. The label is in lower case, and has no spaces.
    fn named(label: &str) -> Option<Self> {
        match label
            .trim_start_matches("and")
            .replace("last", "")
            .replace("log", "")
            .replace("entry", "")
            .as_str()
        {
            "term" => Some(Self::Term),
            "index" | "idx" => Some(Self::Index),
            _ => None,
        }
    }

    /// Returns the field of a column. Its heading must have the word `last`, because a server also has a current term.
    fn of_heading(heading: Cursor<'_>) -> Option<Self> {
        Some(heading.words().concat())
            .filter(|label| label.contains("last"))
            .and_then(|label| Self::named(&label))
    }
}

fn is_heading(cell: Cursor<'_>) -> bool {
    cell.column == 0 && cell.has_word(HEADING_WORDS) || Field::of_heading(cell).is_some()
}

/// Returns the columns of the last term and the last index, if the lines are a table with such columns.
fn columns(lines: &[Line]) -> Option<[usize; 2]> {
    let headings = lines.first().filter(|_| table::is_table(lines))?.cells();
    let column = |field| headings.iter().position(|cell| Field::of_heading(*cell) == Some(field));
    Some([column(Field::Term)?, column(Field::Index)?])
}

/// Reads a name from the first cell of a line, and the last entry from its `columns`.
fn table_row(line: &Line, columns: [usize; 2]) -> Result<(String, End), ReadError> {
    let cells = line.cells();
    let [term, index] = columns.map(|column| {
        let cell = cells.get(column).ok_or_else(|| line.cursor().wanted("a cell for each heading"))?;
        let text = text::trimmed(*cell);
        text.parse::<u32>().map_err(|_| cell.place().error(format!("wanted a whole number, not “{text}”")))
    });
    let end = (Some(term?.into()), index? as usize);
    let name = Some(text::trimmed(cells[0])).filter(|name| !name.is_empty());
    Ok((name.ok_or_else(|| cells[0].wanted("the server's name"))?, end))
}

fn rows(mut lines: &[Line]) -> Result<(Vec<String>, Vec<End>), ReadError> {
    let columns = columns(lines);
    if let Some(columns) = columns {
        table::refuse_other_lines(lines)?;
        table::refuse_extra_cells(lines)?;
        let others = lines[0].cells().into_iter().enumerate().filter(|(column, _)| !columns.contains(column));
        for (column, heading) in others {
            table::check_heading(heading, if column == 0 { HEADING_WORDS } else { "" })?;
        }
        if columns.contains(&0) || lines[0].cells().len() != 3 {
            return Err(lines[0]
                .cursor()
                .place()
                .error("wanted three columns: the server, its last term and its last index"));
        }
        lines = &lines[1..];
    }
    let (mut names, mut ends, mut places) = (vec![], vec![], vec![]);
    for whole in lines.iter().filter(|line| columns.is_none() || !table::is_rule(line)) {
        let line = whole.cursor();
        let (name, end) = match columns {
            Some(columns) => table_row(whole, columns)?,
            None => row(line).ok_or_else(|| {
                let text = format!(
                    "wanted only a last entry in every row, as in {ROW}, not “{}”",
                    text::trimmed(line)
                );
                line.place().unread(text)
            })?,
        };
        if names.contains(&name) {
            return Err(line.place().error(format!("{name} has two logs: give each server one row")));
        } else if names.len() == SERVERS_MAX {
            return Err(too_many(line.place()));
        }
        names.push(name);
        ends.push(end);
        places.push(line.place());
    }
    if names.is_empty() {
        return Err(text::Place::START.error(format!("wanted a row for each server, as in {ROW}")));
    }
    names.iter().zip(places).try_for_each(|(name, place)| names::check(name, place, &names, "server"))?;
    Ok((names, ends))
}

/// Reads a name, a term and an index. The word `last` must tell the row from a log of one entry.
fn row(mut line: Cursor<'_>) -> Option<(String, End)> {
    line.skip("-*•");
    let name = line.take_while(|letter| letter != ':').trim_matches([' ', '*']).to_owned();
    let (mut label, mut term, mut index, mut is_last) = (String::new(), None, None, false);
    for word in line.words() {
        let Ok(number) = word.parse::<u32>() else {
            label += &word;
            continue;
        };
        is_last |= label.contains("last");
        let field = match Field::named(&std::mem::take(&mut label))? {
            Field::Term => &mut term,
            Field::Index => &mut index,
        };
        field.replace(number).is_none().then_some(())?;
    }
    (is_last && label.is_empty() && !name.is_empty()).then_some((name, (Some(term?.into()), index? as usize)))
}
