//! Reads a history from a text or from a run, and chooses its model.

use playground_engine::entry::OpenError;
use playground_engine::history::{self, EventOrder, Format, History, NilReads, Note, Unreadable, Value};
use playground_engine::linearizability::{Misfit, ModelKind, Spec};
use playground_engine::protocol::Meta;
use playground_engine::recipe::Recipe;
use playground_engine::session::Session;
use playground_program::Catalogue;
use serde::{Deserialize, Serialize};
use std::fmt;

/// Where a history comes from.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum Source {
    /// The clients of a run, up to its last step.
    Run(Recipe),
    /// A file.
    Text {
        /// Its content.
        bytes: Vec<u8>,
        /// How to read it.
        options: Options,
    },
}

impl Source {
    pub(super) fn read(&self, catalogue: Catalogue) -> Result<Input, Error> {
        match self {
            Self::Run(recipe) => {
                let session = catalogue.entry_of(recipe).and_then(|entry| entry.open(recipe));
                Ok(Input::of_session(&session.map_err(Error::Run)?))
            }
            Self::Text { bytes, options } => Input::of_text(bytes, options),
        }
    }
}

/// How to read a file.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Options {
    /// The object that the clients used.
    #[serde(with = "model")]
    pub model: ModelKind,
    /// Its initial value, in EDN; `None` for the model's own.
    pub initial: Option<String>,
    /// What a successful read of nil means.
    #[serde(with = "nil_reads")]
    pub nil_reads: NilReads,
    /// What orders the events.
    #[serde(with = "order")]
    pub order: EventOrder,
    /// The format; `None` to tell it from the content.
    #[serde(with = "format")]
    pub format: Option<Format>,
}

impl Options {
    /// Returns the default options for a model.
    pub fn new(model: ModelKind) -> Self {
        Self { model, initial: None, nil_reads: NilReads::Auto, order: EventOrder::Time, format: None }
    }
}

/// A history that is ready to be checked.
pub struct Input {
    pub(super) history: History,
    pub(super) spec: Spec,
    /// What the import skipped or reordered.
    pub(super) notes: Vec<Note>,
}

impl Input {
    /// Reads the bytes of a file.
    ///
    /// # Errors
    /// The file or the initial value cannot be read.
    pub fn of_text(bytes: &[u8], options: &Options) -> Result<Self, Error> {
        let initial = options.initial.as_deref().map(history::read_value).transpose();
        let spec = Spec { initial: initial.map_err(Error::Initial)?, ..Spec::new(options.model) };
        let imported = history::import(bytes, options.format, options.order).map_err(Error::Text)?;
        Ok(Self { history: imported.history.with_nil_reads(options.nil_reads), spec, notes: imported.notes })
    }

    /// Takes the history of a run up to its current step. The model is the protocol's, or else the one that its operations suggest.
    pub fn of_session(session: &Session) -> Self {
        let history = session.history();
        let spec = Self::own_spec(session.meta()).unwrap_or_else(|| inferred_spec(&history));
        Self { history, spec, notes: vec![] }
    }

    /// Returns the sequential specification against which a protocol's histories are checked, if it declares one.
    /// A JavaScript program defaults to a key-value store, since its history contains only such operations.
    pub fn own_spec(meta: &Meta) -> Option<Spec> {
        let Some(objects) = meta.objects else { return meta.is_program().then(|| Spec::new(ModelKind::Kv)) };
        Some(Spec { initial: Some(Value::Int(objects.initial)), ..Spec::new(objects.model) })
    }
}

/// Why a history cannot be checked.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Error {
    /// The run cannot be opened.
    Run(OpenError),
    /// The file cannot be read.
    Text(Unreadable),
    /// The initial value cannot be read.
    Initial(Unreadable),
    /// An operation or the initial value does not fit the model.
    Misfit(Misfit),
}

impl fmt::Display for Error {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Run(error) => error.fmt(f),
            Self::Text(error) => error.fmt(f),
            Self::Initial(error) => write!(f, "initial value: wanted one value, such as 0 ({error})"),
            Self::Misfit(error) => error.fmt(f),
        }
    }
}

impl std::error::Error for Error {}

/// Infers the model of a run's history from its operations. In a run, every register begins at 0.
fn inferred_spec(history: &History) -> Spec {
    let asks = |words: &[&str]| history.operations().iter().any(|own| words.contains(&&*own.f));
    let has_keys = history.operations().iter().any(|own| own.input.pair().is_some());
    let model = match () {
        () if asks(&["enqueue", "dequeue"]) => ModelKind::Queue,
        () if asks(&["propose"]) => ModelKind::Consensus,
        () if asks(&["acquire", "release", "lock", "unlock"]) => ModelKind::Mutex,
        () if has_keys || asks(&["put", "get", "append"]) => ModelKind::Kv,
        () if asks(&["add", "inc", "dec"]) => ModelKind::Counter,
        () => ModelKind::CasRegister,
    };
    let begins_at_0 = matches!(model, ModelKind::Kv | ModelKind::CasRegister);
    Spec { initial: begins_at_0.then_some(Value::Int(0)), ..Spec::new(model) }
}

/// Declares a module for `#[serde(with)]` that writes one of the core's enums as its position in a list of its values.
macro_rules! by_position {
    ($module:ident, $type:ty, $values:expr) => {
        pub(crate) mod $module {
            use super::*;
            use serde::{Deserializer, Serializer, de};

            pub(crate) fn serialize<S: Serializer>(value: &$type, output: S) -> Result<S::Ok, S::Error> {
                $values.iter().position(|own| own == value).serialize(output)
            }

            pub(crate) fn deserialize<'de, D: Deserializer<'de>>(input: D) -> Result<$type, D::Error> {
                let value = Option::<usize>::deserialize(input)?.and_then(|at| $values.get(at).copied());
                value.ok_or_else(|| de::Error::custom(concat!("unknown ", stringify!($module))))
            }
        }
    };
}

by_position!(model, ModelKind, ModelKind::ALL);
by_position!(nil_reads, NilReads, [NilReads::Auto, NilReads::Unknown, NilReads::Value]);
by_position!(order, EventOrder, [EventOrder::Time, EventOrder::Lines]);
by_position!(format, Option<Format>, [None, Some(Format::Edn), Some(Format::JsonLines)]);
