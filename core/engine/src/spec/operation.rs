//! Operations that the user can invoke on nodes, and their arguments.

use crate::base::choice::Choice;
use crate::base::member::MemberKind;

/// The declaration of an operation that the user can invoke on a node.
#[derive(Debug, Clone, Copy)]
pub struct OperationSpec {
    /// Stable name: `put`.
    pub id: &'static str,
    /// A verb for a button: `Write`.
    pub title: &'static str,
    /// The kind of member that accepts it.
    pub on: MemberKind,
    /// The operation's kind. Measures count only reads and writes; random search invokes all kinds.
    pub kind: OperationKind,
    /// The operation's arguments. Add new ones only at the end: arguments missing from a link take their defaults.
    pub args: &'static [ArgSpec],
    /// The verb in its base form, such as `look up`; `None` if the id is the verb.
    pub verb: Option<&'static str>,
    /// Whether the operation changes a setting of the system. A search uses it only on request.
    pub is_setting: bool,
    /// Whether random tests leave the operation out. A search uses it only on request.
    pub is_manual: bool,
    /// Whether a program has declared the operation, rather than its workload.
    pub is_custom: bool,
}

/// Whether an operation writes, reads or controls the system.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum OperationKind {
    /// A command that may change the stored data: a put, a compare-and-swap, a proposal.
    Write,
    /// A command that changes nothing.
    Read,
    /// A control operation, such as redirecting a client, changing the membership or transferring leadership. It may return
    /// as soon as it is received, so its latency and outcome do not measure the service.
    Steer,
}

impl OperationKind {
    /// Returns the name used in the catalogue.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Write => "write",
            Self::Read => "read",
            Self::Steer => "steer",
        }
    }
}

/// Returns the index of the operation `id`: `const TRANSFER: u8 = operation_named(OPERATIONS, "transfer")`.
///
/// # Panics
/// If no operation has that id. In a constant, this is a compile error.
pub const fn operation_named(operations: &[OperationSpec], id: &str) -> u8 {
    let mut at = 0;
    while at < operations.len() {
        if super::message::is_same(operations[at].id.as_bytes(), id.as_bytes()) {
            return at as u8;
        }
        at += 1;
    }
    panic!("no operation has this id")
}

/// Id of an argument that selects the member to which an operation is sent. Its first word leaves the choice to the invoking
/// node; the others are member names. A front end can therefore offer the operation on the named member.
pub const AT: &str = "at";

/// The word with which [`AT`] leaves the choice to a client. Catalogues list it, and run texts may use it.
pub(crate) const WHO_LEADS: &str = "who leads";
/// How [`WHO_LEADS`] is shown and written.
pub(crate) const PRESUMED_LEADER: &str = "the presumed leader";

/// Id of an argument that names a member other than the one invoked. A form omits the invoked member from the options.
pub const TO: &str = "to";

impl OperationSpec {
    /// The defaults of the optional fields. Set the first five fields.
    pub const DEFAULT: Self = Self {
        id: "",
        title: "",
        on: MemberKind::Client,
        kind: OperationKind::Write,
        args: &[],
        verb: None,
        is_setting: false,
        is_manual: false,
        is_custom: false,
    };

    /// Formats an invocation in the program's words, such as `look up key 54`. Returns `None` if the program declares none.
    pub fn declared_phrase(&self, args: &[u64]) -> Option<String> {
        let has_words = self.args.iter().any(|arg| !arg.declared_words.is_empty());
        let mut phrase = self.verb.or(has_words.then_some(self.id))?.to_owned();
        for (arg, value) in self.args.iter().zip(args) {
            let is_numeric_key = arg.id == "key" && arg.words.is_empty();
            if is_numeric_key || ["to", "by", "from"].contains(&arg.id) {
                phrase.extend([" ", arg.id]);
            }
            phrase.extend([" ", arg.show(*value).as_str()]);
        }
        Some(phrase)
    }

    /// Sets the kind.
    #[must_use]
    pub const fn of_kind(self, kind: OperationKind) -> Self {
        Self { kind, ..self }
    }

    /// Marks the operation as one that changes a setting.
    #[must_use]
    pub const fn setting(self) -> Self {
        Self { is_setting: true, ..self }
    }

    /// Returns whether this is a read or a write: a request for the service that the system provides.
    pub const fn is_command(&self) -> bool {
        !matches!(self.kind, OperationKind::Steer)
    }

    /// Describes the expected arguments for an error message: those that are out of range in `args`, or all if `args` is too
    /// long.
    pub fn wanted(&self, args: &[u64]) -> String {
        let has_room = args.len() <= self.args.len();
        let is_wrong = |at: usize, arg: &ArgSpec| args.get(at).is_some_and(|value| *value > arg.max);
        let wrong = self.args.iter().enumerate().filter(|(at, arg)| !has_room || is_wrong(*at, arg));
        let wanted: Vec<_> = wrong.map(|(_, arg)| arg.wanted()).collect();
        if wanted.is_empty() { "no arguments".into() } else { wanted.join(", ") }
    }

