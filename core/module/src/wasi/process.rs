//! The state of a virtual process, and its limits.

use super::call::{Answer, Call, Failure};
use super::descriptors::Descriptors;
use super::disk::Disk;
use super::time::Clock;
use playground_engine::internal::Stream;
use playground_recording::text::excerpt;
use std::collections::VecDeque;

/// The units of work between two calls of the metering's hook.
const WORK_SLICE: i32 = 1 << 16;
/// The most work between two waits.
const BURST_WORK_MAX: u64 = 1 << 28;
const PAGE_BYTES: u64 = 1 << 16;

pub(crate) struct Process {
    /// The bytes of standard input that the process has not read yet.
    pub(crate) input: VecDeque<u8>,
    /// The printed lines that have not been passed to the harness yet.
    pub(crate) printed: Vec<Printed>,
    pub(crate) disk: Disk,
    /// What the process waits for, while it is suspended.
    pub(crate) wait: Wait,
    /// Why the process has stopped, as a sentence without its subject.
    pub(crate) ending: Option<String>,
    /// The units of work since the process was last resumed.
    pub(crate) work: u64,
    /// The units of work since the process last waited or read input.
    burst_work: u64,
    /// The time since which the process has been spinning while input waits.
    pub(super) ignores_input_since_us: Option<u64>,
    pub(super) arguments: Vec<String>,
    pub(super) random: Stream,
    pub(super) clock: Clock,
    pub(super) descriptors: Descriptors,
    /// The unfinished lines of standard output and standard error.
    pub(super) partial_lines: [Vec<u8>; 2],
    /// The bytes of the last write, if it went to a file. A program that logs to a file gives no other reason for its exit.
    pub(super) last_file_write: Vec<u8>,
    memory_bytes_max: u64,
    /// The size to which the memory was about to grow at the last host call.
    requested_bytes: Option<u64>,
    /// The size to which the engine has refused to grow the memory, although that size was within the limit.
    pub(crate) refused_bytes: Option<u64>,
}

pub(crate) struct Printed {
    pub(crate) is_error: bool,
    pub(crate) line: String,
}

/// The events that a process waits for. The first of them ends the wait.
#[derive(Default, Clone, Copy)]
pub(crate) struct Wait {
    pub(crate) until_us: Option<u64>,
    pub(crate) for_input: bool,
}

impl Process {
    pub(crate) fn new(arguments: &[String], mut random: Stream, disk: Disk, memory_bytes_max: u64) -> Self {
        Self {
            input: VecDeque::new(),
            printed: vec![],
            disk,
            wait: Wait::default(),
            ending: None,
            work: 0,
            burst_work: 0,
            ignores_input_since_us: None,
            arguments: [&["node".into()], arguments].concat(),
            clock: Clock::new(&mut random),
            random,
            descriptors: Descriptors::standard(),
            partial_lines: Default::default(),
            last_file_write: vec![],
            memory_bytes_max,
            requested_bytes: None,
            refused_bytes: None,
        }
    }

    pub(crate) fn on_resume(&mut self, now_us: u64) {
        self.work = 0;
        self.clock.advance_to(now_us);
    }

    /// Notes that the process waits or reads input. Reading the clock does not count, since Go's garbage collector does that in any loop.
    pub(super) fn end_burst(&mut self) {
        (self.burst_work, self.ignores_input_since_us) = (0, None);
        self.clock.on_progress();
    }

    pub(super) fn suspend(&mut self, wait: Wait) -> Answer {
        self.wait = wait;
        Err(Failure::Suspend)
    }

    pub(super) fn stop(&mut self, predicate: String) -> Answer {
        self.ending.get_or_insert(predicate);
        Err(Failure::Suspend)
    }

    pub(super) fn add_work(&mut self, work: u64) -> Answer {
        self.work += work;
        self.burst_work += work;
        if self.burst_work <= BURST_WORK_MAX {
            return Ok(());
        }
        let predicate = "reached the limit on work without waiting for a message or a timer. A loop may be endless. \
            In a module, a goroutine that never blocks also keeps all others from running.";
        self.stop(predicate.into())
    }

    /// The hook for work. Takes the metering's counter, which is negative, and returns its new value.
    pub(super) fn on_work(&mut self, call: &mut Call<'_>) -> Answer {
        call.result = WORK_SLICE;
        self.add_work(WORK_SLICE.abs_diff(call.long(0) as i32).into())
    }

    /// The hook before `memory.grow`. Takes and returns the number of pages by which the memory is about to grow.
    pub(super) fn on_grow(&mut self, call: &mut Call<'_>) -> Answer {
        let [pages] = call.arguments();
        call.result = pages as i32;
        let bytes = call.memory_bytes() + PAGE_BYTES * pages as u64;
        if bytes > self.memory_bytes_max {
            return self
                .stop(format!("asked for more than its {} MiB of memory.", self.memory_bytes_max >> 20));
        }
        self.requested_bytes = Some(bytes);
        Ok(())
    }

    /// Sets `refused_bytes` if the module asked for more memory in its previous host call, and has not got that memory.
    pub(super) fn check_growth(&mut self, call: &Call<'_>) {
        if let Some(bytes) = self.requested_bytes.take().filter(|bytes| call.memory_bytes() < *bytes) {
            self.refused_bytes = Some(bytes);
        }
    }

    pub(super) fn proc_exit(&mut self, call: &mut Call<'_>) -> Answer {
        let [status] = call.arguments();
        let line = str::from_utf8(&self.last_file_write).ok().and_then(|text| text.lines().next_back());
        let reason =
            line.map_or(String::new(), |line| format!(", after writing “{}” to a file", excerpt(line)));
        self.stop(format!("exited with status {status}{reason}."))
    }
}
