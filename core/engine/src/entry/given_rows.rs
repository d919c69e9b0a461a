//! The given state in the header of a run text: a line `given`, and then a row such as `S1: 1 1 2` for each node.

use crate::language::{Cast, ParseError, Place, Words};
use crate::run::given::{GivenError, ROW_CHARS_MAX, ROWS_MAX, RowSpec};
use crate::run::meta::Meta;

/// The rows of a header, in the order of their nodes.
pub(super) struct GivenRows<'a> {
    /// Where `given` stands.
    pub(super) place: Place,
    spec: RowSpec,
    rows: Vec<Row<'a>>,
}

struct Row<'a> {
    place: Place,
    /// The node's original name, or the story name that the row gives it.
    name: &'a str,
    /// What follows the colon, with single spaces.
    text: String,
}

impl<'a> GivenRows<'a> {
    /// Reads the line `given`. Returns `None` for any other line.
    pub(super) fn begin(meta: &Meta, words: &mut Words<'_>) -> Result<Option<Self>, ParseError> {
        let place = words.place();
        // A program may have a node or an operation of that name.
        if (meta.is_program() && !words.peek_at(1).is_empty()) || !words.takes_any(&["given", "given:"]) {
            return Ok(None);
        }
        let spec = meta
            .given
            .ok_or_else(|| place.error(format!("{} cannot begin from a given state", meta.title)))?;
        words.end().map_err(|error| error.with_hint(&format!(": {}", next_lines(spec))))?;
        Ok(Some(Self { place, spec, rows: vec![] }))
    }

    /// Reads a line of the form `NAME: …`, and returns whether it has that form.
    pub(super) fn takes_row(&mut self, words: &Words<'a>) -> Result<bool, ParseError> {
        let Some((name, text)) = split_row(words) else { return Ok(false) };
        let (place, text) = (words.place(), Vec::from_iter(text.split_whitespace()).join(" "));
        if self.rows.len() == ROWS_MAX || text.chars().count() > ROW_CHARS_MAX {
            return Err(place
                .error(format!("a given state has at most {ROWS_MAX} rows of {ROW_CHARS_MAX} characters")));
        }
        self.rows.push(Row { place, name, text });
        Ok(true)
    }

    /// Returns the rows as a recipe holds them.
    pub(super) fn texts(&self) -> Result<Vec<String>, ParseError> {
        if self.rows.is_empty() {
            return Err(self.place.error(format!("the given state has no row: {}", next_lines(self.spec))));
        }
        Ok(self.rows.iter().map(|row| row.text.clone()).collect())
    }

    /// Gives each row's node the row's name, unless that is the node's own name.
    pub(super) fn name_nodes(&self, cast: &mut Cast) -> Result<(), ParseError> {
        for (number, row) in (1..).zip(&self.rows) {
            let original = format!("{}{number}", self.spec.prefix);
            if let Some(node) =
                cast.node_with_original_name(&original).filter(|_| !row.name.eq_ignore_ascii_case(&original))
            {
                let error = |why| row.place.error(format!("row {number} is for {original}, and {why}"));
                cast.add_name(node, row.name).map_err(error)?;
            }
        }
        Ok(())
    }

    /// Returns the protocol's error, at its row.
    pub(super) fn locate(&self, GivenError { row, why }: GivenError) -> ParseError {
        match row.and_then(|row| self.rows.get(row)) {
            Some(row) => row.place.error(format!(
                "{why}: a row has {}, as in “{}: {}”",
                self.spec.holds, row.name, self.spec.example
            )),
            None => self.place.error(why),
        }
    }
}

/// Returns the name and the text of a line of the form `NAME: …`.
pub(super) fn split_row<'a>(words: &Words<'a>) -> Option<(&'a str, &'a str)> {
    words.rest().split_once(':').map(|(name, text)| (name.trim_end(), text))
}

fn next_lines(spec: RowSpec) -> String {
    format!("each line after “given” has {}, as in “{}1: {}”", spec.holds, spec.prefix, spec.example)
}
