//! The program of the page and its engines: compiled, and in a release taken apart into files that come when they are wanted.
//!
//! `wasm_split_cli_support` finds the parts that `web/src/main.rs` names, and gives each a module with all that only it reaches. What
//! several parts reach it puts into many small modules. Here each part gets a copy of those that it needs, so that it is one file and
//! needs nothing but the program.

use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::Mutex;
use std::{env, fs, thread};

use anyhow::{Context, Result, anyhow, ensure};
use wasm_split_cli_support::{Options, transform};
use wasmparser::{KnownCustom, Name, Parser, Payload, TypeRef};

use crate::pack::leb;
use crate::run::{cargo, run, target_folder};
use crate::tools::Kit;

/// The engines, which search, measure and play beside the page, each with the protocols of a group. While one works on the page, the
/// first has everything.
pub(crate) const ENGINES: [&str; 4] =
    ["engine-consensus", "engine-replicas", "engine-merging", "engine-faults"];

/// The part of the first visit.
pub(crate) const FIRST: &str = "raft";

/// Set where the page is to measure itself.
pub(crate) const BENCH: &str = "PLAYGROUND_BENCH";

/// Features of WebAssembly that Rust takes for granted. The modules of parts do not say so themselves.
const FEATURES: [&str; 7] = [
    "--enable-bulk-memory",
    "--enable-bulk-memory-opt",
    "--enable-multivalue",
    "--enable-mutable-globals",
    "--enable-nontrapping-float-to-int",
    "--enable-reference-types",
    "--enable-sign-ext",
];

/// Every size counts in the program, which everybody loads. Rust puts the stack first, so that nothing lies in the lowest memory.
const SMALLEST: [&str; 8] = [
    "--low-memory-unused",
    "--flatten",
    "--rereloop",
    "-Oz",
    "-Oz",
    "--one-caller-inline-max-function-size=20",
    "--converge",
    "--strip-producers",
];

/// For the many parts, only what takes little time.
const SMALL: [&str; 3] = ["--low-memory-unused", "-Oz", "--one-caller-inline-max-function-size=20"];

/// The command that compiles modules of the page.
pub(crate) fn cargo_for(command: &str, profile: &str) -> Command {
    let mut cargo = cargo();
    cargo.args([command, "--package", "playground-web", "--target", "wasm32-unknown-unknown"]);
    cargo.args(["--profile", profile]);
    cargo
}

/// Compiles the program and its engines.
pub(crate) fn compile(is_release: bool) -> Result<()> {
    if !is_release {
        return run(cargo_for("build", "serve").args(["--bin", "playground-web", "--bin", ENGINES[0]]));
    }
    // Each profile compiles the core by itself, on one processor: the other one has the other profile meanwhile.
    thread::scope(|scope| {
        let engines = scope.spawn(|| {
            run(cargo_for("build", "release").args(ENGINES.iter().flat_map(|name| ["--bin", name])))
        });
        let mut program = cargo_for("rustc", "page");
        program.args(["--bin", "playground-web", "--features", "playground-core/compact"]);
        program.args(env::var_os(BENCH).map(|_| ["--features", "bench"]).into_iter().flatten());
        // Taking it apart needs relocations: they say which function or constant refers to which.
        run(program.args(["--", "-Clink-arg=--emit-relocs"]))?;
        engines.join().expect("compiling does not panic")
    })
}

