//! How a protocol reads the rows of a given state.

use super::Protocol;
use crate::base::id::NodeId;
use crate::language::quoted;
use crate::run::given::GivenError;

/// Maximum length of a name in a row, in letters.
pub const NAME_LETTERS_MAX: usize = 10;

/// The highest term, ballot or version in a row.
pub const NUMBER_MAX: u32 = 999_999;

/// What a run begins with, in the place of empty disks.
pub struct Given<P: Protocol> {
    /// The disks that are not empty.
    pub disks: Vec<(NodeId, P::Durable)>,
    /// The ghost before it observes each node for the first time.
    pub ghost: P::Ghost,
    /// The protocol's own words that views show as a word of the rows instead: `["apple", "x"]`.
    pub words: Vec<[String; 2]>,
}

impl<P: Protocol> Default for Given<P> {
    fn default() -> Self {
        Self { disks: vec![], ghost: P::Ghost::default(), words: vec![] }
    }
}

/// The unread words of a row. Each comma and parenthesis is a word.
pub struct Row<'a>(std::iter::Peekable<std::vec::IntoIter<&'a str>>);

impl<'a> Row<'a> {
    /// Reads each of `rows` to its end with `read`. A row that is blank or says `empty` gives the default value.
    ///
    /// # Errors
    /// There are more rows than `node_count`, `read` fails, or it leaves a word unread.
    pub fn read_all<T: Default>(
        rows: &'a [String],
        node_count: usize,
        mut read: impl FnMut(&mut Self) -> Result<T, String>,
    ) -> Result<Vec<T>, GivenError> {
        if rows.len() > node_count {
            let why = format!("the given state has {0} rows, so n must be at least {0}", rows.len());
            return Err(GivenError { row: None, why });
        }
        let mut read_whole = |text| {
            let mut row = Self::new(text);
            let found = if row.is_at_end() || row.takes("empty") { T::default() } else { read(&mut row)? };
            if row.is_at_end() { Ok(found) } else { Err(row.wanted("the end of the row")) }
        };
        let located = |(row, text): (usize, &'a String)| {
            read_whole(text).map_err(|why| GivenError { row: Some(row), why })
        };
        rows.iter().enumerate().map(located).collect()
    }

    fn new(text: &'a str) -> Self {
        let is_symbol = |letter: char| ['(', ')', ','].contains(&letter);
        let pieces = text.split_whitespace().flat_map(|word| word.split_inclusive(is_symbol));
        let halves = pieces.map(|piece| piece.split_at(piece.trim_end_matches(is_symbol).len()));
        let words = halves.flat_map(<[_; 2]>::from).filter(|word| !word.is_empty());
        Self(Vec::from_iter(words).into_iter().peekable())
    }

    /// Returns whether all words have been read.
    pub fn is_at_end(&mut self) -> bool {
        self.0.peek().is_none()
    }

    /// Reads `word`, in any case, if it comes next. Returns whether it did.
    pub fn takes(&mut self, word: &str) -> bool {
        self.0.next_if(|next| next.eq_ignore_ascii_case(word)).is_some()
    }

    /// Reads `word`.
    ///
    /// # Errors
    /// Another word comes next.
    pub fn expect(&mut self, word: &str) -> Result<(), String> {
        if self.takes(word) { Ok(()) } else { Err(self.wanted(&quoted(word))) }
    }

    /// Reads the comma between two parts of a row. Returns `false` if the row ends instead.
    ///
    /// # Errors
    /// Another word comes next.
    pub fn continues(&mut self) -> Result<bool, String> {
        if self.is_at_end() { Ok(false) } else { self.expect(",").map(|()| true) }
    }

    /// Reads the next word with `read`. `what` describes the words that `read` accepts.
    ///
    /// # Errors
    /// `read` does not accept the next word.
    pub fn word<T>(&mut self, what: &str, read: impl FnOnce(&'a str) -> Option<T>) -> Result<T, String> {
        let found = self.0.peek().copied().and_then(read).ok_or_else(|| self.wanted(what))?;
        self.0.next();
        Ok(found)
    }

    /// Reads a number. `what` is its noun phrase: `a term`.
    ///
    /// # Errors
    /// The next word is no number from 1 to [`NUMBER_MAX`].
    pub fn number(&mut self, what: &str) -> Result<u32, String> {
        let what = format!("{what} from 1 to {NUMBER_MAX}");
        self.word(&what, |word| word.parse().ok().filter(|number| (1..=NUMBER_MAX).contains(number)))
    }

    /// Reads a name that the user has chosen, such as `x` or `42`. `what` is its noun phrase: `a value`.
    ///
    /// # Errors
    /// The next word is no [name](Self::is_name).
    pub fn name(&mut self, what: &str) -> Result<&'a str, String> {
        let what = format!("{what} of 1 to {NAME_LETTERS_MAX} ASCII letters and digits");
        self.word(&what, |word| Self::is_name(word).then_some(word))
    }

    /// Returns whether `word` consists of 1 to [`NAME_LETTERS_MAX`] ASCII letters and digits.
    pub fn is_name(word: &str) -> bool {
        (1..=NAME_LETTERS_MAX).contains(&word.len()) && word.bytes().all(|own| own.is_ascii_alphanumeric())
    }

    /// Returns the message that `what` was expected in the place of the next word.
    pub fn wanted(&mut self, what: &str) -> String {
        match self.0.peek() {
            Some(word) => format!("wanted {what}, not {}", quoted(word)),
            None => format!("wanted {what}, but the row ends"),
        }
    }
}
