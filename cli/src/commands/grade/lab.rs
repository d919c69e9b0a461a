//! `quorum grade` for the programs of a lab.

use super::Grade;
use crate::args::values;
use crate::commands::sweep::Shard;
use crate::confinement;
use crate::error::{Result, Status, error};
use crate::output::Console;
use crate::work::{self, Monitor, WorkLimit};
use playground_course::homework::{Assignment, Class};
use playground_course::lesson::Lab;
use playground_program::{PROGRAM_PREFIX, ProgramSource};
use playground_service::grade::Request;
use playground_service::grade::lab::LabGrading;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

#[derive(clap::Args)]
pub(super) struct LabOptions {
    /// Grade the lab of a lesson that also has tasks
    #[arg(long, help_heading = "Labs")]
    lab: bool,
    /// The seed of each stage's first run [default: 1, as for the students]
    #[arg(long, value_name = "N", value_parser = values::within(0, u64::MAX), help_heading = "Labs")]
    seed: Option<u64>,
    /// The name of the file that counts if a student has several programs
    #[arg(long, value_name = "NAME", help_heading = "Labs")]
    file: Option<String>,
    /// Test every N-th program, from the I-th on. `quorum merge` combines the JSON of the N shards
    #[arg(long, value_name = "I/N", value_parser = Shard::parse, conflicts_with_all = ["marks", "csv"], help_heading = "Labs")]
    shard: Option<Shard>,
    /// Run the programs inside quorum, where a bug in the interpreter could give them your files and network
    #[arg(long, help_heading = "Labs")]
    unconfined: bool,
    #[command(flatten)]
    work: WorkLimit,
}

impl LabOptions {
    /// Confines the programs that are loaded from now on, unless `--unconfined` was given. The error is the refusal to grade a lab.
    pub(super) fn confine(&self, console: &Console<'_>) -> Result<()> {
        if self.unconfined {
            return Ok(());
        }
        confinement::enable(console.environment).map_err(|why| {
            error!(
                "students' programs can't be confined here: {why}. Grade on Linux, which includes WSL 2. \
                 If you trust the programs, or this machine is disposable, give --unconfined"
            )
        })
    }
}

/// The results of all programs or of one shard. As the JSON field `grade_shard`, it is all that `merge` needs.
#[derive(Serialize, Deserialize)]
pub(in crate::commands) struct ShardRecord {
    pub(in crate::commands) part: Shard,
    pub(in crate::commands) grading: LabGrading,
    pub(super) seed: u64,
    work_percent: u32,
    version: String,
}

impl ShardRecord {
    /// Returns the `(name, value)` pairs that must match for shards of `quorum grade` to be merged.
    pub(in crate::commands) fn fields(&self) -> Vec<(&'static str, String)> {
        let hash = |value: Value| ProgramSource::slug_of(&value.to_string()).replace(PROGRAM_PREFIX, "");
        let LabGrading { stages, class, .. } = &self.grading;
        vec![
            ("version of quorum", self.version.clone()),
            ("seed", self.seed.to_string()),
            ("work limit", self.work_percent.to_string()),
            ("hash of the stages", hash(json!(stages))),
            ("hash of the submissions", hash(json!([class.members, class.sources]))),
        ]
    }

    pub(in crate::commands) fn is_unfinished(&self) -> bool {
        !self.grading.has_tested(|index| self.part.has(index))
    }
}

impl Grade {
    /// Returns the lesson's lab, unless its tasks are to be graded.
    pub(super) fn lab_to_grade(&self, assignment: &Assignment, lab: Option<Lab>) -> Result<Option<Lab>> {
        let own = &self.programs;
        let first_given = |options: &[(&'static str, bool)]| {
            options.iter().find(|(_, is_given)| *is_given).map(|(name, _)| *name)
        };
        let for_lab = first_given(&[
            ("--lab", own.lab),
            ("--seed", own.seed.is_some()),
            ("--file", own.file.is_some()),
            ("--shard", own.shard.is_some()),
            ("--work-limit", own.work.work_limit.is_some()),
        ]);
        let for_tasks = first_given(&[
            ("--tasks", self.tasks),
            ("--task", self.task.is_some()),
            ("--answer-column", !self.answer_column.is_empty()),
            ("--id-column", self.id_column.is_some()),
        ]);
        match (for_lab, for_tasks) {
            (Some(one), Some(other)) => {
                Err(error!("{one} is for a lab, and {other} for tasks: grade them separately"))
            }
            (Some(option), None) if lab.is_none() => {
                Err(error!("{option} is for a lab, and the lesson has none"))
            }
            (None, Some(option)) if lab.is_some() && assignment.ids().next().is_none() => {
                Err(error!("{option} is for tasks, and the lesson has only a lab"))
            }
            (None, None) if lab.is_some() && assignment.ids().next().is_some() => Err(error!(
                "the lesson has tasks and a lab: give --tasks to grade links, or --lab to grade programs"
            )),
            _ => Ok(lab.filter(|_| for_tasks.is_none())),
        }
    }

    pub(super) fn run_lab(&self, request: Request, lab: &Lab, console: &mut Console<'_>) -> Result<Status> {
        let LabOptions { seed, file, shard, work, .. } = &self.programs;
        let class = Class::read(&request.input, lab, file.as_deref()).map_err(|why| error!("{why}"))?;
        let monitor = Monitor::start(console.environment, &self.time_limit);
        let (tester, part) = (work.tester(seed.unwrap_or(1), &monitor), shard.unwrap_or(Shard::WHOLE));
        let mut grading =
            LabGrading::start(request.assignment.title, lab, class, &tester).map_err(|own| {
                error!(
                    "the lesson has a mistake: {}:{}:{}: {}",
                    self.lesson.display(),
                    own.line,
                    own.column,
                    own.text
                )
            })?;
        self.csv.check(&grading.results())?;
        monitor.phase("Grading [{bar:30}] {human_pos}/{human_len} stages, {eta} left");
        let show = |done, total| monitor.show(done as u64, total as u64, String::new);
        let threads = self.threads.count_within_cores();
        grading.test(&tester, |index| part.has(index), threads, work::pooled_jobs(threads)?, &show);
        let version = env!("CARGO_PKG_VERSION").into();
        let record =
            ShardRecord { part, grading, seed: tester.seed, work_percent: tester.work_percent, version };
        let partial = monitor.stop().filter(|_| record.is_unfinished());
        drop(monitor);
        record.print(shard.is_some(), partial, &self.csv, &self.format, console)?;
        Ok(work::status(partial))
    }
}
