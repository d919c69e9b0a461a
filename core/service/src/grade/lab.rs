//! Grades the programs of a class against the stages of a lab.

use crate::check;
use crate::lab::{StageResult, Tester, Undecided, validate};
use crate::text::counted;
use playground_course::homework::{Class, HandedIn, Member, Results, Verdict};
use playground_course::lesson::{Diagnostic, Lab, Severity, Stage};
use playground_engine::explore::Job;
use serde::{Deserialize, Serialize};
use std::sync::atomic::{AtomicUsize, Ordering::Relaxed};
use std::sync::{Mutex, PoisonError};

/// The grading of one class, as plain data. Copies can test different programs, and then be [added](Self::add).
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct LabGrading {
    /// The lesson's title.
    pub title: String,
    /// The lab's stages, without their prose.
    pub stages: Vec<Stage>,
    /// The students and their programs.
    pub class: Class,
    has_solution: bool,
    /// The grade of each of the class's sources in each stage; `None` until it has been tested.
    grades: Vec<Vec<Option<StageGrade>>>,
    /// The indices in `class.sources` of the student programs that were still being tested when grading was stopped.
    #[serde(skip)]
    interrupted: Vec<usize>,
}

/// One student's result in one stage.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct StageGrade {
    /// The verdict for this lab stage, which decides whether the student earns its points.
    pub verdict: Verdict,
    /// The reason.
    pub sentence: String,
    /// The link of the run that fails.
    pub link: Option<String>,
    is_unplayable: bool,
    #[serde(default)]
    is_too_slow: bool,
}

impl LabGrading {
    /// [Validates](validate) the lab under the seeds that the students get, and prepares their tests.
    ///
    /// # Errors
    /// The lab has a mistake.
    pub fn start(title: String, lab: &Lab, mut class: Class, tester: &Tester) -> Result<Self, Diagnostic> {
        for diagnostic in validate(lab, tester) {
            if diagnostic.severity == Severity::Error {
                return Err(diagnostic);
            }
            class.notes.push(format!("In the lesson's {diagnostic}."));
        }
        let stages = Vec::from_iter(lab.stages.iter().map(|own| Stage { prose: vec![], ..own.clone() }));
        let grades = vec![vec![None; stages.len()]; class.sources.len()];
        Ok(Self { title, stages, class, has_solution: lab.solution.is_some(), grades, interrupted: vec![] })
    }

