//! The `quorum` command. See `docs/command-line.md`.

/// Replaces musl's default allocator, which suffers from lock contention between threads.
#[cfg(target_env = "musl")]
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

fn main() -> std::process::ExitCode {
    quorum_cli::main()
}
