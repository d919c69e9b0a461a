//! What `quorum lesson slides` and `quorum lesson sheets` share: they read a lesson, and write files for print.

use crate::error::{Result, error};
use crate::output::{Console, OutputFile};
use playground_course::lesson::Lesson;
use playground_export::Exported;
use std::path::{Path, PathBuf};

/// Fails if a file cannot be written to one of `paths`. Call it before the work begins.
pub(super) fn check_paths(paths: &[PathBuf], inputs: &[PathBuf]) -> Result<()> {
    if paths.iter().any(|path| path == Path::new("-")) {
        return Err(error!("a PDF needs a file: give --output a name, such as week1.pdf"));
    }
    paths.iter().try_for_each(|path| OutputFile::new(path, inputs).map(drop))
}

/// Reads and checks a lesson. Its first mistake is the error.
pub(super) fn read_lesson(file: &Path, console: &mut Console<'_>) -> Result<Lesson> {
    let checked = super::play(&super::read(file, console)?, console);
    match checked.first_error() {
        Some(mistake) => Err(error!("{}, {mistake}", file.display())),
        None => Ok(checked.lesson.expect("a lesson without errors opens")),
    }
}

/// Saves each file, and returns the paths that were written. A web page gets the ending `.html`.
pub(super) fn save(
    exported: Exported,
    paths: &[PathBuf],
    inputs: &[PathBuf],
    console: &mut Console<'_>,
) -> Result<Vec<PathBuf>> {
    let format = if exported.is_web_page { "html" } else { "pdf" };
    let paths = Vec::from_iter(
        paths
            .iter()
            .map(|path| if exported.is_web_page { path.with_extension(format) } else { path.clone() }),
    );
    for (path, bytes) in paths.iter().zip(&exported.files) {
        OutputFile::new(path, inputs)?.save(bytes, format)?.into_iter().for_each(|note| console.note(note));
    }
    exported
        .warning
        .into_iter()
        .for_each(|warning| console.note(format!("{}: {warning}", paths[0].display())));
    Ok(paths)
}
