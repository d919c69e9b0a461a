//! The processes that run students' programs. `src/confinement/linux.rs` tests what their filter denies.

use super::class::*;
use super::slow::ENDLESS_CALL;
use crate::lab::{busy, lab, lesson, sends_once, solution};
use crate::support::{Folder, PATIENCE, Process, collect};
use nix::libc;
use nix::sys::signal::{Signal, kill};
use nix::unistd::Pid;
use playground_core::recipe::Recipe;
use playground_program::ProgramSource;
use seccompiler::{BpfProgram, SeccompAction, SeccompFilter};
use std::fs;
use std::process::{Command, Stdio};
use std::time::{Duration, Instant};

/// Runs `action` on a thread whose child processes get `errno` when they install a filter. With 0 they get a success without an effect.
fn without_seccomp(errno: i32, action: impl FnOnce() + Send) {
    let (rules, answer) = ([(libc::SYS_seccomp, vec![])].into(), SeccompAction::Errno(errno.cast_unsigned()));
    let filter =
        SeccompFilter::new(rules, SeccompAction::Allow, answer, std::env::consts::ARCH.try_into().unwrap());
    let filter = BpfProgram::try_from(filter.unwrap()).unwrap();
    std::thread::scope(|scope| {
        scope.spawn(|| {
            seccompiler::apply_filter(&filter).unwrap();
            action();
        });
    });
}

fn wait_for<T>(mut find: impl FnMut() -> Option<T>) -> T {
    let start = Instant::now();
    loop {
        if let Some(found) = find() {
            return found;
        }
        assert!(start.elapsed() < PATIENCE);
        std::thread::sleep(Duration::from_millis(10));
    }
}

fn status(pid: impl std::fmt::Display) -> String {
    fs::read_to_string(format!("/proc/{pid}/status")).unwrap_or_default()
}

/// Starts to grade a program that never returns, and then a correct one. `quorum` inherits a writable file as descriptor 7.
/// Returns `quorum`, and the id of its child that is in the endless call.
fn start_endless(folder: &Folder) -> (Process, i32) {
    // Only the endless call fills this much memory.
    folder.write("class/a.js", busy(&format!("const ballast = 'a'.repeat(15e6); {ENDLESS_CALL}")));
    folder.write("class/b.js", solution());
    let script = r#"exec "$0" grade a.md class --threads 1 --work-limit 10000 7> inherited"#;
    let mut command = Command::new("sh");
    command.args(["-c", script, env!("CARGO_BIN_EXE_quorum")]).current_dir(folder.path(""));
    let quorum = Process(command.stdout(Stdio::piped()).stderr(Stdio::null()).spawn().unwrap());
    let child = wait_for(|| endless_child(&quorum));
    (quorum, child)
}

fn endless_child(quorum: &Process) -> Option<i32> {
    let mut pids =
        fs::read_dir("/proc").unwrap().filter_map(|own| own.ok()?.file_name().to_str()?.parse().ok());
    pids.find(|pid: &i32| {
        let status = status(pid);
        let number = |key| {
            status.lines().find_map(|line| line.strip_prefix(key)?.split_whitespace().next()?.parse().ok())
        };
        number("PPid:") == Some(quorum.0.id())
            && number("RssAnon:") > Some(14_000)
            && number("Seccomp:") == Some(2)
    })
}

#[test]
fn a_programs_process_has_only_pipes_and_its_crash_affects_no_other_student() {
    let folder = folder_with("confinement-process", &lesson());
    let (mut quorum, child) = start_endless(&folder);
    for entry in fs::read_dir(format!("/proc/{child}/fd")).unwrap() {
        let target = fs::read_link(entry.unwrap().path()).unwrap().display().to_string();
        assert!(target.starts_with("pipe:") || target == "/dev/null", "{target}");
    }
    assert_eq!(fs::read(format!("/proc/{child}/environ")).unwrap(), b"");
    let out = collect(quorum.0.stdout.take());
    // The program has the endless call in both stages.
    let mut crashing = Some(child);
    while let Some(child) = crashing {
        kill(Pid::from_raw(child), Signal::SIGKILL).unwrap();
        crashing = wait_for(|| match quorum.0.try_wait().unwrap() {
            Some(_) => Some(None),
            None => endless_child(&quorum).filter(|own| *own != child).map(Some),
        });
    }
    assert_eq!(totals(&serde_json::from_str(&out.join().unwrap()).unwrap()), "a: null, b: 3");
}

#[test]
fn an_endless_call_ends_with_quorum() {
    let (quorum, child) = start_endless(&folder_with("confinement-orphan", &lesson()));
    drop(quorum);
    wait_for(|| (!status(child).contains("RssAnon:")).then_some(()));
}

#[test]
fn without_confinement_a_lab_is_refused_unless_the_lecturer_opts_out() {
    let folder = folder_with("confinement-missing", &lesson());
    folder.write("class/a.js", sends_once());
    folder.write("class/b.js", lab().starter + "\nthrow new Error('é');");
    let confined = printed(&folder, "class");
    for (errno, cause) in
        [(libc::ENOSYS, "the kernel takes no seccomp filter"), (0, "the system's sandbox has no effect")]
    {
        without_seccomp(errno, || {
            let refusal = folder.refusal("grade a.md class");
            assert!(refusal.contains(cause) && refusal.ends_with("give --unconfined"), "{refusal}");
        });
    }
    without_seccomp(libc::ENOSYS, || assert_eq!(printed(&folder, "class --unconfined"), confined));
}

#[test]
fn a_program_inside_a_link_is_never_run_so_tasks_need_no_confinement() {
    let folder = folder_with("confinement-links", PLAIN);
    let text = ENDLESS_CALL.to_owned() + &solution();
    let run = Recipe { source: ProgramSource::new(&text), ..Recipe::new(&ProgramSource::slug_of(&text)) };
    folder.write("a.csv", with_links(&format!("Name,Link\nA,#{}\nB,$1", run.to_link())));
    without_seccomp(libc::ENOSYS, || {
        assert_eq!(totals(&graded(&folder, "a.csv --task depose")), "A: 0, B: 1")
    });
}
