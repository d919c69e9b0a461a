//! The messages between an embedded page and its host.
//!
//! A name that `call` gives in a `command` lasts for that command; a name from `loadText` lasts as long as its run. An error in
//! the frame's own address is sent before `ready`. Fast playback does not send `state` for every step.

use super::{ReaderResult, Snapshot};
use crate::navigation::{Place, TextError};
use playground_course::lesson::LESSON_BYTES_MAX;
use playground_engine::script::TEXT_BYTES_MAX;
use playground_engine::view::Frame;
use serde::{Deserialize, Serialize};
use wasm_bindgen::JsValue;

const LINK_BYTES_MAX: usize = 40_000;
const COMMAND_BYTES_MAX: usize = 4 * 1024;
const STEP_MAX: f64 = 1e12;

/// A command from the host.
#[derive(Debug, Clone, PartialEq, Deserialize)]
#[serde(tag = "type", rename_all = "camelCase")]
pub enum HostCommand {
    /// Starts playback.
    Play,
    /// Pauses playback.
    Pause,
    /// Takes one step.
    Step,
    /// Goes one step back.
    Back,
    /// Goes to step 0.
    Reset,
    /// Goes to a step.
    Seek {
        /// The step; a fraction is dropped.
        step: f64,
    },
    /// Opens another run.
    Load {
        /// A link or a scenario's address, as in a fragment, or a whole URL with that fragment.
        link: String,
    },
    /// Plays a run text, and opens its run.
    LoadText {
        /// The text, with its header.
        text: String,
    },
    /// Checks a lesson, and opens it.
    LoadLesson {
        /// The lesson's Markdown.
        text: String,
        /// The absolute base URL against which the lesson's relative links are resolved.
        address: Option<String>,
    },
    /// Goes to the next event of interest, unless the run is at its end.
    Next,
    /// Goes to the previous event of interest, unless the run is where it opened.
    Previous,
    /// Plays lines of the run language from the current step.
    Command {
        /// The lines, without a header.
        text: String,
    },
    /// Asks for a [`Snapshot`].
    GetState,
}

impl HostCommand {
    /// Reads the data of a `message` event.
    ///
    /// # Errors
    /// The data is no valid command. The error tells the host what was expected.
    pub fn parse(data: &JsValue) -> Result<Self, &'static str> {
        #[derive(Deserialize)]
        struct Tag {
            r#type: String,
        }
        let is_valid = |command: &Self| match command {
            Self::Seek { step } => (0.0..=STEP_MAX).contains(step),
            Self::Load { link } => link.len() <= LINK_BYTES_MAX,
            Self::LoadText { text } => text.len() <= TEXT_BYTES_MAX,
            Self::LoadLesson { text, .. } => text.len() <= LESSON_BYTES_MAX,
            Self::Command { text } => text.len() <= COMMAND_BYTES_MAX,
            _ => true,
        };
        // Serde would also read an array, with its first element as the type.
        let command = serde_wasm_bindgen::from_value(data.clone()).ok().filter(|_| !data.is_array());
        command.filter(is_valid).ok_or_else(|| {
            match serde_wasm_bindgen::from_value(data.clone()).map(|tag: Tag| tag.r#type).as_deref() {
                Ok("seek") => "seek: step must be a number, 0 or more",
                Ok("load") => "load: link must be text of at most 40,000 characters",
                Ok("loadText") => "loadText: text must be a run text of at most 1 MiB",
                Ok("loadLesson") => "loadLesson: text must be a lesson of at most 256 KiB",
                Ok("command") => "command: text must be lines of the run language, at most 4 KiB",
                _ => {
                    "type must be play, pause, step, back, reset, seek or load, \
                     or else next, previous, command, getState, loadText or loadLesson"
                }
            }
        })
    }
}

/// Returns the `id` with which a command asks for a reply, if it is a whole number.
pub(super) fn reply_id(data: &JsValue) -> Option<u32> {
    let id = js_sys::Reflect::get(data, &"id".into()).ok()?;
    serde_wasm_bindgen::from_value(id).ok()
}

/// A message to the host.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[serde(tag = "type", rename_all = "lowercase")]
pub enum PageMessage {
    /// The page has started and takes commands.
    Ready,
    /// The run has moved, started or paused.
    State {
        /// The current step.
        step: u64,
        /// The last step of the current branch.
        head: u64,
        /// Whether time runs.
        playing: bool,
        /// Whether a property has failed by this step.
        violated: bool,
    },
    /// The content has another height.
    Resize {
        /// The height in CSS pixels.
        height: i32,
    },
    /// The reader has achieved something.
    Result(ReaderResult),
    /// Something did not work.
    Error {
        /// The error message.
        text: String,
        /// The line and column of the error, if it is in a source text.
        #[serde(flatten)]
        place: Option<Place>,
    },
    /// A command has ended. If it failed, an error message came before.
    Reply {
        /// The command's id.
        id: Option<u32>,
        /// Whether the command succeeded.
        ok: bool,
        /// The answer to `getState`.
        #[serde(skip_serializing_if = "Option::is_none")]
        state: Option<Box<Snapshot>>,
    },
    /// The reader has given the keyboard back to the host.
    Release,
}

impl PageMessage {
    /// Creates the `Error` message that reports `error` to the host page.
    pub fn error(error: impl Into<TextError>) -> Self {
        let TextError { text, place } = error.into();
        Self::Error { text, place }
    }

    /// Returns the state message for a frame.
    pub fn state(frame: &Frame, playing: bool) -> Self {
        let violated = frame.verdicts.iter().any(|verdict| !verdict.holds);
        Self::State { step: frame.step, head: frame.head, playing, violated }
    }

    /// Returns the object to post, with the fields by which a host recognises it.
    pub fn to_js(&self) -> JsValue {
        #[derive(Serialize)]
        struct Envelope<'a> {
            source: &'static str,
            v: u8,
            #[serde(flatten)]
            message: &'a PageMessage,
        }
        to_object(&Envelope { source: "quorum-playground", v: 1, message: self })
    }
}

/// Returns the resize message that LTI learning platforms, such as Canvas, listen for.
pub(super) fn lti_resize(height: i32) -> JsValue {
    to_object(&serde_json::json!({ "subject": "lti.frameResize", "height": height }))
}

/// Returns the resize message of the Embedly protocol. It is JSON text, and names the frame by its `src`.
pub(super) fn embedly_resize(src: &str, height: i32) -> JsValue {
    serde_json::json!({ "src": src, "context": "iframe.resize", "height": height }).to_string().into()
}

fn to_object(message: &impl Serialize) -> JsValue {
    message.serialize(&serde_wasm_bindgen::Serializer::json_compatible()).unwrap_or(JsValue::NULL)
}
