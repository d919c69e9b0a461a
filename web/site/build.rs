//! Sets how the module is linked, and prepares that of a release for splitting. Other builds have no split points, because only a split module can call them.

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
    } else if is_wasm {
        // The names of the functions would be most of an unoptimised module. A panic names its line without them.
        // wasm-bindgen needs the list of features.
        println!("cargo::rustc-link-arg-bin=playground-web=--strip-all");
        println!("cargo::rustc-link-arg-bin=playground-web=--keep-section=target_features");
    }
}
