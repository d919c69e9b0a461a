//! The parts of the WebAssembly module that load on demand. The page and each worker have their own instance of the module.
//!
//! A part is a function that registers a protocol, some components or some jobs, with all the code that only this function reaches. A
//! release declares how to download each part. Any other build calls all these functions at its start, and declares nothing.

use futures::future::LocalBoxFuture;
use std::cell::RefCell;
use std::collections::BTreeMap;

/// The part that plays JavaScript programs.
pub const PROGRAMS: &str = "programs";
/// The part that decodes the bytes of a file.
pub const DECODER: &str = "decoder";
/// The part that shows a lesson.
pub const LESSONS: &str = "lessons";
/// The part that shows the editor of programs, and a lab.
pub const EDITOR: &str = "editor";
/// The page and the figures of typed exercises.
pub const EXERCISE: &str = "exercise";
/// The part that shows the selection, the verdicts, the events and the setup.
pub const INSPECTOR: &str = "inspector";
/// The part that shows the metrics.
pub const MEASURES: &str = "measures";
/// The part that shows the two sides of a pair.
pub const PAIRS: &str = "pairs";
/// The part that shows a presentation.
pub const SLIDES: &str = "slides";
/// The part that answers a worker's requests.
pub const SERVER: &str = "server";

/// Downloads a part and calls its function. Yields whether the download has succeeded.
pub type Download = fn() -> LocalBoxFuture<'static, bool>;

thread_local! {
    /// The parts that have not loaded yet, by name. A protocol's part is named by its slug.
    static MISSING: RefCell<BTreeMap<String, Download>> = const { RefCell::new(BTreeMap::new()) };
}

/// Returns the name of the part that adds the model checker to the part `name`, which is a protocol or [`PROGRAMS`].
pub fn checker_of(name: &str) -> String {
    format!("{name}-checker")
}

/// Declares that the part `name` must be downloaded before it is used.
pub fn declare(name: &str, download: Download) {
    MISSING.with_borrow_mut(|missing| missing.insert(name.to_owned(), download));
}

/// Returns whether the part `name` can be used without a download.
pub fn is_loaded(name: &str) -> bool {
    MISSING.with_borrow(|missing| !missing.contains_key(name))
}

/// Downloads the part `name` unless it has loaded, and returns whether it can be used. After a failure, the next call tries again.
pub async fn load(name: &str) -> bool {
    if let Some(download) = MISSING.with_borrow(|missing| missing.get(name).copied())
        && download().await
    {
        MISSING.with_borrow_mut(|missing| missing.remove(name));
    }
    is_loaded(name)
}
