//! The key by which stored answers find their page of a lesson.

use crate::lesson::{Lesson, Next, Page};
use playground_engine::internal::revisions;

/// Returns a hash of a page's run and of what it asks. Prose, hints and sample solutions do not count.
/// A reworded prediction is hashed in its original wording. Its page and the next page are hashed without the added parameters.
///
/// It must not change: stored answers find their page by it.
pub(crate) fn page_key(lesson: &Lesson, index: usize) -> String {
    let page = &lesson.pages[index];
    let original_link = |page: &Page| {
        let mut run = page.uncorrected_run.as_ref().unwrap_or(&page.run).clone();
        for page in &lesson.pages[index.saturating_sub(1)..=index] {
            if let Next::Predict(prediction) = &page.next {
                run.params.retain(|(id, _)| !prediction.added_params.contains(id));
            }
        }
        revisions::unstated_link(&run)
    };
    let asked = match &page.next {
        Next::Predict(prediction) => {
            let outcome = lesson.pages.get(index + 1).map(original_link);
            let (question, options) = match prediction.original_wording.as_slice() {
                [] => (&prediction.question, prediction.options.as_slice()),
                [question] => (question, prediction.options.as_slice()),
                [question, options @ ..] => (question, options),
            };
            serde_json::to_string(&(question, options, prediction.correct, outcome))
        }
        Next::Task(task) => {
            serde_json::to_string(&(&task.goal, &task.aliases, task.faults_max, &task.allowed))
        }
        Next::Play | Next::NewRun | Next::End => Ok(String::new()),
    };
    // FNV-1a: the standard library's hash may change from one release to the next.
    let text = original_link(page) + &asked.unwrap_or_default();
    let mix = |hash: u64, byte: u8| (hash ^ u64::from(byte)).wrapping_mul(0x0100_0000_01b3);
    format!("{:016x}", text.bytes().fold(0xcbf2_9ce4_8422_2325, mix))
}