    /// Returns the index of the [`AT`] argument and its value for `member`, if the operation has both.
    pub fn at(&self, member: &str) -> Option<(usize, u64)> {
        let position = self.args.iter().position(|arg| arg.id == AT)?;
        let value = self.args[position].words.iter().position(|word| *word == member)?;
        Some((position, value as u64))
    }
}

/// An argument of an operation: a whole number, perhaps shown as a word.
#[derive(Debug, Clone, Copy)]
pub struct ArgSpec {
    /// Stable name: `key`.
    pub id: &'static str,
    /// Largest number; the smallest is 0.
    pub max: u64,
    /// Default value.
    pub default: u64,
    /// Names for values: `x`, `y`, `z`. If empty, values are shown as numbers. The names of the argument `value` also apply
    /// to the operation's result.
    pub words: &'static [&'static str],
    /// The value of the first word: 0, or greater than `max` if the argument accepts both numbers and words.
    pub words_from: u64,
    /// The words that a program shows in place of `words`. Run texts accept both. Empty if there are none.
    pub declared_words: &'static [&'static str],
}

impl ArgSpec {
    /// Creates an argument whose values are the words of `T`.
    pub const fn word<T: Choice>(id: &'static str) -> Self {
        Self::named(id, T::WORDS.len() as u64 - 1, 0, T::WORDS)
    }

    /// Creates a numeric argument from 0 to `max`.
    pub const fn number(id: &'static str, max: u64, default: u64) -> Self {
        Self::named(id, max, default, &[])
    }

    /// Creates an argument whose values have names, starting with the name of 0.
    pub const fn named(id: &'static str, max: u64, default: u64, words: &'static [&'static str]) -> Self {
        Self { id, max, default, words, words_from: 0, declared_words: &[] }
    }

    /// Returns whether a form shows a text field, because the argument accepts numbers and not only words.
    pub const fn is_written(&self) -> bool {
        self.words.is_empty() || self.words_from > 0
    }

    /// Returns the name of a value, if it has one.
    pub fn word_for(&self, value: u64) -> Option<&'static str> {
        let at = usize::try_from(value.checked_sub(self.words_from)?).ok()?;
        self.words.get(at).copied()
    }

    /// Parses a word, ignoring case, or a number. Does not check the range; see [`ArgSpec::takes`].
    pub fn read(&self, text: &str) -> Option<u64> {
        let text = if text.eq_ignore_ascii_case(PRESUMED_LEADER) { WHO_LEADS } else { text };
        let mut words = (self.words_from..).zip(self.words);
        let named = words.find(|(_, word)| word.eq_ignore_ascii_case(text));
        let declared = || self.declared_words.iter().position(|word| word.eq_ignore_ascii_case(text));
        named.map(|(value, _)| value).or_else(|| text.parse().ok()).or_else(|| Some(declared()? as u64))
    }

    /// Returns whether `value` is allowed.
    pub fn takes(&self, value: u64) -> bool {
        value <= self.max || self.word_for(value).is_some()
    }

    /// Returns the values whose words name one of `members`, or `None` if there are none. For [`AT`] the result also
    /// includes 0, which names no member.
    pub fn naming(&self, members: &[impl AsRef<str>]) -> Option<Vec<u64>> {
        let is_there = |word: &&str| members.iter().any(|name| name.as_ref() == *word);
        let names: Vec<u64> =
            (0..).zip(self.words).filter(|(_, word)| is_there(word)).map(|(at, _)| at).collect();
        let nobody = (self.id == AT).then_some(0);
        (!names.is_empty()).then(|| nobody.into_iter().chain(names).collect())
    }

    /// Describes the allowed values: `value from 0 to 999`, `key x`.
    fn wanted(&self) -> String {
        let (least, most) = (self.show_plain(0), self.show_plain(self.max));
        if self.max == 0 {
            format!("{} {least}", self.id)
        } else {
            format!("{} from {least} to {most}", self.id)
        }
    }

    /// Formats a value as the word that a program has declared for it, or else like [`ArgSpec::show_plain`].
    pub fn show(&self, value: u64) -> String {
        let declared = usize::try_from(value).ok().and_then(|at| self.declared_words.get(at));
        declared.map_or_else(|| self.show_plain(value), |word| (*word).into())
    }

    /// Formats a value as its name, or as a number if it has none.
    pub fn show_plain(&self, value: u64) -> String {
        match self.word_for(value) {
            Some(WHO_LEADS) => PRESUMED_LEADER.into(),
            Some(word) => word.into(),
            None => value.to_string(),
        }
    }
}