/// Puts what [`compile`] has made into a folder, as a browser takes it.
pub(crate) fn publish(kit: &Kit, folder: &Path, is_release: bool) -> Result<()> {
    let compiled = |profile: &str, name: &str| {
        target_folder().join("wasm32-unknown-unknown").join(profile).join(format!("{name}.wasm"))
    };
    if !is_release {
        // This is most of what one waits for after a change, so both at once.
        return thread::scope(|scope| {
            let engine = scope.spawn(|| bind(kit, &compiled("serve", ENGINES[0]), folder, ENGINES[0]));
            bind(kit, &compiled("serve", "playground-web"), folder, "page")?;
            engine.join().expect("binding does not panic")
        });
    }
    let (program, parts) = take_apart(kit, &compiled("page", "playground-web"))?;
    bind(kit, &program, folder, "page")?;
    for engine in ENGINES {
        bind(kit, &compiled("release", engine), folder, engine)?;
    }
    let mut jobs = vec![(folder.join("page_bg.wasm"), folder.join("page_bg.wasm"), SMALLEST.to_vec())];
    jobs.extend(
        ENGINES
            .map(|engine| folder.join(format!("{engine}_bg.wasm")))
            .map(|path| (path.clone(), path, vec!["-O1"])),
    );
    for path in parts {
        let part = folder.join(path.file_name().context("a part without a name")?);
        jobs.push((path, part, SMALL.into_iter().chain(FEATURES).collect()));
    }
    optimise(kit, jobs)
}

/// Joins a module to the JavaScript that it calls.
fn bind(kit: &Kit, module: &Path, folder: &Path, name: &str) -> Result<()> {
    let mut bind = Command::new("wasm-bindgen");
    bind.args(["--target", "web", "--no-typescript", "--keep-lld-exports", "--out-name", name, "--out-dir"])
        .arg(folder)
        .arg(module);
    run(kit.equip(&mut bind))
}

