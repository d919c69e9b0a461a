//! Keeps progress in local storage, which other tabs and other copies of the site write too.
//!
//! A lesson's [`Record`] is JSON under `lesson-progress.PATH`,
//! or `lesson-progress.HOST#TITLE` for a lesson that is no file of the site.
//! The key of homework ends with `#homework-of=STUDENT`.
//! The earlier key, `lesson.ADDRESS` or `lesson.TITLE`, is only read: it lacks the site's folder, so copies of the site share it.
//!
//! A tab merges only its own changes into the record, and reads other tabs' work when it gets the focus or turns a page.
//! What storage refuses stays in memory, where an export finds it.

use super::Origin;
use crate::protocols;
use crate::ui::storage::Storage;
use playground_course::assignment;
use playground_course::lesson::{Lesson, StudentId};
use playground_course::progress::{PageProgress, Progress, Record};
use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};
use web_sys::Url;

pub(super) const RECORD_PREFIX: &str = "lesson-progress.";
const EARLIER_PREFIX: &str = "lesson.";
pub(super) const STATUS_PREFIX: &str = "lesson-status.";
const HOMEWORK_MARK: &str = "#homework-of=";
const LATEST_KEY: &str = "latest-lesson";
const STUDENT_KEY: &str = "student";

thread_local! {
    /// The values that storage has refused, by key. They last until the page is closed.
    static UNSAVED: RefCell<BTreeMap<String, String>> = RefCell::default();
}

/// One tab's access to the record of a lesson.
#[derive(Clone)]
pub struct ProgressStore {
    key: String,
    earlier_key: String,
    /// The progress as this tab last read or saved it. Only changes since then are written.
    saved: Progress,
    /// What the record would be without other writers.
    expected: Record,
}

impl ProgressStore {
    /// Opens the record of a lesson. Its progress is empty until [`ProgressStore::refresh`].
    pub fn new(lesson: &Lesson, origin: &Origin) -> Self {
        let student = lesson.student.as_ref().map_or("", StudentId::as_str);
        let owner = if lesson.is_homework { format!("{HOMEWORK_MARK}{student}") } else { String::new() };
        Self {
            key: format!("{RECORD_PREFIX}{}{owner}", name_of(lesson, origin)),
            earlier_key: format!("{EARLIER_PREFIX}{}", origin.address.as_ref().unwrap_or(&lesson.title)),
            saved: Progress::new(lesson),
            expected: Record::default(),
        }
    }

    /// Reloads the progress from storage and returns it if something else, such as another tab, has changed it.
    /// `keep` adjusts the reloaded progress; its changes are treated as already saved.
    pub fn refresh(&mut self, lesson: &Lesson, keep: &dyn Fn(&mut Progress)) -> Option<Progress> {
        self.expected = Some(self.read()).filter(|record| *record != self.expected)?;
        self.saved = self.expected.progress(protocols::catalogue(), lesson);
        keep(&mut self.saved);
        Some(self.saved.clone())
    }

    /// Returns whether `progress` differs from the saved progress in more than the current page.
    pub(super) fn has_new_work(&self, progress: &Progress) -> bool {
        progress.has_other_work(&self.saved)
    }

    /// Merges the changes since the last call into the record, and stores the status that the course's index shows.
    pub(super) fn save(&mut self, lesson: &Lesson, progress: &Progress) {
        if *progress != self.saved || has_unsaved_work() {
            let mut record = self.read();
            record.update(&self.saved, progress);
            write_record(&self.key, &record);
            self.expected.update(&self.saved, progress);
            self.saved = progress.clone();
        }
        set_latest_title(&lesson.title);
        // Only closing remarks follow the last task.
        let is_at_end =
            matches!(progress.pages[progress.page..], [_] | [PageProgress { passed: Some(_), .. }, _]);
        // An address can open the last page directly.
        let has_answered = progress.pages.iter().any(|page| page.answer.is_some() || page.passed.is_some());
        let asks_nothing = lesson.predictions().count() + lesson.tasks().count() == 0;
        write_status(&lesson.title, is_at_end && (has_answered || asks_nothing));
    }

