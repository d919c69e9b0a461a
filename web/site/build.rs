//! Prepares the module of a release for splitting. Other builds have no split points, because only a split module can call them.

use std::env;

fn main() {
    println!("cargo::rerun-if-changed=build.rs");
    println!("cargo::rustc-check-cfg=cfg(split)");
    let is_wasm = env::var("CARGO_CFG_TARGET_FAMILY").is_ok_and(|family| family == "wasm");
    let is_release = env::var("PROFILE").is_ok_and(|profile| profile == "release");
    // Natively, a split point is a plain function. Clippy checks it there.
    if is_release || !is_wasm {
        println!("cargo::rustc-cfg=split");
    }
    if is_release && is_wasm {
        // The relocations tell the splitter which function or constant refers to which.
        println!("cargo::rustc-link-arg-bin=playground-web=--emit-relocs");
    }
}
