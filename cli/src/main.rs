//! The `quorum` command. See `docs/command-line.md`.

/// Threads wait for each other in musl's own allocator.
#[cfg(target_env = "musl")]
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

fn main() -> std::process::ExitCode {
    quorum_cli::main()
}
