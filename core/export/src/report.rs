//! What an export answers.

use serde::{Deserialize, Serialize};
use std::fmt;

/// A finished export.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Exported {
    /// The content of one file, or of each numbered file.
    pub files: Vec<Vec<u8>>,
    /// The step of each picture; empty for a text.
    pub steps: Vec<u64>,
    /// The size of every picture; `None` for a text.
    pub size: Option<Size>,
    /// Whether a web page stands in the place of the PDF that was asked for, because only a browser has the fonts to print it.
    pub is_web_page: bool,
    /// What the user has to know before using the files, as a clause.
    pub warning: Option<String>,
}

impl Exported {
    pub(crate) fn text(text: String, warning: Option<String>) -> Self {
        Self { files: vec![text.into()], steps: vec![], size: None, is_web_page: false, warning }
    }
}

/// How far an export is.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct Progress {
    /// The pictures that are written.
    pub done: usize,
    /// All pictures.
    pub total: usize,
}

/// The size of a picture, in pixels.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct Size {
    /// The width.
    pub width: u32,
    /// The height.
    pub height: u32,
}

impl Size {
    pub(crate) fn around(width: f64, height: f64) -> Self {
        Self { width: width.round() as u32, height: height.round() as u32 }
    }

    pub(crate) fn scaled(self, scale: f64) -> Self {
        Self {
            width: (f64::from(self.width) * scale) as u32,
            height: (f64::from(self.height) * scale) as u32,
        }
    }
}

/// Why a run was not exported: a clause that says what to do instead.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Error(pub(crate) String);

impl Error {
    pub(crate) fn new(reason: impl ToString) -> Self {
        Self(reason.to_string())
    }
}

impl fmt::Display for Error {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

impl std::error::Error for Error {}
