//! The messages between the page and the worker. They are sent as postcard bytes, and so is the data of a job inside them.

use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

/// The name and the data types of something that the worker can do. It has no functions, so the page links none of the work.
pub trait Job: 'static {
    /// The name by which the worker finds the job.
    const NAME: &'static str;
    /// The job's input.
    type Request: Serialize + DeserializeOwned + 'static;
    /// The progress that the job reports while running.
    type Progress: Serialize + DeserializeOwned + 'static;
    /// The job's result.
    type Report: Serialize + DeserializeOwned + 'static;
}

/// A request of the page.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum Request {
    /// Start the job with this name, for this encoded request.
    Start(String, #[serde(with = "serde_bytes")] Vec<u8>),
    /// Retry a job that was answered with [`Reply::WantsPrograms`]. Sent even if the programs could not be loaded.
    Restart(String, Vec<u8>),
    /// Stop advancing the task, and send an update.
    Pause,
    /// Resume a paused task, or continue a finished one if it supports that: for example, a search looks for another run.
    Resume,
    /// Become a helper of another worker's task: the job's name, and the encoded request.
    Join(String, #[serde(with = "serde_bytes")] Vec<u8>),
    /// Play as many of these encoded parts as fit into a slice, and at least one.
    Play(Vec<Vec<u8>>),
    /// Add these encoded results of parts to the task.
    Add(Vec<Vec<u8>>),
    /// Learn the slugs and sources of these programs, and load the interpreter.
    Define(Vec<(String, String)>),
}

impl Request {
    /// Returns the message that starts a job.
    pub fn start<J: Job>(request: &J::Request) -> Self {
        Self::Start(J::NAME.into(), pack(request))
    }
}

/// A reply of the worker.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub enum Reply {
    /// The worker has started.
    Ready,
    /// The answer to [`Request::Define`]: whether the interpreter has loaded.
    Defined(bool),
    /// A job has got further, or has finished.
    Update(Update),
    /// The job's request is invalid. Holds the reason, worded to fit inside a sentence.
    Refused(String),
    /// A job needs the interpreter or the built-in programs, and they could not be loaded.
    LacksPrograms,
    /// A job needs a part of the module, and that could not be loaded.
    LacksPart,
    /// The newly started task can run in parallel. Holds the request to send to each additional worker, and the maximum number of workers.
    WantsHelpers(Request, usize),
    /// The job cannot start without the interpreter or a built-in program. The page should send the sources, and then the enclosed request.
    WantsPrograms(Request),
    /// The task waits for the results of these encoded parts.
    Parts(Vec<Vec<u8>>),
    /// The answer to [`Request::Play`].
    Played {
        /// The encoded results of the first parts.
        results: Vec<Vec<u8>>,
        /// The other parts.
        unplayed: Vec<Vec<u8>>,
    },
}

/// The state of a job.
#[derive(Debug, Clone, PartialEq, Default, Serialize, Deserialize)]
pub struct Update {
    /// The encoded progress.
    pub progress: Option<Vec<u8>>,
    /// The serialised report, which is partial until the job has finished. `None` means that the previous report is still current.
    pub report: Option<Vec<u8>>,
    /// Whether the job has finished.
    pub is_final: bool,
    /// The time that a task has worked, without pauses and parts, in milliseconds.
    pub worked_ms: f64,
}

impl Update {
    /// Decodes the progress of a job.
    pub fn progress<J: Job>(&self) -> Option<J::Progress> {
        unpack(self.progress.as_ref()?)
    }

    /// Decodes the report of a job.
    pub fn report<J: Job>(&self) -> Option<J::Report> {
        unpack(self.report.as_ref()?)
    }
}

/// Encodes a message.
pub fn pack<T: Serialize>(message: &T) -> Vec<u8> {
    postcard::to_vec(message).unwrap_or_default()
}

/// Decodes a message; `None` if the bytes are invalid.
pub fn unpack<'a, T: Deserialize<'a>>(bytes: &'a [u8]) -> Option<T> {
    postcard::from_bytes_exact(bytes).ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    struct Echo;

    impl Job for Echo {
        const NAME: &'static str = "Echo";
        type Request = String;
        type Progress = ();
        type Report = String;
    }

    #[test]
    fn messages_survive_encoding() {
        let request = Request::start::<Echo>(&"v1.x".into());
        assert_eq!(unpack::<Request>(&pack(&request)), Some(request));
        let reply = Reply::Update(Update { report: Some(pack(&"text")), ..Update::default() });
        let Some(Reply::Update(update)) = unpack(&pack(&reply)) else { panic!("it is an update") };
        assert_eq!((update.progress::<Echo>(), update.report::<Echo>()), (None, Some("text".into())));
        assert_eq!(unpack::<Reply>(&[255, 255]), None);
    }
}