    fn read(&self) -> Record {
        let mut record =
            read_record(&self.key).or_else(|| read_record(&self.earlier_key)).unwrap_or_default();
        // A tab with an earlier page may still be solving tasks.
        record.merge(read_record(&self.earlier_key).unwrap_or_default().only_solutions());
        // The same task may have been solved under another title or address.
        // Homework shares solutions only with other homework of the same student.
        let is_shared = |key: &&String| homework_owner(key) == homework_owner(&self.key);
        for other in record_keys().iter().filter(is_shared).filter_map(|key| read_record(key)) {
            record.merge(other.solutions_for(&self.saved));
        }
        record
    }
}

/// Returns the student id in the key of a record; `None` unless the record is of homework.
fn homework_owner(key: &str) -> Option<&str> {
    key.split_once(HOMEWORK_MARK).map(|(_, student)| student)
}

/// Returns the name of a lesson in storage keys.
pub(super) fn name_of(lesson: &Lesson, origin: &Origin) -> String {
    let url = origin.address.as_ref().and(origin.base.as_ref()).and_then(|base| Url::new(base).ok());
    match url {
        Some(url) if origin.file_address().is_some() => url.pathname() + &url.search(),
        // Several links can set different tasks under one title.
        None if lesson.is_homework => assignment::id_of(&origin.markdown),
        host => format!("{}#{}", host.map(|url| url.pathname()).unwrap_or_default(), lesson.title),
    }
}

/// Returns whether storage has refused some of the student's work, because it is full or blocked.
pub fn has_unsaved_work() -> bool {
    UNSAVED.with_borrow(|unsaved| unsaved.keys().any(|key| key != STUDENT_KEY))
}

/// Returns whether some of the student's work could not be saved because local storage is full.
pub fn is_full() -> bool {
    has_unsaved_work() && Storage::Local.is_available()
}

/// Returns the id that the student entered last.
pub fn student() -> Option<StudentId> {
    StudentId::parse(&unsaved(STUDENT_KEY).or_else(|| Storage::Local.get(STUDENT_KEY))?).ok()
}

/// Remembers the student's id.
pub fn set_student(id: &StudentId) {
    write(STUDENT_KEY, id.to_string(), Storage::set_setting);
}

/// Returns the title of the lesson or lab that was open last.
pub fn latest_title() -> Option<String> {
    Storage::Local.get(LATEST_KEY)
}

/// Saves `title` in local storage as the most recently opened lesson or lab.
pub fn set_latest_title(title: &str) {
    Storage::Local.set_setting(LATEST_KEY, title);
}

/// Returns whether the lesson with a title was finished; `None` if it was not started.
pub fn is_finished(title: &str) -> Option<bool> {
    Storage::Local.get(&format!("{STATUS_PREFIX}{title}")).map(|status| status == "finished")
}

/// Notes that a lesson was started or finished. A finished lesson stays finished.
pub(super) fn write_status(title: &str, finished: bool) {
    if is_finished(title) < Some(finished) {
        Storage::Local
            .set_setting(&format!("{STATUS_PREFIX}{title}"), if finished { "finished" } else { "started" });
    }
}

/// Returns the key of every record, also of unsaved ones.
pub(super) fn record_keys() -> BTreeSet<String> {
    let unsaved = UNSAVED.with_borrow(|unsaved| Vec::from_iter(unsaved.keys().cloned()));
    Storage::Local.names().into_iter().chain(unsaved).filter(|key| is_of_record(key)).collect()
}

pub(super) fn is_of_record(key: &str) -> bool {
    key.starts_with(RECORD_PREFIX) || key.starts_with(EARLIER_PREFIX)
}

pub(super) fn read_record(key: &str) -> Option<Record> {
    let parse = |json: Option<String>| serde_json::from_str::<Record>(&json?).ok();
    let stored = parse(Storage::Local.get(key));
    let Some(mut newer) = parse(unsaved(key)) else { return stored };
    newer.merge(stored.unwrap_or_default().only_solutions());
    Some(newer)
}

pub(super) fn write_record(key: &str, record: &Record) {
    let set = if record.has_work() { Storage::set } else { Storage::set_setting };
    write(key, serde_json::to_string(record).expect("a record is plain data"), set);
}

fn unsaved(key: &str) -> Option<String> {
    UNSAVED.with_borrow(|unsaved| unsaved.get(key).cloned())
}

fn write(key: &str, value: String, set: fn(Storage, &str, &str) -> bool) {
    let is_stored = set(Storage::Local, key, &value);
    UNSAVED.with_borrow_mut(
        |unsaved| if is_stored { unsaved.remove(key) } else { unsaved.insert(key.into(), value) },
    );
}
