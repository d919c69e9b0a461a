//! The lessons, challenges, labs and real failures of the built-in course.

use crate::protocols::Listing;
use playground_exercise::Kind;
use serde::Deserialize;
use std::sync::LazyLock;

const INDEX: &str = include_str!("../../../../static/course/index.json");
/// The name of the part whose entries are of the kind [`LessonKind::RealFailure`].
const REAL_FAILURES: &str = "Real failures";

static INCLUDED: LazyLock<Vec<BuiltInLesson>> = LazyLock::new(|| {
    let mut lessons: Vec<BuiltInLesson> = serde_json::from_str(INDEX).expect("a test reads the index");
    lessons.retain(|lesson| lesson.systems.iter().all(|slug| Listing::find(slug).is_some()));
    lessons
});

/// The metadata of a built-in lesson, as listed in `static/course/index.json`.
#[derive(Deserialize)]
pub struct BuiltInLesson {
    file: String,
    /// The lesson's first heading.
    pub title: String,
    /// What the lesson teaches, in a sentence.
    pub summary: String,
    /// The slugs of the protocols that the lesson runs.
    systems: Vec<String>,
    /// For a lab, the slug of the system that is closest to what the student builds.
    related: Option<String>,
    /// The id of the kind of exercise that practises what the lesson teaches.
    practice: Option<String>,
    /// The name of the part of the course that the lesson belongs to.
    pub(super) part: String,
    /// An estimate of the time that the lesson takes.
    pub(super) minutes: usize,
    /// For a challenge, the weighted length of its solutions, as `CONTRIBUTING.md` defines it.
    #[serde(default)]
    pub(super) difficulty: usize,
    #[serde(default, rename = "challenge")]
    is_challenge: bool,
}

/// The kind of a course item.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum LessonKind {
    /// An ordinary lesson, whose pages ask the student to predict outcomes and solve tasks.
    Lesson,
    /// A programming task. Its file's name begins with `lab-`.
    Lab,
    /// An exercise in which the student tries to break a faulty variant of a protocol.
    Challenge,
    /// A short lesson that is modelled on a public report.
    RealFailure,
}

impl LessonKind {
    /// The kinds that make up a topic, in the order in which the course lists them.
    pub(super) const OF_TOPIC: [Self; 3] = [Self::Lesson, Self::Challenge, Self::Lab];

    /// Returns the kind's name, capitalised.
    pub fn name(self) -> &'static str {
        match self {
            Self::Lesson => "Lesson",
            Self::Lab => "Lab",
            Self::Challenge => "Challenge",
            Self::RealFailure => "Real failure",
        }
    }
}

impl BuiltInLesson {
    /// Returns the lesson's title without a prefix such as “Lab 1: ”.
    pub fn short_title(&self) -> &str {
        self.title.strip_prefix(&format!("{} {}: ", self.kind().name(), self.number())).unwrap_or(&self.title)
    }

    /// Returns the entry's kind.
    pub fn kind(&self) -> LessonKind {
        if self.is_challenge {
            LessonKind::Challenge
        } else if self.file.starts_with("lab-") {
            LessonKind::Lab
        } else if self.part == REAL_FAILURES {
            LessonKind::RealFailure
        } else {
            LessonKind::Lesson
        }
    }

