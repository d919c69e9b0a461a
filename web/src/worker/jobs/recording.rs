//! Opens and judges a recording.

use playground_maelstrom::store::{File, Overrides};
use playground_program::Catalogue;
use playground_service::recording::{Open, Report, Request};
use playground_service::{Status, Task};
use serde_bytes::ByteBuf;

/// [`Open`] without partial reports, each of which would copy the whole recording to the page.
pub struct OpenRecording {
    task: Open,
    status: Status,
}

impl Task for OpenRecording {
    /// Each file's path and content, and the user's options. A plain `Vec<u8>` would be encoded byte by byte.
    type Request = (Vec<(String, ByteBuf)>, Overrides);
    type Error = String;
    type Progress = ();
    type Report = Option<Report>;

    fn start(catalogue: Catalogue, (files, overrides): Self::Request) -> Result<Self, String> {
        let files = files.into_iter().map(|(path, bytes)| File { path, bytes: bytes.into_vec() }).collect();
        let request = Request { files, overrides };
        Ok(Self { task: Open::start(catalogue, request)?, status: Status::Running })
    }

    fn advance(&mut self) -> Status {
        self.status = self.task.advance();
        self.status
    }

    fn progress(&self) {}

    fn report(&self) -> Option<Report> {
        (self.status == Status::Finished).then(|| self.task.report())
    }
}
