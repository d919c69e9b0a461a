//! Errors and exit statuses.

/// The exit status of the process.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Status {
    /// The command gave its answer, whatever the verdict.
    Success,
    /// `quorum test` found a difference, `quorum lesson check` a mistake, or a program did not pass.
    TestFailed,
    /// The input was unusable, or the output could not be written.
    Unusable,
    /// Ctrl-C stopped the work. Shells report 128 + SIGINT for that.
    Interrupted,
    /// `quorum maelstrom` has no verdict.
    Undecided,
    /// `quorum maelstrom` was given invalid arguments or files. Exits with 254, as Maelstrom does.
    Refused,
    /// A node of `quorum maelstrom` failed, or the command itself.
    Crashed,
}

impl Status {
    pub(crate) const fn code(self) -> u8 {
        match self {
            Self::Success => 0,
            Self::TestFailed => 1,
            Self::Unusable | Self::Undecided => 2,
            Self::Interrupted => 130,
            Self::Refused => 254,
            Self::Crashed => 255,
        }
    }
}

/// Why a command gave no answer.
#[derive(Debug)]
pub(crate) enum Error {
    /// One line that says where the fault is and what was expected.
    Message(String),
    /// The reader of standard output has gone.
    ClosedPipe,
}

impl<E: std::error::Error> From<E> for Error {
    fn from(error: E) -> Self {
        Self::Message(error.to_string())
    }
}

pub(crate) type Result<T, E = Error> = std::result::Result<T, E>;

/// Converts `Error::ClosedPipe` to `Ok`, so that a command can continue, or exit with its verdict, after standard output is closed.
pub(crate) fn ignore_closed_pipe(printed: Result<()>) -> Result<()> {
    match printed {
        Err(Error::ClosedPipe) => Ok(()),
        other => other,
    }
}

/// Returns an [`Error::Message`], with the arguments of `format!`.
macro_rules! error {
    ($($arguments:tt)*) => {
        $crate::error::Error::Message(format!($($arguments)*))
    };
}

pub(crate) use error;