    /// Tests each student program whose index `is_selected` accepts. `run_jobs` receives up to `workers` jobs and must run them all,
    /// in parallel if it can. `on_progress` receives the number of finished stage tests and the total.
    ///
    /// One job tests all lab stages of a program, so that a slow program occupies only one worker.
    pub fn test(
        &mut self,
        tester: &Tester,
        is_selected: impl Fn(usize) -> bool,
        workers: usize,
        run_jobs: impl FnOnce(Vec<Job<'_>>),
        on_progress: &(dyn Fn(usize, usize) + Sync),
    ) {
        let programs =
            Vec::from_iter(self.grades.iter_mut().enumerate().filter(|(index, _)| is_selected(*index)));
        let (count, queue) = (programs.len(), Mutex::new(programs.into_iter()));
        let (ended, interrupted) = (AtomicUsize::new(0), Mutex::new(&mut self.interrupted));
        let next = || queue.lock().unwrap_or_else(PoisonError::into_inner).next();
        let work = || {
            while let Some((index, grades)) = next().filter(|_| !(tester.should_stop)()) {
                for (grade, tested) in
                    grades.iter_mut().zip(tester.test_each(&self.class.sources[index], &self.stages, 1))
                {
                    *grade = Some(StageGrade::of(tested));
                    on_progress(ended.fetch_add(1, Relaxed) + 1, count * self.stages.len());
                }
                if grades.contains(&None) {
                    interrupted.lock().unwrap_or_else(PoisonError::into_inner).push(index);
                }
            }
        };
        run_jobs((0..workers.min(count)).map(|_| Box::new(work) as Job<'_>).collect());
    }

    /// Returns whether the sources whose indices are selected have been tested.
    pub fn has_tested(&self, is_selected: impl Fn(usize) -> bool) -> bool {
        self.grades.iter().enumerate().all(|(index, grades)| !is_selected(index) || !grades.contains(&None))
    }

    /// Returns whether `grades` has a slot for every submitted program and lab stage. This may be false for data loaded from a file.
    pub fn is_consistent(&self) -> bool {
        let is_unknown = |own: &Member| matches!(own.handed_in, HandedIn::Program { source, .. } if source >= self.grades.len());
        self.grades.iter().all(|own| own.len() == self.stages.len())
            && !self.class.members.iter().any(is_unknown)
    }

    /// Adds the grades of another copy.
    pub fn add(&mut self, other: Self) {
        for (own, other) in self.grades.iter_mut().flatten().zip(other.grades.into_iter().flatten()) {
            *own = own.take().or(other);
        }
    }

    /// Returns a student's result in each stage.
    pub fn grades(&self, member: &Member) -> Vec<StageGrade> {
        let untested = |verdict, sentence| StageGrade {
            verdict,
            sentence,
            link: None,
            is_unplayable: false,
            is_too_slow: false,
        };
        let grade = |stage: usize| match &member.handed_in {
            HandedIn::Nothing => untested(Verdict::Fail, "Nothing was handed in.".into()),
            HandedIn::Unclear(why) => untested(Verdict::NotGraded, format!("Not tested: {why}.")),
            HandedIn::Program { source, .. } => match self.grades[*source][stage].clone() {
                None => untested(Verdict::NotGraded, "Not tested yet.".into()),
                // Perhaps no program can play that line.
                Some(own) if own.is_unplayable && !self.is_passable(stage) => {
                    StageGrade { verdict: Verdict::NotGraded, ..own }
                }
                Some(own) => own,
            },
        };
        (0..self.stages.len()).map(grade).collect()
    }

    /// Returns the marks, in the order of the class's members, and the notes.
    pub fn results(&self) -> Results {
        let stages = Vec::from_iter(self.stages.iter().map(|own| (own.title.clone(), own.points)));
        let mut results = self.class.marks(&self.title, &stages, |member| {
            let points =
                self.grades(member).into_iter().zip(&self.stages).map(|(grade, stage)| match grade.verdict {
                    Verdict::Pass => Some(stage.points),
                    Verdict::Fail => Some(0),
                    Verdict::NotGraded => None,
                });
            points.collect()
        });
        let doubtful = stages.iter().enumerate().filter(|(stage, _)| !self.is_passable(*stage));
        results.notes.extend(doubtful.map(|(_, (title, _))| {
            format!("No program has passed “{title}”. Add a “js solution” to the lab, to show that one can.")
        }));
        results.notes.extend(self.class.members.iter().filter_map(|member| self.note_on_time(member)));
        results
    }

    /// Returns a warning that names the student if their program timed out, or was still being tested when grading was stopped.
    fn note_on_time(&self, member: &Member) -> Option<String> {
        let HandedIn::Program { source, .. } = member.handed_in else { return None };
        let name = member.student.label();
        if self.grades[source].iter().flatten().any(|own| own.is_too_slow) {
            return Some(format!("The program of {name} takes too long, and is not graded."));
        }
        self.interrupted
            .contains(&source)
            .then(|| format!("The grading was stopped in the program of {name}."))
    }

    /// Returns the totals as a sentence.
    pub fn sentence(&self) -> String {
        let (mut passed, mut failed, mut open) = (0, 0, 0);
        for member in &self.class.members {
            let verdicts = Vec::from_iter(self.grades(member).into_iter().map(|own| own.verdict));
            if verdicts.contains(&Verdict::NotGraded) {
                open += 1;
            } else if verdicts.contains(&Verdict::Fail) {
                failed += 1;
            } else {
                passed += 1;
            }
        }
        let students = counted(passed + failed + open, "student");
        format!("{students}: {passed} passed every stage, {failed} did not, {open} not graded.")
    }

    /// Returns whether some program is known to pass a stage.
    fn is_passable(&self, stage: usize) -> bool {
        self.has_solution
            || self.grades.iter().flat_map(|own| &own[stage]).any(|own| own.verdict == Verdict::Pass)
    }
}

impl StageGrade {
    fn of(tested: Result<StageResult, Undecided>) -> Self {
        let is_too_slow = tested == Err(Undecided::TooSlow);
        let (verdict, StageResult { mut sentence, failure, is_unplayable, .. }) = match tested {
            Ok(result) if result.verdict == check::Verdict::Passed => (Verdict::Pass, result),
            Ok(result) => (Verdict::Fail, result),
            Err(why) => (Verdict::NotGraded, why.to_result()),
        };
        if failure.as_ref().is_some_and(|run| run.link_lacks_source()) {
            sentence += " The program is too long for a link to hold it.";
        }
        Self { verdict, sentence, link: failure.map(|run| run.to_link()), is_unplayable, is_too_slow }
    }
}