/// A module, where it goes, and how it is optimised.
type Job = (PathBuf, PathBuf, Vec<&'static str>);

/// Has `wasm-opt` work on several modules at a time, the largest first.
fn optimise(kit: &Kit, jobs: Vec<Job>) -> Result<()> {
    let jobs = Mutex::new(jobs.into_iter());
    let next = || jobs.lock().expect("nobody panics with it").next();
    let work = || -> Result<()> {
        while let Some((from, to, options)) = next() {
            run(kit.equip(Command::new("wasm-opt").args(options).arg(from).arg("-o").arg(to)))?;
        }
        Ok(())
    };
    thread::scope(|scope| {
        let processors = thread::available_parallelism().map_or(1, usize::from);
        let workers: Vec<_> = (0..processors).map(|_| scope.spawn(work)).collect();
        workers.into_iter().try_for_each(|worker| worker.join().expect("optimising does not panic"))
    })
}

/// Takes the program apart. Gives the file of what stays, and one for each part.
fn take_apart(kit: &Kit, program: &Path) -> Result<(PathBuf, Vec<PathBuf>)> {
    let folder = target_folder().join("parts");
    let _ = fs::remove_dir_all(&folder);
    fs::create_dir_all(&folder)?;
    let bytes = fs::read(program).with_context(|| program.display().to_string())?;
    let main = folder.join("page.wasm");
    let mut options = Options::new(&bytes);
    (options.output_dir, options.main_out_path) = (&folder, &main);
    let taken = transform(options).map_err(|error| anyhow!("the program can't be taken apart: {error:#}"))?;
    for path in &taken.split_modules {
        let module = fs::read(path)?;
        let name = path.file_stem().unwrap_or_default().to_string_lossy();
        ensure!(
            !name.starts_with("chunk_") || !has_state(&module)?,
            "{name}: state that parts share must stand in the program"
        );
        fs::write(path, bare(&module)?)?;
    }
    let mut parts = Vec::new();
    for (part, modules) in taken.prefetch_map {
        let whole = folder.join(format!("{part}.wasm"));
        merge(kit, &folder, &whole, &modules)?;
        parts.push(whole);
    }
    parts.sort();
    Ok((main, parts))
}

/// Whether a module brings memory that can change: a copy of it would undo the changes.
fn has_state(module: &[u8]) -> Result<bool> {
    let (mut lengths, mut names) = (Vec::new(), Vec::new());
    for payload in Parser::new(0).parse_all(module) {
        match payload? {
            Payload::DataSection(section) => {
                for data in section {
                    lengths.push(data?.data.len());
                }
            }
            Payload::CustomSection(section) => {
                let KnownCustom::Name(section) = section.as_known() else { continue };
                for part in section {
                    let Ok(Name::Data(own)) = part else { continue };
                    for name in own {
                        names.push(name?);
                    }
                }
            }
            _ => {}
        }
    }
    let is_full = |index: u32| lengths.get(index as usize).is_some_and(|length| *length > 0);
    Ok(names.iter().any(|own| !own.name.starts_with(".rodata") && is_full(own.index)))
}

/// A module without its custom sections, such as names of functions.
fn bare(bytes: &[u8]) -> Result<Vec<u8>> {
    let mut out = bytes.get(..8).context("the wasm is cut short")?.to_vec();
    for payload in Parser::new(0).parse_all(bytes) {
        let payload = payload?;
        if let (Some((id, range)), false) =
            (payload.as_section(), matches!(payload, Payload::CustomSection(_)))
        {
            let range = usize::try_from(range.start)?..usize::try_from(range.end)?;
            out.push(id);
            out.extend(leb(u32::try_from(range.len())?));
            out.extend(&bytes[range]);
        }
    }
    Ok(out)
}

/// Makes one module of many. Each imports the program's memory and functions: a module that only hands these on makes them one import.
fn merge(kit: &Kit, folder: &Path, whole: &Path, modules: &[String]) -> Result<()> {
    let paths: Vec<PathBuf> = modules.iter().map(|module| folder.join(format!("{module}.wasm"))).collect();
    let hands_on = whole.with_extension("wat");
    fs::write(&hands_on, hand_on(&paths)?)?;
    let mut merge = Command::new("wasm-merge");
    merge.arg(hands_on).arg("__wasm_split");
    for (path, module) in paths.iter().zip(modules) {
        merge.arg(path).arg(module);
    }
    run(kit.equip(merge.args(FEATURES).arg("-o").arg(whole)))
}

/// A module, as text, that imports all that others import, and exports it under the same names.
fn hand_on(paths: &[PathBuf]) -> Result<String> {
    let mut known = Vec::new();
    let mut text = String::from("(module\n");
    let mut exports = String::new();
    for path in paths {
        let bytes = fs::read(path)?;
        for payload in Parser::new(0).parse_all(&bytes) {
            let Payload::ImportSection(section) = payload? else { continue };
            for import in section.into_imports() {
                let import = import?;
                if known.iter().any(|name| name == import.name) {
                    continue;
                }
                let (kind, what) = match import.ty {
                    TypeRef::Memory(memory) => {
                        ("memory", format!("(memory $m{} {})", known.len(), memory.initial))
                    }
                    TypeRef::Table(table) => {
                        ("table", format!("(table $m{} {} funcref)", known.len(), table.initial))
                    }
                    TypeRef::Global(_) => ("global", format!("(global $m{} (mut i32))", known.len())),
                    _ => {
                        return Err(anyhow!(
                            "{}: a part imports {}, which is not handed on",
                            path.display(),
                            import.name
                        ));
                    }
                };
                text += &format!("(import \"program\" \"{}\" {what})\n", import.name);
                exports += &format!("(export \"{}\" ({kind} $m{}))\n", import.name, known.len());
                known.push(import.name.to_owned());
            }
        }
    }
    Ok(text + &exports + ")\n")
}

#[cfg(test)]
mod tests {
    use super::*;

    /// A module with one byte of memory in a segment of this name.
    fn module(segment: &str) -> Vec<u8> {
        let mut name = vec![1, 0, segment.len() as u8];
        name.extend(segment.as_bytes());
        let mut custom = vec![4];
        custom.extend(b"name");
        custom.extend([9, name.len() as u8]);
        custom.extend(name);
        let mut bytes = b"\0asm\x01\0\0\0".to_vec();
        bytes.extend([11, 7, 1, 0, 0x41, 8, 0x0b, 1, 7, 0, custom.len() as u8]);
        bytes.extend(custom);
        bytes
    }

    #[test]
    fn state_is_told_from_constants() {
        assert!(has_state(&module(".bss")).unwrap());
        assert!(!has_state(&module(".rodata.str")).unwrap());
    }

    #[test]
    fn names_go_and_all_else_stays() {
        let bytes = module(".data");
        assert_eq!(bare(&bytes).unwrap(), bytes[..17]);
        assert!(bare(&bytes[..14]).is_err());
    }
}