    /// Returns the lessons whose protocols this build includes, in the order of the course.
    pub fn all() -> &'static [Self] {
        &INCLUDED
    }

    /// Returns the built-in lessons of one kind.
    pub(super) fn of_kind(kind: LessonKind) -> Vec<&'static Self> {
        Self::all().iter().filter(|own| own.kind() == kind).collect()
    }

    /// Returns the first entry of a kind that uses the system `slug`.
    pub fn about(slug: &str, kind: LessonKind) -> Option<&'static Self> {
        Self::all().iter().find(|own| own.kind() == kind && own.systems.iter().any(|own| own == slug))
    }

    /// Returns whether this entry is a real failure of a system that `lesson` introduces.
    pub(super) fn illustrates(&self, lesson: &Self) -> bool {
        self.kind() == LessonKind::RealFailure
            && self
                .systems
                .iter()
                .any(|slug| Self::about(slug, LessonKind::Lesson).is_some_and(|own| own.file == lesson.file))
    }

    /// Returns the position in [`Self::all`] of the lesson that this entry belongs to.
    ///
    /// Within the entry's part, picks the lesson whose `systems` lists the entry's system earliest, or else the first lesson.
    /// A real failure is its own topic.
    pub(super) fn topic(&self) -> usize {
        let system = self.systems.first().or(self.related.as_ref());
        let distance = |lesson: &Self| {
            let place = lesson.systems.iter().position(|slug| Some(slug) == system);
            (lesson.kind() != LessonKind::Lesson, lesson.file != self.file, place.unwrap_or(usize::MAX))
        };
        let part = Self::all().iter().enumerate().filter(|(_, own)| own.part == self.part);
        part.min_by_key(|(_, own)| distance(own)).map_or(0, |(index, _)| index)
    }

    /// Returns the label of a button that offers this entry, such as “Next lab: Paxos”.
    pub fn next_label(&self) -> String {
        let title = match (self.kind(), self.title.split_once(": ")) {
            // The name and the year identify a real failure, and fit on a phone.
            (LessonKind::RealFailure, Some((event, _))) => event,
            _ => self.short_title(),
        };
        format!("Next {}: {title}", self.kind().name().to_lowercase())
    }

    /// Returns the next lesson of the same kind as the lesson at `address`.
    pub fn after(address: &str) -> Option<&'static Self> {
        let mut rest = Self::all().iter().skip_while(|own| own.address() != address);
        let current = rest.next()?;
        rest.find(|own| own.kind() == current.kind())
    }

    /// Returns the lesson's one-based position among the lessons of the same `LessonKind`.
    pub(super) fn number(&self) -> usize {
        let earlier = Self::all().iter().take_while(|own| own.file != self.file);
        1 + earlier.filter(|own| own.kind() == self.kind()).count()
    }

    /// Returns the systems that the lesson is about.
    pub fn systems(&self) -> impl Iterator<Item = &'static Listing> {
        self.systems.iter().chain(&self.related).filter_map(|slug| Listing::find(slug))
    }

    /// Returns the kind of random question that the lesson offers at its end.
    pub fn practice(&self) -> Option<Kind> {
        Kind::named(self.practice.as_deref()?).ok()
    }

    /// Returns the address of the lesson's file, relative to the page.
    pub fn address(&self) -> String {
        format!("course/{}", self.file)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_system_leads_to_its_first_lesson() {
        let files = ["pbft", "raft", "ping-pong"]
            .map(|slug| BuiltInLesson::about(slug, LessonKind::Lesson).map(|own| own.file.as_str()));
        assert_eq!(files, [Some("byzantine.md"), Some("raft.md"), None]);
    }

    #[test]
    fn a_real_failure_illustrates_only_the_lesson_that_introduces_its_system() {
        let all = BuiltInLesson::all();
        let topics = |file: &str| {
            let entry = all.iter().find(|own| own.file == file).unwrap();
            Vec::from_iter(all.iter().filter(|own| entry.illustrates(own)).map(|own| own.file.as_str()))
        };
        assert_eq!(topics("failure-cloudflare.md"), ["raft.md"]);
        assert_eq!(topics("failure-etcd-locks.md"), ["split-brain.md"]);
        assert!(topics("failure-detection.md").is_empty());
    }

    #[test]
    fn each_kind_of_question_is_offered_after_some_lesson() {
        let offered = BuiltInLesson::all().iter().filter(|own| own.practice.is_some());
        let kinds = Vec::from_iter(offered.map(|own| own.practice().unwrap()));
        assert!(Kind::ALL.iter().all(|kind| kinds.contains(kind)), "{kinds:?}");
    }

    #[test]
    fn the_default_features_include_every_lesson() {
        let listed: Vec<BuiltInLesson> = serde_json::from_str(INDEX).unwrap();
        assert_eq!(BuiltInLesson::all().len(), listed.len(), "a lesson names an unknown system");
    }

    #[test]
    fn the_next_lesson_is_the_next_of_the_same_kind() {
        for kind in LessonKind::OF_TOPIC.into_iter().chain([LessonKind::RealFailure]) {
            let addresses: Vec<_> =
                BuiltInLesson::of_kind(kind).into_iter().map(BuiltInLesson::address).collect();
            for (index, address) in addresses.iter().enumerate() {
                let next = BuiltInLesson::after(address).map(BuiltInLesson::address);
                assert_eq!(next.as_ref(), addresses.get(index + 1));
            }
        }
        assert!(BuiltInLesson::after("week1.md").is_none());
    }
}
